"""LeaderAndIsr, version 7: the controller tells a broker the leaders and ISRs of its replicas.

Only on ZooKeeper. The rules are in :mod:`~kafkalab.engine.zk_broker.receiver`.
"""

from __future__ import annotations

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
    """A request of a former controller, or for another registration of this broker, is refused."""
    assert services.zookeeper is not None, "only a broker on ZooKeeper serves it"
    services.zookeeper.receiver.leader_and_isr(ctx, request)


def error_response(request: LeaderAndIsrRequest, error: Errors, message: str | None, version: int) -> LeaderAndIsrResponse.Body:
    """The response with an error."""
    return {"error_code": error}
