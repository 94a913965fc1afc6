"""Provides lessons with information about requests, events and findings (detected client problems)."""

from collections.abc import Callable
from dataclasses import fields
from fnmatch import fnmatchcase
from functools import lru_cache
from typing import Final

from kafkalab.analysis.findings.kinds import DIAGNOSES
from kafkalab.analysis.requests.query import RequestFilter, parse_filter
from kafkalab.analysis.telemetry.findings import FindingsKey
from kafkalab.analysis.wording import WORDINGS
from kafkalab.engine.telemetry.events import Event
from kafkalab.learn.lessons.errors import unknown_word
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities.table import Value, quantity

_EVENTS: Final = {kind.__name__: kind for kind in WORDINGS}
_FINDINGS: Final = tuple(diagnosis.kind for diagnosis in DIAGNOSES)


@lru_cache
def _filter(*terms: str) -> RequestFilter:
    return parse_filter(" ".join(terms))


@quantity("requests", "FILTER…", check=_filter)
def requests(facts: Facts, *terms: str) -> Value:
    """The number of client requests that match a filter. The filter syntax is the same as on the Requests page."""
    wanted = _filter(*terms)
    if "is:waiting" in terms:
        return len(wanted.select(facts.waiting_rows))
    return facts.observer.rows.count(terms, lambda row: wanted.select((row,)), facts.rows_end)


@lru_cache
def _event_test(name: str, *pairs: str) -> Callable[[Event], bool]:
    if name not in _EVENTS:
        raise unknown_word(name, _EVENTS)
    kind = _EVENTS[name]
    patterns = {key: pattern.lower() for key, _, pattern in (pair.partition("=") for pair in pairs)}
    known = [field.name for field in fields(kind)]
    for key in patterns:
        if key not in known:
            raise unknown_word(key, known)
    return lambda event: (
        type(event) is kind and all(fnmatchcase(str(getattr(event, key)).lower(), pattern) for key, pattern in patterns.items())
    )


@quantity("events", "KIND [FIELD=VALUE…]", check=_event_test)
def events(facts: Facts, *words: str) -> Value:
    """The number of events of the given kind whose fields match the given values. ``*`` is a wildcard."""
    return facts.observer.events.count(words, _event_test(*words), facts.events_end)


def _check_event(name: str, field: str, *pairs: str) -> None:
    _event_test(name, f"{field}=*", *pairs)


@quantity("event", "KIND FIELD [FIELD=VALUE…]", check=_check_event)
def event(facts: Facts, name: str, field: str, *pairs: str) -> Value:
    """The value of a field in the latest event that matches the given kind and field values."""
    _check_event(name, field, *pairs)
    value = next((getattr(match, field) for match in filter(_event_test(name, *pairs), reversed(facts.events))), None)
    return value if value is None or type(value) in (int, float) else tuple(map(str, value)) if isinstance(value, tuple) else str(value)


def _check_finding(kind: str | None = None) -> None:
    if kind is not None and kind not in _FINDINGS:
        raise unknown_word(kind, _FINDINGS)


@quantity("findings", "[KIND]", check=_check_finding)
def findings(facts: Facts, kind: str | None = None) -> Value:
    """The number of unresolved findings."""
    level = facts.view.get(FindingsKey())
    return sum(not finding.is_resolved and kind in (None, finding.kind) for finding in level.findings) if level is not None else 0
