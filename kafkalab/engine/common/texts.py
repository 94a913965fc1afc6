"""Texts for people: marks those that the window translates, and makes those from outside safe for a log."""

from __future__ import annotations


def translatable(text: str, meaning: str = "") -> str:
    """Return the text unchanged. The catalog tool collects it, and the window translates it where it is shown."""
    return text


def one_line(text: str) -> str:
    """The text with escapes, such as ``\\n`` and ``\\x1b``, for line breaks and for other characters that are not printable."""
    return text if text.isprintable() else "".join(char if char.isprintable() else ascii(char)[1:-1] for char in text)
