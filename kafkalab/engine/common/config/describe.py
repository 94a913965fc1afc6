"""Builds DescribeConfigs entries (value, source and synonyms) for topics, brokers, groups and metrics subscriptions."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from kafkalab.engine.common.config.broker_config import BrokerConfig, definition_of
from kafkalab.engine.common.config.broker_definitions import BROKER_CONFIGS, DYNAMIC_ONLY_CONFIGS, RETIRED_BROKER_CONFIGS
from kafkalab.engine.common.config.client_metrics_config import CLIENT_METRICS_CONFIGS, client_metrics_values
from kafkalab.engine.common.config.definition import ConfigDefinition, ConfigError, ConfigSource, ConfigType, to_text
from kafkalab.engine.common.config.dynamic import is_dynamic
from kafkalab.engine.common.config.group_config import GROUP_CONFIGS, GROUP_SYNONYMS, group_config_values
from kafkalab.engine.common.config.topic_config import topic_config_values
from kafkalab.engine.common.config.topic_definitions import RETIRED_TOPIC_CONFIGS, TOPIC_CONFIGS, TOPIC_SYNONYMS, Synonym


@dataclass(frozen=True, slots=True)
class ConfigSynonym:
    """A config value together with its source. A config's synonyms are listed in order of precedence."""

    name: str
    value: str | None
    source: ConfigSource


@dataclass(frozen=True, slots=True)
class ConfigEntry:
    """One config in a DescribeConfigs response."""

    name: str
    value: str | None
    source: ConfigSource
    type: ConfigType | None
    """The config type, or None if the config is unknown."""
    is_read_only: bool
    is_sensitive: bool
    synonyms: tuple[ConfigSynonym, ...]
    doc: str | None


_LISTENER_CONFIG = re.compile(r"listener\.name\.[^.]*\.(.*)", re.DOTALL)
# Groups of configs that control the same setting. When DescribeConfigs describes one of these configs, it lists the whole group as
# synonyms.
_BROKER_SYNONYMS: dict[str, tuple[str, ...]] = {}
for _chain in TOPIC_SYNONYMS.values():
    if len(_chain) > 1:
        for _synonym in _chain:
            _BROKER_SYNONYMS[_synonym.broker_name] = tuple(synonym.broker_name for synonym in _chain)
# Kafka omits this config's synonym from DescribeConfigs responses.
_BROKER_SYNONYMS["log.flush.scheduler.interval.ms"] = ("log.flush.scheduler.interval.ms",)


def _broker_synonyms(name: str, broker_config: BrokerConfig, *, is_sensitive: bool) -> tuple[ConfigSynonym, ...]:
    names = _BROKER_SYNONYMS.get(name, (name,))
    listener = _LISTENER_CONFIG.match(name)
    if listener is not None:
        # A listener-prefixed config overrides the unprefixed config.
        names = (name, listener.group(1))
    found: list[ConfigSynonym] = []

    def add(source: ConfigSource, values: Mapping[str, str | None]) -> None:
        for synonym_name in names:
            text = values.get(synonym_name)
            if text is not None:
                found.append(ConfigSynonym(synonym_name, None if is_sensitive else text, source))

    add(ConfigSource.DYNAMIC_BROKER_CONFIG, broker_config.dynamic)
    add(ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, broker_config.dynamic_default)
    add(ConfigSource.STATIC_BROKER_CONFIG, broker_config.overrides)
    defaults = {config_name: BROKER_CONFIGS[config_name].default for config_name in names if config_name in BROKER_CONFIGS}
    add(ConfigSource.DEFAULT_CONFIG, {**defaults, **broker_config.mode_defaults})
    # As in Kafka, drop any synonyms that come before the first entry for the requested config name.
    while found and found[0].name != name:
        found.pop(0)
    return tuple(found)


def topic_config_view(broker_config: BrokerConfig, topic_overrides: Mapping[str, str]) -> tuple[ConfigEntry, ...]:
    """Return DescribeConfigs entries for all of a topic's configs, in name order. Internal configs are included only if they are set."""
    values = topic_config_values(broker_config, topic_overrides)
    entries = []
    for name in sorted(TOPIC_CONFIGS):
        definition = TOPIC_CONFIGS[name]
        if definition.is_internal and name not in topic_overrides:
            continue
        text = to_text(values[name])
        synonyms: tuple[ConfigSynonym, ...] = ()
        chain: tuple[Synonym, ...] = TOPIC_SYNONYMS.get(name, ())
        if chain:
            synonyms = _broker_synonyms(chain[0].broker_name, broker_config, is_sensitive=False)
        if name in topic_overrides:
            synonyms = (ConfigSynonym(name, text, ConfigSource.TOPIC_CONFIG), *synonyms)
        entries.append(_entry(definition, name, text, synonyms, is_read_only=False))
    for name, definition in RETIRED_TOPIC_CONFIGS.items():
        if broker_config.uses_zookeeper and name in topic_overrides:
            own = ConfigSynonym(name, topic_overrides[name], ConfigSource.TOPIC_CONFIG)
            entries.append(_entry(definition, name, own.value, (own,), is_read_only=False))
    return tuple(entries)


