"""Computes whether a lag is growing or shrinking."""

from typing import Final

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.rates import TimeSeries
from kafkalab.ui.theme.formats import format_count

TREND_FROM_MS: Final = 18_000
"""The minimum length of lag history needed to compute a trend. The calculation splits the history into thirds, and each third must cover
one auto-commit interval (5 s by default).
"""
TREND_SAMPLES_MAX: Final = 240
NOISE_SHARE: Final = 0.25


def trend_per_minute(history: TimeSeries) -> int | None:
    """Return the lag growth over the last minute. Returns 0 if the lag is steady, or None if there is too little history.

    Lag follows a sawtooth pattern, because it drops at each commit. To filter this out, the function compares the lowest lag in the first
    third of the samples with the lowest lag in the last third.

    If the lag has only just started to grow, the two minimums do not show it. The function therefore also compares the lag with its
    previous peak. It reports growth if the difference is larger than the usual increase between two commits.
    """
    values = list(history.values)[-TREND_SAMPLES_MAX:]
    third = len(values) // 3
    if not third or (span_ms := history.times_ms[-1] - history.times_ms[-len(values)]) < TREND_FROM_MS:
        return None
    growth = min(values[-third:]) - min(values[:third])
    if abs(growth) > NOISE_SHARE * (max(values) - min(values)):
        return round(growth * 60_000 / (span_ms * 2 / 3))
    earlier = values[:-third]
    rise = values[-1] - max(earlier)
    return round(rise * 60_000 / span_ms) if rise > max(earlier) - min(earlier) else 0


def signed(number: int) -> str:
    """Format a number with its sign, for example ``+1,920``, ``−410`` or ``0``."""
    return ("+" if number > 0 else "−" if number else "") + format_count(abs(number))


def trend_words(trend: int) -> str:
    """Format a trend, for example ``▲ +120/min`` or ``steady``."""
    return ("▲ " if trend > 0 else "▼ ") + tr("{records}/min").format(records=signed(trend)) if trend else tr("steady")
