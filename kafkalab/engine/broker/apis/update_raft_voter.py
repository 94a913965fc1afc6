"""UpdateRaftVoter, version 0: a voter reports its current listeners and supported versions of kraft.version (KIP-853).

The logic is in :mod:`~kafkalab.engine.raft.voter_changes`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import UpdateRaftVoterRequest, UpdateRaftVoterResponse

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(services: ControllerServices, ctx: RequestContext, request: UpdateRaftVoterRequest) -> UpdateRaftVoterResponse.Body:
    """Update the voter. The quorum leader responds as soon as it has written the change."""
    return services.raft.handle_update_voter(request)


def error_response(request: UpdateRaftVoterRequest, error: Errors, message: str | None, version: int) -> UpdateRaftVoterResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": error, "current_leader": {"leader_id": -1, "leader_epoch": -1, "host": "", "port": 0}}
