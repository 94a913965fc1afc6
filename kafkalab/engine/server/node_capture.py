"""Captures the requests on a node's connections and publishes them as telemetry in batches. Each connection is recorded by its own
:class:`Tap`.
"""

import uuid
from collections.abc import Callable, Iterable, Mapping
from functools import partial
from typing import Any, Final, Protocol

from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.metadata.delta import MetadataDelta
from kafkalab.engine.metadata.image import MetadataImage, TopicImage
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.engine.server.tap import Tap
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.ring import CapturedBatch, CaptureSettings, RowChunk
from kafkalab.engine.telemetry.running_clock import wall_offset_ms

BATCH_INTERVAL_MS: Final = 100.0
CLOCK_STEP_MS: Final = 50.0
"""The stored offset between the wall clock and the running clock is updated only if it drifts by more than this amount. Applying every
small change could put request timestamps out of order.
"""
NAMES_REPEATED_AFTER: Final = 1_000
"""After this many new topics, all existing topics are reported again, so that short-lived topics do not push their names out."""


class RowSource(Protocol):
    """The interface for capturing one connection's requests. Each connection stores an implementation in its ``tap`` attribute."""

    connection_id: int
    is_changed: bool

    @property
    def is_attached(self) -> bool: ...

    def is_wanted(self) -> bool: ...

    def collect(self, wall_offset_ms: float, *, is_routine: bool) -> tuple[list[RowChunk], list[RowChunk]]: ...


class NodeCapture:
    """Manages request capture for one node. Capture has no overhead while it is disabled.

    :param connections: returns the node's inbound connections.
    :param new_tap: the class that captures one connection's requests. It depends on the wire protocol.
    """

    def __init__(
        self,
        spec: NodeSpec,
        clock: Clock,
        sink: TelemetrySink,
        image: MetadataImage,
        connections: Callable[[], Iterable[Any]],
        new_tap: Callable[..., RowSource] = Tap,
    ) -> None:
        self.node_id = spec.node_id
        self.settings = spec.capture
        self.name_of: Callable[[uuid.UUID], str | None] = image.topic_name
        self._new_tap = new_tap
        self._clock = clock
        self._sink = sink
        self._image = image
        self._connections = connections
        self._changed: list[RowSource] = []
        self._new_topics: dict[uuid.UUID, str] = {}
        self._created_count = 0
        self._timer: Timer | None = None
        self._wall_offset_ms = 0.0
        self._is_stopped = False
        self.postponed: set[int] = set()
        """The ids of the connections whose requests are not reported yet, because their application is still being looked up."""

    def configure(self, settings: CaptureSettings) -> None:
        """Apply new capture settings to both existing and future connections."""
        self.flush()
        self.settings = settings
        untapped: dict[int, list[RowChunk]] = {}
        for connection in self._connections():
            tap = connection.tap or self._new_tap(self, connection, is_new=False)
            connection.tap = tap if tap.is_wanted() else None
            if connection.tap is None:
                untapped[tap.connection_id] = []
        names = {topic_id: topic.name for topic_id, topic in self._image.topics_by_id.items()}
        self._sink.capture(CapturedBatch(self.node_id, (), untapped, names))

    def opened(self, connection: Any) -> None:
        """Start capturing the requests on a new connection."""
        if self.settings.of_clients and not self._is_stopped:
            connection.tap = self._new_tap(self, connection, is_new=True)

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Record the names of new topics, because captured requests may refer to a topic after it is deleted."""
        if not (self.settings.of_clients and delta.created_topics):
            return
        topics: Mapping[uuid.UUID, TopicImage] = delta.created_topics
        self._created_count += len(topics)
        if self._created_count >= NAMES_REPEATED_AFTER:
            self._created_count = 0
            topics = image.topics_by_id
        self._new_topics.update((topic_id, topic.name) for topic_id, topic in topics.items())
        self._arm()

    def changed(self, tap: RowSource) -> None:
        """Include this connection's newly captured requests in the next telemetry batch."""
        if not tap.is_changed:
            tap.is_changed = True
            self._changed.append(tap)
            self._arm()

    def flush(self, *, is_routine: bool = False) -> None:
        """Report all captured requests immediately."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        if self._is_stopped or not (self._changed or self._new_topics):
            return
        offset_ms = wall_offset_ms()
        if abs(offset_ms - self._wall_offset_ms) > CLOCK_STEP_MS:
            self._wall_offset_ms = offset_ms
        taps, self._changed = self._changed, []
        names, self._new_topics = self._new_topics, {}
        finished: list[RowChunk] = []
        unfinished: dict[int, list[RowChunk]] = {}
        for tap in taps:
            tap.is_changed = False
            if tap.connection_id in self.postponed:
                self.changed(tap)
            elif tap.is_attached:
                ended, unfinished[tap.connection_id] = tap.collect(self._wall_offset_ms, is_routine=is_routine)
                finished += ended
        self._sink.capture(CapturedBatch(self.node_id, finished, unfinished, names))

    def stop(self) -> None:
        """Publish the remaining captured requests as telemetry. The cluster host later marks any unfinished requests as ended, just as it
        does when a node's process is killed.
        """
        self.postponed.clear()
        self.flush()
        self._is_stopped = True
        for connection in self._connections():
            connection.tap = None

    def _arm(self) -> None:
        if self._timer is None and not self._is_stopped:
            self._timer = self._clock.call_later(BATCH_INTERVAL_MS, partial(self.flush, is_routine=True))
