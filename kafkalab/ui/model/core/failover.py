"""Tracks partition and quorum leaders over time, and the periods during which writes were interrupted.

A *gap* is a period without a leader, during which no write can succeed. It starts when the leader's node goes down, even if the controller
has not noticed yet. It ends when the controller commits the election of a new leader.

A *wait* is a period in which the partition has a leader, but acks=all writes are not acknowledged because an ISR follower is unavailable.
It starts with the first record that the follower fails to fetch. It ends when the follower's removal from the ISR is committed.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final, NamedTuple

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone

BANDS_PER_ROW_MAX: Final = 128
MARKS_MAX: Final = 256
ELECTIONS_WINDOW_MS: Final = 1_000.0
"""A leader election that happens within this time after a broker is fenced is assumed to be caused by the fencing. The failover view shows
the number of such elections on the fenced broker's marker.
"""


@dataclass(slots=True)
class Band:
    """A period during which one node was the leader. If ``leader`` is -1, it is a period without a leader (a gap)."""

    leader: int
    epoch: int
    start_ms: float
    end_ms: float = -1.0  # -1 while still ongoing

    @property
    def is_gap(self) -> bool:
        """Whether there was no leader."""
        return self.leader < 0

    def until(self, now_ms: float) -> float:
        """The end time, or ``now_ms`` if still ongoing."""
        return now_ms if self.end_ms < 0 else self.end_ms

    def length_ms(self, now_ms: float) -> float:
        """The duration, up to ``now_ms`` if still ongoing."""
        return self.until(now_ms) - self.start_ms


@dataclass(slots=True)
class Wait:
    """A period during which a partition had a leader but acks=all writes were blocked."""

    silent: tuple[int, ...]  # the unresponsive ISR members; empty if the followers were only slow
    start_ms: float
    end_ms: float = -1.0  # -1 while still ongoing

    def until(self, now_ms: float) -> float:
        """The end time, or ``now_ms`` if still ongoing."""
        return now_ms if self.end_ms < 0 else self.end_ms


@dataclass(slots=True)
class Mark:
    """A marker that shows when an event happened. It is drawn across all rows of the failover view."""

    at_ms: float
    label: str
    tone: Tone
    link: Link


class RoleHistory(NamedTuple):
    """The leadership history of the KRaft quorum, the ZooKeeper ensemble or the ZooKeeper-mode controller."""

    name: str
    what: str  # the name of the entity whose leaders this row shows
    holder: str  # untranslated template for the leader's display name
    link: Link
    bands: list[Band]

    def holder_name(self, node_id: int) -> str:
        """The leader's display name, such as ``broker 2``."""
        return tr(self.holder).format(id=node_id)


