"""A topology against the cluster's topics: how many tasks it has, and which internal topics it needs."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from enum import IntEnum
from typing import NamedTuple

from kafkalab.engine.protocol.offsets_topic import InternalTopic, StreamsGroupTopologyValue, Subtopology


class StreamsStatusCode(IntEnum):
    """What a heartbeat's response can say about the group besides an error."""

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
    """The outcome of :func:`configure`. With missing or incorrectly partitioned source topics, only ``problem`` is filled."""

    subtopologies: Mapping[str, Subtopology]
    """By id, in the order of the ids. Each internal topic has its number of partitions."""
    task_counts: Mapping[str, int]
    """By subtopology id."""
    missing_topics: tuple[InternalTopic, ...]
    """The internal topics to create. A replication factor of 0 stands for the broker's default."""
    problem: StreamsStatus | None
    """Why no tasks can be assigned yet."""


def validate(topology: StreamsGroupTopologyValue) -> None:
    """Check a joining member's topology by itself, and its size.

    :raises ApiError: STREAMS_INVALID_TOPOLOGY or INVALID_REQUEST.
    """
    raise NotImplementedError


def configure(topology: StreamsGroupTopologyValue, partition_count: Callable[[str], int | None]) -> ConfiguredTopology:
    """Derive tasks and internal topics.

    :param partition_count: of a topic by its name; None if it does not exist.
    :raises ApiError: STREAMS_INVALID_TOPOLOGY.
    """
    raise NotImplementedError
