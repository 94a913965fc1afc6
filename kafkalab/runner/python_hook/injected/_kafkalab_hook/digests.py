"""Checksums that identify an exception's message. The message itself is not sent, because it may quote a record."""

from __future__ import annotations

from binascii import crc32

LINES_MAX = 8
LINE_LENGTH_MAX = 200
_TYPES_WITH_ADVICE = ("AttributeError", "NameError", "UnboundLocalError")
"""Python may print these with more sentences than their message has, such as "Did you mean …?"."""


def digest(type_name: str, message: str) -> list[int]:
    """Return a checksum of the start of each of a message's first lines."""
    if type_name in _TYPES_WITH_ADVICE:
        message = message.partition(". ")[0]
    lines = message.strip().splitlines()[:LINES_MAX]
    return [crc32(line.strip()[:LINE_LENGTH_MAX].encode("utf-8", "replace")) for line in lines]
