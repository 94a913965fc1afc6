"""CreateAcls, versions 1 to 3: creates ACLs.

v1 adds prefixed patterns (KIP-290), v2 is flexible, and v3 adds the "user" resource type. Brokers forward the request to the active
controller. The request is rejected if the controller has no authorizer.
"""

from functools import partial
from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.services import ControllerServices
from kafkalab.engine.common.acls import CLUSTER_NAME, Acl, AclOperation, ResourceType, host_range
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import random_uuid
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.levels import HOST_RANGES_SINCE, metadata_version_of
from kafkalab.engine.controller.operation import RECORDS_PER_REQUEST_MAX, TOO_MANY_RECORDS, Plan
from kafkalab.engine.protocol.metadata_records import AccessControlEntryRecord
from kafkalab.engine.security.authorizer import Authorizer

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import CreateAclsRequest, CreateAclsResponse

authorize = on_cluster(AclOperation.ALTER)


def handle(services: ControllerServices, ctx: RequestContext[CreateAclsResponse.Body], request: CreateAclsRequest) -> None:
    """Create the ACLs. Each ACL succeeds or fails independently. If an ACL already exists, success is reported and no record is written."""
    if services.authorizer is None:
        raise ApiError(Errors.SECURITY_DISABLED, "No Authorizer is configured.")
    services.submit(ctx, request, partial(_plan, services.authorizer), error_response)


def _plan(authorizer: Authorizer, controller: QuorumController, request: CreateAclsRequest) -> Plan[CreateAclsResponse.Body]:
    existing = set(authorizer.index.acls.values())
    records = []
    rows: list[CreateAclsResponse.Result.Body] = []
    for creation in request.creations:
        acl = Acl.of(creation, creation, creation.resource_pattern_type)
        error, fault = Errors.INVALID_REQUEST, _validation_error(acl)
        if not fault and "/" in acl.host:
            if metadata_version_of(controller.image) < HOST_RANGES_SINCE:
                error, fault = Errors.UNSUPPORTED_VERSION, "CIDR-based ACL host patterns require metadata version 4.4-IV1 or higher."
            elif host_range(acl.host) is None:
                fault = f"Invalid CIDR notation '{acl.host}': Could not parse [{acl.host}]"
        rows.append({"error_code": error if fault else Errors.NONE, "error_message": fault})
        if not fault and acl not in existing:
            existing.add(acl)
            records.append(AccessControlEntryRecord(id=random_uuid(controller.rng), **acl._asdict()))
    if len(records) > RECORDS_PER_REQUEST_MAX:
        raise ApiError(Errors.POLICY_VIOLATION, TOO_MANY_RECORDS)
    return Plan(response={"results": rows}, records=records)


def _validation_error(acl: Acl) -> str:
    """Return Kafka's error message for an invalid ACL, or an empty string if the ACL is valid."""
    if acl.resource_type is ResourceType.CLUSTER and acl.resource_name != CLUSTER_NAME:
        return f"The only valid name for the CLUSTER resource is {CLUSTER_NAME}"
    if not acl.resource_name:
        return "Invalid empty resource name"
    codes = {
        "resourceType": acl.resource_type,
        "patternType": acl.pattern_type,
        "operation": acl.operation,
        "permissionType": acl.permission_type,
    }
    for what, code in codes.items():
        if code.name in ("UNKNOWN", "ANY", "MATCH"):
            return f"Invalid {what} {code.name}"
    if ":" not in acl.principal:
        return (
            f"Could not parse principal from `{acl.principal}` (no colon is present separating the principal type from the principal name)"
        )
    return "" if acl.host else "Host pattern cannot be null or empty"


def error_response(request: CreateAclsRequest, error: Errors, message: str | None, version: int) -> CreateAclsResponse.Body:
    """Build a response with the error set on each ACL."""
    return {"results": [{"error_code": error, "error_message": message} for _ in request.creations]}
