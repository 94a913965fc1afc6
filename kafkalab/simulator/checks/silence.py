"""Checks that a broker is fenced in time after it stops sending heartbeats.

The controller fences a broker after ``broker.session.timeout.ms`` without a heartbeat. Other faults can delay the commit of that change, so
the deadline includes a margin. The deadline applies only if the same controller stays active and running the whole time.
"""

from typing import Final

from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.simulator.world.cluster import SimCluster

LOOK_EVERY_MS: Final = 500.0
MARGIN_MS: Final = 10_000.0
SESSION_TIMEOUT: Final = "broker.session.timeout.ms"
SESSION_TIMEOUT_MS: Final = 9_000.0


class SilenceWatch:
    """Periodically looks for brokers that are down but not fenced."""

    def __init__(self, cluster: SimCluster) -> None:
        self._cluster = cluster
        configured = next(iter(cluster.nodes.values())).spec.config.get(SESSION_TIMEOUT)
        self._limit_ms = (SESSION_TIMEOUT_MS if configured is None else float(configured)) + MARGIN_MS
        self._next_ms = 0.0
        self._controller: tuple[int, int, int] | None = None
        """Node id, epoch and incarnation of the active controller."""
        self._controller_since_ms = 0.0
        self._silent: dict[int, tuple[int, float]] = {}
        """For each broker that is not running: its incarnation and when it went down."""

    def overdue(self, image: MetadataImage) -> str | None:
        """Return an error message if a broker should have been fenced by now, or None otherwise."""
        now_ms = self._cluster.now_ms
        if now_ms < self._next_ms:
            return None
        self._next_ms = now_ms + LOOK_EVERY_MS
        active = self._active()
        if active is None or active != self._controller:
            self._controller, self._controller_since_ms = active, now_ms
        for broker_id in self._cluster.broker_ids:
            sim = self._cluster.nodes[broker_id]
            since = self._silent.get(broker_id)
            broker = image.brokers.get(broker_id)
            if sim.is_running:
                self._silent.pop(broker_id, None)
            elif since is None or since[0] != sim.lives or broker is None or broker.fenced:
                # Reset the timer even if the broker is already fenced. Heartbeats that it sent before it died may still be in flight and
                # could unfence it again.
                self._silent[broker_id] = (sim.lives, now_ms)
            elif now_ms - max(since[1], self._controller_since_ms) > self._limit_ms:
                if active is not None:
                    return f"broker {broker_id} has been silent since {since[1]:.0f} ms, but controller {active[0]} has not fenced it"
        return None

    def _active(self) -> tuple[int, int, int] | None:
        node_id = self._cluster.active_controller()
        sim = None if node_id is None else self._cluster.nodes[node_id]
        if node_id is None or sim is None or not sim.is_running or sim.node is None or sim.node.raft is None:
            return None
        return node_id, sim.node.raft.epoch, sim.lives
