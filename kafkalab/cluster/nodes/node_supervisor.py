"""Starts, pauses, stops and kills a cluster's nodes. Nodes keep their addresses and directories across restarts.

This module reports only life cycle events, such as a node being started, paused, stopped or killed, or exiting on its own. The nodes
themselves report how these events affect the cluster.
"""

import logging
import os
import signal
import socket
import sys
import threading
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from enum import StrEnum
from functools import partial
from typing import Final

from kafkalab.cluster.command import BY_YOU, STOP_TIMEOUT_S
from kafkalab.cluster.errors import ClusterStartError, HostError
from kafkalab.cluster.nodes.clocks import ClockControl
from kafkalab.cluster.nodes.link_faults import LinkControl
from kafkalab.cluster.nodes.process_runner import ProcessRunner
from kafkalab.cluster.nodes.rule_control import RuleControl
from kafkalab.cluster.nodes.runner import Runner, RunnerFactory
from kafkalab.cluster.nodes.telemetry_flush import TelemetryFlush
from kafkalab.cluster.plan.layout import BROKER, CONTROLLER, NodePlan
from kafkalab.cluster.plan.ports import hold_ports
from kafkalab.cluster.snapshot import NodeFacts, active_controller, keys_of_node
from kafkalab.common.texts import translatable
from kafkalab.engine.broker.step_gates import Gate
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.engine.faults.disk import DiskFault
from kafkalab.engine.server.node_spec import NodeFailed, NodeSpec
from kafkalab.engine.telemetry.events import Event, NodeCrashed, NodeKilled, NodePaused, NodeResumed, NodeStopped
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.ledger_reports import NodeReport
from kafkalab.engine.telemetry.levels import BrokerKey
from kafkalab.engine.telemetry.ring import CapturedBatch, ClosingCause

_log = logging.getLogger(__name__)

START_TIMEOUT_S: Final = 60.0
QUICK_STOP_TIMEOUT_S: Final = 5.0
"""The shutdown timeout when no quorum is available. It is short because leadership cannot be transferred without a quorum."""
_BY_SIGNAL: Final = translatable("signal {number}")
_CAN_LISTEN_ON_RESERVED_PORT: Final = sys.platform == "linux"
"""Whether a node can listen on a port that is still reserved. KafkaLab reserves a port by keeping a socket bound to it.

Only Linux allows this. On other systems, the port must be released first, so another process could take it before the node does.
"""


class RunState(StrEnum):
    """The state of a node, as tracked by the node supervisor."""

    NEW = translatable("new")
    STARTING = translatable("starting")
    RUNNING = translatable("running")
    PAUSED = translatable("paused")
    STOPPING = translatable("stopping")
    STOPPED = translatable("stopped")
    KILLED = translatable("killed")
    CRASHED = translatable("crashed")


DOWN: Final = frozenset({RunState.NEW, RunState.STOPPED, RunState.KILLED, RunState.CRASHED})
_CAUSES: Final = {RunState.KILLED: ClosingCause.KILLED, RunState.STOPPED: ClosingCause.STOPPED}


class _NodeSink:
    """Forwards a node's telemetry to the :class:`TelemetryHub` while the node is running. Telemetry that arrives after the node exits is
    dropped.
    """

    keeps_levels = keeps_ledger = True

    def __init__(self, hub: TelemetryHub, node_id: int, true_time: Callable[[Event], Event]) -> None:
        self._hub = hub
        self._node_id = node_id
        self._true_time = true_time
        self._closed = False

    def emit(self, event: Event) -> None:
        if not self._closed:
            self._hub.emit(self._true_time(event))

    def level(self, key: LevelKey, value: Level | None) -> None:
        if not self._closed:
            self._hub.level(key, value, self._node_id)

    def take_in(self, events: Sequence[Event], levels: Mapping[LevelKey, Level | None], dropped: int) -> None:
        if not self._closed:
            self._hub.take_in([self._true_time(event) for event in events], levels, dropped, self._node_id)

    def capture(self, batch: CapturedBatch) -> None:
        if not self._closed:
            self._hub.capture(batch)

    def tally(self, report: NodeReport) -> None:
        # Forward a node's reports to the ledger even after the node has exited. The writes that the node acknowledged still have to be
        # counted.
        self._hub.tally(report)

    def close(self) -> None:
        self._closed = True


