"""Answers who wrote a record and who has received it, and keeps the times of a partition's recent fetches and commits."""

import sys
from array import array
from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.ledger.spans import without
from kafkalab.engine.telemetry.identity import recorded_name
from kafkalab.engine.telemetry.ledger_reports import Given, GroupOffset

RUN_MS_MAX: Final = 250.0
"""The tolerated error of a time. Brokers report consecutive writes or fetches as one range, with the times of only the first and last."""
VISITS_KEPT_MS: Final = 1_800_000.0
VISITS_KEPT_MIN: Final = 1_000
"""A partition's newest visits are kept regardless of their age."""
_EXPIRED_AT_ONCE: Final = 32
_FIELDS: Final = 4
_UNKNOWN_MS: Final = -1


class Write(NamedTuple):
    """The writer of a record. The record was appended between ``at_ms`` and ``until_ms``, usually within ``RUN_MS_MAX`` of the former."""

    application: str = ""
    at_ms: float | None = None
    until_ms: float = 0.0


class Visit(NamedTuple):
    """A fetch or commit that covered a record."""

    group: str
    application: str
    is_commit: bool
    leader_epoch: int
    at_ms: float | None


class GroupPassage(NamedTuple):
    """What the ledger knows about a group and a record."""

    application: str
    """The application that last fetched from the partition for the group."""
    has_fetched: bool | None
    """None if it is unknown."""
    has_passed: bool
    """Whether the group's position or committed offset is past the record."""
    committed_offset: int


class Passage(NamedTuple):
    """What the ledger knows about one record."""

    write: Write = Write()
    is_lost: bool = False
    is_observed: bool = False
    """Whether every fetch of the record was reported."""
    groups: Mapping[str, GroupPassage] = {}
    visits: Sequence[Visit] = ()
    """The oldest are first. The group is empty if a fetch could not be matched to one."""


class VisitLog:
    """The recent fetches and commits of a partition's groups. An entry takes about 50 bytes."""

    __slots__ = ("_applications", "_committed", "_groups", "_is_commit", "_numbers", "_trimmed_ends")

    def __init__(self) -> None:
        self._numbers = array("q")
        """The start offset, end offset, leader epoch and time of each entry."""
        self._is_commit = bytearray()
        self._groups: list[str] = []
        self._applications: list[str] = []
        self._committed: dict[str, int] = {}
        self._trimmed_ends: dict[str, int] = {}
        """For each group, the offset below which the oldest remaining entry may not be the first visit."""

    def __len__(self) -> int:
        return len(self._groups)

    def fetched(self, group: str, given: Given) -> None:
        """Add the records that a consumer received."""
        first_ms = given.at_ms if given.last_ms - given.at_ms <= RUN_MS_MAX else _UNKNOWN_MS
        parts = (given.start_offset, given.last_start_offset, first_ms), (given.last_start_offset, given.end_offset, given.last_ms)
        for low, high, at_ms in parts:
            for start, end in without(low, high, given.holes):
                self._add(group, given, (start, end, given.leader_epoch, int(at_ms)))

    def committed(self, fact: GroupOffset, leader_epoch: int) -> None:
        """Add a commit, or note an offset that a consumer has looked up."""
        before, self._committed[fact.group] = self._committed.get(fact.group, fact.offset), fact.offset
        if fact.is_commit and fact.offset > before:
            self._add(fact.group, fact, (before, fact.offset, leader_epoch, int(fact.at_ms)))
        elif fact.is_commit and fact.offset < before:
            # The earlier commits no longer count, and the next one is not reported if it is in a transaction.
            self._add(fact.group, fact, (fact.offset, before, leader_epoch, _UNKNOWN_MS))

    def forget(self, group: str) -> None:
        self._committed.pop(group, None)
        self._trimmed_ends.pop(group, None)

    def trim(self, entries_max: int) -> None:
        """Drop the oldest entries if there are too many."""
        if len(self) > entries_max:
            self._drop(len(self) - entries_max * 3 // 4)

    def expire(self, now_ms: float) -> None:
        """Drop the entries that are too old."""
        while len(self) >= VISITS_KEPT_MIN + _EXPIRED_AT_ONCE:
            if max(self._numbers[3 : _EXPIRED_AT_ONCE * _FIELDS : _FIELDS]) > now_ms - VISITS_KEPT_MS:
                return
            self._drop(_EXPIRED_AT_ONCE)

    def visits(self, offsets: Sequence[int]) -> Iterator[tuple[int, Visit]]:
        """Yield the visits of some sorted offsets, oldest first."""
        numbers, count = self._numbers, len(offsets)
        for entry, (start, end) in enumerate(zip(numbers[0::_FIELDS], numbers[1::_FIELDS], strict=True)):
            at = bisect_left(offsets, start)
            while at < count and offsets[at] < end:
                leader_epoch, at_ms = numbers[entry * _FIELDS + 2 : (entry + 1) * _FIELDS]
                group, application = self._groups[entry], self._applications[entry]
                is_timed = at_ms != _UNKNOWN_MS and offsets[at] >= self._trimmed_ends.get(group, 0)
                yield offsets[at], Visit(group, application, bool(self._is_commit[entry]), leader_epoch, at_ms if is_timed else None)
                at += 1

    def _drop(self, count: int) -> None:
        for group, end in zip(self._groups[:count], self._numbers[1 : count * _FIELDS : _FIELDS], strict=True):
            if group in self._trimmed_ends:
                self._trimmed_ends[group] = max(end, self._trimmed_ends[group])
        del self._numbers[: count * _FIELDS], self._is_commit[:count], self._groups[:count], self._applications[:count]

    def _add(self, group: str, fact: Given | GroupOffset, numbers: tuple[int, int, int, int]) -> None:
        self._trimmed_ends.setdefault(group, 0)
        self._numbers.extend(numbers)
        self._is_commit.append(isinstance(fact, GroupOffset))
        self._groups.append(sys.intern(group))
        self._applications.append(sys.intern(application_of(fact)))


def application_of(fact: Given | GroupOffset) -> str:
    return str(fact.application or recorded_name(fact.client_id))
