"""DescribeClientQuotas, versions 0 and 1: returns the quotas for users, client ids and IP addresses (KIP-546).

v1 is flexible. Brokers respond from their own copy of the metadata.
"""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.apis.alter_client_quotas import ENTITY_TYPES, IP
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.quotas.accounts import CLIENT_ID, USER
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.metadata.image import QuotaEntityKey

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import DescribeClientQuotasRequest, DescribeClientQuotasResponse

_EXACT: Final = 0
_DEFAULT: Final = 1
_SPECIFIED: Final = 2

authorize = on_cluster(AclOperation.DESCRIBE_CONFIGS)


def handle(services: BrokerServices, ctx: RequestContext, request: DescribeClientQuotasRequest) -> DescribeClientQuotasResponse.Body:
    """Return the entities that match every component of the filter. With ``strict``, entities with additional components are excluded."""
    exact, specified = _parse_filter(request.components)

    def matches(entity: QuotaEntityKey) -> bool:
        parts = dict(entity)
        if request.strict and len(parts) != len(exact) + len(specified):
            return False
        if any(kind not in parts or parts[kind] != name for kind, name in exact.items()):
            return False
        return specified <= parts.keys()

    entries: list[DescribeClientQuotasResponse.Entry.Body] = [
        {
            "entity": [{"entity_type": kind, "entity_name": name} for kind, name in entity],
            "values": [{"key": key, "value": value} for key, value in sorted(limits.items())],
        }
        for entity, limits in services.image.client_quotas.items()
        if matches(entity)
    ]
    return {"throttle_time": 0, "error_code": 0, "error_message": "", "entries": entries}


def _parse_filter(components: Sequence[DescribeClientQuotasRequest.Component]) -> tuple[dict[str, str | None], set[str]]:
    """Parse a filter into two parts: the exact name to match for each entity type, and the entity types for which any name matches.

    A name of None selects the default entity.
    """
    exact: dict[str, str | None] = {}
    specified: set[str] = set()
    for component in components:
        kind = component.entity_type
        if not kind:
            raise ApiError(Errors.INVALID_REQUEST, "Invalid empty entity type.")
        if kind in exact or kind in specified:
            raise ApiError(Errors.INVALID_REQUEST, f"Entity type {kind} cannot appear more than once in the filter.")
        if kind not in ENTITY_TYPES:
            raise ApiError(Errors.UNSUPPORTED_VERSION, f"Unsupported entity type {kind}")
        if component.match_type == _EXACT:
            if component.match is None:
                raise ApiError(Errors.INVALID_REQUEST, "Request specified MATCH_TYPE_EXACT, but set match string to null.")
            exact[kind] = component.match
        elif component.match_type == _DEFAULT:
            if component.match is not None:
                raise ApiError(Errors.INVALID_REQUEST, "Request specified MATCH_TYPE_DEFAULT, but also specified a match string.")
            exact[kind] = None
        elif component.match_type == _SPECIFIED:
            if component.match is not None:
                raise ApiError(Errors.INVALID_REQUEST, "Request specified MATCH_TYPE_SPECIFIED, but also specified a match string.")
            specified.add(kind)
        else:
            raise ApiError(Errors.INVALID_REQUEST, f"Unknown match type {component.match_type}")
    asked = exact.keys() | specified
    if IP in asked and (USER in asked or CLIENT_ID in asked):
        raise ApiError(
            Errors.INVALID_REQUEST,
            "Invalid entity filter component combination. IP filter component should not be used with user or clientId filter component.",
        )
    return exact, specified


def error_response(
    request: DescribeClientQuotasRequest, error: Errors, message: str | None, version: int
) -> DescribeClientQuotasResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": int(error), "error_message": message, "entries": None}
