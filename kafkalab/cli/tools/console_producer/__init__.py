"""``kafka-console-producer.sh``: writes each line of stdin as a record. Start in this file, and go on to lines.py."""

import io
import re
import sys
import threading
from collections.abc import Iterator
from contextlib import suppress
from typing import Any, Final, cast

from confluent_kafka import KafkaError

from kafkalab.cli.tools.clients import options
from kafkalab.cli.tools.clients.connection import failure_of, log_error
from kafkalab.cli.tools.clients.sender import Sender
from kafkalab.cli.tools.clients.stopping import Stop
from kafkalab.cli.tools.console_producer.lines import PROPERTIES, LineFormat, read_lines
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.errors import ToolError, UsageError
from kafkalab.cli.tools.frame.java import split
from kafkalab.cli.tools.frame.options import COMMAND_CONFIG, Option
from kafkalab.client.errors import MAYBE_APPENDED
from kafkalab.common.texts import counted

CHUNK_BYTES: Final = 1 << 16
REPORT_INTERVAL_S: Final = 0.05
_SHORTHANDS: Final = {
    "timeout": ("linger.ms", "1000"),
    "request-required-acks": ("acks", "-1"),
    "request-timeout-ms": ("request.timeout.ms", "1500"),
    "message-send-max-retries": ("retries", "3"),
    "retry-backoff-ms": ("retry.backoff.ms", "100"),
    "socket-buffer-size": ("send.buffer.bytes", "102400"),
    "max-memory-bytes": ("buffer.memory", "33554432"),
    "batch-size": ("batch.size", "16384"),
    "max-partition-memory-bytes": ("batch.size", "16384"),
    "metadata-expiry-ms": ("metadata.max.age.ms", "300000"),
    "max-block-ms": ("max.block.ms", "60000"),
}
"""The options that are shorthand for producer properties. Each option maps to the property name and the default value that this tool
uses.
"""
_READER_PROPERTY: Final = Option("reader-property", f"Line reader property: {', '.join(PROPERTIES)}.", "KEY=VALUE")
_OLDER: Final = {"producer-property": options.COMMAND_PROPERTY, "producer.config": COMMAND_CONFIG, "property": _READER_PROPERTY}


def run(call: ToolCall) -> int:
    _check(call)
    reading = {**options.file_properties(call, "reader-config"), "topic": call.text("topic", ""), **call.pairs("reader-property")}
    options.hint_at_unknown(call, reading, PROPERTIES, "line reader")
    if "key.separator" in reading and "parse.key" not in reading:
        call.hint("key.separator has no effect without parse.key=true: the records get no keys.")
    line_format = LineFormat(reading)
    with Stop() as stop:
        sender = Sender(call, _properties(call), stop)
        sender.topic = reading["topic"]
        _Session(call, sender, stop).run(line_format)
    return stop.status


def _check(call: ToolCall) -> None:
    options.accept_older(
        call,
        {old: option.name for old, option in _OLDER.items()},
        notice="Warning: --{old} is " + options.WILL_BE_REMOVED,
        conflict="Options --{new} and --{old} cannot be specified together.",
    )
    if call.has("max-partition-memory-bytes"):
        call.print("Warning: --max-partition-memory-bytes is deprecated and will be removed in Apache Kafka 5.0. Use --batch-size instead.")
    if not (brokers := call.text("bootstrap-server", "").strip()):
        raise UsageError("Error while validating the bootstrap address", hint="Specify --bootstrap-server HOST:PORT.")
    if not all(re.search(r":\d+$", address) for address in split(brokers)):
        raise UsageError("Please provide valid host:port like host1:9091,host2:9092")
    if options.simple_name(reader := call.text("line-reader", "LineMessageReader")) != "LineMessageReader":
        raise ToolError(reader, exception="java.lang.ClassNotFoundException", hint="Only LineMessageReader is supported without a JVM.")


def _properties(call: ToolCall) -> dict[str, str]:
    properties = {"client.id": "console-producer", **dict(_SHORTHANDS.values()), **call.properties}
    for option in call.which(*_SHORTHANDS):
        name = _SHORTHANDS[option][0]
        properties[name] = call.text(option, "") if name == "acks" else str(call.number(option, bits=64))
    codec = (call.text("compression-codec") or "gzip") if call.has("compression-codec") else "none"
    if properties.get("compression.type", codec) != codec:
        call.hint("As in Kafka, this tool overrides compression.type. Use --compression-codec.")
    return {**properties, "compression.type": codec}


