"""InitProducerId, versions 0 to 5: returns a producer id and an epoch for an idempotent or transactional producer.

v1 sends the response before throttling the client. v2 is flexible. v3 adds the producer's previous id and epoch (KIP-360), which matter
only for transactional producers. As in Kafka, a non-transactional producer always receives a new id. v4 can return PRODUCER_FENCED. v5 can
return TRANSACTION_ABORTABLE (KIP-890).
"""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import BrokerServices
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.transaction import ProducerIdAndEpoch

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import InitProducerIdRequest, InitProducerIdResponse

NONE: Final = -1
"""The value that a new producer sends as its previous producer id and epoch."""
FENCED_FROM: Final = 4
"""The first API version that supports the PRODUCER_FENCED error."""


def authorize(access: Access, request: InitProducerIdRequest) -> None:
    """Require Write on the transactional id.

    A non-transactional producer needs Write on at least one topic, or IdempotentWrite on the cluster (KIP-679).
    """
    if request.transactional_id is not None:
        access.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactional_id)
    elif not access.allows_on_any(AclOperation.WRITE, ResourceType.TOPIC):
        access.require(AclOperation.IDEMPOTENT_WRITE, ResourceType.CLUSTER)


def handle(services: BrokerServices, ctx: RequestContext[InitProducerIdResponse.Body], request: InitProducerIdRequest) -> None:
    """Respond with the next id from this broker's producer id block, or delegate to the transaction coordinator."""
    if (request.producer_id == NONE) != (request.producer_epoch == NONE):
        raise ApiError(Errors.INVALID_REQUEST)

    def answer(error: Errors, producer: ProducerIdAndEpoch | None) -> None:
        if producer is None:
            ctx.respond(error_response(request, error, None, ctx.version))
        else:
            ctx.respond({"producer_id": producer.producer_id, "producer_epoch": producer.epoch})

    if request.transactional_id is not None:
        expected = None if request.producer_id == NONE else ProducerIdAndEpoch(request.producer_id, request.producer_epoch)
        services.transactions.init_producer(
            request.transactional_id, timeout_ms=request.transaction_timeout, expected=expected, answer=answer
        )
        return

    def on_id(producer_id: int | None) -> None:
        if producer_id is None:
            answer(Errors.COORDINATOR_LOAD_IN_PROGRESS, None)
        else:
            answer(Errors.NONE, ProducerIdAndEpoch(producer_id, 0))

    services.producer_ids.next(on_id)


def error_response(request: InitProducerIdRequest, error: Errors, message: str | None, version: int) -> InitProducerIdResponse.Body:
    """Build an error response."""
    if version < FENCED_FROM and error is Errors.PRODUCER_FENCED:
        error = Errors.INVALID_PRODUCER_EPOCH
    return {"error_code": error, "producer_id": -1, "producer_epoch": -1}
