"""Manages the transactional ids stored in one ``__transaction_state`` partition. This coordinator shard runs on the partition's leader.

A transactional id's last committed record defines its state. While a new record or the transaction markers are being written, requests for
that id fail with CONCURRENT_TRANSACTIONS, and the client retries.

AddPartitionsToTxn requests are queued briefly instead of being rejected, because they routinely arrive during these writes. A producer
starts its next transaction as soon as the previous commit or abort is final. All partition leaders that the producer writes to then send
AddPartitionsToTxn at the same time.

A transaction completes in two phases. First, a prepare record makes the outcome final, even across a coordinator failover. Then markers are
written to all of the transaction's partitions, and a second record marks the transaction as complete.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from typing import Final, NamedTuple

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Clock
from kafkalab.engine.coordinator.result import CoordinatorRecord, Result
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.coordinator.transaction import transitions
from kafkalab.engine.coordinator.transaction.states import TransactionState
from kafkalab.engine.coordinator.transaction.telemetry import TransactionTelemetry
from kafkalab.engine.coordinator.transaction.transitions import (
    EPOCH_BUMP_SINCE,
    EPOCH_MAX,
    NO_PRODUCER_ID,
    ProducerIdAndEpoch,
    is_exhausted,
    partitions_of,
    producer_of,
)
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue
from kafkalab.engine.protocol.transactions_topic import TransactionLogKey, TransactionLogValue
from kafkalab.engine.telemetry.hub import TelemetrySink

OnPrepared = Callable[[str, TransactionLogValue], None]
"""A callback that writes a transaction's markers and then calls :meth:`TransactionShard.complete`."""
ProducerAnswer = Callable[[Errors, ProducerIdAndEpoch | None], None]
"""The callback for InitProducerId and EndTxn. It receives an error, or the producer id and epoch to use next."""

COMPLETE_RETRY_MS: Final = 100
WAIT_MS: Final = 1_000
"""How long an AddPartitionsToTxn request may wait for a pending state change to complete."""
WAITING_MAX: Final = 1_000
"""The maximum number of waiting requests per transactional id."""
TAGGED_FIELDS_SINCE: Final = 1
"""The first transaction version in which the records have tagged fields."""
_ENDING: Final = (TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT)
_RESULTS: Final = {TransactionState.COMPLETE_COMMIT: True, TransactionState.COMPLETE_ABORT: False}
"""Maps each completed transaction state to its outcome: True for commit, False for abort."""


class AddedPartitions(NamedTuple):
    """A request to add partitions to a transaction."""

    producer: ProducerIdAndEpoch
    partitions: frozenset[TopicPartition]
    version: int
    """The transaction protocol version that the client uses."""
    answer: Callable[[Errors], None]


