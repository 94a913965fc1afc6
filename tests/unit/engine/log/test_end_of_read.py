"""Tests for computing the end offset of a read."""

import pytest

from kafkalab.engine.record.batch import iter_headers
from tests.unit.engine.log.compaction.test_cleaner import House, house

__all__ = ["house"]


@pytest.mark.parametrize("max_bytes", [1, 300, 100_000])
def test_a_read_ends_at_its_last_batch_in_old_new_and_compacted_segments(house: House, max_bytes: int) -> None:
    for number in range(30):
        house.put((f"key-{number % 7}", "a"), (f"key-{number % 11}", "b"))
        if number % 8 == 7:
            house.log.roll()
        if number == 17:
            house.clean()
    for offset in range(house.log.log_end_offset):
        chunk = house.log.read(offset, max_bytes)
        *_, (_, last) = iter_headers(chunk)
        assert house.log.end_of_read(offset, chunk) == last.next_offset
        assert house.log.end_of_read(offset, house.log.read_chunk(offset, max_bytes, region_from=0)) == last.next_offset
