"""The coordinator's view of a Streams application, reported as part of the group's state."""

from typing import Literal, NamedTuple

TaskName = tuple[str, int]
"""A task's subtopology id and partition number. Kafka Streams joins them with an underscore, as in ``0_3``."""


class SubtopologyFacts(NamedTuple):
    """The source and internal topics of a subtopology (KIP-1071). Output topics appear only in the topology description."""

    subtopology_id: str
    source_topics: tuple[str, ...] = ()
    repartition_sources: tuple[str, ...] = ()
    repartition_sinks: tuple[str, ...] = ()
    changelogs: tuple[str, ...] = ()
    copartitioned: tuple[tuple[str, ...], ...] = ()  # groups of topics that must have the same partition count
    tasks: int = 0  # the number of tasks; 0 while source topics are missing or incorrectly partitioned


class ProcessorFacts(NamedTuple):
    """A topology node, as listed by ``Topology.describe()`` (KIP-1331)."""

    name: str
    role: Literal["source", "processor", "sink"]
    subtopology_id: str | None  # None for the source and processor nodes of a global store
    topics: tuple[str, ...] = ()  # source or sink topics; empty if a sink chooses the topic per record
    stores: tuple[str, ...] = ()
    successors: tuple[str, ...] = ()


class InstanceTasks(NamedTuple):
    """The tasks owned by one streams group member (a stream thread), including tasks that are pending revocation."""

    member_id: str
    process_id: str  # the same for all threads of an instance
    endpoint: str = ""  # host:port of ``application.server``
    active: tuple[TaskName, ...] = ()
    standby: tuple[TaskName, ...] = ()
    warmup: tuple[TaskName, ...] = ()
    offsets: tuple[tuple[TaskName, int], ...] = ()  # for each task, the sum of its changelog offsets, as last reported by the member
    end_offsets: tuple[tuple[TaskName, int], ...] = ()


class StreamsFacts(NamedTuple):
    topology_epoch: int = 0
    subtopologies: tuple[SubtopologyFacts, ...] = ()
    processors: tuple[ProcessorFacts, ...] = ()  # empty until a member sends the topology description (requires a 4.4+ client)
    members: tuple[InstanceTasks, ...] = ()
    statuses: tuple[tuple[str, str], ...] = ()  # such as ("MISSING_SOURCE_TOPICS", "Source topics words are missing.")
