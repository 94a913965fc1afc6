"""``kafka-consumer-perf-test.sh``: measures the throughput of a single consumer."""

import random
import re
import sys
import time
from contextlib import closing
from datetime import datetime
from typing import Final, NamedTuple

from confluent_kafka import TopicPartition

from kafkalab.cli.tools.clients import options
from kafkalab.cli.tools.clients.measuring import MIB
from kafkalab.cli.tools.clients.receiver import Receiver
from kafkalab.cli.tools.clients.stopping import Stop
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand, report_message
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.frame.options import COMMAND_CONFIG, Option

DATE_FORMAT: Final = "yyyy-MM-dd HH:mm:ss:SSS"
_COLUMNS: Final = {
    "data.consumed.in.MB": "mb",
    "MB.sec": "mb_per_sec",
    "data.consumed.in.nMsg": "records",
    "nMsg.sec": "records_per_sec",
    "rebalance.time.ms": "rebalance_time_ms",
    "fetch.time.ms": "fetch_time_ms",
    "fetch.MB.sec": "fetch_mb_per_sec",
    "fetch.nMsg.sec": "fetch_records_per_sec",
}
"""Kafka's column titles and the corresponding JSON field names."""
_NUM_RECORDS: Final = Option("num-records", "Number of records to read.", "N")
MEASURING_OPTIONS: Final = (
    _NUM_RECORDS,
    Option("timeout", "Exit if no record arrives for this many milliseconds (default: 10000).", "[MS]"),
    options.REPORTING_INTERVAL,
    Option("date-format", f"Java SimpleDateFormat pattern (default: {DATE_FORMAT}).", "PATTERN"),
    Option("hide-header", "Omit the header row."),
    options.PRINT_METRICS,
    COMMAND_CONFIG,
    options.COMMAND_PROPERTY,
    options.older("consumer.config", COMMAND_CONFIG),
    options.older("messages", _NUM_RECORDS),
)
TOO_FEW: Final = (
    "WARNING: Exiting before consuming the expected number of records: timeout ({timeout_ms} ms) exceeded. "
    "You can use the --timeout option to increase the timeout."
)


def run(call: ToolCall) -> int:
    call.one_of("topic", "include")
    accept_older(call)
    if not call.has("hide-header"):
        call.layout(", ".join(["time, threadId" if call.has("show-detailed-stats") else "start.time, end.time", *_COLUMNS]))
    properties = {
        "client.id": "perf-consumer-client",
        **call.properties,
        "group.id": call.text("group", f"perf-consumer-{random.randrange(100_000)}"),
        "receive.buffer.bytes": str(call.number("socket-buffer-size", 2 * MIB)),
        "max.partition.fetch.bytes": str(call.number("fetch-size", MIB)),
        "auto.offset.reset": "latest" if call.has("from-latest") else "earliest",
        "check.crcs": "false",
    }
    with Stop() as stop, closing(Receiver(call, properties, stop)) as receiver:
        _Measurement(call, receiver).run()
        if call.has("print-metrics"):
            # Pause, so that no more records are consumed while waiting for the metrics.
            receiver.client.pause(receiver.client.assignment())
            receiver.print_metrics()
    return stop.status


def accept_older(call: ToolCall) -> None:
    """Accept ``--messages`` and ``--consumer.config`` as deprecated aliases for ``--num-records`` and ``--command-config``. Fails if no
    record count is given.
    """
    call.one_of("messages", "num-records")
    options.accept_older(
        call,
        {"messages": "num-records", "consumer.config": "command-config"},
        notice="Warning: --{old} is deprecated. Use --{new} instead.",
        conflict='Option "[{old}]" can\'t be used with option "[{new}]"',
    )


def reporting_of(call: ToolCall) -> tuple[float, str]:
    """The reporting interval in seconds, and the date format."""
    if (interval_ms := call.number("reporting-interval", 5000, bits=64)) <= 0:
        raise ToolError("Reporting interval must be greater than 0.")
    pattern = call.text("date-format", DATE_FORMAT)
    format_date(pattern, time.time())
    return interval_ms / 1000, pattern


class _Reading(NamedTuple):
    """A snapshot of the performance test's cumulative counters."""

    at_s: float
    records: int
    size_bytes: int
    joining_s: float


