"""Tests for runs and their output in the UI model."""

import pytest

from kafkalab.analysis.remembered import RememberedApplication
from kafkalab.analysis.telemetry.applications import ApplicationKey
from kafkalab.analysis.telemetry.runs import OUTPUT_LINES_MAX, RunKey, RunStateChanged
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import NOT_CONNECTED, NOT_STARTED, ShownStatus
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.rewind.history import OUTPUT_SHARE, ModelHistory, Replay
from kafkalab.ui.model.state import runs
from kafkalab.ui.model.state.application_memory import LatestRun
from tests.support.window.run_samples import RUN_ID, exception_printed, printed, run, summary


def apply(model: ClusterModel, *events, levels: dict | None = None) -> ChangeSet:
    return model.apply(events, levels or {}, 0, model.now_ms + 1_000)


def texts(model: ClusterModel, run_id: str = RUN_ID) -> list[str]:
    return [line.text for line in model.runs.outputs[run_id].lines]


@pytest.fixture
def model() -> ClusterModel:
    model = ClusterModel()
    apply(model, levels=run())
    return model


def test_a_run_that_has_not_connected_is_listed_under_its_name(model):
    application = model.applications["flights"]
    assert application.run.id == RUN_ID
    assert application.is_running
    assert application.shown_status().sign is NOT_CONNECTED


def test_a_command_that_cannot_start_says_why(model):
    change = apply(model, levels=run(state="exited", failure="pyton was not found."))
    assert Part.STATUSES in change
    assert model.applications["flights"].shown_status() == ShownStatus(NOT_STARTED, "pyton was not found.")


def test_a_summary_takes_over_the_run(model):
    apply(model, levels={ApplicationKey("booking"): summary(name="booking")})
    assert list(model.applications) == ["booking"]
    assert model.applications["booking"].run.id == RUN_ID


def test_the_run_of_a_test_command_is_not_an_application(model):
    apply(model, levels=run(origin="exec"))
    assert not model.applications


def test_a_remembered_application_is_listed_once_with_its_run(model):
    model.memory.remember([RememberedApplication(name="flights", label="Flights")])
    apply(model)
    assert [(each.label, each.is_running) for each in model.applications.values()] == [("Flights", True)]
    apply(model, levels={RunKey(RUN_ID): None})
    assert [(each.label, each.is_running) for each in model.applications.values()] == [("Flights", False)]


def test_a_forgotten_run_returns_when_it_starts_again(model):
    apply(model, levels=run(state="stopped"))
    model.memory.forget("flights", LatestRun.of(model.applications["flights"]))
    apply(model)
    assert not model.applications
    apply(model, levels=run(state="exited", started_ms=9_000.0))
    assert list(model.applications) == ["flights"]


def test_only_the_latest_lines_are_kept(model):
    for start in range(0, 3 * OUTPUT_LINES_MAX, 300):
        apply(model, printed(0.0, *map(str, range(start, start + 300))))
    assert texts(model) == [str(number) for number in range(2 * OUTPUT_LINES_MAX, 3 * OUTPUT_LINES_MAX)]


def test_a_flood_does_not_displace_the_output_of_a_quiet_run(model, monkeypatch):
    monkeypatch.setattr(runs, "OUTPUT_BYTES_MAX", 20_000)
    apply(model, printed(0.0, "ready", run_id="quiet"), *(printed(0.0, "x" * 1_000) for _ in range(100)))
    assert model.runs.size_bytes <= 20_000
    assert texts(model, "quiet") == ["ready"]


def test_output_is_dropped_with_its_run(model):
    apply(model, printed(0.0, "ready"))
    apply(model, levels={RunKey(RUN_ID): None})
    assert not model.runs.outputs
    assert not model.applications


def test_output_is_in_neither_the_timeline_nor_the_event_history(model):
    apply(model, printed(0.0, "ready"))
    assert not model.timeline
    assert not model.events.all()


def test_an_exception_and_its_repeats_are_one_row_and_the_exit_is_another(model, snapshot):
    exit_event = RunStateChanged(at_ms=5_000.0, node_id=-1, run_id=RUN_ID, name="flights", state="exited", exit_status=1)
    apply(model, exception_printed(1_000.0), exception_printed(4_000.0), exit_event)
    assert [row.headline for row in model.timeline] == snapshot
    assert {row.link for row in model.timeline} == {Link.application("flights")}


def test_output_rewinds():
    history = ModelHistory(ClusterModel())
    history.apply([printed(1_000.0, "one")], run(), 0, 1_000.0)
    history.apply([printed(2_000.0, "two")], {}, 0, 2_000.0)
    history.apply([printed(3_000.0, "three")], {RunKey(RUN_ID): None}, 0, 3_000.0)
    past = Replay(history, 2_500.0).model
    assert texts(past) == ["one", "two"]
    assert past.applications["flights"].run.id == RUN_ID


def test_checkpoints_keep_a_limited_amount_of_output_in_memory():
    history = ModelHistory(ClusterModel())
    history.set_bounds(90, 10)
    flood = printed(0.0, *[""] * OUTPUT_LINES_MAX)
    for second in range(1, 13):
        history.apply([flood], run(), 0, second * 1_000.0)
        history.take_checkpoint()
    assert len(history.checkpoints) * history.live.runs.size_bytes <= 10e6 * OUTPUT_SHARE
