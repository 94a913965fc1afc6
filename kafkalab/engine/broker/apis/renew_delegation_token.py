"""RenewDelegationToken, versions 1 and 2: extends a token's expiry time. v2 is flexible."""

from typing import TYPE_CHECKING

from kafkalab.engine.broker import delegation_tokens as tokens
from kafkalab.engine.broker.access import anyone
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import Services
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Plan

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import RenewDelegationTokenRequest, RenewDelegationTokenResponse

authorize = anyone


def handle(services: Services, ctx: RequestContext, request: RenewDelegationTokenRequest) -> None:
    """Renew a token, up to its maximum lifetime. Only the token's owner and renewers may do so."""

    def plan(controller: QuorumController, request: RenewDelegationTokenRequest) -> Plan[RenewDelegationTokenResponse.Body]:
        token = tokens.own_token(services, ctx.principal, bytes(request.hmac))
        return tokens.plan_expiry(token, services.clock.wall_ms(), tokens.limited_ms(services, request.renew_period, tokens.RENEW_PERIOD))

    tokens.check(services, ctx)
    tokens.change(services, ctx, {"hmac": request.hmac, "renew_period": request.renew_period}, plan, error_response)


def error_response(
    request: RenewDelegationTokenRequest, error: Errors, message: str | None, version: int
) -> RenewDelegationTokenResponse.Body:
    """Build an error response."""
    return {"error_code": error, "expiry_timestamp": -1}
