"""What one sample says about a thread or task, in terms that apply to every language."""

from collections.abc import Sequence
from enum import IntEnum, auto
from typing import Final, NamedTuple

from kafkalab.analysis.telemetry.evidence import CodeLocation, RecordPosition

TEXT_LINES_MAX: Final = 120
TEXT_LINE_LENGTH_MAX: Final = 300


class Role(IntEnum):
    """How strong the evidence is that a thread is the one that consumes."""

    UNKNOWN = auto()
    LIKELY_CONSUMER = auto()
    CONSUMER = auto()
    """Its code polls."""
    HANDLER = auto()
    """It handles a record, or a Kafka client or framework has called its code."""


class Activity(IntEnum):
    IDLE = auto()
    """It runs a server or an event loop, or waits for work."""
    PARKED = auto()
    """It waits for another thread."""
    SLEEPING = auto()
    WORKING = auto()


class ThreadSample(NamedTuple):
    id: str
    own_lines: tuple[CodeLocation, ...] = ()
    """The frames in the application's own code, innermost first."""
    is_polling: bool = False
    role: Role = Role.UNKNOWN
    activity: Activity = Activity.WORKING
    waiting_in: str = ""
    may_be_between_polls: bool = False
    """Whether it seems to be in a poll loop, with no record to handle."""
    record: RecordPosition | None = None
    positions: frozenset[RecordPosition] = frozenset()
    """The records in its variables, including stale ones. They change when it makes progress."""
    cpu_time: str = ""
    """Empty if unknown."""
    text: str = ""


def stack_text(lines: Sequence[str]) -> str:
    """Join the lines of a stack, leaving out the middle of a deep one."""
    half = TEXT_LINES_MAX // 2
    kept = lines if len(lines) <= TEXT_LINES_MAX else [*lines[:half], "  …", *lines[-half:]]
    return "\n".join(line[:TEXT_LINE_LENGTH_MAX] for line in kept)
