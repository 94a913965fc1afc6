"""``kafka-verifiable-producer.sh``: produces consecutive numbers, and reports whether each record was acknowledged."""

import time
from typing import Any, Final

from confluent_kafka import KafkaError

from kafkalab.cli.tools.clients import options
from kafkalab.cli.tools.clients.connection import failure_of
from kafkalab.cli.tools.clients.events import accept_config, content_of, print_event
from kafkalab.cli.tools.clients.sender import Sender
from kafkalab.cli.tools.clients.stopping import Stop
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, UsageError
from kafkalab.cli.tools.frame.options import COMMAND_CONFIG, Option


def run(call: ToolCall) -> int:
    call.one_of("bootstrap-server")
    if (acks := call.number("acks", -1)) not in (0, 1, -1):
        raise UsageError(f"argument --acks: invalid choice: '{acks}' (choose from {{0,1,-1}})")
    count, throughput = call.number("max-messages", -1), call.number("throughput", -1)
    prefix = f"{call.number('value-prefix')}." if call.has("value-prefix") else ""
    keys, create_time_ms = call.number("repeating-keys"), call.number("message-create-time", -1, bits=64)
    accept_config(call, "producer.config")
    sent = acked = 0

    def failed(failure: ToolError, **content: str | None) -> None:
        print_event("producer_send_error", topic=sender.topic, **content, exception=f"class {failure.exception}", message=failure.message)
        call.hint(failure.hint)

    def delivered(error: KafkaError | None, message: Any) -> None:
        nonlocal acked
        if error is not None:
            failed(failure_of(error), **content_of(message))
            return
        acked += 1
        offset = -1 if message.offset() is None else message.offset()
        print_event("producer_send_success", **content_of(message), offset=offset, topic=message.topic(), partition=message.partition())

    with Stop() as stop:
        sender = Sender(call, {"client.id": "producer-1", "acks": str(acks), "retries": "0", **call.properties}, stop)
        began = time.perf_counter()
        print_event("startup_complete")
        for index in sender.paced(count, throughput):
            key, value = None if keys is None else str(index % keys if keys > 0 else index), f"{prefix}{index}"
            # librdkafka replaces a timestamp of 0 with the current time, so an explicit timestamp must be at least 1.
            timestamp = 0 if create_time_ms < 0 else max(1, create_time_ms + (int((time.perf_counter() - began) * 1000) if index else 0))
            sent += 1
            try:
                sender.send(None if key is None else key.encode(), value.encode(), delivered, timestamp=timestamp)
            except ToolError as e:
                failed(e, key=key, value=value)
        sender.flush()
    print_event("shutdown_complete")
    print_event("tool_data", sent=sent, acked=acked, target_throughput=throughput, avg_throughput=acked / (time.perf_counter() - began))
    return stop.status


COMMAND: Final = ToolCommand(
    [
        options.BROKERS,
        options.TOPIC_TO_WRITE,
        Option("max-messages", "Exit after this many records (-1 = no limit).", "N"),
        options.THROUGHPUT,
        Option("acks", "The producer's acks (default: -1). Failed sends are not retried.", "ACKS", choices=("0", "1", "-1")),
        Option("message-create-time", "The timestamp of the first record, in ms since 1970.", "MS"),
        Option("value-prefix", "Numeric prefix for each value, separated by a dot.", "N"),
        Option("repeating-keys", "Cycle through the keys 0 to N - 1.", "N"),
        COMMAND_CONFIG,
        options.older("producer.config", COMMAND_CONFIG),
    ],
    run,
    argparse=True,
    shows_progress=False,
    examples=["--bootstrap-server localhost:9092 --topic orders --throughput 10"],
)
