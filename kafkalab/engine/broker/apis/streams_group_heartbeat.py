"""StreamsGroupHeartbeat, versions 0 and 1: lets a stream thread join, stay in or leave a streams group (KIP-1071).

In v1, the response can ask the member to send its topology description (KIP-1331).

The logic is in :mod:`~kafkalab.engine.coordinator.group.streams`.
"""

from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.group_protocols import require_protocol
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.group import Caller
from kafkalab.engine.coordinator.group.streams.groups import UNCHANGED
from kafkalab.engine.protocol.offsets_topic import InternalTopic

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse

FAILURES_REPORTED_MAX: Final = 3


def authorize(access: Access, request: StreamsGroupHeartbeatRequest) -> None:
    """Require Read on the group and Describe on the topics in the topology. Creating missing internal topics also requires Create
    permission.
    """
    access.require(AclOperation.READ, ResourceType.GROUP, request.group_id)
    for part in () if request.topology is None else request.topology.subtopologies:
        internal = [topic.name for topic in part.repartition_source_topics] + [topic.name for topic in part.state_changelog_topics]
        for name in (*part.source_topics, *part.repartition_sink_topics, *internal):
            access.require(AclOperation.DESCRIBE, ResourceType.TOPIC, name)


def handle(
    services: BrokerServices, ctx: RequestContext[StreamsGroupHeartbeatResponse.Body], request: StreamsGroupHeartbeatRequest
) -> None:
    """Pass the request to the group coordinator."""
    require_protocol(services, ctx, "streams", request.group_id)
    ctx.connection.stats.takes_part(request.group_id, request.member_id)
    services.group_coordinator.identify_member(request.group_id, request.member_id, ctx.connection.identity)
    caller = Caller(ctx.client_id, f"/{ctx.connection.client_host}", ctx.version)
    services.group_coordinator.streams_group_heartbeat(caller, request, partial(_create, services, ctx), ctx.respond)


def _create(services: BrokerServices, ctx: RequestContext, topics: Sequence[InternalTopic]) -> str:
    access = ctx.access
    if access is not None and not access.allows(AclOperation.CREATE, ResourceType.CLUSTER, audit=False):
        if refused := [topic.name for topic in topics if not access.allows(AclOperation.CREATE, ResourceType.TOPIC, topic.name)]:
            return f"Unauthorized to CREATE on topics {', '.join(refused)}."
    failures = [f"{name} ({cause})" for name, cause in services.topic_creation.create_for_streams(ctx, topics).items()]
    more = f" and {len(failures) - FAILURES_REPORTED_MAX} more" if len(failures) > FAILURES_REPORTED_MAX else ""
    return f"Creation failed: {', '.join(failures[:FAILURES_REPORTED_MAX])}{more}." if failures else ""


def error_response(
    request: StreamsGroupHeartbeatRequest, error: Errors, message: str | None, version: int
) -> StreamsGroupHeartbeatResponse.Body:
    """Build an error response."""
    return UNCHANGED | {"error_code": error, "error_message": message}
