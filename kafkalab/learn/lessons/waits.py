"""Finds lesson steps that may keep a learner waiting without explanation.

The check analyzes the lesson file instead of timing a run, so its result does not depend on machine load.
"""

import math
from collections.abc import Collection, Sequence
from typing import Final

from kafkalab.learn.lessons.java_orders import KINDS_BY_VERB
from kafkalab.learn.lessons.lesson import Lesson, LessonStep
from kafkalab.learn.lessons.orders import CommandOrder, LessonOrder, WaitOrder

PATIENCE_S: Final = 8
"""A lesson step must show a countdown if it makes the learner wait longer than this."""
_SESSIONS: Final = ("broker.session.timeout.ms", "zookeeper.session.timeout.ms")
_SILENT_ENDS: Final = ("kill", "pause", "power-loss")
_AFTER_FENCING: Final = ("fenced", "leader", "leader-epoch", "leader-share", "isr", "isr-size", "under-replicated")
_AFTER_EVICTION: Final = ("members", "idle-members", "generation", "group-state")


def silent_waits(lesson: Lesson) -> list[str]:
    """Find the lesson steps that make the learner wait without showing a countdown. Return a message for each step, with its line number
    and the reason.
    """
    return [
        f"step {step.id} (line {step.line}): {reason}, so it needs 'countdown:' and 'Wait:'"
        for step in lesson.steps
        if step.countdown is None and (reason := _long_wait(lesson, step))
    ]


def _long_wait(lesson: Lesson, step: LessonStep) -> str:
    if step.until and not step.do:
        return "it only waits"
    if step.steady_s > PATIENCE_S:
        return f"'steady' is over {PATIENCE_S} s"
    if step.button and step.steady_s + _longest_s(step.test or step.do) > PATIENCE_S:
        return f"its {'trial' if step.test else 'button'} may wait for over {PATIENCE_S} s"
    long_session = next((name for name in _SESSIONS if int(lesson.options.config.get(name, 0)) > PATIENCE_S * 1000), None)
    if long_session and _has_command(step.do, _SILENT_ENDS) and _awaits(step, _AFTER_FENCING):
        return f"it waits for {long_session}, which is over {PATIENCE_S} s"
    if _has_command(step.do, ["crash-program"]) and _awaits(step, _AFTER_EVICTION):
        return "it waits for a crashed consumer's session to expire"
    if _has_command(step.do, [*KINDS_BY_VERB, "restart-java"]):
        return "it waits for a Java process to start"
    return ""


def _longest_s(orders: Sequence[LessonOrder]) -> float:
    return sum(order.at_most_s or math.inf for order in orders if isinstance(order, WaitOrder))


def _has_command(orders: Sequence[LessonOrder], verbs: Collection[str]) -> bool:
    return any(isinstance(order, CommandOrder) and str(order.words[0]) in verbs for order in orders)


def _awaits(step: LessonStep, quantities: Collection[str]) -> bool:
    return any(
        comparison.reading.name in quantities for condition in step.until for all_of in condition.alternatives for comparison in all_of
    )
