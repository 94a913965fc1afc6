"""``kafka-console-consumer.sh``: consumes records from topics and prints them. Start in this file, and go on to formatters.py."""

import random
import re
import sys
import time
from collections.abc import Iterator, Mapping
from contextlib import closing
from itertools import islice
from typing import Any, Final

from confluent_kafka import OFFSET_BEGINNING, OFFSET_END

from kafkalab.cli.tools.clients import options
from kafkalab.cli.tools.clients.connection import log_error
from kafkalab.cli.tools.clients.receiver import Receiver
from kafkalab.cli.tools.clients.stopping import Stop
from kafkalab.cli.tools.console_consumer.formatters import FORMATTERS, PROPERTIES, Formatter, find_formatter
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, UsageError
from kafkalab.cli.tools.frame.java import hash_order
from kafkalab.cli.tools.frame.options import COMMAND_CONFIG, Option
from kafkalab.common.terminal_output import unescaped

FORMATTER_PROPERTY: Final = Option("formatter-property", f"Formatter property: {', '.join(PROPERTIES)}.", "KEY=VALUE")
PRINTING_OPTIONS: Final = (
    Option("max-messages", "Number of records to read before exiting.", "N"),
    Option("timeout-ms", "Exit if no record arrives for this many milliseconds.", "MS"),
    Option("formatter", "Kafka formatter class. The package name is optional.", "CLASS", choices=FORMATTERS),
    FORMATTER_PROPERTY,
    Option("formatter-config", "A properties file for the formatter.", "FILE"),
    Option("key-deserializer", "One of Kafka's deserializers for keys, such as LongDeserializer.", "CLASS"),
    Option("value-deserializer", "Class used to decode record values.", "CLASS"),
    Option("enable-systest-events", "Print shutdown_complete at the end."),
    COMMAND_CONFIG,
    options.COMMAND_PROPERTY,
)
_OLDER: Final = {"consumer-property": options.COMMAND_PROPERTY, "consumer.config": COMMAND_CONFIG, "property": FORMATTER_PROPERTY}
_ENDS: Final = {"earliest": OFFSET_BEGINNING, "latest": OFFSET_END}


def run(call: ToolCall) -> int:
    call.one_of("topic", "include")
    start = _start(call)
    call.require("bootstrap-server")
    accept_older(call, _OLDER)
    properties = _properties(call)
    formatter = formatter_of(call)
    limit, timeout_ms = call.number("max-messages", -1), call.number("timeout-ms", -1, bits=64)
    with Stop() as stop, closing(Receiver(call, properties, stop)) as receiver:
        messages = islice(_messages(call, receiver, start, timeout_ms), None if limit == -1 else max(0, limit))
        if not _print_all(call, messages, formatter) and limit:
            call.hint(receiver.explain_no_records())
    if call.has("enable-systest-events"):
        call.print("shutdown_complete")
    return stop.status


def _start(call: ToolCall) -> tuple[int, int] | None:
    partition = call.number("partition")
    if partition is None:
        if call.has("offset"):
            raise UsageError("The partition is required when offset is specified.")
        return None
    if not call.has("topic"):
        raise UsageError("The topic is required when partition is specified.")
    if call.has("from-beginning") and call.has("offset"):
        raise UsageError("Options from-beginning and offset cannot be specified together.")
    text = call.text("offset", "earliest" if call.has("from-beginning") else "latest")
    if text.lower() in _ENDS:
        return partition, _ENDS[text.lower()]
    if not re.fullmatch(r"\+?\d{1,19}", text) or int(text) >= 2**63:
        raise UsageError(f"The provided offset value '{text}' is incorrect. Valid values are 'earliest', 'latest', or a non-negative long.")
    return partition, int(text)


def accept_older(call: ToolCall, older: Mapping[str, Option]) -> None:
    """Map deprecated options to their new names. The console consumer and the console share consumer both use this function, so they print
    the same warnings and errors.
    """
    options.accept_older(
        call,
        {old: option.name for old, option in older.items()},
        notice="Option --{old} is " + options.WILL_BE_REMOVED,
        conflict="Options --{old} and --{new} cannot be specified together.",
    )


def formatter_of(call: ToolCall) -> Formatter:
    """Create the formatter configured by the options."""
    classes = {name.replace("-", "."): call.text(name, "") for name in call.which("key-deserializer", "value-deserializer")}
    return find_formatter(call, {**options.file_properties(call, "formatter-config"), **classes, **call.pairs("formatter-property")})


