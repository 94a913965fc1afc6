"""SaslAuthenticate, versions 0 to 2: exchanges the tokens of a SASL authentication.

v1 adds the session's lifetime (KIP-368), v2 is flexible. The login is in :mod:`~kafkalab.engine.broker.sasl_gate`. A request
gets here only after it or on a listener without SASL, and Kafka rejects both with the same message.
"""

from __future__ import annotations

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
    """The response with an error."""
    return {"error_code": error, "error_message": message, "auth_bytes": b"", "session_lifetime": 0}
