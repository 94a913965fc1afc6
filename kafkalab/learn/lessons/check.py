"""Tests a lesson on real clusters. Correct solutions must pass without a warning, and wrong solutions must fail with an explanation."""

import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import replace
from functools import partial
from typing import Final

from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import joined
from kafkalab.learn.lessons.conditions import Condition
from kafkalab.learn.lessons.lesson import Lesson, Surprise, WrongSolution
from kafkalab.learn.lessons.play import LOOK_INTERVAL_S, WAIT_TIMEOUT_S, LessonPlay
from kafkalab.learn.lessons.stage import LessonStage
from kafkalab.learn.lessons.view import LessonView, Phase
from kafkalab.simulator.scenarios.stage import Violated

UNDONE_S: Final = 0.3
"""How long the lesson checker waits before performing a step, to verify that the step does not complete on its own. The step's ``steady``
duration is added to this value.
"""
REJECTED_S: Final = 1.5
"""After a lesson step rejects a wrong solution, the checker waits this long, plus the step's ``steady`` duration. The check fails if the
step is marked as complete during that time.
"""

OnChange = Callable[[LessonView], None]
Proof = Callable[[LessonStage, OnChange, threading.Event], None]


def proofs(lesson: Lesson) -> list[Proof]:
    """Return the test functions that check a lesson. Each function needs a new cluster, and raises the same errors as :func:`prove`."""
    found: list[Proof] = [partial(prove, lesson)]
    for index, step in enumerate(lesson.steps):
        found += [partial(_verify_irreversible, lesson, index, wrong) for wrong in step.wrong_solutions if wrong.needs_restart]
    alternatives = max(len(step.alternatives) for step in lesson.steps)
    return found + [partial(_verify_alternatives, lesson, number) for number in range(alternatives)]


def prove(lesson: Lesson, stage: LessonStage, on_change: OnChange, ending: threading.Event) -> None:
    """Test a lesson from start to finish. In each step, try the wrong solutions first and then apply the correct solution. Wrong solutions
    that require restarting the lesson are skipped.

    :raises Violated: if a check fails. The message names the step and its line number.
    :raises LessonEnded: once ``ending`` is set.
    """
    with _playing(lesson, stage, on_change, ending) as play:
        while play.view.phase is not Phase.FINISHED:
            _verify_step(play, ending)
            play.next()


def _verify_irreversible(
    lesson: Lesson, index: int, wrong: WrongSolution, stage: LessonStage, on_change: OnChange, ending: threading.Event
) -> None:
    with _playing(lesson, stage, on_change, ending) as play:
        while play.view.index < index:
            _pass_step(play, ending)
        _verify_rejected(play, wrong, ending)


def _verify_alternatives(lesson: Lesson, number: int, stage: LessonStage, on_change: OnChange, ending: threading.Event) -> None:
    """Check that the lesson can be completed with alternative solutions. For each step, use ``alternatives[number]`` if it exists, and the
    standard solution otherwise.
    """
    steps = tuple(replace(step, do=step.alternatives[number]) if number < len(step.alternatives) else step for step in lesson.steps)
    with _reported_as(f"with 'also:' number {number + 1}"), _playing(replace(lesson, steps=steps), stage, on_change, ending) as play:
        while play.view.phase is not Phase.FINISHED:
            _pass_step(play, ending)


@contextmanager
def _playing(lesson: Lesson, stage: LessonStage, on_change: OnChange, ending: threading.Event) -> Iterator[LessonPlay]:
    with closing(LessonPlay(lesson, stage, on_change, ending)) as play:
        with _reported_as("set-up"):
            play.set_up()
        try:
            yield play
        except (Violated, HostError) as e:
            raise Violated(joined((f"step {play.step.id} (line {play.step.line})", e), ": ")) from None


@contextmanager
def _reported_as(place: str) -> Iterator[None]:
    try:
        yield
    except (Violated, HostError) as e:
        raise Violated(joined((place, e), ": ")) from None


def _pass_step(play: LessonPlay, ending: threading.Event) -> None:
    """Solve the current step and advance to the next, without checking the step's ``expect`` conditions."""
    index = play.view.index
    _apply_solution(play, ending)
    _verify_solved(play)
    while play.view.index == index and play.view.phase is not Phase.FINISHED:
        play.next()


def _verify_step(play: LessonPlay, ending: threading.Event) -> None:
    step = play.step
    _verify_nothing_unexpected(play, "at the start of the step")
    alarms: list[str] = []
    _verify_unsolved(play, alarms, ending)
    wrong_solutions = [wrong for wrong in step.wrong_solutions if not wrong.needs_restart]
    for wrong in wrong_solutions:
        _verify_rejected(play, wrong, ending)
    # Ignore warnings that are already visible, because they may have been caused by the incorrect solution that was just tested. If that
    # solution has no undo commands, its warnings remain until the correct solution takes effect.
    with _collect_warnings(play, alarms, ignored=_warnings(play) if wrong_solutions else ()):
        _apply_solution(play, ending)
    _verify_solved(play)
    if unmet := play.unmet(step.expect):
        raise Violated(f"the 'expect:' condition is not met: {_described(play, unmet)}")
    _verify_nothing_unexpected(play, "at the end of the step")
    if alarms:
        raise Violated(f"the correct solution triggers a warning or a failure: {alarms[0]}")
    if play.missing:
        raise Violated(f"the lesson text shows 'none' for {{{play.missing[0]}}}")
    if step.explanation and not play.view.step.is_done:
        play.next()


