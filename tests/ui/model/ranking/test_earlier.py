"""Tests that a problem belongs to the start in which it happened."""

import pytest

from kafkalab.analysis.telemetry.applications import InstanceSummary
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.ranking.application_facts import facts_of
from tests.support.window.run_samples import PID, RUN_ID, run
from tests.ui.model.ranking.test_incidents import skip
from tests.ui.window.test_ranked_findings import tell


@pytest.fixture
def start(model, findings):
    """The application has lost records. The function says when its program was started, relative to that."""
    lost_ms = model.now_ms
    loss = skip(model, severity="warning")

    def start(after_ms):
        model.apply([], run(started_ms=lost_ms + after_ms), 0, model.now_ms + 2_000)
        instance = InstanceSummary(str(PID), run_id=RUN_ID, started_ms=lost_ms + after_ms, known_by="process")
        tell(model, "ok", loss, instances=(instance,), run_ids=(RUN_ID,))

    return start


def test_a_loss_of_the_present_start_marks_the_application(model, findings, start):
    start(-500)
    assert Link.application("flights") in findings.marks
    assert not findings.earlier
    assert facts_of(model, findings, model.applications.get("flights")).kafka.mark


def test_after_a_restart_it_is_listed_apart_and_marks_nothing(model, findings, start):
    start(-500)
    start(1_000)
    assert len(findings.earlier) == 1
    assert not findings.entries
    assert not findings.marks
    assert not facts_of(model, findings, model.applications.get("flights")).kafka.mark


def test_it_stays_until_it_is_dismissed(findings, start):
    start(1_000)
    findings.dismiss(findings.earlier[0])
    assert not findings.earlier
