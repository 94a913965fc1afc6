"""Defines the host object, which manages the life cycle of one local cluster.

The app, the CLI and :class:`kafkalab.Lab` all use the host. The commands for a running cluster are defined in
:mod:`kafkalab.lab.commands.cluster`. Their effects can be observed through telemetry.
"""

from __future__ import annotations

import errno
import logging
import os
import shutil
import sys
import threading
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from random import Random, SystemRandom
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.why.history import EventHistory
from kafkalab.client.connection import preferred_version
from kafkalab.client.login import ADMIN
from kafkalab.client.quorum import add_voter, let_voters_change, remove_voter, unregister_controller
from kafkalab.client.security import ClusterAccess
from kafkalab.client.topics import create_topic, delete_topic, write_first
from kafkalab.compat.modules import logger_name
from kafkalab.control.registry_service import RegistryCluster, RegistryService
from kafkalab.control.service import ControlService
from kafkalab.control.startup import start_serving
from kafkalab.engine.common.config import ConfigError, settings_without_effect, warning_of
from kafkalab.engine.common.endpoints import LOOPBACK, Address, ListenerReach, address_text
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.common.missing_parts import explain_missing
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.log.disk.dir_lock import WINDOW, DirLock, DirLocked
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.codec import make_ready
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.server.node_runner import NodeRunner
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.engine.telemetry.events import BrokersAbsent, Event
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import BrokerKey, Level, LevelKey, QuorumKey
from kafkalab.engine.telemetry.membership import NodeRemoved
from kafkalab.engine.telemetry.rules import Rule
from kafkalab.engine.telemetry.voice import Voice
from kafkalab.engine.telemetry.zookeeper import EnsembleKey, ZkBrokerKey, ZnodeKey
from kafkalab.lab.admin import AdminClient
from kafkalab.lab.broker_removal import BrokerRemoval
from kafkalab.lab.command import BY_YOU
from kafkalab.lab.data_dir.absent_brokers import find_absent_brokers
from kafkalab.lab.data_dir.kafka_folder import find_kafka_node, keeping_records, log_kafka_node
from kafkalab.lab.data_dir.own_files import delete_node_files
from kafkalab.lab.errors import ClusterStartError, DataDirInUse, HostError, RequestRejected
from kafkalab.lab.health import why_never_ready, why_offline, why_unhealthy
from kafkalab.lab.interface import ClusterInterface
from kafkalab.lab.new_topics import create_missing
from kafkalab.lab.nodes.clocks import ClockControl
from kafkalab.lab.nodes.disk_faults import DiskControl
from kafkalab.lab.nodes.link_faults import LinkControl
from kafkalab.lab.nodes.log_access import LogAccess
from kafkalab.lab.nodes.node_supervisor import NodeSupervisor, RunState, seconds_left, wall_ms
from kafkalab.lab.nodes.process_runner import ProcessRunner
from kafkalab.lab.nodes.rule_control import RuleControl
from kafkalab.lab.nodes.runner import RunnerFactory
from kafkalab.lab.nodes.starvation import watch_for_starvation
from kafkalab.lab.options import ClusterOptions, RecordOptions
from kafkalab.lab.plan.access import AccessSetup
from kafkalab.lab.plan.layout import (
    BROKER,
    CONTROLLER,
    ClusterPlan,
    NodePlan,
    plan,
    with_broker,
    with_controller,
    with_quorum,
    with_rack,
    without_node,
)
from kafkalab.lab.plan.ports import accepts_connections
from kafkalab.lab.plan.reach import reach_of, warning_of_reach
from kafkalab.lab.plan.settings import ensemble_settings, node_settings
from kafkalab.lab.queries.state import READY_TIMEOUT_S as READY_TIMEOUT_S
from kafkalab.lab.recorded_commands import RecordedCommands
from kafkalab.lab.secure.folder import FOLDER_NAME, unmark_secure
from kafkalab.lab.secure.users import set_up_access
from kafkalab.lab.snapshot import ClusterSnapshot, build_snapshot
from kafkalab.lab.temporary_directory import OwnedTemporaryDirectory, keep_directory
from kafkalab.lab.watchers.event_log import EventLog
from kafkalab.lab.watchers.findings import FindingsWatch
from kafkalab.lab.watchers.ledger import LedgerWatch

if TYPE_CHECKING:
    from kafkalab.lab.java.supervisor import JavaSurroundings
    from kafkalab.lab.secure.setup import SecuritySetup

_log = logging.getLogger(logger_name(__name__))

LEVELS_WAIT_S: Final = 1.0
LISTENING_RETRY_S: Final = 0.002
MANY_LOGS: Final = 200
"""If the cluster has at least this many logs, the brokers are not started until a controller is active. At this size, loading the logs
takes longer than electing a controller.
"""
ACTIVE_CONTROLLER_WAIT_S: Final = 3.0
SWITCH_INTERVAL_S: Final = 0.0001
"""How long a thread may hold the GIL while other threads are waiting.

If the application that embeds the cluster has a CPU-bound thread, a node waits this long to reacquire the GIL after every system call. The
interval must therefore be short.
"""
OWN_PROCESS_SWITCH_INTERVAL_S: Final = 0.002
"""The GIL switch interval to use when the process is dedicated to running nodes.

A short interval is expensive, because every waiting thread wakes up once per interval. With an interval of 0.1 ms, offset commits took
twice as long under load.
"""
READY_TOPIC: Final = "__kafkalab_ready"
"""A temporary topic for the readiness check, which produces one record to it."""
RACK: Final = "broker.rack"
FREE_BYTES_MIN: Final = 8 << 20
"""The minimum free disk space: enough for the initial files of new nodes and a few thousand records."""
HOST_LOCK_FILE: Final = ".kafkalab.lock"
"""The lock file that KafkaLab creates when its data directory is an Apache Kafka log directory. Kafka ignores this file."""


