"""Telemetry sinks: one records everything, and the other discards everything."""

from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import Level, LevelKey


class RecordingSink:
    """Records events in order, and the latest value of each gauge (None if it was removed)."""

    keeps_levels = True

    def __init__(self) -> None:
        self.events: list[Event] = []
        self.levels: dict[LevelKey, Level | None] = {}

    def emit(self, event: Event) -> None:
        """Record an event."""
        self.events.append(event)

    def level(self, key: LevelKey, value: Level | None) -> None:
        """Record a gauge value."""
        self.levels[key] = value

    def tally(self, report: object) -> None:
        """Discard a report for the ledger."""

    def of[Kind: Event](self, kind: type[Kind]) -> list[Kind]:
        """The events of one kind."""
        return [event for event in self.events if isinstance(event, kind)]


class NullSink:
    """A sink that discards everything, for cores under test."""

    keeps_levels = False

    def emit(self, event: Event) -> None:
        """Discard the event."""

    def level(self, key: LevelKey, value: Level | None) -> None:
        """Discard the value."""
