"""Decodes the keys and values of stored records to the text that Kafka's dump-log prints."""

from collections.abc import Callable
from typing import Final

from kafkalab.cli.tools.clients.deserializers import find_deserializer
from kafkalab.cli.tools.clients.events import compact_json
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import METADATA_TOPIC, OFFSETS_TOPIC, SHARE_GROUP_STATE_TOPIC, TRANSACTIONS_TOPIC
from kafkalab.engine.protocol.layout import Schema
from kafkalab.engine.protocol.offsets_topic import OFFSETS_TOPIC_RECORDS
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.protocol.record_parts import RecordTypes, UnknownRecordType
from kafkalab.engine.protocol.share_state_topic import SHARE_STATE_TOPIC_RECORDS
from kafkalab.engine.protocol.transactions_topic import TRANSACTIONS_TOPIC_RECORDS
from kafkalab.engine.record.batch import Record
from kafkalab.engine.record.control import ControlType, decode_end_transaction_marker, decode_key
from kafkalab.records.internal_json import (
    KRAFT_VERSION,
    KRAFT_VOTERS,
    LEADER_CHANGE,
    SNAPSHOT_FOOTER,
    SNAPSHOT_HEADER,
    decode_coordinator_record,
    decode_message,
    decode_metadata_record,
)

Decode = Callable[[Record], tuple[str | None, str | None]]
"""A function that returns a record's key and payload as text. It returns None for a part that should not be printed."""


_CONTROL_SCHEMAS: Final[dict[ControlType, tuple[str, tuple[Schema, ...]]]] = {
    ControlType.LEADER_CHANGE: ("LeaderChange: ", LEADER_CHANGE),
    ControlType.SNAPSHOT_HEADER: ("SnapshotHeader ", SNAPSHOT_HEADER),
    ControlType.SNAPSHOT_FOOTER: ("SnapshotFooter ", SNAPSHOT_FOOTER),
    ControlType.KRAFT_VERSION: ("KRaftVersion ", KRAFT_VERSION),
    ControlType.KRAFT_VOTERS: ("KRaftVoters ", KRAFT_VOTERS),
}


def control_record_text(record: Record) -> str:
    """Format the content of a control record as text."""
    try:
        control = decode_key(record.key)
        if control in (ControlType.ABORT, ControlType.COMMIT):
            return f"endTxnMarker: {control.name} coordinatorEpoch: {decode_end_transaction_marker(record.value)}"
        if control is None or record.value is None:
            number = int.from_bytes((record.key or b"")[2:4], "big")
            return f"controlType: UNKNOWN({number})"
        title, versions = _CONTROL_SCHEMAS[control]
        version = int.from_bytes(record.value[:2], "big")
        return title + compact_json(decode_message(versions, record.value, version))
    except (ApiError, DecodeError) as error:
        return f"controlType: broken, {error}"


def class_decoder(key_class: str | None, value_class: str | None) -> Decode:
    """Return the decoder for non-internal topics. If no decoder class is given, bytes are decoded as UTF-8.

    :raises ToolError: if a class is not one of Kafka's built-in decoders.
    """

    def find(java_class: str | None) -> Callable[[bytes | None], str | None]:
        if (deserialize := find_deserializer(java_class or "StringDecoder")) is None:
            hint = f"{java_class} needs a JVM. Use StringDecoder, IntegerDecoder, LongDecoder or DefaultDecoder."
            raise ToolError("Failed to load decoder class", exception="java.lang.RuntimeException", hint=hint)
        return lambda data: None if data is None else deserialize(data)

    of_key, of_value = find(key_class), find(value_class)
    return lambda record: (of_key(record.key), of_value(record.value))


def _decode_metadata(record: Record) -> tuple[str | None, str | None]:
    try:
        return None, compact_json(decode_metadata_record(record.value or b""))
    except DecodeError as error:
        return None, f"Error at {record.offset}, skipping. {error}"


def _coordinator_decoder(types: RecordTypes) -> Decode:
    def decode(record: Record) -> tuple[str | None, str | None]:
        try:
            key, value = decode_coordinator_record(types, record.key, record.value)
        except UnknownRecordType as error:
            return f"Unknown record type {error.record_type} at offset {record.offset}, skipping.", None
        except DecodeError as error:
            return f"Error at offset {record.offset}, skipping. {error}", None
        return compact_json(key), "<DELETE>" if value is None else compact_json(value)

    return decode


def _decode_remote(record: Record) -> tuple[str | None, str | None]:
    from kafkalab.cli.tools.dump_log.remote_log import remote_metadata_text

    try:
        return None, remote_metadata_text(record.value or b"")
    except DecodeError as error:
        return None, f"Error at offset {record.offset}, skipping. {error}"


COORDINATOR_RECORDS: Final = {
    "offsets": OFFSETS_TOPIC_RECORDS,
    "transactions": TRANSACTIONS_TOPIC_RECORDS,
    "share": SHARE_STATE_TOPIC_RECORDS,
}
DECODERS: Final[dict[str, Decode]] = {
    "metadata": _decode_metadata,
    "remote": _decode_remote,
    **{name: _coordinator_decoder(types) for name, types in COORDINATOR_RECORDS.items()},
}
DECODERS_BY_TOPIC: Final = {
    METADATA_TOPIC: "metadata",
    OFFSETS_TOPIC: "offsets",
    TRANSACTIONS_TOPIC: "transactions",
    SHARE_GROUP_STATE_TOPIC: "share",
}
