"""Tests that a summary reports the records that the ledger counts as skipped."""

import pytest

from kafkalab.analysis.telemetry.applications import LedgerUpdate
from kafkalab.analysis.telemetry.ledger import GroupCounts, LedgerLevel


@pytest.mark.parametrize(("group", "added"), [("billing", 1), ("shipping", 0)])
def test_a_summary_has_a_line_for_the_skipped_records_of_its_own_group(working, group, added, snapshot):
    working.exit()
    working.run(1)
    before = working.summary.lines
    totals = {"orders": LedgerLevel(groups=(GroupCounts(group, skipped=12),))}
    working.cluster.applications.take_ledger(LedgerUpdate([], totals))
    working.run(1)
    new = [line for line in working.summary.lines if line not in before]
    assert len(new) == added
    assert new == snapshot
