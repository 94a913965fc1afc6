"""Lesson fixtures: the manual's example, and a fake cluster whose state the test sets directly."""

import re
from dataclasses import replace
from pathlib import Path
from typing import Any, Final, cast

from kafkalab.analysis.telemetry.ledger import LedgerKey, LedgerLevel, ProducerCounts
from kafkalab.client.security import ClusterAccess
from kafkalab.cluster.command import Call
from kafkalab.cluster.commands.cluster import ForwardedCommands
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.snapshot import ClusterSnapshot, NodeFacts, build_snapshot
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.ring import Cursor, RingUpdate
from kafkalab.lab.workload.programs.roster import ProgramRoster
from kafkalab.learn.lessons.stage import LessonStage

MANUAL_PAGE: Final = (Path(__file__).parents[2] / "resources" / "manual" / "writing-lessons.md").read_text(encoding="utf-8")
EXAMPLE: Final[str] = re.findall(r"````markdown\n(.*?)````", MANUAL_PAGE, re.DOTALL)[0]


def lesson_file(folder: Path, text: str, name: str = "my-lesson.md") -> Path:
    """Write a lesson. ``~~~`` opens and closes a ``lesson`` block."""
    path = folder / name
    path.write_text(re.sub(r"~~~\n(.*?)~~~", r"```lesson\n\1```", text, flags=re.DOTALL), encoding="utf-8")
    return path


class PlayedCluster(ForwardedCommands):
    """Three fake brokers that only track their state. Supports ``kill``, ``pause`` and ``restart``."""

    def __init__(self) -> None:
        self.hub = TelemetryHub()
        self.access = ClusterAccess("127.0.0.1:1")
        self.data_dir = Path()
        self.calls: list[str] = []
        self._nodes = {
            node_id: NodeFacts(node_id=node_id, roles=frozenset({"broker"}), state="running", address="", pid=None, failure=None)
            for node_id in (1, 2, 3)
        }

    @property
    def stage(self) -> LessonStage:
        return LessonStage(cast(Any, self), ProgramRoster(lambda: self.access))

    def execute(self, call: Call) -> None:
        self.calls.append(call.python)
        node_id = call.values["node_id"]
        if node_id not in self._nodes:
            raise HostError(f"There is no node {node_id}.")
        self._nodes[node_id] = replace(self._nodes[node_id], state={"kill": "killed", "pause": "paused", "restart": "running"}[call.name])

    def count(self, acknowledged: int, lost: int = 0) -> None:
        """Set the ledger of the topic ``orders``."""
        self.hub.level(LedgerKey("orders"), LedgerLevel(producers=(ProducerCounts("shop", acknowledged, lost),)))

    def describe(self, *, sync: bool = True) -> ClusterSnapshot:
        return build_snapshot(cluster_id="", bootstrap_servers="127.0.0.1:1", nodes=self._nodes.values(), levels=self.hub.levels())

    def read_requests(self, cursor: Cursor) -> RingUpdate:
        return self.hub.requests.read(cursor)

    def flush_telemetry(self) -> None:
        pass
