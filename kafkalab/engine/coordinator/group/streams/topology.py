"""Uses the cluster's topic metadata to determine how many tasks a topology has and which internal topics it needs."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from enum import IntEnum
from typing import Final, NamedTuple

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.common.ids import INTERNAL_TOPICS
from kafkalab.engine.common.topic_names import invalid_topic_name
from kafkalab.engine.protocol.offsets_topic import InternalTopic, StreamsGroupTopologyValue, Subtopology

# Kafka does not limit the size of a topology. KafkaLab sets a limit, because a huge topology would stall the single event loop that serves
# all of a node's clients.
SUBTOPOLOGIES_MAX: Final = 500
ENTRIES_MAX: Final = 20_000
"""The maximum total number of topics, topic configs and co-partition group entries in a topology."""
TASKS_MAX: Final = 10_000
SUBTOPOLOGY_ID_LENGTH_MAX: Final = 249
_TOPICS_REPORTED_MAX: Final = 3


class StreamsStatusCode(IntEnum):
    """The group status codes that a heartbeat response can carry in addition to an error code."""

    STALE_TOPOLOGY = 0
    MISSING_SOURCE_TOPICS = 1
    INCORRECTLY_PARTITIONED_TOPICS = 2
    MISSING_INTERNAL_TOPICS = 3
    SHUTDOWN_APPLICATION = 4
    ASSIGNMENT_DELAYED = 5
    MISSING_CLIENT_TAGS = 6


class StreamsStatus(NamedTuple):
    code: StreamsStatusCode
    detail: str


class ConfiguredTopology(NamedTuple):
    """The result of :func:`configure`. If source topics are missing or incorrectly partitioned, only ``problem`` is set."""

    subtopologies: Mapping[str, Subtopology]
    """The subtopologies, keyed and sorted by id. The partition counts for their internal topics have been filled in."""
    task_counts: Mapping[str, int]
    """The task counts, keyed by subtopology id."""
    missing_topics: tuple[InternalTopic, ...]
    """The internal topics to create. A replication factor of 0 means the broker default."""
    problem: StreamsStatus | None
    """The reason why tasks cannot be assigned yet, or None if the topology is ready."""


class _PartitionCountMismatch(Exception):
    """Raised when the partition counts of existing topics do not match the topology."""


def sources_of(part: Subtopology) -> tuple[str, ...]:
    """The topics that a subtopology's tasks read."""
    return (*part.source_topics, *(topic.name for topic in part.repartition_source_topics))


def copartitioned(part: Subtopology) -> list[tuple[str, ...]]:
    """Return the sets of co-partitioned topics. The topics in each set are joined with each other, so they must have the same partition
    count.
    """
    repartitioned = [topic.name for topic in part.repartition_source_topics]
    return [
        (*_names_at(part.source_topics, group.source_topics), *_names_at(repartitioned, group.repartition_source_topics))
        for group in part.copartition_groups
    ]


def _names_at(names: Sequence[str], indexes: Sequence[int]) -> list[str]:
    return [names[index] for index in indexes if 0 <= index < len(names)]


def _invalid(message: str) -> ApiError:
    return ApiError(Errors.STREAMS_INVALID_TOPOLOGY, message)


