"""What spreadsheets do to the cells of a CSV file: how an export prevents it, and how an import notices it."""

from __future__ import annotations

import re
from typing import Final

QUOTED: Final = "quoted"
"""The encoding of a text that stands after an apostrophe, so that a spreadsheet does not take it for a number or a date."""

_MONTH: Final = r"(?:jan|feb|m[aä]r|apr|ma[iy]|jun|jul|aug|sep|o[ck]t|nov|de[cz])[a-z]{0,6}"
_CONVERTED: Final = re.compile(rf" *+(?:true|false|(?=\D*\d)(?:[\d .,:/%()$€£¥₩e+-]|[ap]m|{_MONTH})++) *", re.IGNORECASE)
_CONVERTED_LENGTH_MAX: Final = 400
"""A spreadsheet's numbers end at 1e308."""
_SAFE_NUMBER: Final = re.compile(r"0|[1-9][0-9]{0,10}")
"""Excel saves twelve digits and more in scientific notation."""
_ROUNDED: Final = re.compile(r"-?[1-9]([.,][0-9]{1,14})?E\+0?(1[1-9]|[2-9][0-9])")
_TRANSLATED_BOOLEANS: Final = frozenset({"WAHR", "FALSCH", "VRAI", "FAUX", "VERDADERO", "VERDADEIRO", "FALSO", "VERO", "WAAR", "ONWAAR"})


def would_convert(text: str) -> bool:
    """Whether a spreadsheet may save the text in another spelling: 007, 10.50, 1-2, true."""
    is_convertible = len(text) <= _CONVERTED_LENGTH_MAX and (bool(_CONVERTED.fullmatch(text)) or looks_converted(text))
    return is_convertible and not _SAFE_NUMBER.fullmatch(text)


def looks_converted(cell: str) -> bool:
    """Whether the cell is spelled as a long number that a spreadsheet has rounded, or as a boolean that it has translated."""
    return len(cell) < 30 and (cell in _TRANSLATED_BOOLEANS or bool(_ROUNDED.fullmatch(cell)))
