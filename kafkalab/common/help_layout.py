"""Wraps help text to the terminal's width. All commands and tools share this layout."""

import shutil
import textwrap
from typing import Final

INDENT: Final = 30


def paragraph(text: str, *, indent: int = 0, hanging: int = 0) -> str:
    """Wrap a text. ``indent`` applies to its first line, and ``hanging`` to the others."""
    words = " ".join(text.split())
    return textwrap.fill(words, _width(), initial_indent=" " * indent, subsequent_indent=" " * hanging, break_on_hyphens=False)


def entry(name: str, text: str, indent: int = INDENT) -> str:
    """Return a row of a two-column list. A long name gets a line of its own."""
    lines = textwrap.fill(text, _width() - indent, break_on_hyphens=False, break_long_words=False)
    body = textwrap.indent(lines, " " * indent)
    head = f"  {name}"
    return head + (body[len(head) :] if len(head) + 2 <= indent else f"\n{body}")


def _width() -> int:
    return max(70, min(120, shutil.get_terminal_size().columns - 1))
