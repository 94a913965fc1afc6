"""Tests for the cleaner's eligibility check, and for on-demand compaction, which bypasses only the dirty ratio."""

from dataclasses import replace
from random import Random

import pytest

from kafkalab.engine.log.compaction.cleaner import CleaningRequest
from kafkalab.engine.log.compaction.offset_map import ENTRY_BYTES
from kafkalab.engine.record.control import ControlType
from kafkalab.engine.telemetry.outlines import CleanerFacts, CleanerLimit, CleanerState
from tests.unit.engine.log.compaction.test_cleaner import TP, House, house

__all__ = ["house"]


def facts(house: House) -> CleanerFacts:
    found = house.manager.cleaner.facts(house.log)
    assert found is not None
    return found


def clean_now(house: House) -> CleaningRequest | None:
    """Request compaction, returning None if it is rejected. The clock advances by less than the cleaner's backoff."""
    if not house.manager.cleaner.request(house.log):
        return None
    house.clock.advance(100)
    return house.manager.cleaner.requests[TP]


def offsets(house: House) -> list[int]:
    return [offset for offset, _, _ in house.pairs()]


def test_a_request_ignores_the_ratio_and_spares_the_active_segment(house: House) -> None:
    house.configure(min_cleanable_dirty_ratio=1.0)
    house.put(("a", "1"), ("a", "2"))
    assert (facts(house).limit, facts(house).cleanable_bytes, clean_now(house)) == (CleanerLimit.ACTIVE_SEGMENT, 0, None)
    house.clean()
    house.put(("a", "3"), ("a", "4"))
    assert (facts(house).state, facts(house).cleanable_bytes) == (CleanerState.WAITING, house.log.segments()[0].size_bytes)
    assert clean_now(house) == CleaningRequest(is_open=False, is_complete=True, records_dropped=1)
    assert offsets(house) == [1, 2, 3]


def test_compaction_is_reported_as_due_exactly_when_the_next_check_compacts(house: House) -> None:
    seen = set()
    for number in range(12):
        house.put((f"k{number}", "v"))
        house.log.roll()
        before, state = house.log.first_dirty_offset, facts(house).state
        house.clock.advance(1000)
        assert (house.log.first_dirty_offset != before) == (state is CleanerState.DUE)
        seen.add(state)
    assert seen == {CleanerState.DUE, CleanerState.WAITING}


def test_a_request_spares_uncommitted_records_and_open_transactions(house: House) -> None:
    house.put(("a", "1"), ("a", "2"))
    house.log.roll()
    house.put(("a", "3"), producer_id=7, producer_epoch=0, base_sequence=0, transactional=True)
    house.put(("a", "4"))
    house.log.roll()
    house.high_watermark = 1
    assert (facts(house).limit, clean_now(house)) == (CleanerLimit.HIGH_WATERMARK, None)
    house.high_watermark = 4
    assert (facts(house).limit, facts(house).first_uncleanable_offset) == (CleanerLimit.OPEN_TRANSACTION, 2)
    assert clean_now(house) and offsets(house) == [1, 2, 3]
    house.marker(ControlType.COMMIT, 7)
    house.high_watermark = 5
    assert clean_now(house) and offsets(house) == [3]


def test_a_request_spares_young_records(house: House) -> None:
    house.configure(min_compaction_lag_ms=5_000, min_cleanable_dirty_ratio=1.0)
    house.put(("a", "1"), ("a", "2"))
    house.log.roll()
    assert (facts(house).limit, facts(house).limit_ends_ms) == (CleanerLimit.MIN_LAG, house.clock.wall_ms() + 5_000)
    house.clock.advance(4_999)
    assert clean_now(house) is None
    house.clock.advance(1)
    assert clean_now(house) and offsets(house) == [1]


