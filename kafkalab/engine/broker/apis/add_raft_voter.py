"""AddRaftVoter, versions 0 and 1: promotes an observer of the metadata quorum to a voter (KIP-853).

With v1, the client can ask for a response as soon as the leader has written the change, without waiting for the commit (KIP-1186). Brokers
forward the request to the active controller.

The logic is in :mod:`~kafkalab.engine.raft.voter_changes`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AddRaftVoterRequest, AddRaftVoterResponse

authorize = on_cluster(AclOperation.ALTER)


def handle(services: ControllerServices, ctx: RequestContext[AddRaftVoterResponse.Body], request: AddRaftVoterRequest) -> None:
    """Pass the voter change to the quorum leader, which responds once the change is committed."""
    services.raft.handle_add_voter(request, ctx.respond)


def error_response(request: AddRaftVoterRequest, error: Errors, message: str | None, version: int) -> AddRaftVoterResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": error, "error_message": message}
