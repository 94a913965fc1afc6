"""Replays the most important part of a lesson step in slow motion, then returns to the live view."""

from typing import Final

from PySide6.QtCore import QObject

from kafkalab.ui.bridge.player import SPEEDS, Player

MARGIN_MS: Final = 300.0
"""How much extra time to replay before and after the requested range. The margin is needed because telemetry arrives slightly after the
change that it reports.
"""
LENGTH_MAX_MS: Final = 12_000.0
SPEED_MAX: Final = 1 / 2


def speed_for(span_ms: float) -> float:
    """The lowest playback speed that keeps the replay reasonably short."""
    return min(next((speed for speed in SPEEDS if span_ms / speed <= LENGTH_MAX_MS), SPEED_MAX), SPEED_MAX)


class SlowReplay(QObject):
    """A slow-motion replay that the learner can pause and seek. The previous speed is restored afterwards."""

    def __init__(self, player: Player) -> None:
        super().__init__(player)
        self._player = player
        self._until_ms: float | None = None
        self._speed_before = player.speed
        player.played.connect(self._stop_if_finished)

    def play(self, from_ms: float, until_ms: float) -> None:
        """Start or restart the replay."""
        player = self._player
        self.stop()
        player.show(from_ms - MARGIN_MS)
        self._speed_before, self._until_ms = player.speed, until_ms + MARGIN_MS
        player.set_speed(speed_for(until_ms - from_ms + 2 * MARGIN_MS))
        player.play()

    def stop(self) -> None:
        """Return to the live view, even if the learner rewound manually."""
        if self._until_ms is not None:
            self._until_ms = None
            self._player.set_speed(self._speed_before)
        self._player.go_live()

    def _stop_if_finished(self) -> None:
        player = self._player
        if self._until_ms is not None and (not player.is_past or (player.is_playing and player.at_ms >= self._until_ms)):
            self.stop()
