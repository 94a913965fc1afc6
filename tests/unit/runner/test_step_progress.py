"""Tests what ``--step-until-failure`` prints while it runs."""

from contextlib import closing

import pytest

from kafkalab.analysis.stepping.wording import progress_text
from kafkalab.analysis.telemetry.stepping import Lull, Step, StepFact, StepFailure, SteppedRecord, Steps
from kafkalab.runner import step_progress
from tests.support.waiting import wait_for


@pytest.mark.integration
def test_it_says_that_it_waits_for_a_program_that_does_not_fetch(monkeypatch):
    monkeypatch.setattr(step_progress, "POLL_S", 0.001)
    monkeypatch.setattr(step_progress, "PROGRESS_S", 0)
    steps = Steps("billing", is_stepping=True, is_stepping_until_failure=True)
    said = []
    with closing(step_progress.StepProgress(lambda: steps, said.append, lambda: None)):
        wait_for(lambda: said != [], "the progress")
    assert said == [progress_text(steps)]


@pytest.mark.integration
@pytest.mark.parametrize(("has_failed", "repeated"), [(True, ["fewer writes"]), (False, [])])
def test_a_lull_before_a_failure_is_repeated_at_the_end(has_failed, repeated):
    step = Step(2, SteppedRecord("orders", 0, 19, 0, None, None), delivered_ms=1.0)
    failure = StepFailure(step, StepFact("printed", 2.0, "Delivery failed", is_error=True), (step.record.position.as_range(),))
    lull = Lull("fewer writes", (step.record._replace(offset=18),), is_lasting=False)
    steps = Steps("billing", failure=failure if has_failed else None, lulls=(lull,))
    progress = step_progress.StepProgress(lambda: steps, lambda text: None, lambda: None)
    progress.close()
    assert progress.results_without_error == repeated
