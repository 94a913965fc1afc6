"""The records that a Kafka Streams application has dropped, according to the "Skipping record" lines in its output."""

from typing import Final, Literal, NamedTuple

from kafkalab.analysis.telemetry.evidence import RecordPosition

DROPPED_RECORDS: Final = "dropped-records"
"""The kind of finding that reports them."""

EXPIRED_WINDOW: Final = "expired-window"
EXPIRED_IN_STORE: Final = "expired-in-store"
NULL_KEY: Final = "null-key"
NULL_KEY_OR_VALUE: Final = "null-key-or-value"
NULL_JOIN_KEY_OR_VALUE: Final = "null-join-key-or-value"
NULL_FOREIGN_KEY: Final = "null-foreign-key"
NEGATIVE_TIMESTAMP: Final = "negative-timestamp"
DESERIALIZATION_ERROR: Final = "deserialization-error"
NO_PARTITION: Final = "no-partition"
OTHER: Final = "other"

DroppingOperation = Literal["table", "aggregate", "join"]


class ExpiredWindow(NamedTuple):
    """What Kafka Streams logs about a window that had closed when a record arrived. All times are event times."""

    start_ms: int
    end_ms: int
    is_end_included: bool
    """True for session and sliding windows, and False for tumbling and hopping windows."""
    expiration_ms: int
    """The stream time minus the grace period. For sessions, the inactivity gap is subtracted too."""
    stream_time_ms: int


class DroppedRecord(NamedTuple):
    """A record that a log line names. Its topic may be a repartition topic."""

    topic: str
    partition: int
    offset: int
    timestamp_ms: int | None = None
    """Its event time, if the line gives it."""
    window: ExpiredWindow | None = None
    """The latest window that it missed. With hopping windows, it may still have entered a later one."""
    run_id: str = ""
    """The run whose output has the line."""
    logged_ms: float = 0.0
    """When that line was read. It equals the line's ``at_ms``."""
    operation: DroppingOperation | None = None
    """The kind of step that dropped it, if the line has the logger's name."""

    @property
    def position(self) -> RecordPosition:
        """The topic, partition and offset."""
        return RecordPosition(self.topic, self.partition, self.offset)


class Drops(NamedTuple):
    """The records that were dropped for one reason."""

    reason: str
    total: int
    records: tuple[DroppedRecord, ...] = ()
    """The latest of them, oldest first. Some reasons are logged without the record's position."""
    group: str = ""
    """The ``application.id``. Empty if the process has several that may have logged the lines."""
    is_exact: bool = True
    """False if ``total`` is a lower bound, because the program printed more than is read."""
    last_ms: float = 0.0
    """When the latest line was read."""
