"""Formats and parses human-readable config values, for example ``7 d`` for 604800000."""

from typing import Final

from kafkalab.common.amounts import is_integer, parse_integer, parse_size
from kafkalab.engine.common.config.broker_definitions import BROKER_CONFIGS, RELAXED_ON_ZOOKEEPER
from kafkalab.engine.common.config.definition import ConfigError, ConfigType, ListOf, OneOf, to_text
from kafkalab.engine.common.config.topic_definitions import TOPIC_CONFIGS, ZOOKEEPER_TOPIC_CONFIGS
from kafkalab.records.times import parse_duration
from kafkalab.ui.language import tr
from kafkalab.ui.theme.formats import UNKNOWN, format_count

_DEFINITIONS: Final = {**BROKER_CONFIGS, **TOPIC_CONFIGS}
"""Config definitions, keyed by name. A config that exists for both brokers and topics accepts the same values in both cases."""
_ZOOKEEPER_DEFINITIONS: Final = {**BROKER_CONFIGS, **RELAXED_ON_ZOOKEEPER, **ZOOKEEPER_TOPIC_CONFIGS}
_LONG_MAX: Final = str(2**63 - 1)
_UNITS: Final = {
    "ms": (("d", 86_400_000), ("h", 3_600_000), ("min", 60_000), ("s", 1000), ("ms", 1)),
    "bytes": (("GiB", 2**30), ("GB", 10**9), ("MiB", 2**20), ("MB", 10**6), ("KiB", 2**10), ("kB", 1000), ("B", 1)),
}


def _unit(name: str) -> str:
    return name.rpartition(".")[2]


def _unlimited_value(name: str) -> str | None:
    """Return the value that means "unlimited" for this config, if there is one."""
    if name.removeprefix("log.").removeprefix("local.") in ("retention.ms", "retention.bytes"):
        return "-1"
    return _LONG_MAX if name in _DEFINITIONS and _DEFINITIONS[name].default == _LONG_MAX else None


def show_value(name: str, value: str | None) -> str:
    """Format a value in the largest unit that represents it exactly, so that it round-trips through :func:`read_value`."""
    if value is None:
        return UNKNOWN
    if value == _unlimited_value(name):
        return tr("no limit")
    if _unit(name) not in _UNITS or not value.isdecimal() or not 0 < int(value) < 10**15:
        return value
    return next(f"{int(value) // size} {unit}" for unit, size in _UNITS[_unit(name)] if int(value) % size == 0)


def exact_words(name: str, value: str) -> str:
    """Format the raw value that is sent to Kafka, followed by its unit."""
    unit = {"ms": "ms", "bytes": "B"}.get(_unit(name))
    return f"{format_count(int(value))} {unit}" if unit and value.isdecimal() else value


def read_value(name: str, text: str, *, on_zookeeper: bool = False) -> str:
    """Convert user input to the value format that Kafka expects. Raises ValueError with a user-facing message."""
    text = text.strip()
    if text.lower() in ("no limit", "forever", "unlimited", tr("no limit")) and (unlimited := _unlimited_value(name)):
        return unlimited
    definition = (_ZOOKEEPER_DEFINITIONS if on_zookeeper else _DEFINITIONS).get(name)
    if definition is not None and definition.type in (ConfigType.INT, ConfigType.LONG):
        parse = parse_integer if is_integer(text) else {"ms": parse_duration, "bytes": parse_size}.get(_unit(name), parse_integer)
        text = str(parse(text))
    elif definition is None:
        # This config comes from another Kafka version or distribution, so only the broker can validate it.
        return (
            str(parse_duration(text) if _unit(name) == "ms" else parse_size(text))
            if _unit(name) in _UNITS and not is_integer(text)
            else text
        )
    try:
        return to_text(definition.parse(text)) or ""
    except ConfigError as e:
        raise ValueError(tr("Allowed: {values}").format(values=definition.allowed)) from e


def choices_of(name: str) -> list[str]:
    """Return the autocomplete suggestions for a config's value."""
    definition = _DEFINITIONS.get(name)
    if definition is not None and definition.type is ConfigType.BOOLEAN:
        return ["true", "false"]
    if definition is not None and isinstance(definition.valid, OneOf | ListOf):
        return list(definition.valid.words)
    return [tr("no limit")] if _unlimited_value(name) else []
