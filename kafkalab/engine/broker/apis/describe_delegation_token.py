"""DescribeDelegationToken, versions 1 to 3: returns the tokens of the given users, or all tokens visible to the client.

v2 is flexible, and v3 adds the requester of each token (KIP-373). Any principal that is allowed to describe a token also receives its HMAC.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker import delegation_tokens as tokens
from kafkalab.engine.broker.access import in_handler
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import Services
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.metadata_records import DelegationTokenRecord
from kafkalab.engine.security.accounts import token_hmac
from kafkalab.engine.security.principal import Principal

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DescribeDelegationTokenRequest, DescribeDelegationTokenResponse

authorize = in_handler


def handle(services: Services, ctx: RequestContext, request: DescribeDelegationTokenRequest) -> DescribeDelegationTokenResponse.Body:
    """Return the requested tokens that the user is allowed to see. A token is always visible to its owner, its requester and its
    renewers.
    """
    tokens.check(services, ctx)
    asked = None if request.owners is None else set(map(str, tokens.principals_in(request.owners)))
    rows: list[DescribeDelegationTokenResponse.Token.Body] = []
    for token in services.image.delegation_tokens.values():
        parties = {token.owner, token.requester, *token.renewers}
        if (asked is None or asked & parties) and (str(ctx.principal) in parties or _can_describe(ctx, token)):
            renewers = [tokens.principal_fields(Principal.parse(renewer)) for renewer in token.renewers]
            rows.append({**tokens.token_fields(token, token_hmac(services.config, token.token_id)), "renewers": renewers})
    return {"error_code": Errors.NONE, "tokens": rows}


def _can_describe(ctx: RequestContext, token: DelegationTokenRecord) -> bool:
    return (
        ctx.access is None
        or ctx.access.allows(AclOperation.DESCRIBE, ResourceType.DELEGATION_TOKEN, token.token_id, audit=False)
        or ctx.access.allows(AclOperation.DESCRIBE_TOKENS, ResourceType.USER, token.owner, audit=False)
    )


def error_response(
    request: DescribeDelegationTokenRequest, error: Errors, message: str | None, version: int
) -> DescribeDelegationTokenResponse.Body:
    """Build an error response."""
    return {"error_code": error, "tokens": ()}
