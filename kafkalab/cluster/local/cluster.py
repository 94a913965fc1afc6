"""Starts and stops the nodes of one local cluster, and tells clients how to reach them.

The commands for a running cluster are defined in :mod:`kafkalab.cluster.commands.cluster`. Their effects can be observed through telemetry.
"""

import logging
import sys
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, ExitStack
from dataclasses import replace
from pathlib import Path
from random import Random, SystemRandom
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.telemetry.applications import LedgerUpdate
from kafkalab.analysis.telemetry.evidence import ExceptionPrinted, StackSampled
from kafkalab.analysis.telemetry.runs import OutputPrinted, Run
from kafkalab.analysis.why.history import EventHistory
from kafkalab.client.connection import preferred_version
from kafkalab.client.login import ADMIN
from kafkalab.client.security import ClusterAccess
from kafkalab.cluster import overrides_file
from kafkalab.cluster.admin import AdminClient
from kafkalab.cluster.command import BY_YOU
from kafkalab.cluster.commands.cluster import COMMAND_TIMEOUT_S
from kafkalab.cluster.data_dir.absent_brokers import find_absent_brokers
from kafkalab.cluster.data_dir.kafka_folder import keeping_records
from kafkalab.cluster.errors import ClusterStartError, HostError
from kafkalab.cluster.interface import ClusterInterface
from kafkalab.cluster.local.directories import ClusterDirectories
from kafkalab.cluster.local.gauge_waits import GaugeWaits
from kafkalab.cluster.local.initial_topics import create_together
from kafkalab.cluster.local.internal_topics import request_internal_topics
from kafkalab.cluster.local.launch import launch_nodes
from kafkalab.cluster.local.readiness import wait_until_healthy, wait_until_listening, write_test_record
from kafkalab.cluster.local.specs import RACK, node_spec, settings_of
from kafkalab.cluster.local.switch_interval import shorten_switch_interval
from kafkalab.cluster.new_topics import create_missing
from kafkalab.cluster.nodes.clocks import ClockControl
from kafkalab.cluster.nodes.disk_faults import DiskControl
from kafkalab.cluster.nodes.link_faults import LinkControl
from kafkalab.cluster.nodes.log_access import LogAccess
from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor, RunState, seconds_left, wall_ms
from kafkalab.cluster.nodes.process_runner import ProcessRunner
from kafkalab.cluster.nodes.rule_control import RuleControl
from kafkalab.cluster.nodes.runner import RunnerFactory
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.access import AccessSetup
from kafkalab.cluster.plan.layout import (
    BROKER,
    CONTROLLER,
    ClusterPlan,
    NodePlan,
    plan,
)
from kafkalab.cluster.plan.reach import reach_of, warning_of_reach
from kafkalab.cluster.plan.settings import node_settings
from kafkalab.cluster.queries.state import READY_TIMEOUT_S
from kafkalab.cluster.recorded_commands import RecordedCommands
from kafkalab.cluster.runs.names import runs_named
from kafkalab.cluster.runs.watch import RunWatch
from kafkalab.cluster.secure.folder import FOLDER_NAME, unmark_secure
from kafkalab.cluster.secure.users import set_up_access
from kafkalab.cluster.snapshot import ClusterSnapshot, build_snapshot
from kafkalab.cluster.watchers.breakpoints import BreakpointWatch
from kafkalab.cluster.watchers.dead_brokers import DeadBrokers
from kafkalab.cluster.watchers.event_log import EventLog
from kafkalab.cluster.watchers.exited_members import ExitedMembers
from kafkalab.cluster.watchers.findings import FindingsWatch
from kafkalab.cluster.watchers.ledger import LedgerWatch
from kafkalab.cluster.watchers.sleep import watch_clocks
from kafkalab.cluster.watchers.stacks import StackWatch
from kafkalab.common.endpoints import Address, ListenerReach, address_text
from kafkalab.common.missing_parts import explain_missing
from kafkalab.common.texts import translatable
from kafkalab.engine.common.config import ConfigError, settings_without_effect, warning_of
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.protocol.codec import make_ready
from kafkalab.engine.server.node_runner import NodeRunner
from kafkalab.engine.server.node_spec import NodeSpec
from kafkalab.engine.telemetry.events import BrokersAbsent, Event
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import TopicKey
from kafkalab.engine.telemetry.voice import Voice

