"""Finds the byte positions of a record batch's fields. The layout is the same in a request and in a segment file."""

from typing import Final, NamedTuple

from kafkalab.engine.capture.field_nodes import FieldNode, local_time
from kafkalab.engine.record.batch import DELETE_HORIZON_BIT, NO_PRODUCER_ID, VARLONG_BYTES_MAX, BatchHeader, read_varint
from kafkalab.engine.record.compression import Codec
from kafkalab.engine.telemetry.voice import Voice

_HEADER_SIZES: Final = (8, 4, 4, 1, 4, 2, 4, 8, 8, 8, 2, 4, 4)


class Varint(NamedTuple):
    """A varint field of a record, with its byte range."""

    value: int
    start: int
    end: int

    @property
    def content_end(self) -> int:
        """For a length field, the end position of the content that follows. A null value has length -1 and no content."""
        return self.end + max(0, self.value)


class RecordLayout(NamedTuple):
    """The varint fields of a record. The attributes byte follows the record length, and the key and value follow their length fields."""

    length: Varint
    timestamp_delta: Varint
    offset_delta: Varint
    key_length: Varint
    value_length: Varint
    header_count: Varint


def varint_at(data: bytes, start: int) -> Varint:
    """The varint or varlong at a position."""
    value, end = read_varint(data, start, VARLONG_BYTES_MAX)
    return Varint(value, start, end)


def record_layout(data: bytes, start: int) -> RecordLayout:
    """Locate the varint fields in a record. The record must already be known to be well-formed."""
    length = varint_at(data, start)
    timestamp_delta = varint_at(data, length.end + 1)
    offset_delta = varint_at(data, timestamp_delta.end)
    key_length = varint_at(data, offset_delta.end)
    value_length = varint_at(data, key_length.content_end)
    return RecordLayout(length, timestamp_delta, offset_delta, key_length, value_length, varint_at(data, value_length.content_end))


def header_fields(header: BatchHeader, start: int, say: Voice, *, crc_note: str) -> list[FieldNode]:
    """The header fields of the batch at position ``start``."""
    notes = {
        "crc": crc_note,
        "attributes": _attributes(header),
        "base_timestamp": local_time(header.base_timestamp),
        "max_timestamp": local_time(header.max_timestamp),
        "producer_id": say.tr("not idempotent") if header.producer_id == NO_PRODUCER_ID else "",
    }
    fields = []
    for name, value, size in zip(BatchHeader._fields, header, _HEADER_SIZES, strict=True):
        fields.append(FieldNode(name, str(value), notes.get(name, ""), start, start + size, value=value))
        start += size
    return fields


def codec_name(header: BatchHeader) -> str:
    """The codec name, such as ``gzip``; empty if the batch is uncompressed or the codec is unknown."""
    return next((codec.name.lower() for codec in Codec if codec == header.codec and codec), "")


def _attributes(header: BatchHeader) -> str:
    flags = [codec_name(header), "LogAppendTime" if header.is_log_append_time else "CreateTime"]
    has_horizon = bool(header.attributes & DELETE_HORIZON_BIT)
    flags += ["transactional" * header.is_transactional, "control" * header.is_control, "delete horizon" * has_horizon]
    return ", ".join(filter(None, flags))
