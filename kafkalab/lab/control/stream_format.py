"""The wire format of the telemetry stream: MessagePack messages, each preceded by its length.

Messages contain only data, never code. They are decoded into a fixed set of types, and their frames are validated in the same way as frames
in a recording.
"""

import struct
from collections.abc import Iterator
from io import BufferedIOBase
from pathlib import Path
from typing import Final

import msgspec

from kafkalab.analysis.recording.classes import Layouts
from kafkalab.client.security import ClientSecurity
from kafkalab.cluster.host_facts import HostFacts

MESSAGE_BYTES_MAX: Final = 256 << 20
_LENGTH: Final = struct.Struct(">I")


class StreamMessage(msgspec.Struct, omit_defaults=True):
    """An update streamed from a running cluster."""

    frames: bytes
    """An array of frames in the recording format."""
    facts: HostFacts | None = None
    """The cluster's addresses and nodes. Sent in the first message, and again whenever a node is added or removed."""
    layouts: Layouts | None = None
    """The field layouts needed to decode the frames. Sent only in the first message."""


def encode_message(message: StreamMessage) -> bytes:
    """Encode a message, including its length prefix."""
    body = msgspec.msgpack.encode(message, enc_hook=_encode_custom)
    return _LENGTH.pack(len(body)) + body


def read_messages(source: BufferedIOBase) -> Iterator[StreamMessage]:
    """Yield messages until the stream ends. An incomplete last message is ignored.

    :raises msgspec.DecodeError: if a message is malformed or too large.
    """
    decoder = msgspec.msgpack.Decoder(StreamMessage, dec_hook=_decode_custom)
    while len(prefix := source.read(_LENGTH.size)) == _LENGTH.size:
        (length,) = _LENGTH.unpack(prefix)
        if length > MESSAGE_BYTES_MAX:
            raise msgspec.DecodeError(f"a message of {length:,} bytes exceeds the limit")
        body = source.read(length)
        if len(body) < length:
            return
        yield decoder.decode(body)


def _encode_custom(value: object) -> object:
    if isinstance(value, Path):
        # Send an absolute path, because the receiving process has a different working directory.
        return str(value.absolute())
    if isinstance(value, ClientSecurity):
        return value.properties
    raise TypeError(f"a {type(value).__name__} cannot be streamed")


def _decode_custom(expected: type, value: object) -> object:
    if expected is ClientSecurity:
        return ClientSecurity(msgspec.convert(value, dict[str, str]))
    return Path(msgspec.convert(value, str))
