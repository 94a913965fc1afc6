"""Sets up the components that a broker needs in ZooKeeper mode: its session, its registration, the handler for requests from the
controller, and its embedded controller.
"""

import asyncio
from collections.abc import Callable, Collection
from functools import partial
from typing import TYPE_CHECKING, Final, cast

from kafkalab.common.endpoints import address_text
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.controller_channel import ControllerChannel
from kafkalab.engine.broker.router import Forward, Router
from kafkalab.engine.broker.services import BrokerServices, ControllerServices
from kafkalab.engine.common.ids import TopicPartition, random_uuid, uuid_to_text
from kafkalab.engine.log.manager.manager import LogManager
from kafkalab.engine.metadata.image import MetadataDelta, MetadataImage
from kafkalab.engine.metadata.loader import MetadataLoader
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.metadata_records import BrokerEndpoint
from kafkalab.engine.protocol.releases import release_on_zookeeper
from kafkalab.engine.raft.node import RaftNode
from kafkalab.engine.replica.manager import ReplicaManager
from kafkalab.engine.security.authorizer import authorizer_of
from kafkalab.engine.security.protocols import protocol_of
from kafkalab.engine.server.membership import Lifecycle
from kafkalab.engine.server.node_connections import NodeConnections, broker_address
from kafkalab.engine.server.node_context import NodeContext
from kafkalab.engine.server.node_spec import NodeFailed
from kafkalab.engine.server.zookeeper.client_link import zookeeper_client
from kafkalab.engine.telemetry.zookeeper import SessionState, ZkBrokerKey, ZkBrokerLevel, ZkSessionChanged
from kafkalab.engine.zookeeper.broker.consumer_offsets import ZnodeOffsets
from kafkalab.engine.zookeeper.broker.election import ControllerElection
from kafkalab.engine.zookeeper.broker.log_dir_events import LogDirEvents
from kafkalab.engine.zookeeper.broker.pusher import MetadataPusher
from kafkalab.engine.zookeeper.broker.receiver import MetadataReceiver
from kafkalab.engine.zookeeper.broker.registration import NO_ZOOKEEPER, ZnodeRegistration, connection_timeout_ms
from kafkalab.engine.zookeeper.broker.router import ElectedBrokerRouter
from kafkalab.engine.zookeeper.broker.watchers import SettingsWatcher
from kafkalab.engine.zookeeper.ensemble.client import SessionChange
from kafkalab.engine.zookeeper.znodes.tree import prepare_tree

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ControlledShutdownRequest, ControlledShutdownResponse

SHUTDOWN_TIMEOUT_MS: Final = 5_000.0
"""How long a broker waits during shutdown for the controller to move partition leadership to other brokers."""
CLOSE_SESSION_MS: Final = 1_000.0
"""How long a broker waits during shutdown for its ZooKeeper session to close. After that, the session is left to expire."""
_STATES: Final[dict[SessionChange, SessionState]] = {SessionChange.DISCONNECTED: "disconnected", SessionChange.EXPIRED: "expired"}


async def ask_cluster_id(context: NodeContext, connections: NodeConnections) -> str:
    """Read the cluster id from ``/cluster/id``. The first broker generates it.

    :raises NodeFailed: if ZooKeeper does not respond, or the znode contains no id.
    """
    client, proposed = zookeeper_client(context, connections), uuid_to_text(random_uuid(context.machine.rng))
    answer: asyncio.Future[str | None] = context.loop.create_future()

    def prepare(change: SessionChange) -> None:
        if change is SessionChange.OPENED:
            prepare_tree(client, proposed, lambda found: None if answer.done() else answer.set_result(found))

    client.add_listener(prepare)
    client.start()
    try:
        cluster_id = await asyncio.wait_for(answer, connection_timeout_ms(context.config) / 1000)
    except TimeoutError:
        raise NodeFailed(NO_ZOOKEEPER.format(address=context.spec.zookeeper_connect)) from None
    finally:
        client.close()
    if cluster_id is None:
        raise NodeFailed("/cluster/id in ZooKeeper cannot be read or does not contain an id")
    return cluster_id


