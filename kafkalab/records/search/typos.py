"""Finds the typos that show in a filter's text, and would make it match the wrong records without an error."""

import re
from collections.abc import Iterator
from difflib import get_close_matches
from typing import Final, NamedTuple

from kafkalab.common.texts import translatable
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


class Typo(NamedTuple):
    """A suspected mistake in a valid filter."""

    error: FilterError
    is_text_search: bool
    """Whether the filter was taken as text. A record that contains the text refutes the suspicion."""
    is_likely: bool
    """Whether the filter reads as a comparison in any topic, as ``total < 0`` does and ``level=error`` does not."""
    proof: str = ""
    """A filter that confirms the mistake if it matches a record. Empty if no record could confirm it."""


def find_typo(text: str) -> Typo | None:
    """Return what may be wrong with a filter, such as an unknown field or the syntax of another query language.

    :raises FilterError: if the filter is invalid.
    """
    text = text.strip()
    try:
        node = parse(text)
    except FilterError:
        # An unknown field next to a known one is a syntax error, for which a suggestion is more helpful.
        for condition in _unknown_conditions(text[:LENGTH_MAX]):
            raise _unknown_field(condition["field"], text) from None
        raise
    if node == Comparison("", ":", text):
        return _typo_in_text(text)
    for comparison in comparisons(node):
        if argument := _unknown_argument(comparison.field):
            proof = f"{_suggestion(argument)} != null"
            return Typo(_unknown_field(comparison.field, text), is_text_search=False, is_likely=True, proof=proof)
    return None


def _typo_in_text(text: str) -> Typo | None:
    conditions = list(_unknown_conditions(text))
    if conditions:
        condition = next((condition for condition in conditions if condition["spaced"]), conditions[0])
        is_likely = bool(condition["spaced"])
        suggestion = _suggestion(condition["field"])
        # That the field exists proves nothing if every record has it, or if the text could be part of a log line or a URL.
        proof = f"{suggestion} != null" if is_likely and suggestion not in FIELDS else _corrected(text, conditions)
        return Typo(_unknown_field(condition["field"], text), is_text_search=True, is_likely=is_likely, proof=proof)
    if _QUERY_SYNTAX.search(_URL.sub("", text)):
        message = translatable(
            "The filter was taken as text, which no record contains. Write conditions like value.status = PAID and value.items[*].sku ~ "
            '"^A". To search for text, put it in quotes: {text}'
        )
        return Typo(FilterError(message.format(text=quote(text))), is_text_search=True, is_likely=False)
    return None


def _corrected(text: str, conditions: list[re.Match[str]]) -> str:
    for condition in reversed(conditions):
        text = text[: condition.start("field")] + _suggestion(condition["field"]) + text[condition.end("field") :]
    return text


def mentions_field(text: str) -> bool:
    """Whether a word in the text is one of the fields that every record has, or resembles one."""
    return any(map(_nearest_root, re.findall(r"\w+", text)))


def _unknown_conditions(text: str) -> Iterator[re.Match[str]]:
    for condition in _CONDITION.finditer(text):
        field = condition["field"]
        if not field or (_root_of(field) in FIELDS or ("(" in field and not _unknown_argument(field))):
            continue
        # Colons are common in text, as in user:42, so they count only after a path that is almost valid.
        if not condition["colon"] or ("." in field and _nearest_root(field)):
            yield condition


def _unknown_argument(field: str) -> str:
    """Return a function's first argument if it is an unknown field, or else an empty string."""
    argument = _FIRST_ARGUMENT.match(field)
    if argument is None or field[argument.end() :].startswith("(") or _root_of(argument[1]) in FIELDS:
        return ""
    return argument[1]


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
