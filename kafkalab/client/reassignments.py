"""Partition reassignments (KIP-455), replication throttles (KIP-73) and leader elections (KIP-460)."""

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.configs import Changes
from kafkalab.client.errors import NO_SUCH_TOPIC, BrokerError, ClientError
from kafkalab.client.metadata import by_topic
from kafkalab.client.partition_requests import by_partition, checked, error_of
from kafkalab.client.placement import Plan, balance
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        AlterPartitionReassignmentsRequest,
        ElectLeadersRequest,
        ListPartitionReassignmentsResponse,
    )

THROTTLED_REPLICAS: Final = ("leader.replication.throttled.replicas", "follower.replication.throttled.replicas")
THROTTLED_RATES: Final = ("leader.replication.throttled.rate", "follower.replication.throttled.rate")


class Move(NamedTuple):
    """The source and destination brokers of a partition reassignment."""

    sources: tuple[int, ...]
    adding: tuple[int, ...]


def list_reassignments(client: KafkaClient) -> dict[TopicPartition, ListPartitionReassignmentsResponse.Partition]:
    """Return the per-partition entries of a ListPartitionReassignments response."""
    response = client.retry(lambda: checked(client.send(client.controller(), ApiKey.LIST_PARTITION_REASSIGNMENTS, {"topics": None})))
    return by_partition(response.topics)


def list_moves(client: KafkaClient) -> dict[TopicPartition, Move]:
    """Return the reassignments in progress, according to the active controller."""
    return {
        partition: Move(tuple(broker for broker in move.replicas if broker not in move.adding_replicas), move.adding_replicas)
        for partition, move in list_reassignments(client).items()
    }


def moves_with(client: KafkaClient, plan: Plan) -> dict[TopicPartition, Move]:
    """Return the reassignments that would be in progress after submitting the given plan.

    :raises ClientError: if any entry in the plan is invalid. Without this check, the controller would reject only that entry and
        apply the rest of the plan.
    """
    moves = list_moves(client)
    in_service = client.retry(lambda: client.metadata({partition.topic for partition in plan})).brokers
    current = client.retry(lambda: {partition: client.partition(partition).replicas for partition in plan})
    for partition, replicas in plan.items():
        if not replicas or len(set(replicas)) < len(replicas):
            raise ClientError(
                translatable("{partition} needs at least one broker, and no broker may be listed twice.").format(partition=partition)
            )
        sources = moves[partition].sources if partition in moves else current[partition]
        moves[partition] = Move(sources, tuple(broker for broker in replicas if broker not in sources))
        if absent := set(moves[partition].adding) - in_service.keys():
            raise ClientError(translatable("Broker {broker} is not online.").format(broker=min(absent)))
    return moves


def propose_plan(client: KafkaClient, topic: str | None, brokers: Sequence[int] | None, replication_factor: int | None) -> Plan:
    """Plan a balanced replica assignment, skipping partitions that are already being reassigned.

    If no topic is given, all topics are included. If no brokers are given, all online brokers are used.
    """
    metadata = client.retry(lambda: client.metadata(None if topic is None else ()))
    topics = list(metadata.topics.values()) if topic is None else [client.retry(lambda: client.topic(topic, fresh=True))]
    if absent := set(brokers or ()) - metadata.brokers.keys():
        raise ClientError(translatable("Broker {broker} is not online.").format(broker=min(absent)))
    moving = list_moves(client)
    current = {
        TopicPartition(described.name, partition.partition): partition.replicas
        for described in topics
        for partition in described.partitions
    }
    racks = {broker: metadata.brokers[broker].rack for broker in (metadata.brokers if brokers is None else brokers)}
    return balance({partition: replicas for partition, replicas in current.items() if partition not in moving}, racks, replication_factor)


def reassign(
    client: KafkaClient, plan: Mapping[TopicPartition, Sequence[int] | None], *, ignored: Errors = Errors.NO_REASSIGNMENT_IN_PROGRESS
) -> None:
    """Start reassignments. A replica list of None cancels the partition's reassignment, if any."""

    def attempt() -> None:
        for refusal in alter_reassignments(client, plan).values():
            if refusal.error is not ignored:
                raise refusal

    client.retry(attempt)


def reassign_one(client: KafkaClient, partition: TopicPartition, replicas: Sequence[int] | None) -> None:
    """Reassign one partition. If ``replicas`` is None, cancel the partition's reassignment instead, which fails if none is in progress."""

    def attempt() -> None:
        for refusal in alter_reassignments(client, {partition: replicas}).values():
            raise refusal

    client.retry_change(attempt, lambda error: error is Errors.NO_REASSIGNMENT_IN_PROGRESS, final=NO_SUCH_TOPIC)


def alter_reassignments(
    client: KafkaClient, plan: Mapping[TopicPartition, Sequence[int] | None], *, may_change_factor: bool = True
) -> dict[TopicPartition, BrokerError]:
    """Make a single :func:`reassign` attempt, and return the per-partition errors."""
    topics = by_topic((partition, {"partition_index": partition.partition, "replicas": replicas}) for partition, replicas in plan.items())
    body: AlterPartitionReassignmentsRequest.Body = {"topics": topics, "allow_replication_factor_change": may_change_factor}
    response = checked(client.send(client.controller(), ApiKey.ALTER_PARTITION_REASSIGNMENTS, body))
    return {partition: error for partition, result in by_partition(response.responses).items() if (error := error_of(result))}


def throttled_replicas(moves: Mapping[TopicPartition, Move]) -> dict[str, Changes]:
    """Return the topic configs that throttle the given reassignments.

    The leader throttle covers all source replicas, because any of them may become the leader. The follower throttle covers the new
    replicas.
    """
    lists: dict[str, dict[str, list[str]]] = {}
    for (topic, partition), move in sorted(moves.items()):
        for name, brokers in zip(THROTTLED_REPLICAS, move, strict=True):
            lists.setdefault(topic, {}).setdefault(name, []).extend(f"{partition}:{broker}" for broker in brokers)
    return {topic: {name: ",".join(entries) or None for name, entries in own.items()} for topic, own in lists.items()}


def election_request(client: KafkaClient, partitions: Iterable[TopicPartition] | None, *, unclean: bool) -> ElectLeadersRequest.Body:
    """Build an ElectLeaders request for the given partitions, or for all partitions if ``partitions`` is None."""
    topics = None if partitions is None else by_topic(((partition, partition.partition) for partition in partitions), "topic")
    return {"election_type": int(unclean), "topic_partitions": topics, "timeout": client.broker_timeout_ms}


def elect_leaders(client: KafkaClient, partitions: Iterable[TopicPartition] | None, *, unclean: bool) -> None:
    """Run a preferred leader election for the partitions that need one. If ``unclean`` is set, run an unclean election instead, in which
    any live replica can become the leader.
    """
    body = election_request(client, partitions, unclean=unclean)

    def attempt() -> None:
        for topic in checked(client.send(client.controller(), ApiKey.ELECT_LEADERS, body)).replica_election_results:
            for result in topic.partition_result:
                if result.error_code != Errors.ELECTION_NOT_NEEDED:
                    checked(result)

    # Kafka classifies these errors as retriable, but they persist until a node is back online, so report them to the user immediately.
    client.retry(attempt, final=(Errors.PREFERRED_LEADER_NOT_AVAILABLE, Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE))
