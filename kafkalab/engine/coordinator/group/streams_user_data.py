"""Extracts a Streams application's processes, tasks and input topics from classic protocol metadata.

The Streams assignor stores this information in the user data of subscriptions and assignments. It is used only for display, so data in
other formats is ignored. The layouts follow Kafka's ``SubscriptionInfoData`` and ``AssignmentInfo``, versions 3 to 11.
"""

import struct
import uuid
from collections.abc import Iterable
from io import BytesIO
from typing import Any, Final

from kafkalab.engine.coordinator.group.embedded import assigned_partitions, user_data_of
from kafkalab.engine.telemetry.frameworks import is_repartition_topic
from kafkalab.engine.telemetry.streams import InstanceTasks, StreamsFacts, SubtopologyFacts, TaskName

STREAMS_ASSIGNOR: Final = "stream"
VERSION_MIN: Final = 3
"""The oldest supported user data version (Kafka 2.0). From this version on, the user data of subscriptions and assignments starts with two
fields: the version in use and the latest supported version.
"""
NAMED_TOPOLOGIES_FROM: Final = 10
SUBTOPOLOGIES_MAX, TASKS_MAX = 500, 10_000
"""Limits on the topology size. Without them, a client could freeze the UI by sending a few bytes that describe a huge topology."""


def classic_facts(group_id: str, members: Iterable[tuple[str, bytes, bytes]]) -> StreamsFacts:
    """Describe a Streams application that uses the classic protocol. The topology is omitted if it is too large.

    :param members: the id, subscription and assignment of each member.
    """
    threads = []
    sources: dict[str, set[str]] = {}
    counts: dict[str, int] = {}
    for member_id, subscription, assignment in members:
        partitions = assigned_partitions(assignment)
        active, standby = _tasks(user_data_of(assignment, is_assignment=True))
        # The active tasks and the assigned partitions are parallel lists.
        for (name, number), (topic, _) in zip(active, partitions, strict=False):
            sources.setdefault(name, set()).add(topic)
            counts[name] = max(counts.get(name, 0), number + 1)
        process_id = _process_id(user_data_of(subscription, is_assignment=False)) or member_id
        threads.append(InstanceTasks(member_id, process_id, active=tuple(sorted(set(active))), standby=tuple(sorted(standby))))
    parts = []
    for name, topics in sorted(sources.items()) if len(counts) <= SUBTOPOLOGIES_MAX and sum(counts.values()) <= TASKS_MAX else ():
        internal = {topic for topic in topics if is_repartition_topic(topic, group_id)}
        parts.append(SubtopologyFacts(name, tuple(sorted(topics - internal)), tuple(sorted(internal)), tasks=counts[name]))
    return StreamsFacts(subtopologies=tuple(parts), members=tuple(threads))


def _process_id(data: bytes) -> str:
    return str(uuid.UUID(bytes=data[8:24])) if len(data) >= 24 and int.from_bytes(data[:4]) >= VERSION_MIN else ""


def _tasks(data: bytes) -> tuple[list[TaskName], list[TaskName]]:
    """Decode the active and standby tasks from an assignment's user data."""
    stream = BytesIO(data)

    def read(layout: str) -> Any:
        return struct.unpack(layout, stream.read(struct.calcsize(layout)))

    def listed() -> range:
        (count,) = read(">I")
        if count > TASKS_MAX:
            raise struct.error("too many")
        return range(count)

    def task() -> TaskName:
        subtopology, partition = read(">II")
        if version >= NAMED_TOPOLOGIES_FROM:
            stream.read(2 * len(listed()))
        return str(subtopology), partition

    try:
        version, _ = read(">ii")
        if version < VERSION_MIN:
            return [], []
        active, standby = [task() for _ in listed()], []
        for _ in listed():
            standby.append(task())
            for _ in listed():
                stream.read(read(">H")[0] + 4)  # skip the topic name and partition number
    except struct.error:
        return [], []
    return active, standby
