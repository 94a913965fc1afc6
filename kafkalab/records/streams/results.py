"""What is asked about an application's state stores, and the answer. Times are event times, unless a field says otherwise."""

from collections.abc import Mapping
from typing import Final, Literal, NamedTuple

from kafkalab.analysis.telemetry.drops import DroppedRecord
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.client_reports import SubtopologyItem
from kafkalab.engine.telemetry.streams import StreamsFacts
from kafkalab.records.streams.kinds import StoreKind

ENTRIES_MAX: Final = 1_000

EntryState = Literal["", "held", "released"]
SizeSource = Literal["", "log", "buffer", "user"]


class StreamsEvidence(NamedTuple):
    """What is known about an application without reading its topics."""

    application_id: str
    facts: StreamsFacts
    changelogs: tuple[str, ...]
    committed_at_ms: Mapping[TopicPartition, int]
    """The wall-clock time of the last commit for each input partition, where it is known."""
    late_records: tuple[DroppedRecord, ...] = ()
    """Those of its current run. An earlier run may have had other windows."""
    has_uncommitted_input: bool = False
    reported: tuple[SubtopologyItem, ...] = ()
    """The stores that its metrics name."""


class StoreRequest(NamedTuple):
    evidence: StreamsEvidence
    changelogs: tuple[str, ...]
    """The stores whose entries are wanted."""
    window_size_ms: int | None = None
    """The size to assume if there is no evidence of it."""
    limit: int = ENTRIES_MAX
    """The number of entries for each store, which its partitions share."""


class StoreEntry(NamedTuple):
    """The current value of a key, or of one of its windows. Long keys and values are cut."""

    key: str
    value: str | None
    """None for a released result whose value is no longer known."""
    offset: int
    """Its latest record in the changelog."""
    start_ms: int | None = None
    """The window's start or, in the stores of a join, the record's time."""
    end_ms: int | None = None
    state: EntryState = ""
    times_ms: tuple[int, ...] = ()
    """The times of its latest updates. Streams' cache merges updates, so there can be fewer than there were records."""
    foreign_key: str | None = None
    """In the subscriptions of a foreign-key join, the right key that the left row ``key`` refers to. ``value`` is then Streams' own."""


class LateRecord(NamedTuple):
    """A record that missed a window of the store, according to the application's log."""

    record: DroppedRecord
    key: str | None
    """None if the record cannot be read any more."""
    explanation: str


class StorePartition(NamedTuple):
    """The part of a store that belongs to one task."""

    partition: int
    entries: tuple[StoreEntry, ...] = ()
    """The latest entries, newest first."""
    total: int = 0
    held: int = 0
    is_complete: bool = True
    """False if only the end of the changelog was read. ``total`` and ``held`` are then lower bounds."""
    stream_time_ms: int | None = None
    """The task's stream time at its last commit. A step behind a filter can have an earlier time."""
    committed_at_ms: int | None = None
    """The wall-clock time of that commit."""
    waiting_for: str = ""
    late_records: tuple[LateRecord, ...] = ()
    problem: str = ""
    """Why the partition could not be read."""
    deleted: int = 0
    """The number of offsets that have been deleted from the changelog's start."""


class Windows(NamedTuple):
    """What is known about a store's windows."""

    size_ms: int | None = None
    grace_ms: int | None = None
    """How long a window stays open after its end. For sessions, this includes the inactivity gap."""
    source: SizeSource = ""
    is_grace_estimated: bool = False
    """Whether the grace period is derived from the changelog's retention, which an application can set to more."""


class Store(NamedTuple):
    """A state store, as its changelog shows it."""

    name: str
    changelog: str
    kind: StoreKind
    windows: Windows = Windows()
    partitions: tuple[StorePartition, ...] = ()
    has_uncommitted_input: bool = False
    """Whether the application is known to have a lag, so that its next commit may change the store."""
    key_filter: str = ""
    """The text that the keys were searched for."""
    has_subscriptions: bool = False
    """Whether it holds the subscriptions of a foreign-key join."""

    @property
    def held(self) -> int:
        return sum(partition.held for partition in self.partitions)
