"""Defines configs (name, type, default and allowed values), and parses and formats their values.

The tables in :mod:`broker_definitions` and :mod:`topic_definitions` are built from these definitions. Values are parsed as in Kafka:
surrounding whitespace is stripped, booleans are case-insensitive, and lists are split at commas. Invalid values are rejected with Kafka's
error messages.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, IntEnum
from typing import Final, Protocol

from kafkalab.engine.common.config.lists import list_items
from kafkalab.engine.common.values import ByFields

ConfigValue = bool | int | float | str | tuple[str, ...] | None


# The last five characters are Windows-1252 quotation marks that have been misdecoded as ISO-8859-1.
_QUOTES: Final = "\"'`\u00ab\u00bb\u2018\u2019\u201a\u201c\u201d\u201e\x84\x91\x92\x93\x94"


def likely_mistake(value: str) -> str:
    """Return a hint if a value seems to include a comment or stray quotes. Otherwise, return an empty string."""
    text = value.strip()
    if len(text) > 1 and text[0] in _QUOTES and text[-1] in _QUOTES:
        return "the quotes are treated as part of the value, so remove them"
    if " #" in text or "\t#" in text:
        return "the text after # is treated as part of the value, so put comments on a separate line"
    return ""


class ConfigError(Exception):
    """Raised for an invalid config. Holds the config name, the rejected value and the allowed values."""

    def __init__(self, key: str, value: str | None, message: str, allowed: str = "") -> None:
        told = f"{message} (allowed: {allowed})" if allowed else message
        super().__init__(f"{told}; {hint}" if (hint := likely_mistake(value or "")) else told)
        self.key = key
        self.value = value
        self.message = message
        self.allowed = allowed


class ConfigType(IntEnum):
    """The type of a config. The enum values are the codes used in DescribeConfigs responses."""

    BOOLEAN = 1
    STRING = 2
    INT = 3
    SHORT = 4
    LONG = 5
    DOUBLE = 6
    LIST = 7
    CLASS = 8
    PASSWORD = 9


class ConfigSource(IntEnum):
    """The source of a config value. The enum values are the codes used in DescribeConfigs responses."""

    TOPIC_CONFIG = 1
    DYNAMIC_BROKER_CONFIG = 2
    DYNAMIC_DEFAULT_BROKER_CONFIG = 3
    STATIC_BROKER_CONFIG = 4
    DEFAULT_CONFIG = 5
    DYNAMIC_BROKER_LOGGER_CONFIG = 6
    CLIENT_METRICS_CONFIG = 7
    GROUP_CONFIG = 8


class UpdateMode(Enum):
    """Whether a broker config is read-only, or can be updated dynamically per broker or cluster-wide."""

    READ_ONLY = "read-only"
    PER_BROKER = "per-broker"
    CLUSTER_WIDE = "cluster-wide"


_INTEGER_BOUNDS: Final = {
    ConfigType.SHORT: (-(2**15), 2**15 - 1),
    ConfigType.INT: (-(2**31), 2**31 - 1),
    ConfigType.LONG: (-(2**63), 2**63 - 1),
}
_INTEGER: Final = re.compile(r"[+-]?[0-9]+\Z", re.ASCII)
_DOUBLE: Final = re.compile(r"[+-]?(?:NaN|Infinity|(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:[eE][+-]?[0-9]+)?)\Z", re.ASCII)


class Validator(Protocol):
    """Validates parsed config values."""

    @property
    def allowed(self) -> str:
        """A description of the allowed values."""

    def complaint(self, value: ConfigValue) -> str | None:
        """Return Kafka's error message for an invalid value, or None if the value is valid."""


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class Range(ByFields):
    """Accepts a number within inclusive bounds. A bound of None means unbounded."""

    low: int | float | None = None
    high: int | float | None = None

    @property
    def allowed(self) -> str:
        if self.high is None:
            return f"at least {self.low}"
        if self.low is None:
            return f"at most {self.high}"
        return f"{self.low} to {self.high}"

    def complaint(self, value: ConfigValue) -> str | None:
        if value is None:
            return None
        assert isinstance(value, int | float), "Range applies to numbers"
        if self.low is not None and value < self.low:
            return f"Value must be at least {self.low}"
        if self.high is not None and value > self.high:
            return f"Value must be no more than {self.high}"
        return None


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class RangeOr(ByFields):
    """Accepts a number within a range. Also accepts one out-of-range sentinel value, which means "use the default"."""

    low: int
    high: int
    other: int

    @property
    def allowed(self) -> str:
        return f"{self.low} to {self.high}, or {self.other}"

    def complaint(self, value: ConfigValue) -> str | None:
        assert isinstance(value, int), "RangeOr applies to numbers"
        if self.low <= value <= self.high or value == self.other:
            return None
        return f"Value must be between {self.low} and {self.high} or equal to {self.other}"


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class OneOf(ByFields):
    """Accepts a string from a fixed set."""

    words: tuple[str, ...]
    ignore_case: bool = False

    @property
    def allowed(self) -> str:
        return ", ".join(self.words)

    def complaint(self, value: ConfigValue) -> str | None:
        assert isinstance(value, str), "OneOf applies to strings"
        if self.ignore_case:
            if value.upper() in self.words:
                return None
            return f"String must be one of (case insensitive): {self.allowed}"
        return None if value in self.words else f"String must be one of: {self.allowed}"


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class KafkaVersion(ByFields):
    """Accepts a Kafka release name. Only the format is checked."""

    @property
    def allowed(self) -> str:
        return "a Kafka version, such as 2.8 or 3.0-IV1"

    def complaint(self, value: ConfigValue) -> str | None:
        return None if re.fullmatch(r"\d+(\.\d+){1,3}(-IV\d)?", str(value)) else f"Value must be {self.allowed}"


