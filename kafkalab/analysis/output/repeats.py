"""Finds the warning that a program was still logging again and again when it ended."""

import re
from collections import defaultdict
from collections.abc import Iterable
from typing import Final, NamedTuple

from kafkalab.analysis.telemetry.runs import OutputLine

REPEATS_MIN: Final = 3
RECENT_MS: Final = 3_000
"""A line is still repeating this long after it was printed, or for two of its intervals if that is longer."""
_HEAD_LENGTH: Final = 200
# The second form is a structured log's, and the last is librdkafka's.
_WARNING: Final = re.compile(r"""\b(?:WARN|WARNING|ERROR|SEVERE|FATAL|CRITICAL)\b|level"?[=:] ?"?(?:warn|error)|^%[34]\|""")
_VARYING: Final = re.compile(r"\d+")


class RepeatedLine(NamedTuple):
    text: str
    """The latest occurrence."""
    times: int
    """How often it is among the lines that were given."""


def repeating_warning(lines: Iterable[OutputLine], ended_ms: float) -> RepeatedLine | None:
    """Return the most frequent such line. Lines that differ only in numbers count as the same."""
    alike: defaultdict[str, list[OutputLine]] = defaultdict(list)
    for line in lines:
        # Maven separates its paragraphs with lines that have nothing but the level.
        if _WARNING.search(line.text[:_HEAD_LENGTH]) and not _WARNING.fullmatch(line.text.strip("[] ")):
            alike[_VARYING.sub("", line.text)].append(line)
    repeats = max((each for each in alike.values() if _is_repeating(each, ended_ms)), key=len, default=None)
    return None if repeats is None else RepeatedLine(repeats[-1].text.strip(), len(repeats))


def _is_repeating(lines: list[OutputLine], ended_ms: float) -> bool:
    if len(lines) < REPEATS_MIN:
        return False
    interval_ms = lines[-1].at_ms - lines[-2].at_ms
    return ended_ms - lines[-1].at_ms <= max(RECENT_MS, 2 * interval_ms)
