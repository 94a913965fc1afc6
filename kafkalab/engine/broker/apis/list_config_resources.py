"""ListConfigResources, versions 0 and 1: lists the resources that have configs.

v0 was called ListClientMetricsResources and returns only metrics subscriptions. v1 can filter by resource type (KIP-1142). An empty filter
matches all types.
"""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import on_cluster
from kafkalab.engine.broker.config_resources import ConfigResourceType
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.metadata.image import MetadataImage

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import ListConfigResourcesRequest, ListConfigResourcesResponse

_KINDS: Final[Mapping[int, tuple[ConfigResourceType, ...]]] = {
    0: (ConfigResourceType.CLIENT_METRICS,),
    1: (
        ConfigResourceType.GROUP,
        ConfigResourceType.CLIENT_METRICS,
        ConfigResourceType.BROKER_LOGGER,
        ConfigResourceType.BROKER,
        ConfigResourceType.TOPIC,
    ),
}

authorize = on_cluster(AclOperation.DESCRIBE_CONFIGS)


def handle(services: BrokerServices, ctx: RequestContext, request: ListConfigResourcesRequest) -> ListConfigResourcesResponse.Body:
    """Return the resources of the requested types."""
    served = _KINDS[ctx.version]
    wanted = frozenset(request.resource_types) or frozenset(served)
    if not wanted <= frozenset(served):
        return error_response(request, Errors.UNSUPPORTED_VERSION, None, ctx.version)
    found: list[ListConfigResourcesResponse.ConfigResource.Body] = [
        {"resource_name": name, "resource_type": kind} for kind in served if kind in wanted for name in _names(services.image, kind)
    ]
    return {"throttle_time": 0, "error_code": Errors.NONE, "config_resources": found}


def error_response(
    request: ListConfigResourcesRequest, error: Errors, message: str | None, version: int
) -> ListConfigResourcesResponse.Body:
    """Build an error response."""
    return {"throttle_time": 0, "error_code": error, "config_resources": ()}


def _names(image: MetadataImage, kind: ConfigResourceType) -> list[str]:
    if kind is ConfigResourceType.TOPIC:
        return list(image.topics_by_name)
    if kind in (ConfigResourceType.BROKER, ConfigResourceType.BROKER_LOGGER):
        # Like the Metadata API, return only unfenced brokers.
        return [str(broker.broker_id) for broker in image.brokers.values() if not broker.fenced]
    return [resource.name for resource in image.configs if resource.type == kind]
