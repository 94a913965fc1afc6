"""Tests that the cleaner yields the event loop to client requests, catches up when its time slices are delayed, and respects its rate
limit.
"""

import pytest

from kafkalab.engine.log.compaction.cleaner_pace import BUSY_SHARE, SLICE_BYTES_MAX, SLICE_MS, SLICE_MS_MAX, CleanerPace

NO_LIMIT = 1e308


def test_while_clients_are_served_the_cleaner_takes_its_share() -> None:
    pace = CleanerPace()
    pace.begin(1_000.0)
    assert pace.next_slice_ms(1_000.0) == SLICE_MS
    pause_ms = pace.next_pause_ms(1_001.0, worked_ms=1.0, moved_bytes=100, bytes_per_second=NO_LIMIT, is_busy=True)
    assert 1.0 / (1.0 + pause_ms) == pytest.approx(BUSY_SHARE)
    assert pace.next_pause_ms(1_010.0, worked_ms=1.0, moved_bytes=100, bytes_per_second=NO_LIMIT, is_busy=False) == pytest.approx(0.0)


def test_a_late_slice_is_longer_up_to_a_bound() -> None:
    pace = CleanerPace()
    pace.begin(0.0)
    pause_ms = pace.next_pause_ms(1.0, worked_ms=1.0, moved_bytes=0, bytes_per_second=NO_LIMIT, is_busy=True)
    assert pace.next_slice_ms(1.0 + pause_ms) == SLICE_MS
    assert SLICE_MS < pace.next_slice_ms(1.0 + pause_ms + 1.0) < SLICE_MS_MAX
    assert pace.next_slice_ms(1_000.0) == SLICE_MS_MAX


def test_a_low_rate_limit_makes_slices_small_and_pauses_long() -> None:
    pace = CleanerPace()
    pace.begin(0.0)
    assert pace.slice_bytes(NO_LIMIT) == SLICE_BYTES_MAX and pace.slice_bytes(1_000.0) == 100.0
    assert pace.next_pause_ms(1.0, worked_ms=1.0, moved_bytes=100, bytes_per_second=1_000.0, is_busy=False) == pytest.approx(100.0)