class LocalCluster(RecordedCommands, ClusterInterface):
    """A cluster that runs on this machine. :class:`kafkalab.Lab` exposes every member without a leading underscore, so those members are
    part of the public API.

    :param has_own_process: whether the process is dedicated to the cluster.
    :param has_window: whether the cluster is open in the desktop app. This is recorded in the data directory's lock file, where other
        processes can read it.
    :param on_command: called with the name of each command that the control API has run.
    :raises HostError: if an option is invalid.
    :raises ConfigError: if a config is unknown or has an invalid value.
    """

    def __init__(
        self,
        options: ClusterOptions | None = None,
        *,
        has_own_process: bool = False,
        has_window: bool = False,
        runner_factory: RunnerFactory | None = None,
        rng: Random | None = None,
        on_command: Callable[[str], None] = lambda name: None,
    ) -> None:
        options = options if options is not None else ClusterOptions()
        self._options: Final = options
        self._record = options.record
        self._listeners = options.check()
        self._access = self._access_to_make = _access_of(options)
        self._settings = {**self._access.config, **node_settings(options.config, options.brokers, on_zookeeper=bool(options.zookeeper))}
        self.hub: Final = TelemetryHub()
        """The hub that collects telemetry from all nodes."""
        self._ring = self.hub.requests
        self._findings = FindingsWatch(self.hub, lambda: None if self._registry is None else self._registry.loaded_state())
        self._ledger = LedgerWatch(self.hub, self._findings.take_ledger)
        self._voice = Voice(self._name_of)
        self._event_log = EventLog(self._voice)
        self._events = EventHistory()
        self.hub.on_event = self._record_event
        self._has_own_process = has_own_process
        self._has_window = has_window
        self._on_command = on_command
        self._control: ControlService | None = None
        self._registry: RegistryService | None = None
        self._rng = rng or SystemRandom()
        self._data_dir: Path | None = None
        self._dir_lock: DirLock | None = None
        self._plan: ClusterPlan | None = None
        self._security: SecuritySetup | None = None
        self._temporary_directories: list[OwnedTemporaryDirectory] = []
        self._users_to_make: Mapping[str, str] = {}
        self._topics_to_make = options.topics
        self._closing = threading.Event()
        self._is_worker_due = options.connect
        self._closed = False
        self._admin = AdminClient(self._reachable_brokers, self._closing)
        self._removing = threading.Lock()
        """Serializes broker removals. If two brokers were removed concurrently, each could receive the other's replicas."""
        self._old_switch_interval: float | None = None
        self._links = LinkControl(self.hub, lambda: self.node_ids, self._apply_link_faults, BY_YOU, lambda: self.zookeeper_ids)
        self._clocks = ClockControl(self.hub, BY_YOU)
        self._rules = RuleControl(self.hub, self._apply_rules)
        self._has_sockets = runner_factory is None
        """False if a test supplies its own node runners, which do not open sockets."""
        runners: RunnerFactory = runner_factory or (ProcessRunner if options.isolation == "process" else NodeRunner)
        self._supervisor = NodeSupervisor(self.hub, runners, self._links, self._clocks, self._rules, self._closing)
        self._disks = DiskControl(self._supervisor)
        self._logs = LogAccess(self._supervisor, self.hub, self._wait_for_levels)

    # --- the cluster as a whole ------------------------------------------------------------------

    def start(self) -> None:
        """Start all nodes and wait until they are listening.

        :raises ClusterStartError: if some nodes failed to start. The other nodes keep running.
        :raises HostError: if no node was started, because a port or directory is in use or a file is corrupt.
        """
        with self._supervisor.changed:
            if self._plan is not None or self._closed:
                raise HostError(translatable("The cluster has already been started."))
            if unheeded := settings_without_effect(self._settings):
                _log.warning(warning_of(unheeded))
            cluster = self._prepare()
            self._prepare_registry(cluster)
            if self._options.control is not None and self._has_sockets:
                self._control = ControlService(
                    self,
                    self._options,
                    self._supervisor,
                    self._closing,
                    self._on_command,
                    events=self._events,
                    access=self._own_access,
                    reach=self._reach,
                    on_reset=self._own_registry().reload,
                )
            if self._options.zookeeper:
                self._prepare_migration()
            if self._record is not None:
                self._start_recording(self._record, self.hub, cluster)
            if warning := warning_of_reach(cluster, self._listeners.protocols):
                _log.warning(warning)
            if absent := find_absent_brokers(self.data_dir, cluster):
                self.hub.emit(BrokersAbsent(at_ms=wall_ms(), node_id=-1, broker_ids=absent.broker_ids, cost=absent.cost))
            first = [node.node_id for node in (*cluster.zookeepers, *cluster.controllers)]
            others = [node_id for node_id in self._supervisor.nodes if node_id not in first]
        self._findings.start()
        self._ledger.start()
        if self._has_own_process:
            watch_for_starvation(self.hub, self._closing)
        failures: dict[int, str] = {}
        for node_id in first:
            self._supervisor.launch(node_id)
        if self._options.isolation == "thread":
            # Start the controllers or ZooKeeper servers first, so that the brokers can connect without retrying.
            failures.update(self._supervisor.await_started(first))
            first = []
            if not failures and not cluster.zookeepers and sum(self._estimate_log_count(node_id) for node_id in others) >= MANY_LOGS:
                self._await_active_controller()
        for node_id in others:
            self._supervisor.launch(node_id)
        failures.update(self._supervisor.await_started([*first, *others]))
        with self._supervisor.changed:
            if self._control is not None and not self._closed:
                start_serving(self._control)
        if failures and not self._closing.is_set():
            raise ClusterStartError(failures)

    def _record_event(self, event: Event) -> None:
        self._events.add(event)
        self._event_log.write(event)

    def _name_of(self, node_id: int) -> str:
        node = self._supervisor.nodes.get(node_id)
        roles = () if node is None else tuple(node.plan.roles)
        return f"{roles[0] if len(roles) == 1 else 'node'} {node_id}"

    def _estimate_log_count(self, node_id: int) -> int:
        """The approximate number of logs that a node will open when it starts."""
        logs = 0
        for directory in self._supervisor.node(node_id).spec.directories:
            with suppress(OSError):
                logs += len(os.listdir(directory))
        return logs

    def _await_active_controller(self) -> None:
        """Wait briefly until a controller is active and has loaded the broker registrations.

        The brokers start only after this wait, because all nodes share the GIL and loading many logs would slow down the controller
        election. A slow election would also keep killed brokers' sessions alive for longer, because session timeouts do not start until a
        controller is elected.
        """
        with self._levels_until(time.monotonic() + ACTIVE_CONTROLLER_WAIT_S, kinds=(BrokerKey,)) as versions:
            for brokers in versions:
                if brokers:
                    return

    def wait_until_ready(self, timeout: float = READY_TIMEOUT_S) -> float:
        """Wait until every running broker is online and a record has been produced with acks=all.

        :returns: the :func:`time.monotonic` time at which that record was acknowledged.
        :raises HostError: on timeout. The message says which condition was not met.
        """
        deadline = time.monotonic() + timeout
        # Brokers that were killed cannot come back online until their old sessions expire. In the meantime, compile the protocol codecs
        # that the readiness check needs.
        for api_key in (ApiKey.CREATE_TOPICS, ApiKey.METADATA, ApiKey.PRODUCE, ApiKey.DELETE_TOPICS):
            make_ready(api_key, preferred_version(api_key))
        self._wait_until_healthy(deadline, partitions=False, only_running=True)
        self._wait_until_listening(deadline)
        set_up_access(self._admin, self._users_to_make, self._access_to_make, seconds_left(deadline))
        self._users_to_make, self._access_to_make = {}, AccessSetup()
        create_missing(self, self._topics_to_make)
        self._topics_to_make = ()
        # Assign the replicas explicitly. The controller could otherwise choose a killed broker whose session has not expired yet.
        brokers = [node.node_id for node in self._supervisor.facts() if BROKER in node.roles and node.state == RunState.RUNNING]
        # Override the cluster's topic defaults, which could otherwise cause the test record to be rejected.
        overrides = {"log.cleanup.policy": "delete", "min.insync.replicas": "1"}
        changed = set(self._settings).union(*(node.config for node in self._options.nodes))
        config = {key.removeprefix("log."): value for key, value in overrides.items() if key in changed}
        try:
            with self._admin.task(translatable("Creating topic {topic!r}").format(topic=READY_TOPIC), seconds_left(deadline)) as client:
                create_topic(client, READY_TOPIC, -1, -1, config, [brokers[:3]])
        except RequestRejected as e:
            # The topic may already exist if KafkaLab previously exited before deleting it.
            if e.error is not Errors.TOPIC_ALREADY_EXISTS:
                raise
        try:
            record = Record(offset=0, timestamp=int(time.time() * 1000), key=None, value=b"ready", headers=())
            with self._admin.task(translatable("Writing to topic {topic!r}").format(topic=READY_TOPIC), seconds_left(deadline)) as client:
                write_first(client, READY_TOPIC, build_batch([record]))
            ready_at = time.monotonic()
        finally:
            try:
                with self._admin.task(
                    translatable("Deleting topic {topic!r}").format(topic=READY_TOPIC), max(1.0, seconds_left(deadline))
                ) as client:
                    delete_topic(client, READY_TOPIC)
            except RequestRejected as e:
                # Ignore two expected errors. A concurrent call to this method may already have deleted the topic, or delete.topic.enable
                # may be false. In the latter case, the topic is left in place.
                if e.error not in (Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.TOPIC_DELETION_DISABLED):
                    raise
        self._own_registry().note_ready(max(1.0, seconds_left(deadline)))
        if self._is_worker_due:
            self._is_worker_due = False
            self._start_first_worker(waits=not self._has_window)
        if self._control is not None:
            self._control.note_ready()
        return ready_at

    def start_recording(self) -> None:
        """Start recording the cluster's activity in memory, so that :meth:`save_recording` can save it later. Does nothing if recording is
        already on.
        """
        with self._supervisor.changed:
            cluster = self._planned()
            if self._recorder is None and not self._closed:
                self._record = RecordOptions(path=None, source="Lab")
                self._start_recording(self._record, self.hub, cluster)

    def close(self) -> None:
        """Stop the brokers, then the controllers and ZooKeeper, and release the data directory. Does nothing if already closed."""
        with self._supervisor.changed:
            if self._closed:
                return
            self._closed = True
            self._closing.set()
        if self._control is not None:
            self._control.close()
        if self._registry is not None:
            self._registry.close()
        self._event_log.is_cluster_stopping = True
        self._findings.stop()
        if self._recorder is not None:
            # Flush before stopping the nodes, so that the recording ends with the cluster's state just before shutdown.
            self.flush_telemetry()
            self._recorder.close()
        if self._java is not None:
            self._java.close(in_order=not self.are_brokers_down)
        self._supervisor.stop_all()
        self._ledger.stop()
        self._event_log.close()
        if self._dir_lock is not None:
            self._dir_lock.release()
        for directory in self._temporary_directories:
            directory.close()
        if self._old_switch_interval is not None:
            sys.setswitchinterval(self._old_switch_interval)

    def kill_all(self) -> None:
        """Kill all nodes simultaneously, as in a power outage."""
        if self._java is not None:
            self._java.kill_all()
        for node_id in self.node_ids:
            if not self._supervisor.is_down(node_id):
                self.kill(node_id)

    @property
    def bootstrap_servers(self) -> str:
        """The ``bootstrap.servers`` value for clients on this machine, listing all brokers."""
        return ",".join(node.address for node in self._planned().brokers)

    @property
    def listeners(self) -> dict[str, str]:
        """The advertised addresses of all brokers, keyed by listener name."""
        return {listener.name: listener.bootstrap_servers for listener in reach_of(self._planned(), self._listeners.protocols)}

    @property
    def control_url(self) -> str:
        """The base URL of the control API, or an empty string if the API is disabled."""
        return "" if self._control is None else self._control.lab.url

    @property
    def control_token(self) -> str:
        """The bearer token for the control API, or an empty string if the API is disabled."""
        return "" if self._control is None else self._control.lab.token

    @property
    def schema_registry_url(self) -> str:
        """The base URL of the schema registry, or an empty string if the registry is disabled."""
        return "" if self._registry is None else self._registry.url

    def schema_registry_config(self) -> dict[str, str]:
        """Return the config for confluent-kafka's ``SchemaRegistryClient``. For a secure cluster, it includes the admin user's credentials.

        :raises HostError: if the registry is disabled.
        """
        if not self.schema_registry_url:
            raise HostError(translatable("The schema registry is off. Pass schema_registry=True, or call start_schema_registry()."))
        config = {"url": self.schema_registry_url}
        if passwords := self._own_registry().cluster.passwords:
            config["basic.auth.user.info"] = f"{ADMIN}:{passwords[ADMIN]}"
        return config

    def client_config(self, user: str = ADMIN) -> dict[str, str]:
        """Return the config for a librdkafka-based client such as confluent-kafka.

        The config contains the bootstrap servers. For a secure cluster, it also contains the credentials of ``user``.

        If security was enabled through broker configs rather than the ``secure`` option, the client connects as a super user. KafkaLab's
        own clients do the same.
        """
        if self._security is None:
            return {"bootstrap.servers": self.bootstrap_servers}
        servers = self.bootstrap_servers if self._listeners.is_secure else self._own_bootstrap_servers
        return {"bootstrap.servers": servers, **self._security.client_config(user)}

    def client_environment(self) -> dict[str, str]:
        """Return the security config for connecting to :attr:`bootstrap_servers`, as environment variables. Empty if security is
        disabled.
        """
        return {} if self._security is None else self._security.client_environment()

    @property
    def cluster_id(self) -> str:
        """The cluster id, in Kafka's string format."""
        return self._planned().cluster_id

    @property
    def data_dir(self) -> Path:
        """The directory that contains the node directories."""
        self._planned()
        assert self._data_dir is not None
        return self._data_dir

    @property
    def node_ids(self) -> tuple[int, ...]:
        """The ids of all nodes in ascending order. Empty until the cluster is started."""
        return tuple(sorted(self._supervisor.nodes))

    @property
    def broker_ids(self) -> tuple[int, ...]:
        """The ids of the brokers."""
        return tuple(node_id for node_id, node in self._supervisor.nodes.items() if BROKER in node.plan.roles)

    @property
    def controller_ids(self) -> tuple[int, ...]:
        """The ids of the KRaft controllers. Empty in ZooKeeper mode, where :meth:`describe` shows which broker is the controller."""
        return tuple(node_id for node_id, node in self._supervisor.nodes.items() if CONTROLLER in node.plan.roles)

    @property
    def zookeeper_ids(self) -> tuple[int, ...]:
        """The ids of the ZooKeeper nodes. Empty for a KRaft cluster."""
        return tuple(node_id for node_id, node in self._supervisor.nodes.items() if ZOOKEEPER in node.plan.roles)

    @property
    def zookeeper_connect(self) -> str:
        """The ZooKeeper connection string, listing all nodes; empty for a KRaft cluster."""
        return self._planned().zookeeper_connect

    @property
    def are_brokers_down(self) -> bool:
        """Whether every broker is down."""
        return all(map(self._supervisor.is_down, self.broker_ids))

    def _snapshot(self) -> ClusterSnapshot:
        return build_snapshot(
            cluster_id=self._planned().cluster_id,
            bootstrap_servers=self.bootstrap_servers,
            nodes=self._supervisor.facts(),
            levels=self.hub.levels(),
        )

    def _java_surroundings(self) -> JavaSurroundings:
        from kafkalab.lab.java.supervisor import JavaSurroundings

        # In the desktop app, do not run Connect workers in the current working directory, because users would not know where to find the
        # workers' files.
        temporary = None if self._options.data_dir else self.data_dir / "connect-files"
        return JavaSurroundings(
            hub=self.hub,
            closing=self._closing,
            access=self._own_access,
            replicas=self._service_replicas,
            files=temporary if self._has_window else Path.cwd(),
            has_usual_ports=bool(self._options.port),
        )

    def _service_replicas(self) -> int:
        """Return the replication factor for topics used by Connect, Streams and the schema registry."""
        return max(1, min(3, sum(not self._supervisor.is_down(node_id) for node_id in self.broker_ids)))

    def _own_registry(self) -> RegistryService:
        if self._registry is None:
            raise HostError(translatable("The cluster has not been started."))
        return self._registry

    def _reach(self) -> tuple[ListenerReach, ...]:
        return reach_of(self._planned(), self._listeners.protocols)

    def _own_access(self) -> ClusterAccess:
        return ClusterAccess(self.bootstrap_servers) if self._security is None else self._security.access(self._own_bootstrap_servers)

    # --- brokers -----------------------------------------------------------------------------------------

    def _add_broker(self, rack: str | None, timeout: float) -> int:
        deadline = time.monotonic() + timeout
        self._check_can_add_node()
        racks = [rack] if rack else self._racks
        node_id = self._start_added(lambda cluster: with_broker(self.data_dir, cluster, self._listeners, racks, self._rng)).node_id
        facts = next(node for node in self._supervisor.facts() if node.node_id == node_id)
        if not self._wait_for_levels(lambda levels: not why_offline(facts, levels), seconds_left(deadline)):
            text = translatable("Broker {node} has started but is not online yet. It needs an active controller.")
            raise HostError(text.format(node=node_id))
        self._wait_until_listening(deadline, only=node_id)
        return node_id

    def _remove_broker(self, node_id: int, timeout: float) -> None:
        if self._planned().zookeepers and self._planned().controllers:
            raise HostError(translatable("Brokers cannot be removed during a migration. Finish or roll back the migration first."))
        with self._removing:
            removal = BrokerRemoval(node_id, self._supervisor, self._admin, self.hub, self._wait_for_levels, timeout)
            removal.check(self._settings)
            removal.run()
            folder = self._supervisor.node(node_id).spec.data_dir
            self._remove_from_layout(node_id)
            try:
                delete_node_files(folder)
            except OSError as e:
                _log.warning("could not delete all files of removed broker %s: %s", node_id, e)

    def _check_can_add_node(self) -> None:
        if self._planned().is_left_by_kafka:
            raise HostError(translatable("Cannot add a node, because the data directory belongs to a single Apache Kafka node."))

    def _start_added(self, extend: Callable[[ClusterPlan], ClusterPlan]) -> NodePlan:
        """Call ``extend`` to add a node to the cluster layout, and then start the new node."""
        with self._supervisor.changed:
            cluster = self._plan = extend(self._planned())
            added = cluster.nodes[-1]
            self._supervisor.add(added, self._spec_of(cluster, added))
        self._report_modes()
        self._supervisor.start(added.node_id)
        return added

    def _remove_from_layout(self, node_id: int) -> None:
        """Permanently remove a node from the cluster layout."""
        if not self._supervisor.is_down(node_id):
            self.stop(node_id)
        with self._supervisor.changed:
            self._plan = without_node(self.data_dir, self._planned(), node_id)
        self._drop(node_id)
        self._report_modes()

    def _report_modes(self) -> None:
        if self._migration is not None:
            self._migration.report()

    def _drop(self, node_id: int) -> None:
        """Stop and remove a node that is no longer in the cluster layout, and clear any network faults that involve it."""
        if not self._supervisor.is_down(node_id):
            self._supervisor.stop(node_id)
        self._links.heal(node_id, None)
        with self._supervisor.changed:
            self._supervisor.remove(self._supervisor.node(node_id))
        self.hub.emit(NodeRemoved(at_ms=wall_ms(), node_id=node_id))

    def _apply_layout(self, cluster: ClusterPlan) -> None:
        """Apply a changed cluster layout.

        New nodes are added but not started, and removed nodes are stopped. The remaining nodes pick up the changes the next time they
        start.
        """
        with self._supervisor.changed:
            self._plan = cluster
            for node_plan in cluster.nodes:
                if (node := self._supervisor.nodes.get(node_plan.node_id)) is None:
                    self._supervisor.add(node_plan, self._spec_of(cluster, node_plan))
                else:
                    node.plan, node.spec = node_plan, self._spec_of(cluster, node_plan)
            dropped = self._supervisor.nodes.keys() - {node.node_id for node in cluster.nodes}
        for node_id in sorted(dropped):
            self._drop(node_id)
        if not cluster.zookeepers:
            self.hub.forget(self.hub.view().of(ZnodeKey))

    @property
    def _racks(self) -> Sequence[str]:
        return self._options.racks or [rack for name, rack in self._settings.items() if name == RACK]

    def _set_rack(self, node_id: int, rack: str | None) -> None:
        """Save a broker's rack. The broker reports the new rack the next time it registers."""
        with self._supervisor.changed:
            node = self._supervisor.node(node_id)
            if BROKER not in node.plan.roles:
                raise HostError(
                    translatable("Node {node_id} is a {role}; only brokers have a rack.").format(
                        node_id=node_id, role=translatable(node.plan.role)
                    )
                )
            cluster = self._plan = with_rack(self.data_dir, self._planned(), node_id, rack)
            node.plan = next(candidate for candidate in cluster.nodes if candidate.node_id == node_id)
            node.spec = self._spec_of(cluster, node.plan)

    # --- the quorum ------------------------------------------------------------------------------------

    def _add_controller(self, timeout: float) -> int:
        """Start an additional controller, make it a voter once it has caught up with the metadata log, and return its id.

        A static quorum is first upgraded to a dynamic quorum (kraft.version 1). This upgrade cannot be undone.

        :raises HostError: if the controller could not be added before the timeout.
        """
        self._check_can_add_node()
        self._check_kraft_mode()
        deadline = time.monotonic() + timeout
        with self._admin.task(translatable("Upgrading kraft.version"), timeout) as client:
            let_voters_change(client)
        added = self._start_added(lambda cluster: with_controller(self.data_dir, cluster, self._rng))
        assert added.controller_listener is not None
        with self._admin.task(
            translatable("Adding controller {node_id}").format(node_id=added.node_id), max(1.0, seconds_left(deadline))
        ) as client:
            add_voter(client, added.node_id, added.controller_listener.local_address)
        return added.node_id

    def _remove_controller(self, node_id: int, timeout: float) -> None:
        """Remove a controller from the quorum, stop it if it is running, and remove it from the cluster layout.

        :raises HostError: if the node is a broker, or on timeout.
        """
        with self._supervisor.changed:
            node = self._supervisor.node(node_id)
            if node.plan.roles != {CONTROLLER}:
                raise HostError(
                    translatable("Node {node_id} is a {role}; only a dedicated controller can leave the quorum.").format(
                        node_id=node_id, role=translatable(node.plan.role)
                    )
                )
        self._check_kraft_mode()
        with self._admin.task(translatable("Upgrading kraft.version"), timeout) as client:
            let_voters_change(client)
        with self._admin.task(translatable("Removing controller {node_id}").format(node_id=node_id), timeout) as client:
            remove_voter(client, node_id)
        self._remove_from_layout(node_id)
        with self._admin.task(translatable("Removing controller {node_id}").format(node_id=node_id), timeout) as client:
            unregister_controller(client, node_id)

    def _check_kraft_mode(self) -> None:
        if self._planned().zookeepers:
            raise HostError(translatable("Controllers cannot be added or removed while the cluster uses ZooKeeper."))

    def _apply_rules(self) -> None:
        for runner in self._supervisor.live_runners():
            runner.set_rules(self._rules.states)

    def _apply_link_faults(self, node_id: int) -> None:
        if (runner := self._supervisor.live_runner(self._supervisor.node(node_id))) is not None:
            runner.set_link_faults(self._links.of(node_id))

    def _wait_for_levels(self, settled: Callable[[Mapping[LevelKey, Level]], bool], timeout: float) -> bool:
        """Wait until the current telemetry values meet a condition. Return False on timeout."""
        with self._levels_until(time.monotonic() + timeout) as versions:
            return any(settled(levels) for levels in versions)

    # --- inside ------------------------------------------------------------------------------------

    def _planned(self) -> ClusterPlan:
        if self._plan is None:
            raise HostError(translatable("The cluster has not been started."))
        return self._plan

    @property
    def _own_bootstrap_servers(self) -> str:
        return ",".join(address_text(*node.own_address) for node in self._planned().brokers if node.own_address is not None)

    def _temporary_directory(self) -> Path:
        try:
            directory = OwnedTemporaryDirectory()
        except OSError as e:
            text = translatable("Cannot create a temporary directory: {error}. Free some space, or set TMPDIR to another directory.")
            raise HostError(text.format(error=e.strerror or e)) from e
        self._temporary_directories.append(directory)
        return directory.path

    def _prepare(self) -> ClusterPlan:
        """Lock the data directory and assign node ids and ports. Any failure here occurs before the first node is started."""
        data_dir = self._options.data_dir or self._temporary_directory()
        self._data_dir = data_dir
        note = WINDOW if self._has_window else ""
        try:
            data_dir.mkdir(parents=True, exist_ok=True)
            self._dir_lock = DirLock(data_dir, note)
            if self._options.data_dir is not None:
                keep_directory(data_dir)
            left_by_kafka = find_kafka_node(data_dir)
            log_kafka_node(data_dir, left_by_kafka)
            if left_by_kafka is not None:
                # Switch to a separate lock file, because the node itself has to acquire the regular directory lock.
                node_lock, self._dir_lock = self._dir_lock, DirLock(data_dir, note, HOST_LOCK_FILE)
                node_lock.release()
                self._settings = {**self._access.config, **node_settings(keeping_records(self._options.config), 1)}
        except DirLocked as e:
            raise DataDirInUse(str(data_dir), e.pid, has_window=e.note == WINDOW) from e
        except OSError as e:
            if e.errno == errno.ENOSPC:
                raise _disk_full_error(data_dir, 0) from e
            raise HostError(
                translatable(
                    "The data directory {path} cannot be used: {error}. Change its permissions or choose another directory."
                ).format(path=data_dir, error=e.strerror or e)
            ) from e
        if (free_bytes := shutil.disk_usage(data_dir).free) < FREE_BYTES_MIN:
            raise _disk_full_error(data_dir, free_bytes)
        options = self._options
        self._plan = cluster = plan(
            data_dir,
            brokers=options.brokers,
            controllers=options.controllers,
            combined=options.combined,
            listeners=self._listeners,
            rng=self._rng,
            log_dirs=options.log_dirs,
            racks=self._racks,
            left_by_kafka=left_by_kafka,
            cluster_id=options.cluster_id,
            ensemble=options.ensemble,
            node_options=options.nodes,
        )
        self._prepare_security(data_dir, cluster)
        for node_plan in cluster.nodes:
            self._supervisor.add(node_plan, self._spec_of(cluster, node_plan))
        interval_s = OWN_PROCESS_SWITCH_INTERVAL_S if self._has_own_process else SWITCH_INTERVAL_S
        if self._options.isolation == "thread" and sys.getswitchinterval() > interval_s:
            self._old_switch_interval = sys.getswitchinterval()
            sys.setswitchinterval(interval_s)
        return cluster

    def _prepare_registry(self, cluster: ClusterPlan) -> None:
        endpoints = [endpoint for node in cluster.brokers for endpoint in node.listeners]
        self._registry = RegistryService(
            RegistryCluster(
                options=self._options,
                cluster_id=cluster.cluster_id,
                hub=self.hub,
                admin=self._admin,
                replicas=self._service_replicas,
                advertised_hosts=frozenset(endpoint.advertised[0] for endpoint in endpoints if endpoint.advertised is not None),
                passwords={} if self._security is None else self._security.passwords,
            )
        )
        self._registry.reserve_port()

    def _prepare_migration(self) -> None:
        from kafkalab.lab.migration import ClusterMigration

        self._migration = ClusterMigration(
            self.data_dir,
            self._supervisor,
            self.hub,
            planned=self._planned,
            adopt=self._apply_layout,
            with_quorum=lambda: with_quorum(self.data_dir, self._planned(), self._listeners, self._options.controllers, self._rng),
            wait_for_levels=self._wait_for_levels,
        )

    def _prepare_security(self, data_dir: Path, cluster: ClusterPlan) -> None:
        folder = data_dir.absolute() / FOLDER_NAME
        try:
            if self._options.secure is False:
                unmark_secure(data_dir)
            if not self._listeners.protocols:
                return
            from kafkalab.lab.secure.setup import SecuritySetup, check_rights_of_controllers

            check_rights_of_controllers(self._listeners, self._settings, len(cluster.controllers))
            if cluster.is_left_by_kafka:
                # Keep the keys in a temporary directory, because Apache Kafka fails to start if its log directory contains an unknown
                # subdirectory.
                folder = self._temporary_directory() / FOLDER_NAME
            self._security = security = SecuritySetup(folder, self._listeners, self._settings)
        except ModuleNotFoundError as e:
            raise HostError(explain_missing(e)) from e
        except OSError as e:
            raise HostError(
                translatable("Cannot write the keys to {folder}: {error}. Check the directory's owner and permissions.").format(
                    folder=folder, error=e.strerror or e
                )
            ) from e
        except ConfigError as e:
            raise HostError(str(e)) from e
        self._settings, self._admin.security, self._users_to_make = security.node_settings, security.own_client, security.scram_users

    def _spec_of(self, cluster: ClusterPlan, node_plan: NodePlan) -> NodeSpec:
        assert self._data_dir is not None, "nodes have a folder"
        # Adding a controller makes the initial voter list out of date. From then on, any node that was not part of the original cluster
        # must discover the current voters.
        finds_voters = node_plan.has_joined and any(node.has_joined for node in cluster.controllers)
        is_server = ZOOKEEPER in node_plan.roles
        return NodeSpec(
            node_id=node_plan.node_id,
            roles=node_plan.roles,
            data_dir=self._data_dir / node_plan.directory_name,
            cluster_id=cluster.cluster_id,
            host=LOOPBACK,
            broker_port=node_plan.broker_port,
            controller_port=node_plan.controller_port,
            voters={} if finds_voters or is_server else cluster.voters,
            bootstrap_servers=cluster.controller_addresses if finds_voters else (),
            config=ensemble_settings(self._options.config) if is_server else self._settings_of(node_plan),
            log_dirs=1 if is_server else self._options.log_dirs,
            listeners=node_plan.listeners,
            inter_broker_listener=cluster.inter_broker_listener,
            peers=cluster.peers,
            kafka_version=self._options.kafka_version,
            identify_processes=self._options.identify_processes,
            mode=node_plan.mode,
            zookeeper_connect="" if is_server else cluster.zookeeper_connect,
            zookeeper_servers={} if is_server else cluster.zookeeper_servers,
            ensemble=cluster.ensemble if is_server else {},
        )

    def _settings_of(self, node_plan: NodePlan) -> Mapping[str, str]:
        own = next((node.config for node in self._options.nodes if node.node_id == node_plan.node_id), {})
        secrets = self._access.node_configs.get(node_plan.node_id, {})
        return {**self._settings, **own, **secrets, **({} if node_plan.rack is None else {RACK: node_plan.rack})}

    def _reachable_brokers(self) -> list[Address]:
        with self._supervisor.changed:
            running = [node for node in self._supervisor.nodes.values() if node.state is RunState.RUNNING]
            addresses = [(node.plan.node_id, node.plan.own_address) for node in running]
            return [address for node_id, address in addresses if address is not None and not self._links.is_cut_from_clients(node_id)]

    def _wait_until_healthy(self, deadline: float, *, partitions: bool, only_running: bool) -> None:
        timeout = max(0.0, seconds_left(deadline))
        found = translatable("the cluster state is unknown")
        with self._levels_until(deadline, kinds=None if partitions else (BrokerKey, QuorumKey, EnsembleKey, ZkBrokerKey)) as versions:
            for levels in versions:
                nodes = self._supervisor.facts()
                found = why_unhealthy(nodes, levels, partitions=partitions, only_running=only_running) or ""
                if not found:
                    return
                if only_running and (why := why_never_ready(nodes)):
                    raise HostError(translatable("The cluster failed to become ready: {reason}.").format(reason=why))
        raise HostError(
            translatable("The cluster is still not healthy after {seconds:.1f} s: {reason}.").format(seconds=timeout, reason=found)
        )

    def _wait_until_listening(self, deadline: float, *, only: int | None = None) -> None:
        """Wait until clients can connect to all running brokers, or just to the broker given by ``only``.

        A broker opens its listeners only after learning that it has been unfenced. This happens a few milliseconds after the controller
        makes the change.
        """
        if not self._has_sockets:
            return
        for node in self._supervisor.facts():
            while BROKER in node.roles and only in (None, node.node_id) and self._supervisor.node(node.node_id).state is RunState.RUNNING:
                if accepts_connections(*self._supervisor.node(node.node_id).plan.listeners[0].local_address):
                    break
                if self._closing.wait(LISTENING_RETRY_S) or seconds_left(deadline) <= 0:
                    raise HostError(
                        translatable("Broker {node_id} is not accepting connections on {address}.").format(
                            node_id=node.node_id, address=node.address
                        )
                    )

    @contextmanager
    def _levels_until(
        self, deadline: float, *, kinds: tuple[type[LevelKey], ...] | None = None
    ) -> Iterator[Iterator[Mapping[LevelKey, Level]]]:
        """Yield the current telemetry gauges, and yield them again after each change. Stop when the deadline passes or the cluster is
        closed.

        :param kinds: the gauge key types to include, or None for all types. Filtering avoids waking the caller for every partition
            change, which would slow down the nodes in a large cluster.
        """
        reader = self.hub.open_reader(events_kept_max=1)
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


