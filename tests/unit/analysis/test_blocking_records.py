"""Tests when a record can still block its group."""

import pytest

from kafkalab.analysis.blocking_records import is_still_ahead


@pytest.mark.parametrize(
    ("log_start_offset", "committed_offset", "expected"),
    [(None, None, True), (0, 4, True), (5, 5, True), (6, 5, False), (5, 6, False), (6, None, False), (None, 6, False)],
)
def test_a_record_is_ahead_until_it_is_deleted_or_committed(log_start_offset, committed_offset, expected):
    assert is_still_ahead(5, log_start_offset=log_start_offset, committed_offset=committed_offset) is expected
