"""Builds node configs from three layers: Kafka's defaults, a few adjustments for a local cluster, and the user's overrides."""

import logging
from collections.abc import Collection, Iterable, Mapping
from pathlib import Path
from typing import Final

from kafkalab.client.config_providers import fill_variables, has_variable, is_provider_setting
from kafkalab.cluster.plan.ensemble import SERVER_DEFAULTS, SERVER_KEYS
from kafkalab.cluster.plan.listeners import AUTHORIZER, LISTENER_KEYS, LISTENERS
from kafkalab.engine.common.config import (
    ZOOKEEPER_CONFIGS,
    BrokerConfig,
    ConfigError,
    Property,
    definition_of,
    find_definition,
    likely_mistake,
    nearest_names,
    parse_key_value,
    read_properties,
    refuse_promises_of_safety,
)
from kafkalab.engine.common.config.broker_config import check_kraft_bounds
from kafkalab.engine.common.config.broker_definitions import ACL_AUTHORIZER, STANDARD_AUTHORIZER

_log = logging.getLogger(__name__)

REPLICATION_FACTOR_MAX: Final = 3
UNKNOWN_KEYS_NAMED_MAX: Final = 100
"""The maximum number of unknown config keys to list in the log. If a file has more, only a count of the remaining keys is logged."""
KEY_SHOWN_MAX: Final = 80
TYPO_SIMILARITY_MIN: Final = 0.9
"""The similarity threshold at which an unknown key is considered a misspelling of a known key."""

OWNED_KEYS: Final = frozenset(
    {
        "broker.id",
        "controller.quorum.bootstrap.servers",
        "controller.quorum.voters",
        "log.dir",
        "log.dirs",
        "metadata.log.dir",
        "node.id",
        "process.roles",
    }
)
"""The config keys that define a node's identity and directories. KafkaLab sets these keys itself."""
OWNED_ON_ZOOKEEPER: Final = frozenset({"zookeeper.connect", "zookeeper.metadata.migration.enable"})
ZOOKEEPER_KEYS: Final = frozenset({*ZOOKEEPER_CONFIGS, *SERVER_KEYS})
"""The config keys that apply only in ZooKeeper mode. A KRaft cluster treats them as unknown."""


def lab_defaults(brokers: int) -> dict[str, str]:
    """Return the configs for which KafkaLab's default differs from Kafka's default. The README lists them."""
    replication_factor = str(min(REPLICATION_FACTOR_MAX, brokers))
    return {
        "default.replication.factor": replication_factor,
        "offsets.topic.replication.factor": replication_factor,
        "transaction.state.log.replication.factor": replication_factor,
        # Set the minimum ISR low enough to tolerate one offline broker.
        "transaction.state.log.min.isr": "2" if brokers >= REPLICATION_FACTOR_MAX else "1",
        "group.initial.rebalance.delay.ms": "0",
    }


def ensemble_settings(config: Mapping[str, str]) -> dict[str, str]:
    """The config for every ZooKeeper server: KafkaLab's defaults with the user's overrides."""
    return {**SERVER_DEFAULTS, **{key: value for key, value in fill_variables(config).items() if key in SERVER_KEYS}}


def node_settings(config: Mapping[str, str], brokers: int, *, on_zookeeper: bool = False) -> dict[str, str]:
    """Return the config shared by all brokers and controllers: KafkaLab's defaults with the user's overrides applied.

    Variables in the config values are expanded. To avoid persisting the expanded values, the result is never written to disk.

    :raises ConfigError: if a key is unknown or reserved for the cluster host, or if a value is invalid or needs an unsupported security
    feature.
    """
    for key in () if on_zookeeper else sorted(ZOOKEEPER_KEYS & config.keys()):
        raise ConfigError(key, config[key], f"{key} only applies in ZooKeeper mode: start with --zookeeper 3")
    for key in sorted((OWNED_KEYS | OWNED_ON_ZOOKEEPER) & config.keys()):
        raise ConfigError(key, config[key], f"{key} cannot be set: KafkaLab sets it for each node")
    config = fill_variables(config)
    if not on_zookeeper and config.get(AUTHORIZER, "").strip() == ACL_AUTHORIZER:
        raise ConfigError(AUTHORIZER, ACL_AUTHORIZER, f"{ACL_AUTHORIZER} needs ZooKeeper: set {AUTHORIZER}={STANDARD_AUTHORIZER}")
    # Listener configs are handled separately, because they are computed for the whole cluster at once and differ from node to node.
    elsewhere = LISTENER_KEYS | SERVER_KEYS if on_zookeeper else LISTENER_KEYS
    settings = {**lab_defaults(brokers), **{key: value for key, value in config.items() if key not in elsewhere}}
    if not on_zookeeper:
        check_kraft_bounds(settings)
    session_ms = BrokerConfig(settings).get_int("broker.session.timeout.ms")
    if on_zookeeper:
        from kafkalab.engine.zookeeper.ensemble.server.settings import ZooKeeperSettings

        ZooKeeperSettings.parse(ensemble_settings(config))
        # Kafka's default ZooKeeper session timeout is twice as long as the KRaft session timeout. Use the same timeout in both modes, so
        # that their failover times can be compared.
        settings.setdefault("zookeeper.session.timeout.ms", str(session_ms))
    else:
        # Older config files do not set this replication factor. Default to the offsets topic's value, so that share groups work on any
        # cluster where consumer groups work.
        factor = settings.setdefault("share.coordinator.state.topic.replication.factor", settings["offsets.topic.replication.factor"])
        settings.setdefault("share.coordinator.state.topic.min.isr", "2" if int(factor) >= REPLICATION_FACTOR_MAX else "1")
    refuse_promises_of_safety(settings, names_listeners=LISTENERS in config)
    return settings