def _verify_unsolved(play: LessonPlay, alarms: list[str], ending: threading.Event) -> None:
    step = play.step
    if step.test:
        play.test()
        _verify_no_error(play)
        if play.view.step.is_done:
            raise Violated(f"the test passes without the solution: {_described(play, step.until)}")
    elif step.do:
        with _collect_warnings(play, alarms):
            if _completes_within(play, step.steady_s + UNDONE_S, ending):
                raise Violated(f"the step is complete before its action runs: {_described(play, step.until)}")
    elif step.until:
        before = play.situation._replace(now=play.situation.since)
        if all(condition.holds(before) for condition in step.until):
            raise Violated(
                "the 'until:' condition was already met before the previous action: "
                f"{'; '.join(condition.describe(before) for condition in step.until)}"
            )


def _apply_solution(play: LessonPlay, ending: threading.Event) -> None:
    step = play.step
    if step.right is not None:
        play.answer(step.right)
    if not (step.question and step.button):
        play.do_it()
    _verify_no_error(play)
    if step.test:
        play.poll()
    elif step.until:
        _completes_within(play, step.steady_s + WAIT_TIMEOUT_S, ending)


def _verify_solved(play: LessonPlay) -> None:
    step = play.step
    if step.test:
        play.test()
        _verify_no_error(play)
    if step.until and not play.view.step.is_done:
        _verify_nothing_unexpected(play, "after the step's action")
        raise Violated(f"the step is not complete after its action: {_described(play, play.unmet(step.until) or step.until)}")


def _verify_rejected(play: LessonPlay, wrong: WrongSolution, ending: threading.Event) -> None:
    step, earlier = play.step, _warnings(play)

    def new_warnings() -> list[Surprise]:
        return [warning for warning in _warnings(play) if warning not in earlier]

    with _reported_as(f"wrong solution in line {wrong.line}"):
        play.attempt(wrong.orders)
        _verify_no_error(play)
        if step.test:
            play.test()
            _verify_no_error(play)
        else:
            _poll_until(play, new_warnings, WAIT_TIMEOUT_S, ending)
            _completes_within(play, step.steady_s + REJECTED_S, ending)
        if play.view.step.is_done:
            raise Violated(f"the wrong solution is accepted as correct: {_described(play, step.until)}")
        if not step.test and not new_warnings():
            raise Violated("no explanation is shown. Add a 'failed:' or 'unexpected:' condition for this wrong solution")
        if wrong.undo:
            play.attempt(wrong.undo)
            _verify_no_error(play)
            _poll_until(play, lambda: not new_warnings(), WAIT_TIMEOUT_S, ending)
            if play.view.step.is_done:
                raise Violated(f"the 'undo:' line completes the step: {_described(play, step.until)}")
            if remaining := new_warnings():
                raise Violated(f"the explanation is still shown after 'undo:': {remaining[0].condition.describe(play.situation)}")


def _warnings(play: LessonPlay) -> list[Surprise]:
    """Return the warnings that a learner would see now. For a step that has ``test`` commands, the failure message is left out, because it
    is shown only after those commands have run.
    """
    return [warning for warning in (play.surprise(), None if play.step.test else play.failure_reason()) if warning is not None]


@contextmanager
def _collect_warnings(play: LessonPlay, alarms: list[str], ignored: Sequence[Surprise] = ()) -> Iterator[None]:
    """Collect the warnings that a learner would see. The check runs each time the cluster state is read, so it also catches warnings that
    appear only between two commands. A learner would see those too, because they enter one command at a time.
    """

    def collect() -> None:
        alarms.extend(warning.condition.describe(play.situation) for warning in _warnings(play) if warning not in ignored)

    previous, play.on_look = play.on_look, collect
    try:
        yield
    finally:
        play.on_look = previous


def _completes_within(play: LessonPlay, seconds: float, ending: threading.Event) -> bool:
    _poll_until(play, lambda: False, seconds, ending)
    return play.view.step.is_done


def _poll_until(play: LessonPlay, is_reached: Callable[[], object], seconds: float, ending: threading.Event) -> None:
    """Poll until ``is_reached`` returns true, the step is complete or the timeout expires."""
    deadline_s = time.monotonic() + seconds
    while not play.view.step.is_done:
        is_last_look = time.monotonic() >= deadline_s
        play.poll()
        if is_last_look or play.view.step.is_done or is_reached():
            break
        ending.wait(LOOK_INTERVAL_S)


def _described(play: LessonPlay, conditions: Sequence[Condition]) -> str:
    return "; ".join(condition.describe(play.situation) for condition in conditions)


def _verify_no_error(play: LessonPlay) -> None:
    if play.view.problem:
        raise Violated(joined(("a command failed", play.view.problem), ": "))


def _verify_nothing_unexpected(play: LessonPlay, when: str) -> None:
    if (surprise := play.surprise()) is not None:
        raise Violated(f"an 'unexpected:' condition is met {when}: {surprise.condition.describe(play.situation)}")
