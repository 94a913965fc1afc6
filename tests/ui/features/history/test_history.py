"""Tests for scenarios in the UI: the History tab, and the panel next to a scenario's recording."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtCore import QSettings, Qt
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from kafkalab.analysis.recording.file import open_recording
from kafkalab.analysis.recording.recording import Recording
from kafkalab.analysis.telemetry.recorded import ScenarioEnded
from kafkalab.simulator.scenarios import catalogue
from kafkalab.simulator.scenarios.recording_process import record_scenario
from kafkalab.simulator.scenarios.replication import one_topic
from kafkalab.simulator.scenarios.scenario import play
from kafkalab.simulator.scenarios.sim_stage import SimStage
from kafkalab.simulator.scenarios.stage import ScenarioStage
from kafkalab.ui.app.recording_window import RecordingWindow
from kafkalab.ui.app.recordings import Recordings
from kafkalab.ui.features.history import stepper
from kafkalab.ui.features.history.steps import recorded_scenario
from kafkalab.ui.model.core.states import NodeState
from kafkalab.ui.model.state.ledger import Scope
from kafkalab.ui.shell.parts.stage import CLUSTER, GROUP, TOPIC
from kafkalab.ui.shell.services.lessons import LEARN
from tests.support.window.accessibility import obstacles
from tests.support.window.rewinding import hand_fed_window
from tests.ui.window.fakes import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support"), pytest.mark.expects_warnings]

WAIT_MS = 240_000


@pytest.fixture
def recordings(qtbot: QtBot, qapp: QApplication, tmp_path: Path) -> Iterator[Recordings]:
    made = Recordings(qapp, QSettings(str(tmp_path / "window.ini"), QSettings.Format.IniFormat))
    yield made
    made.close()
    qtbot.waitUntil(lambda: not made.windows, timeout=WAIT_MS)


@pytest.fixture(scope="module")
def follower_restarts() -> Recording:
    return record_scenario("R1")


def _read(qtbot: QtBot, opened: RecordingWindow) -> RecordingWindow:
    qtbot.waitUntil(lambda: not opened.feed.is_reading, timeout=WAIT_MS)
    assert not opened.feed.is_damaged
    return opened


def test_each_step_shows_the_matching_cluster_state(
    qtbot: QtBot, recordings: Recordings, follower_restarts: Recording, monkeypatch: pytest.MonkeyPatch
) -> None:
    opened = _read(qtbot, recordings.show(Path("R1"), follower_restarts))
    window, panel = opened.window, opened.scenario_panel
    assert panel.stepper.index == 0 and window.stage.current == TOPIC and not window.registry["scenario.previous"].isEnabled()
    assert panel.rows[-1].words.text() == "Result" and not obstacles(window)
    window.registry["scenario.next"].trigger()
    window.registry["scenario.next"].trigger()
    assert "log end offset of 4 and a stale high watermark of 3" in panel.rows[panel.stepper.index].words.text()
    follower = window.cluster.partition("orders", 0).replicas[2]
    assert (window.cluster.nodes[2].state, follower.log_end_offset, follower.high_watermark) == (NodeState.KILLED, 4, 3)
    assert "offset 3 is acknowledged" in window.strip.newest.whole_text()

    qtbot.mouseClick(panel.rows[1], Qt.MouseButton.LeftButton)
    assert panel.stepper.index == 1 and window.cluster.nodes[2].state is not NodeState.KILLED
    window.registry["scenario.play"].trigger()
    assert panel.stepper.is_playing
    window.context.player.show(window.history.start_ms)
    assert panel.stepper.index == -1 and not panel.stepper.is_playing

    monkeypatch.setattr(stepper, "READING_MS", 0)
    monkeypatch.setattr(stepper, "GLIDE_FRAMES", 2)
    visited: list[int] = []
    panel.stepper.arrived.connect(lambda: visited.append(panel.stepper.index))
    window.registry["scenario.play"].trigger()
    qtbot.waitUntil(lambda: not panel.stepper.is_playing, timeout=WAIT_MS)
    assert visited == list(range(len(panel.rows))) and panel.rows[-1].words.text() == "The guarantee held."
    assert not window.registry["scenario.next"].isEnabled()
    assert [window.cluster.ledger.count(Scope("orders"), kind)[0] for kind in ("acknowledged", "in_doubt")] == [4, 0]


def test_a_recording_without_a_verdict_or_of_an_unknown_scenario_has_no_steps(follower_restarts: Recording) -> None:
    cut, foreign = Recording(), Recording()
    for events, *rest in follower_restarts.frames():
        cut.add([event for event in events if not isinstance(event, ScenarioEnded)], *rest)
        foreign.add([replace(event, scenario_id="R999") if isinstance(event, ScenarioEnded) else event for event in events], *rest)
    assert recorded_scenario(follower_restarts) and recorded_scenario(cut) is None and recorded_scenario(foreign) is None


@pytest.mark.thorough
def test_the_file_of_a_violated_guarantee_says_so(qtbot: QtBot, recordings: Recordings, tmp_path: Path) -> None:
    def script(stage: ScenarioStage) -> None:
        one_topic(stage, 1, 2)
        stage.check(False, "pigs can fly")

    path, scenario = tmp_path / "pigs.kafkalab", replace(catalogue.SCENARIOS[0], script=script)
    play(scenario, SimStage(scenario.setup, record=path))
    panel = _read(qtbot, recordings.show(path, open_recording(path))).scenario_panel
    assert panel.stepper.is_at_end and panel.rows[-1].words.text() == "The guarantee was violated: pigs can fly"


@pytest.mark.thorough
@pytest.mark.parametrize("scenario_id", [scenario.id for scenario in catalogue.SCENARIOS])
def test_a_card_opens_its_scenario_and_each_step_has_its_page(
    qtbot: QtBot, recordings: Recordings, tmp_path: Path, scenario_id: str
) -> None:
    with hand_fed_window(NotingHost(), tmp_path) as home:
        recordings.offer(home.context)
        home.context.show_page(LEARN, "history")
        tile = home.context.content(LEARN, "history").tiles[scenario_id]
        tile.click()
        assert not tile.isEnabled()
        qtbot.waitUntil(tile.isEnabled, timeout=WAIT_MS)
    (opened,) = recordings.windows
    window, panel = _read(qtbot, opened).window, opened.scenario_panel
    for index, step in enumerate(recorded_scenario(window.history.recording).steps):
        assert panel.stepper.index == index
        assert window.stage.current == (GROUP if step.sight.group else TOPIC if step.sight.topic else CLUSTER)
        assert not step.sight.topic or window.context.topic == step.sight.topic
        window.registry["scenario.next"].trigger()
    assert panel.rows[-1].words.text() == "The guarantee held."
