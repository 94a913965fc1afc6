"""Elides text to fit a given width, using a different strategy for each kind of text. The results are sanitized for display with
:func:`visible`.
"""

import re
from bisect import bisect_left
from collections.abc import Callable, Iterable
from itertools import groupby
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QFontMetrics, QFontMetricsF

from kafkalab.ui.theme.plain_text import visible

Fit = Callable[[str, QFontMetrics | QFontMetricsF, float], str]
FACT_SEPARATOR: Final = " · "
_WORD: Final = re.compile(r"[^\W_]+")
_NUMBER: Final = re.compile(r"-\d+$")


def fit_sentence(text: str, metrics: QFontMetrics | QFontMetricsF, width: float) -> str:
    """Elide the end of a sentence."""
    return metrics.elidedText(visible(text), Qt.TextElideMode.ElideRight, max(int(width), 0))


def fit_sentences(text: str, metrics: QFontMetrics | QFontMetricsF, width: float) -> str:
    """Fit several sentences into the given width. Trailing sentences are dropped entirely rather than cut short."""
    shown = visible(text)
    while metrics.horizontalAdvance(shown) > width and ". " in shown:
        shown = shown.rpartition(". ")[0] + "."
    return fit_sentence(shown, metrics, width)


def fit_name(name: str, metrics: QFontMetrics | QFontMetricsF, width: float) -> str:
    """Shorten a topic, partition, client or group name by eliding the middle. The end is kept, because such names often differ only there.

    The partition number is always preserved.
    """
    name, room = visible(name), max(int(width), 0)
    shown = metrics.elidedText(name, Qt.TextElideMode.ElideMiddle, room)
    number = _NUMBER.search(name)
    if number is None or shown.endswith(number[0]):
        return shown
    # When there is very little space, keep the partition number, which is more useful than the start of the name.
    return metrics.elidedText(name, Qt.TextElideMode.ElideLeft, room)


def shared_length(name: str, other: str) -> int:
    """Return the length of the longest prefix that two names share."""
    length = min(len(name), len(other))
    return next((position for position in range(length) if name[position] != other[position]), length)


def fit_among(name: str, others: Iterable[str], metrics: QFontMetrics | QFontMetricsF, width: float) -> str:
    """Shorten a name to fit the available space. Keep the words that distinguish it from ``others``, the names that are displayed next to
    it.
    """
    shown = visible(name)
    if metrics.horizontalAdvance(shown) <= width:
        return shown
    differences = {min(shared_length(shown, visible(other)), len(shown) - 1) for other in others if other != name}
    if differences <= {0}:
        return fit_name(name, metrics, width)
    positions = _by_importance(shown, differences)

    def shortened(dropped: int) -> str:
        kept = set(positions[: len(positions) - dropped])
        runs = groupby(range(len(shown)), key=kept.__contains__)
        return "".join("".join(shown[position] for position in run) if is_kept else "…" for is_kept, run in runs)

    return shortened(bisect_left(range(len(shown)), True, key=lambda dropped: metrics.horizontalAdvance(shortened(dropped)) <= width))


def _by_importance(name: str, differences: set[int]) -> list[int]:
    """Rank the character positions in a name, to decide which characters to keep when the name is shortened. Words that distinguish the
    name from other names rank highest. The remaining characters are ranked from last to first.
    """
    distances = dict.fromkeys(differences, 0)
    for word in _WORD.finditer(name):
        span = range(*word.span())
        if inside := differences.intersection(span):
            distances.update({position: min(abs(position - difference) for difference in inside) for position in span})
    return sorted(range(len(name)), key=lambda position: (distances.get(position, len(name)), -position))


def fit_annotated_name(text: str, remark: str, metrics: QFontMetrics | QFontMetricsF, width: float) -> str:
    """Fit a name and its trailing annotation into the given width. Drop the annotation first, and shorten the name only if it still does
    not fit. Eliding the combined string could make it look like a different name.
    """
    whole = visible(text)
    return whole if metrics.horizontalAdvance(whole) <= width else fit_name(text.removesuffix(remark), metrics, width)


def fit_facts(text: str, metrics: QFontMetrics | QFontMetricsF, width: float) -> str:
    """Fit a list of items separated by " · " into the given width. Trailing items are dropped entirely rather than cut short."""
    shown = visible(text)
    while metrics.horizontalAdvance(shown) > width:
        facts, separator, _ = shown.removesuffix(" …").rpartition(FACT_SEPARATOR)
        if not separator:
            return fit_name(text.partition(FACT_SEPARATOR)[0], metrics, width)
        shown = f"{facts} …"
    return shown


def fit_whole_facts(text: str, metrics: QFontMetrics | QFontMetricsF, width: float) -> str:
    """Like :func:`fit_facts`, but also drop the first item. An elided item such as "1…s" for "12 partitions" would be unreadable."""
    return fit_facts(text, metrics, width) if metrics.horizontalAdvance(text.partition(FACT_SEPARATOR)[0]) <= width else "…"
