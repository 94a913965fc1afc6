"""Finds the value to trace in a palette query such as "where is order 10212?"."""

import re
from typing import Final, NamedTuple

_QUESTION: Final = re.compile(
    r"(?P<verb>trace|track|follow|find|search(?: for)?|where(?:'s| is| are| did)?|what happened(?: to| with)?|why(?: did| was| is)?)"
    r"(?:\s+(?P<rest>.*))?",
    re.IGNORECASE | re.DOTALL,
)
_QUOTED: Final = re.compile(r"[\"“]([^\"”]+)[\"”]")


class AskedValue(NamedTuple):
    """What to trace for a query."""

    value: str
    """Empty if the query asks for a trace but has no value yet, as in "where is"."""
    is_asked: bool = False
    """Whether the query is worded as a request for a record."""
    subject: str = ""
    """The words after the question, which may name an item instead of a record."""


def is_id(word: str) -> bool:
    """Whether a word looks like an ID or an email address."""
    return re.fullmatch(r"\S*[\d@]\S*", word) is not None


def asked_value(query: str) -> AskedValue:
    """Return the value in a question about a record. Any other query is itself the value."""
    query = query.strip()
    if (question := _QUESTION.fullmatch(query)) is None:
        quoted = _QUOTED.fullmatch(query)
        return AskedValue(query) if quoted is None else AskedValue(quoted[1], True)
    verb, rest = question["verb"].casefold(), (question["rest"] or "").rstrip("?")
    if not rest:
        return AskedValue("", True) if verb.startswith(("where", "what")) else AskedValue(query)
    if quoted := _QUOTED.search(rest):
        return AskedValue(quoted[1], True)
    if len(ids := [word.strip("?!.,#") for word in rest.split() if is_id(word)]) == 1:
        return AskedValue(ids[0], True, rest)
    return AskedValue(rest, verb == "trace", rest)
