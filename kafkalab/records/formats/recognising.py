"""Detects binary formats that can be displayed without a schema. Their libraries are imported on first use."""

from importlib.util import find_spec
from typing import Final

from kafkalab.common.texts import translatable
from kafkalab.records.formats import proto_fields
from kafkalab.records.formats.base import Decoded, Format, FormatChoice, FormatError, FormatKind
from kafkalab.records.formats.frames import CONTAINER_MAGIC, Frame, Framing, frame_of
from kafkalab.records.formats.plain import HEX, guess

_MAP_OR_ARRAY: Final = frozenset((*range(0x81, 0xA0), *range(0xDC, 0xE0)))
"""The possible first bytes of a MessagePack map or array."""
_HAS_MESSAGE_PACK: Final = find_spec("msgpack") is not None
"""False in a headless installation."""


class MessagePackFormat(Format):
    def decode(self, content: bytes) -> Decoded:
        from kafkalab.records.formats import message_pack

        return message_pack.decode(content)

    def encode(self, text: str) -> bytes:
        from kafkalab.records.formats import message_pack

        return message_pack.encode(text)


class ReadOnlyFormat(Format):
    def encode(self, text: str) -> bytes:
        raise FormatError(translatable("This format can only decode records. To write a record, choose a schema file or the Hex format."))


class ProtobufFieldsFormat(ReadOnlyFormat):
    def decode(self, content: bytes) -> Decoded:
        frame = frame_of(content)
        if frame is None:
            return proto_fields.decode(content)
        return _labelled(proto_fields.decode(_strip_message_indexes(frame, frame.payload(content))), frame)


class ContainerFormat(ReadOnlyFormat):
    def decode(self, content: bytes) -> Decoded:
        from kafkalab.records.formats import container

        return container.decode(content)


CONTAINER: Final = ContainerFormat(FormatChoice(FormatKind.AVRO_CONTAINER))
SCHEMALESS_FORMATS: Final = {
    binary_format.choice.kind: binary_format
    for binary_format in (
        MessagePackFormat(FormatChoice(FormatKind.MESSAGE_PACK)),
        ProtobufFieldsFormat(FormatChoice(FormatKind.PROTOBUF_FIELDS)),
        CONTAINER,
    )
}


def recognise(content: bytes) -> Decoded:
    """Detect the format of the bytes. This function never fails. It tries the binary formats only if :func:`guess` falls back to hex."""
    guessed = guess(content)
    if guessed.choice.kind is not FormatKind.HEX:
        return guessed
    try:
        if content.startswith(CONTAINER_MAGIC):
            return CONTAINER.decode(content)
        if (frame := frame_of(content)) and frame.is_likely:
            return _decode_framed_payload(frame, frame.payload(content)) or guessed._replace(problem=needs_schema_file(frame))
    except FormatError as error:
        return guessed._replace(problem=str(error))
    if content[0] in _MAP_OR_ARRAY and _HAS_MESSAGE_PACK:
        from kafkalab.records.formats import message_pack

        return message_pack.recognise(content) or guessed
    return proto_fields.recognise(content) or guessed


def needs_schema_file(frame: Frame) -> str:
    if frame.framing is Framing.CONFLUENT:
        return translatable("This looks like the schema registry wire format. Choose Schema registry or a schema file as the format.")
    text = translatable(
        "This looks like {framing} data written with schema {id}. To decode it, choose the matching schema file as the format."
    )
    return text.format(framing=frame.framing.value, id=frame.schema)


def _decode_framed_payload(frame: Frame, payload: bytes) -> Decoded | None:
    """Decode the payload that follows a schema registry header. Only JSON and Protobuf are supported, because they can be displayed without
    a schema.
    """
    if frame.framing is Framing.SINGLE_OBJECT:
        return None
    guessed = guess(payload)
    found = guessed if guessed.choice.kind is FormatKind.JSON else proto_fields.recognise(_strip_message_indexes(frame, payload))
    return found and _labelled(found, frame)


def _strip_message_indexes(frame: Frame, payload: bytes) -> bytes:
    """Strip the Protobuf message indexes, provided that each index is encoded in a single byte."""
    if frame.framing is Framing.GLUE:
        return payload[1:]
    if payload[1:2] == b"\n" and payload[0] == 2 + sum(payload[2:3]):
        return payload[1 + payload[0] :]  # Apicurio writes the message name in place of the message indexes.
    return payload[1 + payload[0] // 2 :] if payload and frame.framing is Framing.CONFLUENT else payload


def _labelled(decoded: Decoded, frame: Frame) -> Decoded:
    return decoded._replace(choice=HEX.choice, label=frame.label(decoded.label))
