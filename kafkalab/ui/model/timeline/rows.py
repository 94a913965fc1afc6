"""Timeline rows. Each row represents one event, or several similar events that happened together.

If a row has one event, its text is the event's log message (:mod:`kafkalab.analysis.wording`). The ``*Narrator`` classes in this package
add details from the cluster model. They also write the text for rows with several events.
"""

import math
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from itertools import repeat
from string import digits
from typing import Any, Final

from kafkalab.analysis.wording import words_of
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.voice import Voice, Words
from kafkalab.ui.language import trn
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.theme.formats import join_names

ROWS_MAX: Final = 200_000
ROWS_REMOVED_AT_ONCE: Final = 10_000
ROWS_OF_ANY_AGE: Final = 1_000
"""The latest rows stay even if they are older than the history, so that a quiet cluster keeps its timeline."""
EXPIRED_MS_MAX: Final = 60_000.0
"""Expired rows are removed together, once the oldest has been expired for this long."""
JOIN_WINDOW_MS: Final = 1_000.0
"""An event can be merged into a row if it occurs within this time of the row's first event."""
LATE_MAX_MS: Final = 60_000.0
"""The longest expected delay before an event arrives. Events can arrive out of order because nodes report independently. If the delay
appears to be longer, a clock must have been set back.
"""
JOINABLE_MAX: Final = 256
NAMES_SHOWN_MAX: Final = 4
_ROUTINE: Final = (ev.FirstWriteAcknowledged, ev.CoordinatorLoaded, ev.SegmentsDeleted, ev.LogCompacted)

EventWriters = Mapping[type[ev.Event], Callable[[Any], None]]
"""Maps each event type to the function that adds it to the timeline."""


@dataclass(slots=True)
class TimelineRow:
    """A timeline row that describes an event. A recent row may be updated when a similar event is merged into it."""

    number: int  # zero-based sequence number; not affected when older rows are removed
    at_ms: float
    glyph: str
    tone: Tone
    headline: str  # what happened
    detail: str  # the event's cause and impact
    link: Link
    kind: str  # the event's class name, for filters
    node_id: int
    count: int = 1  # the number of merged events
    event: ev.Event | None = None  # the first of the events that were merged into this row
    redacted_headline: str = ""  # for exports, if the headline quotes a program's output
    marker: str = ""  # the text that an application's charts show at this time
    is_printed: bool = False  # the headline is a line of a program's output

    @property
    def is_routine(self) -> bool:
        """Whether the event is part of normal operation. The timeline lists such events, but the time strip does not."""
        return isinstance(self.event, _ROUTINE) and self.tone not in (Tone.WARN, Tone.ERROR)


@dataclass(slots=True)
class JoinedRow:
    """A timeline row that later events can be merged into. Also holds the data needed to rebuild the row's text after a merge."""

    row: TimelineRow
    names: list[str] = field(default_factory=list)
    others: list[str] = field(default_factory=list)
    total: int = 0


