"""DescribeAcls, versions 1 to 3: returns the entries of access control lists that match a filter.

v1 has prefixed patterns (KIP-290), v2 is flexible, v3 has the resource type "user". Without an authorizer, tools conclude
from the error that the cluster has no access control, and continue.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import Services
from kafkalab.engine.common.acls import AclFilter, AclOperation, PatternType, Permission, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors

authorize = on_cluster(AclOperation.DESCRIBE)


def handle(services: Services, ctx: RequestContext, request: Any) -> Mapping[str, Any]:
    """Respond from this node's copy of the metadata, with the entries grouped by pattern."""
    if services.authorizer is None:
        raise ApiError(Errors.SECURITY_DISABLED, "No Authorizer is configured on the broker")
    resources: dict[object, dict[str, Any]] = {}
    for acl in sorted(services.authorizer.index.matching(filter_of(request)).values()):
        fields = acl._asdict()
        resources.setdefault(acl[:3], {**fields, "acls": []})["acls"].append(fields)
    return {"error_code": Errors.NONE, "error_message": "", "resources": list(resources.values())}


def filter_of(asked: Any) -> AclFilter:
    """The filter in a request.

    :raises ApiError: INVALID_REQUEST if it has a number that stands for nothing.
    """
    wanted = AclFilter(
        ResourceType(asked.resource_type_filter),
        asked.resource_name_filter,
        PatternType(asked.pattern_type_filter),
        asked.principal_filter,
        asked.host_filter,
        AclOperation(asked.operation),
        Permission(asked.permission_type),
    )
    if wanted.resource_type is ResourceType.UNKNOWN or wanted.pattern_type is PatternType.UNKNOWN:
        raise ApiError(Errors.INVALID_REQUEST, "Unknown patternFilter.")
    if wanted.operation is AclOperation.UNKNOWN or wanted.permission_type is Permission.UNKNOWN:
        raise ApiError(Errors.INVALID_REQUEST, "Unknown entryFilter.")
    return wanted


def error_response(request: Any, error: Errors, message: str | None, version: int) -> Mapping[str, Any]:
    """The response with an error."""
    return {"error_code": error, "error_message": message, "resources": ()}
