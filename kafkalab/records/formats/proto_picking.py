"""Converts only the wanted fields of Protobuf messages to JSON data. Parsing is left to the library, which does it in C."""

from collections.abc import Callable
from typing import Any

from google.protobuf.message import DecodeError, EncodeError

from kafkalab.records.formats.base import FormatError
from kafkalab.records.formats.picking import UNREAD, PayloadPicker, Wanted
from kafkalab.records.formats.proto_json import UNCOUNTED_BYTES_MAX, JsonConverter, Types, is_plain_object, members_of

_Reader = Callable[[Any], Any]


def proto_picker(message_class: Any, wanted: Wanted, types: Types) -> PayloadPicker:
    parse = message_class.FromString
    read = _message_reader(message_class.DESCRIPTOR, wanted, types)

    def pick(payload: bytes) -> Any:
        try:
            return read(parse(payload)) if len(payload) <= UNCOUNTED_BYTES_MAX else UNREAD
        except DecodeError, EncodeError, UnicodeDecodeError, FormatError, RecursionError:
            return UNREAD  # The full decoder may be able to repair it.

    return lambda payloads: list(map(pick, payloads))


def _message_reader(descriptor: Any, wanted: Wanted, types: Types) -> _Reader:
    # Extensions and unknown fields have names that start with these characters.
    if not wanted or not is_plain_object(descriptor) or any(name.startswith(("[", "@")) for name in wanted):
        return lambda message: JsonConverter(types).part(message, None)
    members = members_of(descriptor)
    steps = []
    for name in wanted.keys() & members.keys():
        field, has_presence, convert = members[name]
        if convert is None and has_presence:
            convert = _message_reader(field.message_type, wanted[name], types)
        steps.append((name, field, has_presence, convert))

    def read(message: Any) -> dict[str, Any]:
        data = {}
        for name, field, has_presence, convert in steps:
            if not has_presence or message.HasField(name):
                data[name] = JsonConverter(types).part(message, field) if convert is None else convert(getattr(message, name))
        return data

    return read
