"""AddOffsetsToTxn, versions 0 to 4: adds the ``__consumer_offsets`` partition for a group to a transaction.

v1 sends the response before throttling the client. v2 can return PRODUCER_FENCED. v3 is flexible. v4 can return TRANSACTION_ABORTABLE.
Clients with transaction version 2 do not send this request, because the group's coordinator adds the partition (KIP-890).
"""

from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC, TopicPartition
from kafkalab.engine.coordinator.transaction import AddedPartitions, ProducerIdAndEpoch

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import AddOffsetsToTxnRequest, AddOffsetsToTxnResponse

FENCED_FROM: Final = 2
"""The first API version that supports the PRODUCER_FENCED error."""


def authorize(access: Access, request: AddOffsetsToTxnRequest) -> None:
    """Require Write on the transactional id and Read on the group."""
    access.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactional_id)
    access.require(AclOperation.READ, ResourceType.GROUP, request.group_id)


def handle(services: BrokerServices, ctx: RequestContext[AddOffsetsToTxnResponse.Body], request: AddOffsetsToTxnRequest) -> None:
    """Respond once the change is committed to the transaction log."""
    partition = TopicPartition(OFFSETS_TOPIC, services.group_coordinator.partition_for(request.group_id))

    def answer(error: Errors) -> None:
        ctx.respond(error_response(request, error, None, ctx.version))

    producer = ProducerIdAndEpoch(request.producer_id, request.producer_epoch)
    services.transactions.add_partitions(request.transactional_id, AddedPartitions(producer, frozenset({partition}), 0, answer))


def error_response(request: AddOffsetsToTxnRequest, error: Errors, message: str | None, version: int) -> AddOffsetsToTxnResponse.Body:
    """Build an error response."""
    return {"error_code": Errors.INVALID_PRODUCER_EPOCH if version < FENCED_FROM and error is Errors.PRODUCER_FENCED else error}
