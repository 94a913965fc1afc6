"""Checks which group protocols are enabled on a broker.

The ``consumer`` and ``streams`` protocols must be enabled by both a config and a feature level. The ``share`` protocol needs only the
feature level.
"""

from typing import TYPE_CHECKING, Final

from kafkalab.common.endpoints import address_text
from kafkalab.common.texts import translatable
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.features import upgrade_command
from kafkalab.engine.protocol.metadata_records import IN_MIGRATION
from kafkalab.engine.telemetry.events import ConsumerProtocolRefused

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices

_FEATURES: Final = {"consumer": "group.version", "streams": "streams.version", "share": "share.version"}


def why_disabled(services: BrokerServices, ctx: RequestContext, protocol: str) -> str:
    """Return a message that explains why a protocol is disabled on this broker and how to enable it. Return an empty string if the protocol
    is enabled.
    """
    if protocol != "share" and protocol not in services.config.get_list("group.coordinator.rebalance.protocols"):
        text = translatable(
            "The broker's group.coordinator.rebalance.protocols does not include {protocol}. Add it, and restart the broker."
        )
        return text.format(protocol=protocol)
    feature = _FEATURES[protocol]
    if services.image.features.get(feature, 0) >= 1:
        return ""
    if services.config.uses_zookeeper or services.image.zk_migration_state == IN_MIGRATION:
        return translatable("The {protocol} protocol needs KRaft. Complete the migration from ZooKeeper first.").format(protocol=protocol)
    broker = services.image.brokers.get(services.node_id)
    address = None if broker is None else broker.listeners.get(ctx.connection.listener_name)
    return translatable("This cluster has {feature}=0. To enable the {protocol} protocol, run: {command}").format(
        feature=feature, protocol=protocol, command=upgrade_command({feature: 1}, None if address is None else address_text(*address))
    )


def require_protocol(services: BrokerServices, ctx: RequestContext, protocol: str, group_id: str) -> None:
    """Reject a group member's request if its group protocol is disabled.

    :raises ApiError: UNSUPPORTED_VERSION.
    """
    if cause := why_disabled(services, ctx, protocol):
        # Emit an event that explains the cause. The client itself reports only an unsupported version error.
        services.sink.emit(
            ConsumerProtocolRefused(
                at_ms=services.clock.wall_ms(),
                node_id=services.node_id,
                group_id=group_id,
                client_id=ctx.client_id,
                application=ctx.connection.identity.application,
                instance=ctx.connection.identity.instance,
                cause=cause,
                protocol=protocol,
            )
        )
        raise ApiError(Errors.UNSUPPORTED_VERSION, cause)
