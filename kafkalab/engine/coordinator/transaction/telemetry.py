"""Transaction coordinator telemetry: a snapshot of each transactional id, and an event for each transaction timeout."""

from collections.abc import Mapping
from typing import Final

from kafkalab.engine.common.time import Alarm, Clock, SampleDelay
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.coordinator.transaction.states import TransactionState
from kafkalab.engine.coordinator.transaction.transitions import partitions_of
from kafkalab.engine.protocol.transactions_topic import TransactionLogValue
from kafkalab.engine.telemetry.events import TransactionTimedOut
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.levels import TransactionKey, TransactionLevel, until_sample_ms

LEVELS_PER_TURN_MAX: Final = 250
"""How many transactional ids are reported before yielding to the event loop."""


class TransactionTelemetry:
    """Reports telemetry for the transactional ids in one shard. Changes are batched until the next sampling interval."""

    def __init__(
        self, context: ShardContext, by_id: Mapping[str, TransactionLogValue], *, node_id: int, clock: Clock, sink: TelemetrySink
    ) -> None:
        self._context = context
        self._by_id = by_id
        self._node_id = node_id
        self._clock = clock
        self._sink = sink
        self._changed: set[str] = set()
        self._timer = Alarm(clock)

    def touch(self, transactional_id: str) -> None:
        """Mark a transactional id as changed, so that it is included in the next telemetry update."""
        self._changed.add(transactional_id)
        if not self._timer.is_set and self._context.is_active:
            self._arm()

    def loaded(self) -> None:
        """Once the shard has loaded, report every transactional id that was read from the log."""
        if self._changed:
            self._arm()

    def timed_out(self, transactional_id: str, value: TransactionLogValue) -> None:
        """Report that a transaction timed out and is being aborted."""
        now_ms = self._clock.wall_ms()
        self._sink.emit(
            TransactionTimedOut(
                at_ms=float(now_ms),
                node_id=self._node_id,
                transactional_id=transactional_id,
                producer_id=value.producer_id,
                open_ms=now_ms - value.transaction_start_timestamp_ms,
                timeout_ms=value.transaction_timeout_ms,
            )
        )

    def close(self) -> None:
        """Stop sending telemetry for this shard's transactional ids. The new coordinator will report them from now on."""
        self._timer.cancel()
        self._changed.clear()

    def _arm(self) -> None:
        self._timer.set(until_sample_ms(self._clock.now_ms()), self._flush)

    def _flush(self) -> None:
        for _ in range(min(len(self._changed), LEVELS_PER_TURN_MAX)):
            transactional_id = self._changed.pop()
            value = self._by_id.get(transactional_id)
            self._sink.level(TransactionKey(transactional_id), None if value is None else self._level(value))
        if self._changed:
            self._timer.set(SampleDelay(0), self._flush)

    def _level(self, value: TransactionLogValue) -> TransactionLevel:
        return TransactionLevel(
            coordinator_id=self._node_id,
            state=str(TransactionState(value.transaction_status)),
            producer_id=value.producer_id,
            producer_epoch=value.producer_epoch,
            partitions=tuple(sorted(partitions_of(value))),
            timeout_ms=value.transaction_timeout_ms,
            started_ms=value.transaction_start_timestamp_ms,
            changed_ms=value.transaction_last_update_timestamp_ms,
            coordinator_epoch=self._context.leader_epoch,
        )