class _Session:
    """A console producer session. The main thread reads input and sends records. A second thread reports delivery results while the main
    thread is waiting for input.
    """

    def __init__(self, call: ToolCall, sender: Sender, stop: Stop) -> None:
        self._call = call
        self._sender = sender
        self._stop = stop
        self._is_sync = call.has("sync")
        self._failed = 0
        self._is_in_doubt = False
        self._last_failure: ToolError | None = None
        self._ended = threading.Event()

    def run(self, line_format: LineFormat) -> None:
        reporter = threading.Thread(target=self._poll_deliveries, name="kafkalab-deliveries", daemon=True)
        reporter.start()
        try:
            # If a signal interrupts the input, the incomplete line is not sent.
            with suppress(KeyboardInterrupt):
                for number, line in enumerate(read_lines(self._chunks(), self._call.hint), 1):
                    if self._stop.status:
                        break
                    self._send(*line_format.parse(line, number))
        finally:
            self._stop.interrupts = False
            self._ended.set()
            reporter.join()
            self._sender.flush()
            if self._is_in_doubt:
                self._call.hint("An unacknowledged record may still have been written. Check the topic before you send it again.")
        if self._failed:
            self._call.hint(f"Records that were not acknowledged: {self._failed}. As in Kafka, this causes exit status 1 only with --sync.")

    def _chunks(self) -> Iterator[bytes]:
        prompts = sys.stdin.isatty() and sys.stdout.isatty() and not self._call.is_json
        while not self._stop.status:
            if prompts:
                self._call.print(">", end="")
            sys.stdout.flush()
            self._stop.interrupts = True
            chunk = cast("io.BufferedReader", sys.stdin.buffer).read1(CHUNK_BYTES)
            self._stop.interrupts = False
            if not chunk:
                return
            yield chunk

    def _send(self, key: bytes | None, value: bytes | None, headers: object) -> None:
        try:
            self._sender.send(key, value, self._delivered, headers=headers or None)
        except ToolError as e:
            if e is self._sender.failure:
                raise
            self._record_failure(key, value, e)
        if self._is_sync:
            self._sender.flush()
            if self._last_failure is not None:
                raise self._last_failure

    def _poll_deliveries(self) -> None:
        while not self._is_sync and not self._ended.wait(REPORT_INTERVAL_S):
            with suppress(OSError):  # Ignore a closed pipe here, because the main thread also detects it.
                self._sender.client.poll(0)
                sys.stdout.flush()

    def _delivered(self, error: KafkaError | None, message: Any) -> None:
        if error is not None:
            failure = failure_of(error)
            self._is_in_doubt |= failure.error in MAYBE_APPENDED
            self._record_failure(message.key(), message.value(), failure)
        elif self._call.is_json:
            self._call.data({"topic": message.topic(), "partition": message.partition(), "offset": message.offset()})

    def _record_failure(self, key: bytes | None, value: bytes | None, failure: ToolError) -> None:
        self._failed += 1
        self._last_failure = failure
        if not self._is_sync:
            key_size, value_size = ("null" if data is None else counted(len(data), "byte") for data in (key, value))
            text = f"Error when sending message to topic {self._sender.topic} with key: {key_size}, value: {value_size} with error:"
            log_error(self._call, text, failure)
            self._call.data({"error": failure.error.name if failure.error else "FAILED", "message": failure.message})


COMMAND: Final = ToolCommand(
    [
        options.BROKERS,
        options.TOPIC_TO_WRITE,
        _READER_PROPERTY,
        Option("reader-config", "A properties file for the line reader.", "FILE"),
        Option("line-reader", "Line reader class. Only LineMessageReader is supported.", "CLASS"),
        Option("sync", "Wait for each acknowledgment, and exit on the first failure."),
        Option(
            "compression-codec",
            "Compression codec (gzip if the value is omitted).",
            "[CODEC]",
            choices=("none", "gzip", "snappy", "lz4", "zstd"),
        ),
        COMMAND_CONFIG,
        options.COMMAND_PROPERTY,
        *(Option(option, f"The producer's {name} (default: {default}).", "N") for option, (name, default) in _SHORTHANDS.items()),
        *(options.older(old, option) for old, option in _OLDER.items()),
    ],
    run,
    shows_progress=False,
    examples=["--bootstrap-server localhost:9092 --topic orders --reader-property parse.key=true --reader-property key.separator=:"],
)
