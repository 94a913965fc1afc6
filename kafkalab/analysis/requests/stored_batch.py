"""Builds a tree of the fields in a batch, as stored in a segment file. The tree includes each record's varints. It also includes the index
entry that is used to find the batch.

The fields come from up to three buffers: the segment file, the decompressed records and the index file. The buffers are mapped into one
contiguous address space, so a field's byte range also identifies its buffer.
"""

import struct
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import PurePath
from typing import Final, NamedTuple

from crc32c import crc32c

from kafkalab.analysis.requests.batch_fields import Varint, codec_name, header_fields, record_layout, varint_at
from kafkalab.common.texts import one_line
from kafkalab.engine.capture.field_nodes import FieldNode, local_time, shown_value
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.log.pieces import BatchPlace, LogPiece
from kafkalab.engine.log.segments.index import OFFSET_ENTRY_BYTES
from kafkalab.engine.record.batch import CRC_START, DELETE_HORIZON_BIT, HEADER_BYTES, Record, read_header, records_of, records_payload
from kafkalab.engine.record.control import decode_end_transaction_marker, decode_key
from kafkalab.engine.telemetry.voice import Voice

NEIGHBOURS_MAX: Final = 100
"""The maximum number of records listed before and after the selected record."""
HEADERS_SHOWN_MAX: Final = 100


class ByteRun(NamedTuple):
    """A contiguous block of bytes from a record batch. Fields refer to byte ranges within the block."""

    title: str
    data: bytes
    start: int  # the position of the first byte, in the same coordinates as the fields' byte ranges
    origin: int  # file position of the first byte


class ShownBatch(NamedTuple):
    """A batch prepared for display."""

    fields: Sequence[FieldNode]
    runs: Sequence[ByteRun]  # the first item holds the bytes from the segment file
    chosen: FieldNode | None  # the requested record; None if it is no longer in the batch, or is unreadable


def stored_batch(piece: LogPiece, offset: int, say: Voice) -> ShownBatch:
    """Build the field tree for the first batch in ``piece``, listing the records near ``offset``.

    For a corrupt batch, only the readable part is shown.
    """
    return _BatchTreeBuilder(piece, offset, say).build()


