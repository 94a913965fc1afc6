"""Computes a group's new offsets for a reset, following ``kafka-consumer-groups --reset-offsets`` (KIP-122)."""

from collections.abc import Collection, Mapping
from typing import NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.client.groups import Committed, positions
from kafkalab.client.offsets import list_offsets, log_ranges, partitions_of
from kafkalab.common.texts import translatable
from kafkalab.engine.common.ids import TopicPartition


class Target(NamedTuple):
    """The target of an offset reset.

    ``kind`` is ``earliest``, ``latest``, ``time`` (ms since 1970), ``offset``, ``shift``, or ``each`` (per-partition values in
    ``offsets``).
    """

    kind: str
    number: int = 0
    offsets: Mapping[TopicPartition, int] = {}


class OffsetChange(NamedTuple):
    """The planned offset change for one partition."""

    partition: TopicPartition
    old: Committed | None
    wanted: int
    log: range

    @property
    def new(self) -> int:
        """The requested offset, clamped to the log's range."""
        return max(self.log.start, min(self.wanted, self.log.stop))

    @property
    def shift(self) -> int:
        """The new offset minus the old offset, or 0 if there is no old offset.

        A negative value means that records will be consumed again.
        """
        return 0 if self.old is None else self.new - self.old.offset


def plan_reset(
    client: KafkaClient, group: str, target: Target, topic: str | None = None, numbers: Collection[int] = ()
) -> list[OffsetChange]:
    """Plan an offset reset for some or all of a topic's partitions. By default, the reset covers every partition for which the group has an
    offset.
    """
    committed = positions(client, group)
    partitions: Collection[TopicPartition] = target.offsets or committed
    if topic is not None:
        partitions = [TopicPartition(topic, number) for number in numbers] or partitions_of(client, topic)
    if not partitions:
        raise ClientError(translatable("Group {group} has no committed offsets. Specify a topic.").format(group=group))
    return plan_changes(client, partitions, target, committed)


def plan_changes(
    client: KafkaClient, partitions: Collection[TopicPartition], target: Target, committed: Mapping[TopicPartition, Committed]
) -> list[OffsetChange]:
    """Compute the new offset of each given partition for an offset reset."""
    # Fetch the end offsets before looking up offsets by timestamp. Otherwise, a record written between the two requests could be skipped.
    logs = log_ranges(client, partitions)
    by_time = list_offsets(client, dict.fromkeys(partitions, max(0, target.number))) if target.kind == "time" else {}

    def wanted(partition: TopicPartition, log: range) -> int:
        if target.kind == "time":
            return by_time[partition].offset if by_time[partition].offset >= 0 else log.stop
        if target.kind == "shift":
            if partition not in committed:
                raise ClientError(translatable("{partition} has no committed offset to shift.").format(partition=partition))
            return committed[partition].offset + target.number
        if target.kind == "each":
            return target.offsets[partition]
        return {"earliest": log.start, "latest": log.stop, "offset": target.number}[target.kind]

    return [OffsetChange(partition, committed.get(partition), wanted(partition, log), log) for partition, log in logs.items()]
