"""Decodes the wanted members of a JSON object. The other members are validated, but not converted."""

import re
from typing import Any, Final, TypedDict

import msgspec

from kafkalab.records.exact_json import Number
from kafkalab.records.formats.picking import UNREAD, PayloadPicker, Wanted

_NEGATIVE_ZERO: Final = re.compile(rb"-0[,}\]\s]")
"""msgspec reads -0 as 0."""


def json_picker(wanted: Wanted) -> PayloadPicker:
    decode = msgspec.json.Decoder(_object_type(wanted), float_hook=Number).decode

    def pick(content: bytes) -> Any:
        if content[:1] != b"{" or _NEGATIVE_ZERO.search(content):
            return UNREAD
        try:
            # It does not check the UTF-8 of the members that it skips.
            return decode(content if content.isascii() else content.decode())
        except msgspec.DecodeError, ValueError, ArithmeticError, RecursionError:
            return UNREAD

    return lambda contents: list(map(pick, contents))


def _object_type(wanted: Wanted) -> Any:
    # In a TypedDict, msgspec 0.23 does not find names such as "이름".
    if not all(map(str.isascii, wanted)):
        return dict
    # A member that is not the expected object may be a string with JSON in it, or anything else.
    members = {name: _object_type(inner) | str | list | int | float | bool | None if inner else Any for name, inner in wanted.items()}
    return TypedDict("Picked", members, total=False)  # type: ignore[operator]
