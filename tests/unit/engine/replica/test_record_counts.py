"""Tests for counting the offsets removed by compaction."""

from itertools import pairwise
from pathlib import Path
from random import Random

import pytest

from kafkalab.engine.replica import record_counts
from kafkalab.engine.replica.record_counts import CompactionGaps, RecordCounts
from tests.unit.engine.log.compaction.test_cleaner import House
from tests.unit.engine.replica.test_levels import segments_level


def write(house: House, records: int, keys: int) -> None:
    for number in range(0, records, 2):
        house.put((f"k{number % keys}", "v"), (f"k{(number + 1) % keys}", "v"))


def held(house: House, counts: RecordCounts) -> int:
    counts.begin_sample()
    level = segments_level(house.log, counts.empty_offsets(house.log))
    return -1 if level.empty_offsets < 0 else house.log.log_end_offset - house.log.log_start_offset - level.empty_offsets


def test_the_count_is_what_a_reader_finds_after_each_compaction_and_after_a_restart(tmp_path: Path) -> None:
    house, counts = House(tmp_path), RecordCounts()
    write(house, 300, 7)
    assert held(house, counts) == 300
    house.clean()
    write(house, 10, 7)
    assert held(house, counts) == len(house.pairs()) == 17
    write(house, 200, 11)
    house.clean()
    assert held(house, counts) == len(house.pairs()) == 11
    house.manager.close(1)
    house.open()
    assert held(house, RecordCounts()) == 11
    house.manager.close(1)


def test_a_large_log_is_counted_over_several_samples(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(record_counts, "BATCHES_PER_SAMPLE_MAX", 20)
    house, counts = House(tmp_path), RecordCounts()
    write(house, 300, 100)
    house.clean()
    assert [held(house, counts) for _ in range(4)] == [-1, -1, 100, 100]
    house.manager.close(1)


def remains(house: House) -> CompactionGaps:
    counts = RecordCounts()
    counts.empty_offsets(house.log)
    return counts.remains(house.log.topic_partition)


@pytest.mark.parametrize("holes_max", [256, 12])
def test_the_holes_are_the_offsets_without_a_record(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, holes_max: int) -> None:
    monkeypatch.setattr(record_counts, "HOLES_TOLD_MAX", holes_max)
    house, rng = House(tmp_path, segment_bytes=600), Random(1)
    for _ in range(60):
        house.put(*[(f"k{rng.randrange(60)}", "v") for _ in range(rng.randint(1, 5))], codec=rng.choice([0, 1]))
    house.clean()
    found = remains(house)
    assert 0 < len(found.holes) <= holes_max and (found.holes_from > 0) == (holes_max == 12)
    assert all(before[1] < after[0] for before, after in pairwise(found.holes))
    empty = set(range(found.holes_from, house.log.log_end_offset)) - {offset for offset, _, _ in house.pairs()}
    assert [offset for first, end in found.holes for offset in range(first, end)] == sorted(empty)
    house.manager.close(1)


def test_the_delete_horizon_is_reported_while_a_tombstone_is_left(tmp_path: Path) -> None:
    house = House(tmp_path, delete_retention_ms=5_000)
    house.put(("a", None), ("b", "1"))
    house.clean()
    assert remains(house).delete_horizon_ms == house.clock.wall_ms() + 5_000
    house.clock.advance(5_000)
    write(house, 20, 20)
    house.clean()
    assert remains(house) == CompactionGaps(holes=((0, 1),))
    house.manager.close(1)
