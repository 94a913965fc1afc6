"""Finds passwords by their place in a text: in a URL, in Oracle's connection string, or as a parameter."""

from __future__ import annotations

import re
from typing import Final

MASK: Final = "••••••"
_EMBEDDED: Final = re.compile(
    r"""(?<=://) [^\s/:@]{0,200} : ([^\s/]{1,500}) @
      | (?<=:thin:) [^\s/@]{1,200} / ([^\s@]{1,500}) @
      | (?:password|passwd|pwd|secret|token|api_?key) \\?"? \s? [=:] \s?
        (?!null$|\[hidden]$)  # How Kafka logs a password that is absent, and one that is set.
        ("[^"\n]+"|'[^'\n]+'|\{[^}\n]+\}|[^\s&;,"']+)""",
    re.IGNORECASE | re.VERBOSE,
)


def passwords_in(text: str) -> list[str]:
    """In the order of the text."""
    return [found[found.lastindex or 0] for found in _EMBEDDED.finditer(text)]


def without_passwords(text: str) -> str:
    """The text with a mask for each."""

    def hidden(found: re.Match[str]) -> str:
        start, end = found.span(found.lastindex or 0)
        return text[found.start() : start] + MASK + text[end : found.end()]

    return _EMBEDDED.sub(hidden, text)
