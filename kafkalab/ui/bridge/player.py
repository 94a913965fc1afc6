"""Controls rewind and playback. The UI shows either the live cluster or its recorded history. The history can be paused or played."""

from collections.abc import Iterator
from contextlib import contextmanager
from time import perf_counter
from typing import Final

from PySide6.QtCore import QObject, Qt, QTimer, Signal

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.rewind.history import ModelHistory, Replay

SPEEDS: Final = (1 / 20, 1 / 10, 1 / 4, 1 / 2, 1.0, 2.0, 4.0)
FRAME_MS: Final = 33
STRIDE_MAX_S: Final = 0.2
"""The maximum amount of elapsed real time that is applied in one playback step. With this limit, playback slows down on a busy machine
instead of jumping ahead in ever larger steps.
"""


class Player(QObject):
    """The playback controller. The live model keeps updating regardless of what is displayed."""

    played = Signal(object)
    """Emits a ``ChangeSet`` that describes changes to the displayed model. Routine updates to the live model do not emit this signal."""
    jumped = Signal()
    """Emitted after the player seeks or returns to the live view."""
    pace_changed = Signal()

    def __init__(self, live: ClusterModel, parent: QObject | None = None, *, has_cluster: bool = True) -> None:
        super().__init__(parent)
        self._event_moment_ms: float | None = None
        self.history: Final = ModelHistory(live)
        self.shown: Final = live.alias()
        self.has_cluster: Final = has_cluster
        """Whether there is a live cluster. False when the app shows a recording file."""
        self.speed = 1.0
        self._replay: Replay | None = None
        self._played_s = 0.0
        self._timer = QTimer(self, interval=FRAME_MS, timerType=Qt.TimerType.PreciseTimer)
        self._timer.timeout.connect(self._play_frame)

    @property
    def is_past(self) -> bool:
        """Whether the UI shows history rather than a live cluster."""
        return self._replay is not None or not self.has_cluster

    @property
    def is_playing(self) -> bool:
        """Whether history is being played back."""
        return self._timer.isActive()

    @property
    def pace(self) -> float:
        """The effective playback speed: 1 while live, 0 while paused."""
        return self.speed if self.is_playing else float(not self.is_past)

    @property
    def at_ms(self) -> float:
        """The point in time that the UI is showing."""
        return self.history.end_ms if self._replay is None else self._replay.at_ms

    def show(self, at_ms: float, *, is_event: bool = False) -> None:
        """Seek to the given time and pause. The time is clamped to the recorded range. Set ``is_event`` when seeking to the moment just
        after an event.
        """
        self._event_moment_ms = at_ms if is_event else None
        history = self.history
        if not history.is_empty:
            self._switch(min(max(at_ms, history.start_ms), history.end_ms))

    def show_event(self, at_ms: float) -> bool:
        """Seek to the moment just after an event, and pause. Returns False if the event's time is outside the recorded history."""
        history = self.history
        moment_ms = history.moment_of(at_ms)
        if is_recorded := not history.is_empty and history.start_ms <= moment_ms <= history.end_ms:
            self.show(moment_ms, is_event=True)
        return is_recorded

    @contextmanager
    def peek(self, at_ms: float) -> Iterator[None]:
        """Make a recorded time the displayed one for a block of code, without telling any view.

        The block must not run the event loop, because views would then paint that time.
        """
        displayed = self._replay
        try:
            self._use(Replay(self.history, at_ms))
            yield
        finally:
            self._use(displayed)

    @property
    def is_at_event(self) -> bool:
        """Whether the user reached the current playback position by jumping to an event."""
        return self.is_past and self.at_ms == self._event_moment_ms

    def go_live(self) -> None:
        """Return to the live view, or seek to the end of a recording file."""
        if not self.has_cluster:
            self.show(self.history.end_ms)
        elif self._replay is not None:
            self._switch(None)

    def step(self, step: int) -> None:
        """Seek to the next timeline event, or to the end if there are no more events. If ``step`` is negative, seek to the previous event
        or the start instead.
        """
        moment_ms = self.history.adjacent_event(self.at_ms, step)
        self.show(moment_ms if moment_ms is not None else self.history.end_ms if step > 0 else self.history.start_ms)

    def pause(self) -> None:
        """Pause playback at the current position."""
        self.show(self.at_ms)

    def play(self) -> None:
        """Resume playback. If playback has reached the end of a recording file, restart from the beginning."""
        if self._replay is None:
            return
        if self.at_ms >= self.history.end_ms and not self.has_cluster:
            self.show(self.history.start_ms)
        self._played_s = perf_counter()
        self._timer.start()
        self.pace_changed.emit()

    def set_speed(self, speed: float) -> None:
        """Set the playback speed to one of the values in :data:`SPEEDS`."""
        self.speed = speed
        self.pace_changed.emit()

    def advance(self, span_ms: float) -> None:
        """Advance playback by ``span_ms`` in one step. Returns to the live view on reaching the end."""
        history, replay = self.history, self._replay
        assert replay is not None, "the view must be rewound"
        until_ms = max(history.live.gaps.moved(replay.at_ms, span_ms), replay.at_ms)
        if until_ms >= history.end_ms:
            self.go_live()
        elif replay.at_ms < history.start_ms:
            # The history has reached its size limit and dropped the frames at the playback position. Continue from the oldest remaining
            # frame.
            self.show(history.start_ms)
            self.play()
        else:
            self.played.emit(replay.advance(until_ms))

    def _play_frame(self) -> None:
        before_s, self._played_s = self._played_s, perf_counter()
        self.advance(min(self._played_s - before_s, STRIDE_MAX_S) * 1000 * self.speed)

    def _use(self, replay: Replay | None) -> None:
        self._replay = replay
        self.shown.share_state_with(self.history.live if replay is None else replay.model)

    def _switch(self, at_ms: float | None) -> None:
        self._timer.stop()
        self._use(None if at_ms is None else Replay(self.history, at_ms))
        self.jumped.emit()
        self.pace_changed.emit()
        self.played.emit(self.shown.jump())
