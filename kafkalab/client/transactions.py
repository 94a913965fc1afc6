"""Admin operations for finding and aborting transactions (KIP-664)."""

from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING, Any, Unpack

from kafkalab.client.client import TRANSACTION_KEY, KafkaClient
from kafkalab.client.coordinators import ask_all_coordinators, ask_coordinator
from kafkalab.client.errors import BrokerError, ClientError
from kafkalab.client.metadata import by_topic
from kafkalab.client.partition_requests import ask_leaders, by_partition, checked
from kafkalab.common.texts import translatable
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import (
        DescribeProducersResponse,
        DescribeTransactionsRequest,
        DescribeTransactionsResponse,
        InitProducerIdRequest,
        ListTransactionsRequest,
        ListTransactionsResponse,
        WriteTxnMarkersRequest,
    )


def list_transactions(
    client: KafkaClient, **filters: Unpack[ListTransactionsRequest.Body]
) -> list[tuple[int, ListTransactionsResponse.TransactionState]]:
    """List transactions as (coordinator id, transaction state) pairs. ``filters`` are ListTransactions request fields."""
    responses = ask_all_coordinators(client, ApiKey.LIST_TRANSACTIONS, filters)
    return [(broker, transaction) for broker, response in responses.items() for transaction in response.transaction_states]


def describe_transaction(client: KafkaClient, transactional_id: str) -> DescribeTransactionsResponse.TransactionState:
    """Return the DescribeTransactions result for a transactional id."""
    body: DescribeTransactionsRequest.Body = {"transactional_ids": [transactional_id]}
    response = ask_coordinator(
        client, transactional_id, ApiKey.DESCRIBE_TRANSACTIONS, body, lambda response: response.transaction_states, TRANSACTION_KEY
    )
    return response.transaction_states[0]


def added_partitions(transaction: DescribeTransactionsResponse.TransactionState) -> list[TopicPartition]:
    """Return the partitions that have been added to a transaction."""
    return [TopicPartition(topic.topic, number) for topic in transaction.topics for number in topic.partitions]


def describe_producers(
    client: KafkaClient, partitions: Sequence[TopicPartition], broker: int | None = None
) -> list[tuple[TopicPartition, DescribeProducersResponse.ActiveProducer]]:
    """Fetch the active producers of the given partitions from their leaders, or from ``broker`` if it is given."""

    def ask(node_id: int, asked: Sequence[TopicPartition]) -> Sequence[DescribeProducersResponse.Topic]:
        return client.send(node_id, ApiKey.DESCRIBE_PRODUCERS, {"topics": _topics(asked)}).topics

    if broker is None:
        results = ask_leaders(client, partitions, ask).all()
    else:
        results = by_partition(client.retry(lambda: ask(broker, partitions)))
    return [(partition, producer) for partition, result in results.items() for producer in checked(result).active_producers]


def hanging_among(
    client: KafkaClient, producers: Collection[tuple[TopicPartition, DescribeProducersResponse.ActiveProducer]]
) -> list[tuple[TopicPartition, DescribeProducersResponse.ActiveProducer]]:
    """Return the producers with hanging transactions. An open transaction is hanging if no coordinator will ever commit or abort it."""
    if not producers:
        return []
    known: set[tuple[TopicPartition, int]] = set()
    for _, listed in list_transactions(client, producer_id_filters=list({producer.producer_id for _, producer in producers})):
        try:
            known.update(
                (partition, listed.producer_id) for partition in added_partitions(describe_transaction(client, listed.transactional_id))
            )
        except BrokerError as e:
            if e.error is not Errors.TRANSACTIONAL_ID_NOT_FOUND:
                raise
    return [(partition, producer) for partition, producer in producers if (partition, producer.producer_id) not in known]


def write_abort_marker(
    client: KafkaClient, partition: TopicPartition, producer_id: int, producer_epoch: int, coordinator_epoch: int
) -> None:
    """Abort a producer's transaction in one partition, bypassing the transaction coordinator."""
    marker: WriteTxnMarkersRequest.Marker.Body = {
        "producer_id": producer_id,
        "producer_epoch": producer_epoch,
        "coordinator_epoch": coordinator_epoch,
        "transaction_result": False,
        "topics": _topics([partition]),
    }
    ask_leaders(
        client, [partition], lambda leader, _: client.send(leader, ApiKey.WRITE_TXN_MARKERS, {"markers": [marker]}).markers[0].topics
    ).all()


def fence_producer(client: KafkaClient, transactional_id: str) -> None:
    """Fence a producer by taking over its transactional id. The coordinator aborts any open transaction, and rejects that producer from
    then on.
    """
    body: InitProducerIdRequest.Body = {"transactional_id": transactional_id, "transaction_timeout": int(client.request_timeout_s * 1000)}
    ask_coordinator(client, transactional_id, ApiKey.INIT_PRODUCER_ID, body, key_type=TRANSACTION_KEY)


def abort_transaction(client: KafkaClient, transactional_id: str) -> None:
    """Abort a producer's open transaction by fencing the producer.

    If there is no open transaction, do nothing, because the producer is not blocking any consumer.
    """
    known = (transaction for _, transaction in list_transactions(client, state_filters=["Ongoing"]))
    if not any(transaction.transactional_id == transactional_id for transaction in known):
        raise ClientError(translatable("{name} has no open transaction.").format(name=transactional_id))
    fence_producer(client, transactional_id)


def _topics(partitions: Sequence[TopicPartition]) -> list[Any]:
    return by_topic(((partition, partition.partition) for partition in partitions), partitions="partition_indexes")
