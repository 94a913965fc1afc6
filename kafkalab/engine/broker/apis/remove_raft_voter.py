"""RemoveRaftVoter, version 0: removes a voter from the metadata quorum, which turns it into an observer (KIP-853).

Brokers forward the request to the active controller. The logic is in :mod:`~kafkalab.engine.raft.voter_changes`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import RemoveRaftVoterRequest, RemoveRaftVoterResponse

authorize = on_cluster(AclOperation.ALTER)


def handle(services: ControllerServices, ctx: RequestContext[RemoveRaftVoterResponse.Body], request: RemoveRaftVoterRequest) -> None:
    """Pass the voter change to the quorum leader, which responds once the change is committed."""
    services.raft.handle_remove_voter(request, ctx.respond)


def error_response(request: RemoveRaftVoterRequest, error: Errors, message: str | None, version: int) -> RemoveRaftVoterResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": error, "error_message": message}
