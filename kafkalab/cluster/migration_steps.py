"""Determines the sequence of steps for a migration and its rollback.

The state of a migration is determined entirely by each node's :class:`MetadataMode`. Each step changes the mode of some nodes and restarts
them. The nodes then update their own files and znodes. Modes are saved before the restart, so the migration can resume even if the process
is killed.

Before each step, the caller must wait until the migration driver has reached :func:`awaited_state`. The brokers must also be online, and
all partitions must be in sync.
"""

from collections.abc import Mapping
from typing import NamedTuple

from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.telemetry.migration import ClusterModes, DriverState, MigrationStep


class MigrationMove(NamedTuple):
    """A migration step and the nodes that it applies to. All of these nodes are stopped before any of them is restarted."""

    step: MigrationStep
    node_ids: tuple[int, ...]
    """The ids of the affected nodes. Empty if the step adds new controllers."""
    mode: MetadataMode | None
    """The nodes' new metadata mode, or None if the nodes are being removed from the cluster."""


def next_move(modes: ClusterModes) -> MigrationMove | None:
    """Return the next step of the migration, or None if the migration is complete.

    If the controllers have already started a rollback, the rollback is completed first.
    """
    if is_handing_back(modes):
        return next_move_back(modes)
    if not modes.controllers:
        return MigrationMove(MigrationStep.ADD_CONTROLLERS, (), MetadataMode.MIGRATING)
    if found := _first(modes.brokers, MetadataMode.ZOOKEEPER):
        return MigrationMove(MigrationStep.REGISTER_BROKER, found, MetadataMode.MIGRATING)
    if found := _first(modes.brokers, MetadataMode.MIGRATING):
        return MigrationMove(MigrationStep.CONVERT_BROKER, found, MetadataMode.KRAFT)
    if found := _first(modes.controllers, MetadataMode.MIGRATING):
        return MigrationMove(MigrationStep.FINALIZE_CONTROLLER, found, MetadataMode.KRAFT)
    return MigrationMove(MigrationStep.STOP_ZOOKEEPER, modes.ensemble, None) if modes.ensemble else None


def next_move_back(modes: ClusterModes) -> MigrationMove | None:
    """Return the next step of a rollback, or None if the rollback is complete. The migration must not have been finalized."""
    assert not is_final(modes), "ZooKeeper may lack changes"
    if not modes.controllers:
        return None
    if found := _first(modes.brokers, MetadataMode.KRAFT):
        return MigrationMove(MigrationStep.REVERT_BROKER, found, MetadataMode.MIGRATING)
    if not is_handing_back(modes) and not is_untouched(modes):
        # Switch all controllers out of migration mode together. A controller left in that mode would reclaim /controller and overwrite
        # newer znodes.
        return MigrationMove(MigrationStep.HAND_BACK, tuple(modes.controllers), MetadataMode.ZOOKEEPER)
    if found := _first(modes.brokers, MetadataMode.MIGRATING):
        return MigrationMove(MigrationStep.UNREGISTER_BROKER, found, MetadataMode.ZOOKEEPER)
    return MigrationMove(MigrationStep.REMOVE_CONTROLLERS, tuple(modes.controllers), None)


def is_final(modes: ClusterModes) -> bool:
    """Whether the migration can no longer be rolled back.

    A rollback is impossible once any controller has left migration mode, because that controller no longer writes to ZooKeeper.
    """
    return MetadataMode.KRAFT in modes.controllers.values()


def is_untouched(modes: ClusterModes) -> bool:
    """Whether a rollback can simply remove the KRaft controllers.

    Removing them is safe as long as every broker is still in plain ZooKeeper mode, because the controllers have not changed anything yet.
    """
    return not is_handing_back(modes) and set(modes.brokers.values()) == {MetadataMode.ZOOKEEPER}


def is_handing_back(modes: ClusterModes) -> bool:
    """Whether the KRaft controllers have started or finished handing control back to the ZooKeeper-mode brokers."""
    return MetadataMode.ZOOKEEPER in modes.controllers.values()


def awaited_state(modes: ClusterModes) -> DriverState | None:
    """Return the state that the migration driver should reach, given the nodes' metadata modes. Return None if no driver should
    be active.
    """
    if not modes.controllers or is_final(modes):
        return None
    if is_handing_back(modes):
        return DriverState.HANDED_BACK
    # The driver may get past WAIT_FOR_BROKERS early, if the remaining ZooKeeper-mode brokers are down and have no replicas.
    return DriverState.WAIT_FOR_BROKERS if _first(modes.brokers, MetadataMode.ZOOKEEPER) else DriverState.DUAL_WRITE


def has_reached(state: DriverState, awaited: DriverState) -> bool:
    """Whether the migration driver has reached or passed the ``awaited`` state."""
    order = list(DriverState)
    return order.index(state) >= order.index(awaited)


def _first(modes: Mapping[int, MetadataMode], mode: MetadataMode) -> tuple[int, ...]:
    return tuple(sorted(node_id for node_id, its in modes.items() if its is mode))[:1]
