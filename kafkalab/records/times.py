"""Parses user-entered times and durations, in English and Korean."""

import re
from datetime import UTC, date, datetime, timedelta, tzinfo
from email.utils import parsedate_to_datetime
from typing import Final

from kafkalab.common.amounts import normalized, read_duration
from kafkalab.common.texts import translatable

_DAYS_BACK: Final = {"today": 0, "오늘": 0, "yesterday": 1, "어제": 1}
_TOO_MANY_DIGITS: Final = re.compile(r"(?<![.\d])\d{16,}")
_RELATIVE: Final = re.compile(r"(?:now ?)?(?P<sign>[-+]) ?(?P<signed>.+)|(?P<past>.+?) ?(?:ago|전)|in (?P<future>.+)")
_YEAR_FIRST: Final = re.compile(r"(?P<year>\d{4})[-/.년] ?(?P<month>\d\d?)[-/.월] ?(?P<day>\d\d?)[.일]?[t ,]*")
_DAY_FIRST: Final = re.compile(r"(?P<day>\d\d?)\.(?P<month>\d\d?)\.(?P<year>\d{4})[ ,]*")
_CLOCK: Final = re.compile(
    r"(?P<before>오전|오후)? ?(?P<hour>\d\d?)(?:(?::|시 ?)(?P<minute>\d\d?)분?(?::(?P<second>\d\d)(?:[.,](?P<fraction>\d{1,9}))?)?|시)?"
    r" ?(?P<after>am|pm)? ?(?P<zone>z|utc|gmt|[-+]\d\d(?::?\d\d)?)?"
)
_EPOCH: Final = re.compile(r"(\d{10})\.?(\d{3}|\d{6}|\d{9})?")
"""Matches a Unix timestamp in seconds, milliseconds, microseconds or nanoseconds, for the years 2001 to 2286."""
_START: Final = datetime(1970, 1, 1, tzinfo=UTC)


class TimeError(ValueError):
    """The text is not a valid time or duration; the message gives examples."""


def parse_duration(text: str) -> int:
    """Parse a duration such as "2h", "1 h 30 min", "1.5 days" or "2시간" to milliseconds."""
    duration_ms = _duration_ms(normalized(text))
    if duration_ms is None:
        message = translatable("“{text}” is not a duration. Use a value such as 90 s, 2 h or 1 d 12 h.")
        if _duration_ms(_TOO_MANY_DIGITS.sub("1", normalized(text))) is not None:
            message = translatable("The duration “{text}” is too long.")
        raise TimeError(message.format(text=text.strip()))
    return duration_ms


def parse_time(text: str, now_ms: int, zone: tzinfo | None = None) -> int:
    """Parse "13:50", "-2h", "2 hours ago", "yesterday 9:00", ISO 8601 or a Unix timestamp to epoch milliseconds.

    A time without a time zone is interpreted in ``zone``, which defaults to local time. A time of day without a date means its most recent
    occurrence. A duration on its own is subtracted from the current time.
    """
    try:
        found_ms = _time_ms(normalized(text), now_ms, zone)
    except ValueError, OverflowError, OSError:
        found_ms = None
    if found_ms is None:
        message = translatable("“{text}” is not a valid time. Use a value such as 13:50, -2h, yesterday 9:00 or 2026-03-01 13:50:07.")
        raise TimeError(message.format(text=text.strip()))
    # Clamp to 0, because negative timestamps have special meanings in Kafka's protocol.
    return max(0, found_ms)


def format_time(timestamp_ms: int, zone: tzinfo | None = None) -> str:
    """Format a timestamp as "2026-03-01 13:50:07.120", or as a number if it is out of range."""
    try:
        moment = (_START + timedelta(milliseconds=timestamp_ms)).astimezone(zone)
    except ValueError, OverflowError, OSError:
        return str(timestamp_ms)
    return moment.replace(tzinfo=None).isoformat(" ", "milliseconds")


def _duration_ms(text: str) -> int | None:
    duration_ms = read_duration(text)
    return None if duration_ms is None or _TOO_MANY_DIGITS.search(text) else round(duration_ms)


def _time_ms(text: str, now_ms: int, zone: tzinfo | None) -> int | None:
    if text in ("now", "지금"):
        return now_ms
    if epoch := _EPOCH.fullmatch(text):
        return int(epoch[1] + (epoch[2] or "000")[:3])
    relative = _RELATIVE.fullmatch(text)
    duration_ms = _duration_ms(relative["signed"] or relative["past"] or relative["future"] if relative else text)
    if duration_ms is not None:
        return now_ms + duration_ms if relative and (relative["sign"] == "+" or relative["future"]) else now_ms - duration_ms

    today = datetime.fromtimestamp(now_ms / 1000, zone).date()
    word, _, rest = text.partition(" ")
    if word in _DAYS_BACK:
        return _on_day(today - timedelta(days=_DAYS_BACK[word]), rest or "0:00", zone)
    if day := _YEAR_FIRST.match(text) or _DAY_FIRST.match(text):
        return _on_day(date(int(day["year"]), int(day["month"]), int(day["day"])), text[day.end() :] or "0:00", zone)
    # Also try tomorrow's date, because the text may specify a time zone that is a day ahead.
    for days in (1, 0, -1, -2):
        found_ms = _on_day(today + timedelta(days=days), text, zone)
        if found_ms is not None and found_ms <= now_ms:
            return found_ms
    moment = parsedate_to_datetime(text)
    return round(moment.replace(tzinfo=moment.tzinfo or zone).timestamp() * 1000)


def _on_day(day: date, text: str, zone: tzinfo | None) -> int | None:
    clock = _CLOCK.fullmatch(text)
    if clock is None or (text.isascii() and not clock["minute"] and not clock["after"]):
        return None
    hour = int(clock["hour"])
    if half := clock["before"] or clock["after"]:
        if hour > 12:
            return None
        hour = hour % 12 + (12 if half in ("pm", "오후") else 0)
    if named := clock["zone"]:
        zone = UTC if named.isalpha() else datetime.fromisoformat(f"2000-01-01T00:00{named}").tzinfo
    moment = datetime(day.year, day.month, day.day, hour, int(clock["minute"] or 0), int(clock["second"] or 0), tzinfo=zone)
    return round(moment.timestamp()) * 1000 + int((clock["fraction"] or "").ljust(3, "0")[:3])
