"""Implements Kafka's message formatters and the ``--json`` format. A formatter is selected by its Java class name."""

import base64
import sys
from collections.abc import Callable, Container, Mapping
from typing import Any, Final

from kafkalab.cli.tools.clients.deserializers import KINDS, Deserialize, find_deserializer
from kafkalab.cli.tools.clients.events import compact_json
from kafkalab.cli.tools.clients.options import hint_at_unknown, is_true, simple_name
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import ToolError, UsageError

Formatter = Callable[[Any], bytes]
"""Converts a librdkafka message to output bytes."""

_PARTS: Final = ("key", "value", "headers")
_COLUMNS: Final = ("timestamp", "partition", "offset", "delivery", "epoch", "headers", "key", "value")
_TEXTS: Final = {"key.separator": "\t", "line.separator": "\n", "headers.separator": ",", "null.literal": "null"}
PROPERTIES: Final = (*(f"print.{name}" for name in _COLUMNS), *_TEXTS, *(f"{part}.deserializer" for part in _PARTS))
_TIMESTAMP_TYPES: Final = (None, "CreateTime", "LogAppendTime")
_ALL_TYPES: Final = range(1 << 15)
_INTERNAL: Final[Mapping[str, tuple[str, Container[int]]]] = {
    "OffsetsMessageFormatter": ("offsets", (0, 1)),
    "GroupMetadataMessageFormatter": ("offsets", (2,)),
    "ShareGroupMessageFormatter": ("offsets", range(10, 16)),
    "TransactionLogMessageFormatter": ("transactions", _ALL_TYPES),
    "ShareGroupStateMessageFormatter": ("share", _ALL_TYPES),
}
"""The internal topic and record types that each formatter handles."""
FORMATTERS: Final = ("DefaultMessageFormatter", "LoggingMessageFormatter", "NoOpMessageFormatter", *_INTERNAL)


def find_formatter(call: ToolCall, properties: Mapping[str, str]) -> Formatter:
    """Return the formatter selected by ``--formatter`` and ``--json``."""
    java_class = call.text("formatter", FORMATTERS[0])
    name = simple_name(java_class)
    if name not in FORMATTERS:
        cut = " A $ in the name needs single quotes." if name in ("GroupMetadataManager", "TransactionLog") else ""
        raise UsageError(java_class, hint=f"Unknown formatter. Supported without a JVM: {', '.join(FORMATTERS)}.{cut}")
    if name in _INTERNAL:
        # Kafka 4's formatters print no line break between objects, whereas Kafka 3's formatters did.
        has_lines = call.is_json or sys.stdout.isatty() or not java_class.startswith("org.apache.")
        return _coordinator_formatter(*_INTERNAL[name], "\n" if has_lines else "")
    if name == "NoOpMessageFormatter":
        return lambda message: b""
    hint_at_unknown(call, {key: "" for key in properties if ".deserializer." not in key}, PROPERTIES, "formatter")
    deserializers = {part: _deserializer(call, properties, part) for part in _PARTS}
    return _json_formatter(deserializers) if call.is_json else _default_formatter(properties, deserializers)


def _deserializer(call: ToolCall, properties: Mapping[str, str], part: str) -> Deserialize | None:
    name = f"{part}.deserializer"
    if not (java_class := properties.get(name)):
        return None
    encodings = (value for key, value in properties.items() if key.startswith(name) and key.endswith(".encoding"))
    found = find_deserializer(java_class, next(encodings, "UTF-8"))
    if found is None:
        call.hint(f"{java_class} needs a JVM, so the bytes are printed as they are. There are deserializers for {', '.join(KINDS)}.")
    return found


