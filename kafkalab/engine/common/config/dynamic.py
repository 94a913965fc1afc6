"""The rules for dynamic broker configs (KIP-226), which can change at run time.

As in Kafka, a config is read-only, per-broker or cluster-wide. A cluster-wide config can also be set for a single broker. Security configs
are changed per listener, using ``listener.name.<listener>.<config>``. Unknown configs are accepted, because they may belong to a plugin. A
single change can at most double or halve the size of a thread pool.
"""

import re
from collections.abc import Iterable, Mapping
from typing import Final

from kafkalab.engine.common.config.broker_config import BrokerConfig, check_kraft_bounds
from kafkalab.engine.common.config.broker_definitions import BROKER_CONFIGS, DYNAMIC_ONLY_CONFIGS, RELAXED_ON_ZOOKEEPER
from kafkalab.engine.common.config.definition import ConfigDefinition, ConfigError, UpdateMode
from kafkalab.engine.common.errors import ApiError, Errors

_LISTENER_CONFIG: Final = re.compile(r"listener\.name\.[^.]*\.(.*)", re.DOTALL)
_SECURITY_CONFIGS: Final = frozenset(
    {
        "ssl.keystore.type",
        "ssl.keystore.location",
        "ssl.keystore.password",
        "ssl.key.password",
        "ssl.truststore.type",
        "ssl.truststore.location",
        "ssl.truststore.password",
        "ssl.keystore.certificate.chain",
        "ssl.keystore.key",
        "ssl.truststore.certificates",
    }
)
_CLUSTER_LEVEL_LISTENER_CONFIGS: Final = frozenset({"max.connections", "max.connection.creation.rate", "num.network.threads"})
_THREAD_POOLS: Final = (
    "num.io.threads",
    "num.network.threads",
    "num.replica.fetchers",
    "num.recovery.threads.per.data.dir",
    "background.threads",
    "remote.log.reader.threads",
    "remote.log.manager.copier.thread.pool.size",
    "remote.log.manager.expiration.thread.pool.size",
    "remote.log.manager.follower.thread.pool.size",
)
# These configs cannot change at run time, because a node binds its ports only at startup.
_FIXED_WHILE_RUNNING: Final = ("listeners", "listener.security.protocol.map")


def is_dynamic(name: str) -> bool:
    """Whether a broker config can change while the broker runs."""
    definition = BROKER_CONFIGS.get(name)
    return name in DYNAMIC_ONLY_CONFIGS or (definition is not None and definition.update_mode is not UpdateMode.READ_ONLY)


def applicable(configs: Mapping[str, str], *, per_broker: bool) -> dict[str, str]:
    """Filter the configs from the cluster metadata, keeping only the configs that can be applied dynamically. As in Kafka, the rest are
    ignored.
    """
    given = {name: text for name, text in configs.items() if _parses(name, text)}
    dropped = {*_non_dynamic(given), *_unprefixed_security(given), *(() if per_broker else _per_broker(given))}
    return {name: text for name, text in given.items() if name not in dropped}


def validate_dynamic_configs(configs: Mapping[str, str], config: BrokerConfig, *, per_broker: bool) -> None:
    """Validate the per-broker or cluster-wide dynamic configs as they would be after the requested change.

    :raises ApiError: INVALID_REQUEST with Kafka's error message.
    """
    try:
        _reject_any(_non_dynamic(configs), "Cannot update these configs dynamically")
        _reject_any(
            _unprefixed_security(configs), "These security configs can be dynamically updated only per-listener using the listener prefix"
        )
        if not config.uses_zookeeper:
            current = config.dynamic if per_broker else config.dynamic_default
            check_kraft_bounds({name: text for name, text in configs.items() if current.get(name) != text})
        for name, text in configs.items():
            definition = _dynamic_definition(name)
            if definition is not None:
                definition.parse(text)
        if not per_broker:
            _reject_any(_per_broker(configs), "Cannot update these configs at default cluster level, broker id must be specified")
        if per_broker:
            candidate = config.with_dynamic(config.dynamic_default, configs)
        else:
            candidate = config.with_dynamic(configs, config.dynamic)
        complaint = _reconfiguration_error(config, candidate)
        for check in config.change_checks:
            check(candidate)
    except ConfigError as error:
        raise ApiError(Errors.INVALID_REQUEST, error.message) from None
    if complaint is not None:
        # This message reads oddly, but it matches Kafka's. Kafka inserts the explanation where the rejected value would normally appear.
        raise ApiError(
            Errors.INVALID_REQUEST,
            f"Invalid value org.apache.kafka.common.config.ConfigException: {complaint} for configuration Invalid dynamic configuration",
        )


