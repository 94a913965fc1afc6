"""Carries Python's dates, times, UUIDs and bytes to a schema, although formats take their input as JSON text."""

import base64
from datetime import UTC, date, datetime, time
from typing import Any, Self
from uuid import UUID

from kafkalab.records.exact_json import read_json, write_json

Native = bytes | date | time | UUID


class NativeString(str):
    """The JSON form of a Python value: ISO 8601, a UUID's text, or Base64. A schema with a better type for it uses ``native`` instead."""

    native: Native

    def __new__(cls, native: Native) -> Self:
        if isinstance(native, datetime):
            native = native.replace(tzinfo=UTC) if native.utcoffset() is None else native
            text = native.isoformat().replace("+00:00", "Z")
        elif isinstance(native, bytes):
            text = base64.b64encode(native).decode()
        else:
            text = str(native)
        string = super().__new__(cls, text)
        string.native = native
        return string


class NativeJson(str):
    """The JSON text of Python data. ``data`` is what parsing the text gives, but with a :class:`NativeString` for each Python value.

    :raises TypeError, ValueError: if the data has a type that JSON cannot represent.
    """

    data: Any
    has_bytes: bool

    def __new__(cls, data: object, *, compact: bool) -> Self:
        natives: list[Native] = []
        converted = _converted(data, natives)
        text = super().__new__(cls, write_json(converted, compact=compact))
        text.data = converted
        text.has_bytes = any(isinstance(native, bytes) for native in natives)
        return text


def native_of(data: object) -> Native | None:
    """Return the Python value that a JSON string stands for, if any."""
    return data.native if isinstance(data, NativeString) else None


def _converted(data: object, natives: list[Native]) -> Any:
    if isinstance(data, dict):
        return {_name(name, natives): _converted(member, natives) for name, member in data.items()}
    if isinstance(data, list | tuple):
        return [_converted(element, natives) for element in data]
    if isinstance(data, bytearray | memoryview):
        data = bytes(data)
    if isinstance(data, Native):
        natives.append(data)
        return NativeString(data)
    return read_json(write_json(data), allow_nan=False)


def _name(name: object, natives: list[Native]) -> str:
    if isinstance(name, bytes | tuple):
        raise TypeError(f"keys must not be {type(name).__name__}")
    converted = _converted(name, natives)
    return converted if isinstance(converted, str) else write_json(converted)
