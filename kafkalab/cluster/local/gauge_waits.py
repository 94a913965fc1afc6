"""Waits for a cluster's gauges to change."""

import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import Final

from kafkalab.cluster.nodes.node_supervisor import seconds_left
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey

LEVELS_WAIT_S: Final = 1.0


class GaugeWaits:
    """Every wait ends early when ``closing`` is set."""

    def __init__(self, hub: TelemetryHub, closing: threading.Event) -> None:
        self._hub = hub
        self._closing = closing

    def wait_for(self, settled: Callable[[Mapping[LevelKey, Level]], bool], timeout: float, topic: str | None = None) -> bool:
        """Wait until the current telemetry values meet a condition. Return False on timeout."""
        with self.until(time.monotonic() + timeout, topic=topic) as versions:
            return any(settled(levels) for levels in versions)

    @contextmanager
    def until(
        self, deadline: float, *, kinds: tuple[type[LevelKey], ...] | None = None, topic: str | None = None
    ) -> Iterator[Iterator[Mapping[LevelKey, Level]]]:
        """Yield the current telemetry gauges, and yield them again after each change. Stop when the deadline passes or the cluster is
        closed.

        :param kinds: the gauge key types to include, or None for all types. Filtering avoids waking the caller for every partition
            change, which would slow down the nodes in a large cluster.
        :param topic: the only topic whose gauges are needed. Other gauges may be missing, so that the wait does not have to copy them.
        """
        reader = self._hub.open_reader(events_kept_max=1, topic=topic)
        levels: dict[LevelKey, Level] = {}

        def versions() -> Iterator[Mapping[LevelKey, Level]]:
            while not self._closing.is_set():
                _, changed, _ = reader.drain()
                for key, level in changed.items():
                    if kinds is not None and not isinstance(key, kinds):
                        continue
                    if level is None:
                        levels.pop(key, None)
                    else:
                        levels[key] = level
                yield levels
                remaining_s = seconds_left(deadline)
                if remaining_s <= 0:
                    return
                # Use a short timeout, because this wait is not interrupted when the cluster shuts down.
                reader.wait_changed(min(LEVELS_WAIT_S, remaining_s))

        try:
            yield versions()
        finally:
            reader.close()
