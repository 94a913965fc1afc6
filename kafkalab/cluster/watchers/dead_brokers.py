"""In fast mode, tells the KRaft controller which brokers are down, so that it does not wait for their sessions to expire."""

import threading
from collections.abc import Mapping
from concurrent.futures import CancelledError
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.cluster.nodes.node_supervisor import DOWN, NodeSupervisor, RunState
from kafkalab.cluster.nodes.runner import Runner
from kafkalab.cluster.plan.layout import CONTROLLER
from kafkalab.cluster.processes.child_process import ChildEnded
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import BrokerKey, BrokerSessionKey

if TYPE_CHECKING:
    from kafkalab.engine.server.node import KafkaNode

REPEAT_S: Final = 0.25
"""A heartbeat that was already on its way, or a new controller, starts a dead broker's session again."""
ANSWER_WAIT_S: Final = 2.0


class DeadBrokers:
    """Watches the nodes on its own thread. A broker that is paused or isolated is not down."""

    def __init__(self, hub: TelemetryHub, supervisor: NodeSupervisor) -> None:
        self._hub = hub
        self._supervisor = supervisor
        self._thread = threading.Thread(target=self._run, name="kafkalab-dead-brokers", daemon=True)

    def start(self) -> None:
        self._thread.start()

    def close(self) -> None:
        """Wait for the thread to end. The cluster must already be closing."""
        with self._supervisor.changed:
            self._supervisor.changed.notify_all()
        if self._thread.is_alive():
            self._thread.join()

    def _run(self) -> None:
        while True:
            with self._supervisor.changed:
                if self._supervisor.is_closing:
                    return
                self._supervisor.changed.wait(REPEAT_S)
                epochs = self._dead_epochs()
                controllers = self._running_controllers() if epochs else []
            for runner in controllers:
                # The controller may have been paused or killed in the meantime.
                with suppress(TimeoutError, CancelledError, ChildEnded):
                    runner.visit(partial(_end_sessions, epochs), ANSWER_WAIT_S)

    def _dead_epochs(self) -> dict[int, int]:
        """Return the epochs of the registrations that have outlived their brokers, keyed by broker id."""
        view = self._hub.view()
        with_session = {key.broker_id for key in view.of(BrokerSessionKey)}
        epochs: dict[int, int] = {}
        for node_id, node in self._supervisor.nodes.items():
            broker = view.get(BrokerKey(node_id))
            if broker is None or (broker.fenced and node_id not in with_session):
                continue
            if node.state in DOWN or broker.broker_epoch == node.old_broker_epoch:
                epochs[node_id] = broker.broker_epoch
        return epochs

    def _running_controllers(self) -> list[Runner]:
        controllers = (node for node in self._supervisor.nodes.values() if CONTROLLER in node.plan.roles)
        return [node.runner for node in controllers if node.state is RunState.RUNNING and node.runner is not None]


def _end_sessions(epochs: Mapping[int, int], node: KafkaNode) -> None:
    if node.controller is None:
        return
    for broker_id, broker_epoch in epochs.items():
        node.controller.sessions.end(broker_id, broker_epoch)
