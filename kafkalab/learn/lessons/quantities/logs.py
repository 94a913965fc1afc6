"""Provides lessons with information about a partition's replicas and the leader's log files."""

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.levels import ReplicaKey, SegmentsKey
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities.table import Value, quantity
from kafkalab.learn.lessons.quantities.topics import partition_of


@quantity("replica-count", "PARTITION")
def replica_count(facts: Facts, partition: TopicPartition) -> Value:
    """The number of replicas of a partition."""
    return None if (found := partition_of(facts, partition)) is None else len(found.replicas)


@quantity("last-stable", "PARTITION")
def last_stable(facts: Facts, partition: TopicPartition) -> Value:
    """The last stable offset, up to which ``read_committed`` consumers can read."""
    found = partition_of(facts, partition)
    level = None if found is None else facts.view.get(ReplicaKey(found.leader, *partition))
    return level.last_stable_offset if level is not None else None


@quantity("segment-of", "PARTITION NUMBER")
def segment_of(facts: Facts, partition: TopicPartition, offset: int) -> Value:
    """The base offset of the segment that contains the given offset in the leader's log."""
    found = partition_of(facts, partition)
    level = None if found is None else facts.view.get(SegmentsKey(found.leader, *partition))
    segments = level.segments if level is not None else ()
    return next((segment.base_offset for segment in segments if segment.base_offset <= offset < segment.end_offset), None)
