"""Creates and connects the controller-only components: the quorum controller, its registration, and the ZooKeeper migration driver."""

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from kafkalab.engine.broker.controller_registrar import ControllerRegistrar
from kafkalab.engine.broker.handlers import handlers_of
from kafkalab.engine.broker.quotas.accounts import QuotaAccounts
from kafkalab.engine.broker.quotas.throttling import Throttling
from kafkalab.engine.broker.router import Router
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.features import METADATA_VERSION_FEATURE
from kafkalab.engine.common.ids import random_uuid
from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.levels import CONTROLLERS_REGISTER_SINCE
from kafkalab.engine.metadata.loader import MetadataLoader
from kafkalab.engine.protocol.apis import served
from kafkalab.engine.protocol.metadata_records import MetadataRecord
from kafkalab.engine.raft.node import RaftNode
from kafkalab.engine.security.authorizer import authorizer_of
from kafkalab.engine.security.protocols import protocol_of
from kafkalab.engine.server.node_connections import NodeConnections
from kafkalab.engine.server.node_context import NodeContext

if TYPE_CHECKING:
    from kafkalab.engine.zookeeper.migration.driver import MigrationDriver


class ControllerCores:
    """Registers the controller's components as metadata publishers, and adds the controller listener.

    :param bootstrap: the bootstrap records created when the storage was formatted. The first active controller writes them to the metadata
        log.
    """

    def __init__(
        self,
        context: NodeContext,
        loader: MetadataLoader,
        raft: RaftNode,
        connections: NodeConnections,
        *,
        metadata_dir: Path,
        bootstrap: Sequence[MetadataRecord] | None,
    ) -> None:
        spec, config, image, sink = context.spec, context.config, context.image, context.sink
        clock, rng = context.machine.clock, context.machine.rng
        is_migrating = spec.mode is not MetadataMode.KRAFT
        if is_migrating:
            # Import lazily so that a KRaft cluster does not load any ZooKeeper code.
            from kafkalab.engine.server.zookeeper.migration import start_driver
            from kafkalab.engine.zookeeper.migration.driver import BOOTSTRAP_RECORDS

            bootstrap = BOOTSTRAP_RECORDS
        self.controller = QuorumController(
            node_id=spec.node_id,
            cluster_id=spec.cluster_id,
            config=config,
            clock=clock,
            rng=rng,
            sink=sink,
            raft=raft,
            image=image,
            bootstrap=bootstrap,
            in_transaction=lambda: loader.in_transaction,
            file_names=context.machine.file_names(metadata_dir),
            is_migrating=is_migrating,
        )
        self._incarnation_id = random_uuid(rng)
        authorizer = authorizer_of(config, lambda: self._is_caught_up(raft))
        if authorizer is not None:
            # Publish to the authorizer first, because the controller reads ACLs from the authorizer when planning its next change.
            loader.add_publisher(authorizer)
        loader.controller = self.controller
        loader.add_publisher(self.controller)
        self.driver: MigrationDriver | None = None
        if is_migrating:
            loader.controller = self.driver = start_driver(context, connections, self.controller)
            loader.add_publisher(self.driver)
        services = ControllerServices(
            node_id=spec.node_id,
            cluster_id=spec.cluster_id,
            config=config,
            clock=clock,
            sink=sink,
            image=image,
            controller=self.controller,
            raft=raft,
            authorizer=authorizer,
        )
        services.router = Router(services, handlers_of(services), served(on_controller=True), node_id=spec.node_id, clock=clock, sink=sink)
        loader.add_publisher(Throttling(services.router, QuotaAccounts(config, image), clock, on_controller=True))
        connections.rules.guard(services.router, services)
        endpoint = spec.controller_endpoint
        assert endpoint is not None
        connections.add_listener(endpoint, services.router, 1)
        self._registrar = ControllerRegistrar(
            node_id=spec.node_id,
            incarnation_id=self._incarnation_id,
            listeners={endpoint.name: endpoint.advertised or endpoint.local_address},
            clock=clock,
            channel=connections.controller_channel(f"controller-{spec.node_id}-registration", raft),
            protocol=protocol_of(config, endpoint.name),
            is_migrating=is_migrating,
        )
        loader.add_publisher(self._registrar)

    def _is_caught_up(self, raft: RaftNode) -> bool:
        """Whether the metadata image includes all records committed before this node started.

        This is true once the image contains the node's own registration. A follower's high watermark is not a reliable indicator, because
        it is capped at the follower's log end offset.
        """
        controller, image = self.controller, self.controller.image
        if controller.is_active:
            return True
        if 0 < image.features.get(METADATA_VERSION_FEATURE, 0) < CONTROLLERS_REGISTER_SINCE:
            return 0 < raft.high_watermark <= image.offset + 1
        registration = image.controllers.get(controller.node_id)
        return registration is not None and registration.incarnation_id == self._incarnation_id

    def close(self) -> None:
        """Stop all components."""
        if self.driver is not None:
            self.driver.close()
        self.controller.close()
        self._registrar.close()
