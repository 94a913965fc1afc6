"""Finds the record that an error message or a log line names.

A wrong record is much worse than none, so anything ambiguous gives none.
"""

import re
from collections.abc import Iterable
from typing import Final

from kafkalab.analysis.telemetry.evidence import RecordPosition

_TOPIC: Final = r"[A-Za-z0-9._-]{1,260}+"
_START: Final = r"(?<![\w.-])"
# Not a part of a range, a list or an address, and not cut off.
_NUMBER: Final = r"(\d{1,18}+)(?![\w…]|[-.,]++\d| ?(?:-|to|through) \d)"
_AT_OFFSET: Final = r"(?: ?@ ?|,? (?:at |with )?offset[ =:]{1,2})"
_DASHED: Final = re.compile(rf"{_START}({_TOPIC})['\"]?{_AT_OFFSET}{_NUMBER}")
_BRACKETED: Final = re.compile(rf"{_START}({_TOPIC}) ?\[\[?(\d{{1,9}})\]\]?{_AT_OFFSET}{_NUMBER}")
_SLASHED: Final = re.compile(rf"{_START}({_TOPIC})/(\d{{1,9}})@{_NUMBER}")
_ASSIGNED: Final = r"\"? ?[=:] ?['\"\[]?"
_TOPIC_FIELD: Final = re.compile(
    rf"\b(?:topic|kafka_receivedTopic)(?:{_ASSIGNED}| ['\"]| (?={_TOPIC},? partition))({_TOPIC})", re.IGNORECASE
)
_PARTITION_FIELD: Final = re.compile(rf"\b(?:partition|kafka_receivedPartitionId)(?:{_ASSIGNED}| \[?){_NUMBER}", re.IGNORECASE)
_OFFSET_FIELD: Final = re.compile(rf"\b(?:offset|kafka_offset)(?:\"? ?[=:] ?['\"]?| ){_NUMBER}", re.IGNORECASE)
_PLACE_IN_LOG: Final = re.compile(
    r"\b(?:seek|commit|reset|resum|restart|rewind|fetch|expected|stor(?:e|ing) offset|out of range)"
    r"|\b(?:next|since|until|up to|from offset|after offset|starting)\b",
    re.IGNORECASE,
)
_OTHER_PURPOSE: Final = re.compile(
    rf"{_PLACE_IN_LOG.pattern}|\b(?:succe|duplicate|already|original)"
    r"|\b(?:processed|handled|last|previous|produced|delivered|sent)\b|batch",
    re.IGNORECASE,
)
_PARTITION_MAX: Final = 2**31 - 1


def is_about_other_offset(text: str) -> bool:
    """Whether an offset after these words is probably not the failing record's, but a commit's or a batch's, for example."""
    return _OTHER_PURPOSE.search(text) is not None


def positions_in(text: str) -> set[RecordPosition]:
    """The records that one line names as failing."""
    return _positions_in(text, _OTHER_PURPOSE)


def record_named_in(text: str) -> RecordPosition | None:
    """The one record that a line names, whether it has failed or not. The offset of a commit or a seek is not a record."""
    return only_position(_positions_in(text, _PLACE_IN_LOG))


def _positions_in(text: str, excluding: re.Pattern[str]) -> set[RecordPosition]:
    if "@" not in text and "ffset" not in text:
        return set()
    ends: dict[RecordPosition, int] = {}
    for found in _DASHED.finditer(text):
        topic, _, partition = found[1].rpartition("-")
        if topic and partition.isdecimal():
            ends[RecordPosition(topic, int(partition), int(found[2]))] = found.end()
    for found in (*_BRACKETED.finditer(text), *_SLASHED.finditer(text)):
        ends[RecordPosition(found[1], int(found[2]), int(found[3]))] = found.end()
    topics = {topic.rstrip(".") for topic in _TOPIC_FIELD.findall(text)}
    partitions = set(_PARTITION_FIELD.findall(text))
    offsets = list(_OFFSET_FIELD.finditer(text))
    if len({offset[1] for offset in offsets}) > 1:
        return set()
    # Nothing is left of an omitted name, as in "topic=...".
    has_one_topic = len(topics) == 1 and "" not in topics
    if has_one_topic and len(partitions) == 1 and offsets:
        ends[RecordPosition(topics.pop(), int(partitions.pop()), int(offsets[0][1]))] = offsets[0].end()
    if len(ends) != 1:
        return set(ends)
    position, end = ends.popitem()
    # A topic can have a name such as "processed-orders".
    before, _, after = text[:end].rpartition(position.topic)
    return set() if excluding.search(f"{before} {after}") else {position}


def only_position(positions: Iterable[RecordPosition]) -> RecordPosition | None:
    distinct = set(positions)
    if len(distinct) != 1:
        return None
    position = distinct.pop()
    return position if position.partition <= _PARTITION_MAX else None
