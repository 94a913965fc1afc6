"""Decides whether the record at the position that a dead letter names is the one that failed.

The position alone proves nothing: the topic may have been recreated, the log truncated, or the dead letter copied from another cluster.
Different bytes prove nothing either, because a consumer may serialize the record again, or wrap it.
"""

import base64
import hashlib
import json
import re
from collections.abc import Iterator
from decimal import Decimal, InvalidOperation
from typing import Any, Final, Literal, NamedTuple

from kafkalab.analysis.dead_letters import DeadLetter, Origin, dead_letter_of
from kafkalab.common.texts import joined, translatable
from kafkalab.records.record import ListedRecord
from kafkalab.records.tracing.values import is_correlation_header, trace_id_in

COMPARED_BYTES_MAX: Final = 32_768
"""A longer key, value or header is compared by its digest, so that a trace need not keep whole records."""
CLOCK_SKEW_MS: Final = 60_000
"""How far the clock of an original's producer may plausibly be ahead of the clock of the dead letter's producer."""
_ID_HEADER: Final = re.compile(r"(?:ce[-_])?id|.*(?:message|event)[-_.]?id", re.IGNORECASE)
_NOT_JSON: Final = object()
_WEAK: Final = 1
_STRONG: Final = 2

Verdict = Literal["original", "other", "uncertain"]
_Agreement = Literal["agrees", "differs", "unknown"]


class Evidence(NamedTuple):
    """The parts of a record that the check compares."""

    position: Origin
    timestamp_ms: int
    key: bytes | None
    value: bytes | None
    ids: dict[str, str]
    """The headers that identify a record or a request."""
    letter: DeadLetter | None

    @property
    def is_empty(self) -> bool:
        """Whether the record has only headers, like a share group's dead letter by default."""
        return self.key is None and self.value is None


class Match(NamedTuple):
    """The result of the check."""

    verdict: Verdict
    reason: str = ""
    """Why the record is not, or may not be, the original."""


class _Doubt(NamedTuple):
    weight: int
    text: str


def evidence_of(record: ListedRecord) -> Evidence:
    ids = {
        name: trace_id_in(_bounded(content).decode("latin-1"))
        for name, content in record.headers
        if content and (is_correlation_header(name) or _ID_HEADER.fullmatch(name))
    }
    return Evidence(
        Origin(record.topic, record.partition, record.offset),
        record.timestamp_ms,
        record.key and _bounded(record.key),
        record.value and _bounded(record.value),
        ids,
        dead_letter_of(record.topic, record.headers),
    )


def match_original(failed: Evidence, candidate: Evidence) -> Match:
    """Check whether ``candidate`` is the record from which the dead letter ``failed`` was made.

    It is if something confirms it and nothing speaks against it. It is not if nothing confirms it, and there is one strong doubt or two
    weak ones. Anything else is uncertain.
    """
    letter = failed.letter
    if letter is None or candidate.position not in (letter.origin, letter.source):
        return Match("other", translatable("The dead letter names another position."))
    stated_ms = letter.original_timestamp_ms if candidate.position == letter.origin else None
    doubts = list(_time_doubts(failed, candidate, stated_ms))
    if letter.framework and stated_ms not in (None, candidate.timestamp_ms):
        # A framework copies the timestamp exactly. Equal contents only show that the same data was written again.
        return Match("other", doubts[0].text)
    values = _compare_values(failed.value, candidate.value)
    doubts += _content_doubts(failed, candidate, values)
    has_same_id = any(candidate.ids.get(name) == text for name, text in failed.ids.items())
    has_same_time = candidate.timestamp_ms in (stated_ms, failed.timestamp_ms)
    is_confirmed = values == "agrees" or has_same_id or has_same_time
    if not doubts:
        # An empty dead letter, or one of a tombstone, has nothing else to compare.
        if is_confirmed or failed.is_empty or (failed.value is None and candidate.value is None):
            return Match("original")
        return Match("uncertain", translatable("The values differ, and no timestamp or ID connects the records."))
    is_refuted = not is_confirmed and sum(doubt.weight for doubt in doubts) >= _STRONG
    return Match("other" if is_refuted else "uncertain", joined([doubt.text for doubt in doubts], " "))


def _time_doubts(failed: Evidence, candidate: Evidence, stated_ms: int | None) -> Iterator[_Doubt]:
    """Kafka does not tell when a topic was created, so only the timestamps can show that it was recreated after the failure."""
    if stated_ms is not None:
        if stated_ms != candidate.timestamp_ms:
            yield _Doubt(_STRONG, translatable("The dead letter's headers give another timestamp."))
    elif (ahead_ms := candidate.timestamp_ms - failed.timestamp_ms) > 0:
        text = translatable("The record is newer than the dead letter, so its topic may have been recreated.")
        yield _Doubt(_STRONG if ahead_ms > CLOCK_SKEW_MS else _WEAK, text)


def _content_doubts(failed: Evidence, candidate: Evidence, values: _Agreement) -> Iterator[_Doubt]:
    # Many applications leave out the key of a dead letter, and some add one.
    if failed.key is not None and failed.key != candidate.key:
        if candidate.key is None and values != "agrees":
            yield _Doubt(_WEAK, translatable("The keys differ."))
        elif candidate.key is not None and _compare_json(_parsed(failed.key), _parsed(candidate.key)) != "agrees":
            yield _Doubt(_STRONG, translatable("The keys differ."))
    if values == "differs":
        yield _Doubt(_WEAK, translatable("The values contradict each other."))
    if values != "agrees" and any(candidate.ids.get(name, text) != text for name, text in failed.ids.items()):
        yield _Doubt(_WEAK, translatable("An ID in the headers differs."))


def _compare_values(copy: bytes | None, original: bytes | None) -> _Agreement:
    if copy is None or original is None:
        return "unknown"
    if copy == original:
        return "agrees"
    copied = _parsed(copy)
    data = _parsed(original)
    if isinstance(copied, dict) and original:
        wrapped = (original.decode(errors="replace"), base64.b64encode(original).decode())
        if any(member in wrapped or (isinstance(member, dict) and member == data) for member in copied.values()):
            return "agrees"
    return _compare_json(copied, data)


def _compare_json(copy: Any, original: Any) -> _Agreement:
    """A copy agrees if a consumer could have made it by dropping the fields that it does not know, and adding empty ones."""
    if copy is _NOT_JSON or original is _NOT_JSON:
        return "unknown"
    has_equal = False
    has_added = False
    pending = [(copy, original)]
    while pending:
        ours, theirs = pending.pop()
        if isinstance(ours, dict) and isinstance(theirs, dict):
            pending += [(member, theirs.get(name)) for name, member in ours.items()]
        elif isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
            pending += zip(ours, theirs, strict=True)
        elif theirs is None:
            has_added |= bool(ours)
        elif ours == theirs:
            has_equal = True
        else:
            return "differs"
    return "agrees" if has_equal and not has_added else "unknown"


def _parsed(content: bytes) -> Any:
    try:
        return json.loads(content, parse_float=Decimal)
    except ValueError, InvalidOperation, RecursionError:
        return _NOT_JSON


def _bounded(content: bytes) -> bytes:
    return content if len(content) <= COMPARED_BYTES_MAX else b"sha256:" + hashlib.sha256(content).digest()
