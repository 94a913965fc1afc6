"""What the host and the controllers report of a migration from ZooKeeper to KRaft (KIP-866)."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from typing import NamedTuple

from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.events import Event


class DriverState(StrEnum):
    """The states of the migration driver, in their order. All but the last have Kafka's names."""

    INACTIVE = "INACTIVE"
    WAIT_FOR_CONTROLLER_QUORUM = "WAIT_FOR_CONTROLLER_QUORUM"
    WAIT_FOR_BROKERS = "WAIT_FOR_BROKERS"
    BECOME_CONTROLLER = "BECOME_CONTROLLER"
    ZK_MIGRATION = "ZK_MIGRATION"
    SYNC_KRAFT_TO_ZK = "SYNC_KRAFT_TO_ZK"
    KRAFT_CONTROLLER_TO_BROKER_COMM = "KRAFT_CONTROLLER_TO_BROKER_COMM"
    DUAL_WRITE = "DUAL_WRITE"
    HANDED_BACK = "HANDED_BACK"
    """In a rollback: ZooKeeper has all the metadata, and a broker can be elected controller again."""


class MigrationStep(StrEnum):
    """What the host does to nodes, forwards and then backwards."""

    ADD_CONTROLLERS = "add_controllers"
    REGISTER_BROKER = "register_broker"
    CONVERT_BROKER = "convert_broker"
    FINALIZE_CONTROLLER = "finalize_controller"
    STOP_ZOOKEEPER = "stop_zookeeper"
    REVERT_BROKER = "revert_broker"
    HAND_BACK = "hand_back"
    UNREGISTER_BROKER = "unregister_broker"
    REMOVE_CONTROLLERS = "remove_controllers"


class ClusterModes(NamedTuple):
    """How far a cluster has migrated: the mode of each broker and controller, by id."""

    brokers: dict[int, MetadataMode]
    controllers: dict[int, MetadataMode]
    ensemble: tuple[int, ...]
    """The ids of ZooKeeper's servers; empty once they were let go."""


class MigrationKey(NamedTuple):
    kind: str = "migration"


class MigrationDriverKey(NamedTuple):
    node_id: int
    kind: str = "migrationdriver"


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class MigrationLevel(ByFields):
    """Reported by the host of a cluster that was started with ZooKeeper."""

    modes: ClusterModes
    """As stored in the cluster's folder, which is before a node restarts in its new mode."""
    is_busy: bool = False
    """A command is migrating or rolling back."""
    step: MigrationStep | None = None
    """The last step that this command began."""
    node_ids: tuple[int, ...] = ()
    """The nodes of that step."""
    obstacle: str = ""
    """What the command waits for, or what made it give up; a clause."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class MigrationDriverLevel(ByFields):
    """Reported by the leader of the quorum while it has the migration flag."""

    state: DriverState
    epoch: int
    """Of the quorum. A former leader that is paused or cut off still has its level."""
    is_copied: bool
    awaited: tuple[int, ...]
    """The controllers or brokers for which the driver waits."""
    kraft_offset: int
    """The offset in the metadata log of the last change."""
    zookeeper_offset: int
    """The offset up to which ZooKeeper has the changes; -1 while that is not known."""
    unreadable: tuple[str, ...] = ()
    """The znodes of topics that must be mended or deleted before the copy."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class MigrationStepBegan(Event):
    """The host adds, restarts or removes nodes for the migration or its rollback."""

    step: MigrationStep
    node_ids: tuple[int, ...]


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class MigrationStateChanged(Event):
    """The driver has entered a state."""

    state: DriverState


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class MetadataCopied(Event):
    """The quorum has committed the metadata that the driver read from ZooKeeper."""

    records: int
    topics: int
    partitions: int
    took_ms: float