class _BatchTreeBuilder:
    def __init__(self, piece: LogPiece, offset: int, say: Voice) -> None:
        assert piece.place is not None, "the piece has a batch"
        self._place: BatchPlace = piece.place
        self._header = read_header(piece.data)
        self._batch = piece.data[: self._header.size_bytes]
        self._is_compacted = piece.is_compacted
        self._offset = offset
        self._say = say
        self._runs = [ByteRun(PurePath(self._place.path).name, self._batch, 0, self._place.position)]
        self._records = self._runs[0]

    def build(self) -> ShownBatch:
        fields = [self._index_entry(), self._batch_header(), *self._body()]
        return ShownBatch(fields, self._runs, next((node for node in fields if node.record and node.record.offset == self._offset), None))

    def _add_run(self, title: str, data: bytes, origin: int = 0) -> ByteRun:
        self._runs.append(ByteRun(title, data, self._runs[-1].start + len(self._runs[-1].data), origin))
        return self._runs[-1]

    def _index_entry(self) -> FieldNode:
        say, place, entry = self._say, self._place, self._place.index_entry
        if entry is None:
            return FieldNode(
                say.tr("index entry"),
                "",
                say.tr("no index entry at or before this offset, so a lookup scans from the start of the segment"),
                0,
                0,
            )
        name = PurePath(place.path).with_suffix(".index").name
        title = say.tr("{name} (kept in memory until the segment rolls)").format(name=name) if place.is_active else name
        at = self._add_run(title, struct.pack(">ii", entry.relative_offset, entry.position), entry.number * OFFSET_ENTRY_BYTES).start
        indexed = place.base_offset + entry.relative_offset
        skipped = place.position - entry.position
        way = (
            say.tr("to find the batch, the broker scans {size} from this file position").format(size=say.size(skipped))
            if skipped
            else say.tr("this batch")
        )
        children = [
            FieldNode(
                "relative_offset",
                str(entry.relative_offset),
                say.tr("offset {offset} (segment base offset + relative offset)").format(offset=indexed),
                at,
                at + 4,
            ),
            FieldNode("position", str(entry.position), way, at + 4, at + 8),
        ]
        return FieldNode(say.tr("index entry"), f"{indexed} → {entry.position}", "", at, at + 8, children)

    def _batch_header(self) -> FieldNode:
        say, header = self._say, self._header
        computed = crc32c(memoryview(self._batch)[CRC_START:])
        crc_note = say.tr("valid: CRC-32C of all bytes after this field") if computed == header.crc else say.tr("does not match")
        notes = {
            "batch_length": say.tr("number of bytes after this field"),
            "magic": say.tr("message format version"),
            "last_offset_delta": f"+ base_offset = {header.last_offset}",
        }
        if header.attributes & DELETE_HORIZON_BIT:
            notes["base_timestamp"] = say.tr("tombstones and transaction markers are retained until {time}").format(
                time=local_time(header.base_timestamp)
            )
        if header.record_count <= header.last_offset_delta:
            notes["record_count"] = say.tr("the other records were removed by compaction")
        fields = [node._replace(note=notes.get(node.name, node.note)) for node in header_fields(header, 0, say, crc_note=crc_note)]
        text = f"{say.trn('{n} record', '{n} records', header.record_count)}, {say.size(header.size_bytes)}"
        return FieldNode(say.tr("batch header"), text, "" if computed == header.crc else f"crc: {crc_note}", 0, HEADER_BYTES, fields)

    def _body(self) -> Iterator[FieldNode]:
        say, header = self._say, self._header
        at = HEADER_BYTES
        found: list[tuple[int, Record]] = []
        with suppress(ApiError):
            if header.codec and header.record_count:
                payload = bytes(records_payload(self._batch, 0, header))
                self._records, at = self._add_run(say.tr("decompressed records"), payload), 0
                note = say.tr("{size} when decompressed").format(size=say.size(len(payload)))
                yield FieldNode(codec_name(header), say.size(len(self._batch) - HEADER_BYTES), note, HEADER_BYTES, len(self._batch))
            for record in records_of(self._batch, 0, header):
                found.append((at, record))
                at = varint_at(self._records.data, at).content_end
        place = next((number for number, (_, record) in enumerate(found) if record.offset >= self._offset), len(found))
        first, end = max(0, place - NEIGHBOURS_MAX), place + NEIGHBOURS_MAX + 1
        if first:
            yield self._omitted_records_node(first, say.tr("not shown"), found[0][0], found[first][0])
        yield from (self._record(start, record) for start, record in found[first:end])
        if end < len(found):
            yield self._omitted_records_node(len(found) - end, say.tr("not shown"), found[end][0], at)
        if len(found) < header.record_count:
            yield self._omitted_records_node(header.record_count - len(found), say.tr("not readable"), at, len(self._records.data))

    def _omitted_records_node(self, count: int, why: str, start: int, end: int) -> FieldNode:
        say = self._say
        return self._node("…", say.trn("{n} record", "{n} records", count), why, start, end)

    def _node(self, name: str, text: str, note: str, start: int, end: int, value: object = None) -> FieldNode:
        return FieldNode(name, text, note, self._records.start + start, self._records.start + end, value=value)

    def _varint(self, name: str, number: Varint, meaning: str = "") -> FieldNode:
        zigzag = number.value * 2 if number.value >= 0 else -number.value * 2 - 1
        say = self._say
        coding = say.tr("varint, zigzag-encoded as {number}").format(number=zigzag)
        return self._node(name, str(number.value), " · ".join(filter(None, (meaning, coding))), number.start, number.end)

    def _sized(self, name: str, length: Varint, note: str = "") -> list[FieldNode]:
        """Build the field tree nodes for a length prefix and the content that follows it."""
        if length.value < 0:
            return [self._varint(f"{name}_length", length, note or "null")]
        content = self._records.data[length.end : length.content_end]
        return [
            self._varint(f"{name}_length", length),
            self._node(name, shown_value(content), note, length.end, length.content_end, content),
        ]

    def _record(self, start: int, record: Record) -> FieldNode:
        say, header, data = self._say, self._header, self._records.data
        layout = record_layout(data, start)
        key_note, value_note = self._marker_notes(record) if header.is_control else ("", "")
        if record.value is None and record.key is not None and self._is_compacted:
            value_note = say.tr("tombstone")
        children = [
            self._varint("length", layout.length, say.tr("number of bytes after this field")),
            self._node("attributes", str(data[layout.length.end]), say.tr("unused"), layout.length.end, layout.length.end + 1),
            self._varint("timestamp_delta", layout.timestamp_delta, local_time(header.base_timestamp + layout.timestamp_delta.value)),
            self._varint("offset_delta", layout.offset_delta, f"+ base_offset = {record.offset}"),
            *self._sized("key", layout.key_length, key_note),
            *self._sized("value", layout.value_length, value_note),
            self._varint("header_count", layout.header_count),
            *self._headers(record, layout.header_count.end),
        ]
        text = "" if header.is_control else " → ".join(shown_value(part) for part in (record.key, record.value)[record.key is None :])
        whole = self._node(f"offset {record.offset}", text, key_note or value_note, start, layout.length.content_end)
        return whole._replace(children=children, record=record)

    def _headers(self, record: Record, at: int) -> Iterator[FieldNode]:
        say, data = self._say, self._records.data
        for name, content in record.headers[:HEADERS_SHOWN_MAX]:
            key_length = varint_at(data, at)
            value_length = varint_at(data, key_length.content_end)
            whole = self._node(one_line(name), shown_value(content), say.tr("record header"), at, value_length.content_end, content)
            yield whole._replace(children=[*self._sized("key", key_length), *self._sized("value", value_length)])
            at = value_length.content_end

    @staticmethod
    def _marker_notes(record: Record) -> tuple[str, str]:
        try:
            kind = decode_key(record.key)
            return "" if kind is None else kind.name, f"coordinator_epoch {decode_end_transaction_marker(record.value)}"
        except ApiError:
            return "", ""
