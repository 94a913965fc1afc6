"""FetchSnapshot, versions 0 and 1: returns a chunk of a metadata snapshot from the quorum leader (KIP-630).

v1 adds the leader's address to the response, and the follower's log directory to the request (KIP-853).

The logic is in :mod:`~kafkalab.engine.raft.snapshot_server`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchSnapshotRequest, FetchSnapshotResponse

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(services: ControllerServices, ctx: RequestContext, request: FetchSnapshotRequest) -> FetchSnapshotResponse.Body:
    """Delegate the request to the node's Raft implementation."""
    return services.raft.handle_fetch_snapshot(request)


def error_response(request: FetchSnapshotRequest, error: Errors, message: str | None, version: int) -> FetchSnapshotResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": error, "topics": []}
