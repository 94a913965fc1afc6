"""Listing, creating and deleting access control entries."""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import check
from kafkalab.engine.common.acls import Acl, AclFilter, AclOperation, ResourceType
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import CreateAclsRequest, DeleteAclsRequest

RESOURCE_OPTIONS: Final = {
    "topic": ResourceType.TOPIC,
    "group": ResourceType.GROUP,
    "transactional-id": ResourceType.TRANSACTIONAL_ID,
    "delegation-token": ResourceType.DELEGATION_TOKEN,
    "user-principal": ResourceType.USER,
}
"""The options of ``kafka-acls.sh`` that name a resource."""
ROLE_OPERATIONS: Final[Mapping[str, Mapping[ResourceType, Sequence[AclOperation]]]] = {
    "producer": {
        ResourceType.TOPIC: (AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.CREATE),
        ResourceType.TRANSACTIONAL_ID: (AclOperation.WRITE, AclOperation.DESCRIBE),
    },
    "idempotent": {ResourceType.CLUSTER: (AclOperation.IDEMPOTENT_WRITE,)},
    "consumer": {ResourceType.TOPIC: (AclOperation.READ, AclOperation.DESCRIBE), ResourceType.GROUP: (AclOperation.READ,)},
}
"""The operations that each convenience option of ``kafka-acls.sh`` stands for."""


def describe_acls(client: KafkaClient, wanted: AclFilter | None = None, *, node_id: int | None = None) -> list[Acl]:
    """Fetch the ACLs that match a filter from a broker. Without a filter, fetch all ACLs. Fails with SECURITY_DISABLED if there is no
    authorizer.
    """

    def attempt() -> list[Acl]:
        response = client.send(node_id, ApiKey.DESCRIBE_ACLS, filter_body(wanted or AclFilter()))
        check(response.error_code, response.error_message)
        return [Acl.of(resource, entry, resource.pattern_type) for resource in response.resources for entry in resource.acls]

    return client.retry(attempt)


def create_acls(client: KafkaClient, acls: Sequence[Acl]) -> None:
    """Create the given ACLs if they do not already exist. Brokers apply them asynchronously."""

    def attempt() -> None:
        for result in client.send(None, ApiKey.CREATE_ACLS, {"creations": [creation_body(acl) for acl in acls]}).results:
            check(result.error_code, result.error_message)

    client.retry(attempt)


def delete_acls(client: KafkaClient, filters: Sequence[AclFilter]) -> list[Acl]:
    """Delete the ACLs that match any of the filters, and return the deleted ACLs."""

    def attempt() -> list[Acl]:
        deleted = []
        for result in client.send(
            None, ApiKey.DELETE_ACLS, {"filters": [filter_body(acl_filter) for acl_filter in filters]}
        ).filter_results:
            check(result.error_code, result.error_message)
            for part in result.matching_acls:
                check(part.error_code, part.error_message)
            deleted += [Acl.of(entry, entry, entry.pattern_type) for entry in result.matching_acls]
        return deleted

    return client.retry(attempt)


def knows_change(client: KafkaClient, acl: Acl, *, exists: bool) -> bool:
    """Whether a broker has applied the creation or deletion of an ACL. Does not retry.

    Also returns True if the broker rejects the DescribeAcls request.
    """
    response = client.send(None, ApiKey.DESCRIBE_ACLS, filter_body(AclFilter(*acl)))
    return bool(response.error_code) or bool(response.resources) == exists


def creation_body(acl: Acl) -> CreateAclsRequest.Creation.Body:
    """Convert an ACL to a CreateAcls request entry."""
    return {
        "resource_type": acl.resource_type,
        "resource_name": acl.resource_name,
        "resource_pattern_type": acl.pattern_type,
        "principal": acl.principal,
        "host": acl.host,
        "operation": acl.operation,
        "permission_type": acl.permission_type,
    }


def filter_body(wanted: AclFilter) -> DeleteAclsRequest.Filter.Body:
    """Convert an ACL filter to the structure used in DescribeAcls and DeleteAcls requests."""
    return {
        "resource_type_filter": wanted.resource_type,
        "resource_name_filter": wanted.resource_name,
        "pattern_type_filter": wanted.pattern_type,
        "principal_filter": wanted.principal,
        "host_filter": wanted.host,
        "operation": wanted.operation,
        "permission_type": wanted.permission_type,
    }