def _base_name(name: str) -> str:
    listener = _LISTENER_CONFIG.match(name)
    return name if listener is None else listener.group(1)


def _dynamic_definition(name: str) -> ConfigDefinition | None:
    """Return the definition used to type-check a dynamic config. Return None for non-dynamic configs, which Kafka does not type-check."""
    base = _base_name(name)
    if not is_dynamic(base):
        return None
    return DYNAMIC_ONLY_CONFIGS.get(base) or RELAXED_ON_ZOOKEEPER.get(base) or BROKER_CONFIGS[base]


def _parses(name: str, text: str) -> bool:
    definition = _dynamic_definition(name)
    if definition is not None:
        try:
            definition.parse(text)
        except ConfigError:
            return False
    return True


def _non_dynamic(configs: Iterable[str]) -> list[str]:
    return [name for name in configs if name in BROKER_CONFIGS and not is_dynamic(name)]


def _unprefixed_security(configs: Iterable[str]) -> list[str]:
    return [name for name in configs if name in _SECURITY_CONFIGS]


def _per_broker(configs: Iterable[str]) -> list[str]:
    found = []
    for name in configs:
        definition = BROKER_CONFIGS.get(name)
        base = _base_name(name)
        is_of_listener = base != name and base not in _CLUSTER_LEVEL_LISTENER_CONFIGS
        if is_of_listener or (definition is not None and definition.update_mode is UpdateMode.PER_BROKER):
            found.append(name)
    return found


def _reject_any(names: Iterable[str], message: str) -> None:
    refused = sorted(names)
    if refused:
        raise ConfigError(refused[0], None, f"{message}: [{', '.join(refused)}]")


def _reconfiguration_error(old: BrokerConfig, new: BrokerConfig) -> str | None:
    return (
        _thread_pool_error(old, new)
        or _cleaner_error(old, new)
        or _retention_error(new)
        or _connections_error(old, new)
        or _static_config_error(old, new)
    )


def _thread_pool_error(old: BrokerConfig, new: BrokerConfig) -> str | None:
    for name in _THREAD_POOLS:
        before, after = old.get_int(name), new.get_int(name)
        # Skip the check if the current size is -1, which in Kafka 3.9 means that the thread pool size is derived automatically.
        if before in (after, -1):
            continue
        what = f"Dynamic thread count update validation failed for {name}={after}"
        if after < before // 2:
            return f"{what}, value should be at least half the current value {before}"
        if after > before * 2:
            return f"{what}, value should not be greater than double the current value {before}"
    return None


def _cleaner_error(old: BrokerConfig, new: BrokerConfig) -> str | None:
    before, after = old.get_int("log.cleaner.threads"), new.get_int("log.cleaner.threads")
    if before == after:
        return None
    if after < 1:
        return "Log cleaner threads should be at least 1"
    if after < before // 2:
        return f"Log cleaner threads cannot be reduced to less than half the current value {before}"
    if after > before * 2:
        return f"Log cleaner threads cannot be increased to more than double the current value {before}"
    return None


def _retention_error(new: BrokerConfig) -> str | None:
    for local_name, whole_name, topic_name in (
        ("log.local.retention.ms", "log.retention.ms", "retention.ms"),
        ("log.local.retention.bytes", "log.retention.bytes", "retention.bytes"),
    ):
        local, whole = new.get_int(local_name), new.topic_default(topic_name)
        assert isinstance(whole, int), "retention is a number"
        if whole > -1 and local != -2:
            if local == -1:
                return f"Invalid value -1 for configuration {local_name}: Value must not be -1 as {whole_name} value is set as {whole}."
            if local > whole:
                return (
                    f"Invalid value {local} for configuration {local_name}: "
                    f"Value must not be more than {whole_name} property value: {whole}"
                )
    return None


def _connections_error(old: BrokerConfig, new: BrokerConfig) -> str | None:
    for name in ("max.connections", "max.connection.creation.rate"):
        value = new.get_int(name)
        if value != old.get_int(name) and value <= 0:
            return f"Invalid {name} {value}"
    return None


def _static_config_error(old: BrokerConfig, new: BrokerConfig) -> str | None:
    for name in _FIXED_WHILE_RUNNING:
        if old.get(name) != new.get(name):
            return f"{name} cannot be changed while a KafkaLab node is running, because ports are bound at startup"
    return None
