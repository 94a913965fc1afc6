"""A node's configuration: user-supplied values on top of Kafka's defaults, validated before startup.

Some configs can change at run time (KIP-226). The cluster metadata holds cluster-wide and per-broker dynamic values. A per-broker value
overrides the cluster-wide value, and both override the static value. Reading a config always returns its current value. Code that caches a
value must subscribe to changes.
"""

import difflib
import re
from collections.abc import Callable, Mapping
from types import MappingProxyType
from typing import Final

from kafkalab.engine.common.config.broker_definitions import (
    AUTHORIZER_CONFIGS,
    BROKER_CONFIGS,
    DYNAMIC_ONLY_CONFIGS,
    RELAXED_ON_ZOOKEEPER,
    UNSUPPORTED_ON_ZOOKEEPER,
    ZOOKEEPER_CONFIGS,
    ZOOKEEPER_DEFAULTS,
)
from kafkalab.engine.common.config.definition import ConfigDefinition, ConfigError, ConfigType, ConfigValue, to_text
from kafkalab.engine.common.config.topic_definitions import TOPIC_CONFIGS, TOPIC_SYNONYMS

_DEFAULTS: Final[Mapping[str, ConfigValue]] = MappingProxyType(
    {name: d.parsed_default() for name, d in {**BROKER_CONFIGS, **AUTHORIZER_CONFIGS, **ZOOKEEPER_CONFIGS, **DYNAMIC_ONLY_CONFIGS}.items()}
)
_LISTENER_PREFIX: Final = "listener.name."
_HOST: Final = re.compile(r"[0-9a-zA-Z\-%._:]+")
_NEAREST_MAX: Final = 3


def nearest_names(key: str, names: Mapping[str, ConfigDefinition] = BROKER_CONFIGS, *, likeness_min: float = 0.6) -> tuple[str, ...]:
    """Return the public config names that are most similar to ``key``."""
    public = [name for name, definition in names.items() if not definition.is_internal]
    near = difflib.get_close_matches(key.strip().lower(), public, n=_NEAREST_MAX, cutoff=likeness_min)
    synonyms = TOPIC_SYNONYMS.get(key)
    if synonyms is not None and names is BROKER_CONFIGS:
        # The user gave a topic-level config name, so suggest its broker-level equivalent first.
        near = [synonyms[0].broker_name, *(name for name in near if name != synonyms[0].broker_name)][:_NEAREST_MAX]
    return tuple(near)


def find_definition(key: str) -> ConfigDefinition | None:
    """Return the definition of a broker config, or None if the name is unknown. Names of the form ``listener.name.<listener>.<config>`` are
    supported.
    """
    definition = RELAXED_ON_ZOOKEEPER.get(key) or BROKER_CONFIGS.get(key) or AUTHORIZER_CONFIGS.get(key) or ZOOKEEPER_CONFIGS.get(key)
    if definition is None and key.startswith(_LISTENER_PREFIX):
        # listener.name.<listener>.[<mechanism>.]<config> overrides one config for one listener.
        parts = key.split(".")
        for first in (3, 4):
            definition = definition or BROKER_CONFIGS.get(".".join(parts[first:]))
    return definition


def definition_of(key: str) -> ConfigDefinition:
    """Like :func:`find_definition`, but raise an error for an unknown name.

    :raises ConfigError: if the name is unknown. The message suggests similar names.
    """
    definition = find_definition(key)
    if definition is None:
        if key.startswith(UNSUPPORTED_ON_ZOOKEEPER):
            raise ConfigError(key, None, f"{key} is a Kafka 3.9 config that KafkaLab does not support. Remove it.")
        near = nearest_names(key)
        hint = f"; did you mean {' or '.join(near)}?" if near else ""
        raise ConfigError(key, None, f"Unknown config {key}{hint}")
    return definition


def check_kraft_bounds(settings: Mapping[str, str]) -> None:
    """Validate new config values against the ranges that apply in KRaft mode. For some configs, Kafka 4 allows a narrower range than Kafka
    3.9.

    :raises ConfigError: if a value is invalid, or is valid only in ZooKeeper mode.
    """
    for key in RELAXED_ON_ZOOKEEPER:
        if key in settings:
            BROKER_CONFIGS[key].parse(settings[key])


OnChanged = Callable[[frozenset[str]], None]
_NOTHING: Final[Mapping[str, str]] = MappingProxyType({})


