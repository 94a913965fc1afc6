"""Computes the ACL operations that a client may perform on a topic, a group or the cluster, encoded as a bit field."""

from typing import Final

from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import CLUSTER_NAME, OPERATIONS, AclOperation, ResourceType

NOT_ASKED: Final = -(2**31)
"""The sentinel value returned when the client did not request the authorized operations."""


def authorized_operations(ctx: RequestContext, resource_type: ResourceType, name: str) -> int:
    """Return a client's authorized operations as a bit field. Without an authorizer, all operations for the resource type are allowed."""
    operations = (
        operation
        for operation in OPERATIONS[resource_type]
        if ctx.access is None or ctx.access.allows(operation, resource_type, name, audit=False)
    )
    return sum(1 << operation for operation in operations)


def cluster_operations(ctx: RequestContext) -> int:
    """Return the operations that the client may perform on the cluster. They are reported only if the client has Describe permission on the
    cluster.
    """
    if ctx.access is not None and not ctx.access.allows(AclOperation.DESCRIBE, ResourceType.CLUSTER):
        return 0
    return authorized_operations(ctx, ResourceType.CLUSTER, CLUSTER_NAME)
