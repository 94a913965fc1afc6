"""Tests for reading the records in an offset range, and for finding the newer record that supersedes a given record."""

import pytest

from kafkalab.analysis import log_cells as cells
from kafkalab.analysis.log_cells import CELLS_MAX, KEY_BYTES_MAX, VALUE_BYTES_MAX, Cells, read_cells
from kafkalab.engine.log.pieces import read_piece
from kafkalab.engine.record.compression import Codec
from kafkalab.engine.record.control import ControlType
from tests.unit.engine.log.compaction.test_cleaner import House, house

__all__ = ["house"]


def read(house: House, first: int = 0, end: int = 10**9) -> Cells:
    high_watermark = min(house.high_watermark or 0, house.log.log_end_offset)
    return read_cells(lambda offset: read_piece(house.log, high_watermark, offset, 150), first, end)


def replaced(found: Cells) -> dict[int, int]:
    return {cell.offset: cell.replaced_by for cell in found.cells if cell.replaced_by >= 0}


@pytest.mark.parametrize("codec", [Codec.NONE, Codec.GZIP])
def test_the_replaced_records_are_those_that_compaction_removes(house: House, codec: Codec) -> None:
    house.put(("a", "1"), ("b", "1"), ("a", "2"), codec=codec)
    house.log.roll()
    house.put(("c", "1"), codec=codec)
    house.put(("b", None), ("a", "3"), codec=codec)
    assert replaced(read(house)) == {0: 2, 1: 4, 2: 5}
    assert replaced(read(house, 1, 2)) == {1: 4}
    house.clean()
    after = read(house)
    assert [(cell.offset, cell.is_tombstone) for cell in after.cells] == [(3, False), (4, True), (5, False)]
    assert (after.first_offset, after.end_offset, after.is_search_cut, replaced(after)) == (0, 6, False, {})
    assert read(house, 0, 3) == Cells((), 0, 3)


def test_only_committed_records_replace(house: House) -> None:
    house.put(("a", "1"))
    for producer_id, marker in ((7, ControlType.ABORT), (8, None), (9, ControlType.COMMIT)):
        house.put(("a", "2"), producer_id=producer_id, producer_epoch=0, base_sequence=5, transactional=True)
        if marker is not None:
            house.marker(marker, producer_id)
    house.put(("a", "3"))
    house.high_watermark = 6
    found = read(house)
    assert [cell.transaction_status for cell in found.cells] == ["plain", "aborted", "abort", "open", "committed", "commit", "plain"]
    assert replaced(found) == {0: 4, 3: 4}
    assert [(cell.producer_id, cell.sequence, cell.leader_epoch) for cell in found.cells[:2]] == [(-1, -1, 3), (7, 5, 3)]


def test_nothing_is_replaced_without_compaction(house: House) -> None:
    house.configure(cleanup_policy=frozenset({"delete"}))
    house.put(("a", "1"), ("a", "2"))
    assert replaced(read(house)) == {}


def test_the_range_is_clipped_to_the_log_and_to_the_limits(house: House, monkeypatch: pytest.MonkeyPatch) -> None:
    assert read(house) == Cells((), 0, 0)
    house.put(("k" * 100, "v" * 1000), ("k" * 99, ""))
    house.put(*[(str(number), "v") for number in range(300)])
    long, empty = read(house).cells[:2]
    assert (long.key, long.key_bytes, long.value, long.value_bytes) == (b"k" * KEY_BYTES_MAX, 100, b"v" * VALUE_BYTES_MAX, 1000)
    assert (long.replaced_by, empty.value, empty.is_tombstone) == (-1, b"", False)
    assert read(house, 400).cells == read(house, 9, 3).cells == ()
    house.log.increment_log_start_offset(1)
    assert [cell.offset for cell in read(house, -5).cells] == list(range(1, 1 + CELLS_MAX))
    monkeypatch.setattr(cells, "READ_BYTES_MAX", 500)
    assert (read(house).end_offset, len(read(house).cells)) == (2, 1)


def test_a_search_that_is_cut_says_so(house: House, monkeypatch: pytest.MonkeyPatch) -> None:
    for key in "abcdefga":
        house.put((key, "v"))
    assert (replaced(read(house, 0, 1)), read(house, 0, 1).is_search_cut) == ({0: 7}, False)
    monkeypatch.setattr(cells, "SEARCHED_RECORDS_MAX", 10)
    assert (replaced(read(house, 0, 1)), read(house, 0, 1).is_search_cut) == ({}, True)
