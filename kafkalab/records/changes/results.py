"""The result of comparing two records."""

from typing import Literal, NamedTuple

from kafkalab.records.reading.query import RecordQuery
from kafkalab.records.record import ListedRecord


class SourcedRecord(NamedTuple):
    """A record, and a query that says where its topic is and how to decode it."""

    record: ListedRecord
    query: RecordQuery


class FieldValue(NamedTuple):
    """A field in one of the two records."""

    kind: Literal["value", "missing", "undecodable"]
    text: str = ""
    """The value as JSON, which may be shortened. A null is the value ``null``."""
    time_ms: int | None = None
    """The time that a number stands for, if it is one."""


class ComparedField(NamedTuple):
    path: str
    """The field as a filter or a column names it."""
    name: str
    """The path without the part that all compared fields share."""
    old: FieldValue
    new: FieldValue


class Changes(NamedTuple):
    """The lists are limited, so they can be shorter than their counts."""

    changed: tuple[ComparedField, ...] = ()
    same: tuple[ComparedField, ...] = ()
    changed_count: int = 0
    same_count: int = 0
    is_partial: bool = False
    """Whether the records have more fields than were compared."""


class Previous(NamedTuple):
    """The outcome of a search for the record that precedes another one with the same key."""

    record: ListedRecord | None
    searched_from: int
    """The lowest offset that was searched."""
    has_older: bool = False
    """Whether the search ended at its budget, before the start of the log."""
    problem: str = ""
