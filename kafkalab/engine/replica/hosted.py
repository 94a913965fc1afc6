"""Tracks the replicas on this broker and their states: leader, follower, moving or offline.

States change on metadata updates (:meth:`HostedReplicas.apply`) and on disk failures.
"""

import logging
from collections.abc import Callable, Collection
from itertools import islice
from typing import TYPE_CHECKING, Final, Protocol

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.features import DIRECTORIES_SINCE, METADATA_VERSION_FEATURE
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.storage import StorageError, UnreadableLog
from kafkalab.engine.metadata.image import CONFIG_TOPIC, MetadataDelta, MetadataImage
from kafkalab.engine.protocol.metadata_records import DIRECTORY_LOST
from kafkalab.engine.replica.assignments import DirectoryReports
from kafkalab.engine.replica.deletion import maybe_settle_deletions
from kafkalab.engine.replica.fetchers import ReplicaFetchers
from kafkalab.engine.replica.levels import ReplicaLevels
from kafkalab.engine.replica.moves import LogDirMoves
from kafkalab.engine.replica.partition import HostedPartition, PartitionHost
from kafkalab.engine.replica.quota import ReplicationQuotas
from kafkalab.engine.replica.reopening import Reopening

if TYPE_CHECKING:
    import uuid
    from pathlib import Path

    from kafkalab.engine.log.manager.manager import LogManager
    from kafkalab.engine.metadata.image import PartitionRegistration, TopicImage
    from kafkalab.engine.replica.high_watermarks import HighWatermarkCheckpoint
    from kafkalab.engine.replica.registered_brokers import RegisteredBrokers

log = logging.getLogger(__name__)

OPENED_PER_TURN_MAX: Final = 16
"""The maximum number of replicas to open per event loop iteration. Opening this many takes a few milliseconds. Heartbeats and fetches are
handled between iterations.
"""
FUTURE_NAME_EXTRA: Final = len(".") + 32 + len("-future")
NAME_LENGTH_MAX: Final = 255

PartitionKey = tuple[str, int]
"""A (topic name, partition) tuple. It compares equal to a TopicPartition but is cheaper to create."""
DISK_ERRORS: Final = (OSError, StorageError)


class LeadershipListener(Protocol):
    """A listener for partition leadership changes. Coordinators implement it to learn which partitions of their internal topic this broker
    leads.
    """

    def on_leader(self, tp: TopicPartition, leader_epoch: int) -> None:
        """Called when this broker becomes the partition's leader in a new epoch."""

    def on_resigned(self, tp: TopicPartition) -> None:
        """Called when this broker is no longer the partition's leader."""


