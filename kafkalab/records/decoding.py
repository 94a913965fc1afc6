"""Decodes a topic's keys and values, using the chosen formats or Kafka's internal record formats."""

from functools import lru_cache
from typing import Any, Final, Literal

from kafkalab.analysis.schema_ids import schema_header
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config.secrets import is_secret_config
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import METADATA_TOPIC, OFFSETS_TOPIC, SHARE_GROUP_STATE_TOPIC, TRANSACTIONS_TOPIC
from kafkalab.engine.protocol.metadata_records import CONFIG_BROKER
from kafkalab.engine.protocol.offsets_topic import OFFSETS_TOPIC_RECORDS
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.protocol.share_state_topic import SHARE_STATE_TOPIC_RECORDS
from kafkalab.engine.protocol.transactions_topic import TRANSACTIONS_TOPIC_RECORDS
from kafkalab.engine.record.control import ControlType, decode_end_transaction_marker, decode_key
from kafkalab.records import internal_json as record_json
from kafkalab.records.exact_json import JsonError, read_json, write_json
from kafkalab.records.formats import Decoded, Format, FormatChoice, FormatKind, decode_or_guess, guess, open_format
from kafkalab.records.formats.opening import is_compressed, picker_of
from kafkalab.records.formats.picking import Picker, wanted_by
from kafkalab.records.record import ListedRecord, TransactionStatus

Side = Literal["key", "value"]
AUTOMATIC: Final = FormatChoice()
HIDDEN: Final = "[hidden]"

_COORDINATOR_RECORDS: Final = {
    OFFSETS_TOPIC: OFFSETS_TOPIC_RECORDS,
    TRANSACTIONS_TOPIC: TRANSACTIONS_TOPIC_RECORDS,
    SHARE_GROUP_STATE_TOPIC: SHARE_STATE_TOPIC_RECORDS,
}
_QUORUM_MESSAGES: Final = {
    ControlType.LEADER_CHANGE: record_json.LEADER_CHANGE,
    ControlType.SNAPSHOT_HEADER: record_json.SNAPSHOT_HEADER,
    ControlType.SNAPSHOT_FOOTER: record_json.SNAPSHOT_FOOTER,
    ControlType.KRAFT_VERSION: record_json.KRAFT_VERSION,
    ControlType.KRAFT_VOTERS: record_json.KRAFT_VOTERS,
}


class Decoder:
    """Decodes the records of one topic. Thread-safe."""

    def __init__(self, topic: str, key_format: FormatChoice = AUTOMATIC, value_format: FormatChoice = AUTOMATIC) -> None:
        self._formats = {"key": open_format(key_format), "value": open_format(value_format)}
        self._is_internal = topic == METADATA_TOPIC or topic in _COORDINATOR_RECORDS

    def picker(self, side: Side, paths: frozenset[tuple[str, ...]]) -> Picker | None:
        """Return a function that decodes only these members of a data record's key or value, or None if the format has no such way."""
        return None if self._is_internal else _picker(self._formats[side], paths)

    def is_compressed(self, side: Side, content: bytes) -> bool:
        return is_compressed(self._formats[side], content)

    def is_verbatim(self, side: Side) -> bool:
        """Whether the displayed key or value appears verbatim in the record's bytes. If so, a search can scan the bytes without decoding
        them.

        Compressed data must still be decoded. So must data in the schema registry wire format, if :meth:`may_be_framed` is true.
        """
        choice = self._formats[side].choice
        if choice.kind is FormatKind.AUTO:
            return not self._is_internal and not choice.changelog_part
        return choice.kind in (FormatKind.TEXT, FormatKind.JSON)

    def detects_streams_layouts(self, side: Side) -> bool:
        return bool(self._formats[side].choice.changelog_part)

    def may_be_framed(self, side: Side) -> bool:
        """Whether the data may be in the schema registry wire format and need decoding. True if format detection is automatic and a schema
        registry is available.
        """
        return (self.is_verbatim(side) or self.detects_streams_layouts(side)) and self._formats[side].choice.may_block

    def decode(self, record: ListedRecord, side: Side) -> Decoded | None:
        """Decode a record's key or value. Return None if the key or value is null.

        If decoding with the chosen format fails, fall back to auto-detection and include the reason in the result.
        """
        content = record.key if side == "key" else record.value
        if content is None:
            return None
        if record.transaction_status is TransactionStatus.UNREADABLE:
            return guess(content)
        chosen = self._formats[side]
        try:
            if record.transaction_status is TransactionStatus.CONTROL:
                return _control(record, side)
            if self._is_internal and chosen.choice.kind is FormatKind.AUTO:
                return _internal(record, side)
        except (ApiError, DecodeError) as error:
            return guess(content)._replace(problem=translatable("Not a valid Kafka 4.4 record: {reason}").format(reason=error))
        return decode_or_guess(chosen, content, schema_header(record.headers, side))


@lru_cache(maxsize=32)
def _picker(chosen: Format, paths: frozenset[tuple[str, ...]]) -> Picker | None:
    return picker_of(chosen, wanted_by(paths))


def data_of(record: ListedRecord, side: Side, decoder: Decoder) -> Any:
    """Return a key or value as JSON data or text. Return None if it is null, or in an unknown binary format."""
    decoded = decoder.decode(record, side)
    if decoded is None or decoded.is_hex:
        return None
    try:
        return decoded.text if decoded.choice.kind is FormatKind.TEXT else read_json(decoded.text, allow_nan=False)
    except JsonError:
        return decoded.text


def compact_json(data: Any) -> str:
    return write_json(data, compact=True)


def _decoded(data: Any, label: str) -> Decoded:
    return Decoded(data, data if isinstance(data, str) else compact_json(data), FormatChoice(FormatKind.HEX), label)


def _control(record: ListedRecord, side: Side) -> Decoded:
    kind = decode_key(record.key)
    if kind is None:
        raise DecodeError("unknown type of control record")
    if side == "key":
        return _decoded(kind.name, "ControlRecordType")
    value = record.value or b""
    if kind in _QUORUM_MESSAGES:
        return _decoded(record_json.decode_message(_QUORUM_MESSAGES[kind], value, int.from_bytes(value[:2])), kind.name)
    return _decoded({"coordinatorEpoch": decode_end_transaction_marker(value)}, "EndTxnMarker")


def _secret_fields(shown: Any) -> tuple[str, ...]:
    """The sensitive fields of a metadata record, which must not appear in screenshots."""
    if shown["type"] == "USER_SCRAM_CREDENTIAL_RECORD":
        return "salt", "storedKey", "serverKey"
    if shown["type"] == "CONFIG_RECORD" and shown["data"]["value"] is not None:
        of_broker = shown["data"]["resourceType"] == CONFIG_BROKER
        if is_secret_config(shown["data"]["name"], of_broker=of_broker):
            return ("value",)
    return ()


def _internal(record: ListedRecord, side: Side) -> Decoded:
    if record.topic == METADATA_TOPIC:
        shown = record_json.decode_metadata_record(record.value or b"")
        return _decoded(
            {"type": shown["type"], **shown["data"], **dict.fromkeys(_secret_fields(shown), HIDDEN)}, f"{shown['type']} v{shown['version']}"
        )
    types = _COORDINATOR_RECORDS[record.topic]
    key, value = record_json.decode_coordinator_record(types, record.key, record.value if side == "value" else None)
    key_type, value_type = types[int(key["type"])]
    if side == "key":
        return _decoded(key["data"], key_type.__name__)
    return _decoded(value["data"], f"{value_type.__name__} v{value['version']}")
