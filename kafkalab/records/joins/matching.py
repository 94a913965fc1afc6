"""Looks up each key of a join's left topic in its right topic."""

from collections.abc import Callable, Mapping
from functools import cached_property
from typing import Final, NamedTuple, get_args

from kafkalab.analysis.joins.inputs import Join
from kafkalab.analysis.joins.results import KeyPosition, KeyTiming, Status
from kafkalab.records.joins.reading import KeyHistory, TopicKeys
from kafkalab.records.joins.spellings import Speller, Spelling
from kafkalab.records.joins.timing import time_records

_ORDER: Final = {status: place for place, status in enumerate(get_args(Status))}


class Match(NamedTuple):
    key: bytes
    status: Status
    left: KeyPosition
    right: KeyPosition | None = None
    spellings: tuple[Spelling, ...] = ()
    """The left and the right key, if they have other bytes."""
    output: str = ""
    """The topic that has a result for the event, although its row is younger."""
    timing: KeyTiming | None = None

    @property
    def is_outside_window(self) -> bool:
        return self.timing is not None and bool(self.timing.outside)


class Matcher:
    """Compares the keys of one join.

    :param read_outputs: reads the topics that receive the join's results. It is called only if a row is younger than its event.
    """

    def __init__(
        self, join: Join, left: TopicKeys, right: TopicKeys, spellers: Mapping[str, Speller], read_outputs: Callable[[], list[TopicKeys]]
    ) -> None:
        self._join = join
        self._left = left
        self._right = right
        self._left_speller = spellers[left.topic]
        self._right_speller = spellers[right.topic]
        self._read_outputs = read_outputs

    def matches(self) -> list[Match]:
        """Return one match for each key, worst first. A key that is in several partitions gets its worst match."""
        found = []
        is_table = self._join.left_role == "table"
        for key, histories in sorted(self._left.keys.items()):
            live = [history for history in histories.values() if history.earliest and not (is_table and history.is_deleted)]
            if live:
                found.append(min((self._match(key, history) for history in live), key=_rank))
        return sorted(found, key=_rank)

    def _match(self, key: bytes, events: KeyHistory) -> Match:
        histories = self._right.keys.get(key, {})
        rows = histories.get(events.latest.partition)
        if rows is not None and self._can_meet(events, rows):
            return self._by_time(key, events, rows)
        for elsewhere in histories.values():
            if self._can_meet(events, elsewhere):
                return Match(key, "other-partition", events.latest, elsewhere.latest)
        if histories and self._join.right_role == "table":
            return Match(key, "deleted", events.latest, (rows or next(iter(histories.values()))).latest)
        spelling = self._left_speller.spell(key)
        if (similar := self._unused_keys.get(spelling.meaning) or self._unused_keys.get(spelling.payload)) is not None:
            other_spelling, position = similar
            return Match(key, "other-bytes", events.latest, position, (spelling, other_spelling))
        return Match(key, "no-partner" if self._right.has_all_keys else "unknown", events.latest)

    def _can_meet(self, events: KeyHistory, rows: KeyHistory) -> bool:
        if self._join.right_role != "table" or not rows.is_deleted:
            return rows.earliest is not None
        # A row that was deleted after the last event was still there for it.
        return self._join.left_role != "table" and rows.earliest is not None and rows.latest.timestamp_ms > events.latest.timestamp_ms

    def _by_time(self, key: bytes, events: KeyHistory, rows: KeyHistory) -> Match:
        assert events.earliest is not None and rows.earliest is not None
        if self._join.may_have_window and (timed := time_records(events.positions, rows.positions, self._join.window_ms)):
            pair, timing = timed
            return Match(key, "partner", pair.left, pair.right, timing=timing)
        is_lookup = self._join.right_role == "table" and self._join.left_role != "table"
        # If records are missing, the earliest row that was read may have replaced an older one.
        if not (is_lookup and self._right.is_complete and rows.earliest.timestamp_ms > events.earliest.timestamp_ms):
            return Match(key, "partner", events.latest, rows.latest)
        for output in self._outputs:
            # The result of a stream-table join has the timestamp of its event.
            results = output.keys.get(key, {}).values()
            if any(result.earliest and result.earliest.timestamp_ms < rows.earliest.timestamp_ms for result in results):
                return Match(key, "partner", events.earliest, rows.earliest, output=output.topic)
        return Match(key, "younger-row", events.earliest, rows.earliest)

    @cached_property
    def _outputs(self) -> list[TopicKeys]:
        return self._read_outputs()

    @cached_property
    def _unused_keys(self) -> dict[str | bytes, tuple[Spelling, KeyPosition]]:
        """The keys that only the right topic has, by their meaning and by the bytes after their schema id."""
        unused: dict[str | bytes, tuple[Spelling, KeyPosition]] = {}
        for key, histories in self._right.keys.items():
            position = next((rows.latest for rows in histories.values() if not rows.is_deleted), None)
            if position is not None and key not in self._left.keys:
                spelling = self._right_speller.spell(key)
                unused[spelling.meaning] = spelling, position
                if spelling.payload:
                    unused[spelling.payload] = spelling, position
        return unused


def _rank(match: Match) -> tuple[int, int]:
    return _ORDER[match.status], 0 if match.timing is None else -abs(match.timing.gap_ms)
