"""Converts unquoted YAML values to the text that a container receives.

Compose reads them as numbers, booleans or dates if it can, and formats them again in Go's way. The password ``0123`` becomes ``83``.
"""

import math
import re
from contextlib import suppress
from datetime import date
from decimal import Decimal
from typing import Final

_INTEGER: Final = re.compile(r"[-+]?(?:(?P<octal>0[0-7]+)|0[xX][0-9a-fA-F]+|0[oO][0-7]+|0[bB][01]+|[1-9][0-9]{0,19})")
_FLOAT: Final = re.compile(r"[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?")
_DATE: Final = re.compile(r"([0-9]{4})-([0-9]{1,2})-([0-9]{1,2})")
_INTEGERS: Final = range(-(2**63), 2**64)
_EXPONENTS_WRITTEN_OUT: Final = range(-4, 6)


class Unquoted(str):
    """A YAML scalar without quotes or a tag."""

    __slots__ = ()


def variable_text(scalar: Unquoted) -> str:
    """Return the value of an environment variable that is defined as ``NAME: scalar``."""
    if scalar in ("True", "TRUE", "False", "FALSE"):
        return scalar.lower()
    if day := _DATE.fullmatch(scalar):
        with suppress(ValueError):
            return f"{date(*map(int, day.groups()))} 00:00:00 +0000 UTC"
    digits = scalar if scalar.startswith(("_", ".")) else scalar.replace("_", "")
    if (integer := _INTEGER.fullmatch(digits)) and (number := int(digits, 8 if integer["octal"] else 0)) in _INTEGERS:
        return str(number)
    if _FLOAT.fullmatch(digits) and math.isfinite(float(digits)):
        return _float_text(float(digits))
    return str(scalar)


def _float_text(number: float) -> str:
    shortest = Decimal(repr(number)).normalize()
    if shortest.adjusted() in _EXPONENTS_WRITTEN_OUT:
        return f"{shortest:f}"
    mantissa, _, exponent = f"{shortest:e}".partition("e")
    return f"{mantissa}e{int(exponent):+03}"
