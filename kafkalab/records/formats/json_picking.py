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

    def pick_together(contents: list[bytes]) -> list[Any] | None:
        joined = b"\n".join(contents)
        if min(contents)[:1] != b"{" or _NEGATIVE_ZERO.search(joined):
            return None
        try:
            if not joined.isascii():
                joined.decode()  # msgspec does not check the UTF-8 of the members that it skips.
            return list(map(decode, contents))
        except msgspec.DecodeError, ValueError, ArithmeticError, RecursionError:
            return None

    def pick(contents: list[bytes]) -> list[Any]:
        if contents and (picked := pick_together(contents)):
            return picked
        return [(pick_together([content]) or [UNREAD])[0] for content in contents]

    return pick


def _object_type(wanted: Wanted) -> Any:
    # In a TypedDict, msgspec 0.23 does not find names such as "이름".
    if not all(map(str.isascii, wanted)):
        return dict
    # A member that is not the expected object may be a string with JSON in it, or anything else.
    members = {name: _object_type(inner) | str | list | int | float | bool | None if inner else Any for name, inner in wanted.items()}
    return TypedDict("Picked", members, total=False)  # type: ignore[operator]
