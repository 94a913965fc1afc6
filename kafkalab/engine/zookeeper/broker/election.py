"""Elects a controller through the ``/controller`` znode, and runs the controller on the winning broker.

Every broker watches ``/controller``. When the znode disappears, each broker sends a multi request that recreates it and increments
``/controller_epoch``. The request succeeds only if the version of ``/controller_epoch`` is unchanged. All writes by the winner also check
that version, so they fail once another broker has been elected.

The winner reads the full cluster state and handles any changes since the previous controller's last write. It then sends the updated state
to the brokers. If a write fails because another client changed a znode, the controller repeats these steps in the same epoch.
"""

import logging
import math
from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any, Final, Protocol

from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.features import METADATA_VERSION_FEATURE
from kafkalab.engine.common.ids import TopicIdPartition, TopicPartition
from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.common.topic_names import ANY_FILE_NAME, FileNames
from kafkalab.engine.controller import brokers
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.metadata.loader import MetadataLoader, MetadataPublisher
from kafkalab.engine.protocol.metadata_records import FeatureLevelRecord
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.zookeeper import ControllerElectionStepped, ElectionStep
from kafkalab.engine.zookeeper.broker import liveness
from kafkalab.engine.zookeeper.broker.outside_changes import OutsideChanges
from kafkalab.engine.zookeeper.broker.store import ZooKeeperStore
from kafkalab.engine.zookeeper.ensemble.client import SessionChange, ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.wire import EPHEMERAL, OpCode, WatchEvent, WatchEventType, ZkCode, ZkReply, ZkRequest
from kafkalab.engine.zookeeper.znodes import paths, reader, values
from kafkalab.engine.zookeeper.znodes.tree import CopiedTree, read_tree
from kafkalab.engine.zookeeper.znodes.writer import ZnodeWriter

if TYPE_CHECKING:
    from kafkalab.engine.common.random_source import Random

log = logging.getLogger(__name__)

ZOOKEEPER_METADATA_VERSION: Final = 21
"""3.9-IV0, the last metadata version that supports ZooKeeper."""
RETRY_MS: Final = 1_000.0
"""The minimum delay before the broker retries the controller election after an error. Losing the election does not count as an error."""
_LOST_RACE: Final = (ZkCode.NODE_EXISTS, ZkCode.BAD_VERSION, ZkCode.CONNECTION_LOSS)


class BrokerPusher(MetadataPublisher, Protocol):
    """Sends the controller's metadata image to the brokers. Metadata changes are ignored while this node is not the active controller."""

    def became_leader(self, controller_epoch: int) -> None:
        """Send the full state to all brokers. This can be called more than once with the same epoch."""

    def resigned(self) -> None:
        """Stop sending requests to the brokers."""

    def resend(self, broker_id: int) -> None:
        """Resend the full state to one broker."""


