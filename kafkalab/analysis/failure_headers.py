"""Tells from the words in a header's name what it says about a failure.

Applications that write their own dead letters share a small vocabulary, but not its spelling: ``x-original-topic``, ``dlq.originalTopic``
and ``TOPIC_ORIGIN`` all mean the same.
"""

import re
from collections.abc import Collection, Iterable
from functools import lru_cache
from typing import Final, Literal, NamedTuple

Field = Literal["topic", "partition", "offset", "timestamp", "group", "exception", "message", "detail"]

OFFSET_MARKS: Final = frozenset({"offset", "Offset", "OFFSET"})
"""The name of every header that gives the offset of a failed record contains one of these texts."""
NAME_LENGTH_MAX: Final = 80

_NAME: Final = re.compile(r"[A-Za-z0-9_.-]+")
_WORD: Final = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z0-9]+")
_DEAD: Final = frozenset({"dlq", "dlt", "dead", "deadletter", "poison", "poisoned", "quarantine", "quarantined"})
_ERROR: Final = frozenset({"error", "err", "exception", "throwable", "failure", "failed", "fail"})
_RETRY: Final = frozenset({"retry", "retries", "attempt"})
_ORIGINAL: Final = frozenset({"original", "origin", "orig"})
_SOURCE: Final = frozenset({"source", "src", "from", "previous"})
_POSITIONS: Final[dict[str, Field]] = {"topic": "topic", "partition": "partition", "offset": "offset", "group": "group"}
_TIMES: Final = frozenset({"timestamp", "ts", "time", "at"})
_CLASSES: Final = ("fqcn", "class", "classname", "type", "name", "kind", "category")
_MESSAGES: Final = ("message", "msg", *sorted(_ERROR - {"failed", "fail"}), "reason", "cause", "description", "detail")
"""The last words of the headers that hold an error's text, most specific first. ``_CLASSES`` is ordered in the same way."""
_DETAILS: Final = frozenset({"count", "number", "code", "stack", "trace", "stacktrace", "traceback", "stage", "service", "after", "delay"})
_FILLERS: Final = frozenset({"x", "kafka", "first", "last", "next", "total", "delivery", "processing"})
_VOCABULARY: Final = _ERROR | _RETRY | _TIMES | _DETAILS | _FILLERS
_SINGULARS: Final = {word + "s": word for word in (*_MESSAGES, "attempt", "letter")}
_STACK: Final = frozenset({"stack", "stacktrace", "traceback"})
_EXPLICIT: Final = frozenset({"dlq", "dlt", "deadletter", "letter", "exception", "throwable"}) | _RETRY | _STACK
"""Words that are about processing a record. An "error" or a "reason" can also be part of the application's data."""


class Role(NamedTuple):
    """What a header holds."""

    field: Field
    rank: int = 0
    """The lowest rank wins among headers of one field. The topic, partition, offset and timestamp of one record have the same rank."""


ORIGINAL_RANK, SOURCE_RANK, UNQUALIFIED_RANK = range(3)


def role_of(name: str) -> Role | None:
    """Return what a header would say about a failure, or None if it is not about one."""
    return _role_of(name) if len(name) <= NAME_LENGTH_MAX else None


def certain_headers(names: Iterable[str], used: Collection[str]) -> frozenset[str]:
    """Select the headers that certainly describe a failure.

    :param names: headers that have a role.
    :param used: those from which the error and the origin were read.
    """
    prefixes = {_prefix(name) for name in used} - {()}
    return frozenset(name for name in names if name in used or _prefix(name) in prefixes or not _EXPLICIT.isdisjoint(_split(name)))


@lru_cache(maxsize=4096)
def _role_of(name: str) -> Role | None:
    words = _words(name)
    if not words:
        return None
    if (role := _position_role(words) or _error_role(words)) is not None:
        return role
    is_about_failure = not (_ERROR | _RETRY | _STACK).isdisjoint(words) and _VOCABULARY.issuperset(words)
    return Role("detail") if is_about_failure or not _DEAD.isdisjoint(words) else None


@lru_cache(maxsize=4096)
def _split(name: str) -> tuple[str, ...]:
    """Split a name into lowercase words in the singular."""
    words = map(str.lower, _WORD.findall(name)) if _NAME.fullmatch(name) else ()
    return tuple(_SINGULARS.get(word, word) for word in words)


def _prefix(name: str) -> tuple[str, ...]:
    """Return a name's words up to the first meaningful one, such as ``x-error`` in ``x-error-code``. A single word has no prefix."""
    words = _split(name)
    count = next((count for count, word in enumerate(words, 1) if word not in _FILLERS), 0)
    return words[:count] if len(words) > 1 else ()


def _words(name: str) -> list[str]:
    """Return the words of a name, ordered so that the last one says what the header holds."""
    words = list(_split(name))
    # In "topic-source" the last word is a qualifier, but in "error-source" it is not.
    is_position = not {*_POSITIONS, "timestamp"}.isdisjoint(words)
    if words and words[-1] in (_DEAD | _ORIGINAL | _SOURCE if is_position else _DEAD):
        words.insert(0, words.pop())
    if len(words) > 1 and words[-1] in ("name", "id", "ms") and (words[-2] in _POSITIONS or words[-2] in ("class", "timestamp")):
        words.pop()
    return words


def _position_role(words: list[str]) -> Role | None:
    *qualifiers, last = words
    field = "timestamp" if last in ("timestamp", "ts") else _POSITIONS.get(last)
    if field is None:
        return None
    if not _ORIGINAL.isdisjoint(qualifiers):
        return Role(field, ORIGINAL_RANK)
    if not _SOURCE.isdisjoint(qualifiers):
        return Role(field, SOURCE_RANK)
    # An unqualified timestamp is the time of the failure, and an "error-topic" is where to report one.
    is_failed = not (_DEAD | {"failed"}).isdisjoint(qualifiers) or (field == "group" and "consumer" in qualifiers)
    return Role(field, UNQUALIFIED_RANK) if is_failed and field != "timestamp" else None


def _error_role(words: list[str]) -> Role | None:
    *qualifiers, last = words
    if last in _CLASSES and not _ERROR.isdisjoint(qualifiers):
        return Role("exception", _CLASSES.index(last))
    # "dlq-original-message" is a copy of the record, but "original-error" is an error.
    is_qualified = not _ERROR.isdisjoint(words) or (not (_DEAD | _RETRY).isdisjoint(qualifiers) and _ORIGINAL.isdisjoint(qualifiers))
    if last in _MESSAGES and is_qualified:
        return Role("message", _MESSAGES.index(last))
    if last == "reason" and _FILLERS.issuperset(qualifiers):
        return Role("message", len(_MESSAGES))
    return None
