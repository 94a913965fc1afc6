"""The runtime shared by all coordinators. It keeps one shard for each internal topic partition that this broker leads. A shard is the
in-memory state built by replaying the partition's log.

A new leader replays the log before it accepts requests. A broker that loses leadership discards the shard. Only committed records are
replayed, so that clients never see state that the next leader might not have.

A new leader's high watermark can lag behind records that the previous leader has already acknowledged. To avoid missing those records, the
shard waits until the whole log is committed. This normally takes one follower fetch. If the ISR is below its minimum size, the wait lasts
until a replica rejoins. During that time, writes are rejected and reads are served from the state at the high watermark, as in Kafka's
group coordinator.

An operation on a shard is called a command. A command returns records and a callback (see :mod:`~kafkalab.engine.coordinator.result`). Both
are then processed by :mod:`~kafkalab.engine.coordinator.writes`.
"""

import logging
from collections.abc import Callable, Mapping
from typing import Final, Protocol

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.holds import Holds
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Clock
from kafkalab.engine.coordinator.load_queue import LoadQueue
from kafkalab.engine.coordinator.loading import Decode, LogReplay, ReadableLog
from kafkalab.engine.coordinator.result import Result
from kafkalab.engine.coordinator.shard import CoordinatorShard, ShardContext
from kafkalab.engine.coordinator.writes import WritableLog
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.telemetry.events import CoordinatorStalled
from kafkalab.engine.telemetry.hub import TelemetrySink

log = logging.getLogger(__name__)

STALL_CHECK_MS: Final = 1_000
"""While a shard is loading, its partition's ISR size is checked at this interval. An ISR below the minimum size is reported, because it
prevents loading from finishing.
"""


class CoordinatorLog(ReadableLog, WritableLog, Protocol):
    """The part of the replica manager that coordinators use."""


