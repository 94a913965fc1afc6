"""The result of a trace. Times are in milliseconds since the epoch, and None if they are unknown."""

from typing import Final, Literal, NamedTuple

from kafkalab.analysis.dead_letters import DeadLetter, Origin
from kafkalab.analysis.telemetry.applications import Status

RECORDS_DEFAULT: Final = 500
RECORDS_MAX: Final = 10_000
VALUE_LENGTH_MAX: Final = 1_000
LONGER_VALUES_MAX: Final = 3
LATE_COMMIT_MS: Final = 10_000
"""Twice the default interval of automatic commits."""
OWN_WRITER: Final = "KafkaLab"
"""The writer of the records that were sent from the app or with a command."""

ReaderState = Literal["not-fetched", "fetched", "committed", "uncommitted", "skipped", "archived", "retried", "dead-lettered"]
"""How far a reader has got with a record.

- ``not-fetched``: the brokers have not sent it the record.
- ``fetched``: it has received the record, but has not committed it.
- ``committed``: its committed offset is past the record, or its share group has finished with the record.
- ``uncommitted``: it has not committed the record, and its fetches are unknown, as on an attached cluster.
- ``skipped``: it started or continued after the record, and never received it.
- ``archived``: its share group rejected the record, or reached the delivery limit.
- ``retried``, ``dead-lettered``: it sent the record to a retry topic or a dead-letter topic.
"""
Transaction = Literal["committed", "aborted", "undecided"]
FieldPart = Literal["key", "value", "header", "schema", "error"]


class TraceSubject(NamedTuple):
    """What is traced: a value, or else the single record at ``record``."""

    value: str = ""
    field: str = ""
    """If set, the value matches only in fields and headers of this name, or in ``key``."""
    record: Origin | None = None


class TracedField(NamedTuple):
    """A field of a record's key or value, a header, the name of the value's schema, or the error of a dead letter."""

    part: FieldPart
    path: tuple[str, ...]
    """The names that lead to the field. Empty for a key or value that has no fields."""
    text: str
    """The start of the content. A string is quoted if it could be taken for another type."""
    binary_bytes: int | None = None
    """The size of data that cannot be decoded. ``text`` then has the readable words in it."""


class TracedException(NamedTuple):
    """An exception of a reader, whose evidence singles out a record."""

    type: str
    message: str = ""
    """The first line. Empty if the exception has since been repeated, because the message may then be about another record."""
    location: str = ""
    """The line in the application's own code, such as ``main.py:42``."""
    is_record_proven: bool = False
    """Whether the record certainly caused it. Otherwise, the record is a suspect."""


class TracedReader(NamedTuple):
    """What a group, or an application without a group, has done with a record."""

    application: str
    """Empty if only the group is known."""
    group: str
    state: ReaderState
    fetched_ms: float | None = None
    """When it first received the record."""
    committed_ms: float | None = None
    fetch_count: int = 0
    """How often it is known to have received the record."""
    sent_to: Origin | None = None
    """The retry record or dead letter that it wrote for the record."""
    failed_ms: float | None = None
    """When it wrote ``sent_to``."""
    status: Status | None = None
    """The application's current status, if it is certain."""
    warning: str = ""
    """The title of an active warning about this record, or about this reader and topic at the time of the fetch."""
    skip_reason: str = ""
    """Why the reader's group has skipped this record: the title of an active or resolved finding, or an offset reset."""
    exception: TracedException | None = None
    """The exception that the application has printed, if the evidence singles out this record."""
    drop_reason: str = ""
    """Why Kafka Streams has dropped the record, according to the application's output, such as ``expired-window``."""

    @property
    def name(self) -> str:
        """The application, or the group if the application is unknown."""
        return self.application or self.group

    @property
    def late_commit_ms(self) -> float | None:
        """The time from the fetch to the commit, if it is known and unusually long."""
        if self.fetched_ms is None or self.committed_ms is None or self.committed_ms - self.fetched_ms < LATE_COMMIT_MS:
            return None
        return self.committed_ms - self.fetched_ms


class TracedRecord(NamedTuple):
    """A record in a trace."""

    topic: str
    partition: int
    offset: int
    timestamp_ms: int = -1
    leader_epoch: int = -1
    key: str | None = None
    value: str | None = None
    """The start of the decoded value. The key is shortened in the same way."""
    matches: tuple[str, ...] = ()
    """The fields that hold the value, such as ``key`` or ``value.order.id``. Empty if only dead-letter headers relate the record."""
    transaction: Transaction | None = None
    dead_letter: DeadLetter | None = None
    is_lost: bool = False
    """Whether the record was acknowledged, but is no longer in the log."""
    writer: str = ""
    """The application that wrote the record. Empty if it is unknown."""
    written_ms: float | None = None
    readers: tuple[TracedReader, ...] = ()
    uncertain_originals: tuple[Origin, ...] = ()
    """The positions in a dead letter's headers that hold a record which may or may not be the one that failed."""
    replaced_originals: tuple[Origin, ...] = ()
    """The positions in a dead letter's headers that now hold another record, for example because the topic was recreated."""
    fields: tuple[TracedField, ...] = ()
    """The outermost fields, from which the app chooses a preview."""

    @property
    def position(self) -> Origin:
        """The topic, partition and offset."""
        return Origin(self.topic, self.partition, self.offset)

    @property
    def at_ms(self) -> float:
        """When the record was written or, if that is unknown, its timestamp."""
        return self.timestamp_ms if self.written_ms is None else self.written_ms


class Trace(NamedTuple):
    """The records that contain a value, and the dead letters and originals of those records, in time order."""

    subject: TraceSubject
    records: tuple[TracedRecord, ...] = ()
    topic_count: int = 0
    """The number of topics that the search covers."""
    searched: int = 0
    """The number of offsets searched so far, out of ``total``."""
    total: int = 0
    is_searching: bool = False
    is_truncated: bool = False
    """Whether the search stopped because there are more records than the limit."""
    problems: tuple[str, ...] = ()
    """What could not be searched, and why."""
    longer_values: tuple[str, ...] = ()
    """If nothing matches, a few IDs that end in the value, such as ``ORD-7`` for ``7``."""
    older_offsets: int = 0
    """The number of offsets that were left out because they are before the search's time range. Only the app sets a time range."""
    is_over_budget: bool = False
    """Whether the search stopped because it had fetched as many bytes as it may. Only the app sets a budget."""
    undecodable: int = 0
    """The number of records that may hold the value, but could not be decoded or decompressed."""
