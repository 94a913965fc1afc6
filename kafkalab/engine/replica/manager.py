"""The replica manager: owns a broker's leader and follower replicas and serves the requests for them.

This module wires the components together. The metadata determines the replicas and their roles (:mod:`~kafkalab.engine.replica.hosted`).
Writes go to :mod:`~kafkalab.engine.replica.appender` and fetches to :mod:`~kafkalab.engine.replica.reader`. Everything runs on the node's
single thread.
"""

import logging
from collections.abc import Callable, Collection, Iterable
from typing import TYPE_CHECKING

from kafkalab.engine.common.config import RACK_AWARE_SELECTOR, BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import INTERNAL_TOPICS, TopicPartition
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.replica.appender import ReplicaAppender
from kafkalab.engine.replica.assignments import DirectoryAssignments, DirectoryReports
from kafkalab.engine.replica.awaited import AwaitedFollowers
from kafkalab.engine.replica.delayed_delete import DelayedDeletion, DeletionResult
from kafkalab.engine.replica.deletion import delete_records
from kafkalab.engine.replica.fetch_session import FetchSessions
from kafkalab.engine.replica.fetcher import FetcherConfig
from kafkalab.engine.replica.fetchers import ReplicaFetchers
from kafkalab.engine.replica.high_watermarks import HighWatermarkCheckpoint
from kafkalab.engine.replica.hosted import DISK_ERRORS, HostedReplicas, LeadershipListener, PartitionKey
from kafkalab.engine.replica.isr_changes import IsrChanges
from kafkalab.engine.replica.levels import ReplicaLevels
from kafkalab.engine.replica.log_dirs import LogDirInfo, describe_log_dirs
from kafkalab.engine.replica.moves import LogDirMoves
from kafkalab.engine.replica.offsets import FoundOffset, find_offset
from kafkalab.engine.replica.quota import ReplicationQuotas
from kafkalab.engine.replica.reader import ReplicaReader
from kafkalab.engine.replica.registered_brokers import RegisteredBrokers
from kafkalab.engine.replica.upkeep import ReplicaUpkeep
from kafkalab.engine.telemetry.events import FirstWriteAcknowledged, LogTruncated

if TYPE_CHECKING:
    from pathlib import Path

    from kafkalab.engine.common.random_source import Random
    from kafkalab.engine.common.time import Clock, Timer
    from kafkalab.engine.log.manager.manager import LogManager
    from kafkalab.engine.protocol.network import Network
    from kafkalab.engine.replica.controller_sender import ControllerSender
    from kafkalab.engine.replica.isr import IsrProposal
    from kafkalab.engine.replica.partition import HostedPartition
    from kafkalab.engine.telemetry.hub import TelemetrySink
    from kafkalab.engine.telemetry.storage import SentFetch

log = logging.getLogger(__name__)


