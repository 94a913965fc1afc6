"""The migration driver on a KRaft controller (KIP-866). The driver is active while its node leads the quorum.

The driver first waits until all controllers and brokers are ready. It then takes over the ``/controller`` znode and copies the metadata
from ZooKeeper into the metadata log. From then on, each committed change is written to ZooKeeper and then sent to the brokers that are
still in ZooKeeper mode.

After a leader change, a session expiry or a failed write, the driver takes over ``/controller`` again and writes any changes that ZooKeeper
is missing.

During a rollback, the KRaft controller stays inactive, so the metadata cannot change. The driver brings ZooKeeper up to date before it
releases ``/controller``. This ensures that the next controller does not find a stale ISR or epoch.
"""

import logging
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import Final

from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.controller.activation import feature_records
from kafkalab.engine.controller.controller import COPY_METADATA, QuorumController
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.metadata.image import METADATA_VERSION_FEATURE, MetadataDelta, MetadataImage
from kafkalab.engine.protocol.metadata_records import (
    IN_MIGRATION,
    POST_MIGRATION,
    PRE_MIGRATION,
    AccessControlEntryRecord,
    ClientQuotaRecord,
    ConfigRecord,
    DelegationTokenRecord,
    MetadataRecord,
    PartitionRecord,
    ZkMigrationStateRecord,
)
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.migration import DriverState, MetadataCopied, MigrationDriverKey, MigrationDriverLevel, MigrationStateChanged
from kafkalab.engine.zookeeper.broker.election import ZOOKEEPER_METADATA_VERSION
from kafkalab.engine.zookeeper.broker.pusher import MetadataPusher
from kafkalab.engine.zookeeper.ensemble.client import SessionChange, ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.wire import WatchEvent, ZkReply, ZnodeStat
from kafkalab.engine.zookeeper.migration.claim import (
    CLAIMED_PATHS,
    ControllerClaim,
    claim,
    claiming_epoch,
    is_claimed,
    migration_value,
    release,
)
from kafkalab.engine.zookeeper.migration.copy import copy_records
from kafkalab.engine.zookeeper.znodes import paths, reader
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree, TreeReading, read_tree
from kafkalab.engine.zookeeper.znodes.writer import ZnodeWriter

log = logging.getLogger(__name__)

BOOTSTRAP_RECORDS: Final = (
    *feature_records({METADATA_VERSION_FEATURE: ZOOKEEPER_METADATA_VERSION}),
    ZkMigrationStateRecord(zk_migration_state=PRE_MIGRATION),
)
"""The bootstrap records for a quorum that is created for a migration."""
RETRY_MS: Final = 200.0
MENDING_POLL_MS: Final = 1_000.0
_CHECKED_RECORD_TYPES: Final = (AccessControlEntryRecord, ClientQuotaRecord, ConfigRecord, DelegationTokenRecord, PartitionRecord)
"""The types of metadata record that can contain client-supplied names and arbitrarily large data. These records must be checked against
ZooKeeper's limits.

Changes that contain none of these record types (e.g. leader elections) skip the check.
"""


