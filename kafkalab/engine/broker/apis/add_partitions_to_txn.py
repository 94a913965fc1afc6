"""AddPartitionsToTxn, versions 0 to 5: adds partitions to transactions.

v1 sends the response before throttling the client. v2 can return PRODUCER_FENCED. v3 is flexible. Starting with v4, the request is sent by
brokers and can cover multiple transactions. A broker uses it either to add a partition on a producer's behalf, or just to verify that the
partition has been added (KIP-890). v5 can return TRANSACTION_ABORTABLE (KIP-890).
"""

from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.peers import note_peer
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import INTERNAL_TOPICS, TopicPartition
from kafkalab.engine.coordinator.transaction import AddedPartitions, ProducerIdAndEpoch

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices, Services
    from kafkalab.engine.protocol.messages import AddPartitionsToTxnRequest, AddPartitionsToTxnResponse

BATCHED_FROM: Final = 4
FENCED_FROM: Final = 2
"""The first API version that supports the PRODUCER_FENCED error."""
Results = Mapping[TopicPartition, Errors]


def authorize(access: Access, request: AddPartitionsToTxnRequest) -> AddPartitionsToTxnResponse.Body | None:
    """Brokers need ClusterAction. Producers need Write on the transactional id and on every topic.

    If any check fails, no partition is added.
    """
    if access.ctx.version >= BATCHED_FROM:
        access.require(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER)
        return None
    access.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, request.v3_and_below_transactional_id)
    topics = request.v3_and_below_topics
    refused = [
        topic for topic in topics if topic.name in INTERNAL_TOPICS or not access.allows(AclOperation.WRITE, ResourceType.TOPIC, topic.name)
    ]
    if not refused:
        return None
    partitions = _partitions_of(topics)
    results = dict(_unknown_partition_errors(access.services, partitions) or dict.fromkeys(partitions, Errors.OPERATION_NOT_ATTEMPTED))
    results.update(dict.fromkeys(_partitions_of(refused), Errors.TOPIC_AUTHORIZATION_FAILED))
    return {"results_by_topic_v3_and_below": _by_topic(results, access.ctx.version)}


def handle(
    services: BrokerServices, ctx: RequestContext[AddPartitionsToTxnResponse.Body], request: AddPartitionsToTxnRequest
) -> AddPartitionsToTxnResponse.Body | None:
    """Respond once every transaction in the request has been processed."""
    if ctx.version < BATCHED_FROM:
        producer = ProducerIdAndEpoch(request.v3_and_below_producer_id, request.v3_and_below_producer_epoch)

        def respond(results: Results) -> None:
            ctx.respond({"results_by_topic_v3_and_below": _by_topic(results, ctx.version)})

        _add(services, request.v3_and_below_transactional_id, producer, request.v3_and_below_topics, version=0, respond=respond)
        return None
    note_peer(ctx)
    if not request.transactions:
        return {"results_by_transaction": ()}
    due = len(request.transactions)
    rows: list[AddPartitionsToTxnResponse.ResultsByTransaction.Body] = []

    def answered(transactional_id: str, results: Results) -> None:
        rows.append({"transactional_id": transactional_id, "topic_results": _by_topic(results, ctx.version)})
        if len(rows) == due:
            ctx.respond({"results_by_transaction": rows})

    for transaction in request.transactions:

        def respond_one(results: Results, transactional_id: str = transaction.transactional_id) -> None:
            answered(transactional_id, results)

        producer = ProducerIdAndEpoch(transaction.producer_id, transaction.producer_epoch)
        if transaction.verify_only:
            _verify(services, transaction.transactional_id, producer, transaction.topics, respond_one)
        else:
            _add(services, transaction.transactional_id, producer, transaction.topics, version=2, respond=respond_one)
    return None


def _add(
    services: BrokerServices,
    transactional_id: str,
    producer: ProducerIdAndEpoch,
    topics: Sequence[AddPartitionsToTxnRequest.Topic | AddPartitionsToTxnRequest.V3AndBelowTopic],
    *,
    version: int,
    respond: Callable[[Results], None],
) -> None:
    """Add the partitions to the transaction. If any partition does not exist, no partition is added."""
    partitions = _partitions_of(topics)
    if unknown := _unknown_partition_errors(services, partitions):
        respond(unknown)
        return

    def answer(error: Errors) -> None:
        respond(dict.fromkeys(partitions, error))

    try:
        services.transactions.add_partitions(transactional_id, AddedPartitions(producer, frozenset(partitions), version, answer))
    except ApiError as refusal:
        answer(refusal.error)


def _verify(
    services: BrokerServices,
    transactional_id: str,
    producer: ProducerIdAndEpoch,
    topics: Sequence[AddPartitionsToTxnRequest.Topic | AddPartitionsToTxnRequest.V3AndBelowTopic],
    respond: Callable[[Results], None],
) -> None:
    partitions = _partitions_of(topics)
    results: Results | None = _unknown_partition_errors(services, partitions)
    if not results:
        try:
            results = services.transactions.verify_partitions(transactional_id, producer, partitions)
        except ApiError as refusal:
            results = dict.fromkeys(partitions, refusal.error)
    respond(results)


def _partitions_of(topics: Sequence[AddPartitionsToTxnRequest.Topic | AddPartitionsToTxnRequest.V3AndBelowTopic]) -> list[TopicPartition]:
    return [TopicPartition(topic.name, partition) for topic in topics for partition in topic.partitions]


def _unknown_partition_errors(services: Services, partitions: list[TopicPartition]) -> Results | None:
    """Return per-partition errors if any partition does not exist, or None if all partitions exist."""
    missing = {tp for tp in partitions if services.image.partition(*tp) is None}
    if not missing:
        return None
    return {tp: Errors.UNKNOWN_TOPIC_OR_PARTITION if tp in missing else Errors.OPERATION_NOT_ATTEMPTED for tp in partitions}


def _by_topic(results: Results, version: int) -> list[AddPartitionsToTxnResponse.TopicResult.Body]:
    topics: dict[str, list[AddPartitionsToTxnResponse.TopicResultResultsByPartition.Body]] = {}
    for (topic, partition), error in results.items():
        if version < FENCED_FROM and error is Errors.PRODUCER_FENCED:
            error = Errors.INVALID_PRODUCER_EPOCH
        topics.setdefault(topic, []).append({"partition_index": partition, "partition_error_code": error})
    return [{"name": topic, "results_by_partition": rows} for topic, rows in topics.items()]


def error_response(request: AddPartitionsToTxnRequest, error: Errors, message: str | None, version: int) -> AddPartitionsToTxnResponse.Body:
    """Build a response with the error set on each partition, or at the top level for versions that batch transactions."""
    if version >= BATCHED_FROM:
        return {"error_code": error, "results_by_transaction": ()}
    return {"results_by_topic_v3_and_below": _by_topic(dict.fromkeys(_partitions_of(request.v3_and_below_topics), error), version)}