class ZooKeeperMembership:
    """The :class:`~kafkalab.engine.server.membership.BrokerMembership` for ZooKeeper mode. It also implements ``Lifecycle``."""

    def __init__(self, context: NodeContext, connections: NodeConnections, loader: MetadataLoader) -> None:
        spec, config, clock = context.spec, context.config, context.machine.clock
        self._context = context
        self._connections = connections
        self._client = zookeeper_client(context, connections)
        self._client.add_listener(self._session_changed)
        self._level = ZkBrokerLevel()
        self._settings = SettingsWatcher(self._client, clock, loader)
        self.directory_reports = LogDirEvents(spec.node_id, self._client, clock, self._offline_replicas)
        self.offsets = ZnodeOffsets(self._client)
        self.receiver = MetadataReceiver(
            node_id=spec.node_id,
            loader=loader,
            broker_epoch=self._epoch_with,
            read_settings=self._settings.read_topics,
            offline_replicas=self._offline_replicas,
        )
        self._registration = ZnodeRegistration(
            node_id=spec.node_id,
            cluster_id=spec.cluster_id,
            endpoints=[
                BrokerEndpoint(
                    name=endpoint.name,
                    host=endpoint.advertised[0],
                    port=endpoint.advertised[1],
                    security_protocol=protocol_of(config, endpoint.name),
                )
                for endpoint in spec.broker_endpoints
                if endpoint.advertised is not None
            ],
            config=config,
            clock=clock,
            client=self._client,
            settings=self._settings,
            has_logs=lambda: bool(self._logs.logs()),
            on_registered=self._registered,
            on_failed=context.fail,
        )
        self.election = ControllerElection(
            node_id=spec.node_id,
            cluster_id=spec.cluster_id,
            config=config,
            clock=clock,
            rng=context.machine.rng,
            sink=context.sink,
            client=self._client,
            file_names=context.machine.file_names(spec.data_dir),
            on_controller=lambda controller_id, epoch: self._report(controller_id=controller_id, controller_epoch=epoch),
        )
        self._pusher = MetadataPusher(
            controller_id=spec.node_id,
            image=self.election.image,
            clock=clock,
            network=connections.network(f"controller-{spec.node_id}-pusher", partial(broker_address, spec, self.election.image)),
            listener_name=spec.inter_broker_listener,
            on_replicas=self.election.replicas_reported,
            on_taken_over=self.election.state_pushed,
            unreadable_topics=lambda: self.election.unreadable_topics,
        )

    # --- membership ----------------------------------------------------------------------------

    @property
    def leader_id(self) -> int:
        """The id of the controller that most recently sent metadata to this broker. The broker directs its own requests to that
        controller.
        """
        return self.receiver.controller_id

    @property
    def elected_broker(self) -> int | None:
        return None if self.receiver.is_kraft_controller else self.receiver.controller_id

    def controller_channel(self, purpose: str) -> ControllerChannel:
        context = self._context
        return self._connections.channel(self._connections.network(purpose, partial(broker_address, context.spec, context.image)), self)

    def join(self, logs: LogManager, replicas: ReplicaManager) -> Lifecycle:
        self._logs, self._replicas = logs, replicas
        return self

    def router(self, services: BrokerServices, forward: Forward) -> Router:
        services.zookeeper, services.release = self, release_on_zookeeper(self._context.spec.kafka_version)
        election = self.election
        authorizer = authorizer_of(services.config, lambda: election.controller.is_active)
        if authorizer is not None:
            election.loader.add_publisher(authorizer)
        controller = ControllerServices(
            node_id=services.node_id,
            cluster_id=services.cluster_id,
            config=services.config,
            clock=services.clock,
            sink=services.sink,
            image=election.image,
            controller=election.controller,
            # The ZooKeeper store does not implement every Raft feature. The cast is still safe, because the APIs that need the missing
            # features are not served in this mode.
            raft=cast(RaftNode, election.store),
            authorizer=authorizer,
        )
        self._router = ElectedBrokerRouter(
            services,
            controller,
            forward,
            forwards_all=lambda: self.receiver.is_kraft_controller,
            when_pushed=self._pusher.when_pushed,
            when_settings_read=self._settings.when_current,
        )
        return self._router

    def is_caught_up(self, image: MetadataImage) -> bool:
        return self.receiver.is_whole

    def has_acls(self) -> bool:
        return self._settings.is_loaded

    def _offline_replicas(self) -> Collection[tuple[str, int]]:
        return self._replicas.offline_replicas()

    def controlled_shutdown(self, ctx: RequestContext[ControlledShutdownResponse.Body], request: ControlledShutdownRequest) -> None:
        """Handle a ControlledShutdown request. This method runs on the controller.

        Move partition leadership off the broker, and respond once the new leaders have been notified.
        """

        def moved(remaining: list[TopicPartition]) -> None:
            body: ControlledShutdownResponse.Body = {
                "remaining_partitions": [{"topic_name": topic, "partition_index": index} for topic, index in remaining]
            }
            self._pusher.when_pushed(lambda: ctx.respond(body))

        self.election.controlled_shutdown(
            request.broker_id, request.broker_epoch, moved, lambda refusal: ctx.respond({"error_code": refusal.error})
        )

    # --- lifecycle -----------------------------------------------------------------------------

    @property
    def broker_epoch(self) -> int:
        return self._registration.broker_epoch

    def _epoch_with(self, is_kraft_controller: bool) -> int:
        return -1 if is_kraft_controller else self._registration.broker_epoch

    def start(self) -> None:
        self._report()
        self._registration.start()

    def _registered(self) -> None:
        self._connections.serve_clients()
        self.election.start(self._pusher)

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        self.became_ready()

    def became_ready(self) -> None:
        if self.receiver.is_whole and not self._replicas.is_opening:
            self.directory_reports.check()
            self._router.open()

    def directories_changed(self) -> None:
        self.directory_reports.check()

    def begin_controlled_shutdown(self, on_stopped: Callable[[], None]) -> None:
        if not self.receiver.is_whole or not self._client.is_connected:
            on_stopped()
            return
        node_id = self._context.spec.node_id
        body: ControlledShutdownRequest.Body = {"broker_id": node_id, "broker_epoch": self.broker_epoch}
        channel = self.controller_channel(f"broker-{node_id}-shutdown")
        channel.send(ApiKey.CONTROLLED_SHUTDOWN, body, lambda _response: on_stopped(), timeout_ms=SHUTDOWN_TIMEOUT_MS)

    def close(self) -> None:
        self._registration.close()
        self.election.close()
        self._pusher.resigned()

    def leave(self, done: Callable[[], None]) -> None:
        """Close the broker's ZooKeeper session.

        If the session were left open, the controller would have to wait for it to expire. This broker would also have to wait for the
        session to expire the next time it starts.
        """

        def left() -> None:
            timer.cancel()
            self._client.abort()
            done()

        timer = self._context.machine.clock.call_later(CLOSE_SESSION_MS, left)
        self._client.close(left)

    # --- telemetry -----------------------------------------------------------------------------

    def _session_changed(self, change: SessionChange) -> None:
        context, client = self._context, self._client
        event = ZkSessionChanged(
            at_ms=context.machine.clock.wall_ms(),
            node_id=context.spec.node_id,
            state=_STATES.get(change, "connected"),
            session_id=client.session_id or self._level.session_id,
            address=address_text(*client.server) if client.is_connected else "",
        )
        context.sink.emit(event)
        self._report(session_id=client.session_id)

    def _report(self, **changed: int) -> None:
        self._level = self._level._replace(**changed, is_connected=self._client.is_connected)
        self._context.sink.level(ZkBrokerKey(self._context.spec.node_id), self._level)
