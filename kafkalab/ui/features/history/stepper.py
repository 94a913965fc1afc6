"""Steps through the recording of a scenario."""

from typing import Final

from PySide6.QtCore import QObject, QTimer, Signal

from kafkalab.ui.bridge.player import FRAME_MS, Player
from kafkalab.ui.features.history.steps import RecordedScenario

READING_MS: Final = 4_000
"""How long automatic playback pauses at each step."""
GLIDE_FRAMES: Final = 45
"""The number of animation frames for moving from one step to the next. A fixed playback speed would not work, because steps can be anywhere
from a millisecond to a minute apart.
"""


class Stepper(QObject):
    """Steps through a recorded scenario. The current step is derived from the playback position, so the user can also change steps by
    seeking in the timeline. Manual seeking stops automatic playback.
    """

    changed = Signal()
    """Emitted when the current step changes, or playback starts or stops."""
    arrived = Signal()
    """Emitted when this object has moved the playback position to a scenario step. Not emitted when the user seeks manually."""

    def __init__(self, player: Player, recorded: RecordedScenario) -> None:
        super().__init__(player)
        self._player = player
        self._steps = recorded.steps
        self._index_at = recorded.index_at
        self.index = -1
        """The index of the last step that finished at or before the current playback position."""
        self._frames_left = 0
        self._timer = QTimer(self, singleShot=True)
        self._timer.timeout.connect(self._animate_step)
        player.played.connect(self._sync_with_player)
        player.pace_changed.connect(self.pause)

    @property
    def is_playing(self) -> bool:
        """Whether the steps advance automatically."""
        return self._timer.isActive()

    @property
    def is_at_end(self) -> bool:
        """Whether playback has reached the last step, which shows the scenario's result."""
        return self.index == len(self._steps) - 1

    def go_to(self, index: int) -> None:
        """Jump to the moment just after the given step, and pause playback."""
        self._player.show(self._steps[index].moment_ms, is_event=True)
        self.arrived.emit()

    def play(self) -> None:
        """Play the remaining steps. If playback has already reached the end, start from the beginning."""
        if self.is_at_end:
            self.go_to(0)
            self._wait(READING_MS, GLIDE_FRAMES)
        else:
            self._player.pause()
            self._wait(0, GLIDE_FRAMES)
        self.changed.emit()

    def pause(self) -> None:
        """Pause playback."""
        self._timer.stop()
        self.changed.emit()

    def _wait(self, pause_ms: int, frames_left: int) -> None:
        self._frames_left = frames_left
        self._timer.start(pause_ms)

    def _animate_step(self) -> None:
        # Do not seek past the history loaded so far. While the file is still loading, the last steps may not be available yet.
        left_ms = min(self._steps[self.index + 1].moment_ms, self._player.history.end_ms) - self._player.at_ms
        if self._frames_left > 1 and left_ms > self._frames_left:
            self._player.advance(left_ms / self._frames_left)
            self._wait(FRAME_MS, self._frames_left - 1)
            return
        self.go_to(self.index + 1)
        if not self.is_at_end:
            self._wait(READING_MS, GLIDE_FRAMES)
            self.changed.emit()

    def _sync_with_player(self) -> None:
        if (index := self._index_at(self._player.at_ms)) != self.index:
            self.index = index
            self.changed.emit()
