"""Helpers shared by the delegation token APIs (KIP-48).

A broker checks the client's connection and forwards changes to the active controller. Tokens are stored as metadata records; clients
authenticate with them over SCRAM (:mod:`~kafkalab.engine.security.accounts`).
"""

import hmac
from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final, TypedDict

from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices, Services
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.levels import metadata_version_of
from kafkalab.engine.controller.operation import Body, Plan
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.messages import BodyT
from kafkalab.engine.protocol.metadata_records import DelegationTokenRecord
from kafkalab.engine.security.accounts import TOKEN_SECRET, token_hmac
from kafkalab.engine.security.principal import ANONYMOUS, Principal

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import CreateDelegationTokenRequest, DescribeDelegationTokenRequest, RenewDelegationTokenResponse

TOKENS_SINCE: Final = 14
"""The first metadata.version that supports delegation tokens (3.6-IV2)."""
TIMESTAMP_MAX: Final = 2**63 - 1
PRINCIPAL_BYTES_MAX: Final = 32_767
"""The maximum length of a principal, which must fit in a string field of a metadata record."""
RENEW_PERIOD: Final = "delegation.token.expiry.time.ms"


def check(services: Services, ctx: RequestContext) -> None:
    """Check that the client may manage delegation tokens. The client must be authenticated, and must not have used a delegation token to
    log in.

    :raises ApiError: if the client may not manage tokens, or if delegation tokens are disabled.
    """
    is_known = ctx.is_forwarded or ctx.connection.security_protocol.has_sasl or ctx.principal != ANONYMOUS
    if not is_known or ctx.principal.token_authenticated:
        raise ApiError(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED)
    if not services.config.get_string(TOKEN_SECRET):
        raise ApiError(Errors.DELEGATION_TOKEN_AUTH_DISABLED)
    if metadata_version_of(services.image) < TOKENS_SINCE:
        raise ApiError(Errors.UNSUPPORTED_VERSION)


def change(
    services: Services,
    ctx: RequestContext[BodyT],
    body: Body,
    plan: Callable[[QuorumController, Any], Plan[BodyT]],
    error_response: Callable[[Any, Errors, str | None, int], BodyT],
) -> None:
    """Submit a token change. A broker forwards ``body`` to the active controller, and a controller queues ``plan`` for execution."""
    if isinstance(services, ControllerServices):
        services.submit(ctx, ctx.request, plan, error_response)
        return
    frame = b"".join(codec.encode_request(ctx.api_key, ctx.version, ctx.correlation_id, ctx.client_id, body))[4:]
    services.controller_channel.forward(
        ctx, frame, refuse=lambda error, message: ctx.respond(error_response(ctx.request, error, message, ctx.version))
    )


def own_token(services: Services, principal: Principal, secret: bytes) -> DelegationTokenRecord:
    """Look up a token by its HMAC. The principal must be the token's owner or one of its renewers.

    :raises ApiError: if the token does not exist or belongs to someone else.
    """
    for token in services.image.delegation_tokens.values():
        if hmac.compare_digest(token_hmac(services.config, token.token_id), secret):
            if str(principal) not in (token.owner, *token.renewers):
                raise ApiError(Errors.DELEGATION_TOKEN_OWNER_MISMATCH)
            return token
    raise ApiError(Errors.DELEGATION_TOKEN_NOT_FOUND)


def limited_ms(services: Services, asked_ms: int, key: str) -> int:
    """Return the requested token validity period, capped at the value of the config named ``key``. If ``asked_ms`` is 0 or less, return the
    config value.
    """
    limit_ms = services.config.get_int(key)
    return min(asked_ms, limit_ms) if asked_ms > 0 else limit_ms


def plan_expiry(token: DelegationTokenRecord, now_ms: int, period_ms: int) -> Plan[RenewDelegationTokenResponse.Body]:
    """Plan the metadata change that makes a token expire in ``period_ms``, or at the end of its maximum lifetime if that is sooner.

    :raises ApiError: if the token has already expired.
    """
    if token.expiration_timestamp < now_ms:
        raise ApiError(Errors.DELEGATION_TOKEN_EXPIRED)
    expiry_ms = min(token.max_timestamp, now_ms + period_ms)
    return Plan(
        response={"error_code": Errors.NONE, "expiry_timestamp": expiry_ms}, records=[replace(token, expiration_timestamp=expiry_ms)]
    )


def principal_fields(principal: Principal) -> CreateDelegationTokenRequest.Renewer.Body:
    """Convert a principal to the type and name fields used in the protocol."""
    return {"principal_type": principal.type, "principal_name": principal.name}


def principals_in(entries: Iterable[CreateDelegationTokenRequest.Renewer | DescribeDelegationTokenRequest.Owner]) -> list[Principal]:
    """Convert the principal entries in a request to ``Principal`` objects."""
    return [Principal(entry.principal_type, entry.principal_name) for entry in entries]


class TokenFields(TypedDict):
    """The token fields common to CreateDelegationToken and DescribeDelegationToken responses."""

    principal_type: str
    principal_name: str
    token_requester_principal_type: str
    token_requester_principal_name: str
    issue_timestamp: int
    expiry_timestamp: int
    max_timestamp: int
    token_id: str
    hmac: bytes


def token_fields(token: DelegationTokenRecord, secret: bytes) -> TokenFields:
    """Convert a token to its response fields."""
    owner, requester = Principal.parse(token.owner), Principal.parse(token.requester)
    return {
        "principal_type": owner.type,
        "principal_name": owner.name,
        "token_requester_principal_type": requester.type,
        "token_requester_principal_name": requester.name,
        "issue_timestamp": token.issue_timestamp,
        "expiry_timestamp": token.expiration_timestamp,
        "max_timestamp": token.max_timestamp,
        "token_id": token.token_id,
        "hmac": secret,
    }
