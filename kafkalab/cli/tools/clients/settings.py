"""Translates Java producer and consumer properties to librdkafka configs, using Java's defaults where the two differ."""

from collections.abc import Callable, Mapping
from typing import Final

from kafkalab.cli.tools.clients.options import is_true, simple_name
from kafkalab.cli.tools.frame.errors import CONFIG_EXCEPTION, ToolError, did_you_mean
from kafkalab.cli.tools.frame.java import parse_int
from kafkalab.client.security import is_security_setting

Settings = dict[str, object]
Hint = Callable[[str], None]

INT_MAX: Final = 2**31 - 1
_SWITCH: Final = ("true", "false")

Rule = tuple[str, range | tuple[str, ...]]
"""How to translate a Java client property, as (librdkafka name, valid values). The name is empty if librdkafka uses the same name. The
valid values are a range or a tuple, and an empty tuple allows any string.
"""

_COMMON: Final[Mapping[str, Rule]] = {
    "bootstrap.servers": ("", ()),
    "client.id": ("", ()),
    "client.rack": ("", ()),
    "client.dns.lookup": ("", ()),
    "connections.max.idle.ms": ("", range(INT_MAX)),
    "enable.metrics.push": ("", _SWITCH),
    "metadata.max.age.ms": ("topic.metadata.refresh.interval.ms", range(100, 3_600_001)),
    "metadata.recovery.strategy": ("", ("none", "rebootstrap")),
    "metadata.recovery.rebootstrap.trigger.ms": ("", range(INT_MAX)),
    "receive.buffer.bytes": ("socket.receive.buffer.bytes", range(100_000_001)),
    "reconnect.backoff.ms": ("", range(3_600_001)),
    "reconnect.backoff.max.ms": ("", range(3_600_001)),
    "retry.backoff.ms": ("", range(1, 300_001)),
    "retry.backoff.max.ms": ("", range(1, 300_001)),
    "send.buffer.bytes": ("socket.send.buffer.bytes", range(100_000_001)),
    "socket.connection.setup.timeout.ms": ("", range(1000, INT_MAX)),
}
_PRODUCER: Final[Mapping[str, Rule]] = {
    "acks": ("", ("all", "-1", "0", "1")),
    "batch.size": ("", range(1, INT_MAX)),
    "compression.type": ("", ("none", "gzip", "snappy", "lz4", "zstd")),
    "delivery.timeout.ms": ("", range(1, INT_MAX)),
    "enable.idempotence": ("", _SWITCH),
    "linger.ms": ("", range(900_001)),
    "max.in.flight.requests.per.connection": ("", range(1, 1_000_001)),
    "max.request.size": ("message.max.bytes", range(1000, 1_000_000_001)),
    "request.timeout.ms": ("", range(1, 900_001)),
    "retries": ("", range(INT_MAX)),
    "transaction.timeout.ms": ("", range(1000, INT_MAX)),
    "transactional.id": ("", ()),
}
_CONSUMER: Final[Mapping[str, Rule]] = {
    "allow.auto.create.topics": ("", _SWITCH),
    "auto.commit.interval.ms": ("", range(1, 86_400_001)),
    "auto.offset.reset": ("", ("earliest", "latest", "none")),
    "check.crcs": ("", _SWITCH),
    "enable.auto.commit": ("", _SWITCH),
    "fetch.max.bytes": ("", range(1000, INT_MAX - 512)),
    "fetch.max.wait.ms": ("fetch.wait.max.ms", range(300_001)),
    "fetch.min.bytes": ("", range(1, 100_000_001)),
    "group.id": ("", ()),
    "group.instance.id": ("", ()),
    "group.protocol": ("", ("consumer", "classic")),
    "group.remote.assignor": ("", ()),
    "heartbeat.interval.ms": ("", range(1, 3_600_001)),
    "isolation.level": ("", ("read_committed", "read_uncommitted")),
    "max.partition.fetch.bytes": ("", range(1, 1_000_000_001)),
    "max.poll.interval.ms": ("", range(1, 86_400_001)),
    "request.timeout.ms": ("socket.timeout.ms", range(10, 300_001)),
    "session.timeout.ms": ("", range(1, 3_600_001)),
}
_WITHOUT_RULE: Final = (
    *("buffer.memory", "max.block.ms", "partitioner.class", "partitioner.ignore.keys", "key.serializer", "value.serializer"),
    *("compression.gzip.level", "compression.lz4.level", "compression.zstd.level", "default.api.timeout.ms"),
    *("exclude.internal.topics", "max.poll.records", "partition.assignment.strategy", "key.deserializer", "value.deserializer"),
)
"""The Java properties that are not translated directly to a librdkafka config. They are either handled separately, or ignored because
Kafka's own tools override them.
"""
_MAY_BE_UNSET: Final = ("connections.max.idle.ms", "receive.buffer.bytes", "send.buffer.bytes")
"""Properties for which the Java value -1 translates to 0 in librdkafka."""
_ASSIGNORS: Final = {"RangeAssignor": "range", "RoundRobinAssignor": "roundrobin", "CooperativeStickyAssignor": "cooperative-sticky"}
_IN_FLIGHT: Final = "max.in.flight.requests.per.connection"
_IDEMPOTENT_IN_FLIGHT_MAX: Final = 5


