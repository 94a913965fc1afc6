"""Tests for finding the offsets in a fetch that yield no record for the consumer."""

import pytest

from kafkalab.engine.record.compression import Codec
from kafkalab.engine.record.control import ControlType
from kafkalab.engine.replica import fetched_holes
from kafkalab.engine.replica.fetched_holes import HoleFinder
from tests.unit.engine.log.compaction.test_cleaner import House, house

__all__ = ["house"]


def offsets(holes: list[tuple[int, int]] | None) -> list[int]:
    assert holes is not None
    return [offset for hole in holes for offset in range(*hole)]


@pytest.mark.parametrize("max_bytes", [1, 100_000])
def test_holes_are_the_offsets_removed_by_compaction(house: House, max_bytes: int) -> None:
    for number in range(12):
        house.put((f"key-{number % 3}", "a"), (f"key-{number % 7}", "b"), (f"key-{number % 5}", "c"), codec=number % 2 * Codec.GZIP)
    house.clean()
    log, kept = house.log, {offset for offset, _, _ in house.pairs()}
    assert len(kept) == 7
    for start in range(log.log_end_offset):
        end = log.end_of_read(start, log.read(start, max_bytes))
        assert offsets(HoleFinder().find(log, start, end, ())) == [offset for offset in range(start, end) if offset not in kept]


def test_holes_include_markers_and_aborted_records(house: House) -> None:
    for sequence, kind in enumerate((ControlType.COMMIT, ControlType.ABORT, ControlType.COMMIT)):
        house.put(("key", "transactional"), producer_id=7, producer_epoch=0, base_sequence=sequence, transactional=True)
        house.put(("key", "plain"))
        house.marker(kind, 7)
    assert offsets(HoleFinder().find(house.log, 0, 9, [{"producer_id": 7, "first_offset": 3}])) == [2, 3, 5, 8]


def test_the_hole_finder_stops_at_its_step_limit(house: House, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(fetched_holes, "STEPS_MAX", 5)
    for _ in range(3):
        house.put(("key", "value"))
    finder = HoleFinder()
    assert [finder.find(house.log, 0, 3, ()) for _ in range(3)] == [[], None, None]
