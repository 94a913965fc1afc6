"""Compares a record field with the right-hand side of a condition, using numeric, time or text comparison as appropriate.

Times and durations are represented in nanoseconds, which is the highest precision found in record data.
"""

import re
import unicodedata
from collections.abc import Callable
from contextlib import suppress
from datetime import datetime
from decimal import Decimal
from typing import Any, Final

from kafkalab.common.amounts import NUMBER, read_number
from kafkalab.common.texts import translatable
from kafkalab.records.exact_json import DIGITS_MAX, write_json
from kafkalab.records.search.syntax import Comparison, FilterError
from kafkalab.records.times import TimeError, parse_duration, parse_time

Order = Callable[[Any, Any], bool]
Measure = Callable[[Any], int | Decimal | None]
"""A function that converts a field's value to a type that can be compared, such as a number or a time. It returns None if the value cannot
be converted.
"""

_NS_PER_S: Final = 10**9
_NS_PER_MS: Final = 10**6
_TIME_LENGTH_MAX: Final = 80
_PLAIN_NUMBER: Final = re.compile(r"-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?")
_STORED_NUMBER: Final = re.compile(rf"{_PLAIN_NUMBER.pattern}(?:E[-+][0-9]+)?")
"""Matches numbers that applications store as strings, including Java's BigDecimal format. "007" and "0e12" do not match, because they are
more likely to be identifiers.
"""
_ISO: Final = re.compile(r"(\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d)?)?)(?:[.,](\d{1,9}))? ?(Z|[-+]\d\d(?::?\d\d)?)?(?:\[[\w/+-]+\])?")
_DATED: Final = re.compile(r"\d{4}[-/.년] ?\d\d?[-/.월] ?\d|\d\d?\.\d\d?\.\d{4}|(?:\w{3}, )?\d\d? \w{3} \d{4} ")
_CLOCK: Final = re.compile(r"(\d\d?):(\d\d)(?::(\d\d(?:\.\d{1,9})?))?")
_SECONDS: Final = re.compile(r"(\d{1,12}(?:\.\d{1,9})?)s")


class Literal:
    """The literal on the right-hand side of ``=``, ``<``, ``<=``, ``>`` or ``>=`` in a search filter.

    :raises FilterError: when the text looks like a number or a time but is invalid.
    """

    def __init__(self, node: Comparison, holds: Order, now_ms: int) -> None:
        self._text, self._is_quoted, self._holds = node.text, node.is_quoted, holds
        self._is_equality = node.operator == "="
        self.number = read_number(node.text)
        self._nearest = None if self.number is None else float(Decimal(self.number))
        self._limits: list[tuple[Measure, int | Decimal]] = []
        """The possible interpretations of the filter's literal, such as a number or a time. A comparison uses the first interpretation that
        also applies to the record's field.
        """
        if self.number is not None:
            self._limits.append((self._number_measure(), self.number))
        if not (self._is_equality and node.is_quoted):
            self._limits += _times(node.text, self.number, now_ms)
        self.is_text = not self._limits
        if self.is_text and not self._is_equality and not node.is_quoted and _starts_like_number(node.text):
            message = translatable(
                "“{text}” is neither a number nor a time. Use a value such as 1000.5, -2h or 2026-03-01T13:50, or add quotes to "
                "compare strings."
            )
            raise FilterError(message.format(text=node.text))

    def fits(self, data: Any) -> bool:
        if data is None:
            return False
        # Rounding keeps the order, so a float's exact digits matter only if it is the one nearest to the literal.
        if type(data) is float and self._nearest is not None and (data < self._nearest or data > self._nearest):
            return self._holds(data, self._nearest)
        if self._is_equality and isinstance(data, str) and data == self._text:
            return True
        for measure, limit in self._limits:
            if (size := measure(data)) is not None:
                return self._holds(size, limit)
        if self._is_equality:
            return text_of(data) == self._text
        return self._is_ordered_as_text(data) and self._holds(data, self._text)

    def _number_measure(self) -> Measure:
        if not self._is_equality:
            return number_in
        if self._is_quoted or not _PLAIN_NUMBER.fullmatch(self._text.replace(",", "").replace("_", "")):
            return lambda data: None if isinstance(data, str) else number_in(data)
        return _stored_number

    def _is_ordered_as_text(self, data: Any) -> bool:
        if not isinstance(data, str):
            return False
        if self.is_text and self._is_quoted:
            return True
        may_be_text = self.is_text or (self._is_quoted and self.number is not None)
        return may_be_text and plain_text(data) is not None


def is_same(left: Any, right: Any) -> bool:
    """Whether two fields are equal. An array also equals each of its elements."""
    if isinstance(left, list) != isinstance(right, list):
        return any(_is_equal(element, other) for element in elements(left) for other in elements(right))
    return _is_equal(left, right)


def _is_equal(left: Any, right: Any) -> bool:
    pending = [(left, right)]
    while pending:
        left, right = pending.pop()
        if isinstance(left, dict) and isinstance(right, dict) and left.keys() == right.keys():
            pending += ((member, right[name]) for name, member in left.items())
        elif isinstance(left, list) and isinstance(right, list) and len(left) == len(right):
            pending += zip(left, right, strict=True)
        elif not _is_equal_scalar(left, right):
            return False
    return True


