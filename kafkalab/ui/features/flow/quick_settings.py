"""The configs of the clients that one click adds to the topic diagram, and the few settings that their cards offer. Does not use Qt."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from kafkalab.ui.bridge.programs import SETTINGS, ProgramSpec
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Group

NEW_PRODUCER: Final = {"content": "orders", "rate": "2", "keys": "9"}
MANUAL_CONSUMER: Final = {
    "auto.offset.reset": "earliest",
    "polling": "manual",
    "max.poll.records": "1",
    "enable.auto.commit": "false",
    "fetch.wait.max.ms": "100",
    "max.poll.interval.ms": "86400000",
}
CHOICES: Final[Mapping[str, tuple[str, ...]]] = {
    "rate": ("1", "2", "5", "20", "200"),
    "keys": ("0", "1", "3", "9"),
    "acks": ("all", "1", "0"),
    "linger.ms": ("0", "5", "1000", "3000", "10000"),
    "batch.size": ("120", "200", "16384"),
    "work_ms": ("0", "500", "2000"),
    "auto.offset.reset": ("earliest", "latest"),
    "enable.auto.commit": ("true", "false"),
    "max.poll.records": ("1", "3"),
}


def new_consumer(*, is_in_lesson: bool) -> dict[str, str]:
    """Return the configs of an added consumer.

    It starts at the end of the log, as in Kafka. A lesson's records are written in advance, so there it starts at the beginning.
    The poll interval is short enough to watch a hung consumer leave its group.
    """
    reset = "earliest" if is_in_lesson else "latest"
    return {"auto.offset.reset": reset, "auto.commit.interval.ms": "1000", "max.poll.interval.ms": "15000"}


def settings_on_card(spec: ProgramSpec) -> tuple[str, ...]:
    if spec.kind == "producer":
        return "rate", "keys", "acks", "linger.ms", "batch.size"
    if spec.is_manual:
        return "auto.offset.reset", "enable.auto.commit", "max.poll.records"
    return ("work_ms",) if spec.is_shared else ("auto.offset.reset", "work_ms")


def setting_words(name: str, value: str) -> str:
    """Describe a setting's value in a few words."""
    match name:
        case "rate":
            return tr("1 record/s") if value == "1" else tr("{count} records/s").format(count=value)
        case "keys" if value.isdecimal():
            return trn("{n} key", "{n} keys", int(value)) if int(value) else tr("no key")
        case "work_ms":
            return tr("{count} ms/record").format(count=value)
        case "auto.offset.reset":
            return tr("starts at: {offset}").format(offset=value)
        case "enable.auto.commit":
            return tr("auto-commit on") if value == "true" else tr("auto-commit off")
        case "max.poll.records":
            return tr("{count} per poll").format(count=value)
    return f"{name}={value}"


def with_setting(spec: ProgramSpec, name: str, value: str) -> ProgramSpec:
    """Change one setting. Idempotence follows ``acks``, as it does by default in the Java producer."""
    idempotence = {"enable.idempotence": "true" if value == "all" else "false"} if name == "acks" else {}
    return replace(spec, values={**spec.values, name: value, **idempotence})


def joining_values(group_id: str, group: Group | None) -> dict[str, str] | None:
    """Return the configs with which a built-in consumer can join a group, or None if it does not speak the group's protocol."""
    if group is None or (not group.members and not group.is_consumer_type):
        return {"group.id": group_id, "group.protocol": "classic"}
    if group.group_type in ("consumer", "share"):
        return {"group.id": group_id, "group.protocol": group.group_type}
    if group.protocol_type == "consumer" and group.protocol in ("", *SETTINGS["consumer"]["partition.assignment.strategy"].choices):
        return {"group.id": group_id, "group.protocol": "classic", "partition.assignment.strategy": group.protocol or "range"}
    return None
