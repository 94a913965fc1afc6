"""Sets up the components for a ZooKeeper migration. A controller runs the migration driver, and a broker sends heartbeats to the KRaft
quorum.
"""

from collections.abc import Callable
from functools import partial

from kafkalab.common.texts import translatable
from kafkalab.engine.broker.controller_channel import ControllerChannel
from kafkalab.engine.broker.lifecycle import BrokerLifecycle, BrokerState
from kafkalab.engine.common.ids import random_uuid
from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.log.manager.manager import LogManager
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.replica.manager import ReplicaManager
from kafkalab.engine.server.membership import Lifecycle
from kafkalab.engine.server.node_connections import NodeConnections, broker_address
from kafkalab.engine.server.node_context import NodeContext
from kafkalab.engine.server.zookeeper.client_link import zookeeper_client
from kafkalab.engine.server.zookeeper.membership import ZooKeeperMembership
from kafkalab.engine.zookeeper.broker.election import ZOOKEEPER_METADATA_VERSION
from kafkalab.engine.zookeeper.broker.pusher import MetadataPusher
from kafkalab.engine.zookeeper.migration.controller_finder import ControllerFinder
from kafkalab.engine.zookeeper.migration.driver import MigrationDriver


def start_driver(context: NodeContext, connections: NodeConnections, controller: QuorumController) -> MigrationDriver:
    """Start the migration driver and its ZooKeeper session.

    Every controller keeps a session open, so that a newly elected leader does not have to connect first.
    """
    spec, clock, client = context.spec, context.machine.clock, zookeeper_client(context, connections)

    def make_pusher(image: MetadataImage) -> MetadataPusher:
        return MetadataPusher(
            controller_id=spec.node_id,
            image=image,
            clock=clock,
            network=connections.network(f"controller-{spec.node_id}-pusher", partial(broker_address, spec, image)),
            listener_name=spec.inter_broker_listener,
            is_kraft_controller=True,
            is_recipient=lambda broker: broker.is_migrating_zk_broker,
        )

    hands_back = spec.mode is MetadataMode.ZOOKEEPER
    driver = MigrationDriver(
        controller=controller, client=client, clock=clock, sink=context.sink, make_pusher=make_pusher, hands_back=hands_back
    )
    client.start()
    return driver


class MigratingMembership(ZooKeeperMembership):
    """Manages cluster membership for a ZooKeeper-mode broker that also registers with the KRaft quorum during a migration.

    The broker follows whichever controller has the higher epoch.
    """

    _leaving: tuple[bool, Callable[[], None]] | None = None
    """Set during a controlled shutdown. The first element is True if the shutdown request was sent to the KRaft quorum, and the second is
    the completion callback.
    """

    def join(self, logs: LogManager, replicas: ReplicaManager) -> Lifecycle:
        context, spec = self._context, self._context.spec
        finder = self._finder(f"broker-{spec.node_id}-heartbeat")
        self.election.yields_to_quorum = True
        self._in_quorum = BrokerLifecycle(
            node_id=spec.node_id,
            cluster_id=spec.cluster_id,
            incarnation_id=random_uuid(context.machine.rng),
            directories=logs.directories,
            previous_broker_epoch=-1,
            listeners={endpoint.name: endpoint.advertised for endpoint in spec.broker_endpoints if endpoint.advertised is not None},
            config=context.config,
            clock=context.machine.clock,
            channel=self._connections.channel(finder, finder),
            image=context.image,
            on_running=lambda: None,
            on_failed=context.fail,
            zookeeper_level=ZOOKEEPER_METADATA_VERSION,
        )
        return super().join(logs, replicas)

    def controller_channel(self, purpose: str) -> ControllerChannel:
        return self._connections.channel(self._finder(purpose), self)

    def _finder(self, purpose: str) -> ControllerFinder:
        context, voters = self._context, self._context.spec.voters
        return ControllerFinder(
            voters,
            to_voters=self._connections.network(purpose, voters.get, to_controllers=True),
            to_brokers=self._connections.network(purpose, partial(broker_address, context.spec, context.image)),
            pushed_by=lambda: self.receiver.controller_id,
        )

    @property
    def broker_epoch(self) -> int:
        return self._epoch_with(self.receiver.is_kraft_controller)

    def _epoch_with(self, is_kraft_controller: bool) -> int:
        return self._in_quorum.broker_epoch if is_kraft_controller else super()._epoch_with(False)

    def start(self) -> None:
        super().start()
        self._halt_if_directory_failed()

    def _registered(self) -> None:
        super()._registered()
        # Register with the quorum only after registering in ZooKeeper. The quorum treats a registered broker as ready, and the broker's
        # znode must exist when the metadata is copied.
        if self._in_quorum.state is BrokerState.NOT_RUNNING:
            self._in_quorum.start()

    def directories_changed(self) -> None:
        super().directories_changed()
        self._halt_if_directory_failed()

    def _halt_if_directory_failed(self) -> None:
        """Terminate the broker if a log directory fails during the migration, as Kafka does.

        The KRaft quorum does not know which replicas were in the failed directory, so it cannot elect new leaders for them. If the broker
        kept running, it would remain the leader of those partitions.
        """
        if self._logs.directories.failures:
            self._context.fail(
                translatable("a log directory failed, and brokers cannot report such failures to the controllers during a migration")
            )

    def begin_controlled_shutdown(self, on_stopped: Callable[[], None]) -> None:
        self._leaving = (self.receiver.is_kraft_controller, on_stopped)
        if self.receiver.is_kraft_controller:
            self._in_quorum.begin_controlled_shutdown(on_stopped)
        else:
            super().begin_controlled_shutdown(on_stopped)

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        super().publish(delta, image)
        if self._leaving is not None and self._leaving[0] != self.receiver.is_kraft_controller:
            # Request the controlled shutdown again, because the controller has changed since the first request.
            self.begin_controlled_shutdown(self._leaving[1])

    def close(self) -> None:
        self._leaving = None
        super().close()
        self._in_quorum.close()
