"""Collects the simulated nodes' events and gauges, stamped with virtual time."""

from collections import deque
from collections.abc import Callable
from typing import Final, NamedTuple

from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.ledger_reports import NodeReport
from kafkalab.engine.telemetry.ring import CapturedBatch
from kafkalab.simulator.world.scheduler import Scheduler

EVENTS_KEPT_MAX: Final = 100_000


class TimedEvent(NamedTuple):
    """A telemetry event, stamped with the simulation's virtual time. The event's own timestamp comes from a node's clock, which may be
    wrong.
    """

    at_ms: float
    event: Event


class SimSink:
    """A telemetry sink that keeps the most recent events and counts the dropped events."""

    def __init__(self, scheduler: Scheduler) -> None:
        self._scheduler = scheduler
        self.events: deque[TimedEvent] = deque(maxlen=EVENTS_KEPT_MAX)
        self.dropped = 0
        self.levels: dict[LevelKey, Level] | None = None
        """The latest value for each telemetry key, or None if the values are not collected. To collect them, assign a dict before the
        simulation starts.
        """
        self.on_tally: Callable[[NodeReport], None] | None = None
        """A callback that receives the brokers' client activity reports for the ledger. Set it before the simulation starts."""
        self.watchers: list[Callable[[Event], None]] = []
        self.level_watchers: list[Callable[[LevelKey, Level | None], None]] = []

    @property
    def keeps_levels(self) -> bool:
        """Whether this sink needs telemetry values, either to store them or to pass them to an observer."""
        return self.levels is not None or bool(self.level_watchers)

    def emit(self, event: Event) -> None:
        """Record an event."""
        if len(self.events) == EVENTS_KEPT_MAX:
            self.dropped += 1
        self.events.append(TimedEvent(self._scheduler.now_ms, event))
        for watch in self.watchers:
            watch(event)

    def level(self, key: LevelKey, value: Level | None) -> None:
        """Store the latest value for a telemetry key."""
        for watch in self.level_watchers:
            watch(key, value)
        if self.levels is not None:
            if value is None:
                self.levels.pop(key, None)
            else:
                self.levels[key] = value

    def capture(self, batch: CapturedBatch) -> None:
        """Do nothing, because simulated nodes do not capture requests."""

    @property
    def keeps_ledger(self) -> bool:
        """Whether the ledger is enabled."""
        return self.on_tally is not None

    def tally(self, report: NodeReport) -> None:
        """Forward a broker's report of produced and fetched records to the ledger."""
        if self.on_tally is not None:
            self.on_tally(report)

    def of(self, kind: type[Event]) -> list[Event]:
        """Return the events of the given type."""
        return [timed.event for timed in self.events if isinstance(timed.event, kind)]