def test_a_request_removes_a_tombstone_only_after_its_horizon_and_needs_no_dirty_part(house: House) -> None:
    house.configure(delete_retention_ms=5_000)
    house.put(("a", "1"), ("b", "1"), ("a", None))
    house.log.roll()
    assert clean_now(house) and clean_now(house) and offsets(house) == [1, 2]
    house.clock.advance(5_000)
    assert offsets(house) == [1, 2]
    assert clean_now(house) and (offsets(house), house.log.first_dirty_offset) == ([1], 3)


def test_a_request_takes_as_many_passes_as_a_small_offset_map_needs(house: House) -> None:
    cleaner = house.manager.cleaner
    cleaner.config = replace(cleaner.config, dedupe_buffer_bytes=3 * ENTRY_BYTES, load_factor=1.0)
    house.configure(min_cleanable_dirty_ratio=1.0)
    for _ in range(2):
        house.put(*[(f"k{number}", "v") for number in range(8)])
    house.log.roll()
    assert clean_now(house) == CleaningRequest(is_open=False, is_complete=True, records_dropped=8)
    assert offsets(house) == list(range(8, 16))


def test_a_request_ends_when_the_log_cannot_be_compacted_any_more(house: House) -> None:
    house.put(("a", "1"), ("a", "2"))
    house.log.roll()
    cleaner = house.manager.cleaner
    assert cleaner.request(house.log)
    cleaner.config = replace(cleaner.config, enabled=False)
    house.clock.advance(100)
    assert (cleaner.requests[TP], facts(house).state) == (CleaningRequest(is_open=False), CleanerState.OFF)
    assert clean_now(house) is None and offsets(house) == [0, 1]
    house.configure(cleanup_policy=frozenset({"delete"}))
    assert cleaner.facts(house.log) is None


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.thorough) for seed in range(1, 60))])
def test_requests_at_random_moments_remove_nothing_that_is_guaranteed(house: House, seed: int) -> None:
    rng, lag_ms, horizon_ms = Random(seed), 300, 1_000
    house.configure(min_compaction_lag_ms=lag_ms, delete_retention_ms=horizon_ms, min_cleanable_dirty_ratio=1.0)
    written: dict[int, tuple[str, str | None, int]] = {}
    aborted: set[int] = set()
    ongoing: list[int] = []
    for step in range(80):
        end, key, value = house.log.log_end_offset, rng.choice("abcd"), rng.choice(["v", "v", None])
        match rng.choice(["plain", "plain", "transactional", "end", "roll"]):
            case "roll":
                house.log.roll()
            case "end" if ongoing:
                kind = rng.choice([ControlType.ABORT, ControlType.COMMIT])
                house.marker(kind, 7)
                aborted.update(ongoing if kind is ControlType.ABORT else ())
                ongoing = []
            case "transactional":
                house.put((key, value), producer_id=7, producer_epoch=0, base_sequence=step, transactional=True)
                ongoing.append(end)
                written[end] = key, value, house.clock.wall_ms()
            case _:
                house.put((key, value))
                written[end] = key, value, house.clock.wall_ms()
        house.high_watermark = max(0 if step == 0 else house.high_watermark or 0, house.log.log_end_offset - rng.randrange(4))
        now_ms, stable = house.clock.wall_ms(), house.log.last_stable_offset(house.high_watermark)
        if clean_now(house) is None:
            house.clock.advance(100)
        latest = {key: offset for offset, (key, _, _) in written.items() if offset < stable and offset not in aborted}
        guaranteed = {
            offset
            for offset, (key, value, at_ms) in written.items()
            if offset >= min(stable, house.log.active_base_offset)
            or now_ms - at_ms < lag_ms
            or (latest.get(key) == offset and (value is not None or now_ms - at_ms < horizon_ms))
        }
        kept = set(offsets(house))
        assert guaranteed <= kept
        # Removing a key's tombstone must not resurrect an older value.
        assert all(latest[key] in kept for offset, (key, _, _) in written.items() if offset in kept - aborted and offset < stable)
    assert len(kept) < len(written)