class ClusterHost(LocalCluster):
    """A local cluster. This class adds the internal methods that the CLI and the app need."""

    @property
    def is_closing(self) -> bool:
        """Whether :meth:`close` was called."""
        return self._closing.is_set()

    @property
    def reach(self) -> tuple[ListenerReach, ...]:
        """Describes each listener's advertised addresses and which machines can connect to it."""
        return self._reach()

    @property
    def own_bootstrap_servers(self) -> str:
        """The bootstrap servers for KafkaLab's own clients. These are loopback addresses, so they work without a network connection."""
        return self._own_bootstrap_servers

    @property
    def access(self) -> ClusterAccess:
        """The connection details for KafkaLab's built-in clients, and the files that the user's own clients need in order to connect."""
        return self._own_access()

    def restore_rules(self, rules: Iterable[Rule]) -> None:
        """Restore previously saved fault rules, which have already been validated. The rules start out disabled, so they cannot affect any
        request.
        """
        for rule in rules:
            self._rules.add(rule, is_on=False)

    def wait_until_all_gone(self, timeout: float | None = None) -> bool:
        """Wait until all nodes have exited. Return False on timeout."""
        return self._supervisor.wait_until_all_gone(timeout)


def _access_of(options: ClusterOptions) -> AccessSetup:
    if options.access is not None or options.compose_source is None:
        return options.access or AccessSetup()
    from kafkalab.lab.containers.compose.cluster import read_access

    return read_access(options, options.compose_source)


def _disk_full_error(data_dir: Path, free_bytes: int) -> HostError:
    return HostError(
        translatable(
            "The disk that contains the data directory {path} is full ({size} kB free). Free some space or choose another directory."
        ).format(path=data_dir, size=free_bytes // 1000)
    )
