"""Decodes keys, and recognizes the same id in different serializations."""

import re
from collections.abc import Collection
from typing import Final, NamedTuple

from kafkalab.common.texts import abridged, one_line, translatable
from kafkalab.records.decoding import Decoder, compact_json
from kafkalab.records.formats import FormatKind
from kafkalab.records.formats.frames import Framing, frame_of
from kafkalab.records.record import ListedRecord

TEXT_LENGTH_MAX: Final = 80
SCHEMAS_MAX: Final = 4
"""Keys with more different prefixes than this are taken for other binary data."""
_CONNECT_STRUCT: Final = re.compile(r"Struct\{\w+=([^,]*)\}")


class Spelling(NamedTuple):
    text: str
    meaning: str
    """Equal for keys that probably stand for the same id."""
    format_name: str
    size_bytes: int
    schema_id: int | None = None
    payload: bytes = b""
    """The bytes after the schema id."""

    @property
    def description(self) -> str:
        return translatable("{key} ({format}, {size:,} B)").format(key=self.text, format=self.format_name, size=self.size_bytes)


class Speller:
    """Decodes the keys of one topic."""

    def __init__(self, keys: Collection[bytes], decoder: Decoder) -> None:
        self._decoder = decoder
        self._has_schema_ids = decoder.is_verbatim("key") and _have_schema_ids(keys)

    def spell(self, key: bytes) -> Spelling:
        decoded = self._decoder.decode(ListedRecord("", 0, 0, 0, key, None), "key")
        assert decoded is not None
        is_number = decoded.choice.kind is FormatKind.HEX and len(key) in (4, 8)
        meaning = _meaning(int.from_bytes(key, signed=True) if is_number else decoded.data)
        text = compact_json(decoded.data) if isinstance(decoded.data, dict | list) else decoded.text
        schema_id, payload = _split(key)
        if decoded.choice.schema_id is not None:
            return Spelling(_shown(text), meaning, decoded.label, len(key), schema_id, payload)
        if self._has_schema_ids:
            string = _avro_string(payload)
            label = translatable("schema id {id}").format(id=str(schema_id))
            return Spelling(_shown(string or payload.hex(" ")), string or meaning, label, len(key), schema_id, payload)
        return Spelling(_shown(text), meaning, decoded.label, len(key))


def differ_in_schema_id(left: Spelling, right: Spelling) -> bool:
    """Whether the schema id is the only difference between two different keys."""
    return left.schema_id is not None and right.schema_id is not None and left.payload == right.payload


def _shown(text: str) -> str:
    return one_line(abridged(text, TEXT_LENGTH_MAX))


def _split(key: bytes) -> tuple[int | None, bytes]:
    """Return the schema id that a key may start with, and the bytes after it."""
    frame = frame_of(key)
    if frame is None or frame.framing is not Framing.CONFLUENT or not frame.is_likely:
        return None, b""
    return int(frame.schema), frame.payload(key)


def _have_schema_ids(keys: Collection[bytes]) -> bool:
    """Whether a topic's keys look like the output of a Schema Registry serializer."""
    parts = [_split(key) for key in keys]
    schema_ids = {schema_id for schema_id, _ in parts}
    if len(schema_ids) > SCHEMAS_MAX or None in schema_ids:
        return False
    # Most 64-bit integers start with a zero byte too.
    return any(len(key) != 8 for key in keys) or all(_avro_string(payload) for _, payload in parts)


def _avro_string(payload: bytes) -> str:
    """Return the text if the bytes are exactly one short ASCII string in Avro, which starts with its doubled length."""
    if not payload or not payload.isascii() or payload[0] != 2 * (len(payload) - 1):
        return ""
    text = payload[1:].decode("ascii")
    return text if text.isprintable() else ""


def _meaning(data: object) -> str:
    """Remove what converters put around an id: an envelope, a record with one field, quotes and spaces."""
    if isinstance(data, dict) and data.keys() == {"schema", "payload"}:
        data = data["payload"]
    if isinstance(data, dict) and len(data) == 1:
        (data,) = data.values()
    if isinstance(data, dict):
        data = dict(sorted(data.items()))
    text = (data if isinstance(data, str) else compact_json(data)).strip().strip('"')
    return match[1] if (match := _CONNECT_STRUCT.fullmatch(text)) else text
