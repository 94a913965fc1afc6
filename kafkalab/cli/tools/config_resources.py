"""Helpers shared by several tools to describe and alter the configs of topics, brokers, loggers, groups and metrics subscriptions."""

from collections.abc import Collection, Mapping
from enum import IntEnum
from typing import TYPE_CHECKING, Any, Final

from kafkalab.cli.tools.frame.client import ControllerClient, ToolClient
from kafkalab.cli.tools.frame.java import hash_order
from kafkalab.client.errors import Unsupported, check
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DescribeConfigsRequest, DescribeConfigsResponse, IncrementalAlterConfigsRequest


class Resource(IntEnum):
    """The resource types used in DescribeConfigs requests."""

    TOPIC = 2
    BROKER = 4
    BROKER_LOGGER = 8
    CLIENT_METRICS = 16
    GROUP = 32


_SOURCES: Final = {
    1: "DYNAMIC_TOPIC_CONFIG",
    2: "DYNAMIC_BROKER_CONFIG",
    3: "DYNAMIC_DEFAULT_BROKER_CONFIG",
    4: "STATIC_BROKER_CONFIG",
    5: "DEFAULT_CONFIG",
    6: "DYNAMIC_BROKER_LOGGER_CONFIG",
    7: "DYNAMIC_CLIENT_METRICS_CONFIG",
    8: "DYNAMIC_GROUP_CONFIG",
}


def source_name(source: int) -> str:
    """The Java client's name for a config source."""
    return _SOURCES.get(source, "UNKNOWN")


def describe_configs(
    client: ToolClient, kind: Resource, names: Collection[str], *, synonyms: bool = False
) -> dict[str, DescribeConfigsResponse.Result]:
    """Return the DescribeConfigs results, keyed by resource name. Use :func:`entries_of` to read a result."""
    by_node: dict[int | None, list[DescribeConfigsRequest.Resource.Body]] = {}
    for name in names:
        by_node.setdefault(_node_of(kind, name), []).append({"resource_type": kind, "resource_name": name, "configuration_keys": None})
    return {
        result.resource_name: result
        for node_id, resources in by_node.items()
        for result in client.ask(ApiKey.DESCRIBE_CONFIGS, {"resources": resources, "include_synonyms": synonyms}, node_id).results
    }


def entries_of(result: DescribeConfigsResponse.Result) -> dict[str, Any]:
    """Return the config entries in a DescribeConfigs result, keyed by name and ordered as in the Java client. Raises an exception if the
    result contains an error.
    """
    check(result.error_code, result.error_message)
    entries = {config.name: config for config in result.configs}
    return {name: entries[name] for name in hash_order(entries)}


def alter_configs(client: ToolClient, kind: Resource, name: str, added: Mapping[str, str], deleted: Collection[str]) -> None:
    """Set or remove configs on a single resource."""
    configs: list[IncrementalAlterConfigsRequest.Config.Body] = [{"name": key, "config_operation": 1, "value": ""} for key in deleted]
    configs += [{"name": key, "config_operation": 0, "value": value} for key, value in added.items()]
    body: IncrementalAlterConfigsRequest.Body = {"resources": [{"resource_type": kind, "resource_name": name, "configs": configs}]}
    node_id = _node_of(kind, name)
    if node_id is None or (kind is Resource.BROKER and isinstance(client, ControllerClient)):
        response = client.ask_controller(ApiKey.INCREMENTAL_ALTER_CONFIGS, body, "responses")
    else:
        response = client.ask(ApiKey.INCREMENTAL_ALTER_CONFIGS, body, node_id)
    check(response.responses[0].error_code, response.responses[0].error_message)


def configured_names(client: ToolClient, kind: Resource) -> list[str]:
    """Return the names of the groups or client metrics subscriptions that have any configs set."""
    response = client.ask(ApiKey.LIST_CONFIG_RESOURCES, {"resource_types": [kind]})
    if kind is not Resource.CLIENT_METRICS and client.version(None, ApiKey.LIST_CONFIG_RESOURCES) == 0:
        raise Unsupported("Brokers before Kafka 4.1 list only metrics subscriptions.")
    check(response.error_code)
    return [resource.resource_name for resource in response.config_resources]


def _node_of(kind: Resource, name: str) -> int | None:
    return int(name) if name and kind in (Resource.BROKER, Resource.BROKER_LOGGER) else None
