"""The telemetry hub, which is the only object shared between threads.

Nodes publish telemetry to the hub, and readers drain it at their own pace. Publishing never fails and never waits for readers. For gauges
(the ``Level`` classes), the hub keeps the latest value per key, and each reader receives the keys that changed since it last drained the
hub. For events, each reader has a bounded queue and a count of the events dropped from it.
"""

import threading
from collections import deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Final, Protocol

from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.fencing import GaugeFence, is_fenced
from kafkalab.engine.telemetry.keys import Level, LevelKey, spec_of
from kafkalab.engine.telemetry.ledger_reports import NodeReport
from kafkalab.engine.telemetry.levels import PartitionKey, ReplicaKey, TopicKey
from kafkalab.engine.telemetry.ring import CapturedBatch, RequestRing
from kafkalab.engine.telemetry.view import LevelView

EVENTS_KEPT_MAX: Final = 65_536
_TOPIC_KEYS: Final = (TopicKey, PartitionKey, ReplicaKey)


class TelemetrySink(Protocol):
    """Receives the engine's events and gauges. Reporting never blocks or raises."""

    @property
    def keeps_levels(self) -> bool:
        """Whether this sink stores gauges. If not, callers skip sampling them."""

    def emit(self, event: Event) -> None:
        """Report an event."""

    def level(self, key: LevelKey, value: Level | None) -> None:
        """Set the latest value for a telemetry key. Passing None removes the key."""

    def capture(self, batch: CapturedBatch) -> None:
        """Store a batch of captured requests."""

    @property
    def keeps_ledger(self) -> bool:
        """Whether the ledger, which tracks record delivery, is enabled. If not, brokers collect no data for it."""

    def tally(self, report: NodeReport) -> None:
        """Forward a broker's report of produced and fetched records to the ledger."""


class BatchSink(TelemetrySink, Protocol):
    """A sink that also accepts telemetry from another process."""

    def take_in(self, events: Sequence[Event], levels: Mapping[LevelKey, Level | None], dropped: int) -> None:
        """Add a batch of telemetry atomically. The values in a batch are unordered, so applying only part of it could leave an inconsistent
        state.
        """


class HubSubscription:
    """A reader's subscription to the telemetry hub. Each subscription has its own queue and is drained by a single thread."""

    def __init__(self, hub: TelemetryHub, events_kept_max: int) -> None:
        self._hub = hub
        self._events: deque[Event] = deque(maxlen=events_kept_max)
        self._dropped = 0
        self._changed: set[LevelKey] = set()
        self._news = threading.Condition(hub._lock)
        self._waiting = False
        self._is_resting = False
        self.wakes_for_counters = True
        """Whether the reader is woken up when another process updates a counter. Readers that also poll on a timer can set this to
        False.
        """

    @property
    def is_resting(self) -> bool:
        """See :meth:`set_resting`."""
        return self._is_resting

    def set_resting(self, is_resting: bool) -> None:
        """While a reader rests, only events end its waits. It still drains every changed gauge, and other readers are not affected."""
        with self._news:
            self._is_resting = is_resting
            self._news.notify_all()

    def wait_changed(self, timeout_s: float) -> bool:
        """Wait until new telemetry is available. Return False on timeout."""
        with self._news:
            if not self._has_news():
                self._waiting = True
                self._news.wait(timeout_s)
                self._waiting = False
            return self._has_news()

    def _has_news(self) -> bool:
        return bool(self._events or (self._changed and not self._is_resting))

    def wake(self) -> None:
        """Wake the waiting reader even if no new telemetry is available."""
        with self._news:
            self._news.notify_all()

    def drain(self, events_max: int = 1_000) -> tuple[list[Event], Mapping[LevelKey, Level | None], int]:
        """Return the new events in order (at most ``events_max``), the changed gauges, and the number of events dropped so far.

        No gauges are returned until all queued events have been drained. Otherwise, the reader would apply old events on top of newer gauge
        values.
        """
        with self._hub._lock:
            count = min(events_max, len(self._events))
            events = [self._events.popleft() for _ in range(count)]
            if self._events:
                return events, {}, self._dropped
            levels = {key: self._hub._levels.get(key) for key in self._changed}
            self._changed.clear()
            return events, levels, self._dropped

    def close(self) -> None:
        """Stop receiving events and state updates."""
        with self._hub._lock:
            self._hub._readers.discard(self)


