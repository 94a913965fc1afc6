"""A live cluster for scenarios. It is a ``Lab`` that uses real sockets and files, and runs in real time."""

import itertools
import socket
import struct
import tempfile
import threading
import time
import uuid
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any, Final

from kafkalab.cluster.options import Isolation
from kafkalab.cluster.snapshot import NodeSnapshot
from kafkalab.engine.common.ids import uuid_from_text
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.levels import (
    BrokerKey,
    BrokerLevel,
    PartitionKey,
    ReplicaKey,
    TopicKey,
)
from kafkalab.lab.api import Lab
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

LOOK_S: Final = 0.01
EVENTS_MAX: Final = 100_000
FRAME_BYTES_MAX: Final = 64 * 1024 * 1024
ALIVE: Final = ("starting", "running", "paused", "stopping")


class LiveStage(ScenarioStage):
    """Runs a scenario script on a live cluster (a ``Lab``).

    :param keep: whether to keep the node directories after the cluster is shut down.
    :param record: the path of a recording to write.
    """

    name = "live"

    def __init__(
        self,
        setup: Setup,
        *,
        tell: Callable[[Step], None] | None = None,
        keep: bool = False,
        isolation: Isolation = "thread",
        record: Path | None = None,
    ) -> None:
        self._kept = tempfile.mkdtemp(prefix="kafkalab-scenario-") if keep else None
        self.lab = Lab(
            brokers=setup.brokers,
            controllers=setup.controllers,
            data_dir=self._kept,
            isolation=isolation,
            config={**QUICK, **setup.config},
            log_dirs=setup.log_dirs,
            record=record,
        )
        super().__init__(self.lab, tell)
        self._reader = self.lab.hub.open_reader(EVENTS_MAX)
        self._events: list[Event] = []
        self._began_s = time.monotonic()
        self._numbers = itertools.count(1)
        self._asking: dict[threading.Thread, socket.socket | None] = {}
        self._asking_lock = threading.Lock()

    @property
    def now_s(self) -> float:
        return time.monotonic() - self._began_s

    def wall_ms(self) -> int:
        return int(time.time() * 1000)

    def sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    def holds_within(self, condition: Callable[[], bool], within_s: float) -> bool:
        deadline_s = time.monotonic() + within_s
        while not condition():
            if time.monotonic() >= deadline_s:
                return condition()
            time.sleep(LOOK_S)
        return True

    # --- the cluster -----------------------------------------------------------------------------------

    def start(self) -> None:
        self.lab.start()
        self._began_s = time.monotonic()

    def close(self) -> None:
        with self._asking_lock:
            asking = dict(self._asking)
        for connection in asking.values():
            if connection is not None:
                _disconnect(connection)
        self.lab.close()
        self._reader.close()
        for thread in asking:
            thread.join(REQUEST_WITHIN_S)

    def note_verdict(self, scenario_id: str, violation: str | None) -> None:
        if violation is not None:
            self.lab.note_failure(scenario_id, violation)

    def is_alive(self, node_id: int) -> bool:
        return self._node(node_id).state in ALIVE

    def files(self, node_id: int) -> NodeFiles:
        root = self.lab.data_dir / f"{'broker' if node_id in self.broker_ids else 'controller'}-{node_id}"
        return _LiveFiles(root / "dir-1" if (root / "dir-1").is_dir() else root)

    def keep(self) -> str:
        assert self._kept is not None, "the stage was created with keep=True"
        return self._kept

    # --- state -----------------------------------------------------------------------------------------

    def _node(self, node_id: int) -> NodeSnapshot:
        return self.lab.describe(sync=False).node(node_id)

    def active_controller(self) -> int | None:
        controller = self.lab.describe(sync=False).controller
        return None if controller < 0 else controller

    def partition(self, topic: str, index: int) -> PartitionState | None:
        level = self.lab.hub.view().get(PartitionKey(topic, index))
        if level is None:
            return None
        return PartitionState(
            leader=level.leader if level.leader >= 0 else None,
            leader_epoch=level.leader_epoch,
            partition_epoch=level.partition_epoch,
            replicas=level.replicas,
            isr=level.isr,
            elr=level.elr,
            last_known_elr=level.last_known_elr,
        )

    def replica(self, node_id: int, topic: str, index: int) -> ReplicaState | None:
        level = self.lab.hub.view().get(ReplicaKey(node_id, topic, index))
        if level is None:
            return None
        return ReplicaState(
            is_leader=level.is_leader,
            leader_epoch=level.leader_epoch,
            log_start_offset=level.log_start_offset,
            log_end_offset=level.log_end_offset,
            high_watermark=level.high_watermark,
        )

    def topic_id(self, topic: str) -> uuid.UUID | None:
        level = self.lab.hub.view().get(TopicKey(topic))
        return uuid_from_text(level.topic_id) if level is not None else None

    def _broker(self, node_id: int) -> BrokerLevel | None:
        return self.lab.hub.view().get(BrokerKey(node_id))

    def broker_epoch(self, node_id: int) -> int:
        level = self._broker(node_id)
        return -1 if level is None else level.broker_epoch

    def is_fenced(self, node_id: int) -> bool:
        level = self._broker(node_id)
        return level is None or level.fenced

    def events[E: Event](self, kind: type[E]) -> Sequence[E]:
        self._events += self._reader.drain(EVENTS_MAX)[0]
        return [event for event in self._events if isinstance(event, kind)]

    # --- requests --------------------------------------------------------------------------------------

    def send(self, node_id: int, api_key: ApiKey, version: int, body: Mapping[str, Any], within_s: float = REQUEST_WITHIN_S) -> Pending:
        pending = Pending()
        host, _, port = self._node(node_id).address.rpartition(":")
        number = next(self._numbers)

        def ask() -> None:
            response = None
            try:
                with socket.create_connection((host, int(port)), timeout=within_s) as connection:
                    with self._asking_lock:
                        self._asking[thread] = connection
                    response = _exchange(connection, api_key, version, number, body)
            except OSError, codec.DecodeError:
                # The broker is down, unreachable or too slow, so the outcome of the request is unknown.
                pass
            finally:
                with self._asking_lock:
                    self._asking.pop(thread, None)
                pending.finish(response)

        thread = threading.Thread(target=ask, name=f"kafkalab-scenario-{number}", daemon=True)
        with self._asking_lock:
            self._asking[thread] = None
        thread.start()
        return pending


