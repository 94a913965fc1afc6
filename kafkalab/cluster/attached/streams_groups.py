"""Extracts the details of a Streams application from a StreamsGroupDescribe response."""

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

from kafkalab.common.endpoints import address_text
from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.coordinator.group.streams.description import processors_of
from kafkalab.engine.telemetry.streams import InstanceTasks, ProcessorFacts, StreamsFacts, SubtopologyFacts, TaskName

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import StreamsGroupDescribeResponse


def streams_facts(group: StreamsGroupDescribeResponse.Group) -> StreamsFacts:
    """Convert a group in a StreamsGroupDescribe response to :class:`StreamsFacts`.

    The response does not include statuses or task counts, so the task counts are derived from the target assignment.
    """
    counts = {name: number + 1 for name, number in sorted(task for member in group.members for task in tasks_in(member.target_assignment))}
    parts = () if group.topology is None else group.topology.subtopologies or ()
    return StreamsFacts(
        topology_epoch=0 if group.topology is None else group.topology.epoch,
        subtopologies=tuple(
            SubtopologyFacts(
                subtopology_id=part.subtopology_id,
                source_topics=part.source_topics,
                repartition_sources=tuple(topic.name for topic in part.repartition_source_topics),
                repartition_sinks=part.repartition_sink_topics,
                changelogs=tuple(topic.name for topic in part.state_changelog_topics),
                tasks=counts.get(part.subtopology_id, 0),
            )
            for part in parts
        ),
        processors=_processors(group),
        members=tuple(
            InstanceTasks(
                member_id=member.member_id,
                process_id=member.process_id,
                endpoint="" if member.user_endpoint is None else address_text(member.user_endpoint.host, member.user_endpoint.port),
                active=tasks_in(member.assignment),
                standby=tasks_in(member.assignment, "standby"),
                warmup=tasks_in(member.assignment, "warmup"),
                offsets=_offsets(member.task_offsets),
                end_offsets=_offsets(member.task_end_offsets),
            )
            for member in group.members
        ),
    )


def tasks_in(assignment: Any, role: str = "active") -> tuple[TaskName, ...]:
    """Return the Streams tasks in an assignment that have the given role, such as active or standby."""
    return tuple(sorted((ids.subtopology_id, number) for ids in getattr(assignment, f"{role}_tasks") for number in ids.partitions))


def _offsets(listed: Iterable[Any]) -> tuple[tuple[TaskName, int], ...]:
    return tuple(sorted(((entry.subtopology_id, entry.partition), entry.offset) for entry in listed))


def _processors(group: StreamsGroupDescribeResponse.Group) -> tuple[ProcessorFacts, ...]:
    description = getattr(group, "topology_description", None)  # this field was added in version 1
    try:
        return () if description is None else processors_of(description)
    except ApiError:
        return ()
