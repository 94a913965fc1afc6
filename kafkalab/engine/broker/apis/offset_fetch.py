"""OffsetFetch, versions 1 to 10: returns the committed offsets for one or more groups.

v2 can return all partitions and adds a group-level error code. v3 adds the throttle time. v4 sends the response before throttling the
client. v5 adds leader epochs (KIP-320). v6 is flexible. v7 can wait for pending offsets (KIP-447). v8 accepts several groups (KIP-709). v9
adds the member id and epoch of the consumer protocol, and v10 identifies topics by id (both KIP-848).

Version 0, which Kafka 4.0 removed, reads the offsets from ZooKeeper.
"""

import uuid
from collections.abc import Callable, Container, Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING, Final

from kafkalab.engine.broker.access import Access, Body
from kafkalab.engine.broker.context import RequestContext
from kafkalab.engine.common.acls import AclOperation, ResourceType
from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.offsets_topic import OffsetCommitValue

if TYPE_CHECKING:
    from kafkalab.engine.broker.services import BrokerServices
    from kafkalab.engine.protocol.messages import OffsetFetchRequest, OffsetFetchResponse

    # Before version 8, a request covers a single group, and that group's fields are at the top level.
    _Group = OffsetFetchRequest.Group | OffsetFetchRequest
    _Topic = OffsetFetchRequest.GroupTopic | OffsetFetchRequest.Topic

GROUP_ERROR_FROM: Final = 2
BATCHED_FROM: Final = 8
TOPIC_IDS_FROM: Final = 10

_Offsets = Mapping[TopicPartition, OffsetCommitValue]
_ERRORS_FOR_OLDER_CONSUMERS: Final = {Errors.COORDINATOR_NOT_AVAILABLE: Errors.NOT_COORDINATOR}
"""Maps COORDINATOR_NOT_AVAILABLE to NOT_COORDINATOR for older consumers, which do not expect the former from this API. NOT_COORDINATOR
makes them rediscover the coordinator.
"""


def authorize(access: Access, request: OffsetFetchRequest) -> None:
    """Require Describe on each group and topic. A request for all offsets returns only topics that the client may describe."""
    version = access.ctx.version
    if version >= BATCHED_FROM:
        access.sift(request, "groups", AclOperation.DESCRIBE, ResourceType.GROUP, lambda group: group.group_id)
    else:
        access.require(AclOperation.DESCRIBE, ResourceType.GROUP, request.group_id)

    def visible(group: _Group, answer: Body) -> Body:
        is_named = group.topics is not None
        topics: list[Body] = []
        refused: list[Body] = []
        for topic in answer["topics"]:
            name = access.services.image.topic_name(topic["topic_id"]) if version >= TOPIC_IDS_FROM else topic["name"]
            if name is not None and access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name, audit=is_named):
                topics.append(topic)
            elif is_named:
                error = Errors.UNKNOWN_TOPIC_ID if name is None else Errors.TOPIC_AUTHORIZATION_FAILED
                refused.append(
                    {**topic, "partitions": [_partition(partition["partition_index"], None, error) for partition in topic["partitions"]]}
                )
        return {**answer, "topics": topics + refused}

    if version >= BATCHED_FROM:
        access.amend(lambda body: {"groups": [visible(*pair) for pair in zip(request.groups, body["groups"], strict=True)]})
    else:
        access.amend(partial(visible, request))


def handle(services: BrokerServices, ctx: RequestContext[OffsetFetchResponse.Body], request: OffsetFetchRequest) -> None:
    """Respond once the offsets have been fetched for every group in the request."""
    if ctx.version == 0:
        _fetch_from_zookeeper(services, ctx, request)
        return
    is_batched = ctx.version >= BATCHED_FROM
    groups: Sequence[_Group] = request.groups if is_batched else (request,)
    answers: dict[int, OffsetFetchResponse.Group.Body] = {}

    def answered(index: int, answer: OffsetFetchResponse.Group.Body) -> None:
        answers[index] = answer
        if len(answers) == len(groups):
            ctx.respond(
                {"groups": [answers[position] for position in range(len(groups))]} if is_batched else _single_group_response(answer)
            )

    if not groups:
        ctx.respond({"groups": ()})
    for index, group in enumerate(groups):
        _fetch_group(services, ctx, group, bool(request.require_stable), partial(answered, index))


def _fetch_from_zookeeper(services: BrokerServices, ctx: RequestContext[OffsetFetchResponse.Body], request: OffsetFetchRequest) -> None:
    if services.zookeeper is None:
        raise ApiError(Errors.UNSUPPORTED_VERSION, "OffsetFetch version 0 requires ZooKeeper")
    topics = request.topics or ()

    def respond(offsets: Mapping[TopicPartition, tuple[Errors, int]]) -> None:
        def entry(name: str, index: int) -> OffsetFetchResponse.GroupTopicPartition.Body:
            error, offset = offsets.get(TopicPartition(name, index), (Errors.UNKNOWN_TOPIC_OR_PARTITION, -1))
            return {**_partition(index, None, error), "committed_offset": offset}

        ctx.respond(
            {
                "topics": [
                    {"name": topic.name, "partitions": [entry(topic.name, index) for index in topic.partition_indexes]} for topic in topics
                ]
            }
        )

    wanted = (TopicPartition(topic.name, index) for topic in topics for index in topic.partition_indexes)
    services.zookeeper.offsets.fetch(request.group_id, {key for key in wanted if services.image.partition(*key) is not None}, respond)


