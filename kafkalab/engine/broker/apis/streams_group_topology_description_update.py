"""StreamsGroupTopologyDescriptionUpdate, version 0: lets a member send its full topology description when the coordinator asks for it
(KIP-1331).

Apache Kafka needs a plugin to store these descriptions. KafkaLab's group coordinator keeps them in memory.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_group
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.group_protocols import require_protocol
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import StreamsGroupTopologyDescriptionUpdateRequest as Request
    from kafkalab.engine.protocol.messages import StreamsGroupTopologyDescriptionUpdateResponse as Response

authorize = on_group(AclOperation.READ)


def handle(services: BrokerServices, ctx: RequestContext, request: Request) -> Response.Body:
    """Pass the request to the group coordinator."""
    require_protocol(services, ctx, "streams", request.group_id)
    services.group_coordinator.store_topology_description(request)
    return {"error_code": Errors.NONE}


def error_response(request: Request, error: Errors, message: str | None, version: int) -> Response.Body:
    """Build an error response."""
    return {"error_code": error, "error_message": message}
