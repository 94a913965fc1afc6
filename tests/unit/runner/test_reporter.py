"""Tests for what the reporter adds to a run."""

from dataclasses import replace

import pytest

from kafkalab.analysis.telemetry.runs import Run
from kafkalab.cluster.runs.reports import RunReply
from kafkalab.runner.reporter import Reporter

pytestmark = pytest.mark.integration


def test_uncounted_output_belongs_to_one_start():
    runs = []

    def report_run(report):
        runs.append(report.run)
        return RunReply("run")

    reporter = Reporter(report_run, complete=lambda exception: exception, on_request=lambda request: None, on_gone=lambda: None)
    run = Run(id="run", name="billing", origin="app", state="running", started_ms=1.0)
    reporter.set_run(run)
    reporter.note_uncounted()
    reporter.set_run(replace(run, state="exited"))
    reporter.set_run(replace(run, started_ms=2.0))
    reporter.close()
    latest = {(each.started_ms, each.state): each.has_uncounted_output for each in runs}
    assert latest[1.0, "exited"]
    assert not latest[2.0, "running"]
