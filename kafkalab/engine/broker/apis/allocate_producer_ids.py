"""AllocateProducerIds, version 0: assigns a block of 1,000 producer ids to a broker (KIP-730)."""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.brokers import check_broker_epoch
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.protocol.metadata_records import ProducerIdsRecord

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AllocateProducerIdsRequest, AllocateProducerIdsResponse

PRODUCER_ID_BLOCK_LENGTH: Final = 1_000
_PRODUCER_ID_MAX: Final = 2**63 - 1

authorize = on_cluster(AclOperation.CLUSTER_ACTION)


def handle(
    services: ControllerServices, ctx: RequestContext[AllocateProducerIdsResponse.Body], request: AllocateProducerIdsRequest
) -> None:
    """Allocate a block of producer ids that no other broker will receive."""
    services.submit(ctx, request, _plan, error_response)


def _plan(controller: QuorumController, request: AllocateProducerIdsRequest) -> Plan[AllocateProducerIdsResponse.Body]:
    check_broker_epoch(controller.image, request.broker_id, request.broker_epoch)
    start = controller.image.next_producer_id
    if start > _PRODUCER_ID_MAX - PRODUCER_ID_BLOCK_LENGTH:
        raise ApiError(Errors.UNKNOWN_SERVER_ERROR, f"Exhausted all producerIds as the next block's end producerId is {start}")
    record = ProducerIdsRecord(
        broker_id=request.broker_id, broker_epoch=request.broker_epoch, next_producer_id=start + PRODUCER_ID_BLOCK_LENGTH
    )
    return Plan(
        response={"throttle_time": 0, "error_code": 0, "producer_id_start": start, "producer_id_len": PRODUCER_ID_BLOCK_LENGTH},
        records=[record],
    )


def error_response(
    request: AllocateProducerIdsRequest, error: Errors, message: str | None, version: int
) -> AllocateProducerIdsResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": int(error), "producer_id_start": -1, "producer_id_len": 0}
