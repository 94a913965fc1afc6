"""Modifies a response before it is encoded. Used to inject errors for individual resources, or to corrupt a batch."""

import struct
from collections.abc import Mapping, Sequence
from typing import Any, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.faults.subjects import PARTITION_FIELDS, TOPIC_FIELDS, RuleSubject
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.layout import Layout, layout_of_schema
from kafkalab.engine.protocol.schemas import response_schema
from kafkalab.engine.record.message_sets import MAGIC_AT, iter_messages

Body = Mapping[str, Any]

BY_ROWS: Final = frozenset(
    {
        ApiKey.PRODUCE,
        ApiKey.FETCH,
        ApiKey.LIST_OFFSETS,
        ApiKey.METADATA,
        ApiKey.OFFSET_COMMIT,
        ApiKey.OFFSET_FETCH,
        ApiKey.FIND_COORDINATOR,
        ApiKey.DESCRIBE_GROUPS,
        ApiKey.CREATE_TOPICS,
        ApiKey.DELETE_TOPICS,
        ApiKey.DELETE_RECORDS,
        ApiKey.OFFSET_FOR_LEADER_EPOCH,
        ApiKey.ADD_PARTITIONS_TO_TXN,
        ApiKey.TXN_OFFSET_COMMIT,
        ApiKey.CREATE_PARTITIONS,
        ApiKey.DELETE_GROUPS,
        ApiKey.ELECT_LEADERS,
        ApiKey.ALTER_PARTITION_REASSIGNMENTS,
        ApiKey.OFFSET_DELETE,
        ApiKey.DESCRIBE_PRODUCERS,
        ApiKey.DESCRIBE_TRANSACTIONS,
        ApiKey.CONSUMER_GROUP_DESCRIBE,
        ApiKey.DESCRIBE_TOPIC_PARTITIONS,
        ApiKey.SHARE_FETCH,
        ApiKey.SHARE_ACKNOWLEDGE,
    }
)
"""The APIs that return a separate result per resource, so that one partition, topic or group can fail while the others succeed."""

_BATCH: Final = struct.Struct(">8xi9xh")
"""Unpacks the length and attributes fields of a record batch header."""
_BEFORE_LENGTH_BYTES: Final = 12
_CONTROL: Final = 32


def with_errors(api_key: ApiKey, version: int, response: Body, subjects: Sequence[RuleSubject], error: Errors, message: str) -> Body | None:
    """Return the response with an error entry for each resource in ``subjects``, replacing any existing entry. Return None if the response
    does not support per-resource errors.
    """
    if api_key not in BY_ROWS:
        return None
    return _with_errors(layout_of_schema(response_schema(api_key, version)), response, subjects, error, message)


def _with_errors(layout: Layout, part: Body, subjects: Sequence[RuleSubject], error: Errors, message: str) -> Body | None:
    for array in layout.fields:
        inner = array.message
        if not array.is_array or inner is None or not _has_errors(inner):
            continue
        by_key: dict[tuple[str, Any], list[RuleSubject]] = {}
        for subject in subjects:
            if key := _key(inner, subject):
                by_key.setdefault(next(iter(key.items())), []).append(subject)
        if not by_key:
            continue
        rows = list(part.get(array.name) or ())
        key_fields = {name for name, _ in by_key}
        places = {(name, row.get(name)): at for at, row in enumerate(rows) for name in key_fields}
        for identity, own in by_key.items():
            at, key = places.get(identity), _key(inner, own[0])
            row = _with_errors(inner, key if at is None else rows[at], own, error, message) or _failed(inner, key, error, message)
            if row is None:
                return None
            if at is None:
                rows.append(row)
            else:
                rows[at] = row
        return {**part, array.name: rows}
    return None


def _has_errors(layout: Layout) -> bool:
    return any(field.kafka_type == "error_code" or (field.message is not None and _has_errors(field.message)) for field in layout.fields)


def _key(layout: Layout, subject: RuleSubject) -> dict[str, Any]:
    """Return the fields that a response entry uses to identify its resource, such as a topic or partition. The first field is the entry's
    key. The result is empty if ``layout`` has no such field.
    """
    known = {
        **dict.fromkeys(PARTITION_FIELDS, subject.partition),
        **dict.fromkeys(TOPIC_FIELDS, subject.topic),
        "topic_id": subject.topic_id,
        "group_id": subject.group,
        "transactional_id": subject.transactional_id,
        "key": subject.transactional_id if subject.group is None else subject.group,
    }
    return {field.name: known[field.name] for field in layout.fields if known.get(field.name) is not None}


def _failed(layout: Layout, key: Body, error: Errors, message: str) -> Body | None:
    """Build a response entry for a failed resource. As in Kafka, its offsets, ids and timestamps are set to -1."""
    codes = {error_field.name: int(error) for error_field in layout.fields if error_field.kafka_type == "error_code"}
    if not codes:
        return None
    row: dict[str, Any] = {}
    for field in layout.fields:
        if field.name == "error_message":
            row[field.name] = message
        elif field.kafka_type == "records":
            row[field.name] = b""
        elif field.kafka_type in ("int32", "int64") and field.default == 0:
            row[field.name] = -1
    return {**row, **codes, **key}


def corrupted(records: bytes, *, is_message_set: bool = False) -> bytes | None:
    """Return a copy of the fetched batches with one bit flipped, invalidating the checksum of the first data batch. Return None if there is
    no data batch.

    The flipped bit is in the last byte of the last record's value, provided that the batch is uncompressed and the record has no headers.

    :param is_message_set: whether the records are in message format 0 or 1. In that case, the first message is corrupted.
    """
    if is_message_set and (message := next(iter_messages(records), None)) is not None:
        changed = bytearray(records)
        # Flip a bit in the last byte of the value. A message without a value ends with a length field, so in that case flip a bit in the
        # checksum instead.
        changed[message.end - 1 if message.value else MAGIC_AT - 1] ^= 1
        return bytes(changed)
    at = 0
    while at + _BATCH.size <= len(records):
        length, attributes = _BATCH.unpack_from(records, at)
        at += _BEFORE_LENGTH_BYTES + length
        if at <= len(records) and not attributes & _CONTROL:
            changed = bytearray(records)
            changed[at - 2] ^= 1
            return bytes(changed)
    return None
