"""The coordinator's representation of an OffsetCommit request, after unknown partitions have been filtered out."""

import uuid
from collections.abc import Sequence
from dataclasses import dataclass

from kafkalab.engine.common.ids import TopicPartition


@dataclass(frozen=True, slots=True, kw_only=True)
class PartitionOffset:
    """The offset to commit for one partition."""

    topic_partition: TopicPartition
    topic_id: uuid.UUID | None
    offset: int
    leader_epoch: int
    metadata: str | None
    commit_timestamp: int = -1
    """The commit time from the request (version 1 only), or -1 to use the current time."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OffsetCommit:
    """A TxnOffsetCommit request, or an OffsetCommit request whose unknown partitions have been filtered out."""

    group_id: str
    member_id: str
    group_instance_id: str | None
    generation: int
    """The generation id, or the member epoch if the member uses the consumer protocol."""
    retention_ms: int
    """The retention time from the request (versions up to 4), or -1 to use the broker's retention."""
    partitions: Sequence[PartitionOffset]
    version: int
    producer: tuple[int, int] | None = None
    """The producer id and epoch. Set only for TxnOffsetCommit requests."""
    client_id: str = ""

    @property
    def is_transactional(self) -> bool:
        return self.producer is not None
