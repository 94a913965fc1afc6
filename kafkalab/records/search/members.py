"""Extracts a single field from each of many JSON objects. The other fields are validated but not deserialized."""

from collections.abc import Sequence
from contextlib import suppress
from operator import attrgetter
from typing import Any, Final

import msgspec

from kafkalab.records.exact_json import Number

UNREAD: Final = object()
"""A sentinel that means the key or value may not be a JSON object, so the regular format decoder must parse it."""
_UNREADABLE: Final = (msgspec.DecodeError, ValueError, ArithmeticError, RecursionError)


class MemberReader:
    def __init__(self, name: str) -> None:
        holder = msgspec.defstruct("Holder", [("member", Any, None)], rename={"member": name}, gc=False)
        self._decode = msgspec.json.Decoder[Any](holder, float_hook=Number).decode

    def read(self, contents: Sequence[bytes]) -> list[Any]:
        """Return the field's value from each JSON object, or None for an object that does not have the field."""
        with suppress(*_UNREADABLE):
            # Use the fast path only for valid UTF-8 without leading whitespace. For any other input, the fast path could disagree with the
            # per-record filter, because msgspec is more lenient.
            if contents and min(contents)[:1] == b"{" and b"\n".join(contents).decode():
                return list(map(attrgetter("member"), map(self._decode, contents)))
        return list(map(self._read_one, contents))

    def _read_one(self, content: bytes) -> Any:
        try:
            return self._decode(content.decode()).member if content[:1] == b"{" else UNREAD
        except _UNREADABLE:
            return UNREAD
