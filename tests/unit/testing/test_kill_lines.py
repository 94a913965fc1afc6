"""Tests what a terminal's summary says about a consumer that a signal has ended."""

import pytest

from kafkalab.analysis.telemetry.applications import ApplicationSummary, InstanceSummary, PartitionReads, TopicReads
from kafkalab.testing.report import application_lines


@pytest.mark.parametrize(
    ("status", "has_abandoned_group", "committed", "is_told"),
    [(137, False, 47, True), (139, True, 47, True), (143, False, 47, False), (0, True, 47, False), (137, True, 40, False)],
)
def test_the_committed_records_are_named_after_a_kill(status, has_abandoned_group, committed, is_told):
    summary = ApplicationSummary(
        name="mailer.py",
        status="exited",
        ended_ms=5.0,
        has_abandoned_group=has_abandoned_group,
        instances=(InstanceSummary("77", ended_ms=5.0, exit_status=status),),
        reads=(TopicReads("mails", "mailer", partitions=(PartitionReads(2, first_offset=40, position=60, committed=committed),)),),
    )
    text = "\n".join(application_lines([summary], []))
    assert ("offset 47 of mails-2" in text and "40-46" in text) == is_told
    assert ("restart" in text) == is_told