class _Measurement:
    def __init__(self, call: ToolCall, receiver: Receiver) -> None:
        self._call = call
        self._receiver = receiver
        self._is_detailed = call.has("show-detailed-stats")
        self._interval_s, self._date_format = reporting_of(call)
        self._assigned = 0
        self._unassigned_since, self._joining_s = time.time(), 0.0
        receiver.on_assigned = lambda partitions: self._rebalanced(partitions, 1)
        receiver.on_revoked = lambda partitions: self._rebalanced(partitions, -1)

    def run(self) -> None:
        call = self._call
        wanted, timeout_ms = call.number("num-records", 0, bits=64), call.number("timeout", 10_000, bits=64)
        records = size_bytes = 0
        last = _Reading(self._unassigned_since, 0, 0, 0.0)
        received_at = last.at_s
        for message in self._receiver.messages() if wanted > 0 else ():
            now = time.time()
            if message is not None:
                records, size_bytes, received_at = records + 1, size_bytes + len(message) + len(message.key() or b""), now
                if self._is_detailed and now - last.at_s >= self._interval_s:
                    self._print(last, last := _Reading(now, records, size_bytes, self._joining_s))
                if records >= wanted:
                    break
            elif (now - received_at) * 1000 > timeout_ms:
                call.print(TOO_FEW.format(timeout_ms=timeout_ms))
                call.hint(
                    f"Only {records} records arrived. The rates include the time spent waiting."
                    if records
                    else self._receiver.explain_no_records()
                )
                break
            else:
                call.progress(f"{records} of {wanted} records")
        if not self._is_detailed:
            self._print(last, _Reading(time.time(), records, size_bytes, self._joining_s))
        elif not last.records:
            call.hint("The run ended before the first --reporting-interval, so there are no detailed statistics.")

    def _rebalanced(self, partitions: list[TopicPartition], sign: int) -> None:
        now = time.time()
        if not self._assigned:
            self._joining_s += now - self._unassigned_since
        self._assigned += sign * len(partitions)
        self._unassigned_since = now

    def _print(self, start: _Reading, end: _Reading) -> None:
        seconds, records, size_bytes, joining_s = (after - before for before, after in zip(start, end, strict=True))
        (mb_rate, record_rate), fetch_rates = (
            (size_bytes / MIB / span_s, records / span_s) if span_s > 0 else (0.0, 0.0) for span_s in (seconds, seconds - joining_s)
        )
        spans_ms = round(joining_s * 1000), round((seconds - joining_s) * 1000)
        figures = [end.size_bytes / MIB, mb_rate, end.records, record_rate, *spans_ms, *fetch_rates]
        began, ended = (format_date(self._date_format, reading.at_s) for reading in (start, end))
        cells = [f"{figure:.4f}" if isinstance(figure, float) else str(figure) for figure in figures]
        data = {"start_time": began, "end_time": ended, **dict(zip(_COLUMNS.values(), figures, strict=True))}
        self._call.print(", ".join([f"{ended}, 0" if self._is_detailed else f"{began}, {ended}", *cells]), data)
        sys.stdout.flush()


def format_date(pattern: str, at_s: float) -> str:
    """Format a local time with a Java ``SimpleDateFormat`` pattern."""
    moment = datetime.fromtimestamp(at_s).astimezone()
    numbers = {letter: int(f"{moment:%{code}}") for letter, code in zip("yYMdDHhmsuw", "YGmdjHIMSuV", strict=True)}
    numbers |= {"S": moment.microsecond // 1000, "k": moment.hour or 24, "K": moment.hour % 12}
    zone = f"{moment:%z}"

    def field(match: re.Match[str]) -> str:
        letter, width = match[1], len(match[0])
        if letter is None:
            return match[0][1:-1].replace("''", "'") or "'"
        if letter == "X":
            return (zone[:3], zone, f"{zone[:3]}:{zone[3:]}")[min(width, 3) - 1] if moment.utcoffset() else "Z"
        whole = {"yy": "y", "MMM": "b", "MMMM": "B", "EEEE": "A"}.get(match[0])
        if code := whole or {"E": "a", "a": "p", "z": "Z", "Z": "z"}.get(letter):
            return f"{moment:%{code}}"
        if letter not in numbers:
            raise ToolError(f"Illegal pattern character '{letter}'", hint="In --date-format, put plain text into single quotes.")
        return f"{numbers[letter]:0{width}}"

    return re.sub(r"([A-Za-z])\1*|'(?:[^']|'')*'", field, pattern)


COMMAND: Final = ToolCommand(
    [
        options.BROKERS._replace(required=True),
        options.TOPIC_TO_READ,
        options.INCLUDE,
        Option("group", "The group to join; a new one by default.", "GROUP"),
        Option("from-latest", "Start at the end of the log if the group has no committed offset."),
        Option("fetch-size", "max.partition.fetch.bytes (1048576).", "BYTES"),
        Option("socket-buffer-size", "receive.buffer.bytes (2097152).", "BYTES"),
        Option("show-detailed-stats", "Print a line for each interval, instead of one at the end."),
        *MEASURING_OPTIONS,
        Option("threads", "Has no effect, as in Kafka 3.", "N", aliases=("num-fetch-threads",)),
    ],
    run,
    report=report_message,
    examples=["--bootstrap-server localhost:9092 --topic orders --num-records 1000000"],
)
