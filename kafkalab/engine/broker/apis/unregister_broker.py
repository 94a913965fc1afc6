"""UnregisterBroker, version 0: removes the registration of a decommissioned broker."""

from typing import TYPE_CHECKING

from kafkalab.common.texts import translatable
from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.protocol.metadata_records import UnregisterBrokerRecord

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import UnregisterBrokerRequest, UnregisterBrokerResponse

authorize = on_cluster(AclOperation.ALTER)


def handle(services: ControllerServices, ctx: RequestContext[UnregisterBrokerResponse.Body], request: UnregisterBrokerRequest) -> None:
    """Unregister the broker without checking whether it is still running."""
    services.submit(ctx, request, _plan, error_response)


def _plan(controller: QuorumController, request: UnregisterBrokerRequest) -> Plan[UnregisterBrokerResponse.Body]:
    broker = controller.image.brokers.get(request.broker_id)
    if broker is None:
        raise ApiError(Errors.BROKER_ID_NOT_REGISTERED, f"Broker ID {request.broker_id} is not currently registered")
    record = UnregisterBrokerRecord(broker_id=broker.broker_id, broker_epoch=broker.broker_epoch)
    return Plan(
        response={"throttle_time": 0, "error_code": 0, "error_message": None},
        records=[*controller.elections.without(broker.broker_id), record],
        cause=translatable("broker {broker_id} was unregistered").format(broker_id=broker.broker_id),
    )


def error_response(request: UnregisterBrokerRequest, error: Errors, message: str | None, version: int) -> UnregisterBrokerResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": int(error), "error_message": message}
