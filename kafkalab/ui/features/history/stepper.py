"""Moves the window of a scenario's recording from step to step."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QObject, QTimer, Signal

from kafkalab.ui.bridge.player import FRAME_MS, Player
from kafkalab.ui.features.history.steps import RecordedScenario

READING_MS: Final = 4_000
"""How long Play stays at a step."""
GLIDE_FRAMES: Final = 45
"""From one step to the next. Steps are between a millisecond and a minute apart, so no one speed would suit."""


class Stepper(QObject):
    """The step on show follows from the player's moment, so the time strip can be used too. A jump there ends Play."""

    changed = Signal()
    """Another step is on show, or Play has begun or ended."""
    arrived = Signal()
    """It has gone to a step itself."""

    def __init__(self, player: Player, recorded: RecordedScenario) -> None:
        super().__init__(player)
        self._player = player
        self._steps = recorded.steps
        self._index_at = recorded.index_at
        self.index = -1
        """Of the last step that is done at the moment on show."""
        self._frames_left = 0
        self._timer = QTimer(self, singleShot=True)
        self._timer.timeout.connect(self._glide)
        player.played.connect(self._follow)
        player.pace_changed.connect(self.pause)

    @property
    def is_playing(self) -> bool:
        """Whether it goes on by itself."""
        return self._timer.isActive()

    @property
    def is_at_end(self) -> bool:
        """Whether the verdict is on show."""
        return self.index == len(self._steps) - 1

    def go_to(self, index: int) -> None:
        """Stand still just after a step."""
        self._player.show(self._steps[index].moment_ms)
        self.arrived.emit()

    def play(self) -> None:
        """Go through the remaining steps; from the verdict, through all."""
        if self.is_at_end:
            self.go_to(0)
            self._wait(READING_MS, GLIDE_FRAMES)
        else:
            self._player.pause()
            self._wait(0, GLIDE_FRAMES)
        self.changed.emit()

    def pause(self) -> None:
        """End Play."""
        self._timer.stop()
        self.changed.emit()

    def _wait(self, pause_ms: int, frames_left: int) -> None:
        self._frames_left = frames_left
        self._timer.start(pause_ms)

    def _glide(self) -> None:
        # A file that is still being read ends before its last steps.
        left_ms = min(self._steps[self.index + 1].moment_ms, self._player.history.end_ms) - self._player.at_ms
        if self._frames_left > 1 and left_ms > self._frames_left:
            self._player.advance(left_ms / self._frames_left)
            self._wait(FRAME_MS, self._frames_left - 1)
            return
        self.go_to(self.index + 1)
        if not self.is_at_end:
            self._wait(READING_MS, GLIDE_FRAMES)
            self.changed.emit()

    def _follow(self) -> None:
        if (index := self._index_at(self._player.at_ms)) != self.index:
            self.index = index
            self.changed.emit()
