"""A broker's transaction coordinator, which dispatches each request to the right shard.

Each transactional id is hashed to a ``__transaction_state`` partition. That partition's leader is the coordinator for the id. It sends
transaction markers to the leader of every partition in a transaction.
"""

from collections.abc import Callable, Collection, Mapping
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.holds import Holds
from kafkalab.engine.common.ids import TRANSACTIONS_TOPIC, TopicPartition
from kafkalab.engine.common.patterns import pattern
from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.coordinator.loading import decoder_of
from kafkalab.engine.coordinator.partitioning import partition_of
from kafkalab.engine.coordinator.result import Result
from kafkalab.engine.coordinator.runtime import CoordinatorLog, CoordinatorRuntime
from kafkalab.engine.coordinator.shard import ShardContext
from kafkalab.engine.coordinator.transaction.markers import NO_LEADER, MarkerSender
from kafkalab.engine.coordinator.transaction.shard import AddedPartitions, ProducerAnswer, TransactionShard
from kafkalab.engine.coordinator.transaction.states import TransactionState
from kafkalab.engine.coordinator.transaction.transitions import ProducerIdAndEpoch, partitions_of
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.network import Network
from kafkalab.engine.protocol.transactions_topic import TRANSACTIONS_TOPIC_RECORDS, TransactionLogValue
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.levels import TransactionKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        DescribeTransactionsResponse,
        ListTransactionsResponse,
        WriteTxnMarkersRequest,
        WriteTxnMarkersResponse,
    )

NextProducerId = Callable[[Callable[[int | None], None]], None]
"""A function that allocates a producer id asynchronously. Its callback receives the id, or None if the controller did not respond
in time.
"""


_STATES: Final = {str(state): state for state in TransactionState}
_TRANSIENT_STATES: Final = frozenset({"Dead", "PrepareEpochFence"})
"""States that Apache Kafka uses only in memory. They are accepted in a ListTransactions filter but never match."""


