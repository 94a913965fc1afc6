"""Runs a node on its event loop: opens its files, creates its components and shuts them down. The Kafka logic itself is in the
components.
"""

import asyncio
import logging
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from kafkalab.common.endpoints import address_text
from kafkalab.common.texts import translatable
from kafkalab.engine.broker.dynamic_config import DynamicConfig
from kafkalab.engine.broker.rules.gate import RuleGate
from kafkalab.engine.broker.step_gates import Gate, StepGates
from kafkalab.engine.broker.topic_creation import TopicCreation
from kafkalab.engine.common.config import BrokerConfig, ConfigError
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.holds import Holds
from kafkalab.engine.common.ids import METADATA_PARTITION, ZERO_UUID
from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.coordinator.group import GroupCoordinator
from kafkalab.engine.faults.disk import DiskFault
from kafkalab.engine.faults.network import LinkFault
from kafkalab.engine.log.config import LogConfig
from kafkalab.engine.log.disk.dir_lock import DirLocked
from kafkalab.engine.log.disk.storage import StorageError
from kafkalab.engine.log.files.meta_properties import KRAFT_VERSION, ZOOKEEPER_VERSION
from kafkalab.engine.log.manager.manager import LogManager
from kafkalab.engine.log.partition.log import Log
from kafkalab.engine.metadata.bootstrap import read_bootstrap_file
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.metadata.loader import MetadataLoader
from kafkalab.engine.metadata.snapshot_generator import SnapshotGenerator
from kafkalab.engine.protocol.metadata_records import MetadataRecord
from kafkalab.engine.raft.config import RaftConfig
from kafkalab.engine.raft.node import RaftNode
from kafkalab.engine.raft.quorum_state_store import QuorumStateError
from kafkalab.engine.raft.snapshotted_log import SnapshottedLog
from kafkalab.engine.replica.manager import ReplicaManager
from kafkalab.engine.server.broker_cores import BrokerCores
from kafkalab.engine.server.controller_cores import ControllerCores
from kafkalab.engine.server.feature_guard import FeatureGuard
from kafkalab.engine.server.identity import identity_settings
from kafkalab.engine.server.ledger_reporter import LedgerReporter
from kafkalab.engine.server.listener import PortBusy
from kafkalab.engine.server.machine import Machine, this_machine
from kafkalab.engine.server.membership import QuorumMembership
from kafkalab.engine.server.metadata_log import open_metadata_log
from kafkalab.engine.server.node_capture import NodeCapture
from kafkalab.engine.server.node_connections import NodeConnections
from kafkalab.engine.server.node_context import NodeContext
from kafkalab.engine.server.node_dirs import ForeignDirectory, NodeDirectories
from kafkalab.engine.server.node_spec import NodeFailed, NodeSpec
from kafkalab.engine.telemetry.events import NodeStarted
from kafkalab.engine.telemetry.hub import TelemetrySink

if TYPE_CHECKING:
    from kafkalab.engine.server.zookeeper.membership import ZooKeeperMembership
    from kafkalab.engine.zookeeper.migration.driver import MigrationDriver

log = logging.getLogger(__name__)

GIVE_WAY_MS_PER_LOG: Final = 2.0
"""The approximate time for which the other nodes in this process are delayed while this node closes one log."""
GIVE_WAY_MS_MAX: Final = 2_000.0
GIVE_WAY_STEP_MS: Final = 50.0


