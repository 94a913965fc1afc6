"""PushTelemetry, version 0: receives client metrics for display in the UI (KIP-714).

The logic is in :mod:`~kafkalab.engine.broker.client_metrics`.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import anyone
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import PushTelemetryRequest, PushTelemetryResponse

authorize = anyone


def handle(services: BrokerServices, ctx: RequestContext, request: PushTelemetryRequest) -> PushTelemetryResponse.Body:
    """Store the pushed metrics."""
    services.client_metrics.push(ctx, request)
    return {"error_code": Errors.NONE}


def error_response(request: PushTelemetryRequest, error: Errors, message: str | None, version: int) -> PushTelemetryResponse.Body:
    """Build an error response."""
    return {"error_code": error}
