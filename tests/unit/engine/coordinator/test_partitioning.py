"""Tests for mapping groups and transactional ids to partitions."""

import pytest

from kafkalab.engine.coordinator.partitioning import java_hash, partition_of
from tests.unit.engine.coordinator.lab import Lab

PARTITIONS = 4
"""The partition count of the lab's offsets topic."""


@pytest.mark.parametrize(
    ("text", "expected"),
    [("", 0), ("a", 97), ("group", 98_629_247), ("polygenelubricants", 2**31), ("é😀", 233 * 961 + 0xD83D * 31 + 0xDE00)],
)
def test_the_hash_matches_java(text: str, expected: int) -> None:
    assert java_hash(text) == expected & 0xFFFFFFFF


@pytest.mark.parametrize(
    ("group", "partition_of_50"),
    # These follow Kafka's Utils.abs, not toPositive. The two differ for negative hashes.
    [("group", 47), ("readers-0", 31), ("readers-3", 28), ("polygenelubricants", 0)],
)
def test_a_group_has_the_partition_that_kafka_computes(group: str, partition_of_50: int) -> None:
    assert partition_of(group, 50) == partition_of_50
    assert Lab().coordinator.partition_for(group) == partition_of(group, PARTITIONS)