class MigrationDriver:
    """Drives the migration from ZooKeeper to KRaft.

    The driver is a metadata publisher. Each metadata change is published to the controller first and then to the driver. When the metadata
    loader reports a quorum leadership change, the driver notifies the controller.

    :param make_pusher: a factory for the component that sends metadata to the brokers. Its argument is a metadata image that reflects what
        has been written to ZooKeeper so far.
    :param hands_back: whether the migration is being rolled back.
    """

    def __init__(
        self,
        *,
        controller: QuorumController,
        client: ZooKeeperClient,
        clock: Clock,
        sink: TelemetrySink,
        make_pusher: Callable[[MetadataImage], MetadataPusher],
        hands_back: bool = False,
    ) -> None:
        self._controller = controller
        self._image = controller.image
        self._client = client
        self._clock = clock
        self._sink = sink
        self._hands_back = hands_back
        self._written = MetadataImage()
        self._pusher = make_pusher(self._written)
        self._writer: ZnodeWriter | None = None
        self._retry = Alarm(clock)
        self._epoch = -1
        self._attempt = 0
        """Identifies the driver's current attempt to take over the controller role in ZooKeeper. Callbacks from earlier attempts are
        ignored.
        """
        self._awaited: tuple[int, ...] = ()
        self._unreadable: tuple[str, ...] = ()
        self._changed_at = self._written_at = -1
        self._is_writing = False
        self.state = DriverState.INACTIVE
        client.add_listener(self._session_changed)
        controller.check_records_with(self._check)

    # --- what the node tells -----------------------------------------------------------------------

    def became_leader(self, epoch: int) -> None:
        """Called when this node has become the quorum leader and its image includes all previously committed records."""
        if not self._hands_back:
            self._controller.became_leader(epoch)
        self._epoch = epoch
        self._begin()

    def resigned(self) -> None:
        """Called when this node loses quorum leadership."""
        self.close()
        self._controller.resigned()
        self._sink.level(MigrationDriverKey(self._controller.node_id), None)

    def leave(self) -> None:
        """Close the ZooKeeper session on shutdown instead of letting it expire."""
        self._client.close()

    def close(self) -> None:
        """Stop writing to ZooKeeper and sending metadata to the brokers."""
        self._end_attempt()
        self._pusher.resigned()
        self._epoch, self.state = -1, DriverState.INACTIVE

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Write a metadata change to ZooKeeper.

        The driver writes nothing until it starts copying the metadata from ZooKeeper. Until then, it only checks whether the required nodes
        have registered.
        """
        if self.state in (DriverState.WAIT_FOR_CONTROLLER_QUORUM, DriverState.WAIT_FOR_BROKERS):
            if delta.changed_controllers or delta.changed_brokers:
                self._begin()
        elif self._writer is not None and not delta.is_empty:
            self._changed_at = image.offset
            self._writer.publish(delta, image)
            self._push_when_written()
            self._report()

    def _check(self, records: Sequence[MetadataRecord]) -> None:
        """Reject any change that ZooKeeper cannot store, because such a change would be lost in a rollback."""
        if self._image.zk_migration_state == IN_MIGRATION and any(isinstance(record, _CHECKED_RECORD_TYPES) for record in records):
            image, delta = self._image.copy(), MetadataDelta()
            for record in records:
                image.replay(record, delta)
            # Validate the change with a temporary ZnodeWriter, because the driver has no writer while ZooKeeper is unavailable.
            ZnodeWriter(self._client, CopiedTree(), controller_epoch=-1, epoch_version=-1, on_failed=log.error).check(delta, image)

    def _session_changed(self, change: SessionChange) -> None:
        if change is SessionChange.EXPIRED and self.state not in (DriverState.INACTIVE, DriverState.HANDED_BACK):
            self._restart_attempt("its ZooKeeper session has expired")

    # --- attempts ----------------------------------------------------------------------------------

    def _begin(self) -> None:
        self._end_attempt()
        if self._image.zk_migration_state == POST_MIGRATION:
            return
        if self._hands_back or not self._controller.awaits_metadata:
            self._become_controller()
            return
        ready = {controller.controller_id for controller in self._image.controllers.values() if controller.zk_migration_ready}
        if missing := self._controller.raft.voter_ids - ready:
            self._enter(DriverState.WAIT_FOR_CONTROLLER_QUORUM, missing)
        else:
            self._enter(DriverState.WAIT_FOR_BROKERS, self._awaited if self.state is DriverState.WAIT_FOR_BROKERS else ())
            self._check_readiness()

    def _restart_attempt(self, why: str) -> None:
        log.info("controller %d is restarting its migration steps: %s", self._controller.node_id, why)
        self._end_attempt()
        if self.state is not DriverState.WAIT_FOR_CONTROLLER_QUORUM and self.state is not DriverState.WAIT_FOR_BROKERS:
            self._enter(DriverState.BECOME_CONTROLLER)
        self._retry.set(RETRY_MS, self._begin)

    def _end_attempt(self) -> None:
        self._attempt += 1
        self._retry.cancel()
        if self._writer is not None:
            self._writer.close()
        self._writer, self._is_writing, self._written_at = None, False, -1

    def _bind_to_attempt[**Arguments](self, callback: Callable[Arguments, None]) -> Callable[Arguments, None]:
        attempt = self._attempt

        def call(*args: Arguments.args, **kwargs: Arguments.kwargs) -> None:
            if attempt == self._attempt:
                callback(*args, **kwargs)

        return call

    # --- before the copy ---------------------------------------------------------------------------

    def _check_readiness(self) -> None:
        """Check whether the brokers and topics are ready for the migration.

        Every broker that is alive or hosts a replica must have registered with the KRaft quorum. After the quorum takes over, it cannot
        reach unregistered brokers.

        Once a topic's partitions have been created, the topic's znode must be readable. A topic with an unreadable znode would not be
        copied to the metadata log, and fixing the znode afterwards would not bring the topic back.
        """
        tree, used = CopiedTree(), set[str]()
        ready = {broker.broker_id for broker in self._image.alive_brokers()}

        def read_brokers(names: list[str]) -> None:
            for name in names:
                reading.znode(f"{paths.BROKER_IDS}/{name}")
            # Replies arrive in request order, so the broker registrations have been read by the time this callback runs.
            reading.folder(paths.TOPICS, read_topics)

        def read_topics(names: list[str]) -> None:
            if ready and reader.registered_brokers(tree).keys() <= ready:
                for name in names:
                    reading.znode(paths.topic(name), then=partial(note_use, name))

        def note_use(name: str, stat: ZnodeStat) -> None:
            if stat.num_children:
                used.add(name)

        def decide() -> None:
            topics = {name: reader.stored_topic(tree, name) for name in tree.children(paths.TOPICS)}
            needed = {replica for topic in topics.values() if topic for partition in topic.partitions for replica in partition.replicas}
            needed.update(reader.registered_brokers(tree))
            unreadable = tuple(paths.topic(name) for name, topic in topics.items() if topic is None and name in used)
            # Do not wait for brokers if the KRaft quorum already owns /controller, because the cluster would have no controller during the
            # wait.
            if is_claimed(tree) or (ready and needed <= ready and not unreadable):
                self._become_controller()
                return
            if unreadable and unreadable != self._unreadable:
                log.warning("The migration is blocked until these topic znodes are fixed or deleted: %s", ", ".join(unreadable))
            self._unreadable = unreadable
            self._enter(DriverState.WAIT_FOR_BROKERS, needed - ready)
            if unreadable:
                self._retry.set(MENDING_POLL_MS, self._begin)

        reading = TreeReading(self._client, tree, self._bind_to_attempt(decide))
        reading.znode(paths.CONTROLLER)
        reading.folder(paths.BROKER_IDS, read_brokers, self._brokers_changed)

    def _brokers_changed(self, _event: WatchEvent) -> None:
        if self.state is DriverState.WAIT_FOR_BROKERS:
            self._begin()

    def _become_controller(self) -> None:
        self._enter(DriverState.BECOME_CONTROLLER)
        # Sync first, because the connected ZooKeeper server may lag behind the leader.
        self._client.sync(paths.CONTROLLER)
        read_tree(self._client, CLAIMED_PATHS, self._bind_to_attempt(self._claim))

    def _claim(self, tree: CopiedTree) -> None:
        if self._hands_back and not is_claimed(tree):
            self._enter(DriverState.HANDED_BACK)
        elif claiming_epoch(tree) > self._epoch:
            self._restart_attempt(f"/controller has a newer quorum epoch, {claiming_epoch(tree)}")
        else:
            held = claim(tree, self._controller.node_id, self._epoch, self._clock.wall_ms())
            self._client.multi(held.operations, self._bind_to_attempt(partial(self._claimed, held)))

    def _claimed(self, held: ControllerClaim, reply: ZkReply) -> None:
        if code := reply.failure:
            self._restart_attempt(f"claiming /controller failed with error {code}")
            return
        lost = self._bind_to_attempt(self._restart_attempt)
        self._client.exists(paths.CONTROLLER, None, lambda _event: lost("/controller has changed"))
        if not self._controller.awaits_metadata:
            self._sync(held)
        elif self._hands_back:
            self._release(held)
        else:
            self._enter(DriverState.ZK_MIGRATION)
            copy = partial(self._copy, held, self._broker_epochs(), self._clock.now_ms())
            read_tree(self._client, paths.METADATA_ROOTS, self._bind_to_attempt(copy))

    def _broker_epochs(self) -> dict[int, int]:
        return {broker_id: broker.broker_epoch for broker_id, broker in self._image.brokers.items()}

    def _copy(self, held: ControllerClaim, broker_epochs: dict[int, int], began_ms: float, tree: CopiedTree) -> None:
        controller, image = self._controller, self._image

        def plan() -> Plan:
            # Do not copy the metadata if a broker has restarted since the znodes were read, because the data would be stale.
            if not controller.awaits_metadata or broker_epochs != self._broker_epochs():
                return Plan()
            records = copy_records(tree, image, controller.config, controller.node_id)
            return Plan(records=records, on_committed=lambda _offset: tell(len(records)))

        def tell(records: int) -> None:
            self._sink.emit(
                MetadataCopied(
                    at_ms=self._clock.wall_ms(),
                    node_id=controller.node_id,
                    records=records,
                    topics=len(image.topics_by_id),
                    partitions=sum(len(topic.partitions) for topic in image.topics_by_id.values()),
                    took_ms=self._clock.now_ms() - began_ms,
                )
            )

        def done(_outcome: object) -> None:
            if controller.awaits_metadata:
                self._restart_attempt("the copied metadata was not committed")
            else:
                self._write(held, tree)

        controller.submit(COPY_METADATA, plan, self._bind_to_attempt(done), self._bind_to_attempt(done))

    # --- after the copy ----------------------------------------------------------------------------

    def _sync(self, held: ControllerClaim) -> None:
        self._enter(DriverState.SYNC_KRAFT_TO_ZK)
        read_tree(self._client, paths.METADATA_ROOTS, self._bind_to_attempt(partial(self._write, held)))

    def _write(self, held: ControllerClaim, tree: CopiedTree) -> None:
        node_id = self._controller.node_id
        self._changed_at = self._image.offset
        self._enter(DriverState.SYNC_KRAFT_TO_ZK)
        self._writer = writer = ZnodeWriter(
            self._client,
            tree,
            controller_epoch=held.controller_epoch,
            epoch_version=held.epoch_version,
            on_failed=self._restart_attempt,
            marks=lambda image: {paths.MIGRATION: migration_value(node_id, self._epoch, image.offset, image.epoch)},
        )
        writer.sync(self._image)
        if self._hands_back:
            writer.when_written(partial(self._release, held))
        else:
            self._push_when_written(partial(self._push_all, held))

    def _push_when_written(self, then: Callable[[], None] = lambda: None) -> None:
        """Send metadata to the brokers once the pending ZooKeeper writes have completed.

        The order matters, because a broker reads a new topic's configs from ZooKeeper as soon as it receives the topic.
        """
        if self._is_writing or self._writer is None:
            return
        self._is_writing = True

        def push(image: MetadataImage, offset: int) -> None:
            delta = MetadataDelta()
            for _ in self._written.replace_with(image, delta):
                pass
            self._pusher.publish(delta, self._written)
            self._is_writing, self._written_at = False, offset
            then()
            if offset != self._changed_at:
                self._push_when_written()
            self._report()

        self._writer.when_written(partial(push, self._image.copy(), self._changed_at))

    def _push_all(self, held: ControllerClaim) -> None:
        self._enter(DriverState.KRAFT_CONTROLLER_TO_BROKER_COMM)
        self._pusher.became_leader(held.controller_epoch)
        self._pusher.when_pushed(self._bind_to_attempt(partial(self._enter, DriverState.DUAL_WRITE)))

    def _release(self, held: ControllerClaim) -> None:
        def released(reply: ZkReply) -> None:
            if code := reply.failure:
                self._restart_attempt(f"releasing /controller failed with error {code}")
            else:
                self._enter(DriverState.HANDED_BACK)

        # Invalidate the pending callbacks first, so that the driver ignores the watch event for /controller.
        self._end_attempt()
        self._client.multi(release(held), self._bind_to_attempt(released))

    # --- telemetry ---------------------------------------------------------------------------------

    def _enter(self, state: DriverState, awaited: Iterable[int] = ()) -> None:
        if state is not self.state:
            self._sink.emit(MigrationStateChanged(at_ms=self._clock.wall_ms(), node_id=self._controller.node_id, state=state))
        self.state, self._awaited = state, tuple(sorted(awaited))
        self._report()

    def _report(self) -> None:
        level = MigrationDriverLevel(
            state=self.state,
            epoch=self._epoch,
            is_copied=not self._controller.awaits_metadata,
            awaited=self._awaited,
            unreadable=self._unreadable if self.state is DriverState.WAIT_FOR_BROKERS else (),
            kraft_offset=self._changed_at,
            zookeeper_offset=self._written_at,
        )
        self._sink.level(MigrationDriverKey(self._controller.node_id), level)
