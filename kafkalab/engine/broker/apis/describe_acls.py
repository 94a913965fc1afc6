"""DescribeAcls, versions 1 to 3: returns the ACLs that match a filter.

v1 adds prefixed patterns (KIP-290), v2 is flexible, and v3 adds the "user" resource type. If no authorizer is configured, the request fails
with SECURITY_DISABLED. Tools recognize that error and can continue without ACLs.
"""

from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import Services
from kafkalab.engine.common.acls import AclFilter, AclOperation, PatternType, Permission, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DeleteAclsRequest, DescribeAclsRequest, DescribeAclsResponse

authorize = on_cluster(AclOperation.DESCRIBE)


def handle(services: Services, ctx: RequestContext, request: DescribeAclsRequest) -> DescribeAclsResponse.Body:
    """Return the matching ACLs from this node's copy of the metadata, grouped by resource pattern."""
    if services.authorizer is None:
        raise ApiError(Errors.SECURITY_DISABLED, "No Authorizer is configured on the broker")
    entries: dict[tuple[ResourceType, str, PatternType], list[DescribeAclsResponse.Acl.Body]] = {}
    for acl in sorted(services.authorizer.index.matching(filter_of(request)).values()):
        entries.setdefault((acl.resource_type, acl.resource_name, acl.pattern_type), []).append(
            {"principal": acl.principal, "host": acl.host, "operation": acl.operation, "permission_type": acl.permission_type}
        )
    resources: list[DescribeAclsResponse.Resource.Body] = [
        {"resource_type": kind, "resource_name": name, "pattern_type": pattern, "acls": acls}
        for (kind, name, pattern), acls in entries.items()
    ]
    return {"error_code": Errors.NONE, "error_message": "", "resources": resources}


def filter_of(asked: DescribeAclsRequest | DeleteAclsRequest.Filter) -> AclFilter:
    """Convert the request's filter to an ``AclFilter``.

    :raises ApiError: INVALID_REQUEST if the filter contains an unknown enum value.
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


def error_response(request: DescribeAclsRequest, error: Errors, message: str | None, version: int) -> DescribeAclsResponse.Body:
    """Build an error response."""
    return {"error_code": error, "error_message": message, "resources": ()}
