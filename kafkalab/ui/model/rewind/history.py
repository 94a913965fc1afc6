"""The history that lets the user rewind. It stores each batch of telemetry (a frame) that was applied to the live model, plus periodic
checkpoints of the model.

A past state is rebuilt by restoring the preceding checkpoint and replaying the frames that follow it. The replay repeats the live model's
updates, so it also reproduces any state that was derived from earlier events.

The recording modules are not imported until the first telemetry arrives, which is after the window's first paint.
"""

import math
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import islice, pairwise
from operator import attrgetter, itemgetter, methodcaller
from time import thread_time
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.telemetry.runs import OutputPrinted
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.states import HealthLevel
from kafkalab.ui.model.timeline.rows import LATE_MAX_MS, TimelineRow

if TYPE_CHECKING:
    from kafkalab.analysis.recording.recording import Recording
    from kafkalab.ui.model.rewind.checkpoints import Checkpoint

MINUTES: Final = 90
"""Long enough to return after an hour and still find its beginning."""
SIZE_MB: Final = 200
CHECKPOINTS_SHARE: Final = 0.125
"""The fraction of the history size limit that checkpoints may use. Beyond that, older checkpoints are thinned out, which makes seeking to
older times slower.
"""
OUTPUT_SHARE: Final = 0.2
"""Checkpoints are also thinned out if the programs' output that they refer to exceeds this fraction of the history size limit."""
REPLAY_S: Final = 0.04
"""Take a new checkpoint once model updates have used this much CPU time since the last one. Seeking has to replay those updates, so this
limit keeps seeks fast.
"""
CHECKPOINT_GAP_MIN_MS: Final = 1_000.0
CHECKPOINT_GAP_MAX_MS: Final = 20_000.0
BURST_S: Final = 0.06
"""Take a checkpoint early if model updates have used this much CPU time since the last checkpoint, even if the minimum interval has not
elapsed. This can happen during a large failover.
"""
CHECKPOINT_TIME_SHARE: Final = 0.03
"""The maximum fraction of time to spend taking checkpoints. With a very large model, keeping the app responsive matters more than fast
seeking.
"""
BACKGROUND_FACTOR: Final = 5
"""The CPU time thresholds that trigger a checkpoint are multiplied by this factor while the window rests, and in a file except for
``DETAIL_BEFORE_MS`` before the moment at which it opens.
"""
DETAIL_BEFORE_MS: Final = 30_000.0
DETAIL_AFTER_MS: Final = 5_000.0
"""The model is skimmed while the window rests or a file is loading, except for ``DETAIL_BEFORE_MS`` before the moment at which the
file opens, for ``DETAIL_AFTER_MS`` after each event, and while the cluster is unhealthy. A replay is never skimmed.
"""
PACK_S: Final = 0.003
"""The time budget per UI frame for compressing a checkpoint, for each ``CAPTURED_AT_ONCE_MAX`` partitions."""
CAPTURED_AT_ONCE_MAX: Final = 2_500
"""A model with more partitions is captured over several UI frames, for about ``CAPTURE_S`` in each."""
CAPTURE_S: Final = 0.08
TICK_MS: Final = 0.01
"""The time between replayed events that arrived late in the same batch."""
LATE_MS: Final = 5_000.0
"""The allowance for events that arrive late. When the user steps to the next or previous event, the search range is extended by this much
so that late events are not missed.
"""
LATE_KEPT_MAX: Final = 50_000

_AT: Final = attrgetter("at_ms")

Edit = Callable[[ClusterModel], object]


def replay_times(events: Sequence[Event], after_ms: float, until_ms: float) -> Iterator[tuple[float, Event]]:
    """Yield the events in a telemetry batch in chronological order, each paired with the time at which it appears during replay.

    An event is normally replayed at its timestamp. An event that arrived late may have a timestamp earlier than the previous batch. Such an
    event is replayed just after that batch, so that the replay matches what the user saw live.
    """
    moment_ms, last_ms = after_ms, None
    for event in sorted(events, key=_AT):
        if event.at_ms != last_ms:
            moment_ms, last_ms = min(max(event.at_ms, moment_ms + TICK_MS), until_ms), event.at_ms
        yield moment_ms, event


