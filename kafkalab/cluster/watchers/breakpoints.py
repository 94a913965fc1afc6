"""The thread that publishes the states of client processes, and tells the brokers whose timeouts to hold."""

import threading
from concurrent.futures import CancelledError
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Final
from weakref import WeakKeyDictionary

from kafkalab.analysis.telemetry.breakpoints import BreakpointWaitKey, BreakpointWaitLevel
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor, RunState
from kafkalab.cluster.nodes.runner import Runner
from kafkalab.cluster.plan.layout import BROKER
from kafkalab.cluster.processes.child_process import ChildEnded
from kafkalab.cluster.watchers.paused_processes import PausedProcesses, Probe
from kafkalab.common.texts import translatable
from kafkalab.engine.common.holds import HeldClients
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.running_clock import running_s
from kafkalab.engine.telemetry.view import LevelChanges

if TYPE_CHECKING:
    from kafkalab.engine.server.node import KafkaNode

ROUND_S: Final = 0.5
NODE_WAIT_S: Final = 2.0


def _hold_on_node(clients: HeldClients, node: KafkaNode) -> None:
    node.holds.clients = clients


def _probe_of(pid: int) -> Probe:
    # Importing psutil would slow down the cluster's start.
    from kafkalab.cluster.watchers.debuggers import ProcessProbe

    return ProcessProbe(pid)


class BreakpointWatch:
    """Watches the clients' processes while the cluster runs. It holds their timeouts only while it is switched on."""

    def __init__(self, hub: TelemetryHub, supervisor: NodeSupervisor, *, identifies_processes: bool) -> None:
        self._hub = hub
        self._supervisor = supervisor
        self._identifies_processes = identifies_processes
        self._switching = threading.Lock()
        self._is_waiting = False
        self._stopping = threading.Event()
        self._thread = threading.Thread(target=self._run, name="kafkalab-breakpoints", daemon=True)
        self._sent: WeakKeyDictionary[Runner, HeldClients | None] = WeakKeyDictionary()
        """What each broker holds, or None if that is not known. A broker that restarts has a new runner, and holds nothing."""

    def start(self) -> None:
        with self._switching:
            if self._identifies_processes and not self._stopping.is_set():
                self._thread.start()

    def close(self) -> None:
        with self._switching:
            self._stopping.set()
        if self._thread.is_alive():
            self._thread.join()

    def switch(self, *, is_on: bool) -> None:
        """Turn waiting at breakpoints on or off."""
        if is_on and not self._identifies_processes:
            raise HostError(translatable("KafkaLab cannot wait at breakpoints while process identification is off."))
        with self._switching:
            self._is_waiting = is_on
            self._hub.level(BreakpointWaitKey(), BreakpointWaitLevel() if is_on else None)

    def _run(self) -> None:
        processes = PausedProcesses(_probe_of)
        reader = self._hub.open_reader(events_kept_max=0)
        try:
            while not self._stopping.wait(ROUND_S):
                published = processes.levels
                _, changed, _ = reader.drain()
                processes.update(LevelChanges(changed), running_s(), is_waiting=self._is_waiting)
                self._send(processes.held)
                self._hub.forget(published.keys() - processes.levels.keys())
                for key, level in processes.levels.items():
                    if level != published.get(key):
                        self._hub.level(key, level)
        finally:
            reader.close()

    def _send(self, clients: HeldClients) -> None:
        with self._supervisor.changed:
            running = [node for node in self._supervisor.nodes.values() if node.state is RunState.RUNNING]
            runners = [node.runner for node in running if BROKER in node.plan.roles and node.runner is not None]
        for runner in runners:
            if self._sent.get(runner, HeldClients()) != clients:
                self._sent[runner] = None
                # If the broker is paused or killed in the meantime, the next round tries again.
                with suppress(TimeoutError, CancelledError, ChildEnded):
                    runner.visit(partial(_hold_on_node, clients), NODE_WAIT_S)
                    self._sent[runner] = clients