def broker_config_view(broker_config: BrokerConfig) -> tuple[ConfigEntry, ...]:
    """Return DescribeConfigs entries for all of a broker's configs, in name order. Internal configs are included only if they are set."""
    names = {*BROKER_CONFIGS, *broker_config.overrides, *broker_config.dynamic_default, *broker_config.dynamic}
    return tuple(entry for name in sorted(names) if (entry := broker_entry(name, broker_config)) is not None)


def is_sensitive_on_broker(name: str) -> bool:
    """Whether a broker config's value must be hidden. Unknown configs are hidden too, because they may be plugin passwords."""
    definition = _definition(name)
    return definition is None or definition.is_sensitive


def broker_entry(name: str, broker_config: BrokerConfig) -> ConfigEntry | None:
    """Describe one broker config. Return None if it is internal and not set."""
    definition = _definition(name)
    if definition is not None and definition.is_internal and not broker_config.is_overridden(name):
        return None
    is_sensitive = is_sensitive_on_broker(name)
    synonyms = _broker_synonyms(name, broker_config, is_sensitive=is_sensitive)
    if definition is None:
        return _unknown_entry(name, synonyms)
    # A config that was removed in Kafka 4 can have a stored dynamic value, but that value is never applied.
    text = synonyms[0].value if synonyms and name in RETIRED_BROKER_CONFIGS else broker_config.text(name)
    return _entry(definition, name, text, synonyms, is_read_only=not is_dynamic(name))


def dynamic_default_view(broker_config: BrokerConfig) -> tuple[ConfigEntry, ...]:
    """Return DescribeConfigs entries for the cluster-wide dynamic broker configs."""
    entries = []
    for name, text in sorted(broker_config.dynamic_default.items()):
        definition = _definition(name)
        is_sensitive = definition is None or definition.is_sensitive
        synonyms = tuple(
            synonym
            for synonym in _broker_synonyms(name, broker_config, is_sensitive=is_sensitive)
            if synonym.source is ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG
        )
        if definition is None:
            entries.append(_unknown_entry(name, synonyms))
        else:
            entries.append(_entry(definition, name, text, synonyms, is_read_only=not is_dynamic(name)))
    return tuple(entries)


def group_config_view(broker_config: BrokerConfig, group_overrides: Mapping[str, str]) -> tuple[ConfigEntry, ...]:
    values = group_config_values(broker_config, group_overrides)
    entries = []
    for name in sorted(GROUP_CONFIGS):
        definition = GROUP_CONFIGS[name]
        text = to_text(values[name])
        broker_name = GROUP_SYNONYMS.get(name)
        if definition.is_internal and name not in group_overrides and not broker_config.is_overridden(broker_name or ""):
            continue
        if name == "streams.assignor.name":
            broker_name = "group.streams.assignors"
        if broker_name is not None:
            synonyms = _broker_synonyms(broker_name, broker_config, is_sensitive=False)
        else:
            synonyms = (ConfigSynonym(name, definition.default, ConfigSource.DEFAULT_CONFIG),)
        if name in group_overrides:
            synonyms = (ConfigSynonym(name, text, ConfigSource.GROUP_CONFIG), *synonyms)
        entries.append(_entry(definition, name, text, synonyms, is_read_only=False))
    return tuple(entries)


def client_metrics_view(overrides: Mapping[str, str]) -> tuple[ConfigEntry, ...]:
    values = client_metrics_values(overrides)
    entries = []
    for name in sorted(CLIENT_METRICS_CONFIGS):
        text = to_text(values[name])
        synonyms = (ConfigSynonym(name, text, ConfigSource.CLIENT_METRICS_CONFIG),) if name in overrides else ()
        entries.append(_entry(CLIENT_METRICS_CONFIGS[name], name, text, synonyms, is_read_only=False))
    return tuple(entries)


def _definition(name: str) -> ConfigDefinition | None:
    if name in DYNAMIC_ONLY_CONFIGS:
        return DYNAMIC_ONLY_CONFIGS[name]
    try:
        return definition_of(name)
    except ConfigError:
        return None


def _entry(
    definition: ConfigDefinition, name: str, text: str | None, synonyms: tuple[ConfigSynonym, ...], *, is_read_only: bool
) -> ConfigEntry:
    source = synonyms[0].source if synonyms else ConfigSource.DEFAULT_CONFIG
    is_sensitive = definition.is_sensitive
    return ConfigEntry(
        name, None if is_sensitive else text, source, definition.type, is_read_only, is_sensitive, synonyms, definition.doc or None
    )


def _unknown_entry(name: str, synonyms: tuple[ConfigSynonym, ...]) -> ConfigEntry:
    source = synonyms[0].source if synonyms else ConfigSource.DEFAULT_CONFIG
    return ConfigEntry(name, None, source, None, not is_dynamic(name), True, synonyms, None)
