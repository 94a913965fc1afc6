"""The broker and topic configs that lessons may set. None of them can refer to a file, an address or external code."""

from collections.abc import Mapping
from typing import Final

from kafkalab.client.config_providers import has_variable
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import BROKER_CONFIGS, TOPIC_CONFIGS, ConfigDefinition, ConfigError, ConfigType
from kafkalab.engine.common.config.broker_definitions import DYNAMIC_ONLY_CONFIGS, ZOOKEEPER_CONFIGS
from kafkalab.engine.common.config.topic_definitions import ZOOKEEPER_TOPIC_CONFIGS
from kafkalab.learn.lessons.errors import unknown_word

_OF_BROKERS: Final = {**BROKER_CONFIGS, **DYNAMIC_ONLY_CONFIGS, **ZOOKEEPER_CONFIGS}
_PLAIN_TYPES: Final = frozenset({ConfigType.BOOLEAN, ConfigType.INT, ConfigType.SHORT, ConfigType.LONG, ConfigType.DOUBLE})
STRING_CONFIGS: Final = (
    "compression.type",
    "group.consumer.assignors",
    "group.consumer.migration.policy",
    "group.coordinator.rebalance.protocols",
    "log.cleanup.policy",
    "log.message.timestamp.type",
    "replica.selector.class",
)
"""The string-valued broker configs that lessons may set. Each one selects from a fixed set of built-in options. All other allowed configs
are numeric or boolean.
"""
_OF_THE_HOST: Final = ("broker.id", "node.id", "zookeeper.metadata.migration.enable")


def check_broker_settings(settings: Mapping[str, str | None]) -> None:
    """Validate a lesson's broker configs.

    :raises ValueError: for an unknown or forbidden config, or an invalid value.
    """
    for name, value in settings.items():
        definition = _definition(name, _OF_BROKERS)
        if (definition.type not in _PLAIN_TYPES and name not in STRING_CONFIGS) or name in _OF_THE_HOST:
            raise ValueError(
                translatable(
                    "A lesson cannot set {setting}, because it could give access to resources outside the lesson's cluster."
                ).format(setting=name)
            )
        _check_value(definition, value)


def check_topic_settings(settings: Mapping[str, str | None], *, checks_values: bool, on_zookeeper: bool = False) -> None:
    """Validate a lesson's topic configs.

    :raises ValueError: for an unknown config or an invalid value.
    """
    for name, value in settings.items():
        _check_value(_definition(name, ZOOKEEPER_TOPIC_CONFIGS if on_zookeeper else TOPIC_CONFIGS), value if checks_values else None)


def _definition(name: str, known: Mapping[str, ConfigDefinition]) -> ConfigDefinition:
    if name not in known:
        raise unknown_word(name, known)
    return known[name]


def _check_value(definition: ConfigDefinition, value: str | None) -> None:
    if value is None:
        return
    if has_variable(value):
        raise ValueError(translatable("Lesson configs cannot contain variables."))
    try:
        definition.parse(value)
    except ConfigError as e:
        raise ValueError(str(e)) from None
