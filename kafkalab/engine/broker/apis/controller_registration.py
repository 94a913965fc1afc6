"""ControllerRegistration, version 0: registers a controller's listeners and supported features (KIP-919)."""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.levels import CONTROLLERS_REGISTER_SINCE, metadata_version_of
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.protocol.metadata_records import BrokerEndpoint, FeatureRange, RegisterControllerRecord

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ControllerRegistrationRequest, ControllerRegistrationResponse

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(
    services: ControllerServices, ctx: RequestContext[ControllerRegistrationResponse.Body], request: ControllerRegistrationRequest
) -> None:
    """Register the controller, replacing any previous registration."""
    services.submit(ctx, request, _plan, error_response)


def _plan(controller: QuorumController, request: ControllerRegistrationRequest) -> Plan[ControllerRegistrationResponse.Body]:
    if metadata_version_of(controller.image) < CONTROLLERS_REGISTER_SINCE:
        raise ApiError(Errors.UNSUPPORTED_VERSION, "The current MetadataVersion is too old to support controller registrations.")
    if request.incarnation_id is None:
        raise ApiError(Errors.INVALID_REQUEST, "A registration needs an incarnation id")
    record = RegisterControllerRecord(
        controller_id=request.controller_id,
        incarnation_id=request.incarnation_id,
        zk_migration_ready=request.zk_migration_ready,
        end_points=tuple(
            BrokerEndpoint(name=listener.name, host=listener.host, port=listener.port, security_protocol=listener.security_protocol)
            for listener in request.listeners
        ),
        features=tuple(
            FeatureRange(
                name=feature.name,
                min_supported_version=feature.min_supported_version,
                max_supported_version=feature.max_supported_version,
            )
            for feature in sorted(request.features, key=lambda feature: feature.name)
        ),
    )
    return Plan(response={"throttle_time": 0, "error_code": 0, "error_message": None}, records=[record])


def error_response(
    request: ControllerRegistrationRequest, error: Errors, message: str | None, version: int
) -> ControllerRegistrationResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": int(error), "error_message": message}
