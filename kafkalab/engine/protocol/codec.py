"""Encodes and decodes requests and responses for every API and version, using the schemas from the kio library.

Decoded messages are small objects with kio's field names and plain values. Durations and timestamps are ints in ms, error codes are ints,
``records`` are bytes, and the zero UUID is None. Fields that are missing from the decoded version have their default values.

Outgoing messages are nested dicts keyed by the newest version's field names. As in Kafka's generated classes, a key is ignored if the
target version has no such field, and omitted fields get their defaults. Tests and the simulator reject keys that do not exist in any
version (see :func:`check_keys`).
"""

import os
import struct
from collections.abc import Callable, Mapping, Sequence
from functools import cache
from typing import Any, Final, Protocol

from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.protocol.compiler import Reader, Writer, compile_reader, compile_writer, read_with, write_with
from kafkalab.engine.protocol.known_keys import rejecting_unknown_keys
from kafkalab.engine.protocol.layout import Layout, Schema, layout_of_schema, with_record_views
from kafkalab.engine.protocol.primitives import DecodeError, bad_length, skip_tags
from kafkalab.engine.protocol.schemas import request_schema, response_schema

__all__ = [
    "JOIN_BELOW_BYTES",
    "Body",
    "Buffer",
    "Chunk",
    "DecodeError",
    "FileBytes",
    "RequestHeader",
    "check_keys",
    "decode_request",
    "decode_response",
    "encode_request",
    "encode_request_body",
    "encode_response",
    "encode_response_body",
    "frame_size",
    "make_ready",
    "read_request_header",
    "read_response_header",
]

Buffer = bytes | bytearray | memoryview


class FileBytes(Protocol):
    """A part of a message that is backed by a file. The connection reads the bytes when it sends the message.

    The encoder copies small parts (below :data:`JOIN_BELOW_BYTES`) into a single buffer. File-backed parts are never that small, so they
    are never copied.
    """

    def __len__(self) -> int: ...


Chunk = Buffer | FileBytes
Body = Mapping[str, Any]

JOIN_BELOW_BYTES: Final = 16_384
"""Parts of an encoded message that are smaller than this size are concatenated. Larger parts are sent without copying."""

_REQUEST_HEADER: Final = struct.Struct(">hhih")
_CORRELATION: Final = struct.Struct(">i")

# The tests set this environment variable so that nodes in child processes also reject unknown field names in outgoing messages.
_key_checks: Final[set[object]] = {"environment"} if os.environ.get("KAFKALAB_CHECK_MESSAGES") == "1" else set()


class RequestHeader:
    """The header of a request."""

    __slots__ = ("api_key", "body_at", "client_id", "correlation_id", "version")

    def __init__(self, api_key: int, version: int, correlation_id: int, client_id: str, body_at: int) -> None:
        self.api_key = api_key
        self.version = version
        self.correlation_id = correlation_id
        self.client_id = client_id
        self.body_at = body_at
        """The position of the body in the frame."""


@cache
def _request_reader(api_key: int, version: int) -> Reader:
    newest = request_schema(api_key, API_SPECS[ApiKey(api_key)].max_version)
    return compile_reader(layout_of_schema(request_schema(api_key, version), newest))


def _response_layout(api_key: int, version: int) -> Layout:
    newest = response_schema(api_key, API_SPECS[ApiKey(api_key)].max_version)
    return layout_of_schema(response_schema(api_key, version), newest)


@cache
def _response_reader(api_key: int, version: int) -> Reader:
    return compile_reader(_response_layout(api_key, version))


@cache
def _zero_copy_response_reader(api_key: int, version: int) -> Reader:
    return compile_reader(with_record_views(_response_layout(api_key, version)))


def _writer(schema_of: Callable[[int, int], Schema], api_key: int, version: int) -> Writer:
    write = compile_writer(layout_of_schema(schema_of(api_key, version)))
    return rejecting_unknown_keys(write, schema_of, api_key, version) if _key_checks else write


@cache
def _request_writer(api_key: int, version: int) -> Writer:
    return _writer(request_schema, api_key, version)


@cache
def _response_writer(api_key: int, version: int) -> Writer:
    return _writer(response_schema, api_key, version)


def check_keys() -> Callable[[], None]:
    """Make all message encoders in this process reject unknown field names. Return a function that turns the check off again."""

    def switch(change: Callable[[object], None]) -> None:
        checked = bool(_key_checks)
        change(switch)
        if checked != bool(_key_checks):
            for cached in (_request_writer, _response_writer, _request_parts, _response_parts):
                cached.cache_clear()

    switch(_key_checks.add)
    return lambda: switch(_key_checks.discard)


def make_ready(api_key: int, version: int) -> None:
    """Precompile the decoders and encoders for an API version. This saves about 10 ms on the first request."""
    for part in (_request_writer, _request_reader, _response_writer, _response_reader):
        part(api_key, version)


@cache
def _flexible_request(api_key: int, version: int) -> bool:
    return version >= API_SPECS[ApiKey(api_key)].flexible_from


@cache
def _flexible_response_header(api_key: int, version: int) -> bool:
    # ApiVersions responses never use the flexible header. Clients have to decode them before they know which versions the broker supports
    # (KIP-511).
    return api_key != ApiKey.API_VERSIONS and _flexible_request(api_key, version)