_LIST_ERROR_PREFIX: Final = "Configuration '{name}' "
"""The prefix for error messages that are about a list config as a whole, not about a single item."""


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class ListOf(ByFields):
    """Accepts a list of strings. If ``words`` is given, every item must be in ``words``."""

    words: tuple[str, ...] = ()
    may_be_empty: bool = True

    @property
    def allowed(self) -> str:
        what = f"a list of {', '.join(self.words)}" if self.words else "a comma-separated list"
        return what if self.may_be_empty else f"{what}, not empty"

    def complaint(self, value: ConfigValue) -> str | None:
        if value is None:
            return None
        assert isinstance(value, tuple), "ListOf applies to lists"
        if not value and not self.may_be_empty:
            words = f"[{', '.join(self.words)}]" if self.words else "any non-empty value"
            return f"{_LIST_ERROR_PREFIX}must not be empty. Valid values include: {words}"
        for item in value:
            if not item:
                return f"{_LIST_ERROR_PREFIX}values must not be empty."
            if self.words and item not in self.words:
                return f"String must be one of: {', '.join(self.words)}"
        return None


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class NonEmpty(ByFields):
    """Accepts any non-empty string."""

    @property
    def allowed(self) -> str:
        return "a non-empty string"

    def complaint(self, value: ConfigValue) -> str | None:
        return "String must be non-empty" if value == "" else None


_THROTTLED_REPLICA: Final = re.compile(r"[0-9]+:[0-9]+\Z", re.ASCII)


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class ThrottledReplicas(ByFields):
    """Accepts ``*`` or a list of ``partition:broker`` pairs. Empty items are ignored, as in Kafka."""

    @property
    def allowed(self) -> str:
        return "*, or a list of partition:broker"

    def complaint(self, value: ConfigValue) -> str | None:
        assert isinstance(value, tuple), "ThrottledReplicas applies to lists"
        if "".join(value) == "*" or all(not item or _THROTTLED_REPLICA.match(item) for item in value):
            return None
        return (
            "must be the literal '*' or a list of replicas in the following format: [partitionId]:[brokerId],[partitionId]:[brokerId],..."
        )


_VOTER: Final = re.compile(r"[0-9]+@[^@\s]+:[0-9]+\Z", re.ASCII)


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class Voters(ByFields):
    """Accepts a list of voters in ``id@host:port`` format."""

    @property
    def allowed(self) -> str:
        return "a list of id@host:port"

    def complaint(self, value: ConfigValue) -> str | None:
        assert isinstance(value, tuple), "Voters applies to lists"
        bad = next((item for item in value if not _VOTER.match(item)), None)
        return None if bad is None else f"Each entry should be in the form `{{id}}@{{host}}:{{port}}`, but {bad} is not"


_TYPE_WORDS: Final = {
    ConfigType.BOOLEAN: "true or false",
    ConfigType.SHORT: "a 16-bit integer",
    ConfigType.INT: "a 32-bit integer",
    ConfigType.LONG: "a 64-bit integer",
    ConfigType.DOUBLE: "a number",
    ConfigType.LIST: "a comma-separated list",
    ConfigType.STRING: "a string",
    ConfigType.CLASS: "a class name",
    ConfigType.PASSWORD: "a string",
}


