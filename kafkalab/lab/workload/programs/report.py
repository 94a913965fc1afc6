"""The statistics that a built-in client reports several times a second. Importing this module does not load the Kafka client library."""

from dataclasses import dataclass
from typing import Final, NamedTuple

REPORT_INTERVAL_MS: Final = 100
RECENT_RECORDS_MAX: Final = 120
WAITING_KEYS_MAX: Final = 6


class RecentRecord(NamedTuple):
    """A record that was delivered or read."""

    number: int  # sequence number, in the order sent or consumed
    partition: int
    key: str  # truncated; empty if there is no key
    value: str = ""  # truncated; reported only by consumers
    offset: int = -1  # reported only by consumers


class WaitingBatch(NamedTuple):
    """The records in a producer's buffer that have not been sent to their partition yet."""

    records: int
    keys: tuple[str, ...]  # the keys of the oldest records; empty if they are unknown
    age_ms: float  # how long ago the batch was first reported


class PartitionReport(NamedTuple):
    """A client's statistics for one partition. The client is either a producer that writes to the partition or a consumer that reads from
    it.
    """

    partition: int
    leader: int  # the leader's broker id according to the client's metadata; -1 if there is no leader
    done: int  # number of records delivered or consumed
    lag: int = -1  # number of records that a consumer has not processed yet; -1 if unknown
    uncommitted: int = 0  # number of records that a consumer has processed since its last commit
    position: int = -1  # the offset that a manual consumer reads next; -1 if auto.offset.reset decides
    committed: int = -1  # a manual consumer's committed offset; -1 if there is none
    waiting: WaitingBatch | None = None
    assigned_at: int | None = None  # the committed offset that a manual consumer found on assignment; -1 if none, None after a seek


@dataclass(frozen=True, slots=True, kw_only=True)
class ProgramReport:
    """A built-in client's periodic status report. It combines the client's own cumulative counters with librdkafka's statistics."""

    done: int = 0  # number of records delivered or consumed
    failed: int = 0
    is_blocked: bool = False  # the producer is waiting for buffer space
    is_joined: bool = False  # the consumer has received its assignment, which may be empty
    is_polling: bool = False  # a manual consumer is waiting for records
    hung_at_ms: float = 0.0  # when a consumer that was told to hang last polled; 0 while it polls
    last_poll: int | None = None  # the number of records that a manual consumer's last poll returned
    error: str = ""  # the last error message from librdkafka
    error_at_ms: float = 0.0
    buffered: int = 0  # number of buffered records; for a producer, this includes in-flight records
    buffered_bytes: int = 0  # total size of the buffered values
    buffer_max_bytes: int = 0
    in_flight: int = 0  # number of requests awaiting a response, across all brokers
    round_trip_ms: float = 0.0  # average round-trip time during the last reporting interval in which requests were sent
    throttle_ms: int = 0  # the longest throttle time imposed by any broker since the last report
    batches: int = 0  # number of batches sent since the last report
    batched_records: int = 0  # number of records in the batches sent since the last report
    batched_bytes: int = 0
    all_batches: int = 0  # number of batches sent since the client started
    all_batched_records: int = 0
    handed_over: int = 0  # number of records that a producer has either passed to the client library or given up on
    partitions: tuple[PartitionReport, ...] = ()
    recent: tuple[RecentRecord, ...] = ()

    @property
    def lag(self) -> int:
        """A consumer's total lag across its partitions."""
        return sum(max(partition.lag, 0) for partition in self.partitions)

    @property
    def uncommitted(self) -> int:
        """The number of records that would be consumed again after a crash."""
        return sum(partition.uncommitted for partition in self.partitions)