class TransactionCoordinator:
    """Handles all transaction requests on this broker."""

    def __init__(
        self,
        *,
        node_id: int,
        config: BrokerConfig,
        clock: Clock,
        sink: TelemetrySink,
        image: MetadataImage,
        log: CoordinatorLog,
        network: Network,
        next_producer_id: NextProducerId,
        holds: Holds | None = None,
    ) -> None:
        self._node_id = node_id
        self._sink = sink
        self._config = config
        self._clock = clock
        self._image = image
        self._network = network
        self._next_producer_id = next_producer_id
        self._abort_timer: Timer | None = None
        self._forget_timer: Timer | None = None
        """The timer that expires unused transactional ids. Like the abort timer, it starts when this broker first becomes the leader of a
        ``__transaction_state`` partition.
        """
        self._resigned_ids: list[str] = []
        """The transactional ids that belonged to the coordinator shards closed since the last metadata update."""
        self._markers = MarkerSender(clock, leader_of=self._leader_of, send=self._send_markers, on_written=self._markers_written)
        self.runtime: Final = CoordinatorRuntime(
            TRANSACTIONS_TOPIC,
            log,
            clock,
            node_id=node_id,
            sink=sink,
            decode=decoder_of(TRANSACTIONS_TOPIC_RECORDS),
            make_shard=self._make_shard,
            write_timeout_ms=lambda: config.get_int("request.timeout.ms"),
            holds=holds,
        )

    def _make_shard(self, context: ShardContext) -> TransactionShard:
        def write_markers(transactional_id: str, value: TransactionLogValue) -> None:
            self._markers.write(transactional_id, value, coordinator_epoch=context.leader_epoch)

        def give_up(transactional_id: str) -> None:
            self._markers.cancel(transactional_id)
            self._resigned_ids.append(transactional_id)

        return TransactionShard(
            context,
            clock=self._clock,
            transaction_version=lambda: self._image.features.get("transaction.version", 0),
            on_prepared=write_markers,
            on_closed=give_up,
            node_id=self._node_id,
            sink=self._sink,
        )

    # --- leadership and metadata -----------------------------------------------------------------

    def shutdown(self) -> None:
        """Complete all pending requests and stop."""
        for timer in (self._abort_timer, self._forget_timer):
            if timer is not None:
                timer.cancel()
        self._markers.close()
        self.runtime.close()

    def on_leader(self, partition: int, leader_epoch: int) -> None:
        """Load the transactional ids stored in a ``__transaction_state`` partition. Called when this broker becomes the
        partition's leader.
        """
        self.runtime.on_leader(partition, leader_epoch)
        if self._abort_timer is None:
            self._schedule_abort_check()
            self._schedule_id_expiry()

    def on_resigned(self, partition: int) -> None:
        """Called when this broker loses leadership of a partition."""
        self.runtime.on_resigned(partition)

    def on_image(self, delta: MetadataDelta) -> None:
        """Apply a metadata change. If this broker lost leadership of any partitions in the change, their shards have already been closed by
        this point.
        """
        if self._resigned_ids and any(topic.name == TRANSACTIONS_TOPIC for topic in delta.deleted_topics.values()):
            # The transaction state topic was deleted, so no other coordinator will take over these transactional ids. Remove their
            # telemetry.
            for transactional_id in self._resigned_ids:
                self._sink.level(TransactionKey(transactional_id), None)
        self._resigned_ids.clear()

    def partition_for(self, transactional_id: str) -> int:
        """Return the ``__transaction_state`` partition that stores a transactional id."""
        topic = self._image.topics_by_name.get(TRANSACTIONS_TOPIC)
        count = self._config.get_int("transaction.state.log.num.partitions") if topic is None else len(topic.partitions)
        return partition_of(transactional_id, count)

    def coordinator_of(self, transactional_id: str) -> int | None:
        """Return the id of the coordinator for a transactional id, or None if no coordinator is available."""
        leader = self._leader_of(TopicPartition(TRANSACTIONS_TOPIC, self.partition_for(transactional_id)))
        return None if leader == NO_LEADER else leader

    # --- producers -------------------------------------------------------------------------------

    def init_producer(self, transactional_id: str, *, timeout_ms: int, expected: ProducerIdAndEpoch | None, answer: ProducerAnswer) -> None:
        """Handle an InitProducerId request with a transactional id.

        :param expected: the previous id and epoch of a producer that is recovering from an error.
        :raises ApiError: if the request is invalid, or this broker is not the coordinator.
        """
        _check_id(transactional_id)
        if not 0 < timeout_ms <= self._config.get_int("transaction.max.timeout.ms"):
            raise ApiError(Errors.INVALID_TRANSACTION_TIMEOUT)
        self._run_with_producer_id(
            transactional_id,
            lambda shard, new_producer_id: shard.init_producer(
                transactional_id, timeout_ms=timeout_ms, expected=expected, new_producer_id=new_producer_id, answer=answer
            ),
            answer,
            may_be_new=True,
        )

    def add_partitions(self, transactional_id: str, added: AddedPartitions) -> None:
        """Add partitions to the producer's transaction, for AddPartitionsToTxn and AddOffsetsToTxn.

        :raises ApiError: when this broker is not the coordinator.
        """
        _check_id(transactional_id)
        self.runtime.run(self.partition_for(transactional_id), lambda shard: shard.add_partitions(transactional_id, added))

    def verify_partitions(
        self, transactional_id: str, producer: ProducerIdAndEpoch, partitions: Collection[TopicPartition]
    ) -> Mapping[TopicPartition, Errors]:
        """Check whether the given partitions belong to the producer's transaction. A partition leader requests this check before it appends
        transactional records.

        :raises ApiError: if the producer is fenced, or this broker is not the coordinator.
        """
        _check_id(transactional_id)
        shard = self.runtime.active_shard(self.partition_for(transactional_id))
        return shard.verify_partitions(transactional_id, producer, partitions)

    def end_transaction(
        self, transactional_id: str, producer: ProducerIdAndEpoch, *, is_commit: bool, version: int, answer: ProducerAnswer
    ) -> None:
        """Handle an EndTxn request.

        :param version: the transaction version of the client.
        :raises ApiError: when the producer is fenced, or this broker is not the coordinator.
        """
        _check_id(transactional_id)
        self._run_with_producer_id(
            transactional_id,
            lambda shard, new_producer_id: shard.end_transaction(
                transactional_id, producer, is_commit=is_commit, version=version, new_producer_id=new_producer_id, answer=answer
            ),
            answer,
        )

    def _run_with_producer_id(
        self,
        transactional_id: str,
        command: Callable[[TransactionShard, int | None], Result | None],
        answer: ProducerAnswer,
        *,
        may_be_new: bool = False,
    ) -> None:
        """Run ``command`` on the transactional id's shard. If the command may need a new producer id, request that id from the controller
        first.
        """
        partition = self.partition_for(transactional_id)
        if not self.runtime.active_shard(partition).needs_producer_id(transactional_id, may_be_new=may_be_new):
            self.runtime.run(partition, lambda shard: command(shard, None))
            return

        def run(producer_id: int | None) -> None:
            try:
                self.runtime.run(partition, lambda shard: command(shard, producer_id))
            except ApiError as refusal:
                answer(refusal.error, None)

        self._next_producer_id(run)

    # --- administration --------------------------------------------------------------------------

    def describe(self, transactional_id: str) -> DescribeTransactionsResponse.TransactionState.Body:
        """Build a DescribeTransactions entry. While a transaction is being committed or aborted, the entry lists only the partitions that
        are still waiting for a marker.
        """
        try:
            _check_id(transactional_id)
            value = self.runtime.readable_shard(self.partition_for(transactional_id)).by_id.get(transactional_id)
            if value is None:
                raise ApiError(Errors.TRANSACTIONAL_ID_NOT_FOUND)
        except ApiError as refusal:
            return {"transactional_id": transactional_id, "error_code": refusal.error}
        by_topic: dict[str, list[int]] = {}
        for tp in sorted(self._markers.missing(transactional_id, partitions_of(value))):
            by_topic.setdefault(tp.topic, []).append(tp.partition)
        return {
            "transactional_id": transactional_id,
            "error_code": Errors.NONE,
            "transaction_state": str(TransactionState(value.transaction_status)),
            "transaction_timeout": value.transaction_timeout_ms,
            "transaction_start_time": value.transaction_start_timestamp_ms,
            "producer_id": value.producer_id,
            "producer_epoch": value.producer_epoch,
            "topics": [{"topic": topic, "partitions": partitions} for topic, partitions in by_topic.items()],
        }

    def list_transactions(
        self, *, states: Collection[str], producer_ids: Collection[int], longer_than_ms: int, name_pattern: str | None
    ) -> ListTransactionsResponse.Body:
        """Handle a ListTransactions request: return this broker's transactional ids that match all filters. An empty filter or a negative
        duration matches every transaction.

        :raises ApiError: if a partition is still loading, or the pattern is invalid.
        """
        shards = self.runtime.readable_shards()
        wanted = {_STATES[name] for name in states if name in _STATES}
        matches = pattern(name_pattern) if name_pattern else None
        now_ms = self._clock.wall_ms()
        found: list[ListTransactionsResponse.TransactionState.Body] = [
            {
                "transactional_id": transactional_id,
                "producer_id": value.producer_id,
                "transaction_state": str(TransactionState(value.transaction_status)),
            }
            for shard in shards
            for transactional_id, value in shard.by_id.items()
            if (not producer_ids or value.producer_id in producer_ids)
            and (not states or value.transaction_status in wanted)
            and (longer_than_ms < 0 or now_ms - value.transaction_start_timestamp_ms > longer_than_ms)
            and (matches is None or matches(transactional_id))
        ]
        unknown = [name for name in dict.fromkeys(states) if name not in _STATES and name not in _TRANSIENT_STATES]
        return {"error_code": Errors.NONE, "unknown_state_filters": unknown, "transaction_states": found}

    # --- time ------------------------------------------------------------------------------------

    def _schedule_abort_check(self) -> None:
        interval_ms = self._config.get_int("transaction.abort.timed.out.transaction.cleanup.interval.ms")
        self._abort_timer = self._clock.call_later(interval_ms, self._abort_timed_out)

    def _abort_timed_out(self) -> None:
        self._schedule_abort_check()
        for shard in list(self.runtime.shards.values()):
            for transactional_id in shard.timed_out() if shard.context.is_active else ():

                def abort(shard: TransactionShard, new_producer_id: int | None, name: str = transactional_id) -> Result | None:
                    return shard.abort_timed_out(name, new_producer_id=new_producer_id)

                self._run_with_producer_id(transactional_id, abort, lambda error, producer: None)

    def _schedule_id_expiry(self) -> None:
        interval_ms = self._config.get_int("transaction.remove.expired.transaction.cleanup.interval.ms")
        self._forget_timer = self._clock.call_later(interval_ms, self._remove_expired_ids)

    def _remove_expired_ids(self) -> None:
        self._schedule_id_expiry()
        retention_ms = self._config.get_int("transactional.id.expiration.ms")
        for partition, shard in list(self.runtime.shards.items()):
            if shard.context.is_active:
                self.runtime.run(partition, lambda shard: shard.forget_unused(retention_ms=retention_ms))

    # --- markers ---------------------------------------------------------------------------------

    def _leader_of(self, tp: TopicPartition) -> int | None:
        partition = self._image.partition(*tp)
        return None if partition is None else partition.leader

    def _send_markers(
        self, broker_id: int, body: WriteTxnMarkersRequest.Body, on_response: Callable[[WriteTxnMarkersResponse | None], None]
    ) -> None:
        timeout_ms = self._config.get_int("request.timeout.ms")
        self._network.send(broker_id, ApiKey.WRITE_TXN_MARKERS, body, on_response, timeout_ms=timeout_ms)

    def _markers_written(self, transactional_id: str, prepared: TransactionLogValue) -> None:
        complete = partial(TransactionShard.complete, transactional_id=transactional_id, prepared=prepared)
        try:
            self.runtime.run(self.partition_for(transactional_id), complete)
        except ApiError:
            # Another broker is now the coordinator for this transactional id, and will resend the markers.
            return


def _check_id(transactional_id: str) -> None:
    if not transactional_id:
        raise ApiError(Errors.INVALID_REQUEST)
