"""Converts records from Kafka's internal topics to JSON, in the format used by Kafka's CLI tools.

Ids use Kafka's string representation, and bytes are base64-encoded. As in the wire format, a tagged field is included only if it differs
from its default.
"""

import base64
import re
from typing import Any, Final

from kio.schema.consumer_protocol_assignment.v0.data import ConsumerProtocolAssignment as AssignmentV0
from kio.schema.consumer_protocol_assignment.v1.data import ConsumerProtocolAssignment as AssignmentV1
from kio.schema.consumer_protocol_assignment.v2.data import ConsumerProtocolAssignment as AssignmentV2
from kio.schema.consumer_protocol_assignment.v3.data import ConsumerProtocolAssignment as AssignmentV3
from kio.schema.consumer_protocol_subscription.v0.data import ConsumerProtocolSubscription as SubscriptionV0
from kio.schema.consumer_protocol_subscription.v1.data import ConsumerProtocolSubscription as SubscriptionV1
from kio.schema.consumer_protocol_subscription.v2.data import ConsumerProtocolSubscription as SubscriptionV2
from kio.schema.consumer_protocol_subscription.v3.data import ConsumerProtocolSubscription as SubscriptionV3
from kio.schema.k_raft_version_record.v0.data import KRaftVersionRecord
from kio.schema.leader_change_message.v0.data import LeaderChangeMessage as LeaderChangeV0
from kio.schema.leader_change_message.v1.data import LeaderChangeMessage as LeaderChangeV1
from kio.schema.snapshot_footer_record.v0.data import SnapshotFooterRecord
from kio.schema.snapshot_header_record.v0.data import SnapshotHeaderRecord
from kio.schema.voters_record.v0.data import VotersRecord

from kafkalab.engine.common.ids import ZERO_UUID, uuid_to_text
from kafkalab.engine.protocol.compiler import compile_reader, read_with
from kafkalab.engine.protocol.layout import FieldLayout, Layout, Schema, default_object, layout_of_record, layout_of_schema
from kafkalab.engine.protocol.metadata_records import decode_record, record_kind
from kafkalab.engine.protocol.offsets_topic import GroupMetadataValue
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.protocol.record_parts import (
    RecordTypes,
    decode_key,
    decode_value,
    key_layout,
    leading_int16,
    record_type_of,
    value_layout,
)
from kafkalab.engine.protocol.transactions_topic import TransactionLogValue

Json = Any
"""A JSON value: a dict, list, string, number, boolean or None."""

LEADER_CHANGE: Final = (LeaderChangeV0, LeaderChangeV1)
SNAPSHOT_HEADER: Final = (SnapshotHeaderRecord,)
SNAPSHOT_FOOTER: Final = (SnapshotFooterRecord,)
KRAFT_VERSION: Final = (KRaftVersionRecord,)
KRAFT_VOTERS: Final = (VotersRecord,)
"""Control record schemas, indexed by version. Each record value also stores the version in its first field."""

_SUBSCRIPTIONS: Final = (SubscriptionV0, SubscriptionV1, SubscriptionV2, SubscriptionV3)
_ASSIGNMENTS: Final = (AssignmentV0, AssignmentV1, AssignmentV2, AssignmentV3)
_CONSUMER_PROTOCOL: Final = "consumer"
_TRANSACTION_STATES: Final = dict(
    enumerate(("Empty", "Ongoing", "PrepareCommit", "PrepareAbort", "CompleteCommit", "CompleteAbort", "Dead", "PrepareEpochFence"))
)


def decode_message(versions: tuple[Schema, ...], data: bytes, version: int, pos: int = 0) -> dict[str, Json]:
    """Decode a message for which kio has a schema.

    :raises DecodeError: when the version is unknown or the bytes are not valid.
    """
    if not 0 <= version < len(versions):
        raise DecodeError(f"version {version} is not between 0 and {len(versions) - 1}")
    layout = layout_of_schema(versions[version])
    return _message(layout, read_with(compile_reader(layout), data, pos)[0])


def decode_coordinator_record(
    types: RecordTypes, key: bytes | None, value: bytes | None, *, opens_members: bool = True
) -> tuple[Json, Json]:
    """Decode a coordinator record into its JSON key and value, including the type and version. The value is None for a tombstone.

    :param opens_members: also decode a classic consumer group's subscriptions and assignments, which are stored as opaque bytes.
    :raises DecodeError: if the bytes are not a valid record.
    """
    decoded_key = decode_key(types, key)
    record_type = record_type_of(key)
    shown_key = {"type": str(record_type), "data": _message(key_layout(type(decoded_key)), decoded_key)}
    if value is None:
        return shown_key, None
    kind = types[record_type][1]
    version = leading_int16(value)
    content = decode_value(kind, value)
    shown = _message(value_layout(kind, version), content)
    if isinstance(content, TransactionLogValue):
        shown["transactionStatus"] = _TRANSACTION_STATES.get(content.transaction_status, str(content.transaction_status))
    if opens_members and isinstance(content, GroupMetadataValue) and content.protocol_type == _CONSUMER_PROTOCOL:
        for member, row in zip(content.members, shown["members"], strict=True):
            row["subscription"] = _versioned(_SUBSCRIPTIONS, member.subscription)
            row["assignment"] = _versioned(_ASSIGNMENTS, member.assignment)
    return shown_key, {"version": str(version), "data": shown}


def _versioned(versions: tuple[Schema, ...], data: bytes) -> Json:
    # If the record's version is too new to be known, decode the record with the newest known schema. This works because new versions only
    # append fields.
    return decode_message(versions, data, min(leading_int16(data), len(versions) - 1), pos=2)


def decode_metadata_record(data: bytes) -> Json:
    """Decode a metadata log record to JSON, including its type and version.

    :raises DecodeError: if the bytes are not a known record.
    """
    record = decode_record(data)
    kind, version, _ = record_kind(data)
    name = re.sub(r"(?<!^)(?=[A-Z])", "_", kind.__name__).upper()
    return {"type": name, "version": version, "data": _message(layout_of_record(kind, version), record)}


def _message(layout: Layout, message: Any) -> dict[str, Json]:
    shown: dict[str, Json] = {}
    for field in layout.fields:
        content = getattr(message, field.name)
        if field.tag is None or content != default_object(field):
            shown[_camel(field.name)] = _content(field, content)
    return shown


def _content(field: FieldLayout, content: Any) -> Json:
    if field.is_array:
        return None if content is None else [_element(field, element) for element in content]
    return _element(field, content)


def _element(field: FieldLayout, content: Any) -> Json:
    if field.kafka_type == "uuid":
        return uuid_to_text(content or ZERO_UUID)
    if content is None:
        return None
    if field.message is not None:
        return _message(field.message, content)
    if field.kafka_type == "bytes":
        return base64.b64encode(content).decode()
    return content


def _camel(name: str) -> str:
    first, *rest = name.split("_")
    return first + "".join(word.capitalize() for word in rest)
