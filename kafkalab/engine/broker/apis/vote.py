"""Vote, versions 0 to 2: a candidate requests a vote in a metadata quorum leader election (KIP-595).

v1 adds the voters' log directories (KIP-853), and v2 adds pre-votes (KIP-996).

The logic is in :mod:`~kafkalab.engine.raft.election_requests`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import VoteRequest, VoteResponse

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(services: ControllerServices, ctx: RequestContext, request: VoteRequest) -> VoteResponse.Body:
    """Delegate the request to the node's Raft implementation."""
    return services.raft.handle_vote(request)


def error_response(request: VoteRequest, error: Errors, message: str | None, version: int) -> VoteResponse.Body:
    """Build an error response."""
    return {"error_code": error, "topics": []}