def _exchange(connection: socket.socket, api_key: ApiKey, version: int, number: int, body: Mapping[str, Any]) -> Any:
    connection.sendall(b"".join(codec.encode_request(api_key, version, number, CLIENT_ID, body)))
    (size,) = struct.unpack(">i", _read(connection, 4))
    if not 0 < size <= FRAME_BYTES_MAX:
        raise codec.DecodeError(f"invalid response size of {size} bytes")
    frame = _read(connection, size)
    _, body_at = codec.read_response_header(api_key, version, frame)
    return codec.decode_response(api_key, version, frame, body_at)


def _read(connection: socket.socket, size: int) -> bytes:
    pieces = bytearray()
    while len(pieces) < size:
        piece = connection.recv(min(size - len(pieces), 1 << 20))
        if not piece:
            raise ConnectionResetError("the node closed the connection")
        pieces += piece
    return bytes(pieces)


def _disconnect(connection: socket.socket) -> None:
    try:
        connection.shutdown(socket.SHUT_RDWR)
    except OSError:
        # The connection is already closed.
        return


class _LiveFiles(NodeFiles):
    """The files in a local directory."""

    def __init__(self, root: Path) -> None:
        self._root = root

    def names(self, folder: str) -> list[str]:
        path = self._root / folder
        return sorted(f"{folder}/{entry.name}" for entry in path.iterdir() if entry.is_file()) if path.is_dir() else []

    def read(self, name: str) -> bytes:
        return (self._root / name).read_bytes()

    def write(self, name: str, content: bytes) -> None:
        (self._root / name).write_bytes(content)

    def remove(self, name: str) -> None:
        (self._root / name).unlink()
