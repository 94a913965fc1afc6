"""Runs the ZooKeeper migration steps (:mod:`kafkalab.cluster.migration_steps`) on a live cluster.

A node's metadata mode is changed in ``cluster.json`` only while the node is down. As a result, a running node is always in the mode that
the file specifies.
"""

import logging
import threading
from collections.abc import Callable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Final

from kafkalab.cluster.data_dir.own_files import delete_node_files, paths_of_node
from kafkalab.cluster.errors import ClusterStartError, HostError
from kafkalab.cluster.health import why_never_ready, why_unhealthy
from kafkalab.cluster.migration_steps import (
    MigrationMove,
    awaited_state,
    has_reached,
    is_final,
    is_handing_back,
    is_untouched,
    next_move,
    next_move_back,
)
from kafkalab.cluster.nodes.node_supervisor import DOWN, NodeSupervisor, wall_ms
from kafkalab.cluster.plan.layout import ClusterPlan, listed, remembered_plan, replanned, with_changed_nodes
from kafkalab.cluster.snapshot import active_controller
from kafkalab.common.texts import translatable
from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.log.files.meta_properties import META_PROPERTIES_FILE
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import QuorumKey
from kafkalab.engine.telemetry.migration import (
    ClusterModes,
    DriverState,
    MigrationDriverKey,
    MigrationKey,
    MigrationLevel,
    MigrationStep,
    MigrationStepBegan,
)
from kafkalab.engine.telemetry.view import LevelView

_log = logging.getLogger(__name__)

Levels = Mapping[LevelKey, Level]

_LAST_STEPS: Final = (MigrationStep.FINALIZE_CONTROLLER, MigrationStep.STOP_ZOOKEEPER)
_STEPS_AFTER_PHASE: Final[Mapping[str, tuple[MigrationStep, ...]]] = {
    "controllers": (MigrationStep.REGISTER_BROKER, MigrationStep.CONVERT_BROKER, *_LAST_STEPS),
    "dual_write": (MigrationStep.CONVERT_BROKER, *_LAST_STEPS),
    "brokers": _LAST_STEPS,
    "end": (),
}
"""Maps each target phase to the migration steps that come after it."""


