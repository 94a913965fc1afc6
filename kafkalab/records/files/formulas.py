"""Escapes CSV cells so that spreadsheets do not evaluate them as formulas. The escaping is reversed on import."""

import re
from typing import Final

# Some spreadsheet applications treat semicolons or tabs as delimiters, even inside quotes. A new cell can therefore start after any of
# these characters.
_CELL_START: Final = r"(^|[;\t\r\n])"
_BEFORE_FORMULA: Final = "(?=['\" \u00a0\u3000]*[-=+@－＝＋＠])"
_UNSAFE: Final = re.compile(_CELL_START + _BEFORE_FORMULA)
_ESCAPED: Final = re.compile(_CELL_START + "'" + _BEFORE_FORMULA)


def escape(text: str) -> str:
    return _UNSAFE.sub(r"\1'", text) if _UNSAFE.search(text) else text


def unescape(text: str) -> str:
    return _ESCAPED.sub(r"\1", text) if "'" in text else text