class TimelineRows:
    """A bounded list of timeline rows, oldest first. It tracks the changes since the last :meth:`take_changes` call."""

    def __init__(self, voice: Voice) -> None:
        self.voice: Final = voice
        self.rows: list[TimelineRow] = []
        self.span_ms = math.inf
        self.removed_total = 0
        self._removed = 0
        self._rewritten_from = -1
        self._known = 0  # number of the first row that was added since the last ``take_changes``
        self._joinable: dict[tuple[object, ...], JoinedRow] = {}

    def tell(self, event: ev.Event, glyph: str, tone: Tone, link: Link, *more: str) -> TimelineRow:
        """Add a row with the event's standard text plus extra details."""
        words = words_of(event, self.voice)
        return self.add(event, glyph, tone, Words(words.headline, *words.details, *more), link)

    def add(self, event: ev.Event, glyph: str, tone: Tone, words: Words, link: Link) -> TimelineRow:
        """Insert a row in chronological order."""
        row = TimelineRow(
            number=self.removed_total + len(self.rows),
            at_ms=event.at_ms,
            glyph=glyph,
            tone=tone,
            headline=words.headline,
            detail=dots(*words.details),
            link=link,
            kind=type(event).__name__,
            node_id=event.node_id,
            event=event,
        )
        self._insert(row)
        if len(self.rows) > ROWS_MAX:
            self._remove_oldest(ROWS_REMOVED_AT_ONCE)
        return row

    def expire(self, before_ms: float) -> None:
        """Remove the rows from before a time, except for the latest ``ROWS_OF_ANY_AGE``."""
        removable = len(self.rows) - ROWS_OF_ANY_AGE
        if removable > 0 and self.rows[0].at_ms < before_ms - EXPIRED_MS_MAX:
            # The rows are not sorted if a clock was set back, so stop at the first that stays.
            self._remove_oldest(next((place for place in range(removable) if self.rows[place].at_ms >= before_ms), removable))

    def clear(self) -> None:
        """Remove all rows."""
        self._remove_oldest(len(self.rows))

    def _remove_oldest(self, count: int) -> None:
        del self.rows[:count]
        self.removed_total += count
        self._joinable = {key: joined for key, joined in self._joinable.items() if joined.row.number >= self.removed_total}
        self._removed += count

    def _insert(self, row: TimelineRow) -> None:
        place = len(self.rows)
        if self.rows and self.rows[-1].at_ms - row.at_ms <= LATE_MAX_MS:
            while place and 0 < self.rows[place - 1].at_ms - row.at_ms <= LATE_MAX_MS:
                place -= 1
                self.rows[place].number += 1
        row.number = self.removed_total + place
        self.rows.insert(place, row)
        self._mark_rewritten(row)

    def rewrite(self, row: TimelineRow, headline: str, detail: str) -> None:
        """Update a row's text after another event was merged into it."""
        row.headline, row.detail = headline, detail
        row.count += 1
        self._mark_rewritten(row)

    def _mark_rewritten(self, row: TimelineRow) -> None:
        if row.number < self._known and (self._rewritten_from < 0 or row.number < self._rewritten_from):
            self._rewritten_from = row.number

    def joinable(self, key: tuple[object, ...], event: ev.Event) -> JoinedRow | None:
        """Return the row that an event can be merged into, or None if there is no matching row or the row is too old."""
        joined = self._joinable.get(key)
        return joined if joined is not None and 0 <= event.at_ms - joined.row.at_ms <= JOIN_WINDOW_MS else None

    def keep_joinable(self, key: tuple[object, ...], row: TimelineRow, name: str, other: str = "", total: int = 1) -> JoinedRow:
        """Allow later events with this key to be merged into ``row``."""
        if len(self._joinable) > JOINABLE_MAX:
            # Drop the older half of the entries. They are no longer needed, because events are merged only into recent rows.
            for old in list(self._joinable)[: JOINABLE_MAX // 2]:
                del self._joinable[old]
        joined = self._joinable[key] = JoinedRow(row, [name], [other], total)
        return joined

    def close(self, kind: str) -> None:
        """Stop merging events into rows whose key starts with ``kind``."""
        for key in [key for key in self._joinable if key[0] == kind]:
            del self._joinable[key]

    def take_changes(self) -> tuple[int, int, int]:
        """Return the changes since the last call: the number of removed rows, the index of the first updated row (-1 if none), and the
        number of added rows.
        """
        end = self.removed_total + len(self.rows)
        rewritten = max(self._rewritten_from - self.removed_total, 0) if self._rewritten_from >= 0 else -1
        changes = (self._removed, rewritten, end - max(self._known, self.removed_total))
        self._removed, self._rewritten_from, self._known = 0, -1, end
        return changes


def partition_names(names: list[str]) -> str:
    """Format partition names as ``orders-0, orders-1``. A long list of partitions from one topic is shortened to a count."""
    # Use map() instead of a Python loop for speed. During a failover, this code runs once for each affected partition, possibly a thousand
    # times.
    topics = set(map(str.rstrip, names, repeat(digits)))
    if len(names) > NAMES_SHOWN_MAX and len(topics) == 1:
        return trn("{n} partition of {topic}", "{n} partitions of {topic}", len(names), topic=topics.pop().removesuffix("-"))
    return join_names(names, NAMES_SHOWN_MAX)


def dots(*parts: str) -> str:
    """Join the non-empty parts with " · " as the separator."""
    return " · ".join(part for part in parts if part)