@cache
def _request_parts(api_key: int, version: int) -> tuple[bytes, Writer]:
    """Return the bytes that end the request header, and the encoder for the request body. In flexible versions, the header ends with an
    empty list of tagged fields. In other versions, the returned bytes are empty.
    """
    return b"\x00" if _flexible_request(api_key, version) else b"", _request_writer(api_key, version)


@cache
def _response_parts(api_key: int, version: int) -> tuple[struct.Struct, Writer]:
    """Return the struct for the response header, and the encoder for the response body. For a flexible header, the struct ends with a zero
    byte that means "no tagged fields".
    """
    return struct.Struct(">ix" if _flexible_response_header(api_key, version) else ">i"), _response_writer(api_key, version)


def read_request_header(frame: bytes, offset: int = 0) -> RequestHeader:
    """Decode the header from a request frame whose size prefix has been removed. Unknown API keys and versions are accepted.

    :raises DecodeError: if the header is truncated.
    """
    try:
        api_key, version, correlation_id, n = _REQUEST_HEADER.unpack_from(frame, offset)
        pos = offset + _REQUEST_HEADER.size
        if n < -1 or n > len(frame) - pos:
            raise bad_length("client_id", n)
        client_id = ""
        if n > 0:
            client_id = frame[pos : pos + n].decode()
            pos += n
        spec = API_SPECS.get(api_key)
        # Parse the header's tagged fields only if the version is supported. A client may send ApiVersions in a newer version than the
        # broker knows, in which case the rest of the request is not decoded.
        if spec is not None and spec.flexible_from <= version <= spec.max_version:
            pos = pos + 1 if frame[pos] == 0 else skip_tags(frame, pos)
        return RequestHeader(api_key, version, correlation_id, client_id, pos)
    except (struct.error, IndexError) as e:
        raise DecodeError(f"the frame of {len(frame)} bytes is too short to contain the header") from e
    except UnicodeDecodeError as e:
        raise DecodeError("the client id is not UTF-8") from e


def decode_request(api_key: int, version: int, data: bytes, offset: int = 0) -> Any:
    """Decode a request's body. Extra bytes after it are ignored, as in Kafka.

    :raises DecodeError: when the bytes are not a valid body.
    """
    return read_with(_request_reader(api_key, version), data, offset)[0]


def decode_response(api_key: int, version: int, data: bytes, offset: int = 0) -> Any:
    """Decode a response's body; see :func:`decode_request`."""
    return read_with(_response_reader(api_key, version), data, offset)[0]


def decode_response_in_place(api_key: int, version: int, data: bytes, offset: int = 0) -> Any:
    """Like :func:`decode_response`, but ``records`` fields are views into ``data``. The views keep the whole buffer in memory."""
    return read_with(_zero_copy_response_reader(api_key, version), data, offset)[0]


def read_response_header(api_key: int, version: int, frame: bytes, offset: int = 0) -> tuple[int, int]:
    """Decode a response header. Return the correlation id and the position of the body.

    :raises DecodeError: if the header is truncated.
    """
    try:
        (correlation_id,) = _CORRELATION.unpack_from(frame, offset)
        pos = offset + 4
        if _flexible_response_header(api_key, version):
            pos = pos + 1 if frame[pos] == 0 else skip_tags(frame, pos)
    except (struct.error, IndexError) as e:
        raise DecodeError("the response is too short to contain the header") from e
    return correlation_id, pos


def _frame(out: list[Any]) -> list[Any]:
    """Finish an encoded message by filling in its size prefix and concatenating its small chunks."""
    size = sum(map(len, out))
    out[0] = _CORRELATION.pack(size)
    if size < JOIN_BELOW_BYTES or not any(len(chunk) >= JOIN_BELOW_BYTES for chunk in out):
        return [b"".join(out)]
    joined: list[Any] = []
    small: list[Any] = []
    for chunk in out:
        if len(chunk) >= JOIN_BELOW_BYTES:
            joined.append(b"".join(small))
            joined.append(chunk)
            small = []
        else:
            small.append(chunk)
    if small:
        joined.append(b"".join(small))
    return joined


def encode_response(api_key: int, version: int, correlation_id: int, body: Body) -> list[Any]:
    """Encode a response frame, including the size prefix, as a list of chunks (:data:`Chunk`) to send in order."""
    header, write = _response_parts(api_key, version)
    out: list[Any] = [b"", header.pack(correlation_id)]
    write(out, body)
    return _frame(out)


def encode_request(api_key: int, version: int, correlation_id: int, client_id: str, body: Body) -> list[Buffer]:
    """Encode a request frame, including the size prefix, as a list of chunks to send in order."""
    name = client_id.encode()
    tags, write = _request_parts(api_key, version)
    out: list[Any] = [b"", _REQUEST_HEADER.pack(api_key, version, correlation_id, len(name)), name, tags]
    write(out, body)
    return _frame(out)


def encode_request_body(api_key: int, version: int, body: Body) -> bytes:
    """Encode a request body without its header."""
    return write_with(_request_writer(api_key, version), body)


def encode_response_body(api_key: int, version: int, body: Body) -> bytes:
    """Encode a response body without its header."""
    return write_with(_response_writer(api_key, version), body)


def frame_size(chunks: Sequence[Chunk]) -> int:
    """Return the total size of a frame's chunks, in bytes."""
    return sum(map(len, chunks))