def dynamic_definition_of(key: str) -> ConfigDefinition | None:
    """Look up the definition for a config that is stored in the cluster metadata. Return None if the name is unknown."""
    return None if key in AUTHORIZER_CONFIGS or key in ZOOKEEPER_CONFIGS else DYNAMIC_ONLY_CONFIGS.get(key) or find_definition(key)


class BrokerConfig:
    """Typed access to a node's configs. Each read is just a dictionary lookup.

    :raises ConfigError: if a key is unknown, a value is invalid, or two values conflict.
    """

    __slots__ = ("_subscribers", "_values", "change_checks", "dynamic", "dynamic_default", "overrides")

    def __init__(self, overrides: Mapping[str, str] | None = None) -> None:
        self.overrides: Mapping[str, str] = MappingProxyType(dict(overrides or {}))
        """The static values supplied at startup, as text."""
        self.dynamic_default: Mapping[str, str] = _NOTHING
        """The cluster-wide dynamic values, excluding any that cannot be applied."""
        self.dynamic: Mapping[str, str] = _NOTHING
        """Dynamic values for this broker alone; they override ``dynamic_default``."""
        self.change_checks: list[Callable[[BrokerConfig], None]] = []
        """Validators for dynamic config changes. Each is called with the proposed config and can reject it by raising
        :class:`ConfigError`.
        """
        self._subscribers: list[OnChanged] = []
        self._values: dict[str, ConfigValue] = dict(_DEFAULTS)
        for key, text in {**self.mode_defaults, **self.overrides}.items():
            self._values[key] = definition_of(key).parse(text)
        for check in _CHECKS:
            check(self)

    @property
    def uses_zookeeper(self) -> bool:
        """Whether the node is in ZooKeeper mode or migrating from it. Such a node behaves like Kafka 3.9."""
        return bool(self.overrides.get("zookeeper.connect"))

    @property
    def mode_defaults(self) -> Mapping[str, str]:
        """The config defaults for this node's mode (KRaft or ZooKeeper), where they differ from Kafka 4's defaults."""
        return ZOOKEEPER_DEFAULTS if self.uses_zookeeper else _NOTHING

    # --- dynamic settings --------------------------------------------------------

    def with_dynamic(self, dynamic_default: Mapping[str, str], dynamic: Mapping[str, str]) -> BrokerConfig:
        """Return a copy with the given dynamic values. Unknown configs are stored but have no effect.

        :raises ConfigError: if a value is invalid or two values conflict.
        """
        other = BrokerConfig(self.overrides)
        other.dynamic_default = MappingProxyType(dict(dynamic_default))
        other.dynamic = MappingProxyType(dict(dynamic))
        for texts in (dynamic_default, dynamic):
            for key, text in texts.items():
                definition = dynamic_definition_of(key)
                if definition is not None:
                    other._values[key] = definition.parse(text)
        for check in _CHECKS:
            check(other)
        return other

    def apply_dynamic(self, dynamic_default: Mapping[str, str], dynamic: Mapping[str, str]) -> frozenset[str]:
        """Apply dynamic values, notify the subscribers, and return the names of the configs whose values changed.

        :raises ConfigError: if a value cannot be applied. In that case the config is left unchanged.
        """
        other = self.with_dynamic(dynamic_default, dynamic)
        before, self._values = self._values, other._values
        self.dynamic_default, self.dynamic = other.dynamic_default, other.dynamic
        changed = frozenset(
            key for key in (*before, *(k for k in self._values if k not in before)) if before.get(key) != self._values.get(key)
        )
        if changed:
            for subscriber in tuple(self._subscribers):
                subscriber(changed)
        return changed

    def subscribe(self, on_changed: OnChanged) -> None:
        """Register ``on_changed`` to be called after each change. It receives the names of the changed configs."""
        self._subscribers.append(on_changed)

    def get(self, key: str) -> ConfigValue:
        """Return the value of a config of any type. None represents Kafka's null."""
        try:
            return self._values[key]
        except KeyError:
            raise AssertionError(f"{key} is not a broker setting") from None

    def get_int(self, key: str) -> int:
        """Return the value of a non-nullable INT, SHORT or LONG config."""
        value = self._values[key]
        assert isinstance(value, int), f"{key} is not an integer: {value!r}"
        return value

    get_long = get_int

    def get_double(self, key: str) -> float:
        """Return the value of a DOUBLE config."""
        value = self._values[key]
        assert isinstance(value, float), f"{key} is not a float: {value!r}"
        return value

    def get_boolean(self, key: str) -> bool:
        """Return the value of a BOOLEAN config."""
        value = self._values[key]
        assert isinstance(value, bool), f"{key} is not a boolean: {value!r}"
        return value

    def get_string(self, key: str) -> str:
        """Return the value of a STRING, CLASS or PASSWORD config, or an empty string if it is null."""
        value = self._values[key]
        assert value is None or isinstance(value, str), f"{key} is not a string: {value!r}"
        return value or ""

    def get_list(self, key: str) -> tuple[str, ...]:
        """Return the value of a LIST config, or an empty tuple if it is null."""
        value = self._values[key]
        assert value is None or isinstance(value, tuple), f"{key} is not a list: {value!r}"
        return value or ()

    def of_listener(self, listener_name: str, key: str) -> ConfigValue:
        """Return the value of ``listener.name.<listener>.<config>``, or None if it is not set."""
        return self._values.get(f"{_LISTENER_PREFIX}{listener_name.lower()}.{key}")

    def is_overridden(self, key: str) -> bool:
        """Whether the config was set explicitly, either at startup or dynamically."""
        return key in self.overrides or key in self.dynamic_default or key in self.dynamic

    def text(self, key: str) -> str | None:
        """Return a config value formatted for a DescribeConfigs response, or None if it is null."""
        return to_text(self.get(key))

    @property
    def log_dirs(self) -> tuple[str, ...]:
        """The value of ``log.dirs``, falling back to ``log.dir``."""
        return self.get_list("log.dirs") or self.get_list("log.dir")

    def _first_synonym_value(self, topic_name: str) -> ConfigValue:
        for broker_name, factor in TOPIC_SYNONYMS[topic_name]:
            value = self._values[broker_name]
            if value is not None:
                return value * factor if factor != 1 and isinstance(value, int) else value
        raise AssertionError(f"no broker config provides a value for {topic_name}")

    def topic_default(self, topic_name: str) -> ConfigValue:
        """Return this node's default for a topic config, which applies unless a topic overrides it."""
        if topic_name in TOPIC_SYNONYMS:
            value = self._first_synonym_value(topic_name)
            # A negative log.retention.* value means unlimited retention, whatever its time unit.
            if topic_name == "retention.ms" and isinstance(value, int) and value < 0:
                return -1
            return value
        return TOPIC_CONFIGS[topic_name].parsed_default()


