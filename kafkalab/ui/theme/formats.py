"""Formats numbers, sizes, rates, durations and times as plain text. Does not depend on Qt.

A comma separates thousands in both English and Korean. Sizes and rates have three significant digits, so that their width hardly changes.
"""

import re
import time
from collections.abc import Callable, Iterable
from typing import Final

from kafkalab.ui.language import tr

UNKNOWN: Final = "–"
_GROUPING: Final = re.compile(r"(?<=\d),(?=\d{3}(?!\d))")
_SIZE_UNITS: Final = ("B", "kB", "MB", "GB", "TB", "PB")
_COUNT_UNITS: Final = ("", "k", "M", "G", "T")


def format_count(value: int) -> str:
    """Format a number with thousands separators: 1284530 → ``1,284,530``."""
    return f"{value:,}"


def ungrouped(text: str) -> str:
    """Remove thousands separators: ``1,284 ms`` → ``1284 ms``."""
    return _GROUPING.sub("", text)


def format_offset(value: int) -> str:
    """Format an offset. An unknown (negative) offset is shown as a dash."""
    return UNKNOWN if value < 0 else format_count(value)


def _scaled(value: float, units: tuple[str, ...]) -> tuple[str, str]:
    magnitude = 0
    while abs(value) >= 999.5 and magnitude < len(units) - 1:
        value /= 1000.0
        magnitude += 1
    if magnitude == 0:
        return f"{value:.0f}", units[0]
    if abs(value) < 9.995:
        return f"{value:.2f}", units[magnitude]
    return (f"{value:.1f}" if abs(value) < 99.95 else f"{value:.0f}"), units[magnitude]


def format_bytes(value: float) -> str:
    """Format a size in decimal units: 128400000 → ``128 MB``. An unknown (negative) size is shown as a dash."""
    if value < 0:
        return UNKNOWN
    number, unit = _scaled(value, _SIZE_UNITS)
    return f"{number} {unit}"


def with_nonbreaking_units(text: str) -> str:
    """Put a non-breaking space between each number and its unit, for use in word-wrapped labels."""
    return re.sub(r"(?<=\d) (?=(?:[kMGT]?B|ms|s|min|h|d)(?![A-Za-z])|%)", "\u00a0", text)


def format_byte_rate(per_second: float) -> str:
    """Format a byte rate: 41200000 → ``41.2 MB/s``."""
    number, unit = _scaled(per_second, _SIZE_UNITS)
    return f"{number} {unit}/s"


def format_rate(per_second: float, what: str = "") -> str:
    """Format a per-second rate, such as ``0.2/s``, ``1,204/s`` or ``45.1 k records/s``."""
    if 0 < per_second < 1:
        number, unit = f"{per_second:.1g}", ""
    elif per_second < 10_000:
        number, unit = format_count(round(per_second)), ""
    else:
        number, unit = _scaled(per_second, _COUNT_UNITS)
    return f"{number}{' ' if unit or what else ''}{unit}{' ' if unit and what else ''}{what}/s"


def format_record_rate(per_second: float) -> str:
    """Format a record rate, such as ``1 record/s`` or ``45.1 k records/s``."""
    return tr("1 record/s") if format_rate(per_second) == "1/s" else format_rate(per_second, tr("records"))


def format_ms(value_ms: float) -> str:
    """A measured duration in milliseconds: ``1,539 ms``."""
    return f"{format_count(round(value_ms))} ms"


def format_rounded_seconds(value_ms: float) -> str:
    """A duration for a sentence: ``7.4 s``, or ``40 ms`` if it is too short for that."""
    return format_ms(value_ms) if value_ms < 100 else tr("{seconds} s").format(seconds=f"{value_ms / 1000:.1f}")


def format_seconds(value_ms: float) -> str:
    """A measured duration in seconds, to the millisecond: ``1.539 s``."""
    return tr("{seconds} s").format(seconds=f"{value_ms / 1000:.3f}")


