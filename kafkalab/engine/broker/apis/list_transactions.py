"""ListTransactions, versions 0 to 2: returns the transactional ids that this broker coordinates (KIP-664).

v1 can filter by transaction duration (KIP-994). v2 can filter transactional ids with a regular expression (KIP-1152).
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import ListTransactionsRequest, ListTransactionsResponse


def authorize(access: Access, request: ListTransactionsRequest) -> None:
    """List only the transactional ids that the client may describe."""
    access.keep(
        "transaction_states",
        lambda state: access.allows(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, state["transactional_id"], audit=False),
    )


def handle(services: BrokerServices, ctx: RequestContext, request: ListTransactionsRequest) -> ListTransactionsResponse.Body:
    """Return the transactional ids that match all filters."""
    return services.transactions.list_transactions(
        states=request.state_filters,
        producer_ids=frozenset(request.producer_id_filters),
        longer_than_ms=request.duration_filter,
        name_pattern=request.transactional_id_pattern,
    )


def error_response(request: ListTransactionsRequest, error: Errors, message: str | None, version: int) -> ListTransactionsResponse.Body:
    """Build an error response."""
    return {"error_code": error, "transaction_states": ()}
