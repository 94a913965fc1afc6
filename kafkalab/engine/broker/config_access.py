"""Config authorization shared by DescribeConfigs, AlterConfigs and IncrementalAlterConfigs."""

from collections.abc import Iterable
from typing import TYPE_CHECKING

from kafkalab.engine.broker.access import ERRORS, MESSAGES, Access
from kafkalab.engine.broker.config_resources import ConfigResourceType
from kafkalab.engine.common.acls import CLUSTER_NAME, AclOperation, ResourceType

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import AlterConfigsRequest, DescribeConfigsRequest, IncrementalAlterConfigsRequest

    _Resource = AlterConfigsRequest.Resource | IncrementalAlterConfigsRequest.Resource | DescribeConfigsRequest.Resource


def sift_resources(access: Access, request: object, resources: Iterable[_Resource], operation: AclOperation) -> None:
    """Reject each config resource that the client is not authorized to access. Resources other than topics and groups require permission on
    the cluster.
    """
    protected: dict[int, ResourceType] = {ConfigResourceType.TOPIC: ResourceType.TOPIC, ConfigResourceType.GROUP: ResourceType.GROUP}
    refused: dict[ResourceType, list[_Resource]] = {}
    for resource in resources:
        kind = protected.get(resource.resource_type, ResourceType.CLUSTER)
        if not access.allows(operation, kind, CLUSTER_NAME if kind is ResourceType.CLUSTER else resource.resource_name):
            refused.setdefault(kind, []).append(resource)
    for kind, items in refused.items():
        access.refuse(request, "resources", items, ERRORS[kind], MESSAGES[kind])
