"""Holds the gauges of an external cluster, and tracks which of them have changed."""

from typing import NamedTuple

from kafkalab.engine.telemetry.keys import Level, LevelKey


class GaugeChanges(NamedTuple):
    """The old and new values of the gauges that changed. None means that a gauge does not exist."""

    old: dict[LevelKey, Level | None]
    new: dict[LevelKey, Level | None]


class Gauges:
    """The latest value of each gauge."""

    def __init__(self) -> None:
        self.levels: dict[LevelKey, Level] = {}
        self._published: dict[LevelKey, Level | None] = {}

    def set(self, key: LevelKey, level: Level | None) -> None:
        """Set a gauge, or remove it if ``level`` is None."""
        old = self.levels.get(key)
        if old == level:
            return
        self._published.setdefault(key, old)
        if level is None:
            del self.levels[key]
        else:
            self.levels[key] = level

    def take_changes(self) -> GaugeChanges:
        """Return the changes since the last call."""
        old = {key: level for key, level in self._published.items() if level != self.levels.get(key)}
        self._published = {}
        return GaugeChanges(old, {key: self.levels.get(key) for key in old})
