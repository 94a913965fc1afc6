"""DescribeConfigs, versions 1 to 4: returns topic, broker, group and metrics subscription configs, as well as log levels.

v1 adds the source and synonyms of each config. v2 sends the response before throttling the client. v3 adds the type and documentation. v4
is flexible. A broker or controller returns only its own configs, or the cluster-wide dynamic defaults if the name is empty. Sensitive
values are never returned.

Version 0, which Kafka 4.0 removed, returns an ``is_default`` flag instead of the config source. As in Kafka 3.9, the flag is always false.
"""

from collections.abc import Iterable
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.config_access import sift_resources
from kafkalab.engine.broker.config_resources import ConfigResourceType, broker_id_of
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.loggers import logger_levels
from kafkalab.engine.broker.services import Services
from kafkalab.engine.common.acls import AclOperation
from kafkalab.engine.common.config import (
    ConfigEntry,
    ConfigSource,
    broker_config_view,
    client_metrics_view,
    dynamic_default_view,
    group_config_view,
    topic_config_view,
)
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.names import validate_topic_name

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DescribeConfigsRequest, DescribeConfigsResponse

UNKNOWN_TYPE: Final = 0
_KNOWN: Final = frozenset(map(int, ConfigResourceType))
_MALFORMED: Final = (
    "This most likely occurs because of a request being malformed by the client library or the message was sent to an "
    "incompatible broker. See the broker logs for more details."
)


def authorize(access: Access, request: DescribeConfigsRequest) -> None:
    """Require DescribeConfigs on each topic or group. For other resource types, require DescribeConfigs on the cluster."""
    sift_resources(access, request, request.resources, AclOperation.DESCRIBE_CONFIGS)


def handle(services: Services, ctx: RequestContext, request: DescribeConfigsRequest) -> DescribeConfigsResponse.Body:
    """Describe the configs. Each resource succeeds or fails independently."""
    if any(resource.resource_type not in _KNOWN for resource in request.resources):
        # Kafka rejects the whole request with this generic message.
        raise ApiError(Errors.INVALID_REQUEST, _MALFORMED)
    return {"throttle_time": 0, "results": [_result(services, request, resource) for resource in request.resources]}


def error_response(request: DescribeConfigsRequest, error: Errors, message: str | None, version: int) -> DescribeConfigsResponse.Body:
    """Build a response with the error set on each resource."""
    return {"throttle_time": 0, "results": [_failed(resource, error, message) for resource in request.resources]}


def _result(
    services: Services, request: DescribeConfigsRequest, resource: DescribeConfigsRequest.Resource
) -> DescribeConfigsResponse.Result.Body:
    try:
        entries = _entries(services, resource.resource_type, resource.resource_name)
    except ApiError as error:
        return _failed(resource, error.error, error.message)
    wanted = frozenset(resource.configuration_keys or ())
    return {
        "error_code": Errors.NONE,
        "error_message": "",
        "resource_type": resource.resource_type,
        "resource_name": resource.resource_name,
        "configs": [_config(entry, request) for entry in entries if not wanted or entry.name in wanted],
    }


def _failed(resource: DescribeConfigsRequest.Resource, error: Errors, message: str | None) -> DescribeConfigsResponse.Result.Body:
    return {
        "error_code": error,
        "error_message": message,
        "resource_type": resource.resource_type,
        "resource_name": resource.resource_name,
        "configs": [],
    }


def _entries(services: Services, resource_type: int, name: str) -> Iterable[ConfigEntry]:
    config, image = services.config, services.image
    if resource_type == ConfigResourceType.TOPIC:
        validate_topic_name(name)
        if name not in image.topics_by_name:
            raise ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, "")
        return topic_config_view(config, image.topic_config(name))
    if resource_type == ConfigResourceType.BROKER:
        if not name:
            return dynamic_default_view(config)
        if broker_id_of(name, "Broker id") != services.node_id:
            raise ApiError(
                Errors.INVALID_REQUEST, f"Unexpected broker id, expected {services.node_id} or empty string, but received {name}"
            )
        return broker_config_view(config)
    if resource_type == ConfigResourceType.GROUP:
        if not name:
            raise ApiError(Errors.INVALID_REQUEST, "Group name must not be empty")
        return group_config_view(config, image.config(resource_type, name))
    if resource_type == ConfigResourceType.CLIENT_METRICS:
        if not name:
            raise ApiError(Errors.INVALID_REQUEST, "Client metrics subscription name must not be empty")
        return client_metrics_view(image.config(resource_type, name))
    assert resource_type == ConfigResourceType.BROKER_LOGGER, "all other types are handled above"
    if not name:
        raise ApiError(Errors.INVALID_REQUEST, "Broker id must not be empty")
    if broker_id_of(name, "Broker id") != services.node_id:
        raise ApiError(Errors.INVALID_REQUEST, f"Unexpected broker id, expected {services.node_id} but received {name}")
    return [
        ConfigEntry(
            name=logger,
            value=level,
            source=ConfigSource.DYNAMIC_BROKER_LOGGER_CONFIG,
            type=None,
            is_read_only=False,
            is_sensitive=False,
            synonyms=(),
            doc="",
        )
        for logger, level in logger_levels().items()
    ]


def _config(entry: ConfigEntry, request: DescribeConfigsRequest) -> DescribeConfigsResponse.Config.Body:
    synonyms = entry.synonyms if request.include_synonyms else ()
    return {
        "name": entry.name,
        "value": entry.value,
        "read_only": entry.is_read_only,
        "config_source": entry.source,
        "is_sensitive": entry.is_sensitive,
        "synonyms": [{"name": synonym.name, "value": synonym.value, "source": synonym.source} for synonym in synonyms],
        "config_type": UNKNOWN_TYPE if entry.type is None else entry.type,
        "documentation": entry.doc if request.include_documentation else None,
    }