class ReplicaManager:
    """Manages the replicas hosted on a broker."""

    def __init__(
        self,
        *,
        node_id: int,
        config: BrokerConfig,
        clock: Clock,
        rng: Random,
        sink: TelemetrySink,
        log_manager: LogManager,
        network: Network,
        controller_channel: ControllerSender,
        is_caught_up: Callable[[MetadataImage], bool] = lambda image: True,
        directory_reports: DirectoryReports | None = None,
    ) -> None:
        """:param is_caught_up: checks whether a metadata image includes this broker's current registration. An older image is out of date,
            so the broker does not use it to decide which partitions to lead, replicate or delete.
        :param directory_reports: if given, replica directory assignments are sent to this object rather than to the controller.
        """
        self.node_id = node_id
        self._clock = clock
        self._sink = sink
        self._log_manager = log_manager
        self.brokers = RegisteredBrokers(MetadataImage())
        self.lag_time_max_ms: float = config.get_int("replica.lag.time.max.ms")
        self.fetch_max_bytes = config.get_int("fetch.max.bytes")
        self.selects_by_rack = config.get("replica.selector.class") == RACK_AWARE_SELECTOR
        """Whether consumers are redirected to replicas in their own rack (KIP-392)."""
        self._checkpoint_interval_ms = config.get_int("replica.high.watermark.checkpoint.interval.ms")
        self.quotas = ReplicationQuotas(clock, config)
        self.sessions = FetchSessions(slots_max=config.get_int("max.incremental.fetch.session.cache.slots"), rng=rng)
        self.fetched_bytes = 0
        """The total size of the records sent to consumers, in bytes. KafkaLab's own reads do not count."""
        self.on_led_logs: Callable[[Collection[HostedPartition]], None] = lambda partitions: None
        """Called when partitions led by this broker enter a new leader epoch, or when their log start offsets may have advanced. The
        callback receives the affected partitions.
        """
        self._fetchers = ReplicaFetchers(
            node_id=node_id,
            clock=clock,
            network=network,
            host=self,
            config=FetcherConfig(
                max_wait_ms=config.get_int("replica.fetch.wait.max.ms"),
                min_bytes=config.get_int("replica.fetch.min.bytes"),
                max_bytes=config.get_int("replica.fetch.response.max.bytes"),
                partition_max_bytes=config.get_int("replica.fetch.max.bytes"),
                backoff_ms=config.get_int("replica.fetch.backoff.ms"),
                socket_timeout_ms=config.get_int("replica.socket.timeout.ms"),
            ),
            quota=self.quotas.follower,
            count_per_leader=config.get_int("num.replica.fetchers"),
        )
        self._isr_changes = IsrChanges(node_id=node_id, clock=clock, channel=controller_channel, broker_epoch=self.broker_epoch)
        self._assignments = directory_reports or DirectoryAssignments(
            node_id=node_id, clock=clock, channel=controller_channel, broker_epoch=self.broker_epoch
        )
        self._moves = LogDirMoves(
            clock=clock, log_manager=log_manager, assignments=self._assignments, on_moved=self.mark_changed, quota=self.quotas.moves
        )
        self._levels = ReplicaLevels(node_id=node_id, clock=clock, sink=sink, logs=log_manager)
        self._high_watermarks = HighWatermarkCheckpoint(node_id, log_manager)
        self._hosted = HostedReplicas(
            node_id=node_id,
            host=self,
            brokers=self.brokers,
            config=config,
            clock=clock,
            log_manager=log_manager,
            fetchers=self._fetchers,
            assignments=self._assignments,
            moves=self._moves,
            levels=self._levels,
            quotas=self.quotas,
            high_watermarks=self._high_watermarks,
            is_caught_up=is_caught_up,
            on_became_leader=self._became_leader,
        )
        self._partitions = self._hosted.partitions
        log_manager.on_segments_changed = self._segments_changed
        log_manager.on_flushed = self._flushed
        log_manager.cleaner.on_state_changed = self._cleaner_changed
        self._awaited = AwaitedFollowers(clock)
        self.appender = ReplicaAppender(node_id, clock, self._hosted, log_manager.append_gate)
        self.reader = ReplicaReader(clock, self._hosted, self._awaited)
        self._timers: dict[str, Timer] = {}
        self._is_closed = False

    # --- start and stop --------------------------------------------------------------------------

    def start(self) -> None:
        """Load the high watermark checkpoint and start the timers. Called after the logs are loaded and before any metadata is applied."""
        self._high_watermarks.load()
        self._schedule_periodic("checkpoint", self._checkpoint_interval_ms, self.checkpoint_high_watermarks)
        self._schedule_periodic("isr", self.lag_time_max_ms / 2, self._shrink_isrs)

    def shutdown(self) -> None:
        """Shut down gracefully: stop replication, checkpoint the high watermarks and complete all delayed requests."""
        if self._is_closed:
            return
        self._cancel_all()
        self.checkpoint_high_watermarks()
        self._hosted.stop()

    def abandon(self) -> None:
        """Stop everything without writing to disk or sending responses, because the node was killed."""
        self._cancel_all()
        self.reader.abandon()

    def _cancel_all(self) -> None:
        self._is_closed = True
        for timer in self._timers.values():
            timer.cancel()
        self._timers.clear()
        self._levels.close()
        self._hosted.close()
        self._isr_changes.close()
        self._assignments.close()
        self._moves.close()
        self._fetchers.close()

    def _schedule_periodic(self, name: str, interval_ms: float, action: Callable[[], None]) -> None:
        def fire() -> None:
            self._timers[name] = self._clock.call_later(interval_ms, fire)
            action()

        self._timers[name] = self._clock.call_later(interval_ms, fire)

    def checkpoint_high_watermarks(self) -> None:
        """Checkpoint the high watermarks of all replicas to disk."""
        # Do not write the checkpoint until metadata has been applied. No replicas are open before then, so the write would erase the high
        # watermarks saved before the restart.
        if self._hosted.is_applied:
            self._high_watermarks.write(self._partitions.values())

    def add_leadership_listener(self, listener: LeadershipListener) -> None:
        """Register a leadership listener. It is notified of the partitions that this broker already leads, and of all later changes."""
        self._hosted.add_leadership_listener(listener)

    # --- metadata ------------------------------------------------------------------------------

    def apply(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Apply a metadata change: create or delete replicas, and make them leaders or followers."""
        if self._is_closed:
            return
        self._hosted.apply(delta, image)

    def _became_leader(self, partitions: Collection[HostedPartition]) -> None:
        self.on_led_logs(partitions)
        self.reader.became_leader(partitions)

    @property
    def is_opening(self) -> bool:
        """Whether some of the replicas assigned to this broker are not open yet."""
        return self._hosted.is_opening

    def when_opened(self, callback: Callable[[], None]) -> None:
        """Set the callback that runs once all replicas assigned to this broker are open."""
        self._hosted.on_opened = callback

    def broker_config_changed(self) -> None:
        """Apply changed broker configs. The new values also apply to every topic that does not override them."""
        self._hosted.broker_config_changed()

    # --- PartitionHost and FetcherHost -----------------------------------------------------------

    def broker_epoch(self) -> int:
        """This broker's epoch, or -1 if the broker is not registered."""
        epoch = self.brokers.epoch_of(self.node_id)
        return -1 if epoch is None else epoch

    def propose_isr(self, partition: HostedPartition, proposal: IsrProposal) -> None:
        """Propose an ISR change to the controller."""
        self._isr_changes.propose(partition, proposal)

    def mark_changed(self, partition: HostedPartition) -> None:
        """Include the partition in the next telemetry sample."""
        self._levels.mark(partition)

    def _segments_changed(self, tp: TopicPartition) -> None:
        partition = self._partitions.get(tp)
        if partition is not None:
            self.on_led_logs((partition,))
            partition.fetches.mark_dirty()
            self.mark_changed(partition)

    def _flushed(self, tp: TopicPartition) -> None:
        if (partition := self._partitions.get(tp)) is not None and not self._is_closed:
            self._levels.mark_segments(partition)

    def fetch_sent(self, tp: PartitionKey, fetch: SentFetch) -> None:
        """Record that a consumer was sent records from a partition."""
        if (partition := self._partitions.get(tp)) is not None and not self._is_closed:
            partition.last_fetch = fetch
            self._levels.mark_segments(partition)

    def _cleaner_changed(self, tp: TopicPartition) -> None:
        if (partition := self._partitions.get(tp)) is not None and not self._is_closed:
            self.mark_changed(partition)

    def first_write_acknowledged(self, partition: HostedPartition, offset: int, client_id: str, application: str) -> None:
        """Called when a new leader acknowledges its first produce request."""
        topic, index = partition.topic_partition
        self._sink.emit(
            FirstWriteAcknowledged(
                at_ms=self._clock.wall_ms(),
                node_id=self.node_id,
                topic=topic,
                partition=index,
                offset=offset,
                leader_epoch=partition.leader_epoch,
                client_id=client_id,
                application=application,
            )
        )

    def follower_arrived(self, broker_id: int, partition: HostedPartition) -> None:
        """Record a follower's first fetch of a partition in the current leader epoch."""
        self._awaited.arrived(broker_id, partition)

    def truncated(self, partition: HostedPartition, old_offsets: range, cause: str) -> None:
        """Called after a follower truncates its log. A follower does this when its log has diverged from the leader's log, or when its
        fetch offset is out of range.
        """
        topic, index = partition.topic_partition
        self._levels.outlines.truncated(partition.log, old_offsets.stop, self._clock.wall_ms())
        self._sink.emit(
            LogTruncated(
                at_ms=self._clock.wall_ms(),
                node_id=self.node_id,
                topic=topic,
                partition=index,
                from_offset=old_offsets.stop,
                to_offset=partition.log.log_end_offset,
                cause=cause,
                old_start_offset=old_offsets.start,
            )
        )

    def hold_append(self, partition: HostedPartition, then: Callable[[], None]) -> bool:
        """Return whether appends to a partition are blocked on disk I/O. If so, the ``then`` callback is called once appends can resume."""
        return self._log_manager.append_gate.hold((partition.log,), then)

    def storage_failed(self, partition: HostedPartition, error: Exception) -> None:
        """Called when writing to a partition's log fails."""
        self._hosted.storage_failed(partition, error)

    # --- log directories -------------------------------------------------------------------------

    def directory_failed(self, directory: Path, replicas: Collection[TopicPartition], why: str) -> None:
        """Mark all replicas in a failed log directory as offline."""
        self._hosted.directory_failed(directory, replicas, why)

    def replica_failed(self, tp: TopicPartition) -> None:
        """Take a replica offline after a storage error, until its files can be reopened."""
        self._hosted.replica_failed(tp)

    def copy_failed(self, tp: TopicPartition) -> None:
        """Handle the failure of a future replica during a move between log directories."""
        self._hosted.copy_failed(tp)

    def move_replica(self, key: PartitionKey, destination: str) -> None:
        """Start moving a replica to another log directory (AlterReplicaLogDirs).

        :raises ApiError: if the replica cannot be moved.
        """
        self._hosted.move_replica(key, destination)

    def describe_log_dirs(self) -> list[LogDirInfo]:
        """All log directories and their replicas (DescribeLogDirs)."""
        return describe_log_dirs(self._log_manager, self.high_watermark)

    def _shrink_isrs(self) -> None:
        now_ms = self._clock.now_ms()
        for partition in self._partitions.values():
            lagging = partition.maybe_shrink_isr(now_ms)
            if lagging:
                log.debug("broker %d: %s fell behind on %s", self.node_id, list(lagging), partition.topic_partition)

    # --- hosted partitions -----------------------------------------------------------------------

    def partition(self, tp: PartitionKey) -> HostedPartition | None:
        """Return the partition, or None if this broker does not host it."""
        return self._partitions.get(tp)

    def partitions(self) -> Iterable[HostedPartition]:
        """All hosted partitions."""
        return self._partitions.values()

    def offline_replicas(self) -> Collection[PartitionKey]:
        """The replicas on this broker that are offline because their logs are unusable."""
        return self._hosted.offline_replicas

    def upkeep(self, tp: PartitionKey) -> ReplicaUpkeep | None:
        """Return the maintenance interface for a partition. Return None if this broker does not host the partition or has stopped."""
        partition = self._partitions.get(tp)
        return None if partition is None or self._is_closed else ReplicaUpkeep(partition, self._log_manager, self._clock)

    def partition_or_raise(self, tp: PartitionKey) -> HostedPartition:
        """Return a partition hosted on this broker.

        :raises ApiError: if this broker does not host the partition.
        """
        partition = self._partitions.get(tp)
        if partition is None:
            raise ApiError(self._hosted.missing_partition_error(tp))
        return partition

    @property
    def produced_bytes(self) -> int:
        """The total size of the records appended by clients, in bytes."""
        return self.appender.produced_bytes

    def high_watermark(self, tp: PartitionKey) -> int | None:
        """Return the partition's high watermark, or None if this broker does not host the partition."""
        partition = self._partitions.get(tp)
        return None if partition is None else partition.high_watermark

    # --- deletion of records ---------------------------------------------------------------------

    def delete_records(
        self, entries: Iterable[tuple[PartitionKey, int]], timeout_ms: float, respond: Callable[[list[DeletionResult]], None]
    ) -> None:
        """Delete the records before the given offsets in partitions that this broker leads (DeleteRecords).

        ``respond`` is called with one result per entry once all live replicas have deleted the records or the timeout expires. It may be
        called before this method returns.
        """
        results: list[DeletionResult] = []
        waiting: list[tuple[HostedPartition, DeletionResult]] = []
        for key, wanted in entries:
            try:
                if self._hosted.image.partition(*key) is None:
                    raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION)
                if key[0] in INTERNAL_TOPICS:
                    raise ApiError(Errors.INVALID_TOPIC_EXCEPTION, f"Cannot delete records of internal topic {key[0]}")
                partition = self.partition_or_raise(key)
                offset, low_watermark = delete_records(partition, wanted)
            except ApiError as e:
                results.append(DeletionResult(e.error))
                continue
            except DISK_ERRORS as e:
                self.storage_failed(self._partitions[key], e)
                results.append(DeletionResult(Errors.KAFKA_STORAGE_ERROR))
                continue
            self.on_led_logs((partition,))
            result = DeletionResult(Errors.NONE, low_watermark, offset)
            results.append(result)
            if low_watermark < offset:
                waiting.append((partition, result))
        if not waiting:
            respond(results)
            return
        operation = DelayedDeletion(results, len(waiting), respond)
        operation.timer = self._clock.call_later(max(0.0, timeout_ms), operation.expire)
        for partition, result in waiting:
            result.operation = operation
            partition.deletions.results.append(result)

    def committed_records_deleter(self, tp: TopicPartition) -> Callable[[], None]:
        """Return a function that deletes a partition's records up to the current high watermark.

        Coordinators use the returned function to prune their logs. The function does nothing if this broker has lost leadership in the
        meantime.
        """
        partition = self.partition_or_raise(tp)
        offset = partition.high_watermark

        def delete() -> None:
            try:
                delete_records(partition, offset)
            except ApiError as e:
                log.info("could not prune %s: %s", tp, e)
            except DISK_ERRORS as e:
                self.storage_failed(partition, e)

        return delete

    # --- offsets ---------------------------------------------------------------------------------

    def find_offset(
        self, tp: PartitionKey, timestamp: int, *, current_leader_epoch: int = -1, replica_id: int = -1, read_committed: bool = False
    ) -> FoundOffset:
        """Look up an offset by timestamp, or by a special value such as "earliest" or "latest" (ListOffsets).

        :raises ApiError: if this broker does not lead the partition or does not know the offset.
        """
        partition = self.partition_or_raise(tp)
        # Replica id -2 identifies a debugging consumer, which can query any replica and see the entire log.
        partition.check_readable(current_leader_epoch, needs_leader=replica_id != -2)
        return find_offset(partition, timestamp, is_consumer=replica_id == -1, read_committed=read_committed)

    def end_offset_for_epoch(self, tp: PartitionKey, epoch: int, *, current_leader_epoch: int = -1) -> tuple[int, int]:
        """Return the largest leader epoch less than or equal to ``epoch``, and its end offset (OffsetForLeaderEpoch).

        :raises ApiError: if this broker does not lead the partition.
        """
        partition = self.partition_or_raise(tp)
        partition.check_readable(current_leader_epoch, needs_leader=True)
        return partition.end_offset_for_epoch(epoch)
