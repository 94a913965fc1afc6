"""Chooses what the window shows: the live model, or a moment of its history, standing still or playing."""

from __future__ import annotations

from time import perf_counter
from typing import Final

from PySide6.QtCore import QObject, Qt, QTimer, Signal

from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.history import ModelHistory, Replay

SPEEDS: Final = (1 / 20, 1 / 10, 1 / 4, 1 / 2, 1.0, 2.0, 4.0)
FRAME_MS: Final = 33
STRIDE_MAX_S: Final = 0.2
"""A busy machine plays more slowly, rather than in ever longer strides."""


class Player(QObject):
    """The live model is fed all the time, whatever is shown."""

    played = Signal(object)
    """A ``ChangeSet`` of the model on show, unless that is the live one and has only moved on."""
    jumped = Signal()
    """Another moment is on show, or the present again."""
    pace_changed = Signal()

    def __init__(self, live: ClusterModel, parent: QObject | None = None, *, has_cluster: bool = True) -> None:
        super().__init__(parent)
        self.history: Final = ModelHistory(live)
        self.shown: Final = live.alias()
        self.has_cluster: Final = has_cluster
        """False for an opened file, which has no present."""
        self.speed = 1.0
        self._replay: Replay | None = None
        self._played_s = 0.0
        self._timer = QTimer(self, interval=FRAME_MS, timerType=Qt.TimerType.PreciseTimer)
        self._timer.timeout.connect(self._play_frame)

    @property
    def is_past(self) -> bool:
        """Whether the window shows anything but the present of a cluster."""
        return self._replay is not None or not self.has_cluster

    @property
    def is_playing(self) -> bool:
        """Whether the past moves."""
        return self._timer.isActive()

    @property
    def pace(self) -> float:
        """How fast time passes on the screen: 1 while live, 0 while paused."""
        return self.speed if self.is_playing else float(not self.is_past)

    @property
    def at_ms(self) -> float:
        """The moment on show."""
        return self.history.end_ms if self._replay is None else self._replay.at_ms

    def show(self, at_ms: float) -> None:
        """Stand still at a moment, or at the nearest one that is recorded."""
        history = self.history
        if not history.is_empty:
            self._switch(min(max(at_ms, history.start_ms), history.end_ms))

    def show_event(self, at_ms: float) -> bool:
        """Stand still just after the event with this time. False if it is not recorded."""
        history = self.history
        moment_ms = history.moment_of(at_ms)
        if is_recorded := not history.is_empty and history.start_ms <= moment_ms <= history.end_ms:
            self.show(moment_ms)
        return is_recorded

    def go_live(self) -> None:
        """Show the present, or the end of a file."""
        if not self.has_cluster:
            self.show(self.history.end_ms)
        elif self._replay is not None:
            self._switch(None)

    def step(self, step: int) -> None:
        """Show the next event of the timeline, or the previous one for a negative step; beyond them the end or the start."""
        moment_ms = self.history.event_beside(self.at_ms, step)
        self.show(moment_ms if moment_ms is not None else self.history.end_ms if step > 0 else self.history.start_ms)

    def pause(self) -> None:
        """Stand still at the moment on show."""
        self.show(self.at_ms)

    def play(self) -> None:
        """Move on from the moment on show. A file that has ended begins again."""
        if self._replay is None:
            return
        if self.at_ms >= self.history.end_ms and not self.has_cluster:
            self.show(self.history.start_ms)
        self._played_s = perf_counter()
        self._timer.start()
        self.pace_changed.emit()

    def set_speed(self, speed: float) -> None:
        """Play at one of :data:`SPEEDS`."""
        self.speed = speed
        self.pace_changed.emit()

    def advance(self, span_ms: float) -> None:
        """Play a span of the past at once. At the end the present takes over."""
        history, replay = self.history, self._replay
        assert replay is not None, "the past is on show"
        if replay.at_ms + span_ms >= history.end_ms:
            self.go_live()
        elif replay.at_ms < history.start_ms:
            # The bound has taken the frames that followed.
            self.show(history.start_ms)
            self.play()
        else:
            self.played.emit(replay.advance(replay.at_ms + span_ms))

    def _play_frame(self) -> None:
        before_s, self._played_s = self._played_s, perf_counter()
        self.advance(min(self._played_s - before_s, STRIDE_MAX_S) * 1000 * self.speed)

    def _switch(self, at_ms: float | None) -> None:
        # Not imported before the window's first paint.
        from kafkalab.ui.model.checkpoints import discard, without_collections

        self._timer.stop()
        with without_collections():
            before, self._replay = self._replay, None if at_ms is None else Replay(self.history, at_ms)
            self.shown.stand_for(self.history.live if self._replay is None else self._replay.model)
            if before is not None:
                discard(before.model)
        self.jumped.emit()
        self.pace_changed.emit()
        self.played.emit(self.shown.jump())
