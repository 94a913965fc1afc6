"""Sends the gates of the stepping applications to the brokers, and collects what the gates have seen."""

from concurrent.futures import CancelledError
from contextlib import suppress
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.cluster.nodes.clocks import ClockControl
from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor, RunState
from kafkalab.cluster.plan.layout import BROKER
from kafkalab.cluster.processes.child_process import ChildEnded
from kafkalab.engine.broker.step_gates import Delivery, Gate, GatedReader, GateReport

if TYPE_CHECKING:
    from kafkalab.engine.server.node import KafkaNode

NODE_WAIT_S: Final = 2.0


class GateReports(NamedTuple):
    """The reports of the brokers that have responded, keyed by broker id and by the gate's name."""

    by_broker: dict[int, dict[str, GateReport]]
    clocks: ClockControl

    def readers(self, name: str) -> list[GatedReader]:
        return [reader for reports in self.by_broker.values() for reader in reports.get(name, GateReport()).readers]

    def deliveries(self, name: str) -> list[Delivery]:
        """Return a gate's deliveries in order of this machine's time."""
        deliveries = [
            delivery._replace(at_ms=delivery.at_ms - self.clocks.offset_ms(broker_id))
            for broker_id, reports in self.by_broker.items()
            for delivery in reports.get(name, GateReport()).deliveries
        ]
        return sorted(deliveries, key=lambda delivery: delivery.at_ms)


class GateControl:
    """Not thread-safe, because updates must reach each broker in order."""

    def __init__(self, supervisor: NodeSupervisor, clocks: ClockControl) -> None:
        self._supervisor = supervisor
        self._clocks = clocks

    def clock_offset_ms(self, node_id: int) -> int:
        return self._clocks.offset_ms(node_id)

    def set(self, gates: tuple[Gate, ...]) -> None:
        """Replace the gates, and wait until the running brokers apply them. A broker that starts later has them from the beginning."""
        with self._supervisor.changed:
            self._supervisor.gates = gates
            runners = [self._supervisor.live_runner(node) for node in self._supervisor.nodes.values() if BROKER in node.plan.roles]
        for runner in filter(None, runners):
            runner.set_gates(gates)

    def collect(self) -> GateReports:
        with self._supervisor.changed:
            brokers = [node for node in self._supervisor.nodes.values() if node.state is RunState.RUNNING and BROKER in node.plan.roles]
            runners = {node.plan.node_id: node.runner for node in brokers if node.runner is not None}
        reports = {}
        for broker_id, runner in runners.items():
            # The broker may be paused or killed in the meantime.
            with suppress(TimeoutError, CancelledError, ChildEnded):
                reports[broker_id] = runner.visit(_collect_on_node, NODE_WAIT_S)
        return GateReports(reports, self._clocks)


def _collect_on_node(node: KafkaNode) -> dict[str, GateReport]:
    return {} if node.step_gates is None else node.step_gates.collect()
