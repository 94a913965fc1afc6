"""Determines which state stores of a Kafka Streams application are being restored. Works with both the classic and streams group protocols.

Each stream thread has a restore consumer, whose fetch requests show how much of a changelog has been read. Tracking progress this way
requires no client support. The fetch offsets are also more up to date than the task offsets that members send in heartbeats.
"""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from kafkalab.engine.telemetry.frameworks import thread_of
from kafkalab.engine.telemetry.levels import ConnectionLevel, GroupLevel
from kafkalab.engine.telemetry.streams import InstanceTasks, StreamsFacts, TaskName


class StoreRestore(NamedTuple):
    """A changelog partition that an active task must read to the end before the task can process records."""

    member_id: str
    task: TaskName
    topic: str
    partition: int
    offset: int  # the last fetch offset
    end_offset: int


def restores(
    group: GroupLevel, connections: Iterable[ConnectionLevel], high_watermark: Callable[[str, int], int | None]
) -> list[StoreRestore]:
    """Return the ongoing state store restorations for a group's active tasks, as a sorted list.

    :param high_watermark: returns the high watermark of a topic partition, or None if it is unknown.
    """
    if group.streams is None:
        return []
    threads = {member.member_id: thread_of(member.client_id) for member in group.members}
    members = {threads.get(member.member_id): member for member in group.streams.members}
    furthest: dict[tuple[str, int], StoreRestore] = {}
    for connection in connections:
        if connection.changelog_reads and (member := members.get(thread_of(connection.client_id))):
            for topic, partition, offset, end_offset in connection.changelog_reads:
                task = _active_task(group.streams, member, topic, partition)
                # Skip finished restores, whose last fetch may still appear in telemetry. A restore must have finished if the changelog has
                # grown since that fetch, because a task writes to its changelog only after its state is restored.
                if task is not None and (high_watermark(topic, partition) or 0) <= end_offset:
                    restore = StoreRestore(member.member_id, task, topic, partition, offset, end_offset)
                    # Use the highest fetch offset across all connections. After a leader change, the connection to the former leader still
                    # reports an outdated offset.
                    furthest[topic, partition] = max(restore, furthest.get((topic, partition), restore))
    return sorted(latest for latest in furthest.values() if latest.offset < latest.end_offset)


def _active_task(facts: StreamsFacts, member: InstanceTasks, changelog: str, partition: int) -> TaskName | None:
    """Find the active task that owns a changelog partition.

    With the classic protocol, the subtopology may be unknown. In that case, any task with the same partition number matches.
    """
    parts = {part.subtopology_id for part in facts.subtopologies if changelog in part.changelogs}
    active, standby = (
        [task for task in tasks if task[1] == partition and (not parts or task[0] in parts)] for tasks in (member.active, member.standby)
    )
    return active[-1] if active and not standby else None
