"""Reads and writes JSON while preserving the exact text of numbers such as 10.50, 1e400 and -0.

By default, Python's ``json`` module converts numbers to floats, which turns 99999999999999.99 into 99999999999999.98.
"""

import json
import re
from collections import Counter
from collections.abc import Iterator
from decimal import Decimal
from functools import cache
from itertools import chain, repeat
from typing import Any, Final, Self

from kafkalab.common.texts import translatable

DIGITS_MAX: Final = 4300
"""The maximum number of digits in a number. A limit is needed because the cost of arithmetic grows quadratically with the number of digits.
The value matches Python's own limit for integers.
"""

NEGATIVE_ZERO: Final = re.compile(r"-0(?![.\d])")
_REASONS: Final = (
    ("Expecting property name", translatable("expected a property name in double quotes")),
    ("Expecting ':'", translatable("expected a colon")),
    ("Expecting ','", translatable("expected a comma or a closing bracket")),
    ("Unterminated string", translatable("this string has no closing quote")),
    ("Invalid control", translatable("a line break or a tab inside quotes must be written as \\n or \\t")),
    ("Invalid \\", translatable("this backslash does not begin a valid escape; write \\\\ for a backslash")),
    ("Extra data", translatable("unexpected text after the JSON value")),
)


class Number(Decimal):
    """A JSON number that keeps its original text. Comparisons use the numeric value, and ``str`` returns the text.

    This class is used for -0 and for numbers with a fraction or an exponent. Other numbers are read as ``int``. An exponent can be huge, so
    check ``adjusted()`` before calling ``int(number)``.
    """

    __slots__ = ("_spelling",)
    _spelling: str

    def __new__(cls, spelling: str) -> Self:
        if len(spelling) > DIGITS_MAX:
            raise ValueError(len(spelling))
        number = super().__new__(cls, spelling)
        number._spelling = spelling
        return number

    def __str__(self) -> str:
        return self._spelling

    __repr__ = __str__

    def __reduce__(self) -> tuple[type[Self], tuple[str]]:
        return type(self), (self._spelling,)

    def __format__(self, specifier: str, /) -> str:  # type: ignore[override]
        return super().__format__(specifier) if specifier else self._spelling


class JsonError(ValueError):
    """Raised for invalid or unreadable JSON. ``reason`` is the error message without the position. Both the full message and ``reason`` are
    shown to the user.
    """

    def __init__(self, text: str, position: int, reason: str) -> None:
        self.position, self.reason = position, reason
        self.line, self.column = text.count("\n", 0, position) + 1, position - text.rfind("\n", 0, position)
        message = translatable("Invalid JSON at line {line}, column {column}: {reason}")
        super().__init__(message.format(line=self.line, column=self.column, reason=reason))


class _ConstantError(Exception):
    pass


def _reject_constant(name: str) -> None:
    raise _ConstantError(name)


class RepeatedNameError(Exception):
    """An object has two members of one name, which is the exception's argument."""


def _with_unique_names(members: list[tuple[str, Any]]) -> dict[str, Any]:
    found = dict(members)
    if len(found) < len(members):
        raise RepeatedNameError(Counter(name for name, _ in members).most_common(1)[0][0])
    return found


class _AllMembers(dict[str, Any]):
    """An object whose items include the members that a later one of the same name hides."""

    def __init__(self, members: list[tuple[str, Any]]) -> None:
        super().__init__(members)
        self._members = members

    def items(self) -> list[tuple[str, Any]]:  # type: ignore[override]
        return self._members

    def __len__(self) -> int:
        return len(self._members)


def _integer(spelling: str) -> int | Number:
    return Number(spelling) if spelling == "-0" else int(spelling)


@cache
def _decoder(has_negative_zero: bool, allow_nan: bool, allow_repeated_names: bool) -> json.JSONDecoder:
    # A custom integer parser makes JSON parsing several times slower, so it is used only if the text may contain -0.
    return json.JSONDecoder(
        parse_float=Number,
        parse_int=_integer if has_negative_zero else None,
        parse_constant=None if allow_nan else _reject_constant,
        object_pairs_hook=None if allow_repeated_names else _with_unique_names,
    )


_BLANKS: Final = re.compile(r"[ \t\n\r]*")


