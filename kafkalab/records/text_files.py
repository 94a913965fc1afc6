"""Text files as editors, PowerShell and spreadsheets save them."""

from __future__ import annotations

import codecs
from typing import Final

_MARKS: Final = (
    (codecs.BOM_UTF32_LE, "utf-32"),
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
    (codecs.BOM_UTF8, "utf-8-sig"),
)


def encoding_of(head: bytes, otherwise: str = "utf-8") -> str:
    """The encoding that the first four bytes of a file reveal."""
    for mark, encoding in _MARKS:
        if head.startswith(mark):
            return encoding
    zeros = [index for index, byte in enumerate(head[:4]) if byte == 0]
    return "utf-16-le" if zeros == [1, 3] else "utf-16-be" if zeros == [0, 2] else otherwise
