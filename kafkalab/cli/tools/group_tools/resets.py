"""Determines which partitions to reset, and to which offsets, from the ``--reset-offsets`` options (KIP-122)."""

import re
import time
from collections.abc import Collection, Mapping, Sequence
from datetime import UTC, datetime
from typing import Final

from kafkalab.cli.tools.frame.errors import ToolError, UsageError
from kafkalab.cli.tools.frame.java import hash_order, parse_int, split
from kafkalab.cli.tools.group_tools.options import ALL_TARGETS, bracketed
from kafkalab.cli.tools.group_tools.tool import GroupTool, nested
from kafkalab.cli.tools.operations.input_files import read_text
from kafkalab.cli.tools.operations.lookups import commas, partition_hint, partition_order, require_topics
from kafkalab.client.client import KafkaClient
from kafkalab.client.groups import Committed
from kafkalab.client.offset_lists import parse_offsets
from kafkalab.client.resets import OffsetChange, Target, plan_changes
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition

Offsets = Mapping[TopicPartition, int]
_NUMBER: Final = r"([-+]?\d{1,12})"
_DURATION: Final = rf"([-+]?)P(?=.)(?:{_NUMBER}D)?(?:T(?=.)(?:{_NUMBER}H)?(?:{_NUMBER}M)?(?:([-+]?\d{{1,12}}(?:\.\d*)?)S)?)?"
_CSV_PLAIN_MAX: Final = 24
"""The maximum length of a string that Kafka's CSV writer leaves unquoted. The writer also quotes any string containing a character that
comes before "-" in ASCII.
"""


def datetime_ms(text: str) -> int:
    """Parse an ISO 8601 time to epoch milliseconds. Kafka's tool requires the milliseconds part, which is optional here."""
    try:
        # Require a hyphen after the year. Otherwise, fromisoformat would parse some Unix timestamps as compact dates.
        moment = datetime.fromisoformat(text if text[4:5] == "-" else "")
        return round(moment.replace(tzinfo=moment.tzinfo or UTC).timestamp() * 1000)
    except ValueError as e:
        hint = "Write 2026-03-01T13:50:00.000 for UTC, or add a zone such as +09:00."
        raise ToolError(f'Unparseable date: "{text}"', exception="java.text.ParseException", hint=hint) from e


def duration_ms(text: str) -> int:
    """Parse an ISO 8601 duration to milliseconds. The largest supported unit is days."""
    if (match := re.fullmatch(_DURATION, text.upper().replace(",", "."))) is None:
        raise ToolError("Text cannot be parsed to a Duration", hint="Use PT30M for 30 minutes, PT2H for 2 hours, or P1DT12H for 36 hours.")
    sign, *amounts = match.groups()
    seconds = sum(float(amount or 0) * unit_s for amount, unit_s in zip(amounts, (86_400, 3600, 60, 1), strict=True))
    return round(seconds * (-1000 if sign == "-" else 1000))


def listed_partitions(argument: str) -> list[TopicPartition]:
    """Parse an argument such as ``orders:0,1`` into a list of partitions."""
    if len(parts := split(argument, ":")) != 2:
        raise UsageError(
            f"Invalid topic arg '{argument}', expected topic name and partitions",
            hint="Use TOPIC or TOPIC:PARTITIONS, for example orders:0,1.",
        )
    partitions = []
    for number in split(parts[1]):
        try:
            partitions.append(TopicPartition(parts[0], parse_int(number)))
        except ToolError as e:
            raise UsageError(
                f"Invalid partition '{number}' specified in topic arg '{argument}''",
                hint="Use partition numbers, for example orders:0,1,2.",
            ) from e
    return partitions


def named_partitions(client: KafkaClient, arguments: Sequence[str]) -> list[TopicPartition]:
    """Resolve the ``--topic`` arguments to a list of partitions."""
    listed = [partition for argument in arguments if ":" in argument for partition in listed_partitions(argument)]
    try:
        return [*listed, *require_topics(client, hash_order(argument for argument in arguments if ":" not in argument))]
    except ToolError as e:
        raise ToolError(e.message, hint=e.hint, error=e.error) from e


def require_leaders(client: KafkaClient, partitions: Collection[TopicPartition]) -> None:
    """Reject the whole reset if a partition is missing or offline."""
    try:
        states = require_topics(client, {partition.topic for partition in partitions})
    except ToolError as e:
        raise nested(e) from e
    missing = [partition for partition in partitions if partition not in states]
    if wrong := missing or [partition for partition in partitions if states[partition].leader < 0]:
        reason, error = ("do not exist", Errors.UNKNOWN_TOPIC_OR_PARTITION) if missing else ("have no leader", Errors.LEADER_NOT_AVAILABLE)
        raise ToolError(f'The partitions "{commas(wrong)}" {reason}', hint=partition_hint(client, wrong[0]), error=error)