class ModelHistory:
    """Applies telemetry to the live model, and records enough data to rebuild any past state within the age and size limits."""

    def __init__(self, live: ClusterModel) -> None:
        self.live: Final = live
        self.recording: Recording | None = None
        """None until the first telemetry arrives."""
        self.checkpoints: list[Checkpoint] = []
        self.edits: list[tuple[float, Edit]] = []
        """The model changes that did not come from telemetry. Each is stored with the time of the preceding telemetry batch."""
        self.end_ms = 0.0
        self.is_resting = False
        """Whether the window rests. Fewer checkpoints are then taken, which saves CPU time but makes later seeks slower."""
        self._bounds: tuple[float, float] = MINUTES, SIZE_MB
        self._is_file = False
        self._opens_at_ms = self._last_event_ms = 0.0
        self._unpacked: list[Checkpoint] = []
        self._noted: list[Event] = []
        self._late: dict[float, float] = {}
        self._checkpoint_cost_ms = 0.0
        self._replay_s = 0.0
        self._first_row = 0

    @property
    def is_empty(self) -> bool:
        """Whether nothing has been recorded yet."""
        return not self.checkpoints

    @property
    def start_ms(self) -> float:
        """The earliest time in the history."""
        return self.checkpoints[0].at_ms if self.checkpoints else self.end_ms

    @property
    def rows(self) -> Sequence[TimelineRow]:
        """The timeline's rows since the clock was last set back. Unlike the whole timeline, they are sorted by time."""
        timeline = self.live.timeline
        place = self._first_row - timeline[0].number if timeline else 0
        return timeline[place:] if place > 0 else timeline

    def set_bounds(self, minutes: float, size_mb: float) -> None:
        """Set the maximum age and size of the history. A recording that was opened from a file is never trimmed."""
        self._bounds = minutes, size_mb
        if self.recording is not None and not self._is_file:
            self.edit(methodcaller("limit_timeline", minutes * 60_000))
            self.recording.set_bounds(minutes, size_mb * (1 - CHECKPOINTS_SHARE))
            self._trim()

    def read_from(self, recording: Recording, opens_at_ms: float) -> None:
        """Read telemetry batches from a recording file. The caller must pass the batches to :meth:`apply` in order."""
        self.recording, self._is_file = recording, True
        self.live.events.deleted_kept_ms = math.inf
        self._opens_at_ms, self._last_event_ms = min(opens_at_ms, recording.end_ms), recording.start_ms

    def apply(self, events: Sequence[Event], levels: Mapping[LevelKey, Level | None], dropped: int, now_ms: float) -> ChangeSet:
        """Call :meth:`ClusterModel.apply` on the live model."""
        self.continue_checkpoint(to_end=True)
        if self._noted:
            events, self._noted = [*self._noted, *events], []
        if now_ms < self.end_ms - LATE_MAX_MS and not self._is_file:
            self._start_over()
        if self.recording is None:
            if not events and not levels:
                return self.live.apply(events, levels, dropped, now_ms)
            from kafkalab.analysis.recording.recording import Recording

            self.recording = Recording()
            self.set_bounds(*self._bounds)
        began_s, before_ms = thread_time(), self.end_ms
        has_news = not all(isinstance(event, OutputPrinted) for event in events)
        if has_news:
            self._last_event_ms = now_ms
        self.live.is_skimming = self._can_skim(now_ms)
        if not self._is_file:
            self.recording.add(events, levels, dropped, now_ms)
        change = self.live.apply(events, levels, dropped, now_ms)
        self.end_ms = now_ms if self._is_file else self.recording.end_ms
        self._replay_s += thread_time() - began_s
        if has_news:
            self._record_late_events(events, before_ms)
        # While skimming, the model is fully up to date only just after a sample.
        if self._is_checkpoint_due() and (Part.RATES in change or not self.live.is_skimming):
            self.take_checkpoint()
        elif self._pack() or self.start_ms < self.recording.start_ms:
            self._trim()
        return change

    def _start_over(self) -> None:
        """Drop the history, because the clock was set back. Its times would otherwise name two different moments."""
        timeline = self.live.timeline
        self._first_row = timeline[-1].number + 1 if timeline else 0
        self.recording = None
        self.checkpoints = []
        self.edits = []
        self.end_ms = 0.0
        self._unpacked = []
        self._late = {}
        self._last_event_ms = 0.0

    def _can_skim(self, now_ms: float) -> bool:
        is_calm = now_ms - self._last_event_ms > DETAIL_AFTER_MS and self.live.health.level is HealthLevel.HEALTHY
        return self._is_unseen(now_ms) and is_calm

    def _is_unseen(self, at_ms: float) -> bool:
        return not 0 <= self._opens_at_ms - at_ms <= DETAIL_BEFORE_MS if self._is_file else self.is_resting

    def note(self, event: Event) -> None:
        """Add an event that originates in the UI, such as a user command, to the next batch of telemetry."""
        self._noted.append(event)

    def edit(self, edit: Edit) -> None:
        """Apply a change that did not come from telemetry to the live model. The change is also recorded, so that replays include it."""
        self.continue_checkpoint(to_end=True)
        edit(self.live)
        if self.checkpoints:
            self.edits.append((self.end_ms, edit))

    def take_checkpoint(self) -> None:
        """Take a snapshot of the live cluster model. Call this immediately after applying a batch of telemetry."""
        from kafkalab.ui.model.rewind.checkpoints import Checkpoint

        started_s = thread_time()
        span_s = CAPTURE_S if self.live.partition_count > CAPTURED_AT_ONCE_MAX else math.inf
        self.checkpoints.append(Checkpoint(self.live, self.end_ms, span_s))
        self._checkpoint_cost_ms = (thread_time() - started_s) * 1000
        self._unpacked.append(self.checkpoints[-1])
        self._replay_s = 0.0
        self._trim()

    def continue_checkpoint(self, *, to_end: bool = False) -> bool:
        """Continue capturing a large model, and return whether there was anything left to do.

        Any change of the model first finishes the capture. To stay responsive, hold telemetry back until this returns False.
        """
        if not self.checkpoints or self.checkpoints[-1].is_captured:
            return False
        started_s = thread_time()
        self.checkpoints[-1].capture(math.inf if to_end else CAPTURE_S)
        self._checkpoint_cost_ms += (thread_time() - started_s) * 1000
        return True

    def _is_checkpoint_due(self) -> bool:
        gap_ms = self.end_ms - self.checkpoints[-1].at_ms if self.checkpoints else CHECKPOINT_GAP_MAX_MS
        if gap_ms >= CHECKPOINT_GAP_MAX_MS:
            return True
        if self._checkpoint_cost_ms > gap_ms * CHECKPOINT_TIME_SHARE:
            return False
        replay_s = self._replay_s / BACKGROUND_FACTOR if self._is_unseen(self.end_ms) else self._replay_s
        return replay_s >= (REPLAY_S if gap_ms >= CHECKPOINT_GAP_MIN_MS else BURST_S)

    def _pack(self) -> bool:
        """Compress the next part of the oldest uncompressed checkpoint. The time budget grows with the number of queued checkpoints.
        Returns whether the checkpoint is now fully compressed.
        """
        span_s = PACK_S * len(self._unpacked) * max(self.live.partition_count / CAPTURED_AT_ONCE_MAX, 1)
        is_done = bool(self._unpacked) and self._unpacked[0].pack(span_s)
        if is_done:
            del self._unpacked[0]
        return is_done

    def _trim(self) -> None:
        assert self.recording is not None
        checkpoints = self.checkpoints
        if checkpoints and checkpoints[-1].at_ms < self.recording.start_ms:
            self.take_checkpoint()
        del checkpoints[: bisect_left(checkpoints, self.recording.start_ms, key=_AT)]
        self._unpacked = [checkpoint for checkpoint in self._unpacked if checkpoint.at_ms >= self.recording.start_ms]
        del self.edits[: bisect_left(self.edits, self.start_ms, key=itemgetter(0))]
        size_bytes = sum(checkpoint.size_bytes for checkpoint in checkpoints)
        while len(checkpoints) > 2 and size_bytes > self._bounds[1] * 1e6 * CHECKPOINTS_SHARE:
            size_bytes -= self._thin_out().size_bytes
        while len(checkpoints) > 2 and self._output_bytes() > self._bounds[1] * 1e6 * OUTPUT_SHARE:
            self._thin_out()

    def _thin_out(self) -> Checkpoint:
        return self.checkpoints.pop(min(range(1, len(self.checkpoints) - 1), key=self._usefulness_of))

    def _output_bytes(self) -> int:
        """Return how much output the checkpoints keep in memory."""
        first = self.checkpoints[0].output_bytes_since(None)
        return first + sum(later.output_bytes_since(earlier) for earlier, later in pairwise(self.checkpoints))

    def _usefulness_of(self, place: int) -> float:
        """Score how useful a checkpoint is: the time gap that removing it would leave, relative to its age. Old, closely spaced checkpoints
        score lowest.
        """
        before, checkpoint, after = self.checkpoints[place - 1 : place + 2]
        return (after.at_ms - before.at_ms) / (self.end_ms - checkpoint.at_ms + CHECKPOINT_GAP_MAX_MS)

    # --- events ----------------------------------------------------------------------------------

    def _record_late_events(self, events: Sequence[Event], before_ms: float) -> None:
        late = self._late
        late.update(
            (event.at_ms, moment_ms) for moment_ms, event in replay_times(events, before_ms, self.end_ms) if moment_ms != event.at_ms
        )
        if len(late) > LATE_KEPT_MAX:
            self._late = dict(islice(late.items(), len(late) // 2, None))

    def moment_of(self, at_ms: float) -> float:
        """Return the time at which the event with this timestamp appears during replay. Events in the first telemetry batch are visible
        from the start.
        """
        moment_ms = self._late.get(at_ms, at_ms)
        return self.start_ms if self.start_ms - LATE_MS < moment_ms < self.start_ms else moment_ms

    def adjacent_event(self, at_ms: float, step: int) -> float | None:
        """The time of the next timeline row after ``at_ms``, or of the previous row if ``step`` is negative."""
        rows = self.rows
        first, last = bisect_left(rows, at_ms - LATE_MS, key=_AT), bisect_right(rows, at_ms + LATE_MS, key=_AT)
        near = [self.moment_of(row.at_ms) for row in rows[max(first - 1, 0) : last + 1]]
        if step > 0:
            return min((moment_ms for moment_ms in near if at_ms < moment_ms <= self.end_ms), default=None)
        return max((moment_ms for moment_ms in near if self.start_ms <= moment_ms < at_ms), default=None)


class Replay:
    """A separate copy of the model that starts at a point in the history and can be played forward."""

    def __init__(self, history: ModelHistory, at_ms: float) -> None:
        assert history.start_ms <= at_ms <= history.end_ms and not history.is_empty, "the moment is recorded"
        checkpoint = history.checkpoints[bisect_right(history.checkpoints, at_ms, key=_AT) - 1]
        self.model: Final = checkpoint.restore()
        self.model.is_skimming = False
        self.at_ms = checkpoint.at_ms
        self._history = history
        self._frame_ms = checkpoint.at_ms
        self._applied = 0
        """How many events in the next telemetry batch have already been applied."""
        self.advance(at_ms)

    def advance(self, until_ms: float) -> ChangeSet:
        """Advance the replay to ``until_ms``. If that time falls between two telemetry batches, only the events up to that time are
        applied, so that events appear one by one during slow-motion playback.
        """
        history, model, change = self._history, self.model, ChangeSet()
        assert history.recording is not None and self.at_ms <= until_ms
        model.now_ms = self._frame_ms
        for events, levels, dropped, at_ms in history.recording.frames(self._frame_ms) if until_ms > self._frame_ms else ():
            if not self._applied:
                self._replay_edits()
            if at_ms > until_ms or self._applied:
                due = [event for moment_ms, event in replay_times(events, self._frame_ms, at_ms) if moment_ms <= until_ms]
                events, self._applied = due[self._applied :], len(due)
            if at_ms > until_ms:
                if events:
                    change.add(model.apply(events, {}, model.dropped, self._frame_ms))
                break
            change.add(model.apply(events, levels, dropped, at_ms))
            self._frame_ms, self._applied = at_ms, 0
            if at_ms == until_ms:
                break
        model.now_ms = self.at_ms = until_ms
        return change

    def _replay_edits(self) -> None:
        edits = self._history.edits
        for at_ms, edit in islice(edits, bisect_left(edits, self._frame_ms, key=itemgetter(0)), None):
            if at_ms > self._frame_ms:
                break
            edit(self.model)
