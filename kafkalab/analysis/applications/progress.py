"""The parts of what is known about one application's reading of one partition. A value that was not measured is None."""

from dataclasses import dataclass
from enum import Enum, auto
from typing import Final, NamedTuple

MARKS_MAX: Final = 6


class Start(NamedTuple):
    """Where the partition's current reader received its first record."""

    offset: int
    at_ms: float
    attempts: int = 1
    """How many group sessions in a row have started at this offset. 0 after the group's offsets were reset."""
    has_earlier_range: bool = False
    """Whether the application had fetched from the partition before, in an earlier run or group session."""
    crashed_after_ms: float | None = None
    """How long the previous reader ran, if its process exited without leaving the group and its records were fetched again."""
    ignores_commits: bool = False
    """Whether the reader started below the group's committed offset."""


class Received(NamedTuple):
    """The last fetch that returned records. ``start.offset <= fetch_offset``, and ``fetch_offset < records_end``."""

    start: Start
    fetch_offset: int
    records_end: int
    """The offset after the last record. Unlike the fetch position, it excludes markers and aborted records at the end."""
    at_ms: float
    is_repeat: bool = False
    """Whether the fetch started no later than the one before it, so that the reader has gone back to records that it had."""
    seek_ms: float | None = None
    """When a fetch last started somewhere other than where the previous one ended."""


@dataclass(slots=True)
class Commits:
    """The group's committed offset. ``reported`` is never newer than the known fetches, whereas ``offset`` can be."""

    offset: int | None = None
    """The latest value from either the brokers' reports or the coordinator's gauge."""
    reported: int | None = None
    """The latest value from the brokers' reports, which omit the commits in transactions."""
    reports_by_reader: int = 0
    """How many reports contained a commit by the partition's reader."""
    stored_ms: float | None = None
    """When the coordinator stored the offset. If it was killed before it could report that, only its successor reveals the commit."""


class Mark(NamedTuple):
    offset: int
    at_ms: float


@dataclass(slots=True)
class Trail:
    """The offsets at which the latest fetches started, and the latest committed ones, oldest first. Under load, some are missing."""

    fetches: tuple[Mark, ...] = ()
    commits: tuple[Mark, ...] = ()

    def add_fetch(self, fetch: Mark) -> None:
        if fetch not in self.fetches:
            self.fetches = (*self.fetches, fetch)[-MARKS_MAX:]

    def add_commit(self, commit: Mark, since_ms: float) -> None:
        """Keep the first time at which an offset was committed after ``since_ms``. Commits can be learned out of order."""
        firsts: dict[int, Mark] = {}
        for each in sorted((*self.commits, commit), key=lambda mark: (mark.at_ms, mark.offset)):
            if each.at_ms >= since_ms:
                firsts.setdefault(each.offset, each)
        self.commits = tuple(firsts.values())[-MARKS_MAX:]


@dataclass(slots=True)
class Polls:
    """What the sampled Fetch requests show. Unlike the brokers' reports, they include fetches that returned nothing."""

    requested_offset: int | None = None
    requested_ms: float | None = None
    idle_offset: int | None = None
    """The offset of the last fetch, if it returned nothing."""
    has_seen_transactions: bool = False


class Role(Enum):
    """What a partition is to the application, and therefore whether the records in it wait for the application."""

    INPUT = auto()
    """It is committed, or fetched continuously."""
    BATCHES = auto()
    """Its reader leaves, and comes back for the records that have arrived since."""
    OWN_STATE = auto()
    """The application writes it and never commits it, and fetches it only to restore its state."""
    FINISHED = auto()
    """Its consumer was closed and replaced, another application has taken it over, or a tool has read it once."""
    UNKNOWN = auto()
    """A reader without a group has stopped fetching it, and may or may not come back."""

    @property
    def has_lag(self) -> bool:
        return self in (Role.INPUT, Role.BATCHES)


class Absence(NamedTuple):
    """A period in which a reader without a group has left records unfetched."""

    since_ms: float
    position: int | None


@dataclass(slots=True)
class Usage:
    """A partition's role, and the history from which it was learned."""

    role: Role = Role.INPUT
    is_assigned: bool | None = None
    """Whether the partition belonged to the application when its group was last stable."""
    was_replaced: bool = False
    """Whether its consumer was closed and another took its place. This holds until the application joins the group again."""
    absence: Absence | None = None
    return_ms: float | None = None
    """How long the reader stays away before it comes back. None if it has never come back."""
    returns: int = 0
    """How many times in a row a reader without a group has come back where it left off."""


class Lag(NamedTuple):
    """The records of one partition that a consumer still has to process."""

    uncommitted: int = 0
    unfetched: int = 0
    end_offset: int | None = None
    """The end of the partition when the lag was measured. None if its records do not wait for the consumer."""
    is_cut_short: bool = False
    """Whether further records lie behind an open transaction, where the consumer cannot read them yet."""

    @property
    def records(self) -> int:
        return self.uncommitted + self.unfetched
