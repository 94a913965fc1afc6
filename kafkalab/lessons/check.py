"""Proves a lesson on a real cluster: each check fails before its step and holds after it, and each right answer is what happened."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Sequence
from contextlib import closing
from typing import Final

from kafkalab.engine.cluster.errors import HostError
from kafkalab.engine.common.texts import joined
from kafkalab.lessons.conditions import Condition
from kafkalab.lessons.lesson import Lesson
from kafkalab.lessons.play import LOOK_INTERVAL_S, WAIT_TIMEOUT_S, LessonPlay
from kafkalab.lessons.stage import LessonStage
from kafkalab.lessons.view import LessonView, Phase
from kafkalab.scenarios.stage import Violated

UNDONE_S: Final = 0.3
"""How long a step is left undone, besides its ``steady`` time, to see that it does not end by itself."""


def prove(lesson: Lesson, stage: LessonStage, on_change: Callable[[LessonView], None], ending: threading.Event) -> None:
    """Play a lesson as a learner who has everything done for them.

    :raises Violated: with the step and its line.
    :raises LessonEnded: once ``ending`` is set.
    """
    with closing(LessonPlay(lesson, stage, on_change, ending)) as play:
        is_set_up = False
        try:
            play.set_up()
            is_set_up = True
            while play.view.phase is not Phase.FINISHED:
                _prove_step(play, ending)
                play.next()
        except (Violated, HostError) as e:
            place = f"step {play.step.id} (line {play.step.line})" if is_set_up else "set-up"
            raise Violated(joined((place, e), ": ")) from None


def _prove_step(play: LessonPlay, ending: threading.Event) -> None:
    step = play.step
    _prove_no_surprise(play, "at its beginning")
    if step.test:
        play.test()
        _prove_no_problem(play)
        if play.view.step.is_done:
            raise Violated(f"the trial is passed without the solution: {_described(play, step.until)}")
    elif step.do:
        if _ends_within(play, step.steady_s + UNDONE_S, ending):
            raise Violated(f"it is done before its deed: {_described(play, step.until)}")
    elif step.until:
        before = play.situation._replace(now=play.situation.since)
        if all(condition.holds(before) for condition in step.until):
            raise Violated(f"what it waits for was there before the last deed: {'; '.join(one.describe(before) for one in step.until)}")
    if step.right is not None:
        play.answer(step.right)
    if step.test or not step.button:
        play.do_it()
    _prove_no_problem(play)
    if step.test:
        play.test()
        _prove_no_problem(play)
    elif step.until:
        _ends_within(play, step.steady_s + WAIT_TIMEOUT_S, ending)
    if step.until and not play.view.step.is_done:
        _prove_no_surprise(play, "after its deed")
        raise Violated(f"it is not done after its deed: {_described(play, play.unmet(step.until) or step.until)}")
    if unmet := play.unmet(step.expect):
        raise Violated(f"what it expects has not happened: {_described(play, unmet)}")
    _prove_no_surprise(play, "at its end")
    if play.missing:
        raise Violated(f"a text shows 'none' for {{{play.missing[0]}}}")
    if step.explanation and not play.view.step.is_done:
        play.next()


def _ends_within(play: LessonPlay, seconds: float, ending: threading.Event) -> bool:
    deadline_s = time.monotonic() + seconds
    while not play.view.step.is_done:
        is_last_look = time.monotonic() >= deadline_s
        play.poll()
        if is_last_look or play.view.step.is_done:
            break
        ending.wait(LOOK_INTERVAL_S)
    return play.view.step.is_done


def _described(play: LessonPlay, conditions: Sequence[Condition]) -> str:
    return "; ".join(condition.describe(play.situation) for condition in conditions)


def _prove_no_problem(play: LessonPlay) -> None:
    if play.view.problem:
        raise Violated(joined(("an order has failed", play.view.problem), ": "))


def _prove_no_surprise(play: LessonPlay, when: str) -> None:
    if (surprise := play.surprise()) is not None:
        raise Violated(f"an unexpected state holds {when}: {surprise.condition.describe(play.situation)}")