class RequestedReset:
    """The offset reset specified on the command line. The target time and input file are read once and reused for all groups."""

    def __init__(self, tool: GroupTool) -> None:
        self._tool, self._call = tool, tool.call
        names = [option.name for option in ALL_TARGETS]
        self._option = tool.call.one_of(
            *names, message=f"Option '[reset-offsets]' requires one of the following scenarios: [{bracketed(names)}]"
        )
        self._file = read_text(tool.call.text("from-file", "")) if self._option == "from-file" else None
        self._target = self._read_target()

    def _read_target(self) -> Target:
        call, option = self._call, self._option
        if option == "to-datetime":
            return Target("time", datetime_ms(call.text(option, "")))
        if option == "by-duration":
            return Target("time", int(time.time() * 1000) - duration_ms(call.text(option, "")))
        if option in ("to-offset", "shift-by"):
            return Target("offset" if option == "to-offset" else "shift", call.number(option, 0, bits=64))
        return Target("earliest" if option == "to-earliest" else "latest")

    def _offsets_in_file(self, text: str, group: str) -> Offsets:
        needs_group = len(self._call.texts("group")) != 1
        try:
            offsets = parse_offsets(text, group, needs_group=needs_group)
        except ValueError as e:
            raise ToolError(f"{self._call.text('from-file')}: {e}") from e
        if not offsets:
            hint = "For several groups each line is group,topic,partition,offset." if needs_group else None
            self._tool.fail(f"No reset plan for group {group} found.", hint)
        if self._call.has("topic", "input-topic"):
            self._call.hint("With --from-file, only the file determines which partitions are reset.")
        return offsets

    def offsets(self, group: str, partitions: Collection[TopicPartition], committed: Mapping[TopicPartition, Committed]) -> Offsets:
        """Compute a group's new offsets."""
        target = self._target
        if self._file is not None:
            partitions = self._offsets_in_file(self._file, group)
            target = Target("each", offsets=partitions)
        elif not partitions and self._call.has("all-topics", "all-input-topics"):
            self._call.hint(f"Group '{group}' has no offsets to reset. Specify topics to create offsets for them.")
        require_leaders(self._call.client, partitions)
        if target.kind == "shift" and (unset := [partition for partition in partitions if partition not in committed]):
            message = f"Cannot shift offset for partition {unset[0]} since there is no current committed offset"
            raise UsageError(message, hint="Specify only partitions that have a committed offset, for example orders:0,1.")
        changes = {change.partition: change for change in plan_changes(self._call.client, partitions, target, committed)}
        return {partition: self._new_offset(changes[partition]) for partition in partition_order(partitions)}

    def _new_offset(self, change: OffsetChange) -> int:
        call, (topic, number) = self._call, change.partition
        if self._option == "to-current" and change.old is not None:
            return change.old.offset
        if self._target.kind == "time" and change.new == change.log.stop:
            # With --export, send the warning to stderr. Kafka's tool writes the warning into the exported CSV, and the resulting file
            # cannot be imported.
            say = call.warn if call.has("export") else call.print
            say(f"\nWarn: Partition {number} from topic {topic} is empty. Falling back to latest known offset.", style="warning")
            if change.log:
                call.hint("Here 'empty' means that there is no record at or after the given time. The default time zone is UTC.")
        elif change.new != change.wanted:
            beyond = "higher than latest" if change.wanted > change.new else "lower than earliest"
            place = f"offset for topic partition {change.partition}"
            call.warn(f"WARN New offset ({change.wanted}) is {beyond} {place}. Value will be set to {change.new}", style="warning")
        return change.new


def _csv_cell(value: object) -> str:
    text = str(value)
    return text if len(text) <= _CSV_PLAIN_MAX and min(text, default="-") >= "-" else '"' + text.replace('"', '""') + '"'


def print_resets(tool: GroupTool, resets: Mapping[str, Offsets], columns: str = "") -> None:
    """Print each group's new offsets as a table, or as CSV if ``--export`` is given."""
    rows = [
        {"GROUP": group, "TOPIC": topic, "PARTITION": number, "NEW-OFFSET": offset}
        for group, offsets in resets.items()
        for (topic, number), offset in offsets.items()
    ]
    if tool.call.is_json or (resets and not tool.call.has("export")):
        tool.table(columns or f"GROUP:{max([15, *map(len, resets)])}, TOPIC:15+, PARTITION:10, NEW-OFFSET:0", rows)
        return
    first_column = 1 if len(tool.call.texts("group")) == 1 else 0
    tool.call.print("".join(commas(map(_csv_cell, list(row.values())[first_column:])) + "\n" for row in rows))
