"""Builds a tree of the fields in a request or response. The tree gives each field's byte range, and explains codes and flags."""

import uuid
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from enum import IntEnum
from itertools import islice
from typing import Any, Final

from kafkalab.analysis.requests.batch_fields import header_fields, record_layout
from kafkalab.analysis.requests.old_messages import captured_messages, message_fields
from kafkalab.analysis.requests.partitions import KeptBatch, batches_in
from kafkalab.analysis.requests.row import Message, Row
from kafkalab.analysis.requests.wording import LISTED_OFFSETS
from kafkalab.common.texts import one_line, translatable
from kafkalab.engine.broker.config_resources import ConfigResourceType
from kafkalab.engine.capture.field_nodes import TEXT_SHOWN_MAX, FieldNode, local_time, shown_value
from kafkalab.engine.capture.fields import HIDDEN, NAME_FIELDS
from kafkalab.engine.capture.frames import SIZE_BYTES
from kafkalab.engine.capture.spans import FieldSpan
from kafkalab.engine.common.acls import AclOperation, PatternType, Permission, ResourceType
from kafkalab.engine.common.config.definition import ConfigSource, ConfigType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.embedded import assigned_partitions, subscribed_topics
from kafkalab.engine.faults.subjects import PARTITION_FIELDS
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.record.batch import HEADER_BYTES, Record, records_of
from kafkalab.engine.record.compression import Codec
from kafkalab.engine.record.control import decode_key
from kafkalab.engine.record.message_sets import is_message_set
from kafkalab.engine.telemetry.voice import Voice

RECORDS_SHOWN_MAX: Final = 1_000
_NO_OPERATIONS: Final = -(2**31)
_MEANINGS: Final[Mapping[str, Mapping[int, str]]] = {
    "acks": {-1: translatable("all in-sync replicas"), 0: translatable("no response"), 1: translatable("leader only")},
    "producer_id": {-1: translatable("not idempotent")},
    "replica_id": {-1: translatable("a consumer")},
    "session_id": {0: translatable("no fetch session")},
    "session_epoch": {-1: translatable("no fetch session"), 0: translatable("a new fetch session")},
    "member_epoch": {
        0: translatable("joins the group"),
        -1: translatable("leaves the group"),
        -2: translatable("static member leaves the group temporarily"),
    },
    "committed_offset": {-1: translatable("no offset")},
}
_CONSTANTS: Final[Mapping[str, Sequence[str]]] = {
    "isolation_level": ("read_uncommitted", "read_committed"),
    "key_type": ("GROUP", "TRANSACTION", "SHARE"),
    "config_operation": ("SET", "DELETE", "APPEND", "SUBTRACT"),
    "election_type": ("PREFERRED", "UNCLEAN"),
    "type_": ("UNKNOWN", "INCREMENTAL", "FULL"),
    "mechanism": ("UNKNOWN", "SCRAM-SHA-256", "SCRAM-SHA-512"),
}
_ENUMS: Final[Mapping[str, type[IntEnum]]] = {
    **dict.fromkeys(("resource_type", "resource_type_filter"), ResourceType),
    **dict.fromkeys(("pattern_type", "pattern_type_filter", "resource_pattern_type"), PatternType),
    **dict.fromkeys(("config_source", "source"), ConfigSource),
    "operation": AclOperation,
    "permission_type": Permission,
    "config_type": ConfigType,
    "compression_type": Codec,
}
_TITLE_FIELDS: Final = (*NAME_FIELDS, "topic_id", "index", "partition", "partition_index", "group_id", "member_id", "node_id", "api_key")


def request_tree(row: Row, say: Voice) -> list[FieldNode]:
    """Build the field tree of a captured request, starting with its header."""
    return _tree(row, say, is_response=False)


def response_tree(row: Row, say: Voice) -> list[FieldNode]:
    """Build the field tree of a captured response. The tree is empty if there was no response."""
    return _tree(row, say, is_response=True)


def _tree(row: Row, say: Voice, *, is_response: bool) -> list[FieldNode]:
    message = row.message(is_response=is_response)
    if message is None:
        return []
    if not row.is_zookeeper or (read := row.zookeeper_message(is_response=is_response)) is None:
        return _TreeBuilder(row, message, say, is_response=is_response).nodes()
    if read.is_whole:
        return read.nodes
    why = say.tr("not captured") if message.frame.gaps else say.tr("not readable")
    return [*read.nodes, FieldNode("…", "", why, read.nodes[-1].end if read.nodes else 0, len(message.whole))]


