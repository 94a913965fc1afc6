"""Converts Avro logical types to and from readable, editable text without losing precision."""

import math
import re
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from fractions import Fraction
from typing import Any, Final

_START: Final = datetime(1970, 1, 1, tzinfo=UTC)
_UNITS: Final = {"millis": "milliseconds", "micros": "microseconds"}
_BASE_TYPES: Final = {
    "decimal": ("bytes", "fixed"),
    "date": ("int",),
    "time-millis": ("int",),
    **dict.fromkeys(("time-micros", "timestamp-millis", "timestamp-micros", "local-timestamp-millis", "local-timestamp-micros"), ("long",)),
}
DECIMAL_DIGITS_MAX: Final = 1000
_BELOW_MICROSECONDS: Final = re.compile(r"[.,]\d{6}0*[1-9]")


def logical_type(schema: dict[str, Any]) -> str:
    """Return the schema's logical type. Return an empty string if the logical type is unknown, invalid or applied to the wrong underlying
    type. The Avro specification requires readers to ignore such logical types.
    """
    name = str(schema.get("logicalType"))
    return name if schema["type"] in _BASE_TYPES.get(name, ()) and (name != "decimal" or _is_valid_decimal(schema)) else ""


def _is_valid_decimal(schema: dict[str, Any]) -> bool:
    room = math.floor(math.log10(2) * (8 * schema["size"] - 1)) if schema["type"] == "fixed" else 2**31
    precision, scale = schema.get("precision", room), schema.get("scale", 0)
    return type(precision) is int and type(scale) is int and 0 < precision <= room and 0 <= scale <= min(precision, DECIMAL_DIGITS_MAX)


def shown_time(logical: str, stored: int) -> int | str:
    """Format a stored date or time. Out-of-range values are returned as numbers."""
    what, _, unit = logical.rpartition("-")
    try:
        moment = _START + timedelta(**{_UNITS.get(unit, "days"): stored})
    except OverflowError:
        return stored
    if unit == "date":
        return moment.date().isoformat()
    if what == "time":
        return moment.time().isoformat(_UNITS[unit]) if moment.date() == _START.date() else stored
    return moment.isoformat(timespec=_UNITS[unit]).replace("+00:00", "Z" if what == "timestamp" else "")


def stored_time(logical: str, text: str) -> int:
    """Parse a date or time string into the number that Avro stores. A timestamp without a time zone is treated as UTC.

    :raises ValueError, OverflowError: if the text is invalid for the type, or storing it would lose precision or the time zone.
    """
    what, _, unit = logical.rpartition("-")
    if unit == "date":
        return (date.fromisoformat(text) - _START.date()).days
    moment = datetime.combine(_START, time.fromisoformat(text)) if what == "time" else datetime.fromisoformat(text)
    if what != "timestamp" and moment.utcoffset():
        raise ValueError(text)
    if moment.tzinfo is None:
        moment = moment.replace(tzinfo=UTC)
    stored, rest = divmod(moment - _START, timedelta(**{_UNITS[unit]: 1}))
    if rest or _BELOW_MICROSECONDS.search(text):
        raise ValueError(text)
    return stored


def stored_native(schema: dict[str, Any], native: date | time) -> int:
    """Convert a Python date or time to the number that Avro stores. As in Avro's libraries, it is truncated to the type's unit.

    :raises ValueError, OverflowError: if the type holds another kind of value.
    """
    name = str(schema.get("logicalType"))
    if name in ("timestamp-nanos", "local-timestamp-nanos") and schema["type"] == "long":
        return 1000 * stored_native({**schema, "logicalType": name.replace("nanos", "micros")}, native)
    logical = logical_type(schema)
    if not logical or ("timestamp" in logical) != isinstance(native, datetime):
        raise ValueError(native)
    if isinstance(native, datetime | time):
        return stored_time(logical, native.isoformat(timespec=_UNITS.get(logical.rpartition("-")[2], "auto")))
    return stored_time(logical, native.isoformat())


def shown_decimal(schema: dict[str, Any], stored: bytes) -> str:
    """Format a stored decimal. Returns an empty string if it has more than a thousand digits."""
    unscaled = int.from_bytes(stored, signed=True)
    if unscaled.bit_length() > DECIMAL_DIGITS_MAX * math.log2(10) + 1:
        return ""
    return format(Decimal(f"{unscaled}e-{schema.get('scale', 0)}"), "f")


def stored_decimal(schema: dict[str, Any], text: str) -> bytes:
    """Encode a decimal.

    :raises ValueError, ArithmeticError: if the text is not a valid decimal, or if the value cannot be stored without rounding.
    """
    number = Decimal(text)
    if len(text) > 3 * DECIMAL_DIGITS_MAX or abs(number.adjusted()) > DECIMAL_DIGITS_MAX:
        raise ValueError(text)
    scaled = Fraction(number) * 10 ** schema.get("scale", 0)
    if scaled.denominator != 1 or abs(scaled) >= 10 ** min(schema.get("precision", DECIMAL_DIGITS_MAX), DECIMAL_DIGITS_MAX + 1):
        raise ValueError(text)
    unscaled = int(scaled)
    size = schema["size"] if schema["type"] == "fixed" else max(unscaled, ~unscaled).bit_length() // 8 + 1
    if size > DECIMAL_DIGITS_MAX:
        raise ValueError(size)
    return unscaled.to_bytes(size, signed=True)
