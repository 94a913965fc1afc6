"""Replica placement and partition records, shared by CreateTopics and CreatePartitions."""

import uuid
from collections.abc import Sequence
from typing import Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.controller.controller import QuorumController
from kafkalab.engine.controller.placement import check_assignment, place_replicas
from kafkalab.engine.protocol.metadata_records import PartitionRecord

PARTITIONS_PER_REQUEST_MAX: Final = 10_000


def check_partition_count(count: int) -> None:
    """Reject a request for too many partitions.

    :raises ApiError: POLICY_VIOLATION.
    """
    if count > PARTITIONS_PER_REQUEST_MAX:
        raise ApiError(Errors.POLICY_VIOLATION, "Excessively large number of partitions per request.")


def automatic_placements(controller: QuorumController, partitions: int, replication_factor: int) -> list[tuple[int, ...]]:
    """Choose the replicas for each new partition.

    :raises ApiError: INVALID_REPLICATION_FACTOR if there are too few brokers or no active brokers.
    """
    brokers = list(controller.image.brokers.values())
    if controller.is_on_zookeeper:
        # Exclude fenced brokers to match Kafka in ZooKeeper mode. There, a broker that is down has no registration, so it is never assigned
        # replicas.
        brokers = [broker for broker in brokers if not broker.fenced]
        if replication_factor > len(brokers):
            message = f"Replication factor: {replication_factor} larger than available brokers: {len(brokers)}."
            raise ApiError(Errors.INVALID_REPLICATION_FACTOR, message)
    placements = place_replicas(brokers, partitions=partitions, replication_factor=replication_factor, rng=controller.rng)
    if not all(any(map(controller.elections.is_active, replicas)) for replicas in placements):
        raise ApiError(Errors.INVALID_REPLICATION_FACTOR, "All brokers are currently fenced or in controlled shutdown.")
    return placements


def checked_assignment(
    controller: QuorumController, partition_id: int, broker_ids: Sequence[int], replication_factor: int | None
) -> tuple[int, ...]:
    """Validate and return a client-supplied replica assignment for a new partition.

    :raises ApiError: INVALID_REPLICA_ASSIGNMENT if the given brokers cannot host the partition, or none of them is active.
    """
    check_assignment(controller.image.brokers, broker_ids, replication_factor)
    if not any(map(controller.elections.is_active, broker_ids)):
        raise ApiError(
            Errors.INVALID_REPLICA_ASSIGNMENT,
            f"All brokers specified in the manual partition assignment for partition {partition_id} are fenced or in controlled shutdown.",
        )
    return tuple(broker_ids)


def partition_record(controller: QuorumController, topic_id: uuid.UUID, partition_id: int, replicas: tuple[int, ...]) -> PartitionRecord:
    """Build the record that creates a partition. The active replicas form the ISR, and the first active replica is the leader."""
    elections = controller.elections
    isr = tuple(filter(elections.is_active, replicas))
    directories = tuple(map(elections.default_directory, replicas))
    return PartitionRecord(partition_id=partition_id, topic_id=topic_id, replicas=replicas, isr=isr, leader=isr[0], directories=directories)
