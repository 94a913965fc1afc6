"""Defines the group configs, their defaults, and the limits that broker configs place on them (KIP-848, KIP-932, KIP-1071)."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from types import MappingProxyType
from typing import Final

from kafkalab.engine.common.config.broker_config import BrokerConfig
from kafkalab.engine.common.config.broker_definitions import BROKER_CONFIGS
from kafkalab.engine.common.config.definition import (
    ConfigDefinition,
    ConfigError,
    ConfigType,
    ConfigValue,
    ListOf,
    OneOf,
    Range,
    UpdateMode,
    Validator,
    index_by_name,
    to_text,
)
from kafkalab.engine.common.errors import ApiError, Errors

DEAD_LETTER_TOPIC: Final = "errors.deadletterqueue.topic.name"
TASK_ASSIGNOR: Final = "sticky"
"""The only task assignor for streams groups."""
# Matches an ISO 8601 duration as accepted by Java's Duration: at least one component, and no unit larger than days.
_DURATION: Final = re.compile(
    r"\+?P(?=.)(?:[+]?\d{1,18}D)?(?:T(?=.)(?:[+]?\d{1,18}H)?(?:[+]?\d{1,18}M)?(?:[+]?\d{1,18}(?:[.,]\d{0,9})?S)?)?\Z",
    re.ASCII | re.IGNORECASE,
)


@dataclass(frozen=True, slots=True)
class _OffsetReset:
    """Accepts ``earliest``, ``latest``, or ``by_duration:`` followed by a non-negative duration."""

    name: str

    @property
    def allowed(self) -> str:
        return "earliest, latest, by_duration:PnDTnHnMn.nS"

    def complaint(self, value: ConfigValue) -> str | None:
        assert isinstance(value, str), "a strategy is a string"
        kind, colon, duration = value.partition(":")
        if value in ("earliest", "latest") or (kind == "by_duration" and colon and _DURATION.match(duration)):
            return None
        return (
            f"Invalid value `{value}` for configuration {self.name}. "
            "The value must be either 'earliest', 'latest' or of the format 'by_duration:<PnDTnHnMn.nS>'."
        )


def _define(
    name: str, default: str | None = None, valid: Validator | None = None, doc: str = "", kind: ConfigType = ConfigType.INT
) -> ConfigDefinition:
    broker_name = f"group.{name}"
    if broker_name in BROKER_CONFIGS:
        synonym = BROKER_CONFIGS[broker_name]
        return ConfigDefinition(
            name, synonym.type, synonym.default, valid, synonym.doc, UpdateMode.CLUSTER_WIDE, is_internal=synonym.is_internal
        )
    return ConfigDefinition(name, kind, default, valid, doc, UpdateMode.CLUSTER_WIDE)


GROUP_CONFIGS: Final[Mapping[str, ConfigDefinition]] = MappingProxyType(
    index_by_name(
        (
            _define("consumer.session.timeout.ms", valid=Range(1)),
            _define("consumer.heartbeat.interval.ms", valid=Range(1)),
            _define("consumer.assignment.interval.ms", valid=Range(0)),
            _define("consumer.assignor.offload.enable"),
            _define("share.session.timeout.ms", valid=Range(1)),
            _define("share.heartbeat.interval.ms", valid=Range(1)),
            _define("share.record.lock.duration.ms", valid=Range(1000)),
            _define("share.delivery.count.limit", valid=Range(2)),
            _define("share.partition.max.record.locks", valid=Range(100)),
            _define(
                "share.auto.offset.reset",
                "latest",
                _OffsetReset("share.auto.offset.reset"),
                "Where a share group starts to read a partition: at the earliest offset, the latest offset, or a duration before now.",
                ConfigType.STRING,
            ),
            _define(
                "share.isolation.level",
                "read_uncommitted",
                OneOf(("read_committed", "read_uncommitted")),
                "Whether a share group receives records of open and aborted transactions.",
                ConfigType.STRING,
            ),
            _define(
                "share.renew.acknowledge.enable",
                "true",
                None,
                "Whether members of a share group may renew their lock on a record.",
                ConfigType.BOOLEAN,
            ),
            _define("share.assignment.interval.ms", valid=Range(0)),
            _define("share.assignor.offload.enable"),
            _define(
                DEAD_LETTER_TOPIC,
                "",
                None,
                "The dead-letter topic for records that a share group cannot process. Leave empty to disable.",
                ConfigType.STRING,
            ),
            _define(
                "errors.deadletterqueue.copy.record.enable",
                "false",
                None,
                "Whether dead-letter records include the original key and value, in addition to headers that identify the original record.",
                ConfigType.BOOLEAN,
            ),
            _define("streams.session.timeout.ms", valid=Range(1)),
            _define("streams.heartbeat.interval.ms", valid=Range(1)),
            _define("streams.num.standby.replicas", valid=Range(0)),
            _define("streams.initial.rebalance.delay.ms", valid=Range(0)),
            _define("streams.assignment.interval.ms", valid=Range(0)),
            _define("streams.assignor.offload.enable"),
            _define("streams.assignor.name", TASK_ASSIGNOR, None, "The task assignor of a streams group.", ConfigType.STRING),
            _define("streams.rack.aware.assignment.tags", valid=ListOf()),
            _define("streams.task.offset.interval.ms", valid=Range(1)),
            _define("streams.num.warmup.replicas", valid=Range(0)),
            _define("streams.acceptable.recovery.lag", valid=Range(0)),
        )
    )
)
"""The group config definitions, keyed by name."""

_ASSIGNORS: Final = "org.apache.kafka.coordinator.group.assignor"
ASSIGNOR_NAMES: Final[Mapping[str, str]] = MappingProxyType(
    {"uniform": "uniform", "range": "range", f"{_ASSIGNORS}.UniformAssignor": "uniform", f"{_ASSIGNORS}.RangeAssignor": "range"}
)
"""The consumer group assignors, keyed by the names accepted in ``group.consumer.assignors``."""

GROUP_SYNONYMS: Final[Mapping[str, str]] = MappingProxyType({n: f"group.{n}" for n in GROUP_CONFIGS if f"group.{n}" in BROKER_CONFIGS})
"""Maps each group config to the broker config that provides its default, if any."""

# Tuples of (group config, lower bound, upper bound), in Kafka's validation order. Each bound is the name of a broker config.
_BOUNDS: Final = (
    ("consumer.heartbeat.interval.ms", "group.consumer.min.heartbeat.interval.ms", "group.consumer.max.heartbeat.interval.ms"),
    ("consumer.session.timeout.ms", "group.consumer.min.session.timeout.ms", "group.consumer.max.session.timeout.ms"),
    ("consumer.assignment.interval.ms", "group.consumer.min.assignment.interval.ms", "group.consumer.max.assignment.interval.ms"),
    ("share.heartbeat.interval.ms", "group.share.min.heartbeat.interval.ms", "group.share.max.heartbeat.interval.ms"),
    ("share.session.timeout.ms", "group.share.min.session.timeout.ms", "group.share.max.session.timeout.ms"),
    ("share.record.lock.duration.ms", "group.share.min.record.lock.duration.ms", "group.share.max.record.lock.duration.ms"),
    ("share.delivery.count.limit", "group.share.min.delivery.count.limit", "group.share.max.delivery.count.limit"),
    ("share.partition.max.record.locks", "group.share.min.partition.max.record.locks", "group.share.max.partition.max.record.locks"),
    ("share.assignment.interval.ms", "group.share.min.assignment.interval.ms", "group.share.max.assignment.interval.ms"),
    ("streams.heartbeat.interval.ms", "group.streams.min.heartbeat.interval.ms", "group.streams.max.heartbeat.interval.ms"),
    ("streams.session.timeout.ms", "group.streams.min.session.timeout.ms", "group.streams.max.session.timeout.ms"),
    ("streams.num.standby.replicas", None, "group.streams.max.standby.replicas"),
    ("streams.num.warmup.replicas", None, "group.streams.max.warmup.replicas"),
    ("streams.task.offset.interval.ms", "group.streams.min.task.offset.interval.ms", None),
    ("streams.assignment.interval.ms", "group.streams.min.assignment.interval.ms", "group.streams.max.assignment.interval.ms"),
)
# The session timeout must be larger than the heartbeat interval.
_SESSION_ABOVE_HEARTBEAT: Final = (
    ("consumer.session.timeout.ms", "consumer.heartbeat.interval.ms"),
    ("share.session.timeout.ms", "share.heartbeat.interval.ms"),
    ("streams.session.timeout.ms", "streams.heartbeat.interval.ms"),
)


def group_config_values(broker_config: BrokerConfig, overrides: Mapping[str, str]) -> dict[str, ConfigValue]:
    """Return a group's effective configs. Group overrides take precedence over the broker's values.

    :raises ConfigError: if an override is invalid.
    """
    values: dict[str, ConfigValue] = {}
    for name, definition in GROUP_CONFIGS.items():
        text = overrides.get(name)
        if text is None:
            synonym = GROUP_SYNONYMS.get(name)
            text = definition.default if synonym is None else to_text(broker_config.get(synonym))
        assert text is not None, f"{name} has a value"
        values[name] = definition.parse(text)
    return values


def validate_group_configs(configs: Mapping[str, str], broker_config: BrokerConfig) -> None:
    """Validate a group's configs as they would be after the requested change.

    :raises ApiError: INVALID_CONFIG with Kafka's error message.
    """
    for name in configs:
        if name not in GROUP_CONFIGS:
            raise ApiError(Errors.INVALID_CONFIG, f"Unknown group config name: {name}")
    try:
        values = group_config_values(broker_config, configs)
    except ConfigError as error:
        raise ApiError(Errors.INVALID_CONFIG, error.message) from None
    if str(values[DEAD_LETTER_TOPIC]).startswith("__"):
        raise ApiError(Errors.INVALID_CONFIG, f"{DEAD_LETTER_TOPIC}: DLQ topic name must not start with '__'")
    if (assignor := values["streams.assignor.name"]) != TASK_ASSIGNOR:
        message = f"streams.assignor.name '{assignor}' is not a registered task assignor. Registered assignors are: [{TASK_ASSIGNOR}]."
        raise ApiError(Errors.INVALID_CONFIG, message)
    for name, low, high in _BOUNDS:
        value = values[name]
        assert isinstance(value, int), "a setting with bounds is an integer"
        least, most = (None if bound is None else broker_config.get_int(bound) for bound in (low, high))
        if name in configs and ((least is not None and value < least) or (most is not None and value > most)):
            allowed = (
                f"less than or equal to {most}"
                if least is None
                else f"greater than or equal to {least}"
                if most is None
                else f"in the range {least} to {most} inclusive."
            )
            raise ApiError(Errors.INVALID_CONFIG, f"{name} must be {allowed}")
    for session, heartbeat in _SESSION_ABOVE_HEARTBEAT:
        timeout, interval = values[session], values[heartbeat]
        assert isinstance(timeout, int) and isinstance(interval, int), "both are numbers"
        if timeout <= interval:
            raise ApiError(Errors.INVALID_CONFIG, f"{session} must be greater than {heartbeat}")
