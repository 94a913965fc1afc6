"""Reports changes to each replica's log summary, which covers its leader epochs, transactions and compaction state."""

from contextlib import suppress
from itertools import islice
from typing import TYPE_CHECKING

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.telemetry.outlines import (
    EPOCHS_REPORTED_MAX,
    NO_OUTLINE,
    TRANSACTIONS_REPORTED_MAX,
    EpochStart,
    OutlineKey,
    OutlineLevel,
    TransactionRange,
    Truncation,
)

if TYPE_CHECKING:
    from kafkalab.engine.common.ids import TopicPartition
    from kafkalab.engine.log.manager.manager import LogManager
    from kafkalab.engine.log.partition.log import Log
    from kafkalab.engine.replica.record_counts import CompactionGaps
    from kafkalab.engine.telemetry.hub import TelemetrySink


class ReplicaOutlines:
    """Tracks the last log summary that was sent to telemetry for each replica. A summary covers leader epochs, transactions and compaction
    state.
    """

    def __init__(self, node_id: int, sink: TelemetrySink, logs: LogManager) -> None:
        self._node_id = node_id
        self._sink = sink
        self._logs = logs
        self._told: dict[TopicPartition, OutlineLevel] = {}
        self._truncations: dict[TopicPartition, Truncation] = {}

    def truncated(self, log: Log, from_offset: int, wall_ms: float) -> None:
        """Record that a follower truncated its log, which previously ended at ``from_offset``."""
        tp, to_offset = log.topic_partition, log.log_end_offset
        if to_offset >= from_offset:
            return
        # A follower may truncate several times before it finds the last epoch that it shares with the leader. Report these steps as a
        # single truncation.
        if (last := self._truncations.get(tp)) is not None and last.first_offset == from_offset:
            from_offset = last.end_offset
        self._truncations[tp] = Truncation(to_offset, from_offset, wall_ms)

    def report_epochs(self, log: Log) -> None:
        """Report a new leader epoch or a truncation.

        Call this before reporting the offsets. Otherwise the new offsets would be paired with outdated epochs, and the replicas would
        appear to have diverged.
        """
        tp = log.topic_partition
        told, truncation = self._told.get(tp, NO_OUTLINE), self._truncations.get(tp)
        if log.latest_epoch != (told.epochs[-1].epoch if told.epochs else -1) or truncation is not told.truncation:
            self._tell(tp, told._replace(epochs=_epochs(log), truncation=truncation))

    def tell(self, log: Log, remains: CompactionGaps) -> None:
        """Report a log's leader epochs, transactions and compaction state to telemetry."""
        # Ignore disk errors here. The next fetch or compaction will hit the same error and report it.
        with suppress(OSError, ApiError):
            if self._is_plain_and_unchanged(log):
                return
            outline = OutlineLevel(
                epochs=_epochs(log),
                transactions=_transactions(log),
                holes=remains.holes,
                holes_from=remains.holes_from,
                truncation=self._truncations.get(log.topic_partition),
                cleaner=self._logs.cleaner.facts(log),
                delete_horizon_ms=remains.delete_horizon_ms,
                rolls_after_ms=log.rolls_after_ms,
                check_interval_ms=self._logs.check_interval_ms(log),
            )
            self._tell(log.topic_partition, outline)

    def forget(self, tp: TopicPartition) -> None:
        """Stop reporting a replica that is deleted or offline."""
        self._told.pop(tp, None)
        self._truncations.pop(tp, None)
        self._sink.level(OutlineKey(self._node_id, *tp), None)

    def _is_plain_and_unchanged(self, log: Log) -> bool:
        """Whether the log still matches the summary last reported in telemetry. Always False for a log that is compacted or has
        transactions.

        Most busy logs pass this check and take the fast path. New leader epochs are not checked here, because :meth:`report_epochs` reports
        them.
        """
        told = self._told.get(log.topic_partition, NO_OUTLINE)
        return (
            not (told.cleaner or told.transactions or told.holes or told.holes_from or log.config.compacted)
            and (not told.epochs or told.epochs[0].start_offset >= log.log_start_offset)
            and told.rolls_after_ms == log.rolls_after_ms
            and told.check_interval_ms == self._logs.check_interval_ms(log)
            and log.producer_state.oldest_open_producer < 0
            and not log.newest_aborted(1)
        )

    def _tell(self, tp: TopicPartition, outline: OutlineLevel) -> None:
        if outline != self._told.get(tp):
            self._told[tp] = outline
            self._sink.level(OutlineKey(self._node_id, *tp), outline)


def _epochs(log: Log) -> tuple[EpochStart, ...]:
    return tuple(map(EpochStart._make, log.leader_epochs[-EPOCHS_REPORTED_MAX:]))


def _transactions(log: Log) -> tuple[TransactionRange, ...]:
    ranges = [TransactionRange(*ongoing, False) for ongoing in islice(log.producer_state.open_transactions(), TRANSACTIONS_REPORTED_MAX)]
    for transaction in log.newest_aborted(TRANSACTIONS_REPORTED_MAX):
        ranges.append(TransactionRange(transaction.first_offset, transaction.last_offset + 1, transaction.producer_id, True))
    return tuple(sorted(ranges))
