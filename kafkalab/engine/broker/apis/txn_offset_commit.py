"""TxnOffsetCommit, versions 0 to 6: commits a group's offsets as part of a transaction.

v1 sends the response before throttling the client. v2 adds leader epochs (KIP-320). v3 is flexible and adds the group member's identity
(KIP-447). v4 can return TRANSACTION_ABORTABLE (KIP-890). From v5 on, the request also adds the group to the transaction (KIP-890). v6
identifies topics by id, and can return GROUP_ID_NOT_FOUND and STALE_MEMBER_EPOCH (KIP-1319).
"""

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import Access
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.broker.transaction_verifier import PartitionErrors, Writer
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import OFFSETS_TOPIC, TopicPartition
from kafkalab.engine.coordinator.group import OffsetCommit, PartitionOffset

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import TxnOffsetCommitRequest, TxnOffsetCommitResponse

LOAD_IN_PROGRESS_FROM: Final = 2
LEADER_EPOCHS_FROM: Final = 2
MEMBERS_FROM: Final = 3
TRANSACTION_ABORTABLE_FROM: Final = 4
ADDS_PARTITIONS_FROM: Final = 5
TOPIC_IDS_FROM: Final = 6
EXACT_GROUP_ERRORS_FROM: Final = 6

_SEEN_BY_PRODUCERS: Final = {
    # Return COORDINATOR_LOAD_IN_PROGRESS instead of NETWORK_EXCEPTION, which older producers do not retry. The producer then retries
    # without looking up the coordinator again.
    Errors.NETWORK_EXCEPTION: Errors.COORDINATOR_LOAD_IN_PROGRESS,
}
_FOR_OLDER_PRODUCERS: Final = {
    # Producers older than Apache Kafka 2.0 treat COORDINATOR_LOAD_IN_PROGRESS as a fatal error.
    Errors.COORDINATOR_LOAD_IN_PROGRESS: (LOAD_IN_PROGRESS_FROM, Errors.COORDINATOR_NOT_AVAILABLE),
    Errors.GROUP_ID_NOT_FOUND: (EXACT_GROUP_ERRORS_FROM, Errors.ILLEGAL_GENERATION),
    Errors.STALE_MEMBER_EPOCH: (EXACT_GROUP_ERRORS_FROM, Errors.ILLEGAL_GENERATION),
}
"""Maps each error to (first API version that supports it, error to return in earlier versions)."""


def authorize(access: Access, request: TxnOffsetCommitRequest) -> None:
    """Require Write on the transactional id, and Read on the group and on each topic."""
    access.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactional_id)
    access.require(AclOperation.READ, ResourceType.GROUP, request.group_id)
    access.deny_unauthorized_topics(request, AclOperation.READ)


def handle(services: BrokerServices, ctx: RequestContext[TxnOffsetCommitResponse.Body], request: TxnOffsetCommitRequest) -> None:
    """Commit the offsets for existing partitions, and return an error for each unknown partition."""
    ctx.connection.stats.takes_part(request.group_id, getattr(request, "member_id", ""))
    coordinator, version = services.group_coordinator, ctx.version
    # Resolve the topics now, because topics may be created or deleted before the response is built.
    image, by_id = services.image, version >= TOPIC_IDS_FROM
    found = {topic: image.topic_by_id(topic.topic_id) if by_id else image.topic(topic.name) for topic in request.topics}
    partitions = []
    for topic, known in found.items():
        for partition in topic.partitions:
            if known is None or partition.partition_index not in known.partitions:
                continue
            offset = PartitionOffset(
                topic_partition=TopicPartition(known.name, partition.partition_index),
                topic_id=known.topic_id,
                offset=partition.committed_offset,
                leader_epoch=partition.committed_leader_epoch if version >= LEADER_EPOCHS_FROM else -1,
                metadata=partition.committed_metadata,
            )
            partitions.append(offset)

    def respond(results: Mapping[TopicPartition, Errors]) -> None:
        def error_of(topic: TxnOffsetCommitRequest.Topic, index: int) -> Errors:
            known = found[topic]
            if known is None:
                return Errors.UNKNOWN_TOPIC_ID if by_id else Errors.UNKNOWN_TOPIC_OR_PARTITION
            return results.get(TopicPartition(known.name, index), Errors.UNKNOWN_TOPIC_OR_PARTITION)

        ctx.respond(_body(request, error_of, version))

    def refuse(error: Errors) -> None:
        respond({offset.topic_partition: _SEEN_BY_PRODUCERS.get(error, error) for offset in partitions})

    if not partitions:
        respond({})
        return
    if not request.group_id:
        refuse(Errors.INVALID_GROUP_ID)
        return
    has_member = version >= MEMBERS_FROM
    commit = OffsetCommit(
        group_id=request.group_id,
        member_id=request.member_id if has_member else "",
        group_instance_id=request.group_instance_id if has_member else None,
        generation=request.generation_id_or_member_epoch if has_member else -1,
        retention_ms=-1,
        partitions=partitions,
        version=version,
        producer=(request.producer_id, request.producer_epoch),
    )
    key = TopicPartition(OFFSETS_TOPIC, coordinator.partition_for(request.group_id))

    def verified(unverified: PartitionErrors) -> None:
        if key in unverified:
            refuse(unverified[key])
            return
        try:
            coordinator.commit_offsets(commit, respond)
        except ApiError as refusal:
            refuse(refusal.error)

    writer = Writer(
        request.transactional_id,
        request.producer_id,
        request.producer_epoch,
        adds_partitions=version >= ADDS_PARTITIONS_FROM,
        knows_abortable=version >= TRANSACTION_ABORTABLE_FROM,
    )
    services.verifier.verify(writer, {key: -1}, verified)


def _body(
    request: TxnOffsetCommitRequest, error_of: Callable[[TxnOffsetCommitRequest.Topic, int], Errors], version: int
) -> TxnOffsetCommitResponse.Body:
    def row(topic: TxnOffsetCommitRequest.Topic, index: int) -> TxnOffsetCommitResponse.Partition.Body:
        error = error_of(topic, index)
        since, older = _FOR_OLDER_PRODUCERS.get(error, (0, error))
        return {"partition_index": index, "error_code": error if version >= since else older}

    def answer(topic: TxnOffsetCommitRequest.Topic) -> TxnOffsetCommitResponse.Topic.Body:
        rows = [row(topic, partition.partition_index) for partition in topic.partitions]
        return {"topic_id": topic.topic_id, "partitions": rows} if version >= TOPIC_IDS_FROM else {"name": topic.name, "partitions": rows}

    return {"topics": [answer(topic) for topic in request.topics]}


def error_response(request: TxnOffsetCommitRequest, error: Errors, message: str | None, version: int) -> TxnOffsetCommitResponse.Body:
    """Build a response with the error set on each partition."""
    return _body(request, lambda topic, index: error, version)
