"""StopReplica, version 4: the controller tells a broker to stop replicas, or to delete them.

ZooKeeper mode only. The logic is in :mod:`~kafkalab.engine.zookeeper.broker.receiver`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import StopReplicaRequest, StopReplicaResponse

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(services: BrokerServices, ctx: RequestContext[StopReplicaResponse.Body], request: StopReplicaRequest) -> None:
    """Apply the controller's request. Reject it if the controller epoch is stale or the broker epoch does not match."""
    assert services.zookeeper is not None, "only a broker on ZooKeeper serves it"
    services.zookeeper.receiver.stop_replica(ctx, request)


def error_response(request: StopReplicaRequest, error: Errors, message: str | None, version: int) -> StopReplicaResponse.Body:
    """Build an error response."""
    return {"error_code": error}
