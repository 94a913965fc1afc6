"""Runs a ZooKeeper server on its event loop, with the same interface as :class:`~kafkalab.engine.server.node.KafkaNode`."""

import asyncio
from collections.abc import Callable, Iterable

from kafkalab.common.bind_addresses import bind_addresses
from kafkalab.common.endpoints import address_text
from kafkalab.engine.broker.rules.gate import RuleGate
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.faults.disk import DiskFault
from kafkalab.engine.faults.network import LinkFault
from kafkalab.engine.log.disk.dir_lock import DirLocked
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.server.faulty_links import NodeLinks, Subject
from kafkalab.engine.server.listener import PortBusy
from kafkalab.engine.server.machine import Lock, Machine, this_machine
from kafkalab.engine.server.node_capture import NodeCapture
from kafkalab.engine.server.node_dirs import make_durable
from kafkalab.engine.server.node_spec import NodeFailed, NodeSpec
from kafkalab.engine.server.zookeeper.client_port import ZkClientPort
from kafkalab.engine.server.zookeeper.peers import EnsemblePeers
from kafkalab.engine.server.zookeeper.tap import ZkTap
from kafkalab.engine.telemetry.events import NodeStarted
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.zookeeper.ensemble.server.server import ZooKeeperServer
from kafkalab.engine.zookeeper.ensemble.server.settings import ZooKeeperSettings
from kafkalab.engine.zookeeper.ensemble.server.state import ZkServerState
from kafkalab.engine.zookeeper.ensemble.zab.history import check_data_dir
from kafkalab.engine.zookeeper.ensemble.zab.node import ZabNode


class ZooKeeperNode:
    """A ZooKeeper server node. All calls must come from its event loop's thread.

    :raises NodeFailed: if the config is invalid.
    """

    def __init__(
        self,
        spec: NodeSpec,
        sink: TelemetrySink,
        loop: asyncio.AbstractEventLoop,
        fail: Callable[[str], None],
        machine: Machine | None = None,
    ) -> None:
        try:
            settings = ZooKeeperSettings.parse(spec.config)
        except ConfigError as e:
            raise NodeFailed(str(e)) from e
        machine = self._machine = machine or this_machine(spec, loop)
        clock = machine.clock
        self._spec = spec
        self._sink = sink
        self._fail = fail
        self._lock: Lock | None = None
        self._is_ended = False
        self.is_disconnected = False
        self._links = NodeLinks(spec.node_id, loop, clock, machine.rng, self._connections, spec.link_faults)
        self._peers = EnsemblePeers(node_id=spec.node_id, cluster_id=spec.cluster_id, ensemble=spec.ensemble, loop=loop, links=self._links)
        self.zab = ZabNode(
            node_id=spec.node_id,
            voters=spec.ensemble,
            directory=spec.data_dir,
            storage=machine.storage,
            clock=clock,
            transport=self._peers,
            sink=sink,
            config=settings.zab,
            on_fatal=self._disk_failed,
        )
        self.server = ZooKeeperServer(ZkServerState(spec.node_id, settings, self.zab, len(spec.ensemble) < 2, clock, machine.rng), sink)
        self.capture = NodeCapture(spec, clock, sink, MetadataImage(), lambda: self._port.connections, ZkTap)
        self.rules = RuleGate(spec.node_id, clock, sink, spec.rules)
        """Holds the cluster's fault rules, so that this node has the same interface as a Kafka node. Rules match only Kafka requests, so
        they never fire on this node.
        """
        self._port = ZkClientPort(self.server, self._links, self.capture, machine.has_room_for_connection)

    def _connections(self) -> Iterable[Subject]:
        return (*self._peers.connections, *self._port.connections)

    async def start(self) -> None:
        """Load the stored data, bind the ports and start a leader election.

        :raises NodeFailed: if startup fails.
        """
        spec, machine, endpoint = self._spec, self._machine, self._spec.zookeeper_endpoint
        assert endpoint is not None, "a server has a client port"
        try:
            check_data_dir(machine.storage, spec.data_dir)
            make_durable(machine.storage, spec.data_dir)
            self._lock = machine.lock(spec.data_dir)
            self.zab.start(self.server)
            await self._port.bind(endpoint, spec.relay_endpoint_of(endpoint.name))
            if spec.peer_endpoint is not None:
                await self._peers.start(self.zab, bind_addresses(spec.peer_endpoint.host), spec.peer_endpoint.port)
        except DirLocked as e:
            raise NodeFailed(f"the directory {e.directory} is in use by process {e.pid}") from e
        except (StorageError, OSError, PortBusy) as e:
            raise NodeFailed(str(e)) from e
        address = address_text(*(endpoint.advertised or endpoint.local_address))
        self._sink.emit(NodeStarted(at_ms=machine.clock.wall_ms(), node_id=spec.node_id, role=ZOOKEEPER, address=address, pid=machine.pid))

    def _disk_failed(self, why: str) -> None:
        self._disconnect()
        # Deferred to avoid reentering ZAB.
        self._machine.clock.call_later(0.0, lambda: self._fail(why))

    def set_disk_faults(self, faults: tuple[DiskFault, ...]) -> None:
        """Replace all of the node's disk faults."""
        self._machine.storage.set_faults(faults)

    def set_link_faults(self, faults: tuple[LinkFault, ...]) -> None:
        """Replace all of the node's injected network faults."""
        self._links.set(faults)

    def set_clock_offset(self, offset_ms: int) -> None:
        """Set the node's wall clock offset relative to the system clock."""
        self._machine.clock.offset_ms = offset_ms

    def flush_telemetry(self) -> None:
        """Send pending telemetry and captured requests now, without waiting for the next reporting interval."""
        self._machine.clock.sample_now()
        self.capture.flush()

    def stop(self, on_stopped: Callable[[], None], *, handover_ms: float) -> None:
        """Stop the server.

        ZooKeeper has no leadership handover. The other servers detect the closed connections and hold an election if necessary.
        """
        if not self._is_ended:
            self.flush_telemetry()
            self._end(waits=True)
            on_stopped()

    def abandon(self, *, torn_tail_bytes: int | None = None) -> None:
        """Simulate killing the process. Pass ``torn_tail_bytes`` to simulate a power loss, in which each file keeps only that many bytes of
        unsynced data.
        """
        if not self._is_ended:
            self._end(waits=torn_tail_bytes is not None, torn_tail_bytes=torn_tail_bytes)

    def _disconnect(self) -> None:
        if not self.is_disconnected:
            self.is_disconnected = True
            self.zab.stop()
            self.server.stop()
            self.capture.stop()
            self._port.close()
            self._peers.close()
            self._links.close()

    def _end(self, *, waits: bool, torn_tail_bytes: int | None = None) -> None:
        self._is_ended = True
        self._disconnect()
        self._machine.disk_worker.close(wait=waits)
        self._machine.storage.close()
        if torn_tail_bytes is not None:
            self._machine.storage.lose_unsynced(torn_tail_bytes)
        if self._lock is not None:
            self._lock.release()
