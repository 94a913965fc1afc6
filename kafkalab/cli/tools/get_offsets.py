"""kafka-get-offsets.sh: prints each partition's earliest offset, latest offset, or offset at a given timestamp."""

import re
from collections.abc import Callable, Container, Sequence
from typing import Final, NamedTuple

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, as_tool_error, did_you_mean
from kafkalab.cli.tools.frame.java import parse_int, split, topic_pattern
from kafkalab.cli.tools.frame.options import BOOTSTRAP_SERVER, COMMAND_CONFIG, Option
from kafkalab.cli.tools.operations.lookups import error_data, known, lenient_status, partition_hint, require_version
from kafkalab.client.offsets import list_each_offset
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

_PLACES: Final = {
    "latest": -1,
    "earliest": -2,
    "max-timestamp": -3,
    "earliest-local": -4,
    "latest-tiered": -5,
    "earliest-pending-upload": -6,
}
_FIRST_VERSIONS: Final = {-3: 7, -4: 8, -5: 9, -6: 11}
"""The minimum ListOffsets version for each special timestamp. An older broker would treat these values as real timestamps."""
_ALL: Final = range(2**31)
_SECONDS: Final = range(10**9, 10**10)
"""Timestamps in this range were probably given in seconds instead of milliseconds. Read as seconds, they cover the years 2001 to 2286. Read
as milliseconds, they all fall in early 1970.
"""


class _PartitionFilter(NamedTuple):
    matches: Callable[[str], object]
    partitions: Container[int]


def _timestamp(call: ToolCall) -> int:
    text = call.text("time", "latest")
    try:
        timestamp = _PLACES.get(text) or parse_int(text, 64)
    except ToolError as e:
        places = " / ".join(f"{number} or {name}" for name, number in _PLACES.items())
        message = f"Malformed time argument {text}. Please use {places}, or a specified long format timestamp"
        raise ToolError(message, hint=did_you_mean(text, _PLACES) or "Specify the time in milliseconds since the Unix epoch.") from e
    if timestamp in _SECONDS:
        call.hint(f"--time takes milliseconds, so {timestamp} is a day in 1970. Did you mean {timestamp}000?")
    return timestamp


def _rule(text: str) -> _PartitionFilter:
    match = re.fullmatch(r"([^:]*)(?::(?:([0-9]*)|([0-9]*)-([0-9]*)))?", text)
    if match is None:
        raise ToolError(f"Invalid rule specification: {text}", hint="Valid examples: orders, orders:1, orders:0-3, orders:2- or orders:-3.")
    topics, only, first, end = match.groups()
    partitions = [parse_int(only)] if only else _ALL[parse_int(first or "0") : parse_int(end) if end else None]
    return _PartitionFilter(topic_pattern(topics or ".*"), partitions)


def _rules(call: ToolCall) -> list[_PartitionFilter]:
    if call.has("topic-partitions"):
        if call.has("topic", "partitions"):
            raise ToolError("--topic-partitions cannot be used with --topic or --partitions")
        return [_rule(part) for part in split(call.text("topic-partitions", ""))]
    text = call.text("partitions")
    try:
        partitions = {parse_int(part) for part in split(text)} if text else _ALL
    except ToolError as e:
        raise ToolError(f"--partitions expects a comma separated list of numeric partition ids, but received: {text}") from e
    return [_PartitionFilter(topic_pattern(call.text("topic", ".*")), partitions)]


def _matching(call: ToolCall, rules: Sequence[_PartitionFilter]) -> list[TopicPartition]:
    topics = call.client.retry(call.client.metadata).topics
    named = [
        (topic, rule)
        for topic in topics.values()
        for rule in rules
        if rule.matches(topic.name) and not (topic.is_internal and call.has("exclude-internal-topics"))
    ]
    found = {
        TopicPartition(topic.name, partition.partition)
        for topic, rule in named
        for partition in topic.partitions
        if partition.partition in rule.partitions
    }
    if found:
        return sorted(found, key=str)
    if named:
        hint = partition_hint(call.client, TopicPartition(named[0][0].name, -1))
    else:
        hint = (
            did_you_mean(call.text("topic", ""), topics)
            or "The pattern must match the whole name of a topic that the client is allowed to describe."
        )
    raise ToolError("Could not match any topic-partitions with the specified filters", hint=hint)


def _run(call: ToolCall) -> int:
    timestamp, rules = _timestamp(call), _rules(call)
    call.properties["client.id"] = "GetOffsetShell"
    partitions = _matching(call, rules)
    require_version(call, ApiKey.LIST_OFFSETS, _FIRST_VERSIONS.get(timestamp, 0), f"--time {timestamp}")
    for partition in partitions:
        call.hint(partition_hint(call.client, partition))
    call.progress("Waiting for the leaders")
    results, failures = list_each_offset(call.client, dict.fromkeys(partitions, timestamp))
    for partition in partitions:
        if partition in failures:
            error = as_tool_error(failures[partition])
            call.warn(f"Skip getting offsets for topic-partition {partition} due to error: {error.java_text}")
            call.data(partition._asdict() | error_data(error))
            call.hint(error.hint)
        elif (found := results[partition]).offset >= 0:
            data = {**partition._asdict(), "offset": found.offset, "timestamp": known(found.timestamp), "error": None}
            call.print(f"{partition.topic}:{partition.partition}:{found.offset}", data)
        elif timestamp >= 0:
            call.hint("Partitions without a record at or after that time are left out.")
    return lenient_status(call, failures)


COMMAND: Final = ToolCommand(
    [
        BOOTSTRAP_SERVER._replace(required=True, aliases=("broker-list",)),
        COMMAND_CONFIG,
        Option("topic", "A topic, or a regular expression; by default all topics.", "TOPIC"),
        Option("partitions", "Comma-separated partition numbers (default: all).", "NUMBERS"),
        Option(
            "topic-partitions",
            "Topic and partition patterns, such as a:1,b:0-3,c.*:5-. Ranges exclude their end. Replaces --topic and --partitions.",
            "RULES",
        ),
        Option(
            "time",
            "Timestamp in epoch milliseconds, or a log position by name or as -1 to -6 (default: latest).",
            "TIME",
            choices=list(_PLACES),
        ),
        Option("exclude-internal-topics", "Leave out __consumer_offsets and the other internal topics."),
    ],
    _run,
    report=lambda call, error: call.warn(f"Error occurred: {error.java_text}"),
    examples=["--bootstrap-server localhost:9092 --topic orders --time earliest"],
)
