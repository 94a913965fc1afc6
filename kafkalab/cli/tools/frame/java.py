"""Emulates the Java behavior that is visible in the input and output of Kafka's tools."""

import re
import struct
from collections.abc import Callable, Iterable
from functools import lru_cache
from typing import Any

from kafkalab.cli.tools.frame.errors import ILLEGAL_ARGUMENT, ToolError


def parse_int(text: str, bits: int = 32) -> int:
    """Parse like ``Integer.parseInt`` and related methods, which accept neither spaces nor underscores."""
    limit = 1 << bits - 1
    if re.fullmatch(r"[+-]?\d{1,30}", text) and -limit <= int(text) < limit:
        return int(text)
    hint = f"A whole number up to {limit - 1} is expected, in digits only."
    raise ToolError(f'For input string: "{text}"', hint=hint, exception="java.lang.NumberFormatException")


def split(text: str, separator: str = ",") -> list[str]:
    """Split on a regular expression like Java's ``String.split``, which drops trailing empty strings."""
    parts = re.split(separator, text)
    while text and parts and not parts[-1]:
        parts.pop()
    return parts


def show(value: object) -> str:
    """Format a value like Java's ``String.valueOf``, for example ``null``, ``true``, ``1.0E7`` or ``[1, 2]``."""
    if value is None:
        return "null"
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, float):
        return _format_double(value)
    if isinstance(value, list):
        return f"[{', '.join(map(show, value))}]"
    return str(value)


def _format_double(value: float) -> str:
    if value == 0 or 1e-3 <= abs(value) < 1e7:
        return repr(value)
    from decimal import Decimal

    digits, _, exponent = f"{Decimal(repr(value)).normalize():E}".partition("E")
    return f"{digits}{'' if '.' in digits else '.0'}E{int(exponent)}" if exponent else digits


@lru_cache(maxsize=1024)
def string_hash(text: str) -> int:
    """Compute Java's ``String.hashCode`` as an unsigned integer."""
    code = 0
    for (unit,) in struct.iter_unpack(">H", text.encode("utf-16-be", "surrogatepass")):
        code = (31 * code + unit) & 0xFFFFFFFF
    return code


def hash_order[T](keys: Iterable[T], hash_code: Callable[[Any], int] = string_hash, *, capacity: int = 16) -> list[T]:
    """Sort keys into the order in which a Java ``HashMap`` with the given initial capacity would iterate over them. Kafka's tools print
    many lists in that order.
    """
    unique = dict.fromkeys(keys)
    buckets = 1
    while buckets < capacity or len(unique) > buckets * 3 // 4:
        buckets *= 2

    def bucket(key: T) -> int:
        code = hash_code(key) & 0xFFFFFFFF
        return (code ^ code >> 16) % buckets

    return sorted(unique, key=bucket)


def topic_pattern(text: str) -> Callable[[str], object]:
    """Compile a Kafka topic filter: a Java regular expression that must match the whole name. Commas separate alternatives."""
    cleaned = text.strip().replace(",", "|").replace(" ", "").strip("\"'")
    expression = re.sub(r"\\Q(.*?)(?:\\E|$)", lambda quoted: re.escape(quoted[1]), cleaned)
    if re.fullmatch(r"(?:[\w|-]|\.\*?)*", expression):
        return re.compile(expression).fullmatch
    # The regex package is slower to import than re, but supports Java's \p{Alpha}, (?<name>) and [a-z&&[^x]].
    import regex

    try:
        return regex.compile(expression, regex.VERSION1).fullmatch
    except regex.error as e:
        raise ToolError(f"{cleaned} is an invalid regex.", hint=f"This is a regular expression, where .* is any text: {e}.") from e


def parse_principal(text: str) -> tuple[str, str]:
    """Split a principal such as ``User:alice`` into its type and name."""
    kind, colon, name = text.strip().partition(":")
    if not colon:
        message = f"expected a string in format principalType:principalName but got {kind}"
        raise ToolError(message, hint=f"Write User:{kind}.", exception=ILLEGAL_ARGUMENT)
    return kind, name
