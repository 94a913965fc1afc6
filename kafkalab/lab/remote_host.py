"""The UI process's proxy for a cluster host that runs in a child process.

The proxy has the same methods and raises the same errors as ``ClusterHost``, but it does not load the engine. The
child process runs :mod:`kafkalab.lab.host_process`. Any telemetry that the child emits before replying to a command reaches this
process before the command returns.
"""

import logging
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from kafkalab.analysis.telemetry.java import JavaProgram, JavaProgramKey
from kafkalab.client.security import ClusterAccess
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.host_facts import HostFacts
from kafkalab.cluster.interface import ClusterProxy
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.processes.child_process import ChildEnded, ChildProcess
from kafkalab.cluster.snapshot import keys_of_host
from kafkalab.common.endpoints import ListenerReach
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.events import Event, NodeCrashed, NodeKilled, NodeStarted, NodeStopped
from kafkalab.engine.telemetry.hub import TelemetryHub

_log = logging.getLogger(__name__)

KILL_WAIT_S: Final = 5.0
"""If the child process has not killed its nodes within this time, the process itself is killed."""


def start_host_process() -> ChildProcess:
    """Start the child process, which loads the engine in the background."""
    return ChildProcess("kafkalab.lab.host_process")


class RemoteClusterHost(ClusterProxy):
    """A proxy for a cluster that runs in a child process. Raises the same errors as :class:`ClusterHost`.

    :param process: a child process that has already been started.
    :param hub: the :class:`TelemetryHub` that receives the telemetry. When replacing an instance whose process crashed, pass that
        instance's hub.
    :param on_ended: called from a background thread if the child exits unexpectedly.
    """

    def __init__(
        self,
        options: ClusterOptions | None = None,
        *,
        process: ChildProcess | None = None,
        hub: TelemetryHub | None = None,
        on_ended: Callable[[str], None] | None = None,
    ) -> None:
        options = options if options is not None else ClusterOptions()
        self.hub = hub if hub is not None else TelemetryHub()
        self.workload_status: Any = None
        """The latest status of the demo traffic."""
        self._on_ended = on_ended
        self._facts: HostFacts | None = None
        self._known_nodes: tuple[int, ...] = ()
        self._gone_nodes: set[int] = set()
        self._started = False
        self._closing = threading.Event()
        self._child = process if process is not None else start_host_process()
        self._child.listen(self._on_message, self._ended)
        try:
            self.forward("open", options)
            self._known_nodes = tuple(options.node_roles())
        except BaseException:
            self._closing.set()
            self._child.close()
            raise

    # --- the cluster as a whole ------------------------------------------------------------------

    def start(self) -> None:
        """Start all nodes and wait until they are listening.

        :raises ClusterStartError: if some nodes failed to start. The other nodes keep running.
        :raises HostError: if no node was started, because a port or directory is in use or a file is corrupt.
        """
        self._started = True
        self.forward("start")

    def wait_until_ready(self, timeout: float) -> None:
        """Wait until every running broker is online and a record has been produced with acks=all.

        :raises HostError: on timeout. The message names the unmet condition.
        """
        self.forward("wait_until_ready", timeout)

    def wait_until_all_gone(self, timeout: float | None = None) -> bool:
        """Wait until all nodes have exited. Return False on timeout."""
        try:
            return bool(self.forward("wait_until_all_gone", timeout))
        except HostError:
            return self.failure is not None

    def close(self) -> None:
        """Stop the brokers first and the controllers next. Then release the data directory and stop the child process. Does nothing if
        already closed.
        """
        self._closing.set()
        with suppress(HostError):
            self.forward("close")
        self._child.close()

    def kill_all(self) -> None:
        """Kill all nodes simultaneously, as in a power outage."""
        try:
            self.forward("kill_all", answer_within_s=KILL_WAIT_S)
        except TimeoutError:
            _log.error("process %s is not responding; killing it", self.pid)
            self._child.kill()
        except HostError:
            if self.failure is None:
                raise

    def set_resting(self, is_resting: bool) -> None:
        """Receive gauges only once a second, or at the full pace again. Events are never delayed. Does not wait for the child."""
        self._child.call("set_resting", is_resting)

    def set_abandoned(self, is_abandoned: bool) -> None:
        """Let the app's demo pause, or resume it. Does not wait for the child."""
        self._child.call("set_abandoned", is_abandoned)

    @property
    def pid(self) -> int:
        """The child's process id."""
        return self._child.pid

    @property
    def failure(self) -> str | None:
        """The reason why the child process exited, or None if it is still running."""
        if self._child.end is None:
            return None
        return (
            translatable("The cluster was closed.")
            if self._closing.is_set()
            else translatable("The cluster process exited ({reason}).").format(reason=self._child.end)
        )

    @property
    def is_alive(self) -> bool:
        """Whether the child process is running."""
        return self.failure is None and not self._closing.is_set()

    @property
    def is_closing(self) -> bool:
        """Whether :meth:`close` was called."""
        return self._closing.is_set()

    @property
    def bootstrap_servers(self) -> str:
        """The ``bootstrap.servers`` value for clients on this machine, listing all brokers."""
        return self._known().bootstrap_servers

    @property
    def access(self) -> ClusterAccess:
        """Connection details for the app's clients."""
        return self._known().access

    @property
    def reach(self) -> tuple[ListenerReach, ...]:
        """Each listener's advertised addresses, and which machines can connect to that listener."""
        return self._known().reach

    @property
    def cluster_id(self) -> str:
        """The cluster id, in Kafka's string format."""
        return self._known().cluster_id

    @property
    def data_dir(self) -> Path:
        """The directory that contains the node directories."""
        return self._known().data_dir

    @property
    def node_ids(self) -> tuple[int, ...]:
        """The ids of all nodes in ascending order. Empty until the cluster is started."""
        return self._facts.node_ids if self._facts is not None else ()

    @property
    def broker_ids(self) -> tuple[int, ...]:
        """The ids of the brokers."""
        return self._facts.broker_ids if self._facts is not None else ()

    @property
    def controller_ids(self) -> tuple[int, ...]:
        """The ids of the controllers."""
        return self._facts.controller_ids if self._facts is not None else ()

    @property
    def zookeeper_connect(self) -> str:
        """The addresses of all ZooKeeper nodes. Empty if the cluster uses KRaft or has not started yet."""
        return self._facts.zookeeper_connect if self._facts is not None else ""

    @property
    def java_programs(self) -> dict[str, JavaProgram]:
        """The Connect workers and the instances of the word count example application, keyed by name."""
        return {level.name: level for level in self.hub.view().of(JavaProgramKey).values()}

    def forward(self, method: str, /, *args: Any, answer_within_s: float | None = None, **named: Any) -> Any:
        """Call a method in the child and wait for its result."""
        try:
            return self._child.call(method, *args, **named).result(answer_within_s)
        except ChildEnded as e:
            raise HostError(self.failure) from e

    # --- inside ----------------------------------------------------------------------------------------

    def _known(self) -> HostFacts:
        if self._facts is None:
            raise HostError(translatable("The cluster has not been started."))
        return self._facts

    def _on_message(self, kind: str, value: Any) -> None:
        if kind == "telemetry":
            events, levels, dropped = value
            for event in events:
                if isinstance(event, NodeStarted):
                    self._gone_nodes.discard(event.node_id)
                elif isinstance(event, NodeStopped | NodeKilled | NodeCrashed):
                    self._gone_nodes.add(event.node_id)
            self.hub.take_in(events, levels, dropped)
        elif kind == "status":
            self.workload_status = value
        else:
            assert kind == "facts", kind
            self._facts = value

    def _ended(self, status: int) -> None:
        """Handle the exit of the child process. After an unexpected exit, its nodes are reported as killed."""
        was_ordered = self._closing.is_set()
        if self._started and (status or not was_ordered):
            self._report_killed_nodes(str(self._child.end))
        if not was_ordered:
            why = str(self.failure)
            _log.error("%s", why)
            if self._on_ended is not None:
                self._on_ended(why)

    def _report_killed_nodes(self, cause: str) -> None:
        at_ms = time.time() * 1000
        dead = [node_id for node_id in self.node_ids or self._known_nodes if node_id not in self._gone_nodes]
        events: list[Event] = [NodeKilled(at_ms=at_ms, node_id=node_id, cause=cause) for node_id in dead]
        # The process that hosts the cluster has died. Remove the telemetry values for its nodes and injected faults.
        own = keys_of_host(self.hub.levels())
        self.hub.take_in(events, dict.fromkeys(own), 0)
