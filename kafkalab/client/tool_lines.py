"""Builds the Apache Kafka CLI commands that are equivalent to UI and lesson actions."""

import shlex
import sys
from collections.abc import Collection, Mapping, Sequence
from datetime import UTC, datetime, timedelta

from kafkalab.client import powershell
from kafkalab.client.resets import Target


def command_line(words: Sequence[str], bootstrap: str, platform: str = sys.platform) -> str:
    """Format a command line for the platform's shell. The bootstrap address comes last, so that the other options stay visible if the UI
    truncates the line.
    """
    tool, *options = words
    # The Debian package and the links on macOS put only the names with .sh on PATH.
    call = [f"{tool}.sh", *options, "--bootstrap-server", bootstrap.partition(",")[0]]
    return powershell.command(call) if platform == "win32" else shlex.join(call)


def posix_line(words: Sequence[str], bootstrap: str) -> str:
    """Format a command line for a POSIX shell, on any platform."""
    return command_line(words, bootstrap, "linux")


def alter_setting(topic: str | None, name: str, value: str | None) -> list[str]:
    """Build the command to set a topic config, or a cluster-wide broker config if no topic is given. A value of None deletes the config."""
    change = ["--delete-config", name] if value is None else ["--add-config", f"{name}=[{value}]" if "," in value else f"{name}={value}"]
    owner = ["--broker-defaults"] if topic is None else ["--topic", topic]
    return ["kafka-configs", "--alter", *owner, *change]


def create_topic(topic: str, partitions: int, replication_factor: int, config: Mapping[str, object]) -> list[str]:
    """Build the command to create a topic. A value of -1 selects the broker's default."""
    numbers = {"--partitions": partitions, "--replication-factor": replication_factor}
    options = [(name, str(number)) for name, number in numbers.items() if number != -1]
    options += [("--config", f"{name}={value}") for name, value in config.items()]
    return ["kafka-topics", "--create", "--topic", topic, *(word for option in options for word in option)]


def delete_topic(topic: str) -> list[str]:
    """Build the command to delete a topic."""
    return ["kafka-topics", "--delete", "--topic", _as_pattern(topic)]


def add_partitions(topic: str, total: int) -> list[str]:
    """Build the command to add partitions to a topic."""
    return ["kafka-topics", "--alter", "--topic", _as_pattern(topic), "--partitions", str(total)]


def _as_pattern(topic: str) -> str:
    """Escape a topic name for kafka-topics. That tool treats the name as a regular expression, except when it creates a topic."""
    return topic.replace(".", "[.]")


def elect_leaders(topic: str | None, partition: int | None, *, unclean: bool) -> list[str]:
    """Build the command to elect the leader of one partition, or of all partitions if none is given."""
    scope = ["--all-topic-partitions"] if topic is None or partition is None else ["--topic", topic, "--partition", str(partition)]
    return ["kafka-leader-election", "--election-type", "unclean" if unclean else "preferred", *scope]


def delete_group(group: str) -> list[str]:
    """Build the command to delete a group."""
    return ["kafka-consumer-groups", "--delete", "--group", group]


def reset_offsets(group: str, target: Target, topic: str | None, numbers: Collection[int] = (), *, ago_ms: int = 0) -> list[str]:
    """Build the command to reset offsets. Pass ``ago_ms`` if the user entered the target time relative to now."""
    if target.kind != "time":
        number = str(target.number)
        place = {"offset": ["--to-offset", number], "shift": ["--shift-by", number]}.get(target.kind, [f"--to-{target.kind}"])
    elif ago_ms > 0:
        parts = ((ago_ms // 3_600_000, "H"), (ago_ms // 60_000 % 60, "M"), (ago_ms % 60_000 / 1000, "S"))
        place = ["--by-duration", "PT" + "".join(f"{amount:g}{unit}" for amount, unit in parts if amount)]
    else:
        moment = datetime(1970, 1, 1, tzinfo=UTC) + timedelta(milliseconds=target.number)
        place = ["--to-datetime", moment.isoformat(timespec="milliseconds").replace("+00:00", "Z")]
    scope = ["--all-topics"] if topic is None else ["--topic", f"{topic}:{','.join(map(str, numbers))}" if numbers else topic]
    return _reset(group, *scope, *place)


def reset_from_file(group: str, path: str) -> list[str]:
    """Build the command to reset offsets from a CSV file."""
    return _reset(group, "--from-file", path)


def for_share_group(words: Sequence[str]) -> list[str]:
    """Convert a consumer group command to the equivalent share group command. Return an empty list if there is no equivalent."""
    return [] if {"--shift-by", "--by-duration"}.intersection(words) else ["kafka-share-groups", *words[1:]]


def _reset(group: str, *words: str) -> list[str]:
    return ["kafka-consumer-groups", "--group", group, "--reset-offsets", *words, "--execute"]
