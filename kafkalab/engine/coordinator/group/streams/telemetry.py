"""Streams group telemetry for the UI."""

from collections.abc import Iterable

from kafkalab.common.endpoints import address_text
from kafkalab.engine.common.config.group_config import TASK_ASSIGNOR
from kafkalab.engine.coordinator.group.epochs.telemetry import EpochGroupTelemetry, Places
from kafkalab.engine.coordinator.group.streams.assignor import Task
from kafkalab.engine.coordinator.group.streams.describe import partitions_of
from kafkalab.engine.coordinator.group.streams.group import StreamsGroup
from kafkalab.engine.coordinator.group.streams.member import StreamsMember
from kafkalab.engine.coordinator.group.streams.topology import copartitioned
from kafkalab.engine.protocol.offsets_topic import Subtopology
from kafkalab.engine.telemetry.streams import InstanceTasks, StreamsFacts, SubtopologyFacts


class StreamsGroupTelemetry(EpochGroupTelemetry[StreamsGroup, StreamsMember]):
    def _owned(self, group: StreamsGroup, member: StreamsMember) -> Places:
        return self._partitions(group, member.held.active)

    def _target(self, group: StreamsGroup, member: StreamsMember) -> Places:
        return self._partitions(group, group.target_of(member.member_id).active)

    def _partitions(self, group: StreamsGroup, tasks: Iterable[Task]) -> Places:
        return tuple(
            sorted((topic, partition) for topic, numbers in partitions_of(group, tasks, self._topics.image) for partition in numbers)
        )

    def _assignor(self, group: StreamsGroup) -> str:
        return TASK_ASSIGNOR

    def _streams(self, group: StreamsGroup) -> StreamsFacts:
        counts = {} if group.configured is None else group.configured.task_counts
        return StreamsFacts(
            topology_epoch=0 if group.topology is None else group.topology.epoch,
            subtopologies=tuple(_subtopology(part, counts.get(name, 0)) for name, part in group.subtopologies.items()),
            processors=group.description or (),
            members=tuple(_tasks(group, member) for member in group.members.values()),
            statuses=tuple((status.code.name, status.detail) for status in group.statuses if group.members),
        )


def _subtopology(part: Subtopology, tasks: int) -> SubtopologyFacts:
    return SubtopologyFacts(
        subtopology_id=part.subtopology_id,
        source_topics=part.source_topics,
        repartition_sources=tuple(topic.name for topic in part.repartition_source_topics),
        repartition_sinks=part.repartition_sink_topics,
        changelogs=tuple(topic.name for topic in part.state_changelog_topics),
        copartitioned=tuple(copartitioned(part)),
        tasks=tasks,
    )


def _tasks(group: StreamsGroup, member: StreamsMember) -> InstanceTasks:
    held = member.held
    return InstanceTasks(
        member_id=member.member_id,
        process_id=member.process_id,
        endpoint="" if member.endpoint is None else address_text(member.endpoint.host, member.endpoint.port),
        active=tuple(sorted(held.active)),
        standby=tuple(sorted(held.standby)),
        warmup=tuple(sorted(held.warmup)),
        offsets=tuple(sorted(group.offsets.get(member.member_id, {}).items())),
        end_offsets=tuple(sorted(group.end_offsets.get(member.member_id, {}).items())),
    )
