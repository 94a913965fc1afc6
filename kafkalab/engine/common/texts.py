"""Marks English texts that the window shows in the user's language."""

from __future__ import annotations


def translatable(text: str, meaning: str = "") -> str:
    """Return the text unchanged. The catalog tool collects it, and the window translates it where it is shown."""
    return text
