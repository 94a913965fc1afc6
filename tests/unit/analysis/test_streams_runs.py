"""Tests that what an earlier run of a Streams application left behind is not shown as current."""

from dataclasses import replace

import pytest

from kafkalab.analysis.streams_runs import current_changelogs, current_drops
from kafkalab.analysis.telemetry.applications import ApplicationSummary, InstanceSummary, ProducerSummary
from kafkalab.analysis.telemetry.drops import DroppedRecord, Drops
from kafkalab.engine.telemetry.client_reports import StreamsReport, SubtopologyItem

CHANGELOGS = ["app-old-changelog", "app-idle-changelog", "app-custom-changelog"]
EARLIER = InstanceSummary("1", 0, 90, producers=(ProducerSummary("p", ("app-old-changelog",)),))
CURRENT = InstanceSummary("2", 100, producers=(ProducerSummary("p", ("app-custom-changelog",)),))
RESTARTED = ApplicationSummary(name="app", instances=(EARLIER, CURRENT))


@pytest.mark.parametrize(("logged_ms", "totals"), [((50, 60), []), ((50, 150), [1]), ((140, 150), [2])])
def test_only_the_drops_since_the_restart_count(logged_ms, totals):
    records = tuple(DroppedRecord("in", 0, offset, logged_ms=at_ms) for offset, at_ms in enumerate(logged_ms))
    summary = replace(RESTARTED, drops=(Drops("null-key", 2, records, "app", last_ms=max(logged_ms)),))
    assert [drops.total for drops in current_drops(summary, "app")] == totals


def test_a_changelog_is_current_if_it_is_reported_or_written():
    report = StreamsReport(items=(SubtopologyItem("0", "store", "idle"),), group="app")
    assert current_changelogs(CHANGELOGS, [replace(RESTARTED, streams_reports=(report,))], "app") == CHANGELOGS[1:]


def test_without_metrics_every_changelog_may_be_current():
    assert current_changelogs(CHANGELOGS, [RESTARTED], "app") == CHANGELOGS
