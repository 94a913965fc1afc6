"""Topic and broker configs (DescribeConfigs, IncrementalAlterConfigs)."""

from collections.abc import Collection, Mapping, Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import check
from kafkalab.engine.common.config.broker_definitions import BROKER_CONFIGS
from kafkalab.engine.common.config.definition import ConfigSource, UpdateMode
from kafkalab.engine.common.config.topic_definitions import HOUR_MS, MINUTE_MS, TOPIC_CONFIGS, TOPIC_SYNONYMS
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import DescribeConfigsRequest, DescribeConfigsResponse, IncrementalAlterConfigsRequest

TOPIC_RESOURCE: Final = 2
BROKER_RESOURCE: Final = 4
_SET: Final = 0
_DELETE: Final = 1

Changes = Mapping[str, str | None]
"""New config values, keyed by config name. None removes a config."""


class Setting(NamedTuple):
    """The effective value of a config."""

    name: str
    value: str | None
    source: int
    """Where the value comes from, as a ``ConfigSource`` code."""
    default: str | None
    """The value that applies if the override is removed."""
    origin: str
    """The config name or synonym under which the value was set, such as ``log.retention.hours``."""
    documentation: str
    is_read_only: bool
    own_source: int = ConfigSource.TOPIC_CONFIG
    """The ``ConfigSource`` code that indicates a value set directly on this resource rather than inherited."""

    @property
    def own_value(self) -> str | None:
        """The topic-level or cluster-wide override, or None if the value is inherited."""
        return self.value if self.source == self.own_source else None


def describe_topic(client: KafkaClient, topic: str) -> dict[str, Setting]:
    """Return all of a topic's configs, keyed by name."""
    return {config.name: _setting(config) for config in client.retry(lambda: _describe(client, None, TOPIC_RESOURCE, topic))}


def describe_broker_defaults(client: KafkaClient) -> dict[str, Setting]:
    """Return the cluster-wide dynamic broker configs, keyed by name.

    A cluster-level DescribeConfigs request returns only the overridden configs. To get the full list, this function describes one broker
    and ignores that broker's own overrides.
    """

    def attempt() -> Sequence[DescribeConfigsResponse.Config]:
        broker = min(client.metadata(()).brokers, default=None)
        return () if broker is None else _describe(client, broker, BROKER_RESOURCE, str(broker))

    configs = {config.name: config for config in client.retry(attempt)}
    shared = (
        name
        for name, definition in BROKER_CONFIGS.items()
        if definition.update_mode is UpdateMode.CLUSTER_WIDE and not definition.is_sensitive
    )
    return {name: _broker_default(name, configs) for name in shared if name in configs}


def _describe(client: KafkaClient, node_id: int | None, resource_type: int, name: str) -> Sequence[DescribeConfigsResponse.Config]:
    body: DescribeConfigsRequest.Body = {
        "resources": [_resource(resource_type, name, None)],
        "include_synonyms": True,
        "include_documentation": True,
    }
    result = client.send(node_id, ApiKey.DESCRIBE_CONFIGS, body).results[0]
    check(result.error_code, result.error_message)
    return result.configs


def broker_value(client: KafkaClient, broker: int, name: str) -> str:
    """Fetch a config value from a running broker. Return an empty string if the config is not set."""
    configs = client.retry(lambda: _describe(client, broker, BROKER_RESOURCE, str(broker)))
    return next((config.value or "" for config in configs if config.name == name), "")


def topic_values(client: KafkaClient, topics: Collection[str], names: Sequence[str]) -> dict[str, dict[str, str]]:
    """Fetch the named configs for several topics. Topics are omitted if they do not exist or if access is denied."""
    body: DescribeConfigsRequest.Body = {"resources": [_resource(TOPIC_RESOURCE, topic, names) for topic in topics]}
    results = client.retry(lambda: client.send(None, ApiKey.DESCRIBE_CONFIGS, body)).results
    return {
        result.resource_name: {config.name: config.value or "" for config in result.configs} for result in results if not result.error_code
    }


def own_values(client: KafkaClient, owner: str | int, names: Sequence[str]) -> dict[str, str | None]:
    """Return the overrides for the given configs. ``owner`` is a topic name or a broker id. Values that the broker redacts are None."""
    broker = owner if isinstance(owner, int) else None
    kind, source = (TOPIC_RESOURCE, ConfigSource.TOPIC_CONFIG) if broker is None else (BROKER_RESOURCE, ConfigSource.DYNAMIC_BROKER_CONFIG)

    def attempt() -> dict[str, str | None]:
        result = client.send(broker, ApiKey.DESCRIBE_CONFIGS, {"resources": [_resource(kind, str(owner), names)]}).results[0]
        check(result.error_code, result.error_message)
        return {config.name: config.value for config in result.configs if config.config_source == source}

    return client.retry(attempt)


