"""Records a simulated cluster's activity in virtual time. The recorder adds timers, but it does not change the outcome of the simulation,
because it draws no random numbers.
"""

from dataclasses import replace
from pathlib import Path

from kafkalab.analysis.recording.about import About, RecordedNode
from kafkalab.analysis.recording.recorder import Recorder
from kafkalab.cluster.nodes.link_faults import links_level
from kafkalab.cluster.snapshot import keys_of_node
from kafkalab.engine.telemetry.events import Event, NodeCrashed, NodeKilled, NodeStopped
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import ClockKey, ClockLevel, LinksKey, RulesKey
from kafkalab.engine.telemetry.rules import RulesLevel
from kafkalab.simulator.checks.ledger import keep_ledger
from kafkalab.simulator.world.machine import WALL_START_MS
from kafkalab.simulator.world.world import SimWorld


class WorldRecorder(Recorder):
    """A recorder for a simulated cluster."""

    def __init__(self, world: SimWorld, about: About, path: Path | None) -> None:
        self._world, self._host = world, _Host(world)
        super().__init__(self._host.hub, about, path, self._host.now_ms)

    def poll(self) -> None:
        self._host.report_faults()
        super().poll()

    def catch_up(self) -> None:
        """Record the current state, including telemetry that the nodes have not sent yet."""
        for node in self._world.nodes.values():
            node.flush_telemetry()
        self.poll()


def record_world(world: SimWorld, path: Path | None, *, source: str, title: str) -> WorldRecorder:
    """Attach a recorder to a simulated cluster that has not started yet.

    If ``path`` is None, the recording is kept in memory. Otherwise, it is written to that file, which is finalized when the cluster is
    closed.

    :raises RecordingError: if the file cannot be created.
    """
    nodes = tuple(
        RecordedNode(node_id=node_id, is_broker=node.is_broker, is_controller=node.is_controller, is_zookeeper=node.spec.is_zookeeper)
        for node_id, node in world.nodes.items()
        if node.is_member
    )
    about = About(source=source, title=title, cluster_id=world.cluster_id, nodes=nodes, is_virtual_time=True)
    recorder = WorldRecorder(world, about, path)
    if not world.sink.keeps_ledger:
        keep_ledger(world)

    def poll() -> None:
        recorder.poll()
        world.at(world.now_ms + recorder.pause_ms, poll)

    poll()
    world.closers.insert(0, recorder.close)
    return recorder


class _Host:
    """Publishes a simulated cluster's telemetry to a ``TelemetryHub``, in the same way as for a live cluster."""

    def __init__(self, world: SimWorld) -> None:
        self.hub = TelemetryHub()
        self._world = world
        self._faults: dict[LevelKey, Level | None] = {}
        world.sink.watchers.append(self._on_event)
        world.sink.level_watchers.append(self.hub.level)

    def now_ms(self) -> float:
        return WALL_START_MS + self._world.now_ms

    def report_faults(self) -> None:
        world = self._world
        faults: dict[LevelKey, Level | None] = {
            LinksKey(): links_level(world.network.faults),
            RulesKey(): RulesLevel(rules=tuple(rules)) if (rules := world.rules()) else None,
        }
        for node_id, node in world.nodes.items():
            faults[ClockKey(node_id)] = ClockLevel(offset_seconds=node.offset_ms / 1000) if node.offset_ms else None
        for key, level in faults.items():
            if level != self._faults.get(key):
                self.hub.level(key, level)
        self._faults = faults

    def _on_event(self, event: Event) -> None:
        # Use the simulation's time, because the node's own clock may be wrong.
        self.hub.emit(replace(event, at_ms=self.now_ms()))
        if isinstance(event, NodeStopped | NodeKilled | NodeCrashed):
            self.hub.forget(keys_of_node(event.node_id, self.hub.levels()))
