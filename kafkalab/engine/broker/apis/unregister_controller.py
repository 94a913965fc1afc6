"""UnregisterController, version 0: removes the registration of a decommissioned controller (KIP-1312).

A controller that is still running will register again.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.levels import CONTROLLERS_UNREGISTER_SINCE, metadata_version_of
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.protocol.metadata_records import UnregisterControllerRecord

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import UnregisterControllerRequest, UnregisterControllerResponse

authorize = on_cluster(AclOperation.ALTER)


def handle(
    services: ControllerServices, ctx: RequestContext[UnregisterControllerResponse.Body], request: UnregisterControllerRequest
) -> None:
    """Unregister the controller without checking whether it is still a voter."""
    services.submit(ctx, request, _plan, error_response)


def _plan(controller: QuorumController, request: UnregisterControllerRequest) -> Plan[UnregisterControllerResponse.Body]:
    if request.controller_id == controller.node_id:
        raise ApiError(Errors.INVALID_REQUEST, "Controller cannot unregister itself while it is active.")
    if metadata_version_of(controller.image) < CONTROLLERS_UNREGISTER_SINCE:
        raise ApiError(Errors.UNSUPPORTED_VERSION, "The current MetadataVersion is too old to support controller unregistration.")
    if request.controller_id not in controller.image.controllers:
        raise ApiError(Errors.CONTROLLER_ID_NOT_REGISTERED, f"Controller ID {request.controller_id} is not currently registered.")
    record = UnregisterControllerRecord(controller_id=request.controller_id)
    return Plan(response={"throttle_time": 0, "error_code": 0, "error_message": None}, records=[record])


def error_response(
    request: UnregisterControllerRequest, error: Errors, message: str | None, version: int
) -> UnregisterControllerResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": int(error), "error_message": message}
