"""The ``__transaction_state`` record types, which store the state for each transactional id."""

# kafka_field works like dataclasses.field, and all default values passed to it are immutable.

from dataclasses import dataclass
from types import MappingProxyType
from typing import Final

from kafkalab.engine.common.values import ByFields
from kafkalab.engine.protocol.layout import kafka_field as _f
from kafkalab.engine.protocol.record_parts import RecordKey, RecordTypes, RecordValue


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class TransactionLogKey(RecordKey):
    """The record key for a transactional id's state."""

    TYPE = 0
    transactional_id: str = _f("string")


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class TransactionPartitions(ByFields):
    """The partitions in one topic that are part of the transaction."""

    topic: str = _f("string")
    partition_ids: tuple[int, ...] = _f("[]int32", ())


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class TransactionLogValue(RecordValue):
    """The state of a transactional id and its current transaction."""

    VERSION = 1
    FLEXIBLE_SINCE = 1
    producer_id: int = _f("int64")
    previous_producer_id: int = _f("int64", -1, since=1, tag=0)
    next_producer_id: int = _f("int64", -1, since=1, tag=1)
    producer_epoch: int = _f("int16")
    next_producer_epoch: int = _f("int16", -1, since=1, tag=3)
    transaction_timeout_ms: int = _f("int32")
    transaction_status: int = _f("int8")
    transaction_partitions: tuple[TransactionPartitions, ...] | None = _f("[]entity", nullable=True, of=TransactionPartitions)
    transaction_last_update_timestamp_ms: int = _f("int64")
    transaction_start_timestamp_ms: int = _f("int64")
    client_transaction_version: int = _f("int16", 0, since=1, tag=2)
    is_legacy: bool = _f("bool", False, since=2)
    """Whether to write the record as version 0, without tagged fields. The flag itself is not serialized."""

    @property
    def written_version(self) -> int:
        """Return the record version to write. Clusters with transaction.version=0 use record version 0."""
        return 0 if self.is_legacy else self.VERSION


TRANSACTIONS_TOPIC_RECORDS: Final[RecordTypes] = MappingProxyType({TransactionLogKey.TYPE: (TransactionLogKey, TransactionLogValue)})
"""Maps each record type to its key class and value class."""
