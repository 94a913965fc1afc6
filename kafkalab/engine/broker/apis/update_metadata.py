"""UpdateMetadata, version 8: the controller sends a broker the list of live brokers and the partition states of all topics.

ZooKeeper mode only. The logic is in :mod:`~kafkalab.engine.zookeeper.broker.receiver`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import UpdateMetadataRequest, UpdateMetadataResponse

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(services: BrokerServices, ctx: RequestContext[UpdateMetadataResponse.Body], request: UpdateMetadataRequest) -> None:
    """Apply the controller's request. Reject it if the controller epoch is stale or the broker epoch does not match."""
    assert services.zookeeper is not None, "only a broker on ZooKeeper serves it"
    services.zookeeper.receiver.update_metadata(ctx, request)


def error_response(request: UpdateMetadataRequest, error: Errors, message: str | None, version: int) -> UpdateMetadataResponse.Body:
    """Build an error response."""
    return {"error_code": error}
