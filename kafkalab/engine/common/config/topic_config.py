"""Validates requested topic configs and computes a topic's effective config values."""

from collections.abc import Mapping

from kafkalab.engine.common.config.broker_config import BrokerConfig
from kafkalab.engine.common.config.definition import ConfigDefinition, ConfigError, ConfigValue, to_text
from kafkalab.engine.common.config.topic_definitions import TOPIC_CONFIGS, ZOOKEEPER_TOPIC_CONFIGS
from kafkalab.engine.common.errors import ApiError, Errors


def validate_topic_configs(
    configs: Mapping[str, str | None],
    broker_config: BrokerConfig | None = None,
    *,
    resulting: Mapping[str, str] | None = None,
    on_zookeeper: bool = False,
) -> None:
    """Validate the configs that a request sets on a topic.

    :param configs: the configs in the request. As in Kafka, a value of None is an error.
    :param broker_config: supplies default values when one config has to be validated against another. If omitted, Kafka's defaults are
        used.
    :param resulting: the topic's complete set of configs after the change, if ``configs`` is only a subset.
    :param on_zookeeper: apply Kafka 3.9's rules. Intended for callers that have no ``broker_config``.
    :raises ApiError: INVALID_CONFIG with Kafka's error message.
    """
    missing = [name for name, text in configs.items() if text is None]
    if missing:
        raise ApiError(Errors.INVALID_CONFIG, f"Null value not supported for topic configs: {','.join(missing)}")
    given = {name: text for name, text in configs.items() if text is not None}
    if broker_config is not None:
        on_zookeeper = broker_config.uses_zookeeper
    _parse(given, ZOOKEEPER_TOPIC_CONFIGS if on_zookeeper else TOPIC_CONFIGS)
    values = _parse({**(resulting or {}), **given}, ZOOKEEPER_TOPIC_CONFIGS)

    def effective(name: str) -> ConfigValue:
        if name in values:
            return values[name]
        return broker_config.topic_default(name) if broker_config is not None else TOPIC_CONFIGS[name].parsed_default()

    low, high = effective("min.compaction.lag.ms"), effective("max.compaction.lag.ms")
    assert isinstance(low, int) and isinstance(high, int), "both lags are integers"
    if low > high:
        raise ApiError(
            Errors.INVALID_CONFIG, f"conflict topic config setting min.compaction.lag.ms ({low}) > max.compaction.lag.ms ({high})"
        )
    if values.get("remote.storage.enable") is True:
        raise ApiError(
            Errors.INVALID_CONFIG,
            "Tiered Storage functionality is disabled in the broker. Topic cannot be configured with remote log storage.",
        )


def _parse(configs: Mapping[str, str], definitions: Mapping[str, ConfigDefinition]) -> dict[str, ConfigValue]:
    values: dict[str, ConfigValue] = {}
    for name, text in configs.items():
        definition = definitions.get(name)
        if definition is None:
            raise ApiError(Errors.INVALID_CONFIG, f"Unknown topic config name: {name}")
        try:
            values[name] = definition.parse(text)
        except ConfigError as error:
            raise ApiError(Errors.INVALID_CONFIG, error.message) from None
    return values


def topic_config_values(broker_config: BrokerConfig, topic_overrides: Mapping[str, str]) -> dict[str, ConfigValue]:
    """Return a topic's effective configs on this node as parsed values.

    Overrides were validated when they were set. An override that this KafkaLab version cannot parse is ignored.
    """
    values: dict[str, ConfigValue] = {}
    for name in TOPIC_CONFIGS:
        text = topic_overrides.get(name)
        if text is None:
            values[name] = broker_config.topic_default(name)
            continue
        try:
            values[name] = ZOOKEEPER_TOPIC_CONFIGS[name].parse(text)
        except ConfigError:
            values[name] = broker_config.topic_default(name)
    return values


def topic_config_map(broker_config: BrokerConfig, topic_overrides: Mapping[str, str]) -> dict[str, str]:
    """Return a topic's effective configs on this node as strings, omitting null values."""
    values = topic_config_values(broker_config, topic_overrides)
    return {name: text for name, value in values.items() if (text := to_text(value)) is not None}
