"""Protects exported CSV cells from automatic conversion by spreadsheets, and detects such conversions on import."""

import re
from typing import Final

QUOTED: Final = "quoted"
"""The encoding that prefixes a cell's text with an apostrophe, so that spreadsheets do not treat the text as a number or date."""

_MONTH: Final = r"(?:jan|feb|m[aä]r|apr|ma[iy]|jun|jul|aug|sep|o[ck]t|nov|de[cz])[a-z]{0,6}"
_CONVERTED: Final = re.compile(rf" *+(?:true|false|(?=\D*\d)(?:[\d .,:/%()$€£¥₩e+-]|[ap]m|{_MONTH})++) *", re.IGNORECASE)
_CONVERTED_LENGTH_MAX: Final = 400
"""The maximum length of text that a spreadsheet might convert to a number. Longer text is safe, because spreadsheet numbers do not exceed
1e308.
"""
_SAFE_NUMBER: Final = re.compile(r"0|[1-9][0-9]{0,10}")
"""Matches the integers that a spreadsheet leaves unchanged. Excel saves numbers with twelve or more digits in scientific notation."""
_ROUNDED: Final = re.compile(r"-?[1-9]([.,][0-9]{1,14})?E\+0?(1[1-9]|[2-9][0-9])")
_TRANSLATED_BOOLEANS: Final = frozenset({"WAHR", "FALSCH", "VRAI", "FAUX", "VERDADERO", "VERDADEIRO", "FALSO", "VERO", "WAAR", "ONWAAR"})


def would_convert(text: str) -> bool:
    """Whether a spreadsheet might reformat the text, for example 007, 10.50, 1-2 or true."""
    is_convertible = len(text) <= _CONVERTED_LENGTH_MAX and (bool(_CONVERTED.fullmatch(text)) or looks_converted(text))
    return is_convertible and not _SAFE_NUMBER.fullmatch(text)


def looks_converted(cell: str) -> bool:
    """Whether a spreadsheet appears to have altered the cell, either by rounding a long number or by localizing a boolean."""
    return len(cell) < 30 and (cell in _TRANSLATED_BOOLEANS or bool(_ROUNDED.fullmatch(cell)))