def _fetch_group(
    services: BrokerServices,
    ctx: RequestContext,
    group: _Group,
    require_stable: bool,
    respond: Callable[[OffsetFetchResponse.Group.Body], None],
) -> None:
    image = services.image
    asked: Sequence[_Topic] = group.topics or ()
    names = None if group.topics is None else [_name_of(image, topic, ctx.version) for topic in asked]
    wanted: Sequence[TopicPartition] | None = None
    if names is not None:
        wanted = [
            TopicPartition(name, index)
            for name, topic in zip(names, asked, strict=True)
            if name is not None
            for index in topic.partition_indexes
        ]

    def answer(error: Errors, offsets: _Offsets, unstable: Container[TopicPartition]) -> None:
        if error:
            respond(_group_error(group, _ERRORS_FOR_OLDER_CONSUMERS.get(error, error), ctx.version))
        elif names is None:
            respond(_group(group, _all_topics(image, offsets, unstable, ctx.version)))
        else:
            known: list[OffsetFetchResponse.GroupTopic.Body] = []
            unknown: list[OffsetFetchResponse.GroupTopic.Body] = []
            for topic, name in zip(asked, names, strict=True):
                rows = unknown if name is None else known
                rows.append(_topic(topic, name, offsets, unstable, ctx.version))
            respond(_group(group, known + unknown))

    try:
        services.group_coordinator.fetch_offsets(
            group.group_id,
            wanted,
            member_id=getattr(group, "member_id", None),
            member_epoch=getattr(group, "member_epoch", -1),
            require_stable=require_stable,
            answer=answer,
        )
    except ApiError as refusal:
        respond(_group_error(group, refusal.error, ctx.version))


def _name_of(image: MetadataImage, topic: _Topic, version: int) -> str | None:
    return image.topic_name(_id_of(topic)) if version >= TOPIC_IDS_FROM else topic.name


def _id_of(topic: _Topic) -> uuid.UUID | None:
    return getattr(topic, "topic_id", None)


def _partition(index: int, value: OffsetCommitValue | None, error: Errors = Errors.NONE) -> OffsetFetchResponse.GroupTopicPartition.Body:
    return {
        "partition_index": index,
        "committed_offset": -1 if value is None else value.offset,
        "committed_leader_epoch": -1 if value is None else value.leader_epoch,
        "metadata": "" if value is None else value.metadata,
        "error_code": error,
    }


def _topic(
    topic: _Topic, name: str | None, offsets: _Offsets, unstable: Container[TopicPartition], version: int
) -> OffsetFetchResponse.GroupTopic.Body:
    by_id = version >= TOPIC_IDS_FROM
    topic_id = _id_of(topic)
    partitions = []
    for index in topic.partition_indexes:
        if name is None:
            partitions.append(_partition(index, None, Errors.UNKNOWN_TOPIC_ID))
            continue
        if TopicPartition(name, index) in unstable:
            partitions.append(_partition(index, None, Errors.UNSTABLE_OFFSET_COMMIT))
            continue
        value = offsets.get(TopicPartition(name, index))
        if value is not None and topic_id is not None and value.topic_id not in (None, topic_id):
            # Ignore the offset, because it belongs to a deleted topic with the same name.
            value = None
        partitions.append(_partition(index, value))
    return {"topic_id": topic_id, "name": "" if by_id else name or "", "partitions": partitions}


def _all_topics(
    image: MetadataImage, offsets: _Offsets, unstable: Container[TopicPartition], version: int
) -> list[OffsetFetchResponse.GroupTopic.Body]:
    by_id = version >= TOPIC_IDS_FROM
    topics: dict[str, list[OffsetFetchResponse.GroupTopicPartition.Body]] = {}
    for tp, value in sorted(offsets.items()):
        if by_id and image.topic_id(tp.topic) is None:
            continue
        is_unstable = tp in unstable
        topics.setdefault(tp.topic, []).append(
            _partition(tp.partition, None if is_unstable else value, Errors.UNSTABLE_OFFSET_COMMIT if is_unstable else Errors.NONE)
        )
    return [{"topic_id": image.topic_id(name), "name": name, "partitions": rows} for name, rows in topics.items()]


def _group(group: _Group, topics: Sequence[OffsetFetchResponse.GroupTopic.Body]) -> OffsetFetchResponse.Group.Body:
    return {"group_id": group.group_id, "topics": topics, "error_code": Errors.NONE}


def _group_error(group: _Group, error: Errors, version: int) -> OffsetFetchResponse.Group.Body:
    if version >= GROUP_ERROR_FROM:
        return {"group_id": group.group_id, "topics": (), "error_code": error}
    topics: list[OffsetFetchResponse.GroupTopic.Body] = [
        {"name": topic.name, "partitions": [_partition(index, None, error) for index in topic.partition_indexes]}
        for topic in group.topics or ()
    ]
    return {"topics": topics, "error_code": Errors.NONE}


def _single_group_response(group: OffsetFetchResponse.Group.Body) -> OffsetFetchResponse.Body:
    """Build the response for the older API versions, which cover a single group and have no topic ids."""
    return {
        "error_code": group["error_code"],
        "topics": [{"name": topic["name"], "partitions": topic["partitions"]} for topic in group["topics"]],
    }


def error_response(request: OffsetFetchRequest, error: Errors, message: str | None, version: int) -> OffsetFetchResponse.Body:
    """Build a response with the error set on each group."""
    if version >= BATCHED_FROM:
        return {"groups": [_group_error(group, error, version) for group in request.groups]}
    return _single_group_response(_group_error(request, error, version))
