"""Describes what one round of polling has read."""

from collections.abc import Mapping
from typing import NamedTuple

from kafkalab.client.metadata import ClusterMetadata
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.keys import Level, LevelKey


class Round(NamedTuple):
    """The state of an external cluster after a round. The ``_read`` fields hold the times of this round's successful reads."""

    at_ms: float
    metadata: ClusterMetadata
    levels: Mapping[LevelKey, Level]
    """All gauges, including those that were read in earlier rounds. The next round changes this mapping."""
    groups_read: Mapping[str, float]
    """When each group's committed offsets were read."""
    members_read: Mapping[str, float]
    partitions_read: Mapping[TopicPartition, float]
    """When each partition's high watermark was read."""
