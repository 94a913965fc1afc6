"""Broker, topic, group and client metrics configs: definitions, validation and effective values. Start at definition.py."""

from kafkalab.engine.common.config.broker_config import BrokerConfig, connection_overrides, definition_of, find_definition, nearest_names
from kafkalab.engine.common.config.broker_definitions import BROKER_CONFIGS, RACK_AWARE_SELECTOR, ZOOKEEPER_CONFIGS
from kafkalab.engine.common.config.client_metrics_config import (
    CLIENT_METRICS_CONFIGS,
    INTERVAL_MS_DEFAULT,
    MetricsSubscription,
    parse_client_metrics_configs,
    validate_client_metrics_configs,
)
from kafkalab.engine.common.config.definition import (
    ConfigDefinition,
    ConfigError,
    ConfigSource,
    ConfigType,
    ConfigValue,
    UpdateMode,
    likely_mistake,
    to_text,
)
from kafkalab.engine.common.config.describe import (
    ConfigEntry,
    ConfigSynonym,
    broker_config_view,
    client_metrics_view,
    dynamic_default_view,
    group_config_view,
    topic_config_view,
)
from kafkalab.engine.common.config.dynamic import applicable, is_dynamic, validate_dynamic_configs
from kafkalab.engine.common.config.group_config import ASSIGNOR_NAMES, GROUP_CONFIGS, validate_group_configs
from kafkalab.engine.common.config.properties import Property, parse_key_value, parse_properties, read_properties
from kafkalab.engine.common.config.topic_config import topic_config_map, topic_config_values, validate_topic_configs
from kafkalab.engine.common.config.topic_definitions import TOPIC_CONFIGS, TOPIC_SYNONYMS
from kafkalab.engine.common.config.without_effect import (
    GROUP_SETTINGS_WITHOUT_EFFECT,
    TOPIC_SETTINGS_WITHOUT_EFFECT,
    refuse_promises_of_safety,
    settings_without_effect,
    warning_of,
)

__all__ = [
    "ASSIGNOR_NAMES",
    "BROKER_CONFIGS",
    "CLIENT_METRICS_CONFIGS",
    "GROUP_CONFIGS",
    "GROUP_SETTINGS_WITHOUT_EFFECT",
    "INTERVAL_MS_DEFAULT",
    "RACK_AWARE_SELECTOR",
    "TOPIC_CONFIGS",
    "TOPIC_SETTINGS_WITHOUT_EFFECT",
    "TOPIC_SYNONYMS",
    "ZOOKEEPER_CONFIGS",
    "BrokerConfig",
    "ConfigDefinition",
    "ConfigEntry",
    "ConfigError",
    "ConfigSource",
    "ConfigSynonym",
    "ConfigType",
    "ConfigValue",
    "MetricsSubscription",
    "Property",
    "UpdateMode",
    "applicable",
    "broker_config_view",
    "client_metrics_view",
    "connection_overrides",
    "definition_of",
    "dynamic_default_view",
    "find_definition",
    "group_config_view",
    "is_dynamic",
    "likely_mistake",
    "nearest_names",
    "parse_client_metrics_configs",
    "parse_key_value",
    "parse_properties",
    "read_properties",
    "refuse_promises_of_safety",
    "settings_without_effect",
    "to_text",
    "topic_config_map",
    "topic_config_values",
    "topic_config_view",
    "validate_client_metrics_configs",
    "validate_dynamic_configs",
    "validate_group_configs",
    "validate_topic_configs",
    "warning_of",
]