class TelemetryHub:
    """Collects events and state updates from all nodes and distributes them to readers."""

    keeps_levels = True

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._levels: dict[LevelKey, Level] = {}
        self._keys_by_topic: dict[str, set[LevelKey]] = {}
        self._sent_since_event: set[LevelKey] = set()
        self._fence = GaugeFence()
        self._readers: set[HubSubscription] = set()
        self.on_event: Callable[[Event], None] = lambda event: None
        """Called with each event on the reporting thread, before the event is delivered to readers. Used for logging."""
        self.requests: Final = RequestRing()
        self.on_capture: Callable[[CapturedBatch], None] = self.requests.add
        """Receives batches of captured requests. If a node runs in its own process, it replaces this callback with one that sends the
        batches to the parent process.
        """
        self.on_tally: Callable[[NodeReport], None] | None = None
        """Receives the brokers' ledger reports. Must be set before the nodes start."""

    @property
    def keeps_ledger(self) -> bool:
        """Whether the ledger is enabled."""
        return self.on_tally is not None

    def tally(self, report: NodeReport) -> None:
        """Forward a broker's report of produced and fetched records to the ledger."""
        if self.on_tally is not None:
            self.on_tally(report)

    def capture(self, batch: CapturedBatch) -> None:
        """Store a batch of captured requests."""
        self.on_capture(batch)

    def emit(self, event: Event) -> None:
        """Report an event to every reader."""
        self.on_event(event)
        with self._lock:
            self._sent_since_event.clear()
            for reader in self._readers:
                if len(reader._events) == reader._events.maxlen:
                    reader._dropped += 1
                reader._events.append(event)
                if reader._waiting:
                    reader._news.notify()

    def level(self, key: LevelKey, value: Level | None, node_id: int | None = None) -> None:
        """Set the latest telemetry value for a key, or remove the key if the value is None. ``node_id`` is the reporting node, if any.

        An unchanged value is normally not sent to readers again. However, it is resent if an event has been emitted since the last update,
        because readers may have changed their state in response to that event.
        """
        with self._lock:
            if value is None:
                is_unchanged = key not in self._levels
                self._sent_since_event.discard(key)
            else:
                is_unchanged = key in self._sent_since_event and not spec_of(type(key)).is_counter and value == self._levels.get(key)
                self._sent_since_event.add(key)
            self._store(key, value, node_id)
            if is_unchanged:
                return
            for reader in self._readers:
                reader._changed.add(key)
                if reader._waiting and not reader._is_resting:
                    reader._news.notify()

    def _store(self, key: LevelKey, value: Level | None, node_id: int | None) -> None:
        """Store a new telemetry value, unless it comes from a former controller, coordinator or ZooKeeper leader.

        If the update is rejected as stale, the current value is sent to readers again. This corrects any state that they have derived from
        the former leader's events.
        """
        if is_fenced(type(key)) and not self._fence.accepts(key, value, self._levels.get(key), node_id):
            return
        if value is None:
            if self._levels.pop(key, None) is not None and isinstance(key, _TOPIC_KEYS):
                self._keys_by_topic[key.topic].remove(key)
                if not self._keys_by_topic[key.topic]:
                    del self._keys_by_topic[key.topic]
        else:
            if key not in self._levels and isinstance(key, _TOPIC_KEYS):
                self._keys_by_topic.setdefault(key.topic, set()).add(key)
            self._levels[key] = value

    def take_in(self, events: Sequence[Event], levels: Mapping[LevelKey, Level | None], dropped: int, node_id: int | None = None) -> None:
        """Add telemetry that was collected in another process. Any events that were dropped there are added to the local count of dropped
        events.
        """
        for event in events:
            self.on_event(event)
        with self._lock:
            if events:
                self._sent_since_event.clear()
            are_counters = not events and all(
                spec_of(type(key)).is_counter and value is not None and key in self._levels for key, value in levels.items()
            )
            # Apply removals last. The other updates provide the node's current leadership term, which is needed to tell whether a removal
            # is stale.
            for key, value in sorted(levels.items(), key=lambda update: update[1] is None):
                self._store(key, value, node_id)
            for reader in self._readers:
                reader._changed.update(levels)
                reader._dropped += dropped
                for event in events:
                    if len(reader._events) == reader._events.maxlen:
                        reader._dropped += 1
                    reader._events.append(event)
                if reader._waiting and (events or not reader._is_resting) and (reader.wakes_for_counters or not are_counters):
                    reader._news.notify()

    def open_reader(self, events_kept_max: int = EVENTS_KEPT_MAX, *, topic: str | None = None) -> HubSubscription:
        """Subscribe to telemetry. The reader receives all current values, but only the events that are emitted after this call.

        :param topic: start with only the values that :meth:`topic_levels` returns. All later changes are still received.
        """
        reader = HubSubscription(self, events_kept_max)
        with self._lock:
            reader._changed.update(self._levels if topic is None else self._keys_by_topic.get(topic, ()))
            self._readers.add(reader)
        return reader

    def has_unread_levels(self) -> bool:
        """Whether a reader has yet to drain a changed gauge."""
        with self._lock:
            return any(reader._changed for reader in self._readers)

    def levels(self) -> dict[LevelKey, Level]:
        """A copy of all current telemetry values."""
        with self._lock:
            return dict(self._levels)

    def topic_levels(self, topic: str) -> dict[LevelKey, Level]:
        """A copy of the gauges of one topic, its partitions and their replicas. The cost does not depend on the other topics."""
        with self._lock:
            return {key: self._levels[key] for key in self._keys_by_topic.get(topic, ())}

    def view(self) -> LevelView:
        """Return a typed, point-in-time snapshot of all gauges."""
        return LevelView(self.levels())

    def forget(self, keys: Iterable[LevelKey]) -> None:
        """Remove several gauges, for example when a node is gone."""
        for key in keys:
            self.level(key, None)
