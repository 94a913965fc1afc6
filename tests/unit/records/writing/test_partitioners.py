"""Tests for the partitioners of records without a key."""

from kafkalab.records.writing.partitioners import STICKY_BYTES, Sticky


def test_sticky_chooses_again_only_after_a_batch_of_bytes() -> None:
    sticky = Sticky()
    runs = [{sticky.choose(range(1_000), STICKY_BYTES // 4) for _ in range(4)} for _ in range(10)]
    assert [len(run) for run in runs] == [1] * 10 and len(set().union(*runs)) > 1


def test_sticky_leaves_a_partition_that_has_no_leader() -> None:
    sticky = Sticky()
    assert [sticky.choose(available, 1) for available in ([0], [1], [0, 1, 2])] == [0, 1, 1]