class FailoverHistory:
    """Stores the data for the failover view: leadership periods, periods in which acks=all writes were blocked, and event markers. Events
    must be applied in order.
    """

    def __init__(self) -> None:
        self.bands: dict[TopicPartition, list[Band]] = {}
        self.waits: dict[TopicPartition, list[Wait]] = {}
        self.quorum: list[Band] = []
        self.ensemble: list[Band] = []
        self.controller: list[Band] = []  # the history of which broker was the controller, in ZooKeeper mode
        self.marks: list[Mark] = []
        self._changed = False
        self._fencing: Mark | None = None
        self._fencing_words = ""
        self._elections = 0
        self._resumed_words = ""

    def take_changed(self) -> bool:
        """Return whether anything has changed since the last call."""
        changed, self._changed = self._changed, False
        return changed

    # --- bands ---------------------------------------------------------------------------------

    def lead(self, tp: TopicPartition, leader: int, epoch: int, at_ms: float) -> float:
        """Record a partition's new leader, or -1 for no leader. If the partition has just regained a leader, return how long it was
        leaderless. Otherwise, return -1.
        """
        row = self.bands.get(tp)
        if row is None:
            row = self.bands[tp] = []
        self._changed = True
        return _extend(row, leader, epoch, at_ms)

    def lose(self, tp: TopicPartition, at_ms: float) -> None:
        """Record that the partition leader's node became unavailable."""
        row = self.bands.get(tp)
        if row and not row[-1].is_gap:
            self._changed = True
            _extend(row, -1, row[-1].epoch, at_ms)

    def hold(self, tp: TopicPartition, silent: tuple[int, ...], at_ms: float) -> None:
        """Record that acks=all writes are now blocked. ``silent`` lists the unresponsive ISR members that the writes are waiting for, if
        known.
        """
        row = self.waits.setdefault(tp, [])
        if row and row[-1].end_ms < 0:
            # Writes are already blocked, so extend the current blocked period instead of starting a new one. Producers see one continuous
            # delay, no matter how many replicas cause it.
            together = {*row[-1].silent, *silent}
            if len(together) > len(row[-1].silent):
                row[-1].silent = tuple(sorted(together))
                self._changed = True
            return
        # Records can have been uncommitted since before the current leader was elected, but that time belongs to the gap.
        bands = self.bands.get(tp)
        row.append(Wait(silent, max(at_ms, bands[-1].start_ms) if bands else at_ms))
        if len(row) > BANDS_PER_ROW_MAX:
            del row[0]
        self._changed = True

    def release(self, tp: TopicPartition, at_ms: float) -> None:
        """Record that acks=all writes are no longer blocked."""
        row = self.waits.get(tp)
        if row and row[-1].end_ms < 0:
            row[-1].end_ms = max(at_ms, row[-1].start_ms)
            self._changed = True

    def forget(self, tp: TopicPartition) -> None:
        """Stop tracking a deleted partition."""
        self.bands.pop(tp, None)
        self.waits.pop(tp, None)
        self._changed = True

    def lead_quorum(self, leader: int, epoch: int, at_ms: float) -> float:
        """Record a new active controller, in the same way that :meth:`lead` records a new partition leader."""
        self._changed = True
        return _extend(self.quorum, leader, epoch, at_ms)

    def lead_row(self, row: list[Band], leader: int | None, epoch: int, at_ms: float) -> None:
        """Record that a node took over a cluster-wide role, such as the controller role. ``row`` lists the nodes that have held the role,
        and is empty until the first election. Pass None as ``leader`` if the role no longer exists after a migration.
        """
        is_open = bool(row) and row[-1].end_ms < 0
        if leader is None and is_open:
            row[-1].end_ms = max(at_ms, row[-1].start_ms)
            self._changed = True
        elif leader is not None and ((row[-1].leader, row[-1].epoch) != (leader, epoch) if is_open else leader >= 0):
            _extend(row, leader, epoch, at_ms)
            self._changed = True

    def offices(self, since_ms: float = 0.0) -> list[RoleHistory]:
        """For each cluster-wide role, such as the controller, return the history of which node held it. Histories that ended before
        ``since_ms`` are omitted. The failover view shows these histories above the partitions.
        """
        rows = (
            RoleHistory(tr("ZooKeeper"), tr("the ensemble"), translatable("ZooKeeper {id}"), Link.ensemble(), self.ensemble),
            RoleHistory(tr("controller"), tr("the cluster"), translatable("broker {id}"), Link.controller(), self.controller),
            RoleHistory(tr("quorum"), tr("the quorum"), translatable("controller {id}"), Link.quorum(), self.quorum),
        )
        return [row for row in rows if row.bands and not 0 <= row.bands[-1].end_ms < since_ms]

    def longest_gap(
        self, since_ms: float, now_ms: float, among: Iterable[TopicPartition] | None = None
    ) -> tuple[float, TopicPartition | None]:
        """Find the longest leaderless period that overlaps the range from ``since_ms`` to ``now_ms``. Returns its duration and its
        partition.
        """
        longest, where = 0.0, None
        for tp in self.bands if among is None else among:
            row = self.bands.get(tp, [])
            if len(row) == 1 and not row[0].is_gap:
                continue
            for band in reversed(row):
                if 0 <= band.end_ms < since_ms:
                    break
                if band.start_ms <= now_ms and band.is_gap and band.length_ms(now_ms) > longest:
                    longest, where = band.length_ms(now_ms), tp
        return longest, where

    def longest_wait(self, since_ms: float, now_ms: float, among: Iterable[TopicPartition]) -> float:
        """Return the duration of the longest period in which acks=all writes were blocked. Only periods that overlap the time range are
        considered. Returns 0 if there are none.
        """
        waits = (wait for tp in among for wait in self.waits.get(tp, ()) if wait.start_ms <= now_ms and wait.until(now_ms) >= since_ms)
        return max((wait.until(now_ms) - wait.start_ms for wait in waits), default=0.0)

    def longest_quorum_gap(self, since_ms: float, now_ms: float) -> float:
        """Return the duration of the longest period without a quorum leader. Only periods that overlap the time range are considered.
        Returns 0 if there are none.
        """
        bands = (*self.quorum, *self.controller)
        gaps = (band for band in bands if band.is_gap and band.start_ms <= now_ms and not 0 <= band.end_ms < since_ms)
        return max((band.length_ms(now_ms) for band in gaps), default=0.0)

    # --- marks ---------------------------------------------------------------------------------

    def mark(self, at_ms: float, label: str, tone: Tone, link: Link) -> Mark:
        """Add an event marker, which the failover view draws across all rows."""
        mark = Mark(at_ms, label, tone, link)
        self.marks.append(mark)
        self._changed = True
        if len(self.marks) > MARKS_MAX:
            del self.marks[0]
        return mark

    def relabel(self, mark: Mark, label: str, link: Link | None = None) -> None:
        """Change the label and link of an event marker."""
        mark.label, mark.link = label, link or mark.link
        self._changed = True

    def mark_fenced(self, at_ms: float, words: str, link: Link) -> None:
        """Add a marker to the failover view when a broker is fenced. The marker's label is updated later to show the resulting leader
        elections and when writes resumed.
        """
        self._fencing = self.mark(at_ms, words, Tone.WARN, link)
        self._fencing_words = words
        self._elections = 0
        self._resumed_words = ""

    def count_election(self, at_ms: float) -> None:
        """Count a leader election. If a broker was fenced just before the election, update the election count shown for that fencing
        event.
        """
        mark = self._fencing
        if mark is not None and 0 <= at_ms - mark.at_ms <= ELECTIONS_WINDOW_MS:
            self._elections += 1
            self._describe_fencing(mark)

    def note_resumed_writes(self, broker: Link, words: str) -> None:
        """Add when writes resumed to the marker of the most recent fencing, if it is about this broker."""
        if self._fencing is not None and self._fencing.link == broker:
            self._resumed_words = words
            self._describe_fencing(self._fencing)

    def _describe_fencing(self, mark: Mark) -> None:
        elections = trn("{n} election", "{n} elections", self._elections) if self._elections else ""
        self.relabel(mark, ", ".join(filter(None, (self._fencing_words, elections, self._resumed_words))))


def _extend(row: list[Band], leader: int, epoch: int, at_ms: float) -> float:
    if not row or row[-1].end_ms >= 0:
        row.append(Band(leader, epoch, at_ms))
        return -1.0
    last = row[-1]
    if last.leader == leader:
        # The epoch changed but the leader did not, so extend the current leadership period.
        last.epoch = epoch
        return -1.0
    last.end_ms = max(at_ms, last.start_ms)
    row.append(Band(leader, epoch, last.end_ms))
    if len(row) > BANDS_PER_ROW_MAX:
        del row[0]
    return last.end_ms - last.start_ms if last.is_gap else -1.0
