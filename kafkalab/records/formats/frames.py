"""Handles the wire format headers that serializers prepend to a payload to identify its schema."""

import zlib
from enum import StrEnum
from typing import Final, NamedTuple
from uuid import UUID

from kafkalab.analysis.schema_ids import schema_header
from kafkalab.common.texts import translatable
from kafkalab.engine.protocol.protobuf_wire import MalformedMessage, read_unsigned
from kafkalab.records.formats.base import FormatError
from kafkalab.records.formats.schema import FRAME_BYTES, schema_id_of
from kafkalab.records.record import Headers

CONTAINER_MAGIC: Final = b"Obj\1"
"""The first bytes of an Avro container, whose header embeds the schema."""
UNPACKED_BYTES_MAX: Final = 16_000_000
"""The maximum decompressed size of a key or value."""

_LIKELY_ID_MAX: Final = 2**24
_APICURIO_BYTES: Final = 9
_GLUE_BYTES: Final = 18
_GLUE_PLAIN, GLUE_ZLIB = b"\3\0", b"\3\5"
_SINGLE_OBJECT: Final = b"\xc3\1"
_SINGLE_OBJECT_BYTES: Final = 10
FRAME_STARTS: Final = bytes((0, _GLUE_PLAIN[0], _SINGLE_OBJECT[0]))
"""The first byte of each wire format."""


class Framing(StrEnum):
    CONFLUENT = "Confluent"
    """Magic byte 0 and a 4-byte schema id."""
    APICURIO = "Apicurio"
    """Magic byte 0 and an 8-byte schema id."""
    GLUE = "AWS Glue"
    """The AWS Glue header: magic byte 3, a compression byte, and the schema version UUID."""
    SINGLE_OBJECT = "Avro single object"
    """The magic bytes C3 01, followed by the schema fingerprint."""


class Frame(NamedTuple):
    framing: Framing
    header: bytes

    @property
    def schema(self) -> str:
        """The schema id, formatted the way its registry displays it."""
        if self.framing is Framing.GLUE:
            return str(UUID(bytes=self.header[2:]))
        return self.header[2:].hex() if self.framing is Framing.SINGLE_OBJECT else str(int.from_bytes(self.header))

    @property
    def is_likely(self) -> bool:
        """Whether the header alone is enough to identify the wire format, without checking the payload against a schema."""
        if self.framing is Framing.GLUE:
            return UUID(bytes=self.header[2:]).version == 4
        return self.framing is Framing.SINGLE_OBJECT or int.from_bytes(self.header) < _LIKELY_ID_MAX

    def label(self, language: str) -> str:
        if self.framing is Framing.CONFLUENT:
            return f"{language} #{self.schema}"
        if self.framing is Framing.SINGLE_OBJECT:
            return self.framing.value
        return f"{language}, {self.framing} #{self.schema[:8] if self.framing is Framing.GLUE else self.schema}"

    def payload(self, content: bytes) -> bytes:
        rest = content[len(self.header) :]
        return inflated(rest, zlib.MAX_WBITS, UNPACKED_BYTES_MAX) if self.header.startswith(GLUE_ZLIB) else rest


def frame_of(content: bytes) -> Frame | None:
    """Detect a schema registry header at the start of the bytes. At most one of the supported wire formats can match."""
    if schema_id_of(content) is not None:
        return Frame(Framing.CONFLUENT, content[:FRAME_BYTES])
    if len(content) >= _APICURIO_BYTES and not any(content[:FRAME_BYTES]) and any(content[FRAME_BYTES:_APICURIO_BYTES]):
        return Frame(Framing.APICURIO, content[:_APICURIO_BYTES])
    if len(content) >= _GLUE_BYTES and content.startswith((_GLUE_PLAIN, GLUE_ZLIB)):
        return Frame(Framing.GLUE, content[:_GLUE_BYTES])
    if len(content) >= _SINGLE_OBJECT_BYTES and content.startswith(_SINGLE_OBJECT):
        return Frame(Framing.SINGLE_OBJECT, content[:_SINGLE_OBJECT_BYTES])
    return None


def framed(prefix: bytes, payload: bytes) -> bytes:
    """Return the payload with its wire format header. ``prefix`` is the header, including any Protobuf message identifier."""
    if prefix.startswith(GLUE_ZLIB):
        return prefix[:_GLUE_BYTES] + zlib.compress(prefix[_GLUE_BYTES:] + payload)
    return prefix + payload


def named_message(framing: Framing, payload: bytes, messages: tuple[str, ...]) -> tuple[str, int]:
    """Parse the Protobuf message identifier that Glue and Apicurio serializers write before the data.

    Returns the message name and the identifier's length in bytes, or ("", 0) if there is no identifier.
    """
    if not messages:
        return "", 0
    try:
        number, at = read_unsigned(payload, 0)
    except MalformedMessage:
        return "", 0
    if framing is Framing.GLUE:
        return (sorted(messages)[number], at) if number < len(messages) else ("", 0)
    # Apicurio identifies the message type with an extra length-prefixed Protobuf message, whose first field is the unqualified type name.
    reference = payload[at : at + number]
    if len(reference) == number > 2 and reference[0] == 0x0A and reference[1] <= number - 2:
        name = reference[2 : 2 + reference[1]].decode(errors="replace")
        return next(((full, at + number) for full in messages if name in (full, full.rpartition(".")[2])), ("", 0))
    return "", 0


def inflated(packed: bytes, window_bits: int, bytes_max: int) -> bytes:
    inflater = zlib.decompressobj(window_bits)
    try:
        unpacked = inflater.decompress(packed, bytes_max + 1)
    except zlib.error:
        raise damaged() from None
    if len(unpacked) > bytes_max:
        raise unpacks_too_large()
    if not inflater.eof:
        raise damaged()
    return unpacked


def damaged() -> FormatError:
    return FormatError(translatable("The compressed data in this record is corrupt."))


def unpacks_too_large() -> FormatError:
    text = translatable("The data in this record is not shown because it exceeds {megabytes} MB when decompressed.")
    return FormatError(text.format(megabytes=UNPACKED_BYTES_MAX // 1_000_000))


def has_schema_id(content: bytes, headers: Headers, part: str) -> bool:
    """Whether a key or value names its schema, in a prefix or in a record header."""
    frame = frame_of(content)
    return schema_header(headers, part) is not None or (frame is not None and frame.is_likely)
