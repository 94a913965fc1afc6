"""Validates streams group requests, and converts their topologies to the coordinator's format. Every broker runs these checks, even if it
is not the group's coordinator.
"""

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.coordinator.group.epochs.member import STATIC_LEFT
from kafkalab.engine.coordinator.group.streams.topology import validate
from kafkalab.engine.protocol.offsets_topic import CopartitionGroup, InternalTopic, KeyValue, StreamsGroupTopologyValue, Subtopology

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import StreamsGroupHeartbeatRequest

_EMPTY_AT_JOINING: Final = ("ActiveTasks", "StandbyTasks", "WarmupTasks")


def invalid(message: str) -> ApiError:
    return ApiError(Errors.INVALID_REQUEST, message)


def refuse_empty(**values: str | None) -> None:
    """Check that none of the given strings is blank.

    :raises ApiError: INVALID_REQUEST for the first blank value.
    """
    for name, value in values.items():
        if value is not None and not value.strip():
            raise invalid(f"{name} can't be empty.")


def checked_topology(request: StreamsGroupHeartbeatRequest) -> StreamsGroupTopologyValue | None:
    """Validate the fields of a heartbeat request, and return its topology if the member is joining.

    :raises ApiError: INVALID_REQUEST or STREAMS_INVALID_TOPOLOGY.
    """
    refuse_empty(MemberId=request.member_id, GroupId=request.group_id, InstanceId=request.instance_id, RackId=request.rack_id)
    epoch, owned = request.member_epoch, (request.active_tasks, request.standby_tasks, request.warmup_tasks)
    if epoch == 0:
        if request.rebalance_timeout == -1:
            raise invalid("RebalanceTimeoutMs must be provided in first request.")
        for name, tasks in zip(_EMPTY_AT_JOINING, owned, strict=True):
            if tasks is None or tasks:
                raise invalid(f"{name} must be empty when (re-)joining.")
        if request.topology is None:
            raise invalid("Topology must be non-null when (re-)joining.")
        topology = StreamsGroupTopologyValue(
            epoch=request.topology.epoch, subtopologies=tuple(map(_subtopology, request.topology.subtopologies))
        )
        validate(topology)
        return topology
    if epoch == STATIC_LEFT and request.instance_id is None:
        raise invalid("InstanceId can't be null.")
    if epoch < STATIC_LEFT:
        raise invalid(f"MemberEpoch is {epoch}, but must be greater than or equal to -2.")
    if len({tasks is None for tasks in owned}) > 1:
        raise invalid("If one task-type is non-null, all must be non-null.")
    if request.topology is not None:
        raise invalid("Topology can only be provided when (re-)joining.")
    return None


def key_values(pairs: Iterable[Any]) -> tuple[KeyValue, ...]:
    return tuple(KeyValue(key=pair.key, value=pair.value) for pair in pairs)


def _internal_topics(topics: Iterable[Any]) -> tuple[InternalTopic, ...]:
    return tuple(
        InternalTopic(
            name=topic.name,
            partitions=topic.partitions,
            replication_factor=topic.replication_factor,
            topic_configs=key_values(topic.topic_configs),
        )
        for topic in topics
    )


def _subtopology(sent: StreamsGroupHeartbeatRequest.Subtopology) -> Subtopology:
    return Subtopology(
        subtopology_id=sent.subtopology_id,
        source_topics=sent.source_topics,
        source_topic_regex=sent.source_topic_regex,
        state_changelog_topics=_internal_topics(sent.state_changelog_topics),
        repartition_sink_topics=sent.repartition_sink_topics,
        repartition_source_topics=_internal_topics(sent.repartition_source_topics),
        copartition_groups=tuple(
            CopartitionGroup(
                source_topics=group.source_topics,
                source_topic_regex=group.source_topic_regex,
                repartition_source_topics=group.repartition_source_topics,
            )
            for group in sent.copartition_groups
        ),
    )
