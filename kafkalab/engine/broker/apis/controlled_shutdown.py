"""ControlledShutdown, version 3: a stopping broker asks the controller to move partition leadership to other brokers.

ZooKeeper mode only. The logic is in :mod:`~kafkalab.engine.zookeeper.broker.election`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ControlledShutdownRequest, ControlledShutdownResponse

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(services: BrokerServices, ctx: RequestContext[ControlledShutdownResponse.Body], request: ControlledShutdownRequest) -> None:
    """Respond once the other brokers have been notified of the new leaders."""
    assert services.zookeeper is not None, "only a broker on ZooKeeper serves it"
    services.zookeeper.controlled_shutdown(ctx, request)


def error_response(request: ControlledShutdownRequest, error: Errors, message: str | None, version: int) -> ControlledShutdownResponse.Body:
    """Build an error response."""
    return {"error_code": error}