class CoordinatorRuntime[S: CoordinatorShard]:
    """Manages a coordinator's shards on this broker."""

    def __init__(
        self,
        topic: str,
        log: CoordinatorLog,
        clock: Clock,
        *,
        node_id: int,
        sink: TelemetrySink,
        decode: Decode,
        make_shard: Callable[[ShardContext], S],
        write_timeout_ms: Callable[[], float],
        holds: Holds | None = None,
    ) -> None:
        """``decode`` decodes the internal topic's records. ``write_timeout_ms`` returns the write timeout, and is called once per shard."""
        self._topic = topic
        self._node_id = node_id
        self._sink = sink
        self._decode = decode
        self._log = log
        self._clock = clock
        self._make_shard = make_shard
        self._write_timeout_ms = write_timeout_ms
        self._holds = holds or Holds()
        self._shards: dict[int, S] = {}
        self._loads = LoadQueue(clock)
        self._is_closed = False

    @property
    def shards(self) -> Mapping[int, S]:
        """All shards, keyed by partition, including shards that are still loading."""
        return self._shards

    # --- leadership ------------------------------------------------------------------------------

    def on_leader(self, partition: int, leader_epoch: int) -> None:
        """Load a partition's shard. Called when this broker becomes the partition's leader."""
        if self._is_closed:
            return
        known = self._shards.get(partition)
        if known is not None:
            # The leader epoch has changed, but this broker remained the leader. No other broker has written to the log, so the shard does
            # not need to be reloaded.
            known.context.leader_epoch = max(known.context.leader_epoch, leader_epoch)
            return
        tp = TopicPartition(self._topic, partition)
        context = ShardContext(tp, leader_epoch, self._log, self._clock, self._holds, write_timeout_ms=self._write_timeout_ms())
        shard = self._shards[partition] = self._make_shard(context)
        context.writes.replay = shard.replay
        self._load(shard)

    def on_resigned(self, partition: int) -> None:
        """Discard a partition's shard when this broker loses leadership."""
        shard = self._shards.pop(partition, None)
        if shard is not None:
            shard.context.is_active = False
            shard.context.writes.close()
            shard.close()
            # Cancel the timers last, because the callbacks of failed writes may have scheduled new timers.
            shard.context.timers.cancel_all()

    def close(self) -> None:
        """Discard all shards and reject all future requests."""
        self._is_closed = True
        self._loads.close()
        for partition in list(self._shards):
            self.on_resigned(partition)

    def _load(self, shard: S) -> None:
        context = shard.context
        tp = context.topic_partition
        started_ms = self._clock.now_ms()
        replay = LogReplay(tp, self._log, self._clock, self._decode, shard.replay, context.writes.held)

        def next_slice() -> bool:
            if self._shards.get(tp.partition) is not shard:
                return False
            try:
                if replay.next_slice():
                    return True
            except (ApiError, OSError, StorageError, DecodeError) as error:
                if not (isinstance(error, ApiError) and error.error is Errors.NOT_LEADER_OR_FOLLOWER):
                    log.error("could not load the coordinator state from %s: %s", tp, error)
                self.on_resigned(tp.partition)
                return False
            if replay.is_complete:
                context.is_active = True
                shard.begin(self._clock.now_ms() - started_ms)
            else:
                context.awaits_commit = True
                self._report_stall(context)
                self._log.when_committed(tp, go_on)
            return False

        def go_on(error: Errors | None) -> None:
            if self._shards.get(tp.partition) is not shard:
                return
            context.awaits_commit = False
            context.timers.cancel(("stall",))
            if error is None:
                self._loads.add(next_slice)
            else:
                self.on_resigned(tp.partition)

        self._loads.add(next_slice)

    def _is_stalled(self, context: ShardContext) -> bool:
        return context.awaits_commit and self._log.is_below_min_isr(context.topic_partition)

    def _report_stall(self, context: ShardContext) -> None:
        if not self._is_stalled(context):
            context.timers.schedule(("stall",), STALL_CHECK_MS, lambda: self._report_stall(context))
            return
        topic, partition = context.topic_partition
        self._sink.emit(CoordinatorStalled(at_ms=self._clock.wall_ms(), node_id=self._node_id, topic=topic, partition=partition))

    # --- requests --------------------------------------------------------------------------------

    def readable_shard(self, partition: int) -> S:
        """Return a partition's shard for a read-only request. The shard might not reflect the latest writes.

        :raises ApiError: NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, or COORDINATOR_NOT_AVAILABLE after shutdown.
        """
        if self._is_closed:
            raise ApiError(Errors.COORDINATOR_NOT_AVAILABLE)
        shard = self._shards.get(partition)
        if shard is None:
            raise ApiError(Errors.NOT_COORDINATOR)
        if not shard.context.is_active and not self._is_stalled(shard.context):
            raise ApiError(Errors.COORDINATOR_LOAD_IN_PROGRESS)
        return shard

    def readable_shards(self) -> list[S]:
        """Return all shards, for read-only requests that span every shard.

        :raises ApiError: COORDINATOR_LOAD_IN_PROGRESS while any shard is loading, or COORDINATOR_NOT_AVAILABLE after shutdown.
        """
        if self._is_closed:
            raise ApiError(Errors.COORDINATOR_NOT_AVAILABLE)
        return [self.readable_shard(partition) for partition in self._shards]

    def active_shard(self, partition: int) -> S:
        """Return a partition's fully loaded shard.

        :raises ApiError: in the same cases as :meth:`readable_shard`. If the shard cannot accept writes, the error is
            COORDINATOR_NOT_AVAILABLE, which is also what a coordinator returns when the ISR is too small.
        """
        shard = self.readable_shard(partition)
        if not shard.context.is_active:
            raise ApiError(Errors.COORDINATOR_NOT_AVAILABLE)
        return shard

    def run(self, partition: int, command: Callable[[S], Result | None]) -> None:
        """Run ``command`` on a partition's shard, and write the records that it returns.

        :raises ApiError: as for :meth:`active_shard`, or if the command rejects the request.
        """
        shard = self.active_shard(partition)
        result = command(shard)
        if result is not None:
            shard.context.writes.write(result)

    def end_transaction(
        self,
        partition: int,
        producer_id: int,
        producer_epoch: int,
        *,
        is_commit: bool,
        coordinator_epoch: int,
        version: int,
        answer: Callable[[Errors], None],
    ) -> None:
        """Write a transaction marker. After a commit marker, the records that the transaction wrote to this partition are replayed. After
        an abort marker, they are discarded.

        :raises ApiError: the same errors as :meth:`active_shard`.
        """
        self.active_shard(partition).context.writes.end_transaction(
            producer_id, producer_epoch, is_commit=is_commit, coordinator_epoch=coordinator_epoch, version=version, answer=answer
        )
