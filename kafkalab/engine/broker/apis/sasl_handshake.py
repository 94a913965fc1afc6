"""SaslHandshake, versions 0 and 1: starts SASL authentication with the mechanism that the client requests.

With v1, the tokens follow in SaslAuthenticate requests (KIP-152). Valid handshakes are handled in :mod:`~kafkalab.engine.broker.sasl_gate`,
so this handler rejects every request. It is reached only on a non-SASL listener, or if a client tries to re-authenticate a session that
never expires.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import anyone
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import Services
from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import SaslHandshakeRequest, SaslHandshakeResponse

authorize = anyone


def handle(services: Services, ctx: RequestContext, request: SaslHandshakeRequest) -> SaslHandshakeResponse.Body:
    """Reject the request."""
    return error_response(request, Errors.ILLEGAL_SASL_STATE, None, ctx.version)


def error_response(request: SaslHandshakeRequest, error: Errors, message: str | None, version: int) -> SaslHandshakeResponse.Body:
    """Build an error response with an empty list of enabled mechanisms."""
    return {"error_code": error, "mechanisms": ()}
