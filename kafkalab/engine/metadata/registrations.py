"""Data types for the metadata image: brokers, controllers, topics and partitions, plus the key types for other entries."""

import uuid
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from kafkalab.engine.common.ids import INTERNAL_TOPICS
from kafkalab.engine.common.values import ByFields
from kafkalab.engine.protocol.metadata_records import (
    DIRECTORY_LOST,
    DIRECTORY_MIGRATING,
    DIRECTORY_UNASSIGNED,
    LEADER_RECOVERED,
    LEADER_UNCHANGED,
    PartitionChangeRecord,
)

_new_tuple = tuple.__new__

QuotaEntityKey = tuple[tuple[str, str | None], ...]
"""Identifies a quota entity as (type, name) pairs, sorted by type. A null name means the default entity."""

ScramKey = tuple[int, str]
"""The (mechanism, user) pair that identifies a SCRAM credential."""


class ConfigResource(NamedTuple):
    """A configurable resource, identified by a ``CONFIG_…`` type and a name. An empty name refers to all brokers."""

    type: int
    name: str


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class BrokerRegistration(ByFields):
    """A broker's registration and state."""

    broker_id: int
    broker_epoch: int
    incarnation_id: uuid.UUID
    listeners: Mapping[str, tuple[str, int]]
    """Maps each listener name to its (host, port), in the order that the broker listed them."""
    fenced: bool = True
    in_controlled_shutdown: bool = False
    rack: str | None = None
    log_dirs: tuple[uuid.UUID, ...] = ()
    cordoned_log_dirs: tuple[uuid.UUID, ...] | None = None
    """Directories excluded from new replica placement (KIP-1066), or None if the broker has not reported any."""
    features: Mapping[str, tuple[int, int]] = field(default_factory=dict)
    """Maps each feature to its (minimum, maximum) supported level."""
    security_protocols: Mapping[str, int] = field(default_factory=dict)
    """Maps each listener name to its security protocol id."""
    is_migrating_zk_broker: bool = False
    """Whether the broker still runs in ZooKeeper mode. Such a broker does not read the metadata log, and receives metadata in requests from
    the controller instead (KIP-866).
    """

    @property
    def is_active(self) -> bool:
        """Whether the broker can lead partitions and be in an ISR."""
        return not self.fenced and not self.in_controlled_shutdown

    @property
    def has_uncordoned_directory(self) -> bool:
        """Whether new replicas can be placed on the broker. False if all of its log directories are cordoned."""
        if not self.log_dirs or self.cordoned_log_dirs is None:
            return True
        return any(directory not in self.cordoned_log_dirs for directory in self.log_dirs)

    def has_online_directory(self, directory: uuid.UUID | None) -> bool:
        """Whether a replica in the given log directory is online. A replica whose directory is unknown is assumed to be online."""
        if directory in self.log_dirs or directory in (None, DIRECTORY_UNASSIGNED, DIRECTORY_MIGRATING):
            return True
        return not self.log_dirs and directory != DIRECTORY_LOST


@dataclass(frozen=True, slots=True, kw_only=True, eq=False, repr=False)
class ControllerRegistration(ByFields):
    """A controller's registration."""

    controller_id: int
    incarnation_id: uuid.UUID
    listeners: Mapping[str, tuple[str, int]]
    features: Mapping[str, tuple[int, int]] = field(default_factory=dict)
    """Maps each feature to its (minimum, maximum) supported level."""
    security_protocols: Mapping[str, int] = field(default_factory=dict)
    """Maps each listener name to its security protocol id."""
    zk_migration_ready: bool = False


class PartitionRegistration(NamedTuple):
    """The committed state of a partition.

    This is a tuple for speed, because every change creates a new instance and a failover changes thousands of partitions.
    """

    replicas: tuple[int, ...]
    isr: tuple[int, ...]
    leader: int
    """The leader's broker id, or ``NO_LEADER`` (-1) if there is no leader."""
    leader_epoch: int
    """Incremented by every record that sets the leader, even if the leader stays the same."""
    partition_epoch: int
    """Incremented whenever the partition's state changes."""
    directories: tuple[uuid.UUID, ...] = ()
    """The log directory of each replica, in the order of ``replicas``."""
    removing_replicas: tuple[int, ...] = ()
    adding_replicas: tuple[int, ...] = ()
    leader_recovery_state: int = LEADER_RECOVERED
    eligible_leader_replicas: tuple[int, ...] = ()
    last_known_elr: tuple[int, ...] = ()

    @property
    def is_reassigning(self) -> bool:
        """Whether a reassignment is in progress."""
        return bool(self.adding_replicas or self.removing_replicas)

    def directory_of(self, broker_id: int) -> uuid.UUID | None:
        """Return the log directory that holds the replica on the given broker. Return None if the broker has no replica or the directory is
        unknown.
        """
        if broker_id not in self.replicas:
            return None
        place = self.replicas.index(broker_id)
        return self.directories[place] if place < len(self.directories) else None

    def changed_by(self, record: PartitionChangeRecord) -> PartitionRegistration:
        """Return the partition state that results from applying a change record."""
        names_leader = record.leader != LEADER_UNCHANGED
        elr, last_elr = record.eligible_leader_replicas, record.last_known_elr
        return _new_tuple(
            PartitionRegistration,
            (
                self.replicas if record.replicas is None else record.replicas,
                self.isr if record.isr is None else record.isr,
                record.leader if names_leader else self.leader,
                self.leader_epoch + names_leader,
                self.partition_epoch + 1,
                self.directories if record.directories is None else record.directories,
                self.removing_replicas if record.removing_replicas is None else record.removing_replicas,
                self.adding_replicas if record.adding_replicas is None else record.adding_replicas,
                self.leader_recovery_state if record.leader_recovery_state < 0 else record.leader_recovery_state,
                self.eligible_leader_replicas if elr is None else elr,
                self.last_known_elr if last_elr is None else last_elr,
            ),
        )


@dataclass(slots=True, kw_only=True, eq=False)
class TopicImage:
    """A topic and its partitions. The partition dict is updated in place. Its values are immutable, so changing a partition replaces its
    entry.
    """

    name: str
    topic_id: uuid.UUID
    created_offset: int
    """The offset of the topic's record in the metadata log. Sorting by this offset puts topics in creation order."""
    partitions: dict[int, PartitionRegistration] = field(default_factory=dict)

    @property
    def is_internal(self) -> bool:
        """Whether this is one of Kafka's internal topics."""
        return self.name in INTERNAL_TOPICS
