"""Parses the numbers, sizes and durations that users enter in filters and forms.

The ``read_`` functions return an exact value, or None for invalid text. The ``parse_`` functions raise ValueError with a user-facing
message. Saved filters depend on this syntax, so the meaning of valid input must never change.
"""

import re
import unicodedata
from decimal import Decimal
from string import ascii_lowercase
from typing import Final

from kafkalab.common.texts import translatable

Amount = int | Decimal

_LENGTH_MAX: Final = 4300
"""Python's limit on the number of digits when converting a string to an integer."""
_SIZE_MAX: Final = 10**30
"""The upper limit for sizes. The limit prevents input such as 1e999999999 from being expanded into a huge integer."""
NUMBER: Final = re.compile(r"[-+]?(?:[0-9]++\.?[0-9]*+|\.[0-9]+)(?:[eE][-+]?[0-9]{1,9})?")
_GROUPED: Final = re.compile(r"[-+]?[1-9][0-9]{0,2}(?:,[0-9]{3})+(?:\.[0-9]+)?|[-+]?[0-9]+(?:_[0-9]+)+(?:\.[0-9]+)?")
_INTEGER: Final = re.compile(r"[-+]?(\d{1,19}|\d{1,3}([ ,_']\d{3}){1,6})")
_SIZE_UNIT: Final = re.compile(r"(?P<prefix>[kmgt])(?P<binary>i)?b?|b|bytes")
_POWERS: Final = {None: 0, "k": 1, "m": 2, "g": 3, "t": 4}
_DURATION_PART: Final = re.compile(r"((?:[1-9]\d{0,2}(?:[,_]\d{3}){1,4}|\d{1,20})(?:\.\d+)?) ?([^\W\d]+) ?")
_UNITS_MS: Final = {
    name: unit_ms
    for unit_ms, names in (
        (1, "ms millisecond milliseconds 밀리초"),
        (1000, "s sec secs second seconds 초"),
        (60_000, "m min mins minute minutes 분"),
        (3_600_000, "h hr hrs hour hours 시간"),
        (86_400_000, "d day days 일"),
        (604_800_000, "w week weeks 주"),
    )
    for name in names.split()
}


def normalized(text: str) -> str:
    """Lowercase the text, convert its digits and minus signs to ASCII, and collapse whitespace."""
    text = unicodedata.normalize("NFKC", text).lower().replace("−", "-").replace("–", "-")
    if not text.isascii():
        text = "".join(str(unicodedata.decimal(character, character)) for character in text)
    return " ".join(text.split())


def read_number(text: str) -> Amount | None:
    """Parse a number such as 1000.5, 1e3, 1,000 or 1_000. Commas are thousands separators, so 1,5 is invalid.

    The text is not normalized first. Record filters use this function to tell numbers from strings, and normalizing could make a string
    look like a number.
    """
    text = text.replace("−", "-")
    if _GROUPED.fullmatch(text):
        text = re.sub("[,_]", "", text)
    if len(text) > _LENGTH_MAX or not NUMBER.fullmatch(text):
        return None
    return int(text) if text.lstrip("-+").isdigit() else Decimal(text)


def read_size(text: str, *, kilo: int = 1000) -> Amount | None:
    """Parse a byte size or a count, such as 1500, 1.5k, 10 MB or 1 GiB.

    :param kilo: the factor between consecutive units (k, M, G, T). The binary units (Ki, Mi, Gi, Ti) always use 1024.
    """
    if is_integer(text):
        return parse_integer(text)
    text = normalized(text)
    digits = text.rstrip(ascii_lowercase)
    number = read_number(digits.rstrip())
    if number is None or digits == text:
        return number
    unit = _SIZE_UNIT.fullmatch(text.removeprefix(digits))
    if unit is None or not -_SIZE_MAX < number < _SIZE_MAX:
        return None
    factor: int = (1024 if unit["binary"] else kilo) ** _POWERS[unit["prefix"]]
    return number * factor


def read_duration(text: str) -> Amount | None:
    """Convert a duration such as "2h", "1 h 30 min", "1.5 days" or "2시간" to milliseconds. It must have a unit and no sign."""
    text = normalized(text)
    if not text or _DURATION_PART.sub("", text):
        return None
    total_ms: Amount = 0
    for digits, unit in _DURATION_PART.findall(text):
        number = read_number(digits)
        if number is None or unit not in _UNITS_MS:
            return None
        total_ms += number * _UNITS_MS[unit]
    return total_ms


def read_milliseconds(text: str) -> Amount | None:
    """Read a duration or a plain number of milliseconds. Either may be negative."""
    text = normalized(text)
    duration_ms = read_duration(text.removeprefix("-"))
    if duration_ms is None:
        return read_number(text)
    return -duration_ms if text.startswith("-") else duration_ms


def is_integer(text: str) -> bool:
    """Whether :func:`parse_integer` accepts the text."""
    return _INTEGER.fullmatch(normalized(text)) is not None


def parse_integer(text: str) -> int:
    """Parse an integer, which may contain thousands separators."""
    if not is_integer(text):
        raise ValueError(translatable("“{text}” is not a whole number.").format(text=text.strip()))
    return int(re.sub(r"[ ,_']", "", normalized(text)))


def parse_size(text: str) -> int:
    """Parse a size and return a whole number of bytes. A negative size must be a plain integer, such as the -1 that Kafka uses for no
    limit.
    """
    if is_integer(text):
        return parse_integer(text)
    size = read_size(text)
    # A decimal number without a unit, such as "1.5" or "1.000", is ambiguous. Interpreting it as one byte would be dangerous, because
    # retention.bytes=1 causes records to be deleted.
    is_ambiguous = isinstance(read_number(normalized(text)), Decimal)
    if size is None or is_ambiguous or not 0 <= size < _SIZE_MAX:
        raise ValueError(
            translatable("“{text}” is not a valid size. Use a value such as 500 kB, 10 MB or 1 GiB.").format(text=text.strip())
        )
    return int(size)
