"""Routes requests on a ZooKeeper-mode broker, where the broker and its embedded controller share the same listeners."""

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any, Final

from kafkalab.engine.broker.context import RequestContext, ResponseChannel
from kafkalab.engine.broker.error_numbers import explain
from kafkalab.engine.broker.handlers import handlers_of
from kafkalab.engine.broker.peers import note_peer
from kafkalab.engine.broker.router import Forward, Handler, Router
from kafkalab.engine.broker.services import BrokerServices, ControllerServices
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.time import Alarm
from kafkalab.engine.protocol.apis import ONLY_ON_ZOOKEEPER, TO_ZK_CONTROLLER, ApiKey, served_on_zookeeper

_OF_BROKERS: Final = frozenset(TO_ZK_CONTROLLER) - {ApiKey.CONTROLLED_SHUTDOWN}
_DIRECT_CLIENT_APIS: Final = frozenset(
    {
        ApiKey.CREATE_TOPICS,
        ApiKey.DELETE_TOPICS,
        ApiKey.CREATE_PARTITIONS,
        ApiKey.ELECT_LEADERS,
        ApiKey.ALTER_PARTITION_REASSIGNMENTS,
        ApiKey.LIST_PARTITION_REASSIGNMENTS,
    }
)
"""The APIs that clients send directly to the controller. A broker that is not the controller responds to them with NOT_CONTROLLER.

All other requests that change metadata are forwarded to the controller in an Envelope request.
"""
_ZNODE_BACKED_APIS: Final = frozenset(
    {ApiKey.DESCRIBE_CONFIGS, ApiKey.DESCRIBE_CLIENT_QUOTAS, ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, ApiKey.DESCRIBE_ACLS}
)
"""The APIs that are handled only after this broker has caught up with ZooKeeper.

Clients of these APIs expect to see their own changes immediately, because Apache Kafka brokers read this data directly from ZooKeeper.
"""
_BETWEEN_NODES: Final = frozenset({*ONLY_ON_ZOOKEEPER, *TO_ZK_CONTROLLER})
_NEVER_HELD: Final = _BETWEEN_NODES | {ApiKey.API_VERSIONS, ApiKey.SASL_HANDSHAKE, ApiKey.SASL_AUTHENTICATE}
PATIENCE_MS: Final = 1_000.0
"""The maximum time to delay a response while metadata propagates. This applies both to changes sent to other brokers and to changes read
from ZooKeeper.
"""

Wait = Callable[[Callable[[], None]], None]


class ElectedBrokerRouter(Router):
    """A router that queues client requests until :meth:`open` is called.

    Requests must be queued because the listener opens before the broker is ready for clients. It has to open early, because the controller
    uses it to send the broker its metadata.

    :param forwards_all: a callback that returns whether a KRaft controller has taken over. If so, requests for the controller must be
        forwarded, because clients cannot reach it directly.
    :param when_pushed: a function that takes a callback, and calls it once the embedded controller has sent its current state to the
        brokers.
    :param when_settings_read: invokes a callback once this broker has caught up with the configs in ZooKeeper.
    """

    def __init__(
        self,
        services: BrokerServices,
        controller: ControllerServices,
        forward: Forward,
        *,
        forwards_all: Callable[[], bool],
        when_pushed: Wait,
        when_settings_read: Wait,
    ) -> None:
        specs = served_on_zookeeper()
        own: dict[str, Any] = {"node_id": services.node_id, "clock": services.clock, "sink": services.sink}
        for_brokers = [spec for spec in specs if spec.key not in _OF_BROKERS]
        super().__init__(
            services,
            handlers_of(services),
            for_brokers,
            forward=forward,
            explain=partial(explain, services),
            release=services.release,
            **own,
        )
        self._specs.update({int(spec.key): spec for spec in specs})
        handlers = handlers_of(controller)
        for_controller = [spec for spec in specs if spec.on_controller and (spec.forwarded or spec.key in _OF_BROKERS)]
        guarded = {spec.key: (partial(_if_active_controller, handlers[spec.key][0]), handlers[spec.key][1]) for spec in for_controller}
        self._controller = controller.router = Router(controller, guarded, for_controller, **own)
        self._forwards_all = forwards_all
        self._when_pushed = when_pushed
        self._when_settings_read = when_settings_read
        self._held: list[RequestContext] | None = []

    def open(self) -> None:
        """Start serving clients, beginning with the queued requests."""
        held, self._held = self._held, None
        for ctx in held or ():
            super().run(ctx)

    def run(self, ctx: RequestContext) -> None:
        """Handle the request immediately, or queue it until the broker is ready."""
        if self._held is None or ctx.api_key in _NEVER_HELD:
            super().run(ctx)
        else:
            self._held.append(ctx)

    def _handle(self, ctx: RequestContext) -> None:
        key = ctx.api_key
        if key in _BETWEEN_NODES or key is ApiKey.CREATE_TOPICS:
            note_peer(ctx)
        if key in _OF_BROKERS:
            self._controller.run(ctx)
        elif key in _DIRECT_CLIENT_APIS and not self._forwards_all():
            # Delay the response until the change has propagated. After creating a topic, a client expects every broker to know about it.
            ctx.channel = _WaitingChannel(ctx.channel, partial(self._run_after_or_timeout, self._when_pushed))
            self._controller.run(ctx)
        elif key in _ZNODE_BACKED_APIS:
            self._run_after_or_timeout(self._when_settings_read, partial(super()._handle, ctx))
        else:
            super()._handle(ctx)

    def _run_after_or_timeout(self, wait: Wait, action: Callable[[], None]) -> None:
        patience = Alarm(self._clock)

        def go_on() -> None:
            if patience.is_set:
                patience.cancel()
                action()

        patience.set(PATIENCE_MS, action)
        wait(go_on)


class _WaitingChannel:
    def __init__(self, channel: ResponseChannel, wait: Wait) -> None:
        self._channel = channel
        self._wait = wait
        self.send_encoded, self.close = channel.send_encoded, channel.close

    def send_response(self, ctx: RequestContext, body: Mapping[str, Any] | None) -> None:
        self._wait(partial(self._channel.send_response, ctx, body))


def _if_active_controller(handle: Handler, services: ControllerServices, ctx: RequestContext, request: Any) -> Any:
    """Run the handler only if this broker is the active controller.

    This check comes before authorization, because an inactive controller has an outdated copy of the ACLs.
    """
    if not services.controller.is_active:
        raise ApiError(Errors.NOT_CONTROLLER)
    if ctx.api_key is ApiKey.ENVELOPE and ctx.connection.listener_name != services.config.get_string("inter.broker.listener.name"):
        # The sender of an Envelope request can impersonate any principal, so accept these requests only on the inter-broker listener.
        raise ApiError(Errors.CLUSTER_AUTHORIZATION_FAILED)
    return handle(services, ctx, request)
