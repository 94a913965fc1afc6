"""EndQuorumEpoch, versions 0 and 1: the leader of the metadata quorum resigns and proposes successors (KIP-595).

v1 is flexible and adds the successors' log directories (KIP-853).

The logic is in :mod:`~kafkalab.engine.raft.election_requests`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import EndQuorumEpochRequest, EndQuorumEpochResponse

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(services: ControllerServices, ctx: RequestContext, request: EndQuorumEpochRequest) -> EndQuorumEpochResponse.Body:
    """Delegate the request to the node's Raft implementation."""
    return services.raft.handle_end_quorum_epoch(request)


def error_response(request: EndQuorumEpochRequest, error: Errors, message: str | None, version: int) -> EndQuorumEpochResponse.Body:
    """Build an error response."""
    return {"error_code": error, "topics": []}
