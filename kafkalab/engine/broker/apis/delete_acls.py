"""DeleteAcls, versions 1 to 3: deletes the ACLs that match the given filters.

v1 adds prefixed patterns (KIP-290), v2 is flexible, and v3 adds the "user" resource type. Brokers forward the request to the active
controller. The request is rejected if the controller has no authorizer.
"""

from functools import partial
from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.apis.describe_acls import filter_of
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.operation import RECORDS_PER_REQUEST_MAX, Plan
from kafkalab.engine.protocol.metadata_records import RemoveAccessControlEntryRecord
from kafkalab.engine.security.authorizer import Authorizer

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DeleteAclsRequest, DeleteAclsResponse

authorize = on_cluster(AclOperation.ALTER)


def handle(services: ControllerServices, ctx: RequestContext[DeleteAclsResponse.Body], request: DeleteAclsRequest) -> None:
    """Delete the matching ACLs. Each filter succeeds or fails independently, and an ACL is listed under every filter that it matches."""
    if services.authorizer is None:
        raise ApiError(Errors.SECURITY_DISABLED, "No Authorizer is configured.")
    services.submit(ctx, request, partial(_plan, services.authorizer), error_response)


def _plan(authorizer: Authorizer, controller: QuorumController, request: DeleteAclsRequest) -> Plan[DeleteAclsResponse.Body]:
    removals = {}
    rows: list[DeleteAclsResponse.FilterResult.Body] = []
    listed = 0
    for asked in request.filters:
        try:
            matching = authorizer.index.matching(filter_of(asked))
            if listed + len(matching) > RECORDS_PER_REQUEST_MAX:
                raise ApiError(
                    Errors.INVALID_REQUEST, f"Cannot remove more than {RECORDS_PER_REQUEST_MAX} acls in a single delete operation."
                )
        except ApiError as refusal:
            rows.append({"error_code": refusal.error, "error_message": refusal.message, "matching_acls": ()})
            continue
        listed += len(matching)
        removals.update({acl_id: RemoveAccessControlEntryRecord(id=acl_id) for acl_id in matching})
        deleted: list[DeleteAclsResponse.MatchingAcl.Body] = [
            {
                "resource_type": acl.resource_type,
                "resource_name": acl.resource_name,
                "pattern_type": acl.pattern_type,
                "principal": acl.principal,
                "host": acl.host,
                "operation": acl.operation,
                "permission_type": acl.permission_type,
                "error_code": Errors.NONE,
                "error_message": None,
            }
            for acl in matching.values()
        ]
        rows.append({"error_code": Errors.NONE, "error_message": None, "matching_acls": deleted})
    return Plan(response={"filter_results": rows}, records=list(removals.values()))


def error_response(request: DeleteAclsRequest, error: Errors, message: str | None, version: int) -> DeleteAclsResponse.Body:
    """Build a response with the error set on each filter."""
    return {"filter_results": [{"error_code": error, "error_message": message, "matching_acls": ()} for _ in request.filters]}