def has_own_values(client: KafkaClient, topic: str | None, values: Changes, *, node_id: int | None = None) -> bool:
    """Whether a topic's config overrides match ``values``. Does not retry.

    If ``topic`` is None, the cluster-wide broker configs are checked instead. In ``values``, None means that the config must not be
    overridden.
    """
    kind, source = (
        (BROKER_RESOURCE, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG) if topic is None else (TOPIC_RESOURCE, ConfigSource.TOPIC_CONFIG)
    )
    result = client.send(node_id, ApiKey.DESCRIBE_CONFIGS, {"resources": [_resource(kind, topic or "", list(values))]}).results[0]
    # Check the config source as well. The value alone does not show whether the change has been applied, because the new value may equal
    # the default.
    own = {config.name: config.value for config in result.configs if config.config_source == source}
    # Brokers redact password values, so for a password, check only that it is set.
    return all(
        (key in own) == (value is not None) and (own.get(key) is None or is_same_value(own[key], value or ""))
        for key, value in values.items()
    )


def alter_at(client: KafkaClient, node_id: int | None, resource_type: int, changes: Mapping[str, Changes]) -> None:
    """Send config changes, keyed by resource name, to a node. Does not retry."""
    resources: list[IncrementalAlterConfigsRequest.Resource.Body] = [
        {
            "resource_type": resource_type,
            "resource_name": name,
            "configs": [
                {"name": key, "config_operation": _DELETE if value is None else _SET, "value": value} for key, value in own.items()
            ],
        }
        for name, own in changes.items()
    ]
    for result in client.send(node_id, ApiKey.INCREMENTAL_ALTER_CONFIGS, {"resources": resources}).responses:
        check(result.error_code, result.error_message)


def alter_topics(client: KafkaClient, changes: Mapping[str, Changes]) -> None:
    """Alter topic configs. Does not retry."""
    alter_at(client, None, TOPIC_RESOURCE, changes)


def alter_broker_defaults(client: KafkaClient, changes: Changes) -> None:
    """Alter cluster-wide broker configs. Does not retry."""
    alter_at(client, None, BROKER_RESOURCE, {"": changes})


def alter_broker(client: KafkaClient, broker: int, changes: Changes) -> None:
    """Alter a running broker's configs. Does not retry."""
    alter_at(client, broker, BROKER_RESOURCE, {str(broker): changes})


def is_same_value(told: str | None, given: str) -> bool:
    """Whether a config value returned by a broker equals the value that was set. Brokers strip whitespace and reformat numbers."""
    told, given = (told or "").replace(" ", "").lower(), given.replace(" ", "").lower()
    try:
        return told == given or float(told) == float(given)
    except ValueError:
        return False


def _resource(resource_type: int, name: str, keys: Sequence[str] | None) -> DescribeConfigsRequest.Resource.Body:
    return {"resource_type": resource_type, "resource_name": name, "configuration_keys": keys}


def _setting(config: DescribeConfigsResponse.Config) -> Setting:
    definition = TOPIC_CONFIGS.get(config.name)
    default = config.value
    if config.config_source == ConfigSource.TOPIC_CONFIG:
        inherited = (
            _in_ms(synonym.name, synonym.value)
            for synonym in config.synonyms
            if synonym.source != ConfigSource.TOPIC_CONFIG and synonym.value
        )
        default = next(inherited, None if definition is None else definition.default)
    origin = config.synonyms[0].name if config.synonyms else config.name
    documentation = config.documentation or "" if definition is None else definition.doc
    return Setting(config.name, config.value, config.config_source, default, origin, documentation, config.read_only)


def _broker_default(name: str, configs: Mapping[str, DescribeConfigsResponse.Config]) -> Setting:
    """Resolve a config through its synonyms: ``log.retention.ms`` falls back to ``log.retention.minutes``, then ``log.retention.hours``."""
    own = ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG
    names = next(([synonym.broker_name for synonym in chain] for chain in TOPIC_SYNONYMS.values() if chain[0].broker_name == name), [name])
    found = [
        (synonym.value if alias == name else _in_ms(alias, synonym.value), synonym.source, alias)
        for alias in names
        if alias in configs
        for synonym in configs[alias].synonyms
        if synonym.name == alias and synonym.value is not None and synonym.source != ConfigSource.DYNAMIC_BROKER_CONFIG
    ]
    value, source, origin = found[0] if found else (None, ConfigSource.DEFAULT_CONFIG, name)
    default = next((text for text, place, alias in found if (place, alias) != (own, name)), None)
    return Setting(name, value, source, default, origin, configs[name].documentation or "", configs[name].read_only, own)


def _in_ms(name: str, value: str) -> str:
    unit_ms = {"hours": HOUR_MS, "minutes": MINUTE_MS}.get(name.rpartition(".")[2])
    return value if unit_ms is None else str(max(-1, int(value) * unit_ms))
