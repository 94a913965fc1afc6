"""Changes the layout of a running cluster: adds and removes nodes, sets racks, and applies the steps of a migration."""

import logging
import time
from collections.abc import Callable

from kafkalab.analysis.telemetry.membership import NodeRemoved
from kafkalab.client.quorum import add_voter, describe_quorum, let_voters_change, remove_voter, unregister_controller
from kafkalab.client.reassignments import THROTTLED_RATES
from kafkalab.cluster.broker_removal import BrokerRemoval
from kafkalab.cluster.data_dir.own_files import delete_node_files
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.health import why_offline
from kafkalab.cluster.local.cluster import BaseCluster
from kafkalab.cluster.nodes.node_supervisor import seconds_left, wall_ms
from kafkalab.cluster.plan.layout import (
    BROKER,
    CONTROLLER,
    ClusterPlan,
    NodePlan,
    remembered_plan,
    with_broker,
    with_controller,
    with_quorum,
    with_rack,
    without_node,
)
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.zookeeper import ZnodeKey

_log = logging.getLogger(__name__)


class ResizableCluster(BaseCluster):
    """A cluster whose nodes can be added and removed while it runs."""

    def _prepare_services(self, cluster: ClusterPlan) -> None:
        self._delete_removed_brokers()
        if self._options.zookeeper:
            self._prepare_migration()

    def _prepare_migration(self) -> None:
        from kafkalab.cluster.migration import ClusterMigration

        self._migration = ClusterMigration(
            self.data_dir,
            self._supervisor,
            self.hub,
            planned=self._planned,
            adopt=self._apply_layout,
            with_quorum=lambda: with_quorum(self.data_dir, self._planned(), self._listeners, self._options.controllers),
            wait_for_levels=self._wait_for_levels,
        )

    # --- brokers -----------------------------------------------------------------------------------------

    def _add_broker(self, rack: str | None, timeout: float) -> int:
        deadline = time.monotonic() + timeout
        self._check_can_add_node()
        racks = [rack] if rack else self._racks
        node_id = self._start_added(lambda cluster: with_broker(self.data_dir, cluster, self._listeners, racks)).node_id
        facts = next(node for node in self._supervisor.facts() if node.node_id == node_id)
        if not self._wait_for_levels(lambda levels: not why_offline(facts, levels), seconds_left(deadline)):
            text = translatable("Broker {node} has started but is not online yet. It needs an active controller.")
            raise HostError(text.format(node=node_id))
        self._wait_until_listening(deadline, only=node_id)
        return node_id

    def _remove_broker(self, node_id: int, timeout: float) -> None:
        if self._planned().zookeepers and self._planned().controllers:
            raise HostError(translatable("Brokers cannot be removed during a migration. Finish or roll back the migration first."))
        with self._removing:
            removal = BrokerRemoval(node_id, self._supervisor, self._admin, self.hub, self._wait_for_levels, timeout)
            removal.check(self._settings)
            removal.run()
            self._remove_from_layout(node_id)
            self._admin.temporary_configs.forget([node_id], THROTTLED_RATES)
            self._delete_removed_brokers()

    def _delete_removed_brokers(self) -> None:
        """Delete the files of all removed brokers, including any that an interrupted removal has left."""
        known = remembered_plan(self.data_dir) or self._planned()
        for node in known.nodes:
            if node.has_left and node.roles == {BROKER}:
                try:
                    delete_node_files(self.data_dir / node.directory_name)
                except OSError as e:
                    _log.warning("could not delete all files of removed broker %s: %s", node.node_id, e)

    def _check_can_add_node(self) -> None:
        if self._planned().is_left_by_kafka:
            raise HostError(translatable("Cannot add a node, because the data directory belongs to a single Apache Kafka node."))

    def _start_added(self, extend: Callable[[ClusterPlan], ClusterPlan]) -> NodePlan:
        """Call ``extend`` to add a node to the cluster layout, and then start the new node."""
        with self._supervisor.changed:
            cluster = self._plan = extend(self._planned())
            added = cluster.nodes[-1]
            self._supervisor.add(added, self._spec_of(cluster, added))
        self._report_modes()
        self._supervisor.start(added.node_id)
        return added

    def _remove_from_layout(self, node_id: int) -> None:
        """Permanently remove a node from the cluster layout."""
        if not self._supervisor.is_down(node_id):
            self.stop(node_id)
        with self._supervisor.changed:
            self._plan = without_node(self.data_dir, self._planned(), node_id)
        self._drop(node_id)
        self._report_modes()

    def _report_modes(self) -> None:
        if self._migration is not None:
            self._migration.report()

    def _drop(self, node_id: int) -> None:
        """Stop and remove a node that is no longer in the cluster layout, and clear any network faults that involve it."""
        if not self._supervisor.is_down(node_id):
            self._supervisor.stop(node_id)
        self._links.heal(node_id, None)
        with self._supervisor.changed:
            self._supervisor.remove(self._supervisor.node(node_id))
        self.hub.emit(NodeRemoved(at_ms=wall_ms(), node_id=node_id))

    def _apply_layout(self, cluster: ClusterPlan) -> None:
        """Apply a changed cluster layout.

        New nodes are added but not started, and removed nodes are stopped. The remaining nodes pick up the changes the next time they
        start.
        """
        with self._supervisor.changed:
            self._plan = cluster
            for node_plan in cluster.nodes:
                if (node := self._supervisor.nodes.get(node_plan.node_id)) is None:
                    self._supervisor.add(node_plan, self._spec_of(cluster, node_plan))
                else:
                    node.plan, node.spec = node_plan, self._spec_of(cluster, node_plan)
            dropped = self._supervisor.nodes.keys() - {node.node_id for node in cluster.nodes}
        for node_id in sorted(dropped):
            self._drop(node_id)
        if not cluster.zookeepers:
            self.hub.forget(self.hub.view().of(ZnodeKey))

    def _set_rack(self, node_id: int, rack: str | None) -> None:
        """Save a broker's rack. The broker reports the new rack the next time it registers."""
        with self._supervisor.changed:
            node = self._supervisor.node(node_id)
            if BROKER not in node.plan.roles:
                raise HostError(
                    translatable("Node {node_id} is a {role}; only brokers have a rack.").format(
                        node_id=node_id, role=translatable(node.plan.role)
                    )
                )
            cluster = self._plan = with_rack(self.data_dir, self._planned(), node_id, rack)
            node.plan = next(candidate for candidate in cluster.nodes if candidate.node_id == node_id)
            node.spec = self._spec_of(cluster, node.plan)

    # --- the quorum ------------------------------------------------------------------------------------

    def _add_controller(self, timeout: float) -> int:
        """Start an additional controller, make it a voter once it has caught up with the metadata log, and return its id.

        A static quorum is first upgraded to a dynamic quorum (kraft.version 1). This upgrade cannot be undone. If an earlier call was
        interrupted before its controller became a voter, that controller is used.

        :raises HostError: if the controller could not be added before the timeout.
        """
        self._check_can_add_node()
        self._check_kraft_mode()
        deadline = time.monotonic() + timeout
        with self._changing_quorum:
            voters = self._prepare_quorum(timeout)
            added = next((node for node in self._planned().controllers if node.has_joined and node.node_id not in voters), None)
            if added is None:
                added = self._start_added(lambda cluster: with_controller(self.data_dir, cluster))
            elif self._supervisor.is_down(added.node_id):
                self._supervisor.start(added.node_id)
            assert added.controller_listener is not None
            with self._admin.task(
                translatable("Adding controller {node_id}").format(node_id=added.node_id), max(1.0, seconds_left(deadline))
            ) as client:
                add_voter(client, added.node_id, added.controller_listener.local_address)
        return added.node_id

    def _remove_controller(self, node_id: int, timeout: float) -> None:
        """Remove a controller from the quorum, stop it if it is running, and remove it from the cluster layout.

        :raises HostError: if the node is a broker, or on timeout.
        """
        with self._supervisor.changed:
            node = self._supervisor.node(node_id)
            if node.plan.roles != {CONTROLLER}:
                raise HostError(
                    translatable("Node {node_id} is a {role}; only a dedicated controller can leave the quorum.").format(
                        node_id=node_id, role=translatable(node.plan.role)
                    )
                )
        self._check_kraft_mode()
        what = translatable("Removing controller {node_id}").format(node_id=node_id)
        with self._changing_quorum:
            if node_id in self._prepare_quorum(timeout):
                with self._admin.task(what, timeout) as client:
                    remove_voter(client, node_id)
            if not self._supervisor.is_down(node_id):
                self.stop(node_id)
            with self._admin.task(what, timeout) as client:
                unregister_controller(client, node_id)
            # The layout changes last, so that the command can be repeated after an interruption.
            self._remove_from_layout(node_id)

    def _prepare_quorum(self, timeout: float) -> set[int]:
        """Make the quorum dynamic, and return the ids of its voters."""
        with self._admin.task(translatable("Upgrading kraft.version"), timeout) as client:
            let_voters_change(client)
            quorum, _ = describe_quorum(client)
        return {voter.replica_id for voter in quorum.current_voters}

    def _check_kraft_mode(self) -> None:
        if self._planned().zookeepers:
            raise HostError(translatable("Controllers cannot be added or removed while the cluster uses ZooKeeper."))
