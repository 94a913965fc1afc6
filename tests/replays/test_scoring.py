"""Tests that the scoreboard notices false statements."""

from types import SimpleNamespace

import pytest

from kafkalab.analysis.telemetry.evidence import OffsetRange
from kafkalab.analysis.telemetry.group_statuses import GroupStatus, WaitingRecord
from tests.conformance.status.run import Sample, Truth
from tests.replays.replay import PolledSample
from tests.replays.run_file import Fault, Subject
from tests.replays.scoring import local_statements, polled_statement

HANG = Fault("stuck", 100_000, partition=1, offset=7)


def blaming(partition, offset, *candidates):
    text = f"The record at offset {offset} is not valid JSON."
    return SimpleNamespace(
        exception=None,
        kind="no-progress",
        severity="warning",
        is_warning=True,
        is_resolved=False,
        partition=partition,
        offset=offset,
        candidates=candidates,
        is_about_record=True,
        text=text,
    )


@pytest.mark.parametrize(
    ("fault", "sample", "falsehood"),
    [
        (None, Sample(50, "ok", "", 0), ""),
        (None, Sample(50, "stuck", "", 0), "status stuck"),
        (None, Sample(50, "stuck", "", 0, is_certain=False), ""),
        (HANG, Sample(99, "stuck", "", 0), "status stuck"),
        (HANG, Sample(110, "ok", "", 0), ""),
        (HANG, Sample(130, "ok", "", 0), "status ok"),
        (HANG, Sample(130, "falling-behind", "", 0), "status falling-behind"),
        (HANG, Sample(130, "stuck", "", 0, (blaming(1, 7),)), ""),
        (HANG, Sample(130, "stuck", "", 0, (blaming(0, 7),)), "innocent record"),
        (HANG, Sample(130, "stuck", "", 0, (blaming(1, -1, OffsetRange("orders", 1, 5, 9)),)), ""),
        (HANG, Sample(130, "stuck", "", 0, (blaming(1, -1, OffsetRange("orders", 1, 8, 9)),)), "range without the culprit"),
        (Fault("waiting", 100_000), Sample(130, "waiting", "", 0, (blaming(1, 7),)), "innocent record"),
    ],
)
def test_a_local_statement(fault, sample, falsehood):
    sample = sample._replace(truth=Truth(uncommitted=1))
    (statement,) = local_statements(Subject("billing", "kafka-go", "hang", "billing", [], [], fault), [sample])
    assert statement.falsehood == falsehood


@pytest.mark.parametrize(
    ("fault", "status", "falsehood"),
    [
        (None, GroupStatus(status="stuck"), "status stuck"),
        (None, GroupStatus(status="stuck", doubt="It may be busy."), ""),
        (None, GroupStatus(), ""),
        (HANG, GroupStatus(), "status ok"),
        (HANG, GroupStatus(doubt="It may be busy."), ""),
        (HANG._replace(since_ms=120_000), GroupStatus(), ""),
        (HANG, GroupStatus(status="stopped"), ""),
        (HANG, GroupStatus(status="falling-behind"), "status falling-behind"),
        (HANG, GroupStatus(status="stuck", partition=1, record=WaitingRecord(3, odd_offset=7)), ""),
        (HANG, GroupStatus(status="stuck", partition=1, record=WaitingRecord(3, odd_offset=3)), ""),
        (HANG, GroupStatus(status="stuck", partition=1, record=WaitingRecord(7, odd_offset=7), is_only_suspect=True), ""),
        (HANG, GroupStatus(status="stuck", partition=1, record=WaitingRecord(3, odd_offset=3), is_only_suspect=True), "innocent record"),
    ],
)
def test_an_attached_statement(fault, status, falsehood):
    assert polled_statement(fault, PolledSample(130, status)).falsehood == falsehood


def test_an_attached_ok_is_not_false_while_a_hung_group_has_committed_every_record():
    assert polled_statement(HANG, PolledSample(130, GroupStatus()), all_committed_s=125).falsehood == ""
