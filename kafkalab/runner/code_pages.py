"""Decodes output that is not UTF-8."""

import locale
import re
import sys
from collections.abc import Sequence
from typing import Final

_WORD: Final = re.compile(r"[^\W\d_]{2,}")


def system_encodings() -> tuple[str, ...]:
    """Return the encodings that programs use by default. On Windows, Java writes the ANSI code page, and cmd.exe the OEM code page."""
    return (locale.getencoding(), "oem") if sys.platform == "win32" else (locale.getencoding(),)


def decode_legacy(line: bytes, encodings: Sequence[str]) -> str:
    """Decode a line in the encoding that makes it look most like words. A batch file and its program share one stream."""
    return max((line.decode(encoding, "replace") for encoding in encodings), key=_letters_in_words)


def decode_line(line: bytes) -> str:
    try:
        return line.decode()
    except UnicodeDecodeError:
        return decode_legacy(line, system_encodings()) if sys.platform == "win32" else line.decode(errors="backslashreplace")


def _letters_in_words(text: str) -> int:
    """The wrong code page turns letters into symbols, or into capitals inside a word."""
    return sum(len(word) for word in _WORD.findall(text) if word[1:] == word[1:].lower() or word.isupper())
