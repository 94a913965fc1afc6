"""Counting the offsets that compaction has emptied."""

from __future__ import annotations

from pathlib import Path

import pytest

from kafkalab.engine.replica import record_counts
from kafkalab.engine.replica.levels import segments_level
from kafkalab.engine.replica.record_counts import RecordCounts
from tests.unit.engine.log.compaction.test_cleaner import House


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
