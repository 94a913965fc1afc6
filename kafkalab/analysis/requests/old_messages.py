"""Reads captured message sets (message formats 0 and 1), which may be truncated or corrupt."""

import struct
from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from kafkalab.engine.capture.cutting import RECORD_BYTES_MAX
from kafkalab.engine.capture.field_nodes import FieldNode, local_time, shown_value
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.record.batch import LENGTH_FIELD_END, Record, build_batch
from kafkalab.engine.record.compression import Codec
from kafkalab.engine.record.message_sets import ConversionBudget, OldMessage, iter_messages, records_in
from kafkalab.engine.telemetry.voice import Voice

DECODED_BYTES_MAX: Final = 4 << 20
DECODED_RECORDS_MAX: Final = 20_000


def captured_messages(record_set: bytes) -> Iterator[tuple[OldMessage, list[Record]]]:
    """Yield each captured message with its records. The list of records is empty if the message cannot be decoded."""
    budget = ConversionBudget(DECODED_BYTES_MAX, DECODED_RECORDS_MAX)
    with suppress(ApiError):
        for message in iter_messages(bytes(record_set[:RECORD_BYTES_MAX])):
            records = []
            with suppress(ApiError):
                records = records_in(message, budget)
            yield message, records


def as_batches(record_set: bytes, *, is_produced: bool) -> tuple[list[bytes], bool]:
    """Convert the readable messages to record batches. Also return whether any trailing records were not captured or could not be decoded.

    The messages in a Produce request are converted to a single batch, which is how the log stores them. Fetched messages are converted to
    one batch for each run of consecutive offsets.
    """
    runs: list[tuple[int, list[Record]]] = []
    end = 0
    for message, records in captured_messages(record_set):
        end = message.end if records else end
        for record in records:
            if not runs or (not is_produced and record.offset != runs[-1][1][-1].offset + 1):
                runs.append((message.codec, []))
            runs[-1][1].append(record)
    try:
        batches = [build_batch(run, base_offset=0 if is_produced else run[0].offset, codec=codec) for codec, run in runs]
    except struct.error:
        return [], True  # An offset is out of range.
    return batches, end < len(record_set)


def message_fields(message: OldMessage, start: int, say: Voice) -> list[FieldNode]:
    """Return the fields of the message at position ``start``. The last two fields are the key and the value."""
    flags = [codec.name.lower() for codec in Codec if codec and codec == message.codec]
    flags += ["LogAppendTime" if message.is_log_append_time else "CreateTime"] if message.magic else []
    declared: list[tuple[str, int | bytes | None, int, str]] = [
        ("offset", message.offset, 8, ""),
        ("message_size", message.end - message.start - LENGTH_FIELD_END, 4, ""),
        ("crc", message.crc, 4, "" if message.is_intact else say.tr("does not match")),
        ("magic", message.magic, 1, ""),
        ("attributes", message.attributes, 1, ", ".join(flags)),
        *([("timestamp", message.timestamp, 8, local_time(message.timestamp))] if message.magic else []),
        ("key", message.key, 4 + len(message.key or b""), ""),
        ("value", message.value, 4 + len(message.value or b""), ""),
    ]
    fields = []
    for name, value, size, note in declared:
        fields.append(FieldNode(name, shown_value(value), note, start, start + size, value=value))
        start += size
    return fields
