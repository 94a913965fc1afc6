"""Builds StreamsGroupDescribe responses, and the structures they share with heartbeat responses."""

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.common.config.group_config import TASK_ASSIGNOR
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.coordinator.group.streams.assignor import Task, TaskRoles
from kafkalab.engine.coordinator.group.streams.description import description_body
from kafkalab.engine.coordinator.group.streams.group import StreamsGroup
from kafkalab.engine.coordinator.group.streams.member import StreamsMember, by_subtopology
from kafkalab.engine.coordinator.group.streams.topology import sources_of
from kafkalab.engine.metadata.image import MetadataImage
from kafkalab.engine.protocol.offsets_topic import InternalTopic, KeyValue, StreamsEndpoint

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import StreamsGroupDescribeResponse, StreamsGroupHeartbeatResponse

DESCRIPTION_NOT_STORED: Final = 1
DESCRIPTION_AVAILABLE: Final = 3


def task_lists(roles: TaskRoles) -> Any:
    """Build the ``active_tasks``, ``standby_tasks`` and ``warmup_tasks`` fields of a message."""
    return {
        f"{role}_tasks": [{"subtopology_id": name, "partitions": numbers} for name, numbers in by_subtopology(tasks)]
        for role, tasks in zip(roles._fields, roles, strict=True)
    }


def partitions_of(group: StreamsGroup, tasks: Iterable[Task], image: MetadataImage) -> list[tuple[str, list[int]]]:
    """Return the input partitions for the given tasks, grouped by topic. A subtopology has as many tasks as its largest input topic has
    partitions.
    """
    return [
        (name, [partition for partition in numbers if partition in topic.partitions])
        for subtopology_id, numbers in by_subtopology(tasks)
        if subtopology_id in group.subtopologies
        for name in sources_of(group.subtopologies[subtopology_id])
        if (topic := image.topic(name)) is not None
    ]


def partitions_by_endpoint(group: StreamsGroup, image: MetadataImage) -> list[StreamsGroupHeartbeatResponse.PartitionsByUserEndpoint.Body]:
    """The partitions hosted at each endpoint, for routing interactive queries."""

    def listed(tasks: Iterable[Task]) -> Any:
        return [{"topic": topic, "partitions": numbers} for topic, numbers in partitions_of(group, tasks, image)]

    return [
        {
            "user_endpoint": _endpoint(member.endpoint),
            "active_partitions": listed(member.assigned.active),
            "standby_partitions": listed(member.assigned.standby),
        }
        for member in group.members.values()
        if member.endpoint is not None
    ]


def describe(group: StreamsGroup, *, with_description: bool) -> StreamsGroupDescribeResponse.Group.Body:
    """Describe the group, including its topology and each member's current and target assignment."""
    configured = group.configured
    parts = configured.subtopologies if configured is not None and configured.problem is None else group.subtopologies
    body: StreamsGroupDescribeResponse.Group.Body = {
        "error_code": Errors.NONE,
        "group_id": group.group_id,
        "group_state": str(group.state),
        "group_epoch": group.epoch,
        "assignment_epoch": group.assignment_epoch,
        "assignor_name": TASK_ASSIGNOR,
        "topology": {
            "epoch": 0 if group.topology is None else group.topology.epoch,
            "subtopologies": [
                {
                    "subtopology_id": part.subtopology_id,
                    "source_topics": sorted(part.source_topics),
                    "repartition_sink_topics": sorted(part.repartition_sink_topics),
                    "state_changelog_topics": _topics(part.state_changelog_topics),
                    "repartition_source_topics": _topics(part.repartition_source_topics),
                }
                for part in parts.values()
            ],
        },
        "members": [_member(group, member) for member in group.members.values()],
    }
    if with_description and group.description is None:
        body["topology_description_status"] = DESCRIPTION_NOT_STORED
    elif with_description and group.description is not None:
        body |= {"topology_description_status": DESCRIPTION_AVAILABLE, "topology_description": description_body(group.description)}
    return body


def _member(group: StreamsGroup, member: StreamsMember) -> StreamsGroupDescribeResponse.Member.Body:
    return {
        "member_id": member.member_id,
        "member_epoch": member.epoch,
        "instance_id": member.instance_id,
        "rack_id": member.rack_id,
        "client_id": member.client_id,
        "client_host": member.client_host,
        "topology_epoch": member.topology_epoch,
        "process_id": member.process_id,
        "user_endpoint": _endpoint(member.endpoint),
        "client_tags": _pairs(member.tags),
        "task_offsets": _offsets(group.offsets.get(member.member_id, {})),
        "task_end_offsets": _offsets(group.end_offsets.get(member.member_id, {})),
        "assignment": task_lists(member.assigned),
        "target_assignment": task_lists(group.target_of(member.member_id)),
    }


def _endpoint(endpoint: StreamsEndpoint | None) -> Any:
    return None if endpoint is None else {"host": endpoint.host, "port": endpoint.port}


def _pairs(pairs: Iterable[KeyValue]) -> Any:
    return [{"key": pair.key, "value": pair.value} for pair in pairs]


def _offsets(offsets: Mapping[Task, int]) -> Any:
    return [{"subtopology_id": name, "partition": number, "offset": offset} for (name, number), offset in sorted(offsets.items())]


def _topics(topics: Iterable[InternalTopic]) -> Any:
    return [
        {
            "name": topic.name,
            "partitions": topic.partitions,
            "replication_factor": topic.replication_factor,
            "topic_configs": _pairs(topic.topic_configs),
        }
        for topic in sorted(topics, key=lambda entry: entry.name)
    ]
