"""Checks every committed change to a partition registration: leader, epochs, ISR and ELR."""

from typing import Final

from kafkalab.engine.common.ids import TopicIdPartition, TopicPartition
from kafkalab.engine.controller.elections import ELR_FEATURE, MIN_ISR
from kafkalab.engine.metadata.image import (
    CONFIG_BROKER,
    CONFIG_TOPIC,
    ConfigResource,
    MetadataDelta,
    MetadataImage,
    PartitionRegistration,
    TopicImage,
)
from kafkalab.simulator.checks.replicas import ReplicaInvariants
from kafkalab.simulator.world.cluster import SimCluster

UNCLEAN: Final = "unclean.leader.election.enable"


class RegistrationInvariants:
    """A metadata publisher that checks each committed partition change.

    :param unclean: whether to allow unclean leader elections for all topics, regardless of their configs.
    """

    def __init__(self, cluster: SimCluster, replicas: ReplicaInvariants, *, unclean: bool) -> None:
        self._cluster = cluster
        self._replicas = replicas
        self._unclean = unclean
        self._fail = cluster.fail
        self._power_losses_known: dict[tuple[TopicIdPartition, int], int] = {}
        """For each (partition, broker) pair, how many times the broker had lost power when it was last seen in the partition's ISR."""
        self._members: dict[TopicIdPartition, set[tuple[int, int]]] = {}
        """Each partition's ISR as (broker id, broker epoch) pairs, as of the last ISR change."""
        self.is_on_zookeeper = False
        """Whether the metadata comes from ZooKeeper. In that mode, a dead broker's registration disappears before the controller can update
        the broker's partitions.
        """
        self.leader_changes = 0
        self.unclean_elections = 0
        self.unclean_partitions: set[TopicPartition] = set()
        """The partitions that allow unclean elections and have elected a leader that was missing committed records."""

    def publish(self, delta: MetadataDelta, image: MetadataImage) -> None:
        """Check newly committed metadata."""
        reregistered = {
            broker_id
            for broker_id, old in delta.changed_brokers.items()
            if (broker := image.brokers.get(broker_id)) is not None and (old is None or old.broker_epoch != broker.broker_epoch)
        }
        for key, before in delta.changed_partitions.items():
            topic = image.topics_by_id.get(key[0])
            if topic is not None:
                registration = topic.partitions[key[1]]
                self._replicas.registrations[key] = registration
                self._check_registration(image, topic, key[1], registration, before)
                self._check_leader_waits_for_isr(topic, key[1], registration)
                if before is not None:
                    self._check_eligible(image, topic, key[1], registration, before, reregistered)
                    self._check_new_isr_member(topic, key[1], registration, before)
        for broker_id in delta.changed_brokers:
            broker = image.brokers.get(broker_id)
            if broker is None or broker.fenced:
                self._check_fenced(image, broker_id)

    def _check_fenced(self, image: MetadataImage, broker_id: int) -> None:
        for topic in () if self.is_on_zookeeper else image.topics_by_id.values():
            for index, registration in topic.partitions.items():
                if broker_id in registration.isr and (registration.leader >= 0 or _has_elr(image)):
                    name = f"{topic.name}-{index}"
                    self._fail("fenced in isr", f"{name} has the fenced broker {broker_id} in its ISR {registration.isr}")

    def _min_isr(self, image: MetadataImage, topic: TopicImage, registration: PartitionRegistration) -> int:
        for resource in (ConfigResource(CONFIG_TOPIC, topic.name), ConfigResource(CONFIG_BROKER, "")):
            value = image.configs.get(resource, {}).get(MIN_ISR)
            if value is not None:
                return min(int(value), len(registration.replicas))
        configured = next(iter(self._cluster.nodes.values())).spec.config.get(MIN_ISR, "1")
        return min(int(configured), len(registration.replicas))

    def _check_registration(
        self, image: MetadataImage, topic: TopicImage, index: int, now: PartitionRegistration, before: PartitionRegistration | None
    ) -> None:
        name = f"{topic.name}-{index}"
        replicas, isr, elr = set(now.replicas), set(now.isr), set(now.eligible_leader_replicas)
        if not isr <= replicas or not elr <= replicas or isr & elr:
            self._fail("invalid isr", f"{name} has replicas {sorted(replicas)}, ISR {sorted(isr)}, ELR {sorted(elr)}")
        if elr and len(isr) >= self._min_isr(image, topic, now):
            self._fail("invalid elr", f"{name} has ISR {sorted(isr)} and a non-empty ELR {sorted(elr)}")
        if now.leader >= 0 and now.leader not in isr:
            self._fail("leader not in isr", f"{name} is led by {now.leader}, its ISR is {sorted(isr)}")
        key = (topic.topic_id, index)
        if before is None:
            self._record_isr(key, image, now, before)
            return
        if now.leader_epoch < before.leader_epoch or now.partition_epoch < before.partition_epoch:
            self._fail(
                "epoch moved back",
                f"{name}: leader epoch {before.leader_epoch} to {now.leader_epoch}, "
                f"partition epoch {before.partition_epoch} to {now.partition_epoch}",
            )
        if now.leader >= 0 and now.leader != before.leader:
            if before.leader >= 0:
                self.leader_changes += 1
            if now.leader not in before.isr and now.leader not in before.eligible_leader_replicas and not _has_taken_over(now, before):
                self._on_unclean_election(key, name, now, before, is_allowed=self._may_be_unclean(image, topic.name))
        may_lose_records = self._replicas.has_used_zookeeper and not _has_elr(image)
        if may_lose_records and now.isr == (now.leader,) and now.leader_epoch != before.leader_epoch:
            self._check_last_member(key, name, now, image)
        # Record the new ISR last. The checks above need the old state to tell whether the new leader may have lost records since it was
        # last in the ISR.
        self._record_isr(key, image, now, before)

    def _record_isr(
        self, key: TopicIdPartition, image: MetadataImage, now: PartitionRegistration, before: PartitionRegistration | None
    ) -> None:
        self._members[key] = {(node_id, image.brokers[node_id].broker_epoch) for node_id in now.isr if node_id in image.brokers}
        for broker_id in now.isr:
            broker = image.brokers.get(broker_id)
            if broker is None or broker.fenced:
                self._check_fenced(image, broker_id)
            elif before is None or broker_id not in before.isr or _has_elr(image):
                self._record_in_sync(key, broker_id, image)

    def _check_eligible(
        self,
        image: MetadataImage,
        topic: TopicImage,
        index: int,
        now: PartitionRegistration,
        before: PartitionRegistration,
        reregistered: set[int],
    ) -> None:
        """Check that replicas remain eligible leaders when they leave the ISR. This applies only if the ISR is now below its minimum size.

        The exception is a replica whose broker has re-registered and may have lost records (KIP-966).
        """
        eligible = {*before.isr, *before.eligible_leader_replicas}
        is_clean = now.leader < 0 or now.leader == before.leader or now.leader in eligible
        if not _has_elr(image) or len(now.isr) >= self._min_isr(image, topic, now) or not is_clean:
            return
        lost = (eligible & set(now.replicas)) - {*now.isr, *now.eligible_leader_replicas} - reregistered
        if lost:
            what = f"ISR {before.isr} and ELR {before.eligible_leader_replicas} became {now.isr} and {now.eligible_leader_replicas}"
            self._fail("lost elr", f"{topic.name}-{index}: {what}: {sorted(lost)} are no longer eligible")

    def _check_new_isr_member(self, topic: TopicImage, index: int, now: PartitionRegistration, before: PartitionRegistration) -> None:
        """Check that a new member of an ISR has all committed records."""
        committed = self._replicas.committed.get((topic.topic_id, index))
        for broker_id in now.isr:
            if committed is None or broker_id in before.isr or broker_id in before.eligible_leader_replicas:
                continue
            if broker_id == now.leader and not _has_taken_over(now, before):
                continue
            sim = self._cluster.nodes.get(broker_id)
            replica = None if sim is None else self._replicas.replica(sim, (topic.name, index))
            if replica is not None and replica.topic_id == topic.topic_id and replica.log.log_end_offset < committed.end_offset:
                self._fail(
                    "candidate lacks committed records",
                    f"{topic.name}-{index}: broker {broker_id} joins ISR {before.isr} with a log up to "
                    f"{replica.log.log_end_offset}; the committed log ends at {committed.end_offset}",
                )

    def _check_leader_waits_for_isr(self, topic: TopicImage, index: int, now: PartitionRegistration) -> None:
        """Check that the leader waits for every member of the committed ISR before advancing the high watermark. The leader cannot be
        unaware of a member, because only the leader can add replicas to the ISR.
        """
        sim = self._cluster.nodes.get(now.leader)
        partition = None if sim is None else self._replicas.replica(sim, (topic.name, index))
        if partition is None or partition.topic_id != topic.topic_id or not partition.is_leader:
            return
        self._replicas.check_waited_for(partition, now, f"{topic.name}-{index}")

    def _record_in_sync(self, key: TopicIdPartition, broker_id: int, image: MetadataImage) -> None:
        if self._replicas.is_registered(broker_id, image):
            self._power_losses_known[(key, broker_id)] = self._cluster.nodes[broker_id].power_losses

    def _may_be_unclean(self, image: MetadataImage, topic: str) -> bool:
        """Whether a topic allows unclean elections, in which the new leader may be missing committed records."""
        return self._unclean or image.configs.get(ConfigResource(CONFIG_TOPIC, topic), {}).get(UNCLEAN) == "true"

    def _on_unclean_election(
        self, key: TopicIdPartition, name: str, now: PartitionRegistration, before: PartitionRegistration, *, is_allowed: bool
    ) -> None:
        self.unclean_elections += 1
        is_last_known = before.last_known_elr == (now.leader,)
        if not is_last_known and not is_allowed:
            what = f"{name}: leader {now.leader} is in neither ISR {before.isr} nor ELR {before.eligible_leader_replicas}"
            self._fail("unclean election", f"{what} nor the last known leader {before.last_known_elr}")
        # The last known leader has all committed records, unless a power failure has since destroyed its unsynced data. Kafka still elects
        # it in that case (KIP-966), so the check must allow the resulting data loss.
        if not is_last_known or self._has_lost_power(key, now.leader):
            self._permit_data_loss(key, name, now)

    def _check_last_member(self, key: TopicIdPartition, name: str, now: PartitionRegistration, image: MetadataImage) -> None:
        """Treat data loss as expected if the last remaining ISR member loses power and then becomes leader. Without eligible leader
        replicas (ELR), Kafka elects that member even if it has lost power since joining the ISR.

        A new controller may elect a leader and remove the other ISR members in a single change. The new leader then counts as the last ISR
        member only if all the other members have died or re-registered.
        """
        stayed = {broker.broker_id for broker in image.alive_brokers() if (broker.broker_id, broker.broker_epoch) in self._members[key]}
        if stayed <= {now.leader} and self._has_lost_power(key, now.leader):
            self.unclean_elections += 1
            self._permit_data_loss(key, name, now)
            self._power_losses_known[key, now.leader] = self._cluster.nodes[now.leader].power_losses

    def _has_lost_power(self, key: TopicIdPartition, broker_id: int) -> bool:
        sim = self._cluster.nodes.get(broker_id)
        return sim is not None and sim.power_losses > self._power_losses_known.get((key, broker_id), 0)

    def _permit_data_loss(self, key: TopicIdPartition, name: str, now: PartitionRegistration) -> None:
        self._replicas.forgive(key)
        if not self._unclean:
            self._replicas.restart_comparison(key, now.leader_epoch)
            self.unclean_partitions.add(TopicPartition(name.rpartition("-")[0], key[1]))


def _has_elr(image: MetadataImage) -> bool:
    return image.features.get(ELR_FEATURE, 0) >= 1


def _has_taken_over(now: PartitionRegistration, before: PartitionRegistration) -> bool:
    """Whether a single metadata change completed a reassignment, removed the old leader, and added the new leader to the ISR.

    The new leader is not necessarily a newly added replica. The reassignment may have been waiting for an existing replica to catch up.
    """
    was_reassigned = bool(before.adding_replicas or before.removing_replicas)
    return was_reassigned and not now.adding_replicas and not now.removing_replicas and before.leader not in now.replicas