if TYPE_CHECKING:
    from kafkalab.analysis.findings.schema_catalog import SchemaCatalog
    from kafkalab.cluster.java.supervisor import JavaContext
    from kafkalab.cluster.secure.setup import SecuritySetup


_log = logging.getLogger(__name__)


class BaseCluster(RecordedCommands, ClusterInterface):
    """The nodes of a cluster on this machine. :class:`kafkalab.lab.cluster.LocalCluster` adds the HTTP servers."""

    def __init__(
        self,
        options: ClusterOptions | None = None,
        *,
        has_own_process: bool = False,
        has_window: bool = False,
        runner_factory: RunnerFactory | None = None,
        rng: Random | None = None,
    ) -> None:
        options = options if options is not None else ClusterOptions()
        self._options: Final = options
        self._record = options.record
        self._listeners = options.check()
        self._access = self._access_to_make = _access_of(options)
        self._settings = {
            **self._access.config,
            **node_settings(options.node_config, options.brokers, on_zookeeper=bool(options.zookeeper)),
        }
        self.hub: Final = TelemetryHub()
        """The hub that collects telemetry from all nodes."""
        self._ring = self.hub.requests
        self._findings = FindingsWatch(self.hub, self._loaded_schemas)
        self._ledger = LedgerWatch(self.hub, self._take_ledger)
        self._voice = Voice(self._name_of)
        self._event_log = EventLog(self._voice)
        self._events = EventHistory()
        self.hub.on_event = self._record_event
        self._has_own_process = has_own_process
        self._has_window = has_window
        self._rng = rng or SystemRandom()
        self._data_dir: Path | None = None
        self._directories = ClusterDirectories()
        self._names_dir: Path | None = None
        self._plan: ClusterPlan | None = None
        self._security: SecuritySetup | None = None
        self._users_to_make: Mapping[str, str] = {}
        self._topics_to_make = options.topics
        self._closing = threading.Event()
        self._clock_watch = ExitStack()
        self._gauges = GaugeWaits(self.hub, self._closing)
        self._run_watch = RunWatch(self.hub, self._closing)
        self._runs = self._run_watch.book
        self._stacks = StackWatch(self.hub, self._runs.request_stack)
        self._findings.on_round = self._stacks.review
        self._runs_named = self._find_runs
        self._is_worker_due = options.connect
        self._closed = False
        self._admin = AdminClient(self._reachable_brokers, self._closing)
        self._removing = threading.Lock()
        """Serializes broker removals. If two brokers were removed concurrently, each could receive the other's replicas."""
        self._changing_quorum = threading.Lock()
        """Serializes changes to the quorum. A controller that is still being added would look as if its addition had been interrupted."""
        self._deleting_all = threading.Lock()
        """Serializes ``delete_all_records``. A concurrent call could take a temporary cleanup policy for the original."""
        self._old_switch_interval: float | None = None
        self._links = LinkControl(self.hub, lambda: self.node_ids, self._apply_link_faults, BY_YOU, lambda: self.zookeeper_ids)
        self._clocks = ClockControl(self.hub, BY_YOU)
        self._rules = RuleControl(self.hub, self._apply_rules)
        self._has_sockets = runner_factory is None
        """False if a test supplies its own node runners, which do not open sockets."""
        runners: RunnerFactory = runner_factory or (ProcessRunner if options.isolation == "process" else NodeRunner)
        self._supervisor = NodeSupervisor(self.hub, runners, self._links, self._clocks, self._rules, self._closing)
        self._exited_members = ExitedMembers(self.hub, self._supervisor, identifies_processes=options.identify_processes)
        self._breakpoints = BreakpointWatch(self.hub, self._supervisor, identifies_processes=options.identify_processes)
        self._dead_brokers = DeadBrokers(self.hub, self._supervisor)
        self._disks = DiskControl(self._supervisor, self.hub)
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
            self._prepare_services(cluster)
            if self._record is not None:
                self._start_recording(self._record, self.hub, cluster)
            if warning := warning_of_reach(cluster, self._listeners.protocols):
                _log.warning(warning)
            if absent := find_absent_brokers(self.data_dir, cluster):
                self.hub.emit(BrokersAbsent(at_ms=wall_ms(), node_id=-1, broker_ids=absent.broker_ids, cost=absent.cost))
        self._findings.start()
        self._ledger.start()
        self._run_watch.start()
        self._breakpoints.start()
        if self._options.fast:
            self._dead_brokers.start()
        self._reset_switches()
        with self._supervisor.changed:
            if not self._closed:
                self._clock_watch.enter_context(watch_clocks(self.hub, has_own_process=self._has_own_process))
        failures = launch_nodes(self._supervisor, self._gauges, cluster, self._options.isolation)
        with self._supervisor.changed:
            if not self._closed:
                self._start_services()
        if failures and not self._closing.is_set():
            raise ClusterStartError(failures)

    def _reset_switches(self) -> None:
        options = self._options
        self._breakpoints.switch(is_on=options.wait_at_breakpoints)
        self._exited_members.switch(is_on=options.remove_exited_members or (options.fast and options.identify_processes))

    def _take_ledger(self, update: LedgerUpdate) -> None:
        self._findings.take_ledger(update)

    def _record_event(self, event: Event) -> None:
        # The history is limited by count, and these events are large.
        if not isinstance(event, OutputPrinted | ExceptionPrinted | StackSampled):
            self._events.add(event)
        self._event_log.write(event)

    def _find_runs(self, name: str) -> list[Run]:
        self._runs.follow_clients()
        self._findings.examine()
        named = self._applications_named(name)
        return runs_named(name, self._runs.runs(), (summary for summary in self._findings.summaries.values() if summary.key in named))

    def _name_of(self, node_id: int) -> str:
        node = self._supervisor.nodes.get(node_id)
        roles = () if node is None else tuple(node.plan.roles)
        return f"{roles[0] if len(roles) == 1 else 'node'} {node_id}"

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
        if self._options.fast:
            self._create_internal_topics(deadline)
        if self._topics_to_make:
            self._create_initial_topics()
        self._restore_temporary_configs(deadline)
        changed = set(self._settings).union(*(node.config for node in self._options.nodes))
        ready_at = write_test_record(self._admin, self._supervisor, changed, deadline)
        self._note_ready(deadline)
        return ready_at

    def _create_initial_topics(self) -> None:
        with self._admin.session(translatable("Creating topics"), COMMAND_TIMEOUT_S) as client:
            created = create_together(client, self._topics_to_make)
        for name in created:
            self._wait_until_led(name, COMMAND_TIMEOUT_S)
        create_missing(self, [topic for topic in self._topics_to_make if topic.name not in created])
        self._topics_to_make = ()

    def _create_internal_topics(self, deadline: float) -> None:
        topics = request_internal_topics(self._supervisor, deadline, has_share_groups=not self.zookeeper_ids)
        # If the creation fails, the first client requests it again, as in Kafka.
        self._gauges.wait_for(lambda levels: all(TopicKey(topic) in levels for topic in topics), seconds_left(deadline) / 2, None)

    def start_recording(self) -> None:
        """Start recording the cluster's activity in memory, so that :meth:`save_recording` can save it later. Does nothing if recording is
        already on.
        """
        with self._supervisor.changed:
            cluster = self._planned()
            if self._recorder is None and not self._closed:
                self._record = self._memory_record
                self._start_recording(self._record, self.hub, cluster)

    def close(self) -> None:
        """Stop the brokers, then the controllers and ZooKeeper, and release the data directory. Does nothing if already closed."""
        with self._supervisor.changed:
            if self._closed:
                return
            self._closed = True
            self._closing.set()
        self._run_watch.stop()
        self._close_services()
        self._exited_members.close()
        if self._options.relay is not None and self._options.identify_processes:
            # The project's containers have just been stopped. Its next start would wait for the sessions of their members.
            self._exited_members.remove()
        self._dead_brokers.close()
        self._stacks.close()
        self._breakpoints.close()
        self._event_log.is_cluster_stopping = True
        self._findings.stop()
        if self._recorder is not None:
            # Flush before stopping the nodes, so that the recording ends with the cluster's state just before shutdown.
            self.flush_telemetry()
            self._recorder.close()
        if self._java is not None:
            self._java.close(in_order=not self.are_brokers_down)
        self._supervisor.stop_all()
        self._clock_watch.close()
        self._ledger.stop()
        self._event_log.close()
        self._directories.close()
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

    def _delete_all_records(self, *, dry_run: bool, timeout: float) -> dict[str, int]:
        from kafkalab.cluster.fresh_start import FreshStart

        fresh_start = FreshStart(self, self.hub, self._admin, timeout)
        with self._deleting_all:
            return fresh_start.count() if dry_run else fresh_start.run()

    def _restore_temporary_configs(self, deadline: float) -> None:
        """Restore the configs that an interrupted command has left changed."""
        if self._admin.temporary_configs.is_empty:
            return
        from kafkalab.cluster.fresh_start import FreshStart

        self._admin.moves.resume()
        # A deletion that is running restores the policies itself.
        if self._deleting_all.acquire(blocking=False):
            try:
                FreshStart(self, self.hub, self._admin, seconds_left(deadline)).repair()
            except HostError as e:
                _log.warning("could not restore the cleanup policies that an interrupted deletion changed: %s", e)
            finally:
                self._deleting_all.release()

    def _java_context(self) -> JavaContext:
        from kafkalab.cluster.java.supervisor import JavaContext

        # In the desktop app, do not run Connect workers in the current working directory, because users would not know where to find the
        # workers' files.
        temporary = None if self._options.data_dir else self.data_dir / "connect-files"
        return JavaContext(
            hub=self.hub,
            closing=self._closing,
            access=self._own_access,
            replicas=self._service_replicas,
            files=temporary if self._has_window else Path.cwd(),
            has_usual_ports=bool(self._options.port),
            report_run=self._runs.report,
        )

    def _service_replicas(self) -> int:
        """Return the replication factor for topics used by Connect, Streams and the schema registry."""
        return max(1, min(3, sum(not self._supervisor.is_down(node_id) for node_id in self.broker_ids)))

    def _reach(self) -> tuple[ListenerReach, ...]:
        return reach_of(self._planned(), self._listeners.protocols)

    def _own_access(self) -> ClusterAccess:
        if self._security is None:
            return ClusterAccess(self.bootstrap_servers)
        return self._security.access(self._own_bootstrap_servers, self.bootstrap_servers)

    # --- services that subclasses add ----------------------------------------------------------------

    def _prepare_services(self, cluster: ClusterPlan) -> None:
        """Called when the nodes are planned, before any of them starts."""

    def _start_services(self) -> None:
        """Called when the nodes have started."""

    def _note_ready(self, deadline: float) -> None:
        """Called each time that the cluster is found to be ready."""
        if self._is_worker_due:
            self._is_worker_due = False
            self._start_first_worker(waits=not self._has_window)

    def _close_services(self) -> None:
        """Called before the nodes stop."""

    def _loaded_schemas(self) -> SchemaCatalog | None:
        return None

    @property
    def schema_registry_url(self) -> str:
        raise NotImplementedError

    def schema_registry_config(self) -> dict[str, str]:
        raise NotImplementedError

    # --- inside ------------------------------------------------------------------------------------

    def _planned(self) -> ClusterPlan:
        if self._plan is None:
            raise HostError(translatable("The cluster has not been started."))
        return self._plan

    @property
    def _own_bootstrap_servers(self) -> str:
        return ",".join(address_text(*node.own_address) for node in self._planned().brokers if node.own_address is not None)

    @property
    def _racks(self) -> Sequence[str]:
        return self._options.racks or [rack for name, rack in self._settings.items() if name == RACK]

    def _prepare(self) -> ClusterPlan:
        """Lock the data directory and assign node ids and ports. Any failure here occurs before the first node is started."""
        data_dir = self._options.data_dir or self._directories.make_temporary()
        self._data_dir = data_dir
        left_by_kafka = self._directories.lock(data_dir, is_kept=self._options.data_dir is not None, has_window=self._has_window)
        if left_by_kafka is not None:
            self._settings = {**self._access.config, **node_settings(keeping_records(self._options.node_config), 1)}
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
            relay=options.relay,
        )
        self._prepare_security(data_dir, cluster)
        if self._options.data_dir is not None:
            self._admin.temporary_configs.open(data_dir / overrides_file.FILE_NAME)
        if options.identify_processes:
            # The names last for one run, so they are not stored in a directory that is kept.
            self._names_dir = (self._directories.make_temporary() if options.data_dir else data_dir) / "application-names"
            self._run_watch.names_dir = self._names_dir
        for node_plan in cluster.nodes:
            self._supervisor.add(node_plan, self._spec_of(cluster, node_plan))
        if options.isolation == "thread":
            self._old_switch_interval = shorten_switch_interval(has_own_process=self._has_own_process)
        return cluster

    def _prepare_security(self, data_dir: Path, cluster: ClusterPlan) -> None:
        folder = data_dir.absolute() / FOLDER_NAME
        try:
            if self._options.secure is False:
                unmark_secure(data_dir)
            if not self._listeners.protocols:
                return
            from kafkalab.cluster.secure.setup import SecuritySetup, check_rights_of_controllers

            check_rights_of_controllers(self._listeners, self._settings, len(cluster.controllers))
            if cluster.is_left_by_kafka:
                # Keep the keys in a temporary directory, because Apache Kafka fails to start if its log directory contains an unknown
                # subdirectory.
                folder = self._directories.make_temporary() / FOLDER_NAME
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
        settings = settings_of(self._options, self._access, node_plan, self._settings)
        return replace(node_spec(self._options, self.data_dir, cluster, node_plan, settings), names_dir=self._names_dir)

    def _reachable_brokers(self) -> list[Address]:
        with self._supervisor.changed:
            running = [node for node in self._supervisor.nodes.values() if node.state is RunState.RUNNING]
            addresses = [(node.plan.node_id, node.plan.own_address) for node in running]
            return [address for node_id, address in addresses if address is not None and not self._links.is_cut_from_clients(node_id)]

    def _apply_rules(self) -> None:
        for runner in self._supervisor.live_runners():
            runner.set_rules(self._rules.states)

    def _apply_link_faults(self, node_id: int) -> None:
        if (runner := self._supervisor.live_runner(self._supervisor.node(node_id))) is not None:
            runner.set_link_faults(self._links.of(node_id))

    def _refresh_levels(self) -> None:
        self._supervisor.flush_telemetry()

    def _topic_levels(self, topic: str) -> Mapping[LevelKey, Level]:
        return self.hub.topic_levels(topic)

    def _wait_for_levels(self, settled: Callable[[Mapping[LevelKey, Level]], bool], timeout: float, topic: str | None = None) -> bool:
        return self._gauges.wait_for(settled, timeout, topic)

    def _levels_until(
        self, deadline: float, *, kinds: tuple[type[LevelKey], ...] | None = None
    ) -> AbstractContextManager[Iterator[Mapping[LevelKey, Level]]]:
        return self._gauges.until(deadline, kinds=kinds)

    def _wait_until_healthy(self, deadline: float, *, partitions: bool, only_running: bool) -> None:
        wait_until_healthy(self._supervisor, self._gauges, deadline, partitions=partitions, only_running=only_running)

    def _wait_until_listening(self, deadline: float, *, only: int | None = None) -> None:
        if self._has_sockets:
            wait_until_listening(self._supervisor, self._closing, deadline, only=only)


def _access_of(options: ClusterOptions) -> AccessSetup:
    if options.access is not None or options.compose_source is None:
        return options.access or AccessSetup()
    from kafkalab.cluster.containers.compose.cluster import read_access

    return read_access(options, options.compose_source)