def read_json(text: str, *, allow_nan: bool = True, allow_repeated_names: bool = True) -> Any:
    """Parse JSON. NaN and Infinity are parsed as floats, because some serializers emit them even though they are not standard JSON.

    :raises JsonError: if the text cannot be parsed.
    :raises RepeatedNameError: if an object repeats a name, and that is not allowed. Otherwise, its last member counts.
    """
    data, end = _read(text, 0, _decoder(NEGATIVE_ZERO.search(text) is not None, allow_nan, allow_repeated_names))
    if end < len(text):
        raise JsonError(text, end, _reason("Extra data"))
    return data


def read_all_members(text: str) -> Any:
    """Parse valid JSON for display. Iterating over an object's items, or serializing it, gives every member of a repeated name."""
    return _read(text, 0, json.JSONDecoder(parse_float=Number, parse_int=_integer, object_pairs_hook=_AllMembers))[0]


def read_json_at(text: str, position: int, *, allow_nan: bool = True) -> tuple[Any, int]:
    """Parse the JSON value that starts at ``position``. Return the value and the position where parsing stopped. Surrounding whitespace is
    skipped.

    :raises JsonError: if the text cannot be parsed.
    """
    return _read(text, position, _decoder(True, allow_nan, True))


def _read(text: str, position: int, decoder: json.JSONDecoder) -> tuple[Any, int]:
    position = _skip_whitespace(text, position)
    try:
        data, end = decoder.raw_decode(text, position)
    except json.JSONDecodeError as error:
        raise JsonError(text, error.pos, _reason(error.msg)) from None
    except _ConstantError as error:
        reason = translatable("JSON does not support {name}. Put it in quotes, or use null.").format(name=error)
        raise JsonError(text, text.find(str(error), position), reason) from None
    except RecursionError:
        raise JsonError(text, position, translatable("the JSON is nested too deeply")) from None
    except ValueError, ArithmeticError:
        raise JsonError(text, position, translatable("a number has too many digits")) from None
    return data, _skip_whitespace(text, end)


def _skip_whitespace(text: str, position: int) -> int:
    blanks = _BLANKS.match(text, position)
    return blanks.end() if blanks else position


def _reason(pythons: str) -> str:
    return next((ours for start, ours in _REASONS if pythons.startswith(start)), translatable("expected a value"))


_SPACED: Final = json.JSONEncoder(ensure_ascii=False, check_circular=False).encode
_COMPACT: Final = json.JSONEncoder(ensure_ascii=False, check_circular=False, separators=(",", ":")).encode


def write_json(data: Any, *, compact: bool = False, indent: int | None = None) -> str:
    """Serialize data as ``{"a": 1, "b": 2}``. ``compact`` omits the spaces, and ``indent`` uses multiple lines.

    In addition to JSON types, the data may contain any finite ``Decimal``, and may be nested to any depth.
    """
    if indent is None:
        try:
            return (_COMPACT if compact else _SPACED)(data)
        except TypeError, RecursionError:
            pass  # The C encoder is faster, but does not support Decimal.
    return "".join(json_pieces(data, compact=compact, indent=indent))


def json_beginning(data: Any, length_max: int, *, indent: int | None = None) -> str:
    """The JSON text, truncated to ``length_max`` characters. The remainder is never serialized."""
    text = ""
    for piece in json_pieces(data, indent=indent):
        text += piece
        if len(text) >= length_max:
            break
    return text[:length_max]


def json_pieces(data: Any, *, compact: bool = False, indent: int | None = None) -> Iterator[str]:
    """Yield the text fragments that :func:`write_json` joins."""
    comma, colon = "," if compact or indent is not None else ", ", ":" if compact else ": "

    def new_line(depth: int) -> str:
        return "" if indent is None else "\n" + " " * (indent * depth)

    # A stack with one entry for each object or array that is being written. An entry has two parts: an iterator over the remaining (prefix
    # text, member) pairs, and the text that closes the object or array.
    unfinished: list[tuple[Iterator[tuple[str, Any]], str]] = [(iter([("", data)]), "")]
    while unfinished:
        for before, member in unfinished[-1][0]:
            if not member or not isinstance(member, dict | list | tuple):
                yield before + (str(member) if isinstance(member, Decimal) else _SPACED(member))
                continue
            inside, outside = new_line(len(unfinished)), new_line(len(unfinished) - 1)
            leads = chain([inside], repeat(comma + inside))
            if isinstance(member, dict):
                named = ((lead + _SPACED(str(name)) + colon, value) for lead, (name, value) in zip(leads, member.items(), strict=False))
                unfinished.append((named, outside + "}"))
            else:
                unfinished.append((zip(leads, member, strict=False), outside + "]"))
            yield before + ("{" if isinstance(member, dict) else "[")
            break
        else:
            yield unfinished.pop()[1]
