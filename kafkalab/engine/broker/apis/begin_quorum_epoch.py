"""BeginQuorumEpoch, versions 0 and 1: a new leader of the metadata quorum announces its epoch to the voters (KIP-595).

v1 is flexible and adds the leader's address (KIP-853).

The logic is in :mod:`~kafkalab.engine.raft.election_requests`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import BeginQuorumEpochRequest, BeginQuorumEpochResponse

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(services: ControllerServices, ctx: RequestContext, request: BeginQuorumEpochRequest) -> BeginQuorumEpochResponse.Body:
    """Delegate the request to the node's Raft implementation."""
    return services.raft.handle_begin_quorum_epoch(request)


def error_response(request: BeginQuorumEpochRequest, error: Errors, message: str | None, version: int) -> BeginQuorumEpochResponse.Body:
    """Build an error response."""
    return {"error_code": error, "topics": []}
