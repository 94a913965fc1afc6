"""Resets a cluster to its initial state, for the pytest fixture and the control API."""

import time
from collections.abc import Callable
from functools import partial
from typing import Final

from kafkalab.cluster.baseline import Baseline, has_applied, idle_offset, read_baseline, read_usage, restore
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.interface import ClusterInterface
from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor, RunState
from kafkalab.cluster.plan.layout import CONTROLLER
from kafkalab.cluster.processes.child_process import ChildEnded
from kafkalab.common.texts import translatable
from kafkalab.engine.server.node import KafkaNode
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Lifetime, spec_of
from kafkalab.engine.telemetry.levels import ClockKey

RESET_TIMEOUT_S: Final = 10.0
POLL_S: Final = 0.001
_NOT_SETTLED: Final = translatable("The cluster did not stabilize after the reset. Close all clients and try again.")


class ClusterReset:
    """Saves the current metadata of a KRaft cluster, and restores it on request. All methods raise :class:`HostError` on failure."""

    def __init__(self, cluster: ClusterInterface, hub: TelemetryHub, supervisor: NodeSupervisor) -> None:
        self._cluster = cluster
        self._hub = hub
        self._supervisor = supervisor
        self._baseline = self._call_on_controller(read_baseline)

    def undo_faults(self) -> None:
        """Remove all faults, restart nodes as needed, and wait until the cluster is healthy."""
        cluster = self._cluster
        cluster.clear_rules()
        cluster.heal()
        nodes = dict(self._supervisor.nodes)
        for node_id, node in nodes.items():
            if node.state is RunState.PAUSED:
                cluster.resume(node_id)
            if clock := self._hub.view().get(ClockKey(node_id)):
                cluster.jump_clock(node_id, -clock.offset_seconds)
            if node.faults:
                cluster.heal_disk(node_id)
                # Kill the node so that it is restarted below. A failed log directory stays offline until its node restarts.
                if not self._supervisor.is_down(node_id):
                    cluster.kill(node_id)
        # Start the controllers first, because brokers cannot finish starting without them.
        for node_id in sorted(nodes, key=lambda node_id: CONTROLLER not in nodes[node_id].plan.roles):
            if self._supervisor.is_down(node_id):
                cluster.restart(node_id)
        cluster.wait_until_healthy()

    def restore(self) -> None:
        """Restore the saved metadata, and clear all recorded client activity. Any injected faults must be removed first."""
        cluster, baseline = self._cluster, self._baseline
        usages = self._run_on_all_nodes(partial(read_usage, list(baseline.topics)))
        # Check for consumers that are still open. They would rejoin their group and take partitions from the next test's consumers.
        if any(usage.has_members for usage in usages):
            raise HostError(translatable("The cluster cannot be reset while a group has members. Close all consumers first."))
        if self._call_on_controller(read_baseline).structure != baseline.structure:
            raise HostError(
                translatable("The cluster cannot be reset because its nodes, racks or feature levels have changed. Start a new cluster.")
            )
        self._run_on_all_nodes(partial(restore, baseline, {topic for usage in usages for topic in usage.written}))
        if self.settle() != baseline:
            raise HostError(_NOT_SETTLED)
        # Clear the group telemetry. A coordinator that resigns leaves it in place for the next coordinator to update. After a reset, the
        # groups no longer exist, so their telemetry would stay stale forever.
        self._hub.forget(key for key in self._hub.levels() if spec_of(type(key)).lifetime is Lifetime.COORDINATOR)
        cluster.clear_applications()
        cluster.clear_findings()
        cluster.clear_ledger()
        cluster.clear_requests()

    def settle(self) -> Baseline:
        """Wait until every node has applied the committed metadata, and return that metadata."""
        applied = partial(has_applied, self._call_on_controller(idle_offset))
        _poll(lambda: all(self._run_on_all_nodes(applied)) or None)
        return self._call_on_controller(read_baseline)

    def _call_on_controller[T](self, function: Callable[[KafkaNode], T | None]) -> T:
        return _poll(lambda: next((result for result in self._run_on_all_nodes(function) if result is not None), None))

    def _run_on_all_nodes[T](self, function: Callable[[KafkaNode], T]) -> list[T]:
        try:
            results = [runner.visit(function, RESET_TIMEOUT_S) for runner in self._supervisor.live_runners()]
        except (TimeoutError, ChildEnded) as e:
            raise HostError(_NOT_SETTLED) from e
        if not results:
            raise HostError(translatable("The cluster cannot be reset because no node is running."))
        return results


def _poll[T](ask: Callable[[], T | None]) -> T:
    deadline = time.monotonic() + RESET_TIMEOUT_S
    while (result := ask()) is None:
        if time.monotonic() > deadline:
            raise HostError(_NOT_SETTLED)
        time.sleep(POLL_S)
    return result