class ClusterMigration:
    """Runs one cluster's migration from ZooKeeper to KRaft. Commands may be called from any thread, but are executed one at a time.

    :param planned: returns the current cluster layout.
    :param adopt: applies a changed layout to the running cluster.
    :param with_quorum: adds the KRaft controllers to the layout, saves it, and returns the new layout.
    """

    def __init__(
        self,
        data_dir: Path,
        supervisor: NodeSupervisor,
        hub: TelemetryHub,
        *,
        planned: Callable[[], ClusterPlan],
        adopt: Callable[[ClusterPlan], None],
        with_quorum: Callable[[], ClusterPlan],
        wait_for_levels: Callable[[Callable[[Levels], bool], float], bool],
    ) -> None:
        self._data_dir = data_dir
        self._supervisor = supervisor
        self._hub = hub
        self._planned = planned
        self._adopt = adopt
        self._with_quorum = with_quorum
        self._wait_for_levels = wait_for_levels
        self._running = threading.Lock()
        self._move: MigrationMove | None = None
        self._obstacle = ""
        self.report()

    @property
    def _modes(self) -> ClusterModes:
        plan = self._planned()
        brokers, controllers = ({node.node_id: node.mode for node in nodes} for nodes in (plan.brokers, plan.controllers))
        return ClusterModes(brokers, controllers, tuple(node.node_id for node in plan.zookeepers))

    def report(self) -> None:
        """Publish telemetry with each node's metadata mode and the progress of the migration command."""
        step, node_ids = (None, ()) if self._move is None else (self._move.step, self._move.node_ids)
        level = MigrationLevel(modes=self._modes, is_busy=self._running.locked(), step=step, node_ids=node_ids, obstacle=self._obstacle)
        self._hub.level(MigrationKey(), level)

    # --- commands --------------------------------------------------------------------------------

    def migrate(self, until: str, *, one_step: bool, timeout: float) -> None:
        """Advance the migration to the phase given by ``until``.

        :raises HostError: if the phase is unknown or cannot be reached.
        """
        if not isinstance(until, str) or until not in _STEPS_AFTER_PHASE:
            text = translatable("Invalid migration target {goal!r}. Use one of: {goals}.")
            raise HostError(text.format(goals=", ".join(_STEPS_AFTER_PHASE), goal=until))

        def choose(modes: ClusterModes) -> MigrationMove | None:
            move = next_move(modes)
            return None if move is None or move.step in _STEPS_AFTER_PHASE[until] else move

        self._run(choose, one_step, timeout)

    def roll_back(self, *, one_step: bool, timeout: float) -> None:
        """Roll back the migration.

        :raises HostError: if the migration is finalized or the rollback does not complete.
        """

        def choose(modes: ClusterModes) -> MigrationMove | None:
            if is_final(modes):
                raise HostError(
                    translatable("The migration has already been finalized. Metadata changes are no longer written to ZooKeeper.")
                )
            return next_move_back(modes)

        self._run(choose, one_step, timeout)

    def _run(self, choose: Callable[[ClusterModes], MigrationMove | None], one_step: bool, timeout: float) -> None:
        if not self._running.acquire(blocking=False):
            raise HostError(translatable("A migration or rollback is already in progress. Wait for it to finish."))
        try:
            self._obstacle = ""
            first = choose(self._modes)
            self._check_all_brokers_present()
            # Do not wait for a healthy cluster if the rollback only removes unused controllers. Those controllers may never have become
            # healthy.
            if first is None or first.step is not MigrationStep.REMOVE_CONTROLLERS or not is_untouched(self._modes):
                self._start_stopped_nodes()
                self._wait_until_stable(timeout)
            while (move := choose(self._modes)) is not None:
                self._execute(move)
                self._wait_until_stable(timeout)
                # Restart all controllers without pausing, even in single-step mode. There is nothing to observe between these restarts, and
                # rollback is no longer possible.
                if one_step and move.step is not MigrationStep.FINALIZE_CONTROLLER:
                    break
        finally:
            self._move = None
            self._running.release()
            self.report()

    def _check_all_brokers_present(self) -> None:
        known = remembered_plan(self._data_dir) or self._planned()
        if absent := {node.node_id for node in known.brokers if not node.has_left} - self._modes.brokers.keys():
            text = translatable("All brokers must be running for a migration. Restart the cluster so that it includes brokers {ids}.")
            raise HostError(text.format(ids=listed(absent)))

    def _start_stopped_nodes(self) -> None:
        modes = self._modes
        with self._supervisor.changed:
            down = self._launch([node_id for node_id in (*modes.controllers, *modes.brokers) if self._supervisor.is_down(node_id)])
        self._await_started(down)

    # --- moves -----------------------------------------------------------------------------------

    def _execute(self, move: MigrationMove) -> None:
        self._move = move
        self._hub.emit(MigrationStepBegan(at_ms=wall_ms(), node_id=-1, step=move.step, node_ids=move.node_ids))
        self.report()
        try:
            if move.step is MigrationStep.ADD_CONTROLLERS:
                self._add_controllers()
            elif move.mode is None:
                self._remove(move)
            else:
                self._restart(move.node_ids, move.mode)
        except OSError as e:
            text = translatable("The migration cannot write to {path}: {error}. Fix the problem and run the command again.")
            raise HostError(text.format(path=e.filename or self._data_dir, error=e.strerror or e)) from e

    def _add_controllers(self) -> None:
        with self._supervisor.changed:
            # Delete any controller files left by an interrupted rollback, so that the new controllers do not load the old logs.
            for folder in self._data_dir.glob("controller-*"):
                if self._belongs_to_cluster(folder):
                    delete_node_files(folder)
            self._adopt(self._with_quorum())
            added = self._launch(list(self._modes.controllers))
        self._await_started(added)

    def _belongs_to_cluster(self, folder: Path) -> bool:
        line = f"cluster.id={self._planned().cluster_id}".encode()
        return any(path.name == META_PROPERTIES_FILE and line in path.read_bytes().splitlines() for path in paths_of_node(folder))

    def _restart(self, node_ids: tuple[int, ...], mode: MetadataMode) -> None:
        supervisor = self._supervisor
        # Stop the active controller last. Otherwise the remaining controllers would hold a needless election.
        active_id, _ = active_controller(self._hub.levels())
        for node_id in sorted(node_ids, key=lambda node_id: node_id == active_id):
            if not supervisor.is_down(node_id):
                supervisor.stop(node_id)
        with supervisor.changed:
            if supervisor.is_closing or not all(map(supervisor.is_down, node_ids)):
                raise self._stopped_error(translatable("another command started or stopped nodes during the migration"))
            self._adopt(with_changed_nodes(self._data_dir, self._planned(), node_ids, lambda node: replace(node, mode=mode)))
            self._launch(list(node_ids))
        self._await_started(list(node_ids))

    def _remove(self, move: MigrationMove) -> None:
        plan, leaving = self._planned(), move.node_ids
        if move.step is MigrationStep.STOP_ZOOKEEPER:
            self._adopt(with_changed_nodes(self._data_dir, plan, leaving, lambda node: replace(node, has_left=True)))
            return
        folders = [self._data_dir / node.directory_name for node in plan.controllers]
        self._adopt(
            replanned(self._data_dir, plan, lambda old: replace(old, nodes=tuple(n for n in old.nodes if n.node_id not in leaving)))
        )
        for folder in folders:
            try:
                delete_node_files(folder)
            except OSError as e:
                _log.warning("could not delete the files of a removed controller in %s: %s", folder, e)

    def _launch(self, node_ids: list[int]) -> list[int]:
        for node_id in node_ids:
            self._supervisor.launch(node_id)
        return node_ids

    def _await_started(self, node_ids: list[int]) -> None:
        self.report()
        if failures := self._supervisor.await_started(node_ids):
            raise self._stopped_error(ClusterStartError(failures).args[0])

    # --- waiting ---------------------------------------------------------------------------------

    def _wait_until_stable(self, timeout: float) -> None:
        """Wait until the previous migration step has taken full effect and the cluster can tolerate the loss of any one node."""

        def is_settled(levels: Levels) -> bool:
            if lost := self._fatal_reason():
                raise self._stopped_error(lost)
            before, self._obstacle = self._obstacle, self._unstable_reason(levels) or ""
            if self._obstacle != before:
                self.report()
            return not self._obstacle

        if not self._wait_for_levels(is_settled, timeout):
            text = translatable("after {seconds:g} s, {reason}").format(seconds=timeout, reason=self._obstacle)
            raise self._stopped_error(translatable("the cluster was closed") if self._supervisor.is_closing else text)

    def _stopped_error(self, why: str) -> HostError:
        self._obstacle = why
        return HostError(translatable("The migration has stopped: {reason}. Run the command again to continue.").format(reason=why))

    def _fatal_reason(self) -> str | None:
        modes, nodes = self._modes, self._supervisor.facts()
        for node in nodes:
            if node.state in DOWN and node.node_id not in modes.ensemble:
                text = translatable("{role} {node_id} is {state}")
                return text.format(role=translatable(min(node.roles)), node_id=node.node_id, state=translatable(node.state))
        return None if is_final(modes) else why_never_ready(nodes)

    def _unstable_reason(self, levels: Levels) -> str | None:
        modes = self._modes
        view = LevelView(levels)
        for node_id in modes.controllers:
            member = view.get(QuorumKey(node_id))
            if member is None or member.state not in ("leader", "follower"):
                return translatable("controller {node_id} has not found a quorum leader").format(node_id=node_id)
        drivers = view.of(MigrationDriverKey).values()
        driver = max(drivers, key=lambda level: level.epoch, default=None)
        state = DriverState.INACTIVE if driver is None else driver.state
        if (awaited := awaited_state(modes)) is not None and not has_reached(state, awaited):
            if driver is not None and driver.unreadable:
                text = translatable(
                    "the znode {path} is not in Kafka's format, so the topic it describes would be lost in the migration; fix or "
                    "delete the znode"
                )
                return text.format(path=driver.unreadable[0])
            if driver is not None and driver.awaited:
                return translatable("the controllers are waiting for nodes {ids} to register").format(ids=listed(driver.awaited))
            return translatable("the controllers are in state {state}, not {awaited}").format(state=state.value, awaited=awaited.value)
        if is_handing_back(modes) and active_controller(levels)[0] not in modes.brokers:
            return translatable("no broker is currently the controller")
        ignored = set(modes.ensemble)
        if awaited is DriverState.WAIT_FOR_BROKERS and state is not awaited:
            # Do not wait for brokers that are still in plain ZooKeeper mode. The KRaft quorum has taken over, and cannot manage those
            # brokers until migration is enabled on them.
            ignored |= {node_id for node_id, mode in modes.brokers.items() if mode is MetadataMode.ZOOKEEPER}
        nodes = [node for node in self._supervisor.facts() if node.node_id not in ignored]
        return why_unhealthy(nodes, levels, partitions=True, only_running=False)