# --- checks between settings --------------------------------------------------------------

_Check = Callable[[BrokerConfig], None]


def _reject(config: BrokerConfig, key: str, message: str) -> None:
    raise ConfigError(key, config.text(key), message)


def _at_most(low: str, high: str) -> _Check:
    def check(config: BrokerConfig) -> None:
        if config.get_int(low) > config.get_int(high):
            key = low if config.is_overridden(low) else high
            _reject(config, key, f"{low} ({config.text(low)}) must be at most {high} ({config.text(high)})")

    return check


def _check_heartbeat(config: BrokerConfig) -> None:
    interval, timeout = "broker.heartbeat.interval.ms", "broker.session.timeout.ms"
    if config.get_int(interval) * 2 > config.get_int(timeout):
        _reject(
            config,
            interval if config.is_overridden(interval) else timeout,
            f"{interval} ({config.text(interval)}) must be less than or equal to half of {timeout} ({config.text(timeout)})",
        )


def _check_times(config: BrokerConfig) -> None:
    for key in (
        "request.timeout.ms",
        "broker.heartbeat.interval.ms",
        "broker.session.timeout.ms",
        "default.replication.factor",
        "replica.fetch.wait.max.ms",
        "replica.lag.time.max.ms",
    ):
        value = config.get(key)
        if isinstance(value, int) and value < 1:
            raise ConfigError(
                key, config.text(key), f"Invalid value {value} for configuration {key}: Value must be at least 1", "at least 1"
            )


def _check_log_times(config: BrokerConfig) -> None:
    for topic_name, low, may_be_endless, words in (
        ("segment.ms", 1, False, "log.roll.ms must be greater than or equal to 1"),
        ("segment.jitter.ms", 0, False, "log.roll.jitter.ms must be greater than or equal to 0"),
        ("retention.ms", 1, True, "log.retention.ms must be unlimited (-1) or, greater than or equal to 1"),
    ):
        value = config.topic_default(topic_name)
        assert isinstance(value, int), "a time is an integer"
        if value < low and not (may_be_endless and value == -1):
            # Find out which config supplied the value. The same setting can have variants in milliseconds, minutes and hours.
            key = next(name for name, _ in TOPIC_SYNONYMS[topic_name] if config.get(name) is not None)
            _reject(config, key, f"requirement failed: {words}")