def _default_formatter(properties: Mapping[str, str], deserializers: Mapping[str, Deserialize | None]) -> Formatter:
    between, end, between_headers, null = (properties.get(name, text).encode(errors="surrogateescape") for name, text in _TEXTS.items())

    def content(part: str, data: bytes | None) -> bytes:
        deserialize = deserializers[part]
        # Print the null placeholder unchanged. Kafka's tool passes the placeholder to the deserializer, which then fails or prints a
        # meaningless number.
        return null if data is None else data if deserialize is None else deserialize(data).encode()

    def timestamp(message: Any) -> bytes:
        kind, time_ms = message.timestamp()
        return f"{_TIMESTAMP_TYPES[kind]}:{time_ms}".encode() if kind else b"NO_TIMESTAMP"

    def headers(message: Any) -> bytes:
        return between_headers.join(name.encode() + b":" + content("headers", data) for name, data in _headers(message)) or b"NO_HEADERS"

    writers: dict[str, Formatter] = {
        "timestamp": timestamp,
        "partition": lambda message: b"Partition:%d" % message.partition(),
        "offset": lambda message: b"Offset:%d" % message.offset(),
        "delivery": lambda message: f"Delivery:{message.delivery_count() or 'NOT_PRESENT'}".encode(),
        # Always print NOT_PRESENT, because Kafka's console consumers do not pass the leader epoch to their formatter.
        "epoch": lambda message: b"Epoch:NOT_PRESENT",
        "headers": headers,
        "key": lambda message: content("key", message.key()),
        "value": lambda message: content("value", message.value()),
    }
    columns = [writers[name] for name in _COLUMNS if is_true(properties, f"print.{name}", str(name == "value"))]
    if columns == [writers["value"]]:
        return lambda message: content("value", message.value()) + end
    return lambda message: between.join([write(message) for write in columns]) + end if columns else b""


def _json_formatter(deserializers: Mapping[str, Deserialize | None]) -> Formatter:
    """Create the ``--json`` formatter. Its output has the same fields as the app's record export, and can be imported into the app."""

    def content(name: str, part: str, data: bytes | None) -> dict[str, str | None]:
        if data is None:
            return {name: None}
        try:
            return {name: (deserializers[part] or bytes.decode)(data)}
        except UnicodeDecodeError:
            return {name: base64.b64encode(data).decode(), f"{name}_encoding": "base64"}

    def write(message: Any) -> bytes:
        kind, time_ms = message.timestamp()
        fields = {
            "topic": message.topic(),
            "partition": message.partition(),
            "offset": message.offset(),
            "timestamp": time_ms,
            "timestamp_type": _TIMESTAMP_TYPES[kind],
            "leader_epoch": message.leader_epoch(),
            **({"delivery_count": count} if (count := message.delivery_count()) else {}),
            **content("key", "key", message.key()),
            **content("value", "value", message.value()),
            "headers": [{"key": name, **content("value", "headers", data)} for name, data in _headers(message)],
        }
        return compact_json(fields).encode() + b"\n"

    return write


def _headers(message: Any) -> list[tuple[str, bytes | None]]:
    try:
        return message.headers() or []
    except (UnicodeDecodeError, SystemError) as e:
        raise ToolError(f"The record at offset {message.offset()} has a header whose name is not UTF-8.") from e


def _coordinator_formatter(topic: str, shown: Container[int], end: str) -> Formatter:
    from kafkalab.cli.tools.dump_log.decoders import COORDINATOR_RECORDS
    from kafkalab.engine.protocol.primitives import DecodeError
    from kafkalab.engine.protocol.record_parts import UnknownRecordType
    from kafkalab.records.internal_json import decode_coordinator_record

    def write(message: Any) -> bytes:
        if message.key() is None:
            return b""
        try:
            key, value = decode_coordinator_record(COORDINATOR_RECORDS[topic], message.key(), message.value(), opens_members=False)
        except UnknownRecordType:
            return b""
        except DecodeError as e:
            text = f"Could not read record at offset {message.offset()} due to: {e}"
            raise ToolError(
                text, exception="java.lang.RuntimeException", hint=f"Check that this is the correct formatter for {message.topic()}."
            ) from e
        if int(key["type"]) not in shown:
            return b""
        record = {"key": {**key, "type": int(key["type"])}, "value": value and {**value, "version": int(value["version"])}}
        return (compact_json(record) + end).encode()

    return write
