"""Encodes and decodes the record keys and values in the coordinators' internal topics.

A key starts with the record type (int16) and never uses the flexible encoding. A value starts with its version (int16). A record without a
value is a tombstone. Every length is checked, because data from disk or from other brokers may be corrupt.
"""

import struct
from collections.abc import Mapping
from typing import ClassVar, Final

from kafkalab.engine.common.values import ByFields
from kafkalab.engine.protocol.compiler import compile_reader, compile_writer, read_with, write_with
from kafkalab.engine.protocol.layout import Layout, layout_of_record
from kafkalab.engine.protocol.primitives import DecodeError

_INT16: Final = struct.Struct(">h")


class RecordKey(ByFields):
    """Base class for record keys."""

    __slots__ = ()
    TYPE: ClassVar[int]


class RecordValue(ByFields):
    """Base class for record values."""

    __slots__ = ()
    VERSION: ClassVar[int] = 0
    """The newest version that can be decoded."""
    FLEXIBLE_SINCE: ClassVar[int] = 0

    @property
    def written_version(self) -> int:
        """The version that Kafka 4.3 writes."""
        return self.VERSION


RecordTypes = Mapping[int, tuple[type[RecordKey], type[RecordValue]]]
"""Maps each record type to its key class and value class."""


class UnknownRecordType(DecodeError):
    """Raised when a key has an unknown record type."""

    def __init__(self, record_type: int) -> None:
        super().__init__(f"record type {record_type} is unknown")
        self.record_type = record_type


def key_layout(kind: type[RecordKey]) -> Layout:
    """Return the key layout, excluding the record type prefix."""
    return layout_of_record(kind, 0, is_flexible=False)


def value_layout(kind: type[RecordValue], version: int) -> Layout:
    """Return the value layout, excluding the version prefix.

    :raises DecodeError: if the version is unknown.
    """
    if not 0 <= version <= kind.VERSION:
        raise DecodeError(f"version {version} is not between 0 and {kind.VERSION}")
    return layout_of_record(kind, version, is_flexible=version >= kind.FLEXIBLE_SINCE)


def encode_key(key: RecordKey) -> bytes:
    """Encode a record's key.

    :raises ValueError: when a string is too long or a number out of range.
    """
    return _encode(key_layout(type(key)), key.TYPE, key)


def encode_value(value: RecordValue) -> bytes:
    """Encode a record's value.

    :raises ValueError: when a string is too long or a number out of range.
    """
    version = value.written_version
    return _encode(value_layout(type(value), version), version, value)


def _encode(layout: Layout, head: int, part: object) -> bytes:
    try:
        return _INT16.pack(head) + write_with(compile_writer(layout), part)
    except struct.error as e:
        raise ValueError(f"{layout.name}: a string is too long or a number out of range ({e})") from None


def record_type_of(key: bytes | None) -> int:
    """Read the record type from the start of a key.

    :raises DecodeError: if the key is too short.
    """
    if key is None:
        raise DecodeError("records in a coordinator topic must have a key")
    return leading_int16(key)


def decode_key(types: RecordTypes, key: bytes | None) -> RecordKey:
    """Decode a record's key.

    :raises UnknownRecordType: if the key's record type is not in ``types``.
    :raises DecodeError: when the bytes are not a valid key.
    """
    record_type = record_type_of(key)
    if record_type not in types:
        raise UnknownRecordType(record_type)
    assert key is not None
    decoded: RecordKey = read_with(compile_reader(key_layout(types[record_type][0])), key, _INT16.size)[0]
    return decoded


def decode_value[Value: RecordValue](kind: type[Value], value: bytes) -> Value:
    """Decode a record's value, in any known version.

    :raises DecodeError: when the bytes are not a valid value.
    """
    decoded: Value = read_with(compile_reader(value_layout(kind, leading_int16(value))), value, _INT16.size)[0]
    return decoded


def leading_int16(data: bytes) -> int:
    """Read the leading int16, which is the record type in a key and the version in a value.

    :raises DecodeError: if the data is too short.
    """
    if len(data) < _INT16.size:
        raise DecodeError("the data is too short to contain a type and version")
    return int(_INT16.unpack_from(data)[0])
