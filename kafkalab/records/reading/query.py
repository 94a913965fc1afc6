"""Data types that describe a record query and its progress."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import Final, NamedTuple

from kafkalab.client.security import PLAINTEXT, ClientSecurity
from kafkalab.common.texts import translatable
from kafkalab.engine.record.batch import BatchHeader
from kafkalab.records.formats import FormatChoice
from kafkalab.records.record import TransactionStatus
from kafkalab.records.table.results import Sort, Summary

UNTESTED: Final = translatable("Records that the filter could not test, because they cannot be decoded: {count:,}.")


class Start(Enum):
    """Where reading starts. NEWEST reads backward, and all other start positions read forward."""

    NEWEST = auto()
    OLDEST = auto()
    OFFSET = auto()
    TIME = auto()


class RecordedBatch(NamedTuple):
    """A batch from a recording. ``transaction_status`` tells whether its transaction was aborted or is still undecided."""

    header: BatchHeader
    data: bytes
    transaction_status: TransactionStatus


class RecordedPartition(NamedTuple):
    """A partition's offsets, and the batches that a recording has for it, ordered by offset."""

    offsets: range
    batches: tuple[RecordedBatch, ...]


@dataclass(frozen=True, slots=True)
class RecordQuery:
    bootstrap: str
    topic: str
    partition: int | None = None
    start: Start = Start.NEWEST
    position: int = 0
    """A timestamp in milliseconds, or an offset applied to every partition. A negative offset is relative to the log end."""
    filter: str = ""
    key_format: FormatChoice = field(default_factory=FormatChoice)
    value_format: FormatChoice = field(default_factory=FormatChoice)
    directory: str = ""
    """The directory of the metadata log, which is read directly from disk."""
    security: ClientSecurity = PLAINTEXT
    recorded: Mapping[int, RecordedPartition] | None = field(default=None, repr=False)
    """If set, these partitions are read instead of a cluster."""
    is_latest: bool = False
    """Whether to list only the latest value of each key. ``start`` must be NEWEST."""
    tail_pause_s: float = 0.0
    """The time between two checks for new records in live mode; 0 for the default."""
    sort: Sort | None = None
    """If set, the rows are the records that the summaries cover, in this order."""


class Coverage(NamedTuple):
    """Which records the column summaries have counted: those in the newest ``passed`` of ``total`` offsets."""

    records: int = 0
    passed: int = 0
    total: int = 0
    left_out: int = 0
    """The number of aborted, undecided and control records that were not counted."""
    is_busy: bool = True
    problems: tuple[tuple[int, str], ...] = ()
    """A (partition, reason) pair for each partition with records that could not be read."""


class SortedRows(NamedTuple):
    """The numbers of a sorted list's rows, and the records that they are the first of."""

    numbers: range = range(0)
    coverage: Coverage = Coverage()


class LatestStatus(NamedTuple):
    """The state of a list of the latest value of each key."""

    revision: int = 0
    """Increases whenever existing rows change."""
    removed: tuple[int, ...] = ()
    """The numbers of the rows that are no longer listed. The other rows keep their numbers."""
    split_keys: int = 0
    """The number of keys that have a value in several partitions."""
    keyless: int = 0
    """The number of records that were left out because they have no key."""
    undecided: int = 0
    """The number of offsets that are not read yet because of an open transaction."""
    is_partial: bool = False
    """Whether older keys are missing because the list has reached its size limit."""
    is_outdated: bool = False
    """Whether the list can no longer follow the log, so that the query must run again."""


@dataclass(frozen=True, slots=True)
class Status:
    """The progress of a record query.

    Rows are numbered from ``-tail_rows`` to ``rows - 1``. In live mode, new rows are added at the top with negative numbers, so existing
    rows are not renumbered. A sorted list's numbers start at ``sorted_rows.numbers.start`` instead.
    """

    rows: int = 0
    tail_rows: int = 0
    passed: int = 0
    total: int = 0
    """The total number of offsets to scan. ``passed``, ``left_out``, ``compacted`` and ``deleted`` are also measured in offsets."""
    left_out: int = 0
    compacted: int = 0
    deleted: int = 0
    undecodable: int = 0
    """The number of records that the filter could not test."""
    end_offsets: int = 0
    """The sum of the partitions' most recently fetched high watermarks."""
    size_bytes: int = 0
    elapsed_ms: float = 0.0
    is_busy: bool = True
    has_more: bool = False
    is_full: bool = False
    waiting_for: str = ""
    problems: tuple[tuple[int, str], ...] = ()
    """A (partition, reason) pair for each partition that could not be read to the end."""
    error: str = ""
    latest: LatestStatus = LatestStatus()  # noqa: RUF009 - immutable
    summaries: Mapping[str, Summary] = field(default_factory=dict)
    coverage: Coverage = Coverage()  # noqa: RUF009 - immutable
    sorted_rows: SortedRows = SortedRows()  # noqa: RUF009 - immutable

    @property
    def listed(self) -> int:
        """The number of rows to show."""
        return self.rows + self.tail_rows - len(self.latest.removed)
