"""CreateDelegationToken, versions 1 to 3: creates a token that lets other clients act on behalf of a user.

v2 is flexible. v3 can create a token for another user (KIP-373).
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker import delegation_tokens as tokens
from kafkalab.engine.broker.access import in_handler
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import Services
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import random_uuid, uuid_to_text
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import Plan
from kafkalab.engine.protocol.metadata_records import DelegationTokenRecord
from kafkalab.engine.security.accounts import token_hmac
from kafkalab.engine.security.principal import ANONYMOUS, USER, Principal

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import CreateDelegationTokenRequest, CreateDelegationTokenResponse

authorize = in_handler


def handle(services: Services, ctx: RequestContext, request: CreateDelegationTokenRequest) -> CreateDelegationTokenResponse.Body | None:
    """Create a delegation token. Brokers and controllers validate the request in the same way. The response names the token's owner even if
    the request fails.
    """
    requester = ctx.principal
    owner = Principal(request.owner_principal_type or "", request.owner_principal_name) if request.owner_principal_name else requester
    renewers = tokens.principals_in(request.renewers)

    def plan(controller: QuorumController, request: CreateDelegationTokenRequest) -> Plan[CreateDelegationTokenResponse.Body]:
        now_ms = services.clock.wall_ms()
        end_ms = min(tokens.TIMESTAMP_MAX, now_ms + tokens.limited_ms(services, request.max_lifetime, "delegation.token.max.lifetime.ms"))
        token = DelegationTokenRecord(
            owner=str(owner),
            requester=str(requester),
            renewers=tuple(map(str, renewers)),
            issue_timestamp=now_ms,
            max_timestamp=end_ms,
            expiration_timestamp=min(end_ms, now_ms + services.config.get_int(tokens.RENEW_PERIOD)),
            token_id=uuid_to_text(random_uuid(controller.rng)),
        )
        fields = tokens.token_fields(token, token_hmac(services.config, token.token_id))
        return Plan(response={"error_code": Errors.NONE, "throttle_time": 0, **fields}, records=[token])

    try:
        tokens.check(services, ctx)
        _check_principals(ctx, owner, renewers)
    except ApiError as refusal:
        return _refusal(refusal.error, owner, requester)
    body: CreateDelegationTokenRequest.Body = {
        "owner_principal_type": owner.type,
        "owner_principal_name": owner.name,
        "renewers": [tokens.principal_fields(renewer) for renewer in renewers],
        "max_lifetime": request.max_lifetime,
    }
    tokens.change(services, ctx, body, plan, error_response)
    return None


def _check_principals(ctx: RequestContext, owner: Principal, renewers: list[Principal]) -> None:
    if (
        owner != ctx.principal
        and ctx.access is not None
        and not ctx.access.allows(AclOperation.CREATE_TOKENS, ResourceType.USER, str(owner))
    ):
        raise ApiError(Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED)
    # The owner and the renewers must be User principals, because a client that logs in with the token always becomes User:<owner name>.
    # With any other principal type, the client's identity would differ from the principal that the ACLs were checked against.
    if any(principal.type != USER for principal in (owner, *renewers)):
        raise ApiError(Errors.INVALID_PRINCIPAL_TYPE)
    if any(len(str(principal).encode()) > tokens.PRINCIPAL_BYTES_MAX for principal in (owner, ctx.principal, *renewers)):
        raise ApiError(Errors.INVALID_REQUEST)


def error_response(
    request: CreateDelegationTokenRequest, error: Errors, message: str | None, version: int
) -> CreateDelegationTokenResponse.Body:
    """Build an error response."""
    return _refusal(error, ANONYMOUS, ANONYMOUS)


def _refusal(error: Errors, owner: Principal, requester: Principal) -> CreateDelegationTokenResponse.Body:
    none = DelegationTokenRecord(
        owner=str(owner), requester=str(requester), issue_timestamp=-1, max_timestamp=-1, expiration_timestamp=-1, token_id=""
    )
    return {"error_code": error, "throttle_time": 0, **tokens.token_fields(none, b"")}