def validate(topology: StreamsGroupTopologyValue) -> None:
    """Validate the structure of a joining member's topology. The topology is not compared with the cluster's topics.

    :raises ApiError: STREAMS_INVALID_TOPOLOGY, or INVALID_REQUEST if source topics are given as a regular expression.
    """
    parts = topology.subtopologies
    internal = [topic for part in parts for topic in (*part.repartition_source_topics, *part.state_changelog_topics)]
    names = [name for part in parts for name in (*part.source_topics, *part.repartition_sink_topics)] + [topic.name for topic in internal]
    indexes = sum(
        1 + len(group.source_topics) + len(group.repartition_source_topics) for part in parts for group in part.copartition_groups
    )
    if len(parts) > SUBTOPOLOGIES_MAX or len(names) + indexes + sum(len(topic.topic_configs) for topic in internal) > ENTRIES_MAX:
        raise _invalid(f"The topology is too large: the limit is {SUBTOPOLOGIES_MAX} subtopologies and {ENTRIES_MAX} topics and configs.")
    if prohibited := [name for name in dict.fromkeys(names) if name in INTERNAL_TOPICS]:
        raise _invalid(f"Use of Kafka internal topics {','.join(prohibited)} in a Kafka Streams topology is prohibited.")
    if wrong := [name for name in dict.fromkeys(names) if invalid_topic_name(name)]:
        raise _invalid(f"Topic names {','.join(wrong):.1000} are not valid topic names.")
    if topology.epoch < 0:
        raise _invalid("Topology epoch must be non-negative.")
    ids = {part.subtopology_id for part in parts}
    if len(ids) < len(parts) or any(len(subtopology_id) > SUBTOPOLOGY_ID_LENGTH_MAX for subtopology_id in ids):
        raise _invalid(f"Each subtopology must have a unique id of at most {SUBTOPOLOGY_ID_LENGTH_MAX} characters.")
    for part in parts:
        _validate_subtopology(part)


def _validate_subtopology(part: Subtopology) -> None:
    if part.source_topic_regex:
        raise ApiError(Errors.INVALID_REQUEST, "Regular expressions for source topics are not supported yet.")
    for topic in part.state_changelog_topics:
        if topic.partitions:
            raise _invalid(f"Changelog topic {topic.name} must have an undefined partition count, but it is set to {topic.partitions}.")
    if any(topic.partitions < 0 for topic in part.repartition_source_topics):
        raise _invalid("Number of partitions must be at least 1.")
    if not sources_of(part):
        raise _invalid(f"No source topics found for subtopology {part.subtopology_id}")
    for group, names in zip(part.copartition_groups, copartitioned(part), strict=True):
        if len(names) < len(group.source_topics) + len(group.repartition_source_topics):
            raise _invalid(f"A copartition group of subtopology {part.subtopology_id} refers to a topic that is not in the subtopology.")


def configure(topology: StreamsGroupTopologyValue, partition_count: Callable[[str], int | None]) -> ConfiguredTopology:
    """Derive a topology's tasks and internal topics. Partition counts must be computed exactly as in Kafka, or an Apache Kafka coordinator
    would reject the internal topics.

    :param partition_count: returns the partition count for a topic name, or None if the topic does not exist.
    :raises ApiError: STREAMS_INVALID_TOPOLOGY.
    """
    parts = sorted(topology.subtopologies, key=lambda part: part.subtopology_id)
    if absent := {name for part in parts for name in part.source_topics if partition_count(name) is None}:
        status = StreamsStatus(StreamsStatusCode.MISSING_SOURCE_TOPICS, f"Source topics {_summary(absent)} are missing.")
        return ConfiguredTopology({}, {}, (), status)
    try:
        return _configure(parts, partition_count)
    except _PartitionCountMismatch as wrong:
        return ConfiguredTopology({}, {}, (), StreamsStatus(StreamsStatusCode.INCORRECTLY_PARTITIONED_TOPICS, str(wrong)))