class ControllerElection:
    """Takes part in controller elections on behalf of a broker. It also owns the broker's embedded controller for the lifetime of the node.

    Metadata publishers can be added to ``loader`` before :meth:`start` is called. They receive each metadata change before the controller
    plans the next one.

    :param on_controller: called with the controller id and epoch whenever either changes. The id is -1 if there is no controller.
    """

    def __init__(
        self,
        *,
        node_id: int,
        cluster_id: str,
        config: BrokerConfig,
        clock: Clock,
        rng: Random,
        sink: TelemetrySink,
        client: ZooKeeperClient,
        file_names: FileNames = ANY_FILE_NAME,
        on_controller: Callable[[int, int], None] = lambda _controller_id, _epoch: None,
    ) -> None:
        self._node_id = node_id
        self._clock = clock
        self._sink = sink
        self._client = client
        self._on_controller = on_controller
        self.image = MetadataImage()
        self.loader = MetadataLoader(self.image)
        self.store = ZooKeeperStore(self.loader, clock)
        self.controller = QuorumController(
            node_id, cluster_id, config, clock, rng, sink, self.store, self.image, file_names=file_names, is_on_zookeeper=True
        )
        self._outside = OutsideChanges(client, clock, self.controller, self._resend)
        self._pusher: BrokerPusher | None = None
        self._retry = Alarm(clock)
        self._retried_ms = -math.inf
        self._read_sent_ms = 0.0
        self.controller_epoch = 0
        """The highest controller epoch that this broker has seen."""
        self.yields_to_quorum = False
        """True if this broker is migrating to KRaft. Such a broker stays out of controller elections while ``/migration`` exists, even if
        ``/controller`` is deleted.
        """
        self._predecessor_id = -1
        self._is_racing = False
        self._is_elected = False
        self._has_pushed = False
        # These tokens detect stale replies: a reply is ignored if the token changed after the request was sent. ``_term`` is None while
        # this broker is not the controller.
        self._latest_look = object()
        self._term: object | None = None

    @property
    def unreadable_topics(self) -> list[str]:
        """The topics whose znodes could not be parsed, and which are therefore missing from the metadata image."""
        writer = self.store.writer
        return [] if writer is None else [name for name in writer.tree.children(paths.TOPICS) if self.image.topic(name) is None]

    def start(self, pusher: BrokerPusher) -> None:
        """Join the controller election. Call this each time the broker registers, which happens once per ZooKeeper session."""
        if self._pusher is None:
            for publisher in (pusher, self._outside, self.controller):
                self.loader.add_publisher(publisher)
            self._client.add_listener(self._session_changed)
        self._pusher = pusher
        self._read_controller()

    def close(self) -> None:
        """Called when the node stops. There is no need to delete ``/controller``, because ZooKeeper does that when the session that created
        it ends.
        """
        self.controller.close()
        self._stop_controller()
        self._retry.cancel()
        self._pusher = None

    # --- the race ------------------------------------------------------------------------------

    def _session_changed(self, change: SessionChange) -> None:
        if change is SessionChange.EXPIRED and self._pusher is not None:
            self._retry.cancel()
            self._set_controller(-1, liveness.SESSION_ENDED)

    def _on_watch_event(self, event: WatchEvent) -> None:
        if event.type == WatchEventType.DELETED and self._pusher is not None:
            self._set_controller(-1, translatable("the /controller znode was deleted"))
            self._is_racing = True
            self._tell("vacant")
        self._read_controller()

    def _read_controller(self) -> None:
        """Read the current controller and its epoch from ZooKeeper.

        The epoch is read first, and ``/controller`` second. If this broker still owns ``/controller`` at the second read, the epoch cannot
        have been written by a newer controller.
        """
        if self._pusher is None:
            return
        look = self._latest_look = object()
        self._read_sent_ms = self._clock.now_ms()

        def decide(controller: ZkReply) -> None:
            if look is self._latest_look and self._pusher is not None and controller.error != ZkCode.SESSION_EXPIRED:
                self._on_controller_read(replies[0], controller)

        replies: list[ZkReply] = []
        self._client.exists(paths.CONTROLLER, None, self._on_watch_event)
        self._client.get(paths.CONTROLLER_EPOCH, replies.append)
        self._client.get(paths.CONTROLLER, decide)

    def _on_controller_read(self, epoch: ZkReply, controller: ZkReply) -> None:
        # Each election increments both the stored epoch and the znode's version, so either value gives the current epoch. Use the higher
        # value, in case the stored epoch was overwritten.
        stored = 0 if epoch.stat is None else max(values.controller_epoch_of(epoch.data) or 0, epoch.stat.version)
        self.controller_epoch = max(self.controller_epoch, stored)
        if controller.error == ZkCode.NO_NODE:
            self._set_controller(-1, translatable("the /controller znode was deleted"))
            if self.yields_to_quorum:
                self._client.exists(paths.MIGRATION, partial(self._elect_unless_claimed, self._latest_look, epoch), self._migration_changed)
            else:
                self._elect(epoch)
        elif controller.stat is None or controller.stat.ephemeral_owner != self._client.session_id:
            winner_id, kraft_epoch = values.controller_of(controller.data) or (-1, -1)
            # After a restart, /controller can still contain this broker's id until its previous session expires. In that case, act as if
            # there were no controller.
            self._set_controller(-1 if winner_id == self._node_id else winner_id, translatable("another node owns the /controller znode"))
            self._predecessor_id = winner_id if kraft_epoch < 0 else -1
            if self._is_racing:
                self._is_racing = False
                self._tell("lost", winner_id=winner_id)
        elif epoch.stat is None or epoch.stat.mzxid != controller.stat.czxid:
            self._set_controller(-1, translatable("the /controller_epoch znode was changed"))
            fence = [] if epoch.stat is None else [ZkRequest(OpCode.CHECK, paths.CONTROLLER_EPOCH, version=epoch.stat.version)]
            self._client.multi([*fence, ZkRequest(OpCode.DELETE, paths.CONTROLLER)], self._on_election_reply)
        elif self._term is None:
            self._become_controller(epoch.stat.version)

    def _elect_unless_claimed(self, look: object, epoch: ZkReply, migration: ZkReply) -> None:
        if look is self._latest_look and self._pusher is not None and migration.error == ZkCode.NO_NODE:
            self._elect(epoch)

    def _migration_changed(self, _event: WatchEvent) -> None:
        self._read_controller()

    def _elect(self, epoch: ZkReply) -> None:
        self._is_racing = True
        value = values.controller_value(self._node_id, self._clock.wall_ms())
        operations = [ZkRequest(OpCode.CREATE, paths.CONTROLLER, value, flags=EPHEMERAL)]
        if epoch.error == ZkCode.NO_NODE:
            operations.append(ZkRequest(OpCode.CREATE, paths.CONTROLLER_EPOCH, b"0"))
        version = 0 if epoch.stat is None else epoch.stat.version
        operations.append(ZkRequest(OpCode.SET_DATA, paths.CONTROLLER_EPOCH, b"%d" % (self.controller_epoch + 1), version))
        self._client.multi(operations, self._on_election_reply)

    def _on_election_reply(self, reply: ZkReply) -> None:
        """Handle the reply to this broker's attempt to become the controller. Regardless of the outcome, the znodes are reread to determine
        the winner.
        """
        if reply.failure in (ZkCode.OK, *_LOST_RACE):
            self._read_controller()
        elif reply.failure != ZkCode.SESSION_EXPIRED:
            self._schedule_reread()

    def _schedule_reread(self) -> None:
        delay_ms = max(0.0, self._retried_ms + RETRY_MS - self._clock.now_ms())
        self._retried_ms = self._clock.now_ms() + delay_ms
        self._retry.set(delay_ms, self._read_controller)

    def _set_controller(self, controller_id: int, cause: str = "") -> None:
        """Record the current controller. If this broker was the controller, ``cause`` is its reason for resigning."""
        self.store.leader_id = controller_id
        if self._is_elected and controller_id != self._node_id:
            self._is_elected = False
            self._stop_controller()
            self._tell("resigned", cause=cause)
        self._on_controller(controller_id, self.controller_epoch)

    # --- the winner ----------------------------------------------------------------------------

    def _become_controller(self, epoch_version: int) -> None:
        term = self._term = object()
        is_first = not self._is_elected
        if is_first:
            self._is_elected, self._is_racing, self._has_pushed = True, False, False
            self._set_controller(self._node_id)
            self._tell("won")
        self._outside.listen()
        # Date the term from the read that confirmed the election. A slow broker may finish loading only after its successor has taken over.
        activate = partial(self._activate, term, epoch_version, self._read_sent_ms)
        read_tree(self._client, paths.METADATA_ROOTS, activate, is_quick=is_first)

    def _activate(self, term: object, epoch_version: int, since_ms: float, tree: CopiedTree) -> None:
        if term is not self._term:
            return
        epoch, live = self.controller_epoch, reader.registered_brokers(tree)
        metadata = reader.metadata_records(tree, known=self.image if self.image.epoch == epoch else None)
        level = FeatureLevelRecord(name=METADATA_VERSION_FEATURE, feature_level=ZOOKEEPER_METADATA_VERSION)
        writer = ZnodeWriter(self._client, tree, controller_epoch=epoch, epoch_version=epoch_version, on_failed=self._write_failed)
        znodes = len(tree.znodes)
        self.store.open(epoch, [level, *liveness.broker_records(live, metadata, self._predecessor_id), *metadata], writer)
        self._predecessor_id = -1
        if not self._has_pushed:
            self._tell("read", znodes=znodes, partitions=self._partition_count())

        def plan_takeover() -> Plan:
            plan = liveness.plan_takeover(self.image, self.controller.elections, live, tree)
            plan.on_committed = lambda _offset: None if self._pusher is None else self._pusher.became_leader(epoch)
            return plan

        self.controller.became_leader(epoch, since_ms)
        self.controller.submit_internal("take over", plan_takeover, writer.when_written)
        self._outside.start(writer)

    def _write_failed(self, failure: str) -> None:
        log.info("broker %d is reloading its state from ZooKeeper because a controller write to %s failed", self._node_id, failure)
        self._stop_controller()
        self._schedule_reread()

    def _stop_controller(self) -> None:
        self._term = None
        self._outside.stop()
        self.store.close()
        if self._pusher is not None:
            self._pusher.resigned()
        self.controller.resigned()

    # --- what the broker asks of its controller ------------------------------------------------

    def state_pushed(self, broker_count: int) -> None:
        """Called once all reachable brokers have responded to the controller's initial requests in this epoch."""
        if self._is_elected and not self._has_pushed:
            self._has_pushed = True
            self._tell("pushed", partitions=self._partition_count(), brokers=broker_count)

    def replicas_reported(self, broker_id: int, offline: Sequence[TopicIdPartition], online: Sequence[TopicIdPartition]) -> None:
        """Handle a broker's LeaderAndIsr response. Offline replicas are removed from the ISR and cannot become leader."""
        self.controller.submit_internal("offline replicas", partial(liveness.plan_replicas, self.controller, broker_id, offline, online))

    def controlled_shutdown(
        self, broker_id: int, broker_epoch: int, respond: Callable[[list[TopicPartition]], None], refuse: Callable[[ApiError], None]
    ) -> None:
        """Move partition leadership off a broker that is shutting down.

        ``respond`` is called with the partitions that the broker still leads. As in KRaft mode, a partition goes offline if no other
        replica can become leader.
        """

        def plan() -> Plan:
            broker = self.image.brokers.get(broker_id)
            if broker is None or broker.fenced:
                raise ApiError(Errors.BROKER_NOT_AVAILABLE, f"Broker id {broker_id} does not exist.")
            brokers.check_broker_epoch(self.image, broker_id, broker.broker_epoch if broker_epoch == liveness.NO_EPOCH else broker_epoch)
            return brokers.begin_shutdown(self.controller.elections, broker)

        def answer(_body: object) -> None:
            respond([key for key, partition in self.image.partitions() if partition.leader == broker_id])

        self.controller.submit("ControlledShutdown", plan, answer, refuse)

    def _resend(self, broker_id: int) -> None:
        if self._pusher is not None:
            self._pusher.resend(broker_id)

    def _partition_count(self) -> int:
        return sum(len(topic.partitions) for topic in self.image.topics_by_id.values())

    def _tell(self, step: ElectionStep, **facts: Any) -> None:
        at_ms = float(self._clock.wall_ms())
        self._sink.emit(
            ControllerElectionStepped(at_ms=at_ms, node_id=self._node_id, step=step, controller_epoch=self.controller_epoch, **facts)
        )
