"""A broker's cluster membership: the interface and its KRaft implementation. For ZooKeeper, see ``zookeeper/membership.py``."""

from collections.abc import Callable
from functools import partial
from typing import Protocol

from kafkalab.common.texts import translatable
from kafkalab.engine.broker.controller_channel import ControllerChannel
from kafkalab.engine.broker.error_numbers import explain
from kafkalab.engine.broker.handlers import handlers_of
from kafkalab.engine.broker.lifecycle import BrokerLifecycle
from kafkalab.engine.broker.router import Forward, Router
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.common.ids import random_uuid
from kafkalab.engine.log.manager.manager import LogManager
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.protocol.apis import served
from kafkalab.engine.protocol.releases import release_named
from kafkalab.engine.raft.node import RaftNode
from kafkalab.engine.replica.assignments import DirectoryReports
from kafkalab.engine.replica.manager import ReplicaManager
from kafkalab.engine.server.node_connections import NodeConnections
from kafkalab.engine.server.node_context import NodeContext


class Lifecycle(Protocol):
    """Manages a broker's registration with the cluster, from startup to shutdown."""

    @property
    def broker_epoch(self) -> int:
        """The broker epoch, or -1 until the broker is registered."""

    def start(self) -> None:
        """Start registering the broker with the cluster."""

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Called after all other broker components have received this metadata."""

    def became_ready(self) -> None:
        """Called when the broker has opened all of its replicas."""

    def directories_changed(self) -> None:
        """Called when a log directory fails or the cordoned directories change."""

    def begin_controlled_shutdown(self, on_stopped: Callable[[], None]) -> None:
        """Ask the controller to move partition leadership off this broker."""

    def close(self) -> None:
        """Called when the broker stops."""


class BrokerMembership(Protocol):
    """The interface through which a broker's components reach the controller, in both KRaft and ZooKeeper mode."""

    @property
    def directory_reports(self) -> DirectoryReports | None:
        """The object to notify when a replica is assigned to a log directory. If None, the assignments are sent directly to the
        controller.
        """

    def controller_channel(self, purpose: str) -> ControllerChannel:
        """Create a new channel to the controller."""

    def join(self, logs: LogManager, replicas: ReplicaManager) -> Lifecycle:
        """Create the broker's lifecycle manager."""

    def router(self, services: BrokerServices, forward: Forward) -> Router:
        """Add the services that are specific to KRaft or ZooKeeper mode, and create the request router for the broker's listeners."""

    def is_caught_up(self, image: MetadataImage) -> bool:
        """Whether the metadata image is recent enough for the broker to decide which logs to open and which to delete."""

    def has_acls(self) -> bool:
        """Whether the metadata image includes all ACLs created before the broker started."""


class QuorumMembership:
    """Cluster membership in KRaft mode, in which a broker registers with the active controller and reads the metadata log."""

    directory_reports = None

    def __init__(self, context: NodeContext, connections: NodeConnections, raft: RaftNode) -> None:
        self._context = context
        self._connections = connections
        self._raft = raft

    def controller_channel(self, purpose: str) -> ControllerChannel:
        return self._connections.controller_channel(purpose, self._raft)

    def join(self, logs: LogManager, replicas: ReplicaManager) -> Lifecycle:
        context, spec = self._context, self._context.spec
        self._lifecycle = BrokerLifecycle(
            node_id=spec.node_id,
            cluster_id=spec.cluster_id,
            incarnation_id=random_uuid(context.machine.rng),
            directories=logs.directories,
            previous_broker_epoch=logs.clean_shutdown_epoch,
            listeners={endpoint.name: endpoint.advertised for endpoint in spec.broker_endpoints if endpoint.advertised is not None},
            config=context.config,
            clock=context.machine.clock,
            channel=self.controller_channel(f"broker-{spec.node_id}-heartbeat"),
            image=context.image,
            on_running=self._connections.serve_clients,
            on_failed=self._registration_failed,
            is_ready=lambda: not replicas.is_opening,
        )
        return self._lifecycle

    def router(self, services: BrokerServices, forward: Forward) -> Router:
        kafka_version = self._context.spec.kafka_version
        services.raft, services.release = self._raft, None if kafka_version is None else release_named(kafka_version)
        return Router(
            services,
            handlers_of(services),
            served(on_controller=False),
            node_id=services.node_id,
            clock=services.clock,
            sink=services.sink,
            forward=forward,
            explain=partial(explain, services),
            release=services.release,
        )

    def is_caught_up(self, image: MetadataImage) -> bool:
        """Whether the metadata image contains this broker's current registration. An image without that registration may be stale."""
        broker = image.brokers.get(self._context.spec.node_id)
        return broker is not None and self._lifecycle.broker_epoch == broker.broker_epoch

    def has_acls(self) -> bool:
        return self.is_caught_up(self._context.image)

    def _registration_failed(self, why: str) -> None:
        if self._raft.is_cluster_id_rejected:
            text = translatable("the controller quorum does not belong to cluster {cluster_id} (INCONSISTENT_CLUSTER_ID). {reason}")
            why = text.format(cluster_id=self._context.spec.cluster_id, reason=why)
        self._context.fail(why)
