"""Retires the readings that are over, so that the hundreds which a test suite leaves behind are not examined in every round.

A retired reading keeps its numbers, and has no consumer. New requests for it, or the exit of one of the application's processes, bring
it back.
"""

from typing import Final

from kafkalab.analysis.applications.progress import Role
from kafkalab.analysis.applications.state import Application, Progress, Reading
from kafkalab.engine.telemetry.levels import TopicKey
from kafkalab.engine.telemetry.view import LevelView

RETIRE_AFTER_MS: Final = 10_000
"""The time for late reports to arrive, and for the diagnoses to see a reading's final state."""


def retire_readings(application: Application, view: LevelView, now_ms: float) -> None:
    """Call this once the application's assignments are known, and before anything else uses its readings."""
    # The status needs the newest reading, to say that the last consumer has left.
    newest = next(reversed(application.readings.values()), None)
    for reading in application.readings.values():
        if reading is newest or reading.group in application.assignments or not (reading.is_retired or _is_over(reading, view)):
            reading.reopen()
        elif reading.over_since_ms is None:
            reading.over_since_ms = now_ms
        elif now_ms - reading.over_since_ms >= RETIRE_AFTER_MS:
            reading.is_retired = True


def _is_over(reading: Reading, view: LevelView) -> bool:
    """Whether a group's consumer has committed everything and closed, and has been replaced or has lost its topic."""
    if not reading.group or reading.is_shared or not reading.partitions:
        return False
    partitions = reading.partitions.values()
    if not all(map(_is_finished, partitions)):
        return False
    return view.get(TopicKey(reading.topic)) is None or all(progress.usage.was_replaced for progress in partitions)


def _is_finished(progress: Progress) -> bool:
    has_closed = progress.session is not None and not progress.session.is_active
    return progress.usage.role is Role.FINISHED and has_closed and not progress.uncommitted and progress.attempts < 2
