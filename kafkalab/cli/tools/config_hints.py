"""Explains why a config was rejected and suggests a fix. This module is imported only when needed, because it loads the large tables of
config definitions.
"""

import re
from collections.abc import Mapping
from typing import Final

from kafkalab.cli.tools.config_resources import Resource
from kafkalab.cli.tools.frame.errors import did_you_mean
from kafkalab.common.amounts import Amount, read_duration, read_size
from kafkalab.engine.common import config
from kafkalab.engine.common.config.broker_definitions import AUTHORIZER_CONFIGS
from kafkalab.engine.common.config.topic_definitions import RETIRED_TOPIC_CONFIGS

_DEFINITIONS: Final = {
    Resource.TOPIC: config.TOPIC_CONFIGS,
    Resource.BROKER: config.BROKER_CONFIGS,
    Resource.GROUP: config.GROUP_CONFIGS,
    Resource.CLIENT_METRICS: config.CLIENT_METRICS_CONFIGS,
}
_OF_BROKER_SETTING: Final = {
    synonym.broker_name: (name, synonym.factor) for name, synonyms in config.TOPIC_SYNONYMS.items() for synonym in synonyms
}
_NOT_SETTINGS: Final = {
    "partitions": "Partitions are added with kafka-topics.sh --alter --partitions.",
    "replication.factor": "Replicas are set with kafka-topics.sh --create, and changed with kafka-reassign-partitions.sh.",
}


def config_hint(kind: Resource, settings: Mapping[str, str]) -> str | None:
    """Return a hint that explains why a resource's configs are invalid, based on Kafka 4.4's config definitions."""
    hints = (_name_hint(kind, name, value) or _value_hint(kind, name, value) for name, value in settings.items())
    return " ".join(filter(None, hints)) or None


def _name_hint(kind: Resource, name: str, value: str) -> str | None:
    known = _DEFINITIONS.get(kind, {})
    if kind is Resource.BROKER:
        return _broker_hint(name, value)
    if name in known:
        return None
    if kind is Resource.TOPIC:
        if name in RETIRED_TOPIC_CONFIGS:
            return f"{name} exists only up to Kafka 3.9 and in KafkaLab's ZooKeeper mode."
        if name in _OF_BROKER_SETTING:
            own, factor = _OF_BROKER_SETTING[name]
            return f"{name} is a broker config. For a topic, use {_converted(own, value, factor)}."
        if f"log.{name}" in _OF_BROKER_SETTING:
            own, factor = _OF_BROKER_SETTING[f"log.{name}"]
            return f"Did you mean {_converted(own, value, factor)}?"
        if hint := _NOT_SETTINGS.get(name.removeprefix("num.").removeprefix("default.")):
            return hint
    if name in config.BROKER_CONFIGS and name.removeprefix("group.") not in known:
        return f"{name} can only be set for brokers."
    return did_you_mean(name, known)


def _broker_hint(name: str, value: str) -> str | None:
    if name not in config.BROKER_CONFIGS and name not in AUTHORIZER_CONFIGS:
        if name in config.TOPIC_SYNONYMS:
            return f"{name} is a topic config, which brokers ignore. For a broker, use {config.TOPIC_SYNONYMS[name][0].broker_name}."
        return None
    if config.is_dynamic(name):
        return None
    own, factor = _OF_BROKER_SETTING.get(name, ("", 1))
    if factor > 1:
        return (
            f"{name} is only read at startup. For a running broker, use "
            f"{_converted(config.TOPIC_SYNONYMS[own][0].broker_name, value, factor)}."
        )
    return f"{name} is only read at startup: set it in server.properties and restart the broker."


def _converted(name: str, value: str, factor: int) -> str:
    if factor == 1:
        return f"{name}={value}" if value else name
    return f"{name}={max(-1, int(value) * factor)}" if re.fullmatch(r"-?\d{1,18}", value) else name


def _without_unit(name: str, value: str) -> Amount | None:
    if name.endswith(".ms"):
        return read_duration(value)
    if name.endswith(".bytes") and value[-1:].isalpha():
        # Interpret size units as powers of 1024, to match Kafka's default sizes.
        return read_size(value, kilo=1024)
    return None


def _value_hint(kind: Resource, name: str, value: str) -> str | None:
    definition = _DEFINITIONS.get(kind, {}).get(name)
    if definition is None or definition.type is config.ConfigType.PASSWORD:
        return None
    if (amount := _without_unit(name, value)) is not None and amount >= 0:
        return f"Values cannot include a unit. Use {name}={int(amount)}."
    mistake = config.likely_mistake(value)
    return f"In {name}, {mistake}." if mistake else None