def format_lag_time(value_ms: float) -> str:
    """Format a time lag, such as ``0.03 s``, ``12.4 s`` or ``3 min 05 s``."""
    seconds = value_ms / 1000
    if seconds < 10:
        return tr("{seconds} s").format(seconds=f"{seconds:.2f}")
    if seconds < 60:
        return tr("{seconds} s").format(seconds=f"{seconds:.1f}")
    return format_span(value_ms)


def format_span(value_ms: float) -> str:
    """A rounded duration: ``4 s``, ``3 min 05 s``, ``2 h 10 min``, ``3 d 4 h``."""
    seconds = max(int(value_ms // 1000), 0)
    if seconds < 60:
        return tr("{seconds} s").format(seconds=seconds)
    minutes, seconds = divmod(seconds, 60)
    if minutes < 60:
        return tr("{minutes} min {seconds:02d} s").format(minutes=minutes, seconds=seconds)
    hours, minutes = divmod(minutes, 60)
    if hours < 24:
        return tr("{hours} h {minutes:02d} min").format(hours=hours, minutes=minutes)
    days, hours = divmod(hours, 24)
    return tr("{days} d {hours} h").format(days=days, hours=hours)


def format_ago(value_ms: float) -> str:
    """Format an elapsed time, such as ``4 s ago``."""
    return tr("{span} ago").format(span=format_span(value_ms))


_clock_second = -1
_clock_text = ""


def format_clock(at_ms: float) -> str:
    """Local time with milliseconds: ``12:00:05.640``."""
    global _clock_second, _clock_text
    second, millis = divmod(int(at_ms), 1000)
    # Cache the result. The conversion is slow, and the timestamps in adjacent rows usually fall within the same second.
    if second != _clock_second:
        _clock_second, _clock_text = second, time.strftime("%H:%M:%S", time.localtime(second))
    return f"{_clock_text}.{millis:03d}"


def format_clock_second(at_ms: float) -> str:
    """Local time: ``12:00:05``."""
    return time.strftime("%H:%M:%S", time.localtime(int(at_ms) // 1000))


def format_recent_time(at_ms: float, now_ms: float) -> str:
    """Local time, with the date if it is not that of ``now_ms``: ``2026-03-01 12:00:05``."""
    day, today = (time.strftime("%Y-%m-%d", time.localtime(int(each) // 1000)) for each in (at_ms, now_ms))
    return format_clock_second(at_ms) if day == today else f"{day} {format_clock_second(at_ms)}"


def format_date(at_ms: float) -> str:
    """Local date and time: ``2026-03-01 12:00:05.640``."""
    return time.strftime("%Y-%m-%d ", time.localtime(int(at_ms) // 1000)) + format_clock(at_ms)


def short_name(name: str, length_max: int = 32) -> str:
    """Elide the middle of a long name, so that the rest of the surrounding sentence stays visible."""
    kept = (length_max - 1) // 2
    return name if len(name) <= length_max else f"{name[:kept]}…{name[-kept:]}"


def join_names(names: list[str], shown_max: int = 4) -> str:
    """Join names and abbreviate a long list: ``a, b, c, d and 3 more``."""
    if len(names) <= shown_max:
        return ", ".join(names)
    return tr("{names} and {count} more").format(names=", ".join(names[:shown_max]), count=format_count(len(names) - shown_max))


def and_list(items: Iterable[object]) -> str:
    """Join items with commas and "and": ``1``, ``1 and 2``, ``1, 2 and 3``."""
    *first, last = map(str, items)
    return tr("{first} and {last}").format(first=", ".join(first), last=last) if first else last


def wrap_words(text: str, width: float, width_of: Callable[[str], float]) -> list[str]:
    """Break text into lines at spaces. A word that is too wide gets a line of its own."""
    lines: list[str] = []
    for word in text.split():
        if lines and width_of(f"{lines[-1]} {word}") <= width:
            lines[-1] += f" {word}"
        else:
            lines.append(word)
    return lines