def _is_equal_scalar(left: Any, right: Any) -> bool:
    if isinstance(left, dict | list) or isinstance(right, dict | list):
        return False
    if left is None or right is None:
        return left is right
    # Two strings must be identical, because the version 1.10 is not 1.1.
    if not (isinstance(left, str) and isinstance(right, str)):
        for measure in (_stored_number, timestamp_in):
            if (one := measure(left)) is not None and (other := measure(right)) is not None:
                return one == other
    return text_of(left) == text_of(right)


def is_ordered(left: Any, holds: Order, right: Any) -> bool:
    """Compare two fields as numbers, times or text: whichever first applies to both. An array matches if any element does."""
    for measure in (number_in, timestamp_in, _time_of_day, _duration, plain_text):
        lefts = [size for data in elements(left) if (size := measure(data)) is not None]
        rights = [size for data in elements(right) if (size := measure(data)) is not None]
        if lefts and rights:
            return holds(min(lefts), max(rights)) or holds(max(lefts), min(rights))
    return False


def plain_text(data: Any) -> str | None:
    """Return a string that is neither a number nor a point in time, or else None."""
    return data if isinstance(data, str) and number_in(data) is None and timestamp_in(data) is None else None


def _stored_number(data: Any) -> int | Decimal | None:
    return None if isinstance(data, str) and not _STORED_NUMBER.fullmatch(data) else number_in(data)


def elements(data: Any) -> list[Any]:
    """Return the values that a filter compares for a field. For an array, these are its elements, and the array matches if any element
    matches.
    """
    return data if isinstance(data, list) else [data]


def text_of(data: Any) -> str:
    return data if isinstance(data, str) else write_json(data, compact=True)


def number_in(data: Any) -> int | Decimal | None:
    """Convert data to a number, or return None. Numeric strings are accepted, because headers, decimals and Protobuf 64-bit integers decode
    to strings.
    """
    if type(data) is int or isinstance(data, Decimal):
        return data
    if isinstance(data, str):
        return Decimal(data) if len(data) <= DIGITS_MAX and NUMBER.fullmatch(data) else None
    # For floats decoded from a binary format, compare the decimal value that is displayed to the user. The data == data test excludes NaN.
    return Decimal(repr(data)) if isinstance(data, float) and data == data else None


def _starts_like_number(text: str) -> bool:
    return text[0].isdigit() or text[0] in "-+−.," or unicodedata.category(text[0]) == "Sc" or re.match("now[-+]", text) is not None


def _times(text: str, number: int | Decimal | None, now_ms: int) -> list[tuple[Measure, int | Decimal]]:
    """Return all ways to interpret a literal as a time. For example, "13:50" can be a time of day or a point in time, and "2h" can be a
    duration or a point in time.
    """
    if number is not None:
        limits: list[tuple[Measure, int | Decimal | None]] = [(timestamp_in, _epoch(number))]
    else:
        moment = timestamp_in(f"{text}-01" if re.fullmatch(r"\d{4}-\d\d", text) else text)
        if moment is None:
            with suppress(TimeError):
                moment = parse_time(text, now_ms) * _NS_PER_MS
        limits = [(_time_of_day, _time_of_day(text)), (_duration, _duration(text)), (timestamp_in, moment)]
    return [(measure, limit) for measure, limit in limits if limit is not None]


def timestamp_in(data: Any) -> int | None:
    """Parse a date, date-time or Unix timestamp to epoch nanoseconds. As in filters, a value without a time zone is in local time."""
    if (number := number_in(data)) is not None:
        return _epoch(number)
    if isinstance(data, str) and len(data) <= _TIME_LENGTH_MAX:
        with suppress(ValueError, OverflowError, OSError):
            if iso := _ISO.fullmatch(data):
                moment = datetime.fromisoformat(iso[1] + ("T00:00" if len(iso[1]) == len("2026-03-01") else "") + (iso[3] or ""))
                return _seconds(moment) * _NS_PER_S + int((iso[2] or "").ljust(9, "0"))
            if _DATED.match(data):
                return parse_time(data, 0) * _NS_PER_MS
    return None


def _seconds(moment: datetime) -> int:
    try:
        return round(moment.timestamp())
    except ValueError, OverflowError, OSError:
        # Local time conversion fails before 1970 on Windows, and at the limits of the date range on every platform.
        return round(moment.replace(tzinfo=datetime.now().astimezone().tzinfo).timestamp())


def _epoch(number: int | Decimal) -> int | None:
    """Convert a Unix timestamp to nanoseconds, inferring its unit (s, ms, µs or ns) from its magnitude. This works for the years 1973 to
    5138.
    """
    for unit_ns in (_NS_PER_S, _NS_PER_MS, 1000, 1):
        if 10**17 // unit_ns <= number < 10**20 // unit_ns:
            return int(number * unit_ns)
    return None


def _time_of_day(data: Any) -> int | None:
    clock = _CLOCK.fullmatch(data) if isinstance(data, str) else None
    return None if clock is None else int((int(clock[1]) * 3600 + int(clock[2]) * 60 + Decimal(clock[3] or 0)) * _NS_PER_S)


def _duration(data: Any) -> int | None:
    if isinstance(data, str) and len(data) <= _TIME_LENGTH_MAX and data[:1].isdigit():
        # A Protobuf Duration has nanosecond precision.
        if seconds := _SECONDS.fullmatch(data):
            return int(Decimal(seconds[1]) * _NS_PER_S)
        with suppress(TimeError):
            return parse_duration(data) * _NS_PER_MS
    return None
