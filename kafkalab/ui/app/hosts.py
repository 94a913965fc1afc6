"""The backends ("hosts") that execute the UI's commands. One runs a cluster in a child process, and the other connects to an external
cluster.
"""

import threading
from collections.abc import Callable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from kafkalab.client.security import PLAINTEXT, ClientSecurity, ClusterAccess
from kafkalab.cluster.attached.focus import ALL_OFFSETS, Focus
from kafkalab.cluster.commands.cluster import ForwardedCommands
from kafkalab.cluster.errors import ClusterStartError, HostError
from kafkalab.cluster.interface import ClusterProxy
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.processes.child_process import ChildProcess
from kafkalab.common.endpoints import ListenerReach
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.lab.remote_host import RemoteClusterHost
from kafkalab.ui.app.places import with_folder
from kafkalab.ui.model.core.attachment import Attachment

if TYPE_CHECKING:
    from kafkalab.analysis.trace.results import Trace
    from kafkalab.cluster.attached.host import AttachedCluster
    from kafkalab.cluster.command import Call
    from kafkalab.engine.telemetry.hub import HubSubscription


class DeferredReader:
    """A telemetry reader that can be used before the telemetry hub exists. It returns no data until it is connected to the hub."""

    def __init__(self) -> None:
        self._reader: HubSubscription | None = None
        self._attached = threading.Event()
        self._is_resting = False

    def attach(self, hub: TelemetryHub) -> None:
        """Start reading from a telemetry hub. Only the first call has an effect."""
        if self._reader is None:
            self._reader = hub.open_reader()
            self._reader.wakes_for_counters = False
            self._reader.set_resting(self._is_resting)
            self._attached.set()

    def set_resting(self, is_resting: bool, /) -> None:
        """See :meth:`HubSubscription.set_resting`."""
        self._is_resting = is_resting
        if self._reader is not None:
            self._reader.set_resting(is_resting)

    def wait_changed(self, timeout_s: float, /) -> bool:
        """Wait for new telemetry. If no telemetry hub is attached yet, wait until one is attached. Return False on timeout."""
        reader = self._reader
        return self._attached.wait(timeout_s) if reader is None else reader.wait_changed(timeout_s)

    def wake(self) -> None:
        """End the current wait for telemetry early."""
        if self._reader is not None:
            self._reader.wake()

    def drain(self, events_max: int = 1_000, /) -> tuple[list[Event], Mapping[LevelKey, Level | None], int]:
        """Remove and return all pending telemetry; see :meth:`HubSubscription.drain`."""
        reader = self._reader
        return ([], {}, 0) if reader is None else reader.drain(events_max)


class RestartableHost(ClusterProxy):
    """A proxy for the object that runs the cluster. That object is not created until the cluster is started.

    If the cluster process has died, the cluster can be started again, optionally with different options. It can also be started again if
    startup failed before any node ran, for example because a port or directory was in use.

    :param process: a child process that was started in advance and is already loading the engine. The cluster uses this process the first
        time it starts.
    :param is_temporary: if the options specify no data directory, use a temporary directory instead of the user's default.
    """

    def __init__(
        self, options: ClusterOptions, reader: DeferredReader, process: ChildProcess | None = None, *, is_temporary: bool = False
    ) -> None:
        self.options = options
        self.may_identify_processes = True
        """Whether the user allows KafkaLab to identify client processes. This is a per-user preference, so it is not saved with the cluster
        options.
        """
        self.removes_exited_members = False
        """The user's preference. It applies in addition to the cluster option."""
        self._is_temporary = is_temporary
        self.failure: HostError | None = None
        """The error from the last start attempt, or None if it did not fail."""
        self.on_ended: Callable[[str], None] = lambda why: None
        """Called when the cluster process dies, with the reason as its argument. May be called from any thread."""
        self._reader = reader
        self._process = process
        self._hub = TelemetryHub()
        self._host: RemoteClusterHost | None = None
        self._closing = threading.Event()
        self._starting = threading.Lock()

    @property
    def may_start(self) -> bool:
        """Whether the cluster can be started. False if the cluster is already running or the window is closing."""
        host = self._host
        return (host is None or not host.is_alive) and not self._closing.is_set()

    def start(self) -> None:
        """Create the cluster host and start all nodes."""
        with self._starting:
            if self._closing.is_set():
                raise HostError(translatable("The window is closing."))
            if not self.may_start:
                raise HostError(translatable("The cluster is already running."))
            if self._host is not None:
                self._host.close()
            process, self._process = self._process, None
            options = self.options if self._is_temporary else with_folder(self.options)
            if not self.may_identify_processes and not (options.remove_exited_members or options.wait_at_breakpoints):
                options = replace(options, identify_processes=False)
            elif self.removes_exited_members and options.identify_processes:
                options = replace(options, remove_exited_members=True)
            host = RemoteClusterHost(options, process=process, hub=self._hub, on_ended=lambda why: self.on_ended(why))
            self._reader.attach(self._hub)
            self._host, self.failure = host, None
            try:
                host.start()
            except HostError as error:
                self.failure = error
                if not isinstance(error, ClusterStartError):
                    # No node is running, so close and discard ``host``. After a ClusterStartError, it is kept so that the UI can show the
                    # nodes that did start.
                    self._host = None
                    host.close()
                raise

    def wait_until_ready(self, timeout: float) -> None:
        """Wait until records can be written."""
        self.running().wait_until_ready(timeout)

    def set_resting(self, is_resting: bool) -> None:
        """See :meth:`RemoteClusterHost.set_resting`. A window does not rest while its cluster is down or starting."""
        if (host := self._host) is not None:
            host.set_resting(is_resting)

    def set_abandoned(self, is_abandoned: bool) -> None:
        """See :meth:`RemoteClusterHost.set_abandoned`."""
        if (host := self._host) is not None:
            host.set_abandoned(is_abandoned)

    def forward(self, method: str, /, *args: Any, **named: Any) -> Any:
        """Run a command or query on the cluster that is currently open."""
        return self.running().forward(method, *args, **named)

    @property
    def bootstrap_servers(self) -> str:
        """The addresses of all brokers."""
        return self.running().bootstrap_servers

    @property
    def access(self) -> ClusterAccess:
        """The connection settings for the app's clients."""
        return self.running().access

    @property
    def reach(self) -> tuple[ListenerReach, ...]:
        """Return each listener's advertised addresses and the machines that can connect to that listener."""
        return self.running().reach

    @property
    def data_dir(self) -> Path:
        """The directory that contains the node directories."""
        return self.running().data_dir

    def close(self) -> None:
        """Stop the cluster, and wait for its process to exit."""
        self._closing.set()
        with self._starting:
            process, self._process = self._process, None
        if process is not None:
            process.close()
        host = self._host
        if host is not None:
            host.close()

    def kill_all(self) -> None:
        """Kill all nodes immediately."""
        self._closing.set()
        host = self._host
        if host is not None:
            host.kill_all()

    def running(self) -> RemoteClusterHost:
        """Return the :class:`RemoteClusterHost` for the running cluster.

        :raises HostError: if the cluster is not running.
        """
        host = self._host
        if host is None:
            raise HostError(translatable("The cluster is not running."))
        return host