class _TreeBuilder:
    def __init__(self, row: Row, message: Message, say: Voice, *, is_response: bool) -> None:
        self._is_response = is_response
        self._row = row
        self._message = message
        self._say = say
        self._topic = ""
        self._partition = -1
        self._records_left = RECORDS_SHOWN_MAX

    def nodes(self) -> list[FieldNode]:
        message = self._message
        fields = self._fields(self._row.spans(message, is_response=self._is_response))
        if message.decoded is None and message.body_at < len(message.whole):
            fields = [FieldNode("body", "", self._say.tr("not captured"), message.body_at, len(message.whole))]
        return [self._header(), *fields]

    def _header(self) -> FieldNode:
        data, body_at, is_response = self._message.whole, self._message.body_at, self._is_response
        sizes = {"size": 4, **({} if is_response else {"api_key": 2, "api_version": 2}), "correlation_id": 4}
        fields, at = [], 0
        for name, size in sizes.items() if body_at > SIZE_BYTES else [("size", SIZE_BYTES)]:
            fields.append(self._leaf(name, int.from_bytes(data[at : at + size], signed=True), at, at + size))
            at += size
        if not is_response and at < body_at:
            length = int.from_bytes(data[at : at + 2], signed=True)
            fields.append(
                self._leaf("client_id", None if length < 0 else data[at + 2 : at + 2 + length].decode(), at, at + 2 + max(0, length))
            )
        return FieldNode("header", f"{self._row.api} v{self._message.version}", "", 0, body_at, fields)

    def _fields(self, spans: Sequence[FieldSpan]) -> list[FieldNode]:
        return [self._node(span.field.kafka_name, span) for span in spans if span.end > span.start]

    def _node(self, name: str, span: FieldSpan) -> FieldNode:
        value, start, end = span.value, span.start, span.end
        if value is not None and span.is_array:
            elements = [self._node(name, child)._replace(name=f"[{index}]") for index, child in enumerate(span.children)]
            return FieldNode(name, _format_list([element.text for element in elements]), "", start, end, elements)
        if value is not None and span.field.message is not None:
            children = self._fields(span.children)
            title = next(
                (
                    child.note or str(child.value)
                    for key in _TITLE_FIELDS
                    for child in children
                    if child.name == key and child.value is not None
                ),
                "",
            )
            return FieldNode(name, one_line(title)[:TEXT_SHOWN_MAX], "", start, end, children)
        if value and (gap := self._message.frame.gap_in(span.content, end)) is not None and gap[2]:
            return FieldNode(name, HIDDEN, self._say.tr("not captured"), start, end)
        if value and span.field.kafka_type == "records":
            return self._record_set(name, span)
        if value and (name == "topic_id" or name in NAME_FIELDS):
            self._topic = self._row.topic_name(value) if isinstance(value, uuid.UUID) else value
        elif name in PARTITION_FIELDS:
            self._partition = value
        leaf = self._leaf(name, value, start, end)
        if span.field.kafka_type == "error_code":
            return leaf._replace(note=Errors.name_of(value))
        return leaf._replace(note=local_time(value)) if span.field.kafka_type == "datetime_i64" and value else leaf

    def _leaf(self, name: str, value: Any, start: int, end: int) -> FieldNode:
        return FieldNode(name, shown_value(value), self._note(name, value), start, end, value=value)

    def _note(self, name: str, value: Any) -> str:
        api_key = self._row.api_key
        if isinstance(value, uuid.UUID):
            return self._topic if name == "topic_id" else ""
        if isinstance(value, bytes) and api_key in (ApiKey.JOIN_GROUP, ApiKey.SYNC_GROUP, ApiKey.DESCRIBE_GROUPS):
            is_assignment = name.endswith("assignment")
            names = [f"{t}-{p}" for t, p in assigned_partitions(value)] if is_assignment else sorted(subscribed_topics(value) or ())
            return _format_list(names)
        if type(value) is not int:
            return ""
        asks_for_offset = name == "timestamp" and api_key == ApiKey.LIST_OFFSETS and not self._is_response
        meanings: Mapping[int, str] = LISTED_OFFSETS if asks_for_offset else _MEANINGS.get(name, {})
        if value in meanings:
            return self._say.tr(meanings[value])
        if name.endswith("timestamp"):
            return local_time(value)
        if name.endswith("authorized_operations"):
            operations = [operation.word for operation in AclOperation if value >> operation & 1]
            return self._say.tr("not requested") if value == _NO_OPERATIONS else ", ".join(operations)
        if name in _CONSTANTS:
            return _CONSTANTS[name][value] if 0 <= value < len(_CONSTANTS[name]) else ""
        kind = ConfigResourceType if name.startswith("resource_type") and "Config" in self._row.api else _ENUMS.get(name)
        if name == "api_key":
            return API_SPECS[value].name if value in API_SPECS else ""
        return next((member.name for member in kind or () if member == value), "")

    # --- records ---------------------------------------------------------------------------------

    def _record_set(self, name: str, span: FieldSpan) -> FieldNode:
        say = self._say
        if is_message_set(span.value):
            return self._message_set(name, span)
        batches, is_cut = batches_in(span.value)
        children = [self._batch(batch, span.content + batch.position) for batch in batches]
        if (at := children[-1].end if children else span.content) < span.end:
            children.append(
                FieldNode("…", say.size(span.end - at), say.tr("not captured") if is_cut else say.tr("incomplete batch"), at, span.end)
            )
        return FieldNode(name, say.size(len(span.value)), "", span.start, span.end, children)

    def _message_set(self, name: str, span: FieldSpan) -> FieldNode:
        say, gap = self._say, self._message.frame.gap_in(span.content, span.end)
        children = []
        earlier = 0
        for message, decoded in captured_messages(span.value):
            # The broker ignores the offsets in produced messages. For requests, number the records consecutively from 0 instead, as in a
            # record batch.
            records = decoded if self._is_response else [record._replace(offset=at) for at, record in enumerate(decoded, earlier)]
            earlier += len(records)
            start, end = span.content + message.start, span.content + message.end
            if not self._records_left or (gap is not None and end > gap[0]):
                break
            fields = message_fields(message, start, say)
            key, value = ((field.start, field.end) for field in fields[-2:])
            ranges = [value] * 4 if message.codec else [(key[0], end), key, value, (end, end)]
            shown = [self._record(index, record, ranges, is_control=False) for index, record in enumerate(records[: self._records_left])]
            self._records_left -= len(shown)
            if len(shown) < len(records):
                shown.append(FieldNode("…", say.trn("{n} record", "{n} records", len(records) - len(shown)), say.tr("not shown"), *value))
            count = say.trn("{n} record", "{n} records", len(records)) if records else say.tr("not readable")
            children.append(
                FieldNode("message", f"{count}, {say.size(end - start)}", "", start, end, [*fields[:-2], *(shown or fields[-2:])])
            )
        if (at := children[-1].end if children else span.content) < span.end:
            why = say.tr("not shown") if not self._records_left else say.tr("not readable") if gap is None else say.tr("not captured")
            children.append(FieldNode("…", say.size(span.end - at), why, at, span.end))
        return FieldNode(name, say.size(len(span.value)), "", span.start, span.end, children)

    def _batch(self, batch: KeptBatch, start: int) -> FieldNode:
        say, header = self._say, batch.header
        end = start + header.size_bytes
        gap = self._message.frame.gap_in(start, end)
        children = header_fields(header, start, say, crc_note="" if gap is not None or batch.is_whole else say.tr("does not match"))
        records = list(self._records(batch, start, end if gap is None else gap[0]))
        if len(records) < header.record_count:
            rest_at = records[-1].end if records and not header.codec else start + HEADER_BYTES
            why = say.tr("not captured") if gap is not None else say.tr("not readable") if self._records_left else say.tr("not shown")
            records.append(FieldNode("…", say.trn("{n} record", "{n} records", header.record_count - len(records)), why, rest_at, end))
        text = f"{say.trn('{n} record', '{n} records', header.record_count)}, {say.size(header.size_bytes)}"
        return FieldNode("batch", text, "", start, end, [*children, *records], header)

    def _records(self, batch: KeptBatch, start: int, kept_until: int) -> Iterator[FieldNode]:
        header = batch.header
        at, end = start + HEADER_BYTES, start + header.size_bytes
        if header.codec and kept_until < end:
            return
        with suppress(ApiError):
            for index, record in enumerate(islice(records_of(batch.record_set, batch.position, header), self._records_left)):
                ranges = [(at, end)] * 4 if header.codec else _ranges_of_record(self._message.whole, at)
                if ranges[0][1] > kept_until:
                    return
                self._records_left -= 1
                yield self._record(index, record, ranges, is_control=header.is_control)
                at = at if header.codec else ranges[0][1]

    def _record(self, index: int, record: Record, ranges: Sequence[tuple[int, int]], *, is_control: bool) -> FieldNode:
        whole, key, value, headers = ranges
        named = [FieldNode(one_line(name), shown_value(content), "", *headers, value=content) for name, content in record.headers]
        children = [
            FieldNode("offset", str(record.offset), "", whole[0], key[0], value=record.offset),
            FieldNode("timestamp", str(record.timestamp), local_time(record.timestamp), whole[0], key[0], value=record.timestamp),
            FieldNode("key", shown_value(record.key), "", *key, (), record.key, record, self._topic),
            FieldNode("value", shown_value(record.value), "", *value, (), record.value, record, self._topic),
            FieldNode("headers", _format_list([node.name for node in named]), "", *headers, named, record.headers, record, self._topic),
        ]
        marker = decode_key(record.key) if is_control else None
        return FieldNode(
            f"record {index}", "", "" if marker is None else marker.name, *whole, children, None, record, self._topic, self._partition
        )


def _format_list(texts: Sequence[str]) -> str:
    text = ", ".join(filter(None, texts[:TEXT_SHOWN_MAX]))
    return text if len(text) <= TEXT_SHOWN_MAX else text[:TEXT_SHOWN_MAX] + "…"


def _ranges_of_record(data: bytes, start: int) -> list[tuple[int, int]]:
    """Return the byte ranges of the whole record, its key, its value and its headers."""
    layout = record_layout(data, start)
    end = layout.length.content_end
    return [
        (start, end),
        *((length.start, length.content_end) for length in (layout.key_length, layout.value_length)),
        (layout.header_count.start, end),
    ]
