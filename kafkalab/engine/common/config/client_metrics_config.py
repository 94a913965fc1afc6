"""The configs of a client metrics subscription (KIP-714)."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from types import MappingProxyType
from typing import Final

from kafkalab.engine.common.config.definition import (
    ConfigDefinition,
    ConfigError,
    ConfigType,
    ConfigValue,
    ListOf,
    UpdateMode,
    index_by_name,
)
from kafkalab.engine.common.config.lists import split_like_java
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.patterns import pattern

INTERVAL_MS_DEFAULT: Final = 300_000
INTERVAL_MS_MIN: Final = 100
INTERVAL_MS_MAX: Final = 3_600_000
MATCHED_PROPERTIES: Final = (
    "client_instance_id",
    "client_id",
    "client_software_name",
    "client_software_version",
    "client_source_address",
    "client_source_port",
)
"""The client properties that can be used in the ``match`` config."""


@dataclass(frozen=True, slots=True)
class MetricsSubscription:
    """The parsed configs of a subscription."""

    metrics: tuple[str, ...]
    interval_ms: int
    matches: Mapping[str, Callable[[str], bool]]
    """One predicate for each client property in the subscription's ``match`` config. A client matches if it satisfies all of them, so an
    empty ``match`` config matches every client.
    """

    def applies_to(self, client: Mapping[str, str]) -> bool:
        """Whether the subscription applies to a client with these properties."""
        return all(is_match(client[name]) for name, is_match in self.matches.items())


def _define(name: str, kind: ConfigType, default: str, valid: ListOf | None, doc: str) -> ConfigDefinition:
    return ConfigDefinition(name, kind, default, valid, doc, UpdateMode.CLUSTER_WIDE)


CLIENT_METRICS_CONFIGS: Final[Mapping[str, ConfigDefinition]] = MappingProxyType(
    index_by_name(
        (
            _define("metrics", ConfigType.LIST, "", ListOf(), "Name prefixes of the metrics that clients push; * matches all metrics."),
            _define("interval.ms", ConfigType.INT, str(INTERVAL_MS_DEFAULT), None, "How often clients push their metrics."),
            _define(
                "match",
                ConfigType.LIST,
                "",
                ListOf(),
                "The clients that push metrics, as a list of property=pattern pairs. An empty list matches all clients.",
            ),
        )
    )
)
"""The client metrics config definitions, keyed by name."""


def client_metrics_values(configs: Mapping[str, str]) -> dict[str, ConfigValue]:
    """Return all config values for a subscription, filling in defaults for any that are not set.

    :raises ConfigError: if a value is invalid.
    """
    return {
        name: definition.parsed_default() if name not in configs else definition.parse(configs[name])
        for name, definition in CLIENT_METRICS_CONFIGS.items()
    }


def validate_client_metrics_configs(name: str, configs: Mapping[str, str]) -> None:
    """Validate a subscription's configs as they would be after the requested change.

    :raises ApiError: INVALID_REQUEST or INVALID_CONFIG, as in Kafka.
    """
    if not name:
        raise ApiError(Errors.INVALID_REQUEST, "A metrics subscription needs a name.")
    parse_client_metrics_configs(configs)


def parse_client_metrics_configs(configs: Mapping[str, str]) -> MetricsSubscription:
    """Parse configs into a subscription.

    :raises ApiError: INVALID_REQUEST or INVALID_CONFIG, as in Kafka.
    """
    for key in configs:
        if key not in CLIENT_METRICS_CONFIGS:
            known = ", ".join(CLIENT_METRICS_CONFIGS)
            raise ApiError(Errors.INVALID_REQUEST, f"Unknown metrics subscription config `{key}`. Valid configs: {known}.")
    try:
        values = client_metrics_values(configs)
    except ConfigError as error:
        raise ApiError(Errors.INVALID_CONFIG, error.message) from None
    metrics, interval_ms, match = values["metrics"], values["interval.ms"], values["match"]
    assert isinstance(metrics, tuple) and isinstance(interval_ms, int) and isinstance(match, tuple), "values have their types"
    if not INTERVAL_MS_MIN <= interval_ms <= INTERVAL_MS_MAX:
        raise ApiError(
            Errors.INVALID_REQUEST, f"interval.ms must be from {INTERVAL_MS_MIN} to {INTERVAL_MS_MAX} (one hour), not {interval_ms}."
        )
    return MetricsSubscription(metrics, interval_ms, dict(map(_parse_match, match)))


def _parse_match(text: str) -> tuple[str, Callable[[str], bool]]:
    parts = split_like_java(text, "=")
    if len(parts) != 2 or parts[0].strip() not in MATCHED_PROPERTIES:
        raise ApiError(
            Errors.INVALID_CONFIG,
            f"Invalid match entry `{text}`. Use property=pattern, where property is one of {', '.join(MATCHED_PROPERTIES)}.",
        )
    try:
        return parts[0].strip(), pattern(parts[1].strip())
    except ApiError as error:
        raise ApiError(Errors.INVALID_CONFIG, f"match: {error.message}") from None