class TransactionShard:
    """Handles requests from transactional producers."""

    def __init__(
        self,
        context: ShardContext,
        *,
        clock: Clock,
        transaction_version: Callable[[], int],
        on_prepared: OnPrepared,
        on_closed: Callable[[str], None],
        node_id: int,
        sink: TelemetrySink,
    ) -> None:
        """``transaction_version`` returns the cluster's transaction version. ``on_closed`` is called for each transactional id when this
        broker loses leadership.
        """
        self.context: Final = context
        self._transaction_version = transaction_version
        self._clock = clock
        self._on_prepared = on_prepared
        self._on_closed = on_closed
        self._by_id: dict[str, TransactionLogValue] = {}
        self._telemetry = TransactionTelemetry(context, self._by_id, node_id=node_id, clock=clock, sink=sink)
        self._last_epochs: dict[str, int] = {}
        """The previous producer epoch for each transactional id, used to recognize retried requests. As in Kafka, these epochs are not
        persisted, so a producer that retries after a coordinator failover is fenced.
        """

        self._waiting: dict[str, list[AddedPartitions]] = {}

    @property
    def by_id(self) -> Mapping[str, TransactionLogValue]:
        """The last committed record for each transactional id."""
        return self._by_id

    # --- for the runtime -------------------------------------------------------------------------

    def replay(self, key: RecordKey, value: RecordValue | None) -> None:
        """Apply a committed record.

        :raises DecodeError: if the record contains an unknown transaction state.
        """
        assert isinstance(key, TransactionLogKey), "the topic has no other records"
        self._telemetry.touch(key.transactional_id)
        if value is None:
            self._by_id.pop(key.transactional_id, None)
            self._last_epochs.pop(key.transactional_id, None)
            return
        assert isinstance(value, TransactionLogValue), "the type of the value depends on the key"
        if value.transaction_status not in TransactionState._value2member_map_:
            raise DecodeError(f"transactional id {key.transactional_id} has the unknown state {value.transaction_status}")
        self._by_id[key.transactional_id] = value
        if self.context.is_active and value.transaction_status in _ENDING:
            self._on_prepared(key.transactional_id, value)

    def begin(self, load_ms: float) -> None:
        """Called once the log has been loaded. Resumes the commits and aborts that the previous coordinator did not finish."""
        self._telemetry.loaded()
        for transactional_id, value in list(self._by_id.items()):
            if value.transaction_status in _ENDING:
                self._on_prepared(transactional_id, value)

    def close(self) -> None:
        """Called when this broker loses leadership."""
        self._telemetry.close()
        for transactional_id in list(self._waiting):
            self._reject_waiting(transactional_id, Errors.NOT_COORDINATOR)
        for transactional_id in self._by_id:
            self._on_closed(transactional_id)

    # --- InitProducerId --------------------------------------------------------------------------

    def needs_producer_id(self, transactional_id: str, *, may_be_new: bool) -> bool:
        """Whether the next operation on a transactional id may need a new producer id. A new id is needed when the producer epoch is about
        to overflow.

        :param may_be_new: whether the operation can create the transactional id, which also requires a new producer id.
        """
        value = self._by_id.get(transactional_id)
        return may_be_new if value is None else is_exhausted(value.producer_epoch)

    def init_producer(
        self,
        transactional_id: str,
        *,
        timeout_ms: int,
        expected: ProducerIdAndEpoch | None,
        new_producer_id: int | None,
        answer: ProducerAnswer,
    ) -> Result:
        """Assign a producer a new epoch, which fences all earlier producers with the same transactional id.

        If a transaction is still open, it is aborted first, and the producer must retry the request.

        :param expected: the producer's previous id and epoch. A producer sends them when it is recovering from an error.
        :raises ApiError: if the producer itself is fenced or must retry.
        """
        self._reject_if_pending(transactional_id)
        now_ms = self._clock.wall_ms()
        value = self._by_id.get(transactional_id)
        if value is None:
            producer = ProducerIdAndEpoch(_require_producer_id(new_producer_id), 0)
            return self._init_result(
                transactional_id, transitions.new_producer(producer, timeout_ms=timeout_ms, now_ms=now_ms), None, answer
            )
        current = producer_of(value)
        is_known = expected is None or (
            expected.producer_id == current.producer_id
            # Also accept the previous producer id, because the response containing the new id may have been lost.
            or (expected.producer_id == value.previous_producer_id and is_exhausted(expected.epoch))
        )
        if not is_known:
            raise ApiError(Errors.PRODUCER_FENCED)
        if value.transaction_status == TransactionState.ONGOING:

            def aborted(error: Errors, _producer: ProducerIdAndEpoch | None) -> None:
                answer(error or Errors.CONCURRENT_TRANSACTIONS, None)

            return self._fence(transactional_id, value, new_producer_id=new_producer_id, answer=aborted)
        last_epoch: int | None = None if expected is None else current.epoch
        if is_exhausted(current.epoch) and (expected is None or expected.epoch == current.epoch):
            producer = ProducerIdAndEpoch(_require_producer_id(new_producer_id), 0)
        elif expected is None or expected.epoch == current.epoch:
            producer = ProducerIdAndEpoch(current.producer_id, current.epoch + 1)
        elif expected.epoch == self._last_epochs.get(transactional_id):
            # This is a retry from a producer that did not receive the previous response.
            producer, last_epoch = current, expected.epoch
        else:
            raise ApiError(Errors.PRODUCER_FENCED)
        return self._init_result(
            transactional_id, transitions.initialize(value, producer, timeout_ms=timeout_ms, now_ms=now_ms), last_epoch, answer
        )

    def _init_result(self, transactional_id: str, value: TransactionLogValue, last_epoch: int | None, answer: ProducerAnswer) -> Result:
        def done(error: Errors) -> Result | None:
            if not error:
                self._set_last_epoch(transactional_id, last_epoch)
            answer(error, None if error else producer_of(value))
            return self._add_waiting(transactional_id)

        return Result([self._record(transactional_id, value)], done)

    # --- AddPartitionsToTxn ----------------------------------------------------------------------

    def add_partitions(self, transactional_id: str, added: AddedPartitions) -> Result | None:
        """Add partitions to the producer's transaction, starting it if necessary.

        This fails if the producer is fenced or the previous transaction takes too long to complete.
        """
        if not self._is_changing(transactional_id):
            return self._add_all(transactional_id, [added])
        waiting = self._waiting.setdefault(transactional_id, [])
        if len(waiting) >= WAITING_MAX:
            added.answer(Errors.CONCURRENT_TRANSACTIONS)
            return None
        if not waiting:
            self.context.timers.schedule(("waiting", transactional_id), WAIT_MS, lambda: self._reject_waiting(transactional_id))
        waiting.append(added)
        return None

    def _add_all(self, transactional_id: str, requests: Iterable[AddedPartitions]) -> Result | None:
        accepted = []
        for request in requests:
            try:
                value = self._current(transactional_id, request.producer)
            except ApiError as refusal:
                request.answer(refusal.error)
            else:
                accepted.append(request)
        if not accepted:
            return None
        wanted = frozenset[TopicPartition]().union(*(request.partitions for request in accepted))

        def done(error: Errors) -> Result | None:
            for request in accepted:
                request.answer(error)
            return self._add_waiting(transactional_id)

        if value.transaction_status == TransactionState.ONGOING and wanted <= partitions_of(value):
            return Result((), done)
        ongoing = transitions.add_partitions(value, wanted, version=accepted[0].version, now_ms=self._clock.wall_ms())
        return Result([self._record(transactional_id, ongoing)], done)

    def _add_waiting(self, transactional_id: str) -> Result | None:
        """Process the add-partitions requests that were waiting for a state change to complete."""
        if transactional_id not in self._waiting or self._is_changing(transactional_id):
            return None
        self.context.timers.cancel(("waiting", transactional_id))
        return self._add_all(transactional_id, self._waiting.pop(transactional_id))

    def _reject_waiting(self, transactional_id: str, error: Errors = Errors.CONCURRENT_TRANSACTIONS) -> None:
        for request in self._waiting.pop(transactional_id, ()):
            request.answer(error)

    def verify_partitions(
        self, transactional_id: str, producer: ProducerIdAndEpoch, partitions: Iterable[TopicPartition]
    ) -> dict[TopicPartition, Errors]:
        """Check whether the given partitions belong to the producer's transaction. A partition leader requests this check before it appends
        transactional records.

        :raises ApiError: if the producer is fenced, or its transaction is being committed or aborted.
        """
        value = self._current(transactional_id, producer)
        if value.transaction_status in _ENDING:
            raise ApiError(Errors.CONCURRENT_TRANSACTIONS)
        known = partitions_of(value)
        return {tp: Errors.NONE if tp in known else Errors.TRANSACTION_ABORTABLE for tp in partitions}

    def _current(self, transactional_id: str, producer: ProducerIdAndEpoch) -> TransactionLogValue:
        value = self._by_id.get(transactional_id)
        if value is None or value.producer_id != producer.producer_id:
            raise ApiError(Errors.INVALID_PRODUCER_ID_MAPPING)
        if value.producer_epoch != producer.epoch:
            raise ApiError(Errors.PRODUCER_FENCED)
        return value

    # --- EndTxn ----------------------------------------------------------------------------------

    def end_transaction(
        self,
        transactional_id: str,
        producer: ProducerIdAndEpoch,
        *,
        is_commit: bool,
        version: int,
        new_producer_id: int | None,
        answer: ProducerAnswer,
    ) -> Result:
        """Commit or abort the producer's transaction. Respond once the outcome is final; the markers are written later.

        :param version: the client's transaction version.
        :raises ApiError: if the producer is fenced, or the requested commit or abort is not allowed in the transaction's current state.
        """
        if version < EPOCH_BUMP_SINCE:
            return self._end_and_keep_epoch(transactional_id, producer, is_commit=is_commit, version=version, answer=answer)
        self._reject_if_pending(transactional_id)
        value = self._by_id.get(transactional_id)
        if value is None:
            raise ApiError(Errors.INVALID_PRODUCER_ID_MAPPING)
        # A producer that did not receive the response retries with its previous epoch or its previous producer id.
        is_old_id = value.previous_producer_id == producer.producer_id and producer.epoch == EPOCH_MAX - 1 and value.producer_epoch == 0
        if value.producer_id != producer.producer_id and not is_old_id:
            raise ApiError(Errors.INVALID_PRODUCER_ID_MAPPING)
        ended = _RESULTS.get(TransactionState(value.transaction_status))
        if ended is not None and (is_old_id or value.producer_epoch == producer.epoch + 1):
            if ended is not is_commit:
                raise ApiError(Errors.INVALID_TXN_STATE)
            return Result((), lambda error: answer(error, producer_of(value)))
        if value.producer_epoch != producer.epoch:
            raise ApiError(Errors.PRODUCER_FENCED)
        if is_commit and value.transaction_status != TransactionState.ONGOING:
            raise ApiError(Errors.INVALID_TXN_STATE)
        next_producer_id = _require_producer_id(new_producer_id) if is_exhausted(value.producer_epoch) else NO_PRODUCER_ID
        prepared = transitions.prepare_end(
            value, is_commit=is_commit, version=version, next_producer_id=next_producer_id, now_ms=self._clock.wall_ms()
        )
        return self._prepare(transactional_id, prepared, value.producer_epoch, answer)

    def _end_and_keep_epoch(
        self, transactional_id: str, producer: ProducerIdAndEpoch, *, is_commit: bool, version: int, answer: ProducerAnswer
    ) -> Result:
        """Commit or abort a transaction without bumping the producer epoch.

        Without an epoch bump, the coordinator cannot tell a retry from a new request. It assumes that a request is a retry if no
        transaction is open. Such a request succeeds only if its commit or abort decision matches the last transaction.
        """
        value = self._current(transactional_id, producer)
        self._reject_if_pending(transactional_id)
        if value.transaction_status != TransactionState.ONGOING:
            if _RESULTS.get(TransactionState(value.transaction_status)) is not is_commit:
                raise ApiError(Errors.INVALID_TXN_STATE)
            return Result((), lambda error: answer(error, producer_of(value)))
        prepared = transitions.prepare_end(value, is_commit=is_commit, version=version, now_ms=self._clock.wall_ms())
        return self._prepare(transactional_id, prepared, self._last_epochs.get(transactional_id), answer)

    def complete(self, transactional_id: str, prepared: TransactionLogValue) -> Result | None:
        """Write the CompleteCommit or CompleteAbort record once all markers are written. A failed write is retried until it succeeds."""
        if self._by_id.get(transactional_id) is not prepared:
            return None

        def retry_after(error: Errors) -> Result | None:
            if not error:
                return self._add_waiting(transactional_id)
            self.context.timers.schedule(
                ("complete", transactional_id), COMPLETE_RETRY_MS, lambda: self.complete(transactional_id, prepared)
            )
            return None

        if self._is_pending(transactional_id):
            # An earlier write timed out but may still be committed, so try again later instead of writing a second record.
            retry_after(Errors.REQUEST_TIMED_OUT)
            return None
        return Result([self._record(transactional_id, transitions.complete(prepared, now_ms=self._clock.wall_ms()))], retry_after)

    def _fence(self, transactional_id: str, value: TransactionLogValue, *, new_producer_id: int | None, answer: ProducerAnswer) -> Result:
        """Abort an ongoing transaction and fence its producer."""
        version = self._transaction_version()
        bumps_epoch = version >= EPOCH_BUMP_SINCE
        next_producer_id = _require_producer_id(new_producer_id) if bumps_epoch and is_exhausted(value.producer_epoch) else NO_PRODUCER_ID
        prepared = transitions.prepare_end(
            value,
            is_commit=False,
            version=version if bumps_epoch else 0,
            is_fenced=True,
            next_producer_id=next_producer_id,
            now_ms=self._clock.wall_ms(),
        )
        return self._prepare(transactional_id, prepared, value.producer_epoch if bumps_epoch else None, answer)

    def _prepare(self, transactional_id: str, prepared: TransactionLogValue, last_epoch: int | None, answer: ProducerAnswer) -> Result:
        def done(error: Errors) -> Result | None:
            if not error:
                self._set_last_epoch(transactional_id, last_epoch)
            answer(error, None if error else transitions.next_producer_of(prepared))
            return self._add_waiting(transactional_id)

        return Result([self._record(transactional_id, prepared)], done)

    # --- timeouts --------------------------------------------------------------------------------

    def timed_out(self) -> list[str]:
        """Return the transactional ids whose open transaction has exceeded its timeout."""
        return [transactional_id for transactional_id, value in self._by_id.items() if self._is_timed_out(value)]

    def _is_timed_out(self, value: TransactionLogValue) -> bool:
        if self.context.holds.has_producer(value.producer_id):
            return False
        open_ms = self._clock.wall_ms() - value.transaction_start_timestamp_ms
        return value.transaction_status == TransactionState.ONGOING and open_ms > value.transaction_timeout_ms

    def abort_timed_out(self, transactional_id: str, *, new_producer_id: int | None) -> Result | None:
        """Abort a transaction returned by :meth:`timed_out`, and fence its producer. Do nothing if the transaction's state has changed in
        the meantime.

        :raises ApiError: if a new producer id is needed but unavailable.
        """
        value = self._by_id.get(transactional_id)
        if value is None or not self._is_timed_out(value) or self._is_pending(transactional_id):
            return None
        result = self._fence(transactional_id, value, new_producer_id=new_producer_id, answer=lambda error, producer: None)
        self._telemetry.timed_out(transactional_id, value)
        return result

    def forget_unused(self, *, retention_ms: int) -> Result:
        """Delete the transactional ids that have been unused for ``retention_ms``."""
        pending = set(self.context.writes.pending_keys())
        before_ms = self._clock.wall_ms() - retention_ms
        unused = [
            key
            for transactional_id, value in self._by_id.items()
            if value.transaction_status not in (TransactionState.ONGOING, *_ENDING)
            and value.transaction_last_update_timestamp_ms <= before_ms
            and (key := TransactionLogKey(transactional_id)) not in pending
        ]
        return Result([(key, None) for key in unused])

    # --- pending records -------------------------------------------------------------------------

    def _is_pending(self, transactional_id: str) -> bool:
        return TransactionLogKey(transactional_id) in self.context.writes.pending_keys()

    def _reject_if_pending(self, transactional_id: str) -> None:
        """Reject a request while a state change is pending. Call this before validating the epoch, because the producer may already be
        using the new epoch from the pending change.
        """
        if self._is_changing(transactional_id):
            raise ApiError(Errors.CONCURRENT_TRANSACTIONS)

    def _is_changing(self, transactional_id: str) -> bool:
        value = self._by_id.get(transactional_id)
        return (value is not None and value.transaction_status in _ENDING) or self._is_pending(transactional_id)

    def _record(self, transactional_id: str, value: TransactionLogValue) -> CoordinatorRecord:
        is_legacy = self._transaction_version() < TAGGED_FIELDS_SINCE
        return TransactionLogKey(transactional_id), value if value.is_legacy is is_legacy else replace(value, is_legacy=is_legacy)

    def _set_last_epoch(self, transactional_id: str, last_epoch: int | None) -> None:
        if last_epoch is None:
            self._last_epochs.pop(transactional_id, None)
        else:
            self._last_epochs[transactional_id] = last_epoch


def _require_producer_id(new_producer_id: int | None) -> int:
    """Return the new producer id.

    :raises ApiError: COORDINATOR_LOAD_IN_PROGRESS if the controller did not allocate an id in time. Clients retry on this error.
    """
    if new_producer_id is None:
        raise ApiError(Errors.COORDINATOR_LOAD_IN_PROGRESS)
    return new_producer_id
