"""DescribeQuorum, versions 0 to 2: returns the metadata quorum's leader, voters and observers, with their log end offsets (KIP-595).

v1 adds each replica's last fetch time and last caught-up time (KIP-836). v2 adds error messages, log directories and voter addresses
(KIP-853).

The response is built in :mod:`~kafkalab.engine.raft.describe_quorum`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DescribeQuorumRequest, DescribeQuorumResponse

authorize = on_cluster(AclOperation.DESCRIBE)


def handle(services: ControllerServices, ctx: RequestContext, request: DescribeQuorumRequest) -> DescribeQuorumResponse.Body:
    """Delegate the request to the node's Raft implementation."""
    return services.raft.handle_describe_quorum(request)


def error_response(request: DescribeQuorumRequest, error: Errors, message: str | None, version: int) -> DescribeQuorumResponse.Body:
    """Build an error response."""
    return {"error_code": error, "error_message": message, "topics": []}
