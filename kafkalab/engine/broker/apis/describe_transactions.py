"""DescribeTransactions, version 0: returns the transaction state for the given transactional ids (KIP-664)."""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import DescribeTransactionsRequest, DescribeTransactionsResponse


def authorize(access: Access, request: DescribeTransactionsRequest) -> None:
    """Require Describe on each transactional id. Topics that the client may not describe are omitted."""
    access.sift(request, "transactional_ids", AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID)

    def visible(state: DescribeTransactionsResponse.TransactionState.Body) -> DescribeTransactionsResponse.TransactionState.Body:
        return {**state, "topics": [topic for topic in state.get("topics", ()) if access.sees_topic(topic["topic"])]}

    access.amend(lambda body: {"transaction_states": [visible(state) for state in body["transaction_states"]]})


def handle(services: BrokerServices, ctx: RequestContext, request: DescribeTransactionsRequest) -> DescribeTransactionsResponse.Body:
    """Return a separate result for each transactional id."""
    return {"transaction_states": [services.transactions.describe(transactional_id) for transactional_id in request.transactional_ids]}


def error_response(
    request: DescribeTransactionsRequest, error: Errors, message: str | None, version: int
) -> DescribeTransactionsResponse.Body:
    """Build a response with the error set on each transactional id."""
    return {
        "transaction_states": [
            {"transactional_id": transactional_id, "error_code": error} for transactional_id in request.transactional_ids
        ]
    }