@dataclass(frozen=True, slots=True, eq=False, repr=False)
class ConfigDefinition(ByFields):
    """The definition of a config. ``default`` is a string in properties file format, or None for a null default."""

    name: str
    type: ConfigType
    default: str | None
    valid: Validator | None = None
    doc: str = ""
    update_mode: UpdateMode = UpdateMode.READ_ONLY
    is_required: bool = False
    is_internal: bool = False

    @property
    def is_sensitive(self) -> bool:
        """Whether the value is hidden in responses and logs."""
        return self.type is ConfigType.PASSWORD

    @property
    def allowed(self) -> str:
        """A description of the allowed values."""
        words = _TYPE_WORDS[self.type]
        if self.valid is None:
            return words
        if isinstance(self.valid, Range | RangeOr) and self.type is not ConfigType.DOUBLE:
            return f"{words}, {self.valid.allowed}"
        return self.valid.allowed

    def parse(self, text: str) -> ConfigValue:
        """Parse and validate a value.

        :raises ConfigError: with Kafka's error message, if the value has the wrong type or is not allowed.
        """
        value = self._parse_type(text)
        complaint = self.valid.complaint(value) if self.valid is not None else None
        if complaint is not None:
            if complaint.startswith(_LIST_ERROR_PREFIX):
                raise ConfigError(self.name, text, complaint.replace("{name}", self.name, 1), self.allowed)
            shown = self._format_invalid_value(value)
            if isinstance(self.valid, ThrottledReplicas):
                complaint = f"{self.name} {complaint}"
            raise ConfigError(self.name, text, f"Invalid value {shown} for configuration {self.name}: {complaint}", self.allowed)
        return value

    def _format_invalid_value(self, value: ConfigValue) -> str:
        if not isinstance(value, tuple):
            return to_text(value) or ""
        if isinstance(self.valid, ListOf) and self.valid.words:
            return next((item for item in value if item not in self.valid.words), "")
        return f"[{', '.join(value)}]"

    def _parse_type(self, given: str) -> ConfigValue:
        text = given.strip()
        kind = self.type
        if kind is ConfigType.BOOLEAN:
            lowered = text.lower()
            if lowered not in ("true", "false"):
                raise self._type_error(given, "Expected value to be either true or false")
            return lowered == "true"
        if kind in _INTEGER_BOUNDS:
            low, high = _INTEGER_BOUNDS[kind]
            # Check the length first, because parsing a number with a million digits would take minutes.
            if len(text) > 32 or not _INTEGER.match(text) or not low <= int(text) <= high:
                raise self._type_error(given, f"Not a number of type {kind.name}")
            return int(text)
        if kind is ConfigType.DOUBLE:
            trimmed = text[:-1] if text[-1:] in ("f", "F", "d", "D") else text
            if not _DOUBLE.match(trimmed):
                raise self._type_error(given, f"Not a number of type {kind.name}")
            return float(trimmed)
        if kind is ConfigType.LIST:
            return list_items(text)
        return text

    def _type_error(self, text: str, why: str) -> ConfigError:
        return ConfigError(self.name, text, f"Invalid value {text} for configuration {self.name}: {why}", self.allowed)

    def parsed_default(self) -> ConfigValue:
        """The parsed default value."""
        return None if self.default is None else self._parse_type(self.default)


def to_text(value: ConfigValue) -> str | None:
    """Format a value for a DescribeConfigs response. None represents null."""
    if value is None:
        return None
    if value is True:
        return "true"
    if value is False:
        return "false"
    if isinstance(value, tuple):
        return ",".join(value)
    if isinstance(value, float):
        return _format_double(value)
    return str(value)


def _format_double(value: float) -> str:
    # Match the output of Java's Double.toString: 1.0E10, 1.7976931348623157E308, NaN, Infinity.
    if value != value:
        return "NaN"
    if value in (float("inf"), float("-inf")):
        return "Infinity" if value > 0 else "-Infinity"
    if value == 0 or 1e-3 <= abs(value) < 1e7:
        return repr(value)
    mantissa, _, exponent = f"{value:e}".partition("e")
    digits = repr(value).lower().partition("e")[0].replace(".", "").replace("-", "").strip("0") or "0"
    sign = "-" if mantissa.startswith("-") else ""
    return f"{sign}{digits[0]}.{digits[1:] or '0'}E{int(exponent)}"


def index_by_name(definitions: Sequence[ConfigDefinition]) -> dict[str, ConfigDefinition]:
    """Return the definitions keyed by name. Names must be unique."""
    by_name = {definition.name: definition for definition in definitions}
    assert len(by_name) == len(definitions), "a setting is defined once"
    return by_name