class HostedReplicas:
    """Manages the replicas hosted on a broker."""

    def __init__(
        self,
        *,
        node_id: int,
        host: PartitionHost,
        brokers: RegisteredBrokers,
        config: BrokerConfig,
        clock: Clock,
        log_manager: LogManager,
        fetchers: ReplicaFetchers,
        assignments: DirectoryReports,
        moves: LogDirMoves,
        levels: ReplicaLevels,
        quotas: ReplicationQuotas,
        high_watermarks: HighWatermarkCheckpoint,
        is_caught_up: Callable[[MetadataImage], bool],
        on_became_leader: Callable[[Collection[HostedPartition]], None],
    ) -> None:
        """:param host: the broker services passed to each partition.
        :param is_caught_up: returns whether a metadata image contains the registration that this broker sent when it last started.
        :param on_became_leader: called with the partitions that this broker leads in a new leader epoch.
        """
        self.node_id = node_id
        self._host = host
        self._brokers = brokers
        self._config = config
        self._clock = clock
        self._log_manager = log_manager
        self._fetchers = fetchers
        self._assignments = assignments
        self._moves = moves
        self._levels = levels
        self._quotas = quotas
        self._high_watermarks = high_watermarks
        self._is_caught_up = is_caught_up
        self._on_became_leader = on_became_leader
        self._log_defaults = LogConfig.from_broker(config)
        self._cordon_directories()
        self.image = MetadataImage()
        """The current metadata image. It is empty until the broker has caught up with the metadata."""
        self.is_applied = False
        """Whether any cluster metadata has been applied since the broker started."""
        self.partitions: dict[PartitionKey, HostedPartition] = {}
        """The open replicas. Other parts of the broker keep a reference to this dict."""
        self._offline: dict[PartitionKey, uuid.UUID | None] = {}
        """The replicas that are assigned to this broker but whose logs are unusable. Each maps to its topic id, if known."""
        self._reopening = Reopening(clock, self._reopen)
        # Replicas that are assigned to this broker but have not been opened yet.
        self._unopened: dict[tuple[uuid.UUID, int], None] = {}
        self._next_turn = Alarm(clock)
        self.on_opened: Callable[[], None] | None = None
        """Called when all assigned replicas are open."""
        self._listeners: list[LeadershipListener] = []

    def add_leadership_listener(self, listener: LeadershipListener) -> None:
        """Register a leadership listener. It is notified of the partitions that this broker already leads, and of all later changes."""
        self._listeners.append(listener)
        for partition in self.partitions.values():
            if partition.is_leader:
                listener.on_leader(partition.topic_partition, partition.leader_epoch)

    @property
    def is_opening(self) -> bool:
        """Whether some of the replicas assigned to this broker are not open yet."""
        return bool(self._unopened)

    @property
    def offline_replicas(self) -> Collection[PartitionKey]:
        """The replicas whose logs cannot be used."""
        return self._offline.keys()

    def close(self) -> None:
        """Stop opening replicas."""
        self._reopening.close()
        self._next_turn.cancel()

    def stop(self) -> None:
        """Close all partitions. Later requests fail with NOT_LEADER_OR_FOLLOWER."""
        partitions = list(self.partitions.values())
        self.partitions.clear()
        for partition in partitions:
            partition.stop()

    def missing_partition_error(self, tp: PartitionKey) -> Errors:
        """Return the error code for a partition that this broker does not host."""
        if tp in self._offline:
            return Errors.KAFKA_STORAGE_ERROR
        if self.image.partition(*tp) is not None:
            return Errors.NOT_LEADER_OR_FOLLOWER
        return Errors.UNKNOWN_TOPIC_OR_PARTITION

    # --- metadata ------------------------------------------------------------------------------

    def apply(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Apply a metadata change: create or delete replicas, and make them leaders or followers.

        When the broker first catches up with the metadata, the whole image is applied. Logs on disk that are not in that image are treated
        as stray logs. If there are many new replicas, they are opened over several event loop iterations.
        """
        if not (self.is_applied or self._is_caught_up(image)):
            return
        self.image = self._brokers.image = image
        now_ms = self._clock.now_ms()
        resigned: list[TopicPartition] = []
        led: list[HostedPartition] = []
        if not self.is_applied:
            self.is_applied = True
            self._mark_strays(delta.unreadable_topics)
            delta = image.as_delta()
        for topic in delta.deleted_topics.values():
            self._quotas.forget(topic.name)
            for index in topic.partitions:
                self._remove_replica(topic.topic_id, (topic.name, index), resigned, is_stray=topic.topic_id in delta.missed_topics)
        for resource in delta.changed_configs:
            if resource.type == CONFIG_TOPIC:
                self._reconfigure(resource.name, now_ms)
        for (topic_id, index), old in delta.changed_partitions.items():
            changed_topic = image.topics_by_id.get(topic_id)
            if changed_topic is None:
                continue
            registration = changed_topic.partitions[index]
            if self.node_id in registration.replicas:
                if (changed_topic.name, index) in self.partitions:
                    self._place_replica(changed_topic, index, registration, now_ms, led, resigned)
                else:
                    self._unopened[topic_id, index] = None
            elif old is not None and self.node_id in old.replicas:
                self._remove_replica(topic_id, (changed_topic.name, index), resigned)
        for broker_id, before in delta.changed_brokers.items():
            self._broker_changed(broker_id, None if before is None else before.broker_epoch, now_ms)
        self._open_next_batch(led)
        self._notify_listeners(led, resigned)

    def _open_next_batch(self, led: list[HostedPartition]) -> None:
        for topic_id, index in list(islice(self._unopened, OPENED_PER_TURN_MAX)):
            del self._unopened[topic_id, index]
            topic = self.image.topics_by_id.get(topic_id)
            registration = None if topic is None else topic.partitions.get(index)
            if topic is not None and registration is not None and self.node_id in registration.replicas:
                self._place_replica(topic, index, registration, self._clock.now_ms(), led, [])
        if self._unopened and not self._next_turn.is_set:
            self._next_turn.set(0.0, self._continue_opening)

    def _continue_opening(self) -> None:
        led: list[HostedPartition] = []
        self._open_next_batch(led)
        self._notify_listeners(led, ())
        if not self._unopened and self.on_opened is not None:
            self.on_opened()

    def _notify_listeners(self, led: Collection[HostedPartition], resigned: Collection[TopicPartition]) -> None:
        self._on_became_leader(led)
        for tp in resigned:
            for listener in self._listeners:
                listener.on_resigned(tp)
        for partition in led:
            for listener in self._listeners:
                listener.on_leader(partition.topic_partition, partition.leader_epoch)

    def _mark_strays(self, spared: Collection[str]) -> None:
        """Find the logs for partitions that are not assigned to this broker, and rename their directories to mark them as stray.

        The partition may have been deleted or reassigned while this broker was down, or the log may belong to another cluster. As in Kafka,
        the files are kept, because the broker has not seen a metadata record that deletes them.
        """
        for stray in list(self._log_manager.logs()):
            tp = stray.topic_partition
            topic = self.image.topics_by_name.get(tp.topic)
            registration = topic.partitions.get(tp.partition) if topic is not None else None
            # The topic id is written before a log's first record, so a missing id is acceptable only if the log is empty.
            is_same = topic is not None and (stray.topic_id == topic.topic_id or (stray.topic_id is None and not stray.size_bytes))
            if (registration is None or not is_same or self.node_id not in registration.replicas) and tp.topic not in spared:
                self._mark_stray(tp)

    def _mark_stray(self, tp: TopicPartition) -> None:
        if self._log_manager.get(tp) is None:
            return
        try:
            directory = self._log_manager.set_aside(tp)
        except (ApiError, *DISK_ERRORS) as e:
            log.error("broker %d: could not rename the stray log for %s: %s", self.node_id, tp, e)
        else:
            log.info(
                "broker %d: found a log for %s, which is not assigned to this broker, and renamed it to %s", self.node_id, tp, directory
            )

    def _delete_log(self, tp: TopicPartition) -> None:
        try:
            self._log_manager.delete(tp)
        except (ApiError, *DISK_ERRORS) as e:
            log.error("broker %d: could not delete the log for %s: %s", self.node_id, tp, e)

    def _place_replica(
        self,
        topic: TopicImage,
        index: int,
        registration: PartitionRegistration,
        now_ms: float,
        led: list[HostedPartition],
        resigned: list[TopicPartition],
    ) -> None:
        key = (topic.name, index)
        partition = self.partitions.get(key)
        if partition is None:
            # Do not open a replica whose log directory has failed, even if stale metadata lists a different directory for it.
            if self._offline.get(key) == topic.topic_id:
                return
            try:
                partition = self._open(topic, index, registration)
            except UnreadableLog:
                # Do not log the error, because the log manager has already reported it.
                self._offline[key] = topic.topic_id
                self._report_unusable(topic.topic_id, key)
                self._reopening.forget(key)
                return
            except (ApiError, *DISK_ERRORS) as e:
                is_news = key not in self._reopening
                log.log(
                    logging.ERROR if is_news else logging.INFO, "broker %d: the log of %s-%d cannot be opened: %s", self.node_id, *key, e
                )
                self._offline[key] = topic.topic_id
                if self._log_manager.is_offline(TopicPartition(*key)):
                    self._report_unusable(topic.topic_id, key)
                return
            self._offline.pop(key, None)
            self._reopening.forget(key)
            self.partitions[key] = partition
            self._moves.resume(partition)
        self._report_directory(partition, registration)
        was_leader, old_leader = partition.is_leader, partition.leader_id
        if registration.leader == self.node_id:
            self._fetchers.stop(partition, old_leader)
            if partition.become_leader(registration, now_ms):
                led.append(partition)
            return
        is_new = partition.become_follower(registration)
        if was_leader:
            resigned.append(partition.topic_partition)
        if is_new:
            if old_leader != registration.leader:
                self._fetchers.stop(partition, old_leader)
            if registration.leader >= 0:
                self._fetchers.copy(partition)

    def _open(self, topic: TopicImage, index: int, registration: PartitionRegistration) -> HostedPartition:
        tp = TopicPartition(topic.name, index)
        log_config = LogConfig.from_map(self.image.topic_config(topic.name), self._log_defaults)
        replica_log = self._log_manager.get(tp)
        if replica_log is not None and replica_log.topic_id not in (None, topic.topic_id):
            # The topic was deleted and recreated while this broker was down. The broker never saw the metadata record for the deletion, so
            # mark the old log as stray instead of deleting it.
            self._mark_stray(tp)
            replica_log = None
        if replica_log is None:
            directory_id = registration.directory_of(self.node_id)
            if self._log_manager.directories.may_hold(directory_id):
                raise ApiError(Errors.KAFKA_STORAGE_ERROR, "the replica may be in an offline log directory")
            replica_log = self._log_manager.get_or_create(tp, topic.topic_id, log_config, directory_id=directory_id)
        elif replica_log.topic_id is None:
            # Store the topic id. Otherwise the log could later be attributed to another topic with the same name.
            self._log_manager.assign_topic_id(replica_log, topic.topic_id)
        replica_log.config = log_config
        return HostedPartition(tp, topic.topic_id, self.node_id, replica_log, self._host, high_watermark=self._high_watermarks.take(tp))

    def _remove_replica(self, topic_id: uuid.UUID, key: PartitionKey, resigned: list[TopicPartition], *, is_stray: bool = False) -> None:
        dispose = self._mark_stray if is_stray else self._delete_log
        was_offline = self._offline.pop(key, None) == topic_id
        was_unopened = (topic_id, key[1]) in self._unopened
        self._unopened.pop((topic_id, key[1]), None)
        partition = self.partitions.get(key)
        if partition is None and (was_offline or was_unopened):
            tp = TopicPartition(*key)
            self._reopening.forget(key)
            self._high_watermarks.forget(tp)
            dispose(tp)
        if partition is None or partition.topic_id != topic_id:
            return
        del self.partitions[key]
        if partition.is_leader:
            resigned.append(partition.topic_partition)
        self._fetchers.stop(partition, partition.leader_id)
        self._moves.cancel(partition)
        self._assignments.forget((topic_id, key[1]))
        partition.stop()
        self._levels.forget(partition)
        dispose(partition.topic_partition)

    def broker_config_changed(self) -> None:
        """Apply changed broker configs. The new values also apply to every topic that does not override them."""
        self._fetchers.resize(self._config.get_int("num.replica.fetchers"))
        self._cordon_directories()
        defaults = LogConfig.from_broker(self._config)
        if defaults == self._log_defaults:
            return
        self._log_defaults = self._log_manager.defaults = defaults
        now_ms = self._clock.now_ms()
        for topic in self.image.topics_by_name:
            self._reconfigure(topic, now_ms)

    def _cordon_directories(self) -> None:
        directories = self._log_manager.directories
        directories.cordoned = frozenset(directories.named(self._config.get_list("cordoned.log.dirs")))

    def _reconfigure(self, topic: str, now_ms: float) -> None:
        image = self.image.topics_by_name.get(topic)
        if image is None:
            return
        topic_config = self.image.topic_config(topic)
        self._quotas.topic_configured(topic, topic_config, self.node_id)
        log_config = LogConfig.from_map(topic_config, self._log_defaults)
        for index in image.partitions:
            partition = self.partitions.get((topic, index))
            if partition is not None:
                partition.log.config = log_config
                # Refresh the partition's segment telemetry, because it includes the retention configs.
                self._levels.mark(partition)
                if partition.future_log is not None:
                    partition.future_log.config = log_config
                partition.update_min_isr()
                partition.fetches.mark_dirty()
                # If min.insync.replicas was lowered, the high watermark may now be able to advance.
                partition.maybe_advance_high_watermark(now_ms)

    def _broker_changed(self, broker_id: int, epoch_before: int | None, now_ms: float) -> None:
        registration = self.image.brokers.get(broker_id)
        if registration is not None and registration.broker_epoch != epoch_before:
            self._fetchers.leader_restarted(broker_id)
        if broker_id == self.node_id:
            return
        # Another broker's state has changed, so re-evaluate the partitions that have a follower on that broker. The follower may now be
        # eligible for the ISR, or the leader may no longer need to wait for that follower.
        for partition in self.partitions.values():
            if partition.is_leader:
                replica = partition.isr.remotes.get(broker_id)
                if replica is not None:
                    partition.fetches.mark_dirty()
                    if replica.log_end_offset >= 0:
                        partition.maybe_expand_isr(replica, now_ms)
                    partition.maybe_advance_high_watermark(now_ms)
                    maybe_settle_deletions(partition)

    # --- disks that fail -------------------------------------------------------------------------

    def storage_failed(self, partition: HostedPartition, error: Exception) -> None:
        """Handle a read or write error on a partition's log."""
        log.error("broker %d: could not use the log for %s: %s", self.node_id, partition.topic_partition, error)
        if isinstance(error, DISK_ERRORS):
            self._log_manager.log_failed(partition.log, error)

    def directory_failed(self, directory: Path, replicas: Collection[TopicPartition], why: str) -> None:
        """Mark all replicas in a failed log directory as offline."""
        self._moves.directory_failed(directory)
        resigned: list[TopicPartition] = []
        for tp in replicas:
            partition = self.partitions.pop(tp, None)
            if partition is None:
                # The replica has not been opened yet, so its topic id is unknown until the metadata arrives.
                self._offline.setdefault(tp, None)
                continue
            if partition.is_leader:
                resigned.append(tp)
            self._report_lost(partition, directory)
            self._take_offline(partition)
        self._notify_listeners((), resigned)

    def _take_offline(self, partition: HostedPartition) -> None:
        self._offline[partition.topic_partition] = partition.topic_id
        self._fetchers.stop(partition, partition.leader_id)
        self._levels.forget(partition)
        partition.stop(Errors.KAFKA_STORAGE_ERROR)

    def replica_failed(self, tp: TopicPartition) -> None:
        """Take a replica offline after a storage error, until its files can be reopened."""
        partition = self.partitions.pop(tp, None)
        if partition is None:
            return
        resigned = [tp] if partition.is_leader else []
        self._moves.cancel(partition)
        self._high_watermarks.keep(partition)
        self._take_offline(partition)
        self._report_unusable(partition.topic_id, tp)
        self._notify_listeners((), resigned)

    def copy_failed(self, tp: TopicPartition) -> None:
        """Cancel a replica's move to another log directory, because the future replica has failed. A client can request the move again."""
        partition = self.partitions.get(tp)
        if partition is not None:
            try:
                self._moves.cancel(partition, drop=True)
            except ApiError as e:
                log.error("broker %d: could not remove the future replica of %s: %s", self.node_id, tp, e)

    @property
    def _controller_knows_directories(self) -> bool:
        return self.image.features.get(METADATA_VERSION_FEATURE, DIRECTORIES_SINCE) >= DIRECTORIES_SINCE

    def _report_unusable(self, topic_id: uuid.UUID, key: PartitionKey) -> None:
        """Report a lost replica to the controller, and schedule an attempt to reopen the replica."""
        if self._controller_knows_directories:
            self._assignments.report((topic_id, key[1]), DIRECTORY_LOST)
        self._reopening.later(key)

    def _reopen(self, key: PartitionKey) -> None:
        topic = self.image.topics_by_name.get(key[0])
        registration = None if topic is None else topic.partitions.get(key[1])
        if topic is None or registration is None or self._offline.get(key) != topic.topic_id or self.node_id not in registration.replicas:
            self._reopening.forget(key)
            return
        if registration.leader == self.node_id and self._controller_knows_directories:
            # The controller was told that this replica failed, but has not elected another leader yet. Do not reopen the replica now: it
            # may be missing records, so it must not become the leader again in this epoch.
            self._reopening.later(key)
            return
        del self._offline[key]
        led: list[HostedPartition] = []
        self._place_replica(topic, key[1], registration, self._clock.now_ms(), led, [])
        self._notify_listeners(led, ())

    def _report_lost(self, partition: HostedPartition, directory: Path) -> None:
        """Tell the controller that a replica's log directory has failed, so that the controller can elect another leader."""
        replica = (partition.topic_id, partition.topic_partition.partition)
        directory_id = self._log_manager.directories.id_of(directory)
        registration = self.image.partition(*partition.topic_partition)
        if directory_id is None or registration is None or registration.directory_of(self.node_id) == directory_id:
            self._assignments.forget(replica)
        else:
            self._assignments.report(replica, directory_id)

    def _report_directory(self, partition: HostedPartition, registration: PartitionRegistration) -> None:
        """Report a replica's directory to the controller if it differs from the directory in the metadata."""
        directory_id = self._log_manager.directories.id_of(partition.log.log_dir)
        if directory_id is not None and partition.future_log is None and registration.directory_of(self.node_id) != directory_id:
            self._assignments.report((partition.topic_id, partition.topic_partition.partition), directory_id)

    def move_replica(self, key: PartitionKey, destination: str) -> None:
        """Start moving a replica to another log directory (AlterReplicaLogDirs).

        :raises ApiError: if the replica cannot be moved.
        """
        tp = TopicPartition(*key)
        if len(str(tp)) + FUTURE_NAME_EXTRA > NAME_LENGTH_MAX:
            raise ApiError(Errors.INVALID_TOPIC_EXCEPTION, "The topic name is too long.")
        directories = self._log_manager.directories
        path = directories.find(destination)
        if path is None:
            raise ApiError(Errors.LOG_DIR_NOT_FOUND, f"Log dir '{destination}' is not found in the config.")
        if path in directories.failures:
            raise ApiError(Errors.KAFKA_STORAGE_ERROR, f"Log directory {destination} is offline")
        if path in directories.cordoned:
            raise ApiError(Errors.INVALID_REPLICA_ASSIGNMENT, f"Log directory {destination} is cordoned")
        if key in self._offline:
            raise ApiError(Errors.KAFKA_STORAGE_ERROR, f"Partition {tp} is offline")
        partition = self.partitions.get(key)
        if partition is None:
            # Remember the directory, so that the replica is created there if the partition is later assigned to this broker.
            directories.preferred[tp] = path
            missing = self.missing_partition_error(key)
            raise ApiError(Errors.REPLICA_NOT_AVAILABLE if missing is Errors.NOT_LEADER_OR_FOLLOWER else missing)
        try:
            self._moves.start(partition, path)
        except DISK_ERRORS as e:
            raise ApiError(Errors.KAFKA_STORAGE_ERROR, str(e)) from e
