"""Determines which partitions must change when brokers join or leave the cluster, or when a client requests elections.

The changes themselves are computed in :mod:`~kafkalab.engine.controller.partition_change`. This module reads the inputs from the committed
metadata image: the active brokers, the usable log directories, the minimum ISR size, and whether unclean elections are allowed.
"""

import uuid
from collections.abc import Callable, Collection, Iterable
from functools import cache
from typing import Final

from kafkalab.engine.common.config import BrokerConfig
from kafkalab.engine.controller.levels import metadata_version_of
from kafkalab.engine.controller.partition_change import AS_IT_IS, Election, PartitionChangeContext, PartitionTarget, partition_change
from kafkalab.engine.metadata.image import CONFIG_BROKER, MetadataImage, PartitionRegistration, TopicImage
from kafkalab.engine.protocol.metadata_records import (
    DIRECTORY_MIGRATING,
    DIRECTORY_UNASSIGNED,
    NO_LEADER,
    PartitionChangeRecord,
)

ELECTIONS_PER_PASS_MAX: Final = 1_000
ELR_FEATURE: Final = "eligible.leader.replicas.version"
MIN_ISR: Final = "min.insync.replicas"
UNCLEAN_ELECTION: Final = "unclean.leader.election.enable"


class PartitionElections:
    """Computes leader and ISR changes from the committed metadata image."""

    def __init__(self, image: MetadataImage, config: BrokerConfig, node_id: int, *, is_on_zookeeper: bool = False) -> None:
        """``node_id`` is this controller's id. Dynamic configs that are set for that node override the cluster-wide defaults.

        In ZooKeeper mode, as in Kafka, the leader epoch is bumped whenever the controller removes a broker from an ISR.
        """
        self._is_on_zookeeper = is_on_zookeeper
        self._image = image
        self._node_name = str(node_id)
        self._config = config

    # --- inputs --------------------------------------------------------------------------------

    @property
    def elr_enabled(self) -> bool:
        """Whether eligible leader replicas are enabled (KIP-966)."""
        return self._image.features.get(ELR_FEATURE, 0) > 0

    def is_active(self, broker_id: int) -> bool:
        """Whether a broker can lead partitions and be in an ISR."""
        broker = self._image.brokers.get(broker_id)
        return broker is not None and broker.is_active

    def default_directory(self, broker_id: int) -> uuid.UUID:
        """Return the log directory id for a new replica on a broker.

        If the broker has several log directories, return a placeholder. The broker later reports which directory it chose.
        """
        broker = self._image.brokers.get(broker_id)
        if broker is None:
            return DIRECTORY_UNASSIGNED
        if not broker.log_dirs:
            return DIRECTORY_MIGRATING
        return broker.log_dirs[0] if len(broker.log_dirs) == 1 else DIRECTORY_UNASSIGNED

    def may_lead(self, partition: PartitionRegistration, *, but: int = NO_LEADER, also: int = NO_LEADER) -> Callable[[int], bool]:
        """Return a predicate that tests whether a broker can lead the partition. The broker must be active, and its replica must be in a
        usable directory.

        :param but: a broker to exclude.
        :param also: a broker to treat as active, because it is about to become active.
        """

        brokers = self._image.brokers

        def is_acceptable(broker_id: int) -> bool:
            broker = brokers.get(broker_id)
            if broker is None or broker_id == but or not (broker_id == also or broker.is_active):
                return False
            return broker.has_online_directory(partition.directory_of(broker_id))

        return is_acceptable

    def _dynamic_config(self, topic_name: str, name: str) -> str | None:
        """Look up a dynamic config, checking the topic first, then this node, and then the cluster-wide default. Return None if the config
        is not set.
        """
        chain = (
            self._image.topic_config(topic_name),
            self._image.config(CONFIG_BROKER, self._node_name),
            self._image.config(CONFIG_BROKER, ""),
        )
        return next((settings[name] for settings in chain if settings.get(name)), None)

    def min_isr(self, topic: TopicImage) -> int:
        """Return a topic's effective min.insync.replicas, capped at its replication factor."""
        text = self._dynamic_config(topic.name, MIN_ISR)
        wanted = int(text) if text else self._config.get_int(MIN_ISR)
        first = topic.partitions.get(0)
        return wanted if first is None else min(wanted, len(first.replicas))

    def unclean_allowed(self, topic_name: str) -> bool:
        """Whether the topic allows unclean leader election."""
        text = self._dynamic_config(topic_name, UNCLEAN_ELECTION)
        return self._config.get_boolean(UNCLEAN_ELECTION) if text is None else text.strip().lower() == "true"

    def election_for(self, topic_name: str) -> Election:
        """Return the election type to use for this topic when the controller itself starts an election."""
        return Election.UNCLEAN if self.unclean_allowed(topic_name) else Election.ONLINE

    # --- one partition -------------------------------------------------------------------------

    def change(
        self,
        topic: TopicImage,
        partition_id: int,
        target: PartitionTarget = AS_IT_IS,
        election: Election = Election.ONLINE,
        *,
        is_acceptable: Callable[[int], bool] | None = None,
        min_isr: int | None = None,
    ) -> PartitionChangeRecord | None:
        """Compute the change record for one partition. Return None if nothing changes.

        :param min_isr: the topic's effective min.insync.replicas, if the caller has already computed it.
        """
        partition = topic.partitions[partition_id]
        given = PartitionChangeContext(
            is_acceptable=self.may_lead(partition) if is_acceptable is None else is_acceptable,
            min_isr=self.min_isr(topic) if min_isr is None else min_isr,
            elr_enabled=self.elr_enabled,
            metadata_version=metadata_version_of(self._image),
            directory_of_new=self.default_directory,
        )
        return partition_change(topic.topic_id, partition_id, partition, given, target, election)

    def rules(self) -> Callable[[TopicImage], tuple[Election, int]]:
        """Return a function that looks up a topic's election type and minimum ISR size, and caches the result per topic."""

        @cache
        def rules_of(topic_id: uuid.UUID) -> tuple[Election, int]:
            topic = self._image.topics_by_id[topic_id]
            return self.election_for(topic.name), self.min_isr(topic)

        return lambda topic: rules_of(topic.topic_id)

    # --- departing brokers ---------------------------------------------------------------------

    def without(self, broker_id: int) -> list[PartitionChangeRecord]:
        """Return the changes that remove a broker from all ISRs and move leadership away from it, where possible."""
        return self._remove_from_isrs(broker_id, _is_in_use_by(broker_id))

    def without_directories(self, broker_id: int, directories: Collection[uuid.UUID]) -> list[PartitionChangeRecord]:
        """Return the partition changes needed when the given log directories on a broker go offline.

        Where possible, these replicas lose leadership and are removed from their ISRs.
        """
        is_in_use = _is_in_use_by(broker_id)
        return self._remove_from_isrs(
            broker_id, lambda partition: is_in_use(partition) and partition.directory_of(broker_id) in directories
        )

    def without_unclean(self, broker_id: int) -> list[PartitionChangeRecord]:
        """Return the changes that remove a broker from all ISRs and eligible leader replica sets. Used after an unclean shutdown, in which
        the broker may have lost records.
        """
        is_in_use = _is_in_use_by(broker_id)
        return self._remove_from_isrs(
            broker_id, lambda partition: is_in_use(partition) or broker_id in partition.eligible_leader_replicas, unclean_broker=broker_id
        )

    def _remove_from_isrs(
        self, broker_id: int, is_concerned: Callable[[PartitionRegistration], bool], *, unclean_broker: int = NO_LEADER
    ) -> list[PartitionChangeRecord]:
        records = []
        rules = self.rules()
        for topic, partition_id, partition in self._partitions_of(broker_id):
            if is_concerned(partition):
                election, min_isr = rules(topic)
                record = self.change(
                    topic,
                    partition_id,
                    PartitionTarget(
                        isr=_isr_without(partition.isr, broker_id), unclean_broker=unclean_broker, raises_epoch=self._is_on_zookeeper
                    ),
                    election,
                    is_acceptable=self.may_lead(partition, but=broker_id),
                    min_isr=min_isr,
                )
                if record is not None:
                    records.append(record)
        return records

    # --- returning brokers ---------------------------------------------------------------------

    def with_unfenced(self, broker_id: int) -> list[PartitionChangeRecord]:
        """Return the partition changes to make when a broker is unfenced. The broker becomes the leader of every leaderless partition that
        it is eligible to lead.
        """
        records = []
        rules = self.rules()
        for topic, partition_id, partition in self._partitions_of(broker_id):
            if partition.leader == NO_LEADER:
                election, min_isr = rules(topic)
                record = self.change(
                    topic,
                    partition_id,
                    election=election,
                    is_acceptable=self.may_lead(partition, also=broker_id),
                    min_isr=min_isr,
                )
                if record is not None:
                    records.append(record)
        return records

    def with_directory(self, topic: TopicImage, partition_id: int, broker_id: int, directory: uuid.UUID) -> PartitionChangeRecord | None:
        """Return the change that assigns a replica to a log directory. If the directory is online, the replica may become the leader. If
        the directory is offline, the replica is removed from the ISR.
        """
        partition = topic.partitions[partition_id]
        recorded = partition.directories or (DIRECTORY_MIGRATING,) * len(partition.replicas)
        directories = tuple(directory if replica == broker_id else old for replica, old in zip(partition.replicas, recorded, strict=True))
        broker = self._image.brokers.get(broker_id)
        is_offline = broker is None or not broker.has_online_directory(directory)
        return self.change(
            topic,
            partition_id,
            PartitionTarget(isr=_isr_without(partition.isr, broker_id) if is_offline else None, directories={broker_id: directory}),
            self.election_for(topic.name),
            is_acceptable=self.may_lead(partition._replace(directories=directories)),
        )

    # --- passes --------------------------------------------------------------------------------

    def toward_preferred(self) -> list[PartitionChangeRecord]:
        """Return up to :data:`ELECTIONS_PER_PASS_MAX` changes that move leadership back to preferred replicas."""
        return self._run_elections(self._image.topics_by_id.values(), Election.PREFERRED)

    def of_leaderless(self) -> list[PartitionChangeRecord]:
        """Return the changes that elect leaders for leaderless partitions, in topics that allow unclean leader election.

        At most :data:`ELECTIONS_PER_PASS_MAX` changes are returned.
        """
        return self._run_elections(
            (topic for topic in self._image.topics_by_id.values() if self.unclean_allowed(topic.name)), Election.UNCLEAN
        )

    def _run_elections(self, topics: Iterable[TopicImage], election: Election) -> list[PartitionChangeRecord]:
        records: list[PartitionChangeRecord] = []
        for topic in topics:
            for partition_id, partition in topic.partitions.items():
                if is_election_needed(election, partition):
                    record = self.change(topic, partition_id, election=election)
                    if record is not None:
                        records.append(record)
                        if len(records) == ELECTIONS_PER_PASS_MAX:
                            return records
        return records

    def leads_anything(self, broker_id: int) -> bool:
        """Whether a broker is the leader of any partition."""
        topics = self._image.topics_by_id
        return any(topics[topic_id].partitions[partition].leader == broker_id for topic_id, partition in self._image.replicas_of(broker_id))

    def _partitions_of(self, broker_id: int) -> Iterable[tuple[TopicImage, int, PartitionRegistration]]:
        """Return a broker's partitions in topic creation order, so that results are reproducible."""
        found = [(self._image.topics_by_id[topic_id], partition_id) for topic_id, partition_id in self._image.replicas_of(broker_id)]
        found.sort(key=lambda row: (row[0].created_offset, row[1]))
        return ((topic, partition_id, topic.partitions[partition_id]) for topic, partition_id in found)


def is_election_needed(election: Election, partition: PartitionRegistration) -> bool:
    """Whether an election is needed. A preferred election is needed if the preferred replica is not the leader. Other election types are
    needed only if the partition has no leader.
    """
    if election is Election.PREFERRED:
        return partition.leader != partition.replicas[0]
    return partition.leader == NO_LEADER


def _is_in_use_by(broker_id: int) -> Callable[[PartitionRegistration], bool]:
    return lambda partition: broker_id in partition.isr or partition.leader == broker_id


def _isr_without(isr: tuple[int, ...], broker_id: int) -> tuple[int, ...]:
    return tuple(member for member in isr if member != broker_id)