class AttachedHost(ForwardedCommands):
    """Manages the connection to an external cluster. On startup, it loads the Kafka protocol modules in the background."""

    reach: tuple[ListenerReach, ...] = ()
    """Always empty, because a client cannot determine which machines can reach the listeners."""

    def __init__(self, attachment: Attachment, reader: DeferredReader, configs_file: Path | None = None) -> None:
        self._configs_file = configs_file
        self._address = attachment.address
        self._properties_file = attachment.properties_file
        self._security = PLAINTEXT
        self._is_read_only = attachment.is_read_only
        self._reader = reader
        self._cluster: AttachedCluster | None = None
        self._focus = ALL_OFFSETS
        self._is_attended = True
        self._is_closed = False
        self._starting = threading.Lock()

    @property
    def bootstrap_servers(self) -> str:
        """The addresses of all known brokers."""
        return self._address if self._cluster is None else self._cluster.bootstrap_servers

    @property
    def access(self) -> ClusterAccess:
        """The connection settings for the app's clients."""
        if not self._properties_file:
            return ClusterAccess(self.bootstrap_servers)
        if self._cluster is None:
            raise HostError(translatable("The cluster is not attached."))
        return ClusterAccess(self.bootstrap_servers, self._security, self._security.protocol, Path(self._properties_file))

    def start(self) -> None:
        """Start polling the external cluster. Its availability is reported through telemetry."""
        from kafkalab.cluster.attached.host import AttachedCluster

        with self._starting:
            if self._cluster is None and not self._is_closed:
                self._security = ClientSecurity.of_file(self._properties_file)
                hub = TelemetryHub()
                self._reader.attach(hub)
                self._cluster = AttachedCluster(
                    self._address, hub, is_read_only=self._is_read_only, security=self._security, configs_file=self._configs_file
                )
                self._cluster.show(self._focus)
                self._cluster.set_attended(self._is_attended)

    def show(self, focus: Focus) -> None:
        """Keep the data that the user is looking at fresh."""
        is_new = focus != self._focus
        self._focus = focus
        if is_new and self._cluster is not None:
            self._cluster.show(focus)

    def set_attended(self, is_attended: bool) -> None:
        """Poll slowly while nobody is watching."""
        self._is_attended = is_attended
        if self._cluster is not None:
            self._cluster.set_attended(is_attended)

    def wait_until_ready(self, timeout: float) -> None:
        """Return immediately. KafkaLab never writes test records to an external cluster to check that it is ready."""

    def execute(self, call: Call) -> object:
        """Run a command through a Kafka client."""
        if self._cluster is None:
            raise HostError(translatable("The cluster is not attached."))
        return self._cluster.execute(call)

    def trace_activity(self, trace: Trace) -> Trace:
        """Add the readers to the records of a trace, as far as the groups' offsets tell."""
        if self._cluster is None:
            raise HostError(translatable("The cluster is not attached."))
        return self._cluster.trace_activity(trace)

    def close(self) -> None:
        """Close the connections."""
        with self._starting:
            self._is_closed = True
        if self._cluster is not None:
            self._cluster.close()