def _configure(parts: Sequence[Subtopology], existing: Callable[[str], int | None]) -> ConfiguredTopology:
    fixed = {topic.name: topic.partitions for part in parts for topic in part.repartition_source_topics if topic.partitions}
    decided = _repartition_counts(parts, fixed, existing)

    def count(name: str) -> int:
        return existing(name) or decided[name]

    repartitioned = {topic.name for part in parts for topic in part.repartition_source_topics}
    fixed_counts = {count(name) for name in fixed}
    for part in parts:
        for names in filter(None, copartitioned(part)):
            own = {name: count(name) for name in names if name in repartitioned}
            common = _common_count({name: count(name) for name in names if name not in own}, own, fixed_counts)
            for name, partitions in own.items():
                if name in fixed and partitions != common:
                    raise _PartitionCountMismatch(
                        f"Number of partitions [{partitions}] of repartition topic [{name}] "
                        f"doesn't match number of partitions [{common}] of the source topic."
                    )
                decided[name] = common
    tasks = {part.subtopology_id: max(map(count, sources_of(part))) for part in parts}
    if sum(tasks.values()) > TASKS_MAX:
        raise _invalid(f"The topology is too large: it has {sum(tasks.values())} tasks, but the limit is {TASKS_MAX}.")
    decided |= {topic.name: tasks[part.subtopology_id] for part in parts for topic in part.state_changelog_topics}

    def sized(topics: Sequence[InternalTopic]) -> tuple[InternalTopic, ...]:
        return tuple(replace(topic, partitions=topic.partitions or decided[topic.name]) for topic in topics)

    configured = {
        part.subtopology_id: replace(
            part, repartition_source_topics=sized(part.repartition_source_topics), state_changelog_topics=sized(part.state_changelog_topics)
        )
        for part in parts
    }
    missing = {}
    for topic in (topic for part in configured.values() for topic in (*part.repartition_source_topics, *part.state_changelog_topics)):
        found = existing(topic.name)
        if found is None:
            missing[topic.name] = topic
        elif found != topic.partitions:
            raise _PartitionCountMismatch(
                f"Existing topic {topic.name} has different number of partitions: expected {topic.partitions}, found {found}"
            )
    status = StreamsStatus(StreamsStatusCode.MISSING_INTERNAL_TOPICS, f"Internal topics are missing: {_summary(missing)}")
    return ConfiguredTopology(configured, tasks, tuple(missing.values()), status if missing else None)


def _repartition_counts(parts: Sequence[Subtopology], fixed: Mapping[str, int], existing: Callable[[str], int | None]) -> dict[str, int]:
    """Compute the partition count of each repartition topic.

    The topology may specify the partition count explicitly. Otherwise, a repartition topic gets as many partitions as the largest input
    topic of the subtopology that writes to it.
    """
    counts = dict(fixed)
    waiting = [part for part in parts if part.repartition_sink_topics]
    while waiting:
        left = []
        for part in waiting:
            inputs = [*map(existing, part.source_topics), *(counts.get(topic.name) for topic in part.repartition_source_topics)]
            if largest := max(filter(None, inputs), default=0):
                counts |= {name: largest for name in part.repartition_sink_topics if name not in counts}
            elif not all(name in counts for name in part.repartition_sink_topics):
                left.append(part)
        if len(left) == len(waiting):
            raise _invalid(
                "Failed to compute number of partitions for all repartition topics. "
                "There may be loops in the topology that cannot be resolved."
            )
        waiting = left
    if any(topic.name not in counts for part in parts for topic in part.repartition_source_topics):
        raise _invalid(
            "Failed to compute number of partitions for all repartition topics, "
            "because a repartition source topic is never used as a sink topic."
        )
    return counts


def _common_count(sources: Mapping[str, int], repartitioned: Mapping[str, int], fixed: set[int]) -> int:
    """Return the partition count that all topics in a co-partition group must have.

    The count normally comes from the group's source topics. If there are none, a partition count specified anywhere in the topology is
    used, as in Kafka.
    """
    candidates = set(sources.values()) or fixed or {max(repartitioned.values())}
    if len(candidates) > 1:
        listed = ", ".join(f"{name}={count}" for name, count in sorted((sources or repartitioned).items()))
        raise _PartitionCountMismatch(f"Following topics do not have the same number of partitions: [{{{listed}}}]")
    return min(candidates)


def _summary(names: Collection[str]) -> str:
    more = len(names) - _TOPICS_REPORTED_MAX
    return ", ".join(sorted(names)[:_TOPICS_REPORTED_MAX]) + (f" and {more} additional topics" if more > 0 else "")
