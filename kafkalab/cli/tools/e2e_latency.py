"""``kafka-e2e-latency.sh``: measures produce-to-consume latency, one record at a time."""

import sys
import time
from collections import Counter
from contextlib import closing
from typing import Any, Final

from confluent_kafka import KafkaError, TopicPartition

from kafkalab.cli.tools.clients import options
from kafkalab.cli.tools.clients.connection import POLL_S, failure_of
from kafkalab.cli.tools.clients.measuring import percentile, random_letters
from kafkalab.cli.tools.clients.receiver import Receiver
from kafkalab.cli.tools.clients.sender import Sender
from kafkalab.cli.tools.clients.stopping import Stop
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand, report_message
from kafkalab.cli.tools.frame.errors import ToolError, UsageError
from kafkalab.cli.tools.frame.options import COMMAND_CONFIG, Option
from kafkalab.client.errors import check
from kafkalab.client.offsets import LATEST, list_offsets, partitions_of
from kafkalab.client.topics import creation_request
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.protocol.apis import ApiKey

RECEIVE_TIMEOUT_MS: Final = 60_000
RECORDS_PER_LINE: Final = 1000
_REQUIRED: Final = ("bootstrap-server", "topic", "num-records", "producer-acks", "record-size")
_LEAST: Final = {
    "num-records": 1,
    "record-size": 0,
    "record-key-size": 0,
    "record-header-key-size": 0,
    "record-header-size": -1,
    "num-headers": 0,
}
_IN_WORDS: Final = {1: "a positive integer", 0: "a non-negative integer", -1: "a non-negative integer or -1 for null header value"}


def run(call: ToolCall) -> int:
    count, value_size, key_size, name_size, header_size, header_count = _check(call)
    ends = _log_ends(call)
    consuming = {"group.id": f"test-group-{int(time.time() * 1000)}", "enable.auto.commit": "false", "fetch.max.wait.ms": "0"}
    latencies_ms: list[float] = []
    with Stop() as stop, closing(Receiver(call, {**call.properties, **consuming}, stop, **{"enable.partition.eof": True})) as receiver:
        sender = Sender(call, {**call.properties, "linger.ms": "0", "acks": call.text("producer-acks", "")}, stop)
        sender.await_topic()
        # Start measuring only after the consumer has reached the end of every partition.
        receiver.client.assign(ends)
        for _ in ends:
            _receive(receiver, takes_end=True)
        for index in sender.paced(count, -1):
            key, value = random_letters(key_size), random_letters(value_size)
            header = (random_letters(name_size).decode(), None if header_size < 0 else random_letters(header_size))
            latencies_ms.append(latency_ms := _round_trip_ms(sender, receiver, key, value, [header] * header_count))
            call.progress(f"{index} of {count} records")
            if not index % RECORDS_PER_LINE:
                call.print(f"{index}\t{latency_ms}", {"record": index, "latency_ms": latency_ms})
                sys.stdout.flush()
    average_ms, whole_ms = sum(latencies_ms) / max(1, len(latencies_ms)), Counter(map(int, latencies_ms))
    ranks = {name: percentile(whole_ms, float(name) / 100) for name in ("50", "99", "99.9")}
    text = f"Avg latency: {average_ms:.4f} ms\nPercentiles: {', '.join(f'{name}th = {ms}' for name, ms in ranks.items())}"
    call.print(text, {"records": len(latencies_ms), "avg_latency_ms": average_ms, "percentiles_ms": ranks})
    return stop.status