def group_of(call: ToolCall, file_option: str) -> str | None:
    """Return the group id. If it is set in more than one option or property, all values must match.

    As in Kafka, the error message refers to the config file option by its deprecated name.
    """
    given = call.pairs("command-property")
    groups = hash_order(
        group_id for group_id in (call.text("group"), call.command_config.get("group.id"), given.get("group.id")) if group_id is not None
    )
    if len(groups) > 1:
        raise UsageError(
            "The group ids provided in different places (directly using '--group', via '--consumer-property', or via "
            f"'--{file_option}') do not match. Detected group ids: {', '.join(map(repr, groups))}"
        )
    return groups[0] if groups else None


def check_idle(since: float, timeout_ms: int) -> None:
    """Raise the timeout error if the consumer has been idle for ``--timeout-ms``."""
    if 0 <= timeout_ms < (time.monotonic() - since) * 1000:
        hint = f"No records arrived for {timeout_ms} ms. This error is expected when --timeout-ms expires."
        raise ToolError("", exception="org.apache.kafka.common.errors.TimeoutException", hint=hint)


def _properties(call: ToolCall) -> dict[str, str]:
    group = group_of(call, "consumer.config")
    if group is not None and call.has("partition"):
        raise UsageError("Options group and partition cannot be specified together.")
    properties = {
        "client.id": "console-consumer",
        "group.id": f"console-consumer-{random.randrange(100_000)}" if group is None else group,
        "enable.auto.commit": str(group is not None),
        "auto.offset.reset": "earliest" if call.has("from-beginning") else "latest",
        **call.properties,
    }
    if call.has("from-beginning") and (reset := properties["auto.offset.reset"]) != "earliest":
        raise ToolError(f"Can't simultaneously specify --from-beginning and 'auto.offset.reset={reset}', please remove one option")
    if (level := call.text("isolation-level")) is not None:
        properties["isolation.level"] = level
    return properties


def _messages(call: ToolCall, receiver: Receiver, start: tuple[int, int] | None, timeout_ms: int) -> Iterator[Any]:
    """Yield messages until the consumer fails or times out. In both cases Kafka's tool logs the error and exits with status 0."""
    idle_since: float | None = time.monotonic()
    try:
        for message in receiver.messages(start):
            if message is not None:
                idle_since = None
                yield message
            elif idle_since is None:
                unescaped(sys.stdout).buffer.flush()
                idle_since = time.monotonic()
            else:
                check_idle(idle_since, timeout_ms)
    except ToolError as e:
        log_error(call, "Error processing message, terminating consumer process:", e)


def _print_all(call: ToolCall, messages: Iterator[Any], formatter: Formatter) -> int:
    count = 0
    sys.stdout.flush()
    write = unescaped(sys.stdout).buffer.write
    try:
        for message in messages:
            count += 1
            try:
                write(formatter(message))
            except ToolError as e:
                if not call.has("skip-message-on-error"):
                    raise
                log_error(call, "Error processing message, skipping this message:", e)
    finally:
        call.warn(f"Processed a total of {count} messages", style="dim")
    return count


COMMAND: Final = ToolCommand(
    [
        options.BROKERS,
        options.TOPIC_TO_READ,
        options.INCLUDE,
        Option("from-beginning", "Start at the earliest record if the group has no committed offset."),
        Option("group", "Consumer group to join and commit offsets for.", "GROUP"),
        Option("partition", "Read only this partition, without a group.", "N"),
        Option("offset", "Start offset for --partition: a number, earliest or latest.", "OFFSET"),
        Option(
            "isolation-level",
            "Isolation level, which controls whether records from open and aborted transactions are read.",
            "LEVEL",
            choices=("read_uncommitted", "read_committed"),
        ),
        Option("skip-message-on-error", "Skip records that cannot be formatted."),
        *PRINTING_OPTIONS,
        *(options.older(old, option) for old, option in _OLDER.items()),
        Option("new-consumer", "Has no effect; Kafka 0.10 needed it."),
    ],
    run,
    shows_progress=False,
    examples=[
        "--bootstrap-server localhost:9092 --topic orders --from-beginning --formatter-property print.key=true",
        "--bootstrap-server localhost:9092 --topic __consumer_offsets --from-beginning --formatter OffsetsMessageFormatter",
    ],
)