def invalid(name: str, value: object, why: str, hint: str | None = None) -> ToolError:
    """Build the error for an invalid property, using the Java client's wording."""
    return ToolError(f"Invalid value {value} for configuration {name}: {why}", exception=CONFIG_EXCEPTION, hint=hint)


def number(properties: Mapping[str, str], name: str, default: int, *, least: int = 0) -> int:
    """Read an integer property."""
    text = properties.get(name, str(default)).strip()
    try:
        value = parse_int(text, 64)
    except ToolError:
        raise invalid(name, text, "Not a number", "Write digits only, without a unit.") from None
    if value < least:
        raise invalid(name, value, f"Value must be at least {least}")
    return value


def producer_settings(properties: Mapping[str, str], hint: Hint) -> Settings:
    """Translate Java producer properties to a librdkafka config. The resulting producer assigns keys to the same partitions as the Java
    producer.
    """
    defaults = {"acks": "all", "batch.size": "16384", "max.request.size": "1048576", _IN_FLIGHT: "5"}
    settings = _translate({**defaults, **properties}, _PRODUCER, hint)
    if "transactional.id" not in settings:
        settings.setdefault("delivery.timeout.ms", max(120_000, number(properties, "linger.ms", 0) + 30_000))
    # The Java producer disables idempotence when other configs conflict with it, unless the user has explicitly enabled idempotence.
    is_possible = settings["acks"] in ("all", "-1") and settings.get("retries") != 0
    settings.setdefault("enable.idempotence", is_possible and number(properties, _IN_FLIGHT, 1) <= _IDEMPOTENT_IN_FLIGHT_MAX)
    settings["queue.buffering.max.kbytes"] = _clamp(number(properties, "buffer.memory", 32 << 20) // 1024, range(1, INT_MAX))
    settings["partitioner"] = "random" if is_true(properties, "partitioner.ignore.keys") else "murmur2_random"
    if (level := f"compression.{settings.get('compression.type')}.level") in properties:
        settings["compression.level"] = _clamp(number(properties, level, -1, least=-INT_MAX), range(-1, 13))
    return settings


def consumer_settings(properties: Mapping[str, str], hint: Hint) -> Settings:
    """The librdkafka config for a consumer."""
    defaults = {"isolation.level": "read_uncommitted", "check.crcs": "true", "allow.auto.create.topics": "true"}
    settings = _translate({**defaults, **properties}, _CONSUMER, hint)
    # Reject an empty group id, which would make confluent-kafka abort the process.
    if not settings.get("group.id"):
        raise invalid("group.id", "''", "The group id must not be empty", "Check for an unset shell variable.")
    if settings.get("auto.offset.reset") == "none":
        settings["auto.offset.reset"] = "error"
    if classes := properties.get("partition.assignment.strategy"):
        names = [_ASSIGNORS[name] for name in map(simple_name, classes.split(",")) if name in _ASSIGNORS]
        if not names:
            raise invalid(
                "partition.assignment.strategy", classes, f"Only these assignors are supported without a JVM: {', '.join(_ASSIGNORS)}"
            )
        # librdkafka cannot mix eager and cooperative assignors. If the list has both kinds, keep only the eager assignors, because the Java
        # consumer uses eager rebalancing in that case.
        settings["partition.assignment.strategy"] = ",".join([name for name in names if name != "cooperative-sticky"] or names)
    # Override two librdkafka defaults. The default fetch.queue.backoff.ms would pause fetching for a second whenever the queue is full. The
    # default message.max.bytes would rule out small fetch sizes, because librdkafka requires fetch.max.bytes to be at least that large.
    return {**settings, "fetch.queue.backoff.ms": 5, "message.max.bytes": 1000}


def _translate(properties: Mapping[str, str], own: Mapping[str, Rule], hint: Hint) -> Settings:
    # Treat both producer and consumer properties as known, because the two clients often share one properties file.
    known = [*_COMMON, *_PRODUCER, *_CONSUMER, *_WITHOUT_RULE]
    settings: Settings = {
        "reconnect.backoff.max.ms": max(1000, number(properties, "reconnect.backoff.ms", 0)),
        **_security(properties),
    }
    for name, text in properties.items():
        if (rule := own.get(name) or _COMMON.get(name)) is None:
            if name not in known and not is_security_setting(name):
                hint(f"The client property {name} has no effect here. {did_you_mean(name, known) or ''}".rstrip())
            continue
        target, values = rule
        if isinstance(values, range):
            settings[target or name] = _clamp(number(properties, name, 0, least=-1 if name in _MAY_BE_UNSET else 0), values)
        elif values and text.strip().lower() not in values:
            raise invalid(name, text, f"String must be one of: {', '.join(values)}")
        else:
            settings[target or name] = text.strip().lower() if values else text.strip()
    return settings


def _security(properties: Mapping[str, str]) -> Mapping[str, str]:
    if not any(map(is_security_setting, properties)):
        return {}
    # Imported lazily, because loading KafkaLab's own protocol client would double the startup time.
    from kafkalab.cli.tools.frame.client import config_errors, security_of

    with config_errors():
        return security_of(properties).librdkafka()


def _clamp(value: int, allowed: range) -> int:
    return max(allowed.start, min(value, allowed[-1]))