class KafkaNode:
    """A node that acts as a broker, a controller, or both. All methods are called on the node's event loop thread."""

    def __init__(
        self,
        spec: NodeSpec,
        sink: TelemetrySink,
        loop: asyncio.AbstractEventLoop,
        fail: Callable[[str], None],
        machine: Machine | None = None,
    ) -> None:
        """``fail`` is called with the reason for a fatal error. ``machine`` defaults to the real machine."""
        machine = machine or this_machine(spec, loop)
        self._spec = spec
        self._sink = sink
        self._fail = fail
        self._machine = machine
        self._clock = machine.clock
        self._rng = machine.rng
        self._config = BrokerConfig({**spec.config, **identity_settings(spec)})
        self._image = MetadataImage()
        self._context = NodeContext(spec, self._config, machine, loop, sink, self._image, fail)
        self._connections = NodeConnections(self._context, lambda: (0, 0) if self._broker is None else self._broker.record_bytes())
        self._disk_worker = machine.disk_worker
        self._storage = machine.storage
        self._is_on_zookeeper = "broker" in spec.roles and spec.mode is not MetadataMode.KRAFT
        paths = spec.directories if self._is_on_zookeeper else tuple(dict.fromkeys((spec.metadata_dir, *spec.directories)))
        version = ZOOKEEPER_VERSION if self._is_on_zookeeper else KRAFT_VERSION
        may_have_migrated = spec.roles == {"broker"} and spec.mode is not MetadataMode.ZOOKEEPER
        self._directories = NodeDirectories(spec.data_dir, paths, machine.lock, version=version, converts=may_have_migrated)
        self._zookeeper: ZooKeeperMembership | None = None
        self._directory_id = ZERO_UUID
        self._raft_log: Log | None = None
        self._metadata_log: SnapshottedLog | None = None
        self._snapshots: SnapshotGenerator | None = None
        self._raft: RaftNode | None = None
        self._controller: ControllerCores | None = None
        self._log_manager: LogManager | None = None
        self._broker: BrokerCores | None = None
        self._is_closing = False
        self._is_disconnected = False
        self._is_ended = False
        self._hands_over = True

    # --- its cores, for tests and the simulator --------------------------------------------------

    @property
    def is_disconnected(self) -> bool:
        """Whether all of the node's connections are closed. The node may still be writing files."""
        return self._is_disconnected

    @property
    def image(self) -> MetadataImage:
        """The committed metadata that this node has received so far."""
        return self._image

    @property
    def raft(self) -> RaftNode | None:
        """The node's Raft client (a voter or an observer), or None if it has not been created yet."""
        return self._raft

    @property
    def controller(self) -> QuorumController | None:
        """The node's controller, whether active or standby. None on a broker-only KRaft node. In ZooKeeper mode, brokers also have a
        controller.
        """
        if self._zookeeper is not None:
            return self._zookeeper.election.controller
        return None if self._controller is None else self._controller.controller

    @property
    def migration_driver(self) -> MigrationDriver | None:
        """The ZooKeeper migration driver. None unless this node is a controller and a migration is in progress."""
        return None if self._controller is None else self._controller.driver

    @property
    def topic_creation(self) -> TopicCreation | None:
        """Creates missing topics; None on a controller-only node."""
        return None if self._broker is None else self._broker.topic_creation

    @property
    def replica_manager(self) -> ReplicaManager | None:
        """The replica manager; None on a controller-only node."""
        return None if self._broker is None else self._broker.replica_manager

    @property
    def group_coordinator(self) -> GroupCoordinator | None:
        """The group coordinator; None on a controller-only node."""
        return None if self._broker is None else self._broker.group_coordinator

    @property
    def step_gates(self) -> StepGates | None:
        """The gates of the applications that are stepping; None on a controller-only node."""
        return None if self._broker is None else self._broker.step_gates

    def set_gates(self, gates: Sequence[Gate]) -> None:
        if self.step_gates is not None:
            self.step_gates.set(gates)

    @property
    def holds(self) -> Holds:
        """The members and producers whose timeouts are postponed."""
        return self._context.holds

    @property
    def metadata_log(self) -> Log | None:
        """The underlying metadata log, without snapshots."""
        return self._raft_log

    @property
    def broker_epoch(self) -> int:
        """The broker epoch, or -1 if the broker is not registered."""
        return -1 if self._broker is None else self._broker.lifecycle.broker_epoch

    # --- start ---------------------------------------------------------------------------------

    async def start(self) -> None:
        """Open the files, bind the ports, and either join the quorum or connect to ZooKeeper.

        :raises NodeFailed: if startup fails.
        """
        bootstrap = None
        try:
            await self._connections.secure()
            if self._is_on_zookeeper and not self._spec.cluster_id:
                await self._fetch_cluster_id()
            spec = self._spec
            self._directory_id = self._directories.open(self._storage, cluster_id=spec.cluster_id, node_id=spec.node_id, rng=self._rng)
            if not self._is_on_zookeeper:
                self._open_raft_log()
                bootstrap = read_bootstrap_file(self._storage, self._directories.metadata_dir)
            if "broker" in spec.roles:
                self._open_logs()
        except DirLocked as e:
            raise NodeFailed(f"the directory {e.directory} is in use by process {e.pid}") from e
        except (StorageError, ForeignDirectory, OSError, ConfigError) as e:
            raise NodeFailed(str(e)) from e
        loader = self._make_loader()
        if self._is_on_zookeeper:
            self._make_cores_on_zookeeper(loader)
        else:
            self._make_cores(loader, bootstrap)
        try:
            await self._connections.bind()
        except PortBusy as e:
            raise NodeFailed(str(e)) from e
        try:
            if self._raft is not None:
                self._raft.start()
        except (QuorumStateError, StorageError) as e:
            raise NodeFailed(str(e)) from e
        except ApiError as e:
            raise NodeFailed(e.message or str(e)) from e
        self._announce()
        if self._broker is not None:
            self._broker.start()

    async def _fetch_cluster_id(self) -> None:
        # ZooKeeper modules are imported lazily, so that a KRaft cluster never loads them.
        from kafkalab.engine.server.zookeeper.membership import ask_cluster_id

        self._spec = replace(self._spec, cluster_id=await ask_cluster_id(self._context, self._connections))
        self._context = replace(self._context, spec=self._spec)

    def _make_loader(self) -> MetadataLoader:
        loader = MetadataLoader(self._image)
        loader.add_publisher(FeatureGuard(self._fail_soon, is_controller="controller" in self._spec.roles))
        loader.add_publisher(DynamicConfig(self._spec.node_id, self._config))
        loader.add_publisher(self._connections.capture)
        loader.add_publisher(self._connections.rules)
        loader.add_publisher(self._connections.ledger)
        if self._connections.security is not None:
            loader.add_publisher(self._connections.security)
        return loader

    def _make_cores_on_zookeeper(self, loader: MetadataLoader) -> None:
        from kafkalab.engine.server.zookeeper.membership import ZooKeeperMembership
        from kafkalab.engine.server.zookeeper.migration import MigratingMembership

        assert self._log_manager is not None, "only brokers run on ZooKeeper"
        kind = MigratingMembership if self._spec.mode is MetadataMode.MIGRATING else ZooKeeperMembership
        self._zookeeper = kind(self._context, self._connections, loader)
        self._broker = BrokerCores(self._context, self._log_manager, self._zookeeper, self._connections, metadata_dir=None)
        loader.add_publisher(self._broker)

    def _make_cores(self, loader: MetadataLoader, bootstrap: Sequence[MetadataRecord] | None) -> None:
        spec, metadata_dir = self._spec, self._directories.metadata_dir
        raft = self._raft = self._make_raft(loader)
        if "controller" in spec.roles:
            self._controller = ControllerCores(
                self._context, loader, raft, self._connections, metadata_dir=metadata_dir, bootstrap=bootstrap
            )
        if self._log_manager is not None:
            membership = QuorumMembership(self._context, self._connections, raft)
            self._broker = BrokerCores(self._context, self._log_manager, membership, self._connections, metadata_dir=metadata_dir)
            loader.add_publisher(self._broker)
        # The snapshot generator is added last, because no other publisher depends on it.
        self._snapshots = SnapshotGenerator(
            loader,
            raft,
            node_id=spec.node_id,
            clock=self._clock,
            max_bytes=self._config.get_int("metadata.log.max.record.bytes.between.snapshots"),
            max_interval_ms=self._config.get_int("metadata.log.max.snapshot.interval.ms"),
        )
        loader.add_publisher(self._snapshots)

    def _open_raft_log(self) -> None:
        metadata_dir = self._directories.metadata_dir
        self._raft_log, self._metadata_log = open_metadata_log(metadata_dir, self._config, self._clock, self._storage)
        self._raft_log.on_storage_error = self._metadata_log_failed

    def _metadata_log_failed(self, _log: Log, error: OSError) -> None:
        why = translatable("the metadata log in {path} cannot be used: {reason}").format(
            path=str(self._directories.metadata_dir), reason=error.strerror or str(error)
        )
        if self._raft is None:
            self._fail_soon(why)
        elif not self._is_ended:
            self._raft.handle_disk_failed(why)

    def _quorum_failed(self, why: str) -> None:
        """Handle a fatal quorum error.

        Kafka halts immediately in this situation, so all connections are reset right away. The node exits after this callback returns.
        """
        self._connections.reset_accepted()
        self._fail_soon(why)

    def _fail_soon(self, why: str) -> None:
        # Deferred to avoid reentering the raft layer.
        self._clock.call_later(0.0, lambda: self._fail(why))

    def _open_logs(self) -> None:
        directories = self._directories
        self._log_manager = LogManager(
            list(self._spec.directories),
            LogConfig.from_broker(self._config),
            self._clock,
            self._storage,
            self._sink,
            self._spec.node_id,
            directory_ids={path: directory_id for path, directory_id in directories.ids.items() if path in self._spec.directories},
            failures=directories.failures,
        )
        self._log_manager.load(self._machine.turn_to_open_logs)

    def set_disk_faults(self, faults: tuple[DiskFault, ...]) -> None:
        """Replace all of the node's disk faults."""
        self._storage.set_faults(faults)

    @property
    def capture(self) -> NodeCapture:
        """The component that captures this node's requests."""
        return self._connections.capture

    @property
    def ledger(self) -> LedgerReporter:
        """The component that reports this node's activity to the ledger, which counts lost and duplicated records."""
        return self._connections.ledger

    def is_connected(self, instance: str) -> bool:
        """Whether a connection that this application instance opened is still open."""
        return self._connections.is_connected(instance)

    def flush_telemetry(self) -> None:
        """Report pending metrics and captured requests now, without waiting for the next reporting interval."""
        self._clock.sample_now()
        self.capture.flush()

    def set_link_faults(self, faults: tuple[LinkFault, ...]) -> None:
        """Replace all of the node's injected network faults."""
        self._connections.links.set(faults)

    @property
    def rules(self) -> RuleGate:
        """The component that applies the cluster's fault rules to this node's requests."""
        return self._connections.rules

    def set_clock_offset(self, offset_ms: int) -> None:
        """Set the node's wall clock offset relative to the system clock."""
        self._clock.offset_ms = offset_ms

    def _make_raft(self, loader: MetadataLoader) -> RaftNode:
        spec = self._spec
        controller = spec.controller_endpoint
        assert self._metadata_log is not None
        return RaftNode(
            node_id=spec.node_id,
            directory_id=self._directory_id,
            cluster_id=spec.cluster_id,
            voters=spec.voters,
            log=self._metadata_log,
            store=self._machine.quorum_state_store(self._directories.metadata_dir / str(METADATA_PARTITION), spec.voters),
            clock=self._clock,
            rng=self._rng,
            network=self._connections.network(f"raft-client-{spec.node_id}", self._voter_address, to_controllers=True),
            sink=self._sink,
            config=replace(RaftConfig.from_broker(self._config), listener_name=spec.quorum_listener),
            listener=loader,
            on_fatal=self._quorum_failed,
            endpoints={} if controller is None else {spec.quorum_listener: spec.quorum_address or controller.local_address},
            bootstrap_servers=spec.bootstrap_servers,
            can_become_voter="controller" in spec.roles,
        )

    def _voter_address(self, node_id: int) -> tuple[str, int] | None:
        assert self._raft is not None
        return self._raft.address_of(node_id)

    def _announce(self) -> None:
        spec = self._spec
        endpoint = spec.endpoints[0]
        self._sink.emit(
            NodeStarted(
                at_ms=self._clock.wall_ms(),
                node_id=spec.node_id,
                role=",".join(sorted(spec.roles)),
                address=address_text(*(endpoint.advertised or endpoint.local_address)),
                pid=self._machine.pid,
                cluster_id=spec.cluster_id,
            )
        )

    # --- end -----------------------------------------------------------------------------------

    def stop(self, on_stopped: Callable[[], None], *, handover_ms: float) -> None:
        """Perform a controlled shutdown. Spend up to ``handover_ms`` transferring leadership, then flush and close everything.

        If ``handover_ms`` is 0, the transfer is skipped. Pass 0 when no other node can take over.
        """
        self._hands_over = handover_ms > 0
        if self._broker is None or not self._hands_over or not self._config.get_boolean("controlled.shutdown.enable"):
            # With controlled.shutdown.enable=false, a shutdown looks like a crash. Other nodes detect the shutdown only when the broker's
            # session expires.
            self._close(on_stopped)
            return
        left = False

        def leave() -> None:
            nonlocal left
            if not left:
                left = True
                self._close(on_stopped)

        self._clock.call_later(handover_ms, leave)
        self._broker.begin_controlled_shutdown(leave)

    def _close(self, on_stopped: Callable[[], None]) -> None:
        if self._is_closing:
            return
        self._is_closing = True
        self._connections.stop_accepting()
        if self._broker is not None:
            self._broker.shutdown()
        if self.migration_driver is not None:
            self.migration_driver.leave()
        if self._zookeeper is not None:
            self._zookeeper.leave(lambda: self._disconnect(on_stopped))
        elif self._raft is None:
            self._disconnect(on_stopped)
        else:
            if not self._hands_over:
                self._raft.abandon()
            self._raft.shutdown(lambda: self._disconnect(on_stopped))

    def _disconnect(self, on_stopped: Callable[[], None]) -> None:
        """Close all connections now, and defer closing the files to a later event loop iteration.

        Sockets are not actually closed until the current event loop iteration ends. If the logs were flushed in the same iteration, clients
        would not see the disconnect until the flush had finished.
        """
        if self._is_ended:
            return
        if self._controller is not None:
            self._controller.close()
        if self._snapshots is not None:
            self._snapshots.stop()
        self._connections.close()
        logs = len(self._log_manager.logs()) if self._hands_over and self._log_manager is not None else 0
        self._clock.call_later(0.0, lambda: self._wait_for_new_leaders(min(logs * GIVE_WAY_MS_PER_LOG, GIVE_WAY_MS_MAX), on_stopped))

    def _wait_for_new_leaders(self, patience_ms: float, on_stopped: Callable[[], None]) -> None:
        """Wait for the new partition leaders to work through their queued requests, and then close this node's files.

        All brokers run in one process. Without this wait, the thread that closes the files would compete with the new leaders for the GIL.
        Brokers on separate machines do not have this problem.
        """
        if patience_ms >= GIVE_WAY_STEP_MS and not self._is_ended and self._machine.are_others_serving():
            self._clock.call_later(GIVE_WAY_STEP_MS, lambda: self._wait_for_new_leaders(patience_ms - GIVE_WAY_STEP_MS, on_stopped))
        else:
            self._close_files(on_stopped)

    def _close_files(self, on_stopped: Callable[[], None]) -> None:
        """Sync and close all files. The event loop keeps running, so that the node can still be killed."""
        if self._is_ended:
            return
        self._is_disconnected = True

        def logs_closed(failures: str) -> None:
            if failures:
                # It is enough to log the error. Without a clean shutdown marker, the node will recover all partition logs the next time it
                # starts.
                log.error("node %d could not close its logs: %s", self._spec.node_id, failures)
            if self._raft_log is None:
                end(None)
            else:
                self._raft_log.close(end)

        def end(refusal: ApiError | None) -> None:
            if refusal is not None:
                log.error("node %d could not close its metadata log: %s", self._spec.node_id, refusal)
            self._is_ended = True
            self._disk_worker.close(wait=True)
            self._storage.close()
            self._directories.release()
            on_stopped()

        if self._log_manager is None:
            logs_closed("")
        else:
            self._log_manager.close(self.broker_epoch, logs_closed)

    def abandon(self, *, torn_tail_bytes: int | None = None) -> None:
        """Simulate killing the process. Sockets are reset, files are left as they are, and other nodes are not notified.

        Pass ``torn_tail_bytes`` to simulate a power loss, in which each file keeps only that many bytes of unsynced data.
        """
        if self._is_ended:
            return
        self._is_ended = True
        if not self._is_disconnected:
            self._reset_connections()
        if self._log_manager is not None:
            self._log_manager.abandon()
        if self._raft_log is not None:
            self._raft_log.abandon()
        self._disk_worker.close(wait=torn_tail_bytes is not None)
        self._storage.close()
        if torn_tail_bytes is not None:
            self._storage.lose_unsynced(torn_tail_bytes)
        self._directories.release()

    def _reset_connections(self) -> None:
        """Reset all connections, and stop everything that would use them."""
        self._is_disconnected = True
        if self._raft is not None:
            self._raft.abandon()
        if self._snapshots is not None:
            self._snapshots.abandon()
        if self._controller is not None:
            self._controller.close()
        if self._zookeeper is not None:
            self._zookeeper.close()
        self._connections.reset()
        if self._broker is not None:
            self._broker.replica_manager.abandon()
