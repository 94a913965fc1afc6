"""The parts of the model that clients report about themselves in their metrics. A value that was not reported is None."""

from dataclasses import dataclass
from typing import NamedTuple


class LastPoll(NamedTuple):
    """When a consumer last called ``poll()``, as of its report at ``reported_ms``."""

    reported_ms: float
    earliest_ms: float | None
    latest_ms: float


@dataclass(slots=True)
class Polling:
    """What is known about a consumer's poll loop."""

    last: LastPoll | None = None
    """None unless the consumer has reported lately."""
    gap_ms: float = 0.0
    """How long it has at least gone without a poll and without progress."""
    longest_gap_ms: float = 0.0
    """The longest gap after which it has polled again."""
    caught_up_ms: float | None = None
    """Since when it has had no lag, and has received no records."""
    idle_poll_ms: float | None = None
    """The earliest time of the first poll that was reported after ``caught_up_ms``."""
    polls_when_idle: bool = False
    """Whether its polls have been seen to return without records, so that a long gap is not just one long poll."""
    is_inside_poll: bool = False
    """Whether it keeps fetching, with a library that does so only during a poll."""
    is_held_at_end: bool = False
    """Whether it is known to have stayed outside ``poll()`` for unusually long after it caught up."""


class PollEvidence(NamedTuple):
    """Whether a stalled consumer still polls."""

    is_polling: bool
    description: str


@dataclass(slots=True)
class FailedSends:
    """Counts of the records that a producer rejected before they were sent."""

    own: int = 0
    during_faults: int = 0
    """The records that a cluster fault or a rule may have caused to fail. They are not part of ``own``."""
    last_own_ms: float = 0.0
