"""Avro's logical types as text that people can read and edit, without loss of precision."""

from __future__ import annotations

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
_DIGITS_MAX: Final = 1000


def logical_type(schema: dict[str, Any]) -> str:
    """Empty for an unknown or misplaced one, which the specification tells readers to ignore."""
    name = str(schema.get("logicalType"))
    return name if schema["type"] in _BASE_TYPES.get(name, ()) else ""


def to_text(schema: dict[str, Any], stored: Any) -> Any:
    """A time outside the calendar or the day stays a number."""
    what, _, unit = schema["logicalType"].rpartition("-")
    if unit == "decimal":
        return format(Decimal(f"{int.from_bytes(stored, signed=True)}e-{schema.get('scale', 0)}"), "f")
    try:
        moment = _START + timedelta(**{_UNITS.get(unit, "days"): stored})
    except OverflowError:
        return stored
    if unit == "date":
        return moment.date().isoformat()
    if what == "time":
        return moment.time().isoformat(_UNITS[unit]) if moment.date() == _START.date() else stored
    return moment.isoformat(timespec=_UNITS[unit]).replace("+00:00", "Z" if what == "timestamp" else "")


def from_text(schema: dict[str, Any], text: str) -> int | bytes:
    """A timestamp without a zone is in UTC.

    :raises ValueError, ArithmeticError: when the text is not of the type, or a decimal would be rounded.
    """
    what, _, unit = schema["logicalType"].rpartition("-")
    if unit == "decimal":
        return _decimal_bytes(schema, Decimal(text))
    if unit == "date":
        return (date.fromisoformat(text) - _START.date()).days
    moment = datetime.combine(_START, time.fromisoformat(text)) if what == "time" else datetime.fromisoformat(text)
    if what != "timestamp" or moment.tzinfo is None:
        moment = moment.replace(tzinfo=UTC)
    return (moment - _START) // timedelta(**{_UNITS[unit]: 1})


def _decimal_bytes(schema: dict[str, Any], number: Decimal) -> bytes:
    if abs(number.adjusted()) > _DIGITS_MAX:
        raise ValueError(number)
    scaled = Fraction(number) * 10 ** schema.get("scale", 0)
    if scaled.denominator != 1 or abs(scaled) >= 10 ** schema.get("precision", _DIGITS_MAX):
        raise ValueError(number)
    unscaled = int(scaled)
    return unscaled.to_bytes(schema.get("size", max(unscaled, ~unscaled).bit_length() // 8 + 1), signed=True)
