"""EndTxn, versions 0 to 5: commits or aborts a transaction.

v1 sends the response before throttling the client. v2 can return PRODUCER_FENCED. v3 is flexible. v4 can return TRANSACTION_ABORTABLE. v5
is used with transaction version 2, which bumps the producer epoch after every transaction. The v5 response contains the producer id and
epoch for the next transaction (KIP-890).
"""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.transaction import ProducerIdAndEpoch

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import EndTxnRequest, EndTxnResponse

FENCED_FROM: Final = 2
"""The first API version that supports the PRODUCER_FENCED error."""
EPOCH_BUMP_FROM: Final = 5


def authorize(access: Access, request: EndTxnRequest) -> None:
    """Require Write on the transactional id."""
    access.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactional_id)


def handle(services: BrokerServices, ctx: RequestContext[EndTxnResponse.Body], request: EndTxnRequest) -> None:
    """Respond once the decision to commit or abort is final. The transaction markers are written later."""

    def answer(error: Errors, producer: ProducerIdAndEpoch | None) -> None:
        if producer is None:
            ctx.respond(error_response(request, error, None, ctx.version))
        else:
            ctx.respond({"error_code": error, "producer_id": producer.producer_id, "producer_epoch": producer.epoch})

    services.transactions.end_transaction(
        request.transactional_id,
        ProducerIdAndEpoch(request.producer_id, request.producer_epoch),
        is_commit=request.committed,
        version=2 if ctx.version >= EPOCH_BUMP_FROM else 0,
        answer=answer,
    )


def error_response(request: EndTxnRequest, error: Errors, message: str | None, version: int) -> EndTxnResponse.Body:
    """Build an error response."""
    return {"error_code": Errors.INVALID_PRODUCER_EPOCH if version < FENCED_FROM and error is Errors.PRODUCER_FENCED else error}