def _check_cleaner_buffer(config: BrokerConfig) -> None:
    key = "log.cleaner.dedupe.buffer.size"
    threads = config.get_int("log.cleaner.threads")
    if threads and config.get_long(key) // threads <= 1024 * 1024:
        _reject(config, key, f"requirement failed: {key} must be at least 1MB per cleaner thread.")


def _check_queued_bytes(config: BrokerConfig) -> None:
    key = "queued.max.request.bytes"
    if 0 < config.get_long(key) < config.get_int("socket.request.max.bytes"):
        _reject(config, key, f"{key} ({config.text(key)}) must be at least socket.request.max.bytes, or 0 or less for no limit")


def connection_overrides(text: str) -> dict[str, int]:
    """Parse ``max.connections.per.ip.overrides`` into connection limits, keyed by address or host name.

    :raises ConfigError: if an entry is not in ``address:count`` format.
    """
    key = "max.connections.per.ip.overrides"
    limits = {}
    for pair in filter(None, (part.strip() for part in text.split(","))):
        # Split at the last colon, because IPv6 addresses also contain colons.
        host, _, limit = (part.strip() for part in pair.rpartition(":"))
        if not _HOST.fullmatch(host) or not limit.isdecimal():
            raise ConfigError(key, text, f"{key} must be a list of address:count pairs; {pair} is invalid")
        limits[host] = int(limit)
    return limits


def _check_connections_per_ip(config: BrokerConfig) -> None:
    key, overrides = "max.connections.per.ip", "max.connections.per.ip.overrides"
    connection_overrides(config.get_string(overrides))
    if config.get_int(key) == 0 and not config.get_string(overrides):
        _reject(config, key, f"requirement failed: {key} can be set to zero only if {overrides} property is set.")


def _check_cordoned(config: BrokerConfig) -> None:
    key = "cordoned.log.dirs"
    cordoned = config.get_list(key)
    if "*" in cordoned:
        if len(cordoned) > 1:
            _reject(config, key, f"requirement failed: When {key} is set to *, it must not contain other values")
        return
    missing = [directory for directory in cordoned if directory not in config.log_dirs]
    if missing:
        _reject(
            config,
            key,
            f"requirement failed: All entries in {key} must be present in log.dirs or log.dir. Missing entries : {', '.join(missing)}",
        )


def _check_group_bounds(kind: str) -> _Check:
    def check(config: BrokerConfig) -> None:
        prefix = f"group.{kind}."
        for name in ("session.timeout.ms", "heartbeat.interval.ms", "assignment.interval.ms"):
            low, value, high = f"{prefix}min.{name}", f"{prefix}{name}", f"{prefix}max.{name}"
            for smaller, larger, words in (
                (low, high, f"{high} must be greater than or equal to {low}"),
                (low, value, f"{value} must be greater than or equal to {low}"),
                (value, high, f"{value} must be less than or equal to {high}"),
            ):
                if config.get_int(smaller) > config.get_int(larger):
                    _reject(config, next((candidate for candidate in (value, low, high) if config.is_overridden(candidate)), value), words)

    return check


_CHECKS: Final[tuple[_Check, ...]] = (
    _check_times,
    _check_log_times,
    _check_cleaner_buffer,
    _check_heartbeat,
    _at_most("replica.fetch.wait.max.ms", "replica.lag.time.max.ms"),
    _at_most("replica.fetch.wait.max.ms", "replica.socket.timeout.ms"),
    _at_most("group.min.session.timeout.ms", "group.max.session.timeout.ms"),
    _check_queued_bytes,
    _check_connections_per_ip,
    _check_cordoned,
    _check_group_bounds("consumer"),
    _check_group_bounds("share"),
    _check_group_bounds("streams"),
    _at_most("group.streams.num.standby.replicas", "group.streams.max.standby.replicas"),
    _at_most("group.streams.num.warmup.replicas", "group.streams.max.warmup.replicas"),
    _at_most("group.streams.min.task.offset.interval.ms", "group.streams.task.offset.interval.ms"),
)

assert all(BROKER_CONFIGS[s.broker_name].type is not ConfigType.PASSWORD for many in TOPIC_SYNONYMS.values() for s in many)
