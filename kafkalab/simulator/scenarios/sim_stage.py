"""A simulated cluster for scenarios. It runs on virtual time, and the simulator's invariants are checked after every step."""

import tempfile
import uuid
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any, Literal

from kafkalab.analysis.recording.about import SCENARIO_SOURCE
from kafkalab.analysis.telemetry.recorded import CommandGiven, ScenarioEnded, ScenarioStepped
from kafkalab.cluster.command import Call
from kafkalab.engine.metadata.image import BrokerRegistration
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.server.node_network import NodeNetwork
from kafkalab.engine.telemetry.events import Event
from kafkalab.simulator.checks.invariants import Invariants
from kafkalab.simulator.recorder import record_world
from kafkalab.simulator.scenarios.stage import (
    CLIENT_ID,
    QUICK,
    REQUEST_WITHIN_S,
    NodeFiles,
    PartitionState,
    Pending,
    ReplicaState,
    ScenarioStage,
    Setup,
    Step,
)
from kafkalab.simulator.world.loop import SimLoop
from kafkalab.simulator.world.machine import WALL_START_MS
from kafkalab.simulator.world.node import SimNode
from kafkalab.simulator.world.world import SimWorld


class SimStage(ScenarioStage):
    """Runs a scenario script in the simulator.

    :param seed: the seed for all random choices.
    :param watched: whether to check the simulator's invariants after every step, in addition to the script's own checks.
    :param record: the path of a recording to write, or True to record in memory.
    """

    name = "simulator"

    def __init__(
        self,
        setup: Setup,
        *,
        seed: int = 1,
        watched: bool = True,
        tell: Callable[[Step], None] | None = None,
        record: Path | Literal[True] | None = None,
    ) -> None:
        self.world = SimWorld(
            seed,
            brokers=setup.brokers,
            controllers=setup.controllers,
            config={**QUICK, **setup.config},
            log_dirs=setup.log_dirs,
        )
        super().__init__(self.world, tell)
        path = None if record is True else record
        self.recorder = None if record is None else record_world(self.world, path, source=SCENARIO_SOURCE, title="")
        if watched:
            Invariants(self.world, unclean=setup.may_lose)
        self._began_ms = 0.0
        self._asking: dict[SimLoop, NodeNetwork] = {}

    @property
    def now_s(self) -> float:
        return (self.world.now_ms - self._began_ms) / 1000.0

    def wall_ms(self) -> int:
        return WALL_START_MS + int(self.world.now_ms)

    def sleep(self, seconds: float) -> None:
        self.world.run(seconds * 1000.0)

    def holds_within(self, condition: Callable[[], bool], within_s: float) -> bool:
        world = self.world
        until_ms = world.now_ms + within_s * 1000.0
        while not condition():
            if not world.step(until_ms):
                return condition()
        return True

    # --- the cluster -----------------------------------------------------------------------------------

    def start(self) -> None:
        self.world.start()
        self._began_ms = self.world.now_ms

    def close(self) -> None:
        for loop in list(self._asking):
            self._disconnect(loop)
        self.world.close()

    def execute(self, call: Call) -> Any:
        self._note(CommandGiven, name=call.name, text=call.text())
        return super().execute(call)

    def tell(self, text: str) -> None:
        super().tell(text)
        self._note(ScenarioStepped, text=text, sight=self.steps[-1].sight)

    def note_verdict(self, scenario_id: str, violation: str | None) -> None:
        self._note(ScenarioEnded, scenario_id=scenario_id, violation=violation)
        if self.recorder is not None and violation is not None:
            self.recorder.note_failure(scenario_id, violation)

    def _note(self, kind: type[Event], **fields: Any) -> None:
        if self.recorder is not None:
            # Write the current offsets to the recording, so that they match the step's description. Periodic sampling is not enough,
            # because the last sample from a killed node may be out of date.
            self.recorder.catch_up()
            self.recorder.note(kind(at_ms=WALL_START_MS + self.world.now_ms, node_id=-1, **fields))

    def is_alive(self, node_id: int) -> bool:
        return self.world.nodes[node_id].is_alive

    def files(self, node_id: int) -> NodeFiles:
        return _SimFiles(self.world.nodes[node_id])

    def keep(self) -> str:
        folder = Path(tempfile.mkdtemp(prefix="kafkalab-scenario-"))
        for node in self.world.nodes.values():
            for name, inode in node.storage.files.items():
                path = folder / Path(name).relative_to(Path(name).anchor)
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_bytes(bytes(inode.content))
        return str(folder)

    # --- state -----------------------------------------------------------------------------------------

    def active_controller(self) -> int | None:
        return self.world.active_controller()

    def partition(self, topic: str, index: int) -> PartitionState | None:
        image = self.world.image()
        found = None if image is None else image.topics_by_name.get(topic)
        registration = None if found is None else found.partitions.get(index)
        if registration is None:
            return None
        return PartitionState(
            leader=registration.leader if registration.leader >= 0 else None,
            leader_epoch=registration.leader_epoch,
            partition_epoch=registration.partition_epoch,
            replicas=registration.replicas,
            isr=tuple(registration.isr),
            elr=registration.eligible_leader_replicas,
            last_known_elr=registration.last_known_elr,
        )

    def replica(self, node_id: int, topic: str, index: int) -> ReplicaState | None:
        node = self.world.nodes[node_id].node
        hosted = None if node is None or node.replica_manager is None else node.replica_manager.partition((topic, index))
        if hosted is None:
            return None
        return ReplicaState(
            is_leader=hosted.is_leader,
            leader_epoch=hosted.leader_epoch,
            log_start_offset=hosted.log.log_start_offset,
            log_end_offset=hosted.log.log_end_offset,
            high_watermark=hosted.high_watermark,
        )

    def topic_id(self, topic: str) -> uuid.UUID | None:
        image = self.world.image()
        found = None if image is None else image.topics_by_name.get(topic)
        return None if found is None else found.topic_id

    def broker_epoch(self, node_id: int) -> int:
        registration = self._registration(node_id)
        return -1 if registration is None else registration.broker_epoch

    def is_fenced(self, node_id: int) -> bool:
        registration = self._registration(node_id)
        return registration is None or registration.fenced

    def _registration(self, node_id: int) -> BrokerRegistration | None:
        image = self.world.image()
        return None if image is None else image.brokers.get(node_id)

    def events[E: Event](self, kind: type[E]) -> Sequence[E]:
        return [timed.event for timed in self.world.sink.events if isinstance(timed.event, kind)]

    # --- requests --------------------------------------------------------------------------------------

    def send(self, node_id: int, api_key: ApiKey, version: int, body: Mapping[str, Any], within_s: float = REQUEST_WITHIN_S) -> Pending:
        pending = Pending()
        loop = self.world.client_loop()
        network = self._asking[loop] = NodeNetwork(loop.as_asyncio, CLIENT_ID, self._address_of)

        def answered(response: Any | None) -> None:
            pending.finish(response)
            # Close the connection later, rather than from inside its own callback.
            self.world.at(self.world.now_ms, lambda: self._disconnect(loop))

        loop.run(lambda: network.send(node_id, api_key, body, answered, timeout_ms=within_s * 1000.0, version=version))
        return pending

    def _address_of(self, node_id: int) -> tuple[str, int] | None:
        spec = self.world.nodes[node_id].spec
        port = spec.broker_port or spec.controller_port
        return None if port is None else (spec.host, port)

    def _disconnect(self, loop: SimLoop) -> None:
        network = self._asking.pop(loop, None)
        if network is not None:
            # Close the connection gracefully. If the connection were reset, the ledger would assume that the client never read the last
            # response, and would count the affected records as in doubt.
            loop.run(self.world.network.hang_up, (loop,))
            loop.run(network.close)
            loop.kill()
            self.world.network.drop(loop)


class _SimFiles(NodeFiles):
    """The files on a node's simulated disks; writes are synced immediately."""

    def __init__(self, node: SimNode) -> None:
        self._node = node
        self._storage = node.storage
        self._root = node.spec.directories[0]

    def names(self, folder: str) -> list[str]:
        path = self._root / folder
        if not self._storage.is_dir(path):
            return []
        return sorted(f"{folder}/{name}" for name in self._storage.list_dir(path) if not self._storage.is_dir(path / name))

    def read(self, name: str) -> bytes:
        return self._storage.read(self._root / name)

    def write(self, name: str, content: bytes) -> None:
        self._mark_tampered()
        self._storage.replace(self._root / name, content)

    def remove(self, name: str) -> None:
        self._mark_tampered()
        self._storage.remove(self._root / name)

    def _mark_tampered(self) -> None:
        # Record the deliberate file changes as a power loss, so that the invariant checks allow committed records to be missing from this
        # node's disk.
        self._node.power_losses += 1
