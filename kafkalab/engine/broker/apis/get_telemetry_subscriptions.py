"""GetTelemetrySubscriptions, version 0: tells a client which metrics to push, and how often (KIP-714).

Subscriptions are config resources of type CLIENT_METRICS. A client that matches no subscription receives an empty metrics list.

The logic is in :mod:`~kafkalab.engine.broker.client_metrics`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import anyone
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import GetTelemetrySubscriptionsRequest, GetTelemetrySubscriptionsResponse

authorize = anyone


def handle(
    services: BrokerServices, ctx: RequestContext, request: GetTelemetrySubscriptionsRequest
) -> GetTelemetrySubscriptionsResponse.Body:
    """Return the client's subscription."""
    return services.client_metrics.subscribe(ctx, request.client_instance_id)


def error_response(
    request: GetTelemetrySubscriptionsRequest, error: Errors, message: str | None, version: int
) -> GetTelemetrySubscriptionsResponse.Body:
    """Build an error response."""
    return {"error_code": error}
