"""The child process that runs a whole cluster. It is separate from the UI process, so busy nodes cannot slow down rendering.

:class:`~kafkalab.lab.remote_host.RemoteClusterHost` starts the child process and forwards calls to the :class:`ClusterHost` in that
process. The child loads the engine as soon as it starts. The parent can therefore save time by starting the child first and then reading
the cluster options.
"""

import importlib
import sys
import threading
from functools import partial
from typing import Any, Final

from kafkalab.cluster.commands.cluster import COMMANDS
from kafkalab.cluster.host_facts import HostFacts
from kafkalab.cluster.interface import QUERIES
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.processes.frames import RemoteCall
from kafkalab.cluster.processes.parent_link import ParentLink, parent_link
from kafkalab.common.processes.collector import collect_rarely
from kafkalab.engine.server.memory import share_arenas
from kafkalab.lab.cluster import ClusterHost

TELEMETRY_INTERVAL_S: Final = 0.025
"""The interval between telemetry messages to the parent process. It is short enough for the UI, which reads telemetry thirty times a
second.
"""

HOST_CALLS: Final = frozenset(
    {"start", "wait_until_ready", "wait_until_all_gone", "kill_all", "restore_rules", "report_run", *COMMANDS, *QUERIES}
)
"""The names of the RPC calls that are forwarded to :class:`ClusterHost`."""
CHANGES_NODES: Final = frozenset(
    {"start", "add_broker", "remove_broker", "add_controller", "remove_controller", "migrate_to_kraft", "roll_back_migration"}
)
IN_ORDER: Final = frozenset({"set_resting", "set_abandoned"})
"""The calls that must take effect in the order in which they were sent. They do not block."""


class HostProcess:
    """Lets the parent process control the :class:`ClusterHost` and the demo traffic generator."""

    def __init__(self, link: ParentLink) -> None:
        self._link = link
        self._host: ClusterHost | None = None
        self._workload: Any = None
        self._making_workload = threading.Lock()
        self._closing = threading.Lock()

    def open(self, options: ClusterOptions) -> None:
        """Create the :class:`ClusterHost`. This method must be called first.

        :raises HostError: if the options are invalid.
        :raises ConfigError: if a config is unknown or has an invalid value.
        """
        share_arenas()
        host = self._host = ClusterHost(options, has_own_process=True, has_window=True, on_command=self._after_call)
        host.capture()
        self._link.report(host.hub.open_reader(), interval_s=TELEMETRY_INTERVAL_S, status=self._workload_status)
        collect_rarely()

    def execute(self, call: RemoteCall) -> Any:
        """Execute a call received from the parent process."""
        if call.name not in HOST_CALLS:
            return getattr(self, call.name)(*call.args, **call.named)
        try:
            return getattr(self._host, call.name)(*call.args, **call.named)
        finally:
            self._after_call(call.name)

    def close(self) -> None:
        """Stop the demo traffic, then shut down the nodes gracefully. Blocks until done, even if another call started the shutdown."""
        with self._closing:
            if self._host is not None:
                self._close_workload(self._host)
                self._host.close()

    def set_resting(self, is_resting: bool) -> None:
        """Send the parent fewer gauges while its window rests."""
        self._link.set_resting(is_resting)

    def set_abandoned(self, is_abandoned: bool) -> None:
        """Let the app's demo pause, or resume it."""
        if self._workload is not None:
            self._workload.set_abandoned(is_abandoned)
            self._link.send_status()

    def call_workload(self, address: str, method: str, *args: Any) -> Any:
        """Call a method on the demo traffic generator, which is created on first use.

        :param address: the generator's class, as ``module:Class``. It is loaded by name because this package may not import from higher
            layers. A class that needs the whole cluster sets ``TAKES_CLUSTER``.
        """
        assert self._host is not None
        with self._making_workload:
            if self._workload is None:
                self._workload = _create_workload(address, self._host)
        try:
            return getattr(self._workload, method)(*args)
        finally:
            if method == "reset":
                # A reset restarts nodes and removes brokers.
                self._send_host_info()
            self._link.send_status()

    def close_workload(self) -> None:
        """Stop the demo traffic and wait for its clients to close. Does not wait if all brokers are down."""
        assert self._host is not None
        self._close_workload(self._host)
        self._link.send_status()

    def _close_workload(self, host: ClusterHost) -> None:
        if self._workload is None:
            return
        if host.are_brokers_down:
            # Do not wait for the clients to close. With all brokers down, a consumer keeps trying to commit offsets and leave its group
            # until its session expires.
            self._workload.close(timeout=0)
        else:
            self._workload.close()

    def _workload_status(self) -> Any:
        return self._workload.status() if self._workload is not None else None

    def _after_call(self, name: str) -> None:
        if name in CHANGES_NODES:
            self._send_host_info()

    def _send_host_info(self) -> None:
        host = self._host
        if host is None or not host.node_ids:
            return
        if self._workload is not None:
            self._workload.bootstrap_servers = host.own_bootstrap_servers
        self._link.send("facts", HostFacts.of(host, host.access, host.reach))


def _create_workload(address: str, host: ClusterHost) -> Any:
    module, _, name = address.partition(":")
    generator = getattr(importlib.import_module(module), name)
    if getattr(generator, "TAKES_CLUSTER", False):
        return generator(host)
    return generator(host.own_bootstrap_servers, security=host.access.security, data_dir=host.data_dir, hub=host.hub)


def main() -> int:
    """Run a cluster until the parent process exits or requests a shutdown."""
    with parent_link() as link:
        process = HostProcess(link)
        while isinstance(call := link.take(), RemoteCall):
            # Use a separate thread, so that a kill command does not have to wait for a controlled shutdown that is in progress.
            execute = link.execute if call.name in IN_ORDER else link.execute_in_thread
            execute(call, partial(process.execute, call))
        process.close()
    return 0


if __name__ == "__main__":
    sys.exit(main())
