"""``kafka-console-share-consumer.sh``: consumes, prints and acknowledges records as a member of a share group."""

import sys
import time
from collections.abc import Iterator
from itertools import islice
from typing import Final

from kafkalab.cli.tools import console_consumer as console
from kafkalab.cli.tools.clients import options
from kafkalab.cli.tools.clients.connection import POLL_S, log_error
from kafkalab.cli.tools.clients.share_receiver import ShareMessage, explain_no_records, share_consumer
from kafkalab.cli.tools.clients.stopping import Stop
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, UsageError, as_tool_error
from kafkalab.cli.tools.frame.options import COMMAND_CONFIG, Option
from kafkalab.client.errors import ClientError
from kafkalab.client.share_consumer import AcquiredRecord, ShareConsumer
from kafkalab.common.terminal_output import unescaped
from kafkalab.engine.common.acknowledgements import AcknowledgeType

NAME: Final = "console-share-consumer"
_OLDER: Final = {"consumer-property": options.COMMAND_PROPERTY, "consumer-config": COMMAND_CONFIG, "property": console.FORMATTER_PROPERTY}


def run(call: ToolCall) -> int:
    if not call.has("topic"):
        raise UsageError("--topic is a required argument")
    call.require("bootstrap-server")
    if call.has("reject") and call.has("release"):
        raise UsageError("At most one of --reject and --release may be specified.")
    console.accept_older(call, _OLDER)
    group = console.group_of(call, "consumer-config")
    properties = {"client.id": NAME, **call.properties, "group.id": NAME if group is None else group}
    formatter = console.formatter_of(call)
    kind = AcknowledgeType.REJECT if call.has("reject") else AcknowledgeType.RELEASE if call.has("release") else AcknowledgeType.ACCEPT
    limit, timeout_ms, count = call.number("max-messages", -1), call.number("timeout-ms", -1), 0
    sys.stdout.flush()
    with share_consumer(call, properties, lambda *outcome: _hint_at_failure(call, outcome[2])) as consumer, Stop() as stop:
        try:
            for acquired in islice(_records(call, consumer, stop, timeout_ms), None if limit == -1 else max(0, limit)):
                count += 1
                try:
                    unescaped(sys.stdout).buffer.write(formatter(ShareMessage(acquired)))
                except ToolError as e:
                    if not call.has("reject-message-on-error"):
                        raise
                    log_error(call, "Error processing message, rejecting this message:", e)
                    consumer.acknowledge(acquired, AcknowledgeType.REJECT)
                else:
                    # Flush the output before acknowledging the record, so that a closed pipe is detected first. An accepted record is never
                    # redelivered, so it would be lost if it could not be printed.
                    unescaped(sys.stdout).buffer.flush()
                    consumer.acknowledge(acquired, kind)
        finally:
            call.warn(f"Processed a total of {count} messages", style="dim")
        if limit and not count:
            call.hint(explain_no_records(consumer, properties["group.id"]))
    if call.has("enable-systest-events"):
        call.print("shutdown_complete")
    return stop.status


def _hint_at_failure(call: ToolCall, failure: ClientError | None) -> None:
    if failure is not None:
        call.hint(f"An acknowledgment failed, so its records may be redelivered: {failure}")


def _records(call: ToolCall, consumer: ShareConsumer, stop: Stop, timeout_ms: int) -> Iterator[AcquiredRecord]:
    """Yield records until the consumer fails or times out. In both cases Kafka's tool logs the error and exits with status 0."""
    idle_since = time.monotonic()
    try:
        while not stop.status:
            if acquired := consumer.poll(5 * POLL_S if timeout_ms < 0 else POLL_S):
                yield from acquired
                idle_since = time.monotonic()
            else:
                console.check_idle(idle_since, timeout_ms)
    except (ToolError, ClientError) as e:
        log_error(call, "Error processing message, terminating consumer process:", as_tool_error(e))


COMMAND: Final = ToolCommand(
    [
        options.BROKERS,
        options.TOPIC_TO_READ,
        Option("group", f"Share group (default: {NAME}).", "GROUP"),
        Option("release", "Release each record, so that it is delivered again."),
        Option("reject", "Reject each record, so that it is not delivered again."),
        Option("reject-message-on-error", "Reject records that cannot be formatted, and continue."),
        *console.PRINTING_OPTIONS,
        *(options.older(old, option) for old, option in _OLDER.items()),
    ],
    run,
    shows_progress=False,
    examples=["--bootstrap-server localhost:9092 --topic jobs --group workers --formatter-property print.delivery=true"],
)