def read_settings(
    pairs: Iterable[str], config_file: Path | None, *, owned_keys: Collection[str] = OWNED_KEYS, zookeeper_keys: Collection[str] = ()
) -> dict[str, str]:
    """Read the configs specified on the command line, from a ``server.properties`` file and ``KEY=VALUE`` overrides.

    :param owned_keys: keys to ignore in the file because KafkaLab sets them itself. Empty for a standalone node.
    :param zookeeper_keys: the ZooKeeper mode configs to take from the file. They are not validated here.
    :raises ConfigError: if the file cannot be read or an override cannot be parsed. Also raised if the file has an invalid value that is
    not overridden.
    """
    given = dict(parse_key_value(pair) for pair in pairs)
    if config_file is None:
        return given
    return {**settings_in(config_file, read_properties(config_file), given, owned_keys, zookeeper_keys), **given}


def settings_in(
    path: Path, found: Iterable[Property], replaced: Collection[str], owned_keys: Collection[str], zookeeper_keys: Collection[str] = ()
) -> dict[str, str]:
    """Given a config file, extract the configs that can be applied to all brokers.

    Node identity configs, directory configs and unknown keys are skipped and logged. As in Apache Kafka 4, an unknown key in an old file is
    not an error.
    """
    settings: dict[str, Property] = {}
    of_zookeeper: dict[str, str] = {}
    owned: set[str] = set()
    unknown: dict[str, None] = {}
    unnamed = 0
    for setting in found:
        if setting.key in owned_keys:
            owned.add(setting.key)
        elif setting.key in zookeeper_keys:
            of_zookeeper[setting.key] = setting.value
        elif (find_definition(setting.key) is not None and setting.key not in ZOOKEEPER_KEYS) or is_provider_setting(setting.key):
            settings[setting.key] = setting
        elif len(unknown) < UNKNOWN_KEYS_NAMED_MAX:
            unknown[setting.key] = None
        else:
            unnamed += setting.key not in unknown
    if owned:
        _log.info("%s: ignored %s, because KafkaLab sets these configs for each node", path, ", ".join(sorted(owned)))
    if unknown:
        more = f" and {unnamed} more" if unnamed else ""
        what = (
            "ignored configs that KafkaLab does not support" if zookeeper_keys else "ignored configs that Kafka 4 brokers do not recognize"
        )
        _log.warning("%s: %s: %s%s", path, what, ", ".join(map(_with_suggestion, sorted(unknown))), more)
    for key, value, line_number in settings.values():
        if key not in replaced and not is_provider_setting(key) and not has_variable(value):
            _check(path, key, value, line_number, is_kraft=not zookeeper_keys)
    return {key: setting.value for key, setting in settings.items()} | of_zookeeper


def _check(path: Path, key: str, value: str, line_number: int, *, is_kraft: bool) -> None:
    try:
        if is_kraft:
            check_kraft_bounds({key: value})
        definition_of(key).parse(value)
    except ConfigError as e:
        raise ConfigError(key, None, f"{path}, line {line_number}: {e}") from None
    if hint := likely_mistake(value):
        _log.warning("%s, line %d: %s: %s", path, line_number, key if definition_of(key).is_sensitive else f"{key} is {value}", hint)


def _with_suggestion(key: str) -> str:
    near = nearest_names(key, likeness_min=TYPO_SIMILARITY_MIN)
    shown = key if len(key) <= KEY_SHOWN_MAX else f"{key[:KEY_SHOWN_MAX]}…"
    # The file may not be a properties file at all, so escape control characters before they reach the terminal.
    shown = shown if shown.isprintable() else repr(shown)
    return f"{shown} ({near[0]}?)" if near else shown
