"""SaslAuthenticate, versions 0 to 2: exchanges SASL authentication tokens.

v1 adds the session lifetime (KIP-368), v2 is flexible. Authentication is handled in :mod:`~kafkalab.engine.broker.sasl_gate`. A request
reaches this handler only after authentication or on a non-SASL listener. Kafka rejects both cases with the same message.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import anyone
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import Services
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import SaslAuthenticateRequest, SaslAuthenticateResponse

authorize = anyone


def handle(services: Services, ctx: RequestContext, request: SaslAuthenticateRequest) -> SaslAuthenticateResponse.Body:
    """Reject the request."""
    return error_response(
        request, Errors.ILLEGAL_SASL_STATE, "SaslAuthenticate request received after successful authentication", ctx.version
    )


def error_response(
    request: SaslAuthenticateRequest | None, error: Errors, message: str | None, version: int
) -> SaslAuthenticateResponse.Body:
    """Build an error response."""
    return {"error_code": error, "error_message": message, "auth_bytes": b"", "session_lifetime": 0}