class SupervisedNode:
    """The supervisor's state for one node. Guarded by :attr:`NodeSupervisor.changed`."""

    def __init__(self, node_plan: NodePlan, spec: NodeSpec) -> None:
        self.plan = node_plan
        self.spec = spec
        self.state = RunState.NEW
        self.failure: str | None = None
        self.runner: Runner | None = None
        self.sink: _NodeSink | None = None
        self.faults: dict[str, DiskFault] = {}
        """Disk faults, keyed by directory. They persist across restarts."""
        self.held_ports: list[socket.socket] = []
        """Sockets that reserve the node's ports while it is down."""
        self.old_broker_epoch = -1
        """The broker epoch from before the last restart. The broker counts as online once it has registered with a new epoch."""


class NodeSupervisor:
    """Supervises all nodes of a cluster. Thread-safe.

    :param closing: an event that is set when the cluster is shutting down. Once it is set, no more nodes are started and no more ports are
        reserved.
    """

    def __init__(
        self,
        hub: TelemetryHub,
        runner_factory: RunnerFactory,
        links: LinkControl,
        clocks: ClockControl,
        rules: RuleControl,
        closing: threading.Event,
    ) -> None:
        self.changed: Final = threading.Condition()
        """The condition variable that guards the nodes. It is notified whenever a node's state changes."""
        self.nodes: Final[dict[int, SupervisedNode]] = {}
        """All supervised nodes, keyed by node id, in the order in which they were added."""
        self.gates: tuple[Gate, ...] = ()
        """The gates that a starting node gets. Guarded by :attr:`changed`."""
        self._hub = hub
        self._runner_factory = runner_factory
        self._links = links
        self._clocks = clocks
        self._rules = rules
        self._closing = closing
        self._flush = TelemetryFlush()

    @property
    def is_closing(self) -> bool:
        """Whether the cluster is shutting down."""
        return self._closing.is_set()

    def node(self, node_id: int) -> SupervisedNode:
        """Look up a node by id.

        :raises HostError: if the node does not exist.
        """
        node = self.nodes.get(node_id)
        if node is None:
            raise HostError(
                translatable("Node {node_id} does not exist. Available nodes: {ids}.").format(
                    node_id=node_id, ids=", ".join(str(known) for known in self.nodes) or "none"
                )
            )
        return node

    def add(self, node_plan: NodePlan, spec: NodeSpec) -> None:
        """Add a node without starting it."""
        node = self.nodes[node_plan.node_id] = SupervisedNode(node_plan, spec)
        self._hold_ports(node)

    def remove(self, node: SupervisedNode) -> None:
        """Remove a stopped node."""
        self._release_ports(node)
        del self.nodes[node.plan.node_id]

    def is_down(self, node_id: int) -> bool:
        """Whether a node is down.

        :raises HostError: if the node does not exist.
        """
        with self.changed:
            return self.node(node_id).state in DOWN

    def live_runner(self, node: SupervisedNode) -> Runner | None:
        """Return a node's :class:`Runner`, or None if the node is down."""
        with self.changed:
            return None if node.state in DOWN else node.runner

    def live_runners(self) -> list[Runner]:
        """The :class:`Runner` for each node that is not down."""
        with self.changed:
            return [runner for node in self.nodes.values() if (runner := self.live_runner(node)) is not None]

    def flush_telemetry(self) -> None:
        """Bring the hub up to date with every node that responds."""
        self._flush.run(self.live_runners())

    def wait_until_all_gone(self, timeout: float | None) -> bool:
        """Wait until all nodes are down. Return False on timeout."""
        with self.changed:
            return self.changed.wait_for(lambda: all(node.state in DOWN for node in self.nodes.values()), timeout)

    def facts(self) -> list[NodeFacts]:
        """Return a snapshot of each node's state, as tracked by this supervisor."""
        with self.changed:
            return [
                NodeFacts(
                    node_id=node.plan.node_id,
                    roles=node.plan.roles,
                    state=str(node.state),
                    address=node.plan.address,
                    pid=None if node.state in DOWN else (node.runner.pid if isinstance(node.runner, ProcessRunner) else os.getpid()),
                    failure=node.failure,
                    old_broker_epoch=node.old_broker_epoch,
                )
                for node in self.nodes.values()
            ]

    # --- starts --------------------------------------------------------------------------------------

    def launch(self, node_id: int) -> None:
        """Start a stopped node without waiting for startup to finish. Does nothing if the host is shutting down."""
        with self.changed:
            if self._closing.is_set():
                return
            node = self.node(node_id)
            level = self._hub.view().get(BrokerKey(node_id))
            node.old_broker_epoch = level.broker_epoch if level is not None else -1
            sink = _NodeSink(self._hub, node_id, lambda event: self._clocks.true_time(node_id, event))
            spec = replace(
                node.spec,
                disk_faults=tuple(node.faults.values()),
                link_faults=self._links.of(node_id),
                rules=self._rules.states,
                gates=self.gates,
                clock_offset_ms=self._clocks.offset_ms(node_id),
                capture=self._hub.requests.settings,
            )
            runner = self._runner_factory(spec, sink)
            runner.on_exit = lambda reason: self._exited(node, runner, reason)
            runner.referee = self._rules.decide
            node.runner, node.sink, node.failure = runner, sink, None
            self._move(node, RunState.STARTING)
            if not _CAN_LISTEN_ON_RESERVED_PORT:
                self._release_ports(node)
            runner.start()

    def await_started(self, node_ids: Iterable[int]) -> dict[int, str]:
        """Wait until the given nodes are listening. Return any startup errors, keyed by node id."""
        failures: dict[int, str] = {}
        deadline = time.monotonic() + START_TIMEOUT_S
        for node_id in node_ids:
            node = self.node(node_id)
            with self.changed:
                runner = node.runner
            if runner is None:
                continue
            try:
                runner.wait_ready(max(0.0, seconds_left(deadline)))
            except NodeFailed as e:
                failures[node_id] = str(e)
                self._failed_to_start(node, runner, str(e))
                continue
            with self.changed:
                if node.runner is runner and node.state is RunState.STARTING:
                    self._release_ports(node)
                    self._move(node, RunState.RUNNING)
            # Check whether the node exited while it was still marked as starting, because _exited() ignores that case.
            if not runner.is_alive:
                self._exited(node, runner, runner.failure)
        return failures

    def _failed_to_start(self, node: SupervisedNode, runner: Runner, message: str) -> None:
        with self.changed:
            ours = node.runner is runner and node.state is RunState.STARTING
            if ours:
                node.failure = message
                self._move(node, RunState.CRASHED)
        if runner.is_alive:
            runner.kill()
        if ours:
            self._clean_up(node, runner)
            self._hub.emit(NodeCrashed(at_ms=wall_ms(), node_id=node.plan.node_id, cause=message))

    def start(self, node_id: int) -> None:
        """Start a stopped node with its previous addresses and data, and wait until it is listening.

        :raises HostError: if the node is not down, or fails to start.
        """
        with self.changed:
            state = self.node(node_id).state
            if state not in DOWN:
                raise HostError(
                    translatable("Node {node_id} cannot be started because it is {state}.").format(node_id=node_id, state=state.value)
                )
        self.launch(node_id)
        failures = self.await_started([node_id])
        if failures:
            raise ClusterStartError(failures)

    # --- stops and kills -------------------------------------------------------------------------------

    def end(self, node_id: int, end: Callable[[Runner], None], cause: str) -> None:
        """Terminate a node by passing its :class:`Runner` to the ``end`` callback.

        :raises HostError: if the node does not exist or is already down.
        """
        with self.changed:
            node = self.node(node_id)
            if node.state in DOWN:
                raise HostError(
                    translatable("Node {node_id} cannot be killed because it is {state}.").format(node_id=node_id, state=node.state.value)
                )
            self._move(node, RunState.KILLED)
            runner, at_ms = node.runner, wall_ms()
        assert runner is not None
        end(runner)
        self._clean_up(node, runner)
        self._hub.emit(NodeKilled(at_ms=at_ms, node_id=node_id, cause=cause))

    def stop(self, node_id: int, timeout: float = STOP_TIMEOUT_S) -> None:
        """Perform a controlled shutdown of a node. A paused node is resumed first.

        :raises HostError: if the node does not exist, or is already down or stopping.
        """
        with self.changed:
            node = self.node(node_id)
            if node.state in DOWN or node.state is RunState.STOPPING:
                raise HostError(
                    translatable("Node {node_id} cannot be stopped because it is {state}.").format(node_id=node_id, state=node.state.value)
                )
        self._stop(node, timeout)

    def _exited(self, node: SupervisedNode, runner: Runner, reason: str | None) -> None:
        """Handle an unexpected node exit. If the node was stopped on purpose, do nothing, because its state has already been updated."""
        node_id = node.plan.node_id
        sent = runner.exit_signal if isinstance(runner, ProcessRunner) else None
        event: Event
        with self.changed:
            # Ignore an exit during startup, because await_started() reports startup failures.
            if node.runner is not runner or node.state not in (RunState.RUNNING, RunState.PAUSED):
                return
            if reason is None and sent == signal.SIGTERM:
                event = NodeStopped(at_ms=wall_ms(), node_id=node_id, cause=_BY_SIGNAL.format(number=sent), signal_number=sent)
                state = RunState.STOPPED
            elif reason is None and sent is not None:
                event = NodeKilled(at_ms=wall_ms(), node_id=node_id, cause=_BY_SIGNAL.format(number=sent), signal_number=sent)
                state = RunState.KILLED
            else:
                node.failure = reason or translatable("the node exited unexpectedly")
                event = NodeCrashed(at_ms=wall_ms(), node_id=node_id, cause=node.failure)
                state = RunState.CRASHED
            self._move(node, state)
        self._clean_up(node, runner)
        self._hub.emit(event)

    def _stop(self, node: SupervisedNode, timeout: float, *, hands_over: bool = True) -> None:
        with self.changed:
            runner, paused = node.runner, node.state is RunState.PAUSED
            if node.state in DOWN or runner is None:
                return
            self._move(node, RunState.STOPPING)
        if paused:
            self._resume(node, runner)
        runner.stop(timeout, hands_over=hands_over)
        with self.changed:
            # Another thread may have killed the node during its shutdown.
            if node.runner is not runner or node.state is not RunState.STOPPING:
                return
            self._move(node, RunState.STOPPED)
        self._clean_up(node, runner)
        if runner.failure is not None:
            _log.error("node %s failed while it was stopping: %s", node.plan.node_id, runner.failure)
        self._hub.emit(NodeStopped(at_ms=wall_ms(), node_id=node.plan.node_id, cause=BY_YOU))

    def stop_all(self) -> None:
        """Stop the brokers, then the controllers, then ZooKeeper."""
        with self.changed:
            nodes = list(self.nodes.values())
        for together, timeout, hands_over in self._shutdown_order(nodes):
            self._stop_together(together, timeout, hands_over=hands_over)
        for node in nodes:
            self._release_ports(node)

    def _shutdown_order(self, nodes: Sequence[SupervisedNode]) -> Iterator[tuple[Sequence[SupervisedNode], float, bool]]:
        """Yield groups of nodes to stop together. The order ensures that no node is left waiting for one that has already stopped.

        Each group is yielded as (nodes, shutdown timeout, whether to transfer leadership). The last group has no other nodes to transfer
        leadership to.
        """
        active_id, _ = active_controller(self._hub.levels())
        active = [node for node in nodes if node.plan.node_id == active_id]
        only_brokers = [node for node in nodes if node.plan.roles == {BROKER} and node not in active]
        others = [node for node in nodes if CONTROLLER in node.plan.roles and node not in active]
        orderly_s = STOP_TIMEOUT_S if self._has_majority() else QUICK_STOP_TIMEOUT_S
        yield only_brokers, orderly_s, True
        if any(node.plan.roles == {BROKER} for node in active):
            # In ZooKeeper mode, the broker that acts as the controller is stopped after all other brokers.
            yield active, QUICK_STOP_TIMEOUT_S, False
            yield others, QUICK_STOP_TIMEOUT_S, False
        elif any(BROKER in node.plan.roles for node in (*active, *others)):
            # Stop the active controller last, because the other combined broker/controller nodes need it for their controlled shutdown.
            yield others, orderly_s, True
            yield active, orderly_s if not others else QUICK_STOP_TIMEOUT_S, True
        else:
            # Stop the quorum leader first, so that it can transfer leadership to a controller that is still running.
            yield active, QUICK_STOP_TIMEOUT_S, True
            yield others, QUICK_STOP_TIMEOUT_S, False
        yield [node for node in nodes if ZOOKEEPER in node.plan.roles], QUICK_STOP_TIMEOUT_S, False

    def _stop_together(self, nodes: Sequence[SupervisedNode], timeout: float, *, hands_over: bool) -> None:
        stop = partial(self._stop, timeout=timeout, hands_over=hands_over)
        threads = [threading.Thread(target=stop, args=(node,), name=f"kafkalab-stop-{node.plan.node_id}") for node in nodes]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()

    def _has_majority(self) -> bool:
        """Whether enough nodes are running to commit metadata writes.

        This requires a majority of the KRaft controllers, if there are any, and a majority of the ZooKeeper servers, if there are any.
        """
        groups = ([node for node in self.nodes.values() if role in node.plan.roles] for role in (CONTROLLER, ZOOKEEPER))
        return all(sum(node.state is RunState.RUNNING for node in group) > len(group) // 2 for group in groups if group)

    # --- pauses ----------------------------------------------------------------------------------------

    def pause(self, node_id: int) -> None:
        """Make a node unresponsive while keeping its sockets open.

        :raises HostError: if the node does not exist or is not running.
        """
        _, runner = self._transition(
            node_id, RunState.RUNNING, RunState.PAUSED, translatable("Node {node_id} cannot be paused because it is {state}.")
        )
        at_ms = wall_ms()
        runner.pause()
        self._hub.emit(NodePaused(at_ms=at_ms, node_id=node_id, cause=BY_YOU))

    def resume(self, node_id: int) -> None:
        """Resume a paused node.

        :raises HostError: if the node does not exist or is not paused.
        """
        refusal = translatable("Node {node_id} cannot be resumed because it is {state}.")
        self._resume(*self._transition(node_id, RunState.PAUSED, RunState.RUNNING, refusal))

    def _transition(self, node_id: int, before: RunState, after: RunState, refusal: str) -> tuple[SupervisedNode, Runner]:
        with self.changed:
            node = self.node(node_id)
            if node.state is not before or node.runner is None:
                raise HostError(refusal.format(node_id=node_id, state=node.state.value))
            self._move(node, after)
            return node, node.runner

    def _resume(self, node: SupervisedNode, runner: Runner) -> None:
        runner.resume()
        self._hub.emit(NodeResumed(at_ms=wall_ms(), node_id=node.plan.node_id, cause=BY_YOU))

    def _move(self, node: SupervisedNode, state: RunState) -> None:
        node.state = state
        self.changed.notify_all()

    def _clean_up(self, node: SupervisedNode, runner: Runner) -> None:
        """Remove an exited node's gauges from telemetry, and reserve its ports until it starts again."""
        with self.changed:
            if node.runner is not runner:
                return
            if node.sink is not None:
                node.sink.close()
            self._hub.requests.end_node(node.plan.node_id, _CAUSES.get(node.state, ClosingCause.CRASHED))
            self._hub.forget(keys_of_node(node.plan.node_id, self._hub.levels()))
            if not self._closing.is_set():
                self._hold_ports(node)

    def _hold_ports(self, node: SupervisedNode) -> None:
        self._release_ports(node)
        node.held_ports = hold_ports((*node.plan.listeners, *node.plan.relay_endpoints))

    @staticmethod
    def _release_ports(node: SupervisedNode) -> None:
        for held in node.held_ports:
            held.close()
        node.held_ports = []


def wall_ms() -> float:
    """This machine's wall clock time."""
    return time.time() * 1000


def seconds_left(deadline: float) -> float:
    """Return the number of seconds until a :func:`time.monotonic` deadline. The result is negative if the deadline has passed."""
    return deadline - time.monotonic()
