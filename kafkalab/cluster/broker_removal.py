"""Removes a broker from a running cluster. After its replicas have been moved to other brokers, the broker is stopped and unregistered.

Each step leaves the cluster consistent. If KafkaLab is killed partway through, the broker rejoins the next time the cluster starts.
"""

import time
from collections.abc import Callable, Mapping
from typing import Final

from kafkalab.client.placement import Plan
from kafkalab.client.quorum import ask_controller
from kafkalab.client.reassignments import reassign
from kafkalab.cluster.admin import AdminClient
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.evacuation import Levels, partitions_on, plan_evacuation
from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor, RunState, seconds_left
from kafkalab.cluster.plan.layout import BROKER
from kafkalab.cluster.snapshot import active_controller
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.levels import BrokerKey

REPLAN_S: Final = 1.0
"""The interval at which the reassignment plan is recomputed, since topics may be created and brokers may fail while replicas move."""
REQUEST_S_MIN: Final = 5.0
_REPLICATION_FACTORS: Final = ("default.replication.factor", "offsets.topic.replication.factor", "transaction.state.log.replication.factor")


class BrokerRemoval:
    """Removes one broker from the cluster."""

    def __init__(
        self,
        broker_id: int,
        supervisor: NodeSupervisor,
        admin: AdminClient,
        hub: TelemetryHub,
        wait_for_levels: Callable[[Callable[[Levels], bool], float], bool],
        timeout_s: float,
    ) -> None:
        self._broker_id = broker_id
        self._supervisor = supervisor
        self._admin = admin
        self._hub = hub
        self._wait_for_levels = wait_for_levels
        self._deadline = time.monotonic() + timeout_s

    def check(self, settings: Mapping[str, str]) -> None:
        """Check that the broker can be removed. This has no side effects.

        :raises HostError: if the removal cannot succeed or would leave too few brokers.
        """
        node = self._supervisor.node(self._broker_id)
        if node.spec.is_zookeeper:
            raise HostError(
                translatable("Node {node} is part of the ZooKeeper ensemble, which cannot be resized.").format(node=self._broker_id)
            )
        if node.plan.roles != {BROKER}:
            raise HostError(translatable("Node {node} is a controller, and cannot be removed as a broker.").format(node=self._broker_id))
        left = sum(BROKER in node.roles for node in self._supervisor.facts()) - 1
        if not left:
            raise HostError(translatable("This is the only broker. Add another broker first."))
        self._plan()
        for key in _REPLICATION_FACTORS:
            if int(settings[key]) > left:
                text = translatable(
                    "Removing this broker would cause topic creation to fail, because {setting} is {value}. Add another broker first."
                )
                raise HostError(text.format(setting=key, value=settings[key]))
        if active_controller(self._hub.levels())[0] < 0:
            raise HostError(
                translatable("The quorum has no leader.")
                if node.spec.voters or node.spec.bootstrap_servers
                else translatable("No broker is currently the controller.")
            )

    def run(self) -> None:
        """Block until the broker has no replicas, is stopped and is unregistered.

        :raises HostError: if the removal fails. The broker then remains in the cluster.
        """
        self._evacuate()
        while not self._supervisor.is_down(self._broker_id):
            self._supervisor.stop(self._broker_id)
            if not self._is_empty(self._hub.levels()):
                # Restart the broker, because it may hold the only replica of a topic that was created just before the shutdown.
                self._supervisor.start(self._broker_id)
                self._evacuate()
        self._unregister()
        # Move replicas off the broker once more. The controller may have assigned new replicas to it while it was fenced but still
        # registered.
        self._evacuate()

    def _is_empty(self, levels: Levels) -> bool:
        return not partitions_on(self._broker_id, levels)

    def _plan(self) -> Plan:
        running = {node.node_id for node in self._supervisor.facts() if node.state == RunState.RUNNING}
        return plan_evacuation(self._broker_id, self._hub.levels(), running)

    def _evacuate(self) -> None:
        while True:
            if moves := self._plan():
                with self._admin.task(
                    translatable("Moving replicas off broker {broker_id}").format(broker_id=self._broker_id), self._request_s
                ) as client:
                    # Ignore topics that were deleted after the reassignment plan was computed.
                    reassign(client, moves, ignored=Errors.UNKNOWN_TOPIC_OR_PARTITION)
            if self._wait_for_levels(self._is_empty, min(REPLAN_S, seconds_left(self._deadline))):
                return
            if seconds_left(self._deadline) <= 0 or self._supervisor.is_closing:
                text = translatable(
                    "Replicas are still being moved off broker {node} ({count} left). Try again when the reassignment is complete."
                )
                raise HostError(text.format(node=self._broker_id, count=len(partitions_on(self._broker_id, self._hub.levels()))))

    def _unregister(self) -> None:
        if self._supervisor.node(self._broker_id).plan.mode is MetadataMode.ZOOKEEPER:
            # There is nothing to unregister in ZooKeeper mode. The registration is an ephemeral znode that is deleted when the broker's
            # session ends.
            return
        with self._admin.task(
            translatable("Unregistering broker {broker_id}").format(broker_id=self._broker_id), self._request_s
        ) as client:
            ask_controller(client, ApiKey.UNREGISTER_BROKER, {"broker_id": self._broker_id}, done=Errors.BROKER_ID_NOT_REGISTERED)
        # Wait until telemetry shows the broker as unregistered. From then on, no new replicas can be assigned to the broker, so telemetry
        # has the complete list of its partitions.
        self._wait_for_levels(lambda levels: BrokerKey(self._broker_id) not in levels, REQUEST_S_MIN)

    @property
    def _request_s(self) -> float:
        return max(REQUEST_S_MIN, seconds_left(self._deadline))
