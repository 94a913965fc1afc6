"""Finds the typos that show in a filter's text, and would make it match the wrong records without an error.

The app's search box does not use these checks, because the user sees its results. A test that asserts on an empty result does not.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from difflib import get_close_matches
from typing import Final

from kafkalab.engine.common.texts import translatable
from kafkalab.records.search.syntax import FIELDS, LENGTH_MAX, QUOTED, Comparison, FilterError, comparisons, parse, quote

_ROOT_SIMILARITY_MIN: Final = 0.8
_STRINGS: Final = rf"{QUOTED}|'[^']*'|`[^`]*`"
_CONDITION: Final = re.compile(
    rf"""
    (?:^|\b(?i:and|or|not)(?=[\s(])|&&|\|\|) (?:[\s(!]|(?i:not)\s)*+
    (?P<field> [a-z_]+\([^()]*\) | [\w$@.](?:[\w$@.*-]|\[[^\]]*\])*+(?<!-) | {QUOTED} )
    (?: (?P<spaced>\s+(?:[=!]=?|[<>]=?|[=!]?~)\s) | \s*(?:[=!]=|[<>]=?|[=!]?~|=) | \s+contains\s | (?P<colon>:) )
    \s*(?=[^\s=])
    | {_STRINGS}
    """,
    re.VERBOSE,
)
_QUERY_SYNTAX: Final = re.compile(
    r"""
    [<>~"`()\[\]{}] | =(?!=*(?:\s|$)) | \s= | &&|\|\| | (?<!\w)'   # Base64 padding and apostrophes do not count.
    | (?<!\S)!?(?:(?i:key|value|header)s?|[$@])\.[^\s@]+(?!\S)
    | \s(?:contains|AND|OR|NOT|IS|IN|I?LIKE|BETWEEN|FROM|WHERE)\s
    """,
    re.VERBOSE,
)
_URL: Final = re.compile(r"\b[a-z][a-z0-9+.-]*://\S+")
_FIRST_ARGUMENT: Final = re.compile(r"(?:[a-z_]+\(\s*)+([\w$@.]+)")


def check_filter(text: str) -> FilterError | None:
    """Reject a comparison with an unknown field.

    Text such as ``level=error`` or ``coupon IS NULL`` can be either a query or a text search. For such text, an error is returned instead.
    Raise it if no record contains the text, unless there is no field that it could mean.

    :raises FilterError: if a field is unknown, or the filter is invalid.
    """
    text = text.strip()
    try:
        node = parse(text)
    except FilterError:
        # An unknown field next to a known one is a syntax error, for which a suggestion is more helpful.
        for condition in _unknown_conditions(text[:LENGTH_MAX]):
            raise _unknown_field(condition["field"], text) from None
        raise
    if node != Comparison("", ":", text):
        for comparison in comparisons(node):
            if _has_unknown_argument(comparison.field):
                raise _unknown_field(comparison.field, text)
        return None
    doubt = None
    for condition in _unknown_conditions(text):
        if condition["spaced"]:
            raise _unknown_field(condition["field"], text)
        doubt = doubt or _unknown_field(condition["field"], text)
    if doubt is None and _QUERY_SYNTAX.search(_URL.sub("", text)):
        message = translatable(
            "The filter was taken as text, which no record contains. Write conditions like value.status = PAID and value.items[*].sku ~ "
            '"^A". To search for text, put it in quotes: {text}'
        )
        return FilterError(message.format(text=quote(text)))
    return doubt


def mentions_field(text: str) -> bool:
    """Whether a word in the text is one of the fields that every record has, or resembles one."""
    return any(map(_nearest_root, re.findall(r"\w+", text)))


def _unknown_conditions(text: str) -> Iterator[re.Match[str]]:
    for condition in _CONDITION.finditer(text):
        field = condition["field"]
        if not field or (_root_of(field) in FIELDS or ("(" in field and not _has_unknown_argument(field))):
            continue
        # Colons are common in text, as in user:42, so they count only after a path that is almost valid.
        if not condition["colon"] or ("." in field and _nearest_root(field)):
            yield condition


def _has_unknown_argument(field: str) -> bool:
    argument = _FIRST_ARGUMENT.match(field)
    return argument is not None and "(" not in field[argument.end() :][:1] and _root_of(argument[1]) not in FIELDS


def _root_of(field: str) -> str:
    return re.split(r"[.\[]", field, maxsplit=1)[0]


def _nearest_root(field: str) -> str:
    return next(iter(get_close_matches(_root_of(field).lower(), FIELDS, 1, _ROOT_SIMILARITY_MIN)), "")


def _suggestion(field: str) -> str:
    if argument := _FIRST_ARGUMENT.match(field):
        return field[: argument.start(1)] + _suggestion(argument[1]) + field[argument.end(1) :]
    if root := _nearest_root(field):
        return root + field.removeprefix(_root_of(field))
    return f"value.{field.lstrip('$@.')}"


def _unknown_field(field: str, text: str) -> FilterError:
    if re.fullmatch(r"[\d.]+", field):
        message = translatable("A comparison must start with a field, not with “{name}”. To search for text, put it in quotes: {text}")
    else:
        message = translatable("Unknown field “{name}”. Did you mean {nearest}? To search for text, put it in quotes: {text}")
    return FilterError(message.format(name=field, nearest=_suggestion(field), text=quote(text)))
