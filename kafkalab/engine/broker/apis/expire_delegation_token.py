"""ExpireDelegationToken, versions 1 and 2: makes a token expire sooner, or immediately. v2 is flexible."""

from typing import TYPE_CHECKING

from kafkalab.engine.broker import delegation_tokens as tokens
from kafkalab.engine.broker.access import anyone
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import Services
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.protocol.metadata_records import RemoveDelegationTokenRecord

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import ExpireDelegationTokenRequest, ExpireDelegationTokenResponse

authorize = anyone


def handle(services: Services, ctx: RequestContext, request: ExpireDelegationTokenRequest) -> None:
    """Change a token's expiry time. A negative period removes the token.

    Sessions that have already authenticated with the token are not affected. They remain valid until the token would otherwise have
    expired.
    """

    def plan(controller: QuorumController, request: ExpireDelegationTokenRequest) -> Plan[ExpireDelegationTokenResponse.Body]:
        token, now_ms = tokens.own_token(services, ctx.principal, bytes(request.hmac)), services.clock.wall_ms()
        if request.expiry_time_period >= 0:
            return tokens.plan_expiry(token, now_ms, request.expiry_time_period)
        return Plan(
            response={"error_code": Errors.NONE, "expiry_timestamp": now_ms}, records=[RemoveDelegationTokenRecord(token_id=token.token_id)]
        )

    tokens.check(services, ctx)
    tokens.change(services, ctx, {"hmac": request.hmac, "expiry_time_period": request.expiry_time_period}, plan, error_response)


def error_response(
    request: ExpireDelegationTokenRequest, error: Errors, message: str | None, version: int
) -> ExpireDelegationTokenResponse.Body:
    """Build an error response."""
    return {"error_code": error, "expiry_timestamp": -1}
