"""Tracks the wall clock skew injected into each node."""

import threading
import time
from dataclasses import replace
from typing import Final

from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.events import ClockJumped, Event
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import ClockKey, ClockLevel

OFFSET_MAX_S: Final = 1_000_000 * 365 * 86_400
"""The maximum clock offset: one million years. It keeps a node's time within the range of Kafka's 64-bit millisecond timestamps."""


class ClockControl:
    """Tracks the offset of each node's wall clock from the system clock."""

    def __init__(self, hub: TelemetryHub, cause: str) -> None:
        self._hub = hub
        self._cause = cause
        self._offsets_ms: dict[int, int] = {}
        self._lock = threading.Lock()

    def offset_ms(self, node_id: int) -> int:
        """Return how far a node's clock is ahead of the system clock."""
        return self._offsets_ms.get(node_id, 0)

    def jump(self, node_id: int, seconds: float) -> int:
        """Move a node's clock by ``seconds``, and return its new total offset in milliseconds."""
        with self._lock:
            if not abs(self.offset_ms(node_id) / 1000 + seconds) <= OFFSET_MAX_S:
                text = translatable("Cannot shift the clock by {seconds:g} s. The total clock offset is limited to one million years.")
                raise HostError(text.format(seconds=seconds))
            offset_ms = self._offsets_ms[node_id] = self.offset_ms(node_id) + round(seconds * 1000)
            offset = offset_ms / 1000
            self._hub.level(ClockKey(node_id), ClockLevel(offset_seconds=offset) if offset_ms else None)
            at_ms = time.time() * 1000
            self._hub.emit(ClockJumped(at_ms=at_ms, node_id=-1, node=node_id, seconds=seconds, offset_seconds=offset, cause=self._cause))
        return offset_ms

    def true_time(self, node_id: int, event: Event) -> Event:
        """Convert an event's timestamp from the node's clock to the system clock, so that events from all nodes can be ordered."""
        offset_ms = self._offsets_ms.get(node_id)
        if not offset_ms:
            return event
        # An event that was created before the clock jumped needs no adjustment. To handle this, use the original or the adjusted timestamp,
        # whichever is closer to the current time.
        now_ms = time.time() * 1000
        at_ms = min(event.at_ms, event.at_ms - offset_ms, key=lambda candidate_ms: abs(candidate_ms - now_ms))
        return event if at_ms == event.at_ms else replace(event, at_ms=at_ms)
