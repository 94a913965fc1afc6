"""Telemetry for a ZooKeeper to KRaft migration (KIP-866), reported by the cluster host and the controllers."""

from dataclasses import dataclass
from enum import StrEnum
from typing import NamedTuple

from kafkalab.engine.common.metadata_mode import MetadataMode
from kafkalab.engine.common.values import ByFields
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import KeySpec, Lifetime


class DriverState(StrEnum):
    """The states of the migration driver, in sequence. All names except ``HANDED_BACK`` match Kafka's."""

    INACTIVE = "INACTIVE"
    WAIT_FOR_CONTROLLER_QUORUM = "WAIT_FOR_CONTROLLER_QUORUM"
    WAIT_FOR_BROKERS = "WAIT_FOR_BROKERS"
    BECOME_CONTROLLER = "BECOME_CONTROLLER"
    ZK_MIGRATION = "ZK_MIGRATION"
    SYNC_KRAFT_TO_ZK = "SYNC_KRAFT_TO_ZK"
    KRAFT_CONTROLLER_TO_BROKER_COMM = "KRAFT_CONTROLLER_TO_BROKER_COMM"
    DUAL_WRITE = "DUAL_WRITE"
    HANDED_BACK = "HANDED_BACK"
    """The final state after a migration is rolled back. ZooKeeper has all the metadata, and a broker can be elected controller again."""


class MigrationStep(StrEnum):
    """The actions that KafkaLab performs on nodes during a migration. The rollback actions are listed last."""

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
    """The migration progress of a cluster: the metadata mode of each broker and controller, keyed by node id."""

    brokers: dict[int, MetadataMode]
    controllers: dict[int, MetadataMode]
    ensemble: tuple[int, ...]
    """The ids of the ZooKeeper servers; empty after they are decommissioned."""


class MigrationKey(NamedTuple):
    kind: str = "migration"

    @staticmethod
    def spec() -> KeySpec[MigrationLevel]:
        return KeySpec(MigrationLevel, Lifetime.HOST)


class MigrationDriverKey(NamedTuple):
    node_id: int
    kind: str = "migrationdriver"

    @staticmethod
    def spec() -> KeySpec[MigrationDriverLevel]:
        return KeySpec(MigrationDriverLevel, Lifetime.NODE)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class MigrationLevel(ByFields):
    """The migration status. It is reported by :class:`ClusterHost` for clusters that were started in ZooKeeper mode."""

    modes: ClusterModes
    """Each node's metadata mode, as saved in the data directory. A new mode is saved before the node is restarted in that mode."""
    is_busy: bool = False
    """Whether a migration or rollback command is running."""
    step: MigrationStep | None = None
    """The most recent step started by the migration or rollback command."""
    node_ids: tuple[int, ...] = ()
    """The nodes affected by the latest migration step."""
    obstacle: str = ""
    """A sentence fragment that describes what the migration or rollback is waiting for, or why it failed."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class MigrationDriverLevel(ByFields):
    """The state of the migration driver. The quorum leader reports it while migration is enabled on that node."""

    state: DriverState
    epoch: int
    """The quorum epoch. Readers use it to detect stale telemetry from a former leader, which cannot remove its telemetry while it is paused
    or isolated.
    """
    is_copied: bool
    awaited: tuple[int, ...]
    """The controllers or brokers that the migration driver is waiting for."""
    kraft_offset: int
    """The metadata log offset of the most recent change."""
    zookeeper_offset: int
    """The metadata log offset up to which changes have been written to ZooKeeper, or -1 if unknown."""
    unreadable: tuple[str, ...] = ()
    """The topic znodes that must be fixed or deleted before the metadata can be copied."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class MigrationStepBegan(Event):
    """KafkaLab started one step of a migration or rollback. Each step adds, restarts or removes nodes."""

    step: MigrationStep
    node_ids: tuple[int, ...]


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class MigrationStateChanged(Event):
    """The migration driver changed state."""

    state: DriverState


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class MetadataCopied(Event):
    """The quorum has committed the metadata that the driver read from ZooKeeper."""

    records: int
    topics: int
    partitions: int
    took_ms: float
