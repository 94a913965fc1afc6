"""Prevents untrusted text, such as names, keys, values and paths, from injecting line breaks, bidirectional control characters or keyboard
mnemonics into the UI.

Models hold the original text, which is what gets copied, exported and sent. The text is sanitized with :func:`visible` only when it is
displayed. KafkaLab's own labels, delegates and painter do this automatically. For standard Qt widgets, use the functions in this module. In
addition, the application style sheet disables markup in all labels and tooltips.
"""

import re
from bisect import bisect_left
from typing import Final

LINES_MAX: Final = 40
"""The maximum number of lines to display. Any remaining line breaks are shown as escape sequences. Otherwise, a name with many line breaks
could make a dialog taller than the screen.
"""
_LEFT_TO_RIGHT_MARK: Final = "\u200e"
_CONTROLS: Final = r"\x00-\x1f\x7f-\x9f\u061c\u200f\u2028-\u202e\u2066-\u2069\ud800-\udfff\ufeff\ufff9-\ufffc"
"""Control characters, line separators, bidirectional controls (UAX #9), lone surrogates, and invisible special characters such as the byte
order mark.
"""
_ACCENTS: Final = r"\u0300-\u036f\u1ab0-\u1aff\u1dc0-\u1dff\u20d0-\u20ff"
"""Unicode combining marks. A tall stack of these marks would overflow into adjacent rows, and no language needs more than three on one
letter.
"""
_RIGHT_TO_LEFT: Final = r"\u0590-\u061b\u061d-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\U00010800-\U00010fff\U0001e800-\U0001efff"
_SUSPECT: Final = re.compile(f"[{_CONTROLS}{_ACCENTS}{_RIGHT_TO_LEFT}]")
_ESCAPED: Final = re.compile(f"[{_CONTROLS}]|(?<=[{_ACCENTS}]{{3}})[{_ACCENTS}]")
_RIGHT_TO_LEFT_RUN: Final = re.compile(rf"\u200e?([{_RIGHT_TO_LEFT}](?:[ 0-9.,:!?_\u200b-\u200d-]*[{_RIGHT_TO_LEFT}])*)\u200e?")


def visible(text: str) -> str:
    r"""Sanitize text for display on a single line. This function is idempotent.

    Characters that affect the surrounding text are replaced with escape sequences (``\n``, ``\u202e``). Hebrew and Arabic text keeps its
    direction, but is enclosed in left-to-right marks so that it cannot reorder adjacent words and numbers.
    """
    if _SUSPECT.search(text) is None:
        return text
    escaped = _ESCAPED.sub(lambda found: found[0].encode("unicode_escape").decode(), text)
    return _RIGHT_TO_LEFT_RUN.sub(rf"{_LEFT_TO_RIGHT_MARK}\1{_LEFT_TO_RIGHT_MARK}", escaped)


def visible_lines(text: str) -> str:
    """Sanitize multi-line text for a tooltip or a paragraph."""
    return "\n".join(map(visible, text.split("\n", LINES_MAX - 1)))


def caption(text: str) -> str:
    """Escape text for a menu entry, button, check box or tab, where Qt treats ``&`` as a mnemonic."""
    return visible(text).replace("&", "&&")


def without_mnemonic(text: str) -> str:
    """A caption without its mnemonic markers."""
    return re.sub("&(.?)", r"\1", text)


def window_title(text: str) -> str:
    """Escape text for a title bar, where Qt treats ``[*]`` as the unsaved changes placeholder."""
    return visible(text).replace("[*]", "[*][*]")


def original_part(text: str, start: int, end: int, *, has_lines: bool) -> str:
    """The part of the original text that corresponds to the displayed range from ``start`` to ``end``."""
    show = visible_lines if has_lines else visible
    first, last = (bisect_left(range(len(text)), place, key=lambda length: len(show(text[:length]))) for place in (start, end))
    return text[first:last]