def _check(call: ToolCall) -> list[int]:
    if not call.has(*_REQUIRED):
        names = (*_REQUIRED, "command-config")
        if len(call.words) not in (5, 6):
            raise UsageError(
                f"Invalid number of arguments. Expected 5 or 6 positional arguments, but got {len(call.words)}. "
                f"Usage: {' '.join(_REQUIRED)} [optional] command-config"
            )
        call.given += zip(names, call.words, strict=False)
        call.print(
            "WARNING: Positional argument usage is deprecated and will be removed in Apache Kafka 5.0. "
            f"Please use named arguments instead: {', '.join(f'--{name}' for name in names)}"
        )
    call.require(*_REQUIRED)
    if call.text("producer-acks") not in ("1", "all"):
        raise UsageError(
            "Invalid value for --producer-acks. Latency testing requires synchronous acknowledgement. Please use '1' or 'all'."
        )
    for name, least in _LEAST.items():
        if call.number(name, 0) < least:
            raise UsageError(f"Value for --{name} must be {_IN_WORDS[least]}.")
    return [call.number(name, 0) for name in _LEAST]


def _log_ends(call: ToolCall) -> list[TopicPartition]:
    """The end offsets of the topic's partitions. Creates the topic if it is missing."""
    client, topic = call.client, call.text("topic", "")
    if topic not in client.retry(client.metadata).topics:
        call.print(f'Topic "{topic}" does not exist. Will create topic with 1 partition(s) and replication factor = 1')
        result = client.ask_controller(ApiKey.CREATE_TOPICS, creation_request(client, topic, 1, 1, {}), "topics").topics[0]
        if result.error_code not in (Errors.NONE, Errors.TOPIC_ALREADY_EXISTS):
            call.print(f"Creation of topic {topic} failed")
            check(result.error_code, result.error_message)
    ends = list_offsets(client, dict.fromkeys(partitions_of(client, topic), LATEST))
    return [TopicPartition(*partition, end.offset) for partition, end in ends.items()]


def _round_trip_ms(sender: Sender, receiver: Receiver, key: bytes, value: bytes, headers: list[tuple[str, bytes | None]]) -> float:
    outcomes: list[KafkaError | None] = []
    began_ns = time.perf_counter_ns()
    sender.send(key, value, lambda error, _message: outcomes.append(error), headers=headers)
    while not outcomes:
        sender.client.poll(POLL_S)
    if outcomes[0] is not None:
        raise failure_of(outcomes[0])
    message = _receive(receiver)
    elapsed_ns = time.perf_counter_ns() - began_ns
    for part, sent, read in (("value", value, message.value()), ("key", key, message.key()), ("header", headers, message.headers() or [])):
        if read != sent:
            got, put = (payload.decode(errors="replace") if isinstance(payload, bytes) else payload for payload in (read, sent))
            text = f"The message {part} read [{got}] did not match the message {part} sent [{put}]"
            raise ToolError(text, hint="Another producer is writing to this topic. Use a dedicated topic for the test.")
    return elapsed_ns / 1e6


def _receive(receiver: Receiver, *, takes_end: bool = False) -> Any:
    deadline = time.monotonic() + RECEIVE_TIMEOUT_MS / 1000
    while time.monotonic() < deadline:
        if (message := receiver.client.poll(POLL_S)) is not None:
            if (error := message.error()) is not None and error.code() != KafkaError._PARTITION_EOF:
                raise failure_of(error)
            if error is None or takes_end:
                return message
    raise ToolError(f"poll() timed out before finding a result (timeout:[{RECEIVE_TIMEOUT_MS}ms])")


COMMAND: Final = ToolCommand(
    [
        options.BROKERS,
        Option("topic", "A topic that no other producer writes to; it is created if it is missing.", "TOPIC"),
        Option("num-records", "Number of records to send.", "N"),
        Option("producer-acks", "The producer's acks.", "ACKS", choices=("1", "all")),
        Option("record-size", "Value size in bytes.", "BYTES"),
        Option("record-key-size", "Key size in bytes (default: 0).", "[BYTES]"),
        Option("num-headers", "Number of headers per record (default: 0).", "[N]"),
        Option("record-header-key-size", "Header name size in bytes (default: 0).", "[BYTES]"),
        Option("record-header-size", "Header value size in bytes, or -1 for null (default: 0).", "[BYTES]"),
        COMMAND_CONFIG,
    ],
    run,
    report=report_message,
    takes_words=True,
    examples=["--bootstrap-server localhost:9092 --topic latency --num-records 10000 --producer-acks all --record-size 100"],
)
