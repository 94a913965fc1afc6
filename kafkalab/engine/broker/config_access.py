"""The permissions for settings, which DescribeConfigs and both APIs that alter them share."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from kafkalab.engine.broker.access import ERRORS, MESSAGES, Access
from kafkalab.engine.broker.config_resources import ConfigResourceType
from kafkalab.engine.common.acls import CLUSTER_NAME, AclOperation, ResourceType


def sift_resources(access: Access, request: Any, resources: Iterable[Any], operation: AclOperation) -> None:
    """Refuse resources of a request to which the client may not do it. All but topics and groups belong to the cluster."""
    protected = {ConfigResourceType.TOPIC: ResourceType.TOPIC, ConfigResourceType.GROUP: ResourceType.GROUP}
    refused: dict[ResourceType, list[Any]] = {}
    for resource in resources:
        kind = protected.get(resource.resource_type, ResourceType.CLUSTER)
        if not access.allows(operation, kind, CLUSTER_NAME if kind is ResourceType.CLUSTER else resource.resource_name):
            refused.setdefault(kind, []).append(resource)
    for kind, items in refused.items():
        access.refuse(request, "resources", items, ERRORS[kind], MESSAGES[kind])
