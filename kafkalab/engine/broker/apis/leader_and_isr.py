"""LeaderAndIsr, version 7: the controller notifies a broker of the leader and ISR for each partition hosted on that broker.

ZooKeeper mode only. The logic is in :mod:`~kafkalab.engine.zookeeper.broker.receiver`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import LeaderAndIsrRequest, LeaderAndIsrResponse

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(services: BrokerServices, ctx: RequestContext[LeaderAndIsrResponse.Body], request: LeaderAndIsrRequest) -> None:
    """Apply the controller's request. Reject it if the controller epoch is stale or the broker epoch does not match."""
    assert services.zookeeper is not None, "only a broker on ZooKeeper serves it"
    services.zookeeper.receiver.leader_and_isr(ctx, request)


def error_response(request: LeaderAndIsrRequest, error: Errors, message: str | None, version: int) -> LeaderAndIsrResponse.Body:
    """Build an error response."""
    return {"error_code": error}
