"""DescribeCluster, versions 0 to 2: returns the cluster's id and its brokers or controllers.

v1 lets the client specify the endpoint type (KIP-919). v2 can include fenced brokers (KIP-1073).
"""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import anyone, on_cluster
from kafkalab.engine.broker.authorized_operations import NOT_ASKED, cluster_operations
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices, Services
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.controller.levels import CONTROLLERS_REGISTER_SINCE, metadata_version_of

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DescribeClusterRequest, DescribeClusterResponse

BROKERS: Final = 1
CONTROLLERS: Final = 2
_KINDS: Final = {BROKERS: "BROKER", CONTROLLERS: "CONTROLLER"}

authorize = anyone
authorize_on_controller = on_cluster(AclOperation.ALTER)


def handle(services: Services, ctx: RequestContext, request: DescribeClusterRequest) -> DescribeClusterResponse.Body:
    """Describe the cluster. A broker responds with the list of brokers, and a controller responds with the list of controllers."""
    own = CONTROLLERS if isinstance(services, ControllerServices) else BROKERS
    asked = request.endpoint_type
    if asked not in _KINDS:
        return error_response(request, Errors.UNSUPPORTED_ENDPOINT_TYPE, f"Unsupported endpoint type {asked}", ctx.version)
    if asked != own:
        message = f"The request was sent to an endpoint of type {_KINDS[own]}, but we wanted an endpoint of type {_KINDS[asked]}"
        return error_response(request, Errors.MISMATCHED_ENDPOINT_TYPE, message, ctx.version)
    if own == CONTROLLERS:
        if metadata_version_of(services.image) < CONTROLLERS_REGISTER_SINCE:
            message = "Direct-to-controller communication is not supported with the current MetadataVersion."
            return error_response(request, Errors.UNSUPPORTED_VERSION, message, ctx.version)
        nodes: list[DescribeClusterResponse.Broker.Body] = [
            {"broker_id": node_id, "host": address[0], "port": address[1]}
            for node_id, controller in sorted(services.image.controllers.items())
            if (address := ctx.connection.address_of(node_id, controller.listeners))
        ]
        assert isinstance(services, ControllerServices)
        controller_id = services.raft.leader_id
    else:
        nodes = [
            {
                "broker_id": broker.broker_id,
                "host": address[0],
                "port": address[1],
                "rack": broker.rack,
                "is_fenced": broker.fenced,
            }
            for _, broker in sorted(services.image.brokers.items())
            if (address := ctx.connection.address_of(broker.broker_id, broker.listeners))
            and (request.include_fenced_brokers or not broker.fenced)
        ]
        assert not isinstance(services, ControllerServices)
        alive = [broker.broker_id for broker in services.image.alive_brokers()]
        controller_id = services.controller_for_clients(alive)
    return {
        "endpoint_type": own,
        "cluster_id": services.cluster_id,
        "controller_id": controller_id,
        "brokers": nodes,
        "cluster_authorized_operations": cluster_operations(ctx) if request.include_cluster_authorized_operations else NOT_ASKED,
    }


def error_response(request: DescribeClusterRequest, error: Errors, message: str | None, version: int) -> DescribeClusterResponse.Body:
    """Build an error response."""
    return {
        "error_code": error,
        "error_message": message,
        # Kafka returns the default endpoint type in error responses, even on controllers.
        "endpoint_type": BROKERS,
        "cluster_id": "",
        "controller_id": -1,
        "brokers": [],
        "cluster_authorized_operations": NOT_ASKED,
    }
