"""Tests for the rewind controls, the blocking of commands while rewound, and recording files."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import msgspec
import pytest
from PySide6.QtCore import QPoint, QSettings, Qt
from PySide6.QtGui import QAccessible
from PySide6.QtWidgets import QAbstractButton, QApplication
from pytestqt.qtbot import QtBot

from kafkalab.analysis.recording.about import About, SavedView
from kafkalab.analysis.recording.file import open_recording
from kafkalab.analysis.recording.recording import Recording
from kafkalab.analysis.telemetry.recorded import FailureNoted
from kafkalab.engine.telemetry import levels as lv
from kafkalab.engine.telemetry.events import PartitionsAdded
from kafkalab.ui.app.recording_window import RecordingWindow
from kafkalab.ui.app.recordings import Recordings
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.features.flow.caption import CaptionKind
from kafkalab.ui.features.recordings.compare_dialog import CompareDialog
from kafkalab.ui.features.recordings.save_dialog import save
from kafkalab.ui.itemmodels.timeline import DETAIL
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import NodeState
from kafkalab.ui.shell.actions.preferences import PreferencesDialog
from kafkalab.ui.shell.frame.drops import handle_drop
from kafkalab.ui.shell.parts.stage import CLUSTER, FLOW, TOPIC, TOPICS
from kafkalab.ui.shell.rewind.past import LENGTH, SIZE
from tests.support.window.accessibility import obstacles
from tests.support.window.findings import banner_menu
from tests.support.window.pictures import flow_of
from tests.support.window.rewinding import LAYOUT_ROUNDS, feed, hand_fed_window
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.ui.window.fakes import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

WAIT_MS = 60_000


class Scene:
    """A history in which broker 2 was killed and restarted, and the ``late`` topic was created afterward."""

    def __init__(self, window: MainWindow, host: NotingHost) -> None:
        self.window, self.host, self.player = window, host, window.context.player
        self.cluster = cluster = SampleCluster(topics=[TopicSpec("orders", 2)], session_timeout_ms=1_000)
        self.killed_ms = feed(window, cluster, 10_000, 500) + 50
        cluster.advance(50)
        cluster.kill(2)
        feed(window, cluster, 10_000, 500)
        cluster.restart(2)
        cluster.create_topic(TopicSpec("late", 1))
        feed(window, cluster, 2_000, 500)

    @property
    def state(self) -> NodeState:
        return self.window.cluster.nodes[2].state


@pytest.fixture
def scene(tmp_path: Path) -> Iterator[Scene]:
    with hand_fed_window(host := NotingHost(), tmp_path) as window:
        made = Scene(window, host)
        window.stage.banner.dismiss()
        window.stage.show_page(CLUSTER, "main")
        yield made


@pytest.fixture
def recordings(qtbot: QtBot, qapp: QApplication, tmp_path: Path) -> Iterator[Recordings]:
    made = Recordings(qapp, QSettings(str(tmp_path / "window.ini"), QSettings.Format.IniFormat))
    yield made
    made.close()
    qtbot.waitUntil(lambda: not made.windows, timeout=WAIT_MS)


def test_a_screen_reader_reads_and_moves_the_slider(scene: Scene) -> None:
    scrubber = scene.window.strip.scrubber
    slider = QAccessible.queryAccessibleInterface(scrubber)
    assert slider.role() == QAccessible.Role.Slider
    assert slider.valueInterface().currentValue() == 100
    scene.player.show(sum(scrubber.span) / 2 + 48_000)
    assert slider.valueInterface().currentValue() == 90
    before_ms = scene.player.at_ms
    slider.valueInterface().setCurrentValue(95)
    assert scene.player.at_ms > before_ms
    assert scene.player.is_past
    slider.valueInterface().setCurrentValue(100)
    assert not scene.player.is_past


def test_a_click_on_a_mark_shows_its_event_while_the_cluster_runs_on(qtbot: QtBot, scene: Scene) -> None:
    window, scrubber = scene.window, scene.window.strip.scrubber
    qtbot.mouseClick(scrubber, Qt.MouseButton.LeftButton, pos=QPoint(round(scrubber.x_of(scene.killed_ms)) - 2, 9))
    assert scene.player.at_ms == scene.killed_ms and scene.state is NodeState.KILLED
    assert window.past_bar.isVisible() and "killed" in window.strip.newest.whole_text() and not obstacles(window)
    rows = window.timeline.model.rowCount()
    scene.cluster.create_topic(TopicSpec("meanwhile", 1))
    feed(window, scene.cluster, 250)
    assert "meanwhile" not in window.cluster.topics and window.timeline.model.rowCount() > rows
    window.strip.live.click()
    assert "meanwhile" in window.cluster.topics and scene.state is NodeState.IN_SERVICE and not window.past_bar.isVisible()


def test_the_page_does_not_move_when_a_replay_starts(scene: Scene) -> None:
    window = scene.window

    def page_geometry() -> tuple[QPoint, int]:
        for _ in range(LAYOUT_ROUNDS):
            QApplication.processEvents()
        return window.stage.mapTo(window, QPoint()), window.stage.height()

    live = page_geometry()
    scene.player.show(scene.killed_ms)
    assert page_geometry() == live and window.past_bar.isVisible() and not window.top_bar.bootstrap.isVisible()
    scene.player.go_live()
    assert page_geometry() == live and window.top_bar.bootstrap.isVisible()


def test_shortcuts_step_and_play_history_and_return_to_live(qtbot: QtBot, scene: Scene) -> None:
    registry, player = scene.window.registry, scene.player
    qtbot.keyClick(scene.window.strip.scrubber, Qt.Key.Key_Home)
    while player.at_ms < scene.killed_ms:
        assert scene.state is not NodeState.KILLED
        registry["time.next"].trigger()
    assert player.at_ms == scene.killed_ms
    registry["time.slower"].trigger()
    registry["time.play"].trigger()
    assert player.pace == 0.5
    qtbot.waitUntil(lambda: scene.window.cluster.now_ms > scene.killed_ms, timeout=WAIT_MS)
    registry["time.play"].trigger()
    assert player.pace == 0 and player.is_past
    player.advance(60_000)
    assert not player.is_past and not registry["time.next"].isEnabled()


def test_commands_are_off_in_the_past_and_say_why(qtbot: QtBot, scene: Scene) -> None:
    window = scene.window
    window.context.show_moment(scene.killed_ms)
    assert not [action.id for action in window.registry if action.commands and window.registry[action.id].isEnabled()]
    assert "view an earlier time" in window.registry["topic.create"].toolTip()
    window.gateway.do(call("kill", 1))
    qtbot.waitUntil(lambda: "view an earlier time" in window.stage.banner.text(), timeout=WAIT_MS)
    assert not scene.host.asked
    window.stage.show_page(CLUSTER, "acls")
    assert "Live data" in window.past_bar.sentence.whole_text()
    window.context.show_moment(scene.killed_ms - 60_000)
    assert "outside the recording" in window.stage.banner.text() and scene.player.at_ms == scene.killed_ms


@pytest.mark.parametrize("link", [Link.topic("orders"), Link.cluster()])
def test_a_diagnosis_of_the_past_offers_its_links_but_no_command(scene: Scene, link: Link) -> None:
    scene.window.context.show_moment(scene.killed_ms)
    scene.window.show_link(link)
    scene.window.refresh()
    buttons = {button.text(): button for button in scene.window.stage.diagnosis.findChildren(QAbstractButton)}
    assert not buttons["Restart broker 2"].isEnabled()
    offered = {item.objectName(): item.isEnabled() for item in banner_menu(scene.window.stage.diagnosis).actions()}
    assert (offered["why"], offered["restart"]) == (True, False)
    assert "view an earlier time" in buttons["Restart broker 2"].toolTip()


def test_the_strip_shortens_every_long_name_of_the_newest_event(scene: Scene) -> None:
    note = FailureNoted(at_ms=scene.cluster.now_ms, node_id=-1, title="x" * 240, detail="what happened")
    scene.window.context.hides_banner = True
    scene.window.history.note(note)
    feed(scene.window, scene.cluster, 125)
    scene.window.refresh()
    assert "x…x" in (text := scene.window.strip.newest.whole_text()) and "x" * 20 not in text and "what happened" in text


def test_the_strip_does_not_count_the_partitions_of_internal_topics(scene: Scene) -> None:
    scene.window.context.hides_banner = True
    for topic in ("orders", "__consumer_offsets"):
        scene.window.history.note(PartitionsAdded(at_ms=scene.cluster.now_ms, node_id=-1, topic=topic, old_count=1, new_count=3))
    feed(scene.window, scene.cluster, 125)
    scene.window.refresh()
    assert "orders" in scene.window.strip.newest.whole_text()


def test_a_page_comes_back_when_its_resource_exists_again(scene: Scene) -> None:
    scene.window.show_link(Link.topic("late"))
    scene.player.show(scene.killed_ms)
    assert scene.window.stage.current == TOPICS
    scene.player.go_live()
    assert (scene.window.stage.current, scene.window.context.topic) == (TOPIC, "late")


def test_a_click_in_the_timeline_shows_the_event_and_it_is_compared_with_now(scene: Scene) -> None:
    model = scene.window.timeline.model
    place = next(place for place, row in enumerate(scene.window.cluster.timeline) if row.kind == "NodeKilled")
    scene.window.timeline.table.clicked.emit(model.index(place, 0))
    assert scene.player.at_ms == model.shown_until_ms == scene.killed_ms
    dialog = CompareDialog(scene.window.context)
    assert ("broker 2", "killed", "online") in [
        (difference.fact.thing, difference.before, difference.after) for difference in dialog.panel.source.rows
    ]
    dialog.first.setCurrentIndex(dialog.second.currentIndex())
    assert not dialog.panel.source.rows
    dialog.reject()


def test_the_history_limit_is_saved_when_preferences_close(scene: Scene) -> None:
    dialog = PreferencesDialog(scene.window.context)
    dialog.bounds[LENGTH].setValue(45)
    dialog.open()
    dialog.reject()
    assert LENGTH.read(scene.window.settings) == 45
    assert SIZE._replace(default=17).read(scene.window.settings) == 17


def test_process_lookup_can_be_turned_off_in_the_preferences(scene: Scene) -> None:
    dialog = PreferencesDialog(scene.window.context)
    dialog.identify.click()
    assert not PreferencesDialog(scene.window.context).identify.isChecked()
    dialog.tabs.setCurrentWidget(dialog.recording)
    dialog.restore.click()
    assert PreferencesDialog(scene.window.context).identify.isChecked()


def _read(qtbot: QtBot, opened: RecordingWindow) -> MainWindow:
    qtbot.waitUntil(lambda: not opened.feed.is_reading, timeout=WAIT_MS)
    return opened.window


def test_a_saved_recording_opens_by_a_drop_and_a_foreign_file_is_rejected(
    qtbot: QtBot, scene: Scene, recordings: Recordings, tmp_path: Path
) -> None:
    context, path, foreign = scene.window.context, tmp_path / "kill.kafkalab", tmp_path / "foreign.kafkalab"
    recordings.offer(context)
    foreign.write_text("<html>", encoding="utf-8")
    handle_drop(context, [foreign], QPoint())
    qtbot.waitUntil(lambda: "is not a KafkaLab recording" in scene.window.stage.banner.text(), timeout=WAIT_MS)
    save(context, path, contents=False)
    qtbot.waitUntil(lambda: "Saved" in scene.window.stage.banner.text(), timeout=WAIT_MS)
    assert not open_recording(path).about.has_contents
    handle_drop(context, [path], QPoint())
    qtbot.waitUntil(lambda: bool(recordings.windows), timeout=WAIT_MS)
    window = _read(qtbot, recordings.windows[0])
    assert list(window.cluster.timeline) == list(scene.window.cluster.timeline)
    assert window.context.player.at_ms == scene.player.at_ms and "without keys" in window.past_bar.sentence.whole_text()
    assert not window.gateway.bootstrap_servers() and "not available in a recording" in window.registry["topic.create"].toolTip()
    assert "Connect a client" not in [button.text() for button in window.top_bar.findChildren(QAbstractButton) if button.isVisible()]
    window.stage.show_page(TOPIC, "settings")
    assert window.stage.tab.built is None and "This data is not included in recordings" in window.stage.tab.why_not()


@pytest.mark.parametrize(("link", "tab"), [(Link.topic("orders"), "partitions"), (Link.node(2), "details"), (Link.cluster(), "failover")])
def test_a_recording_opens_at_the_moment_and_on_the_page_where_it_was_saved(
    qtbot: QtBot, scene: Scene, recordings: Recordings, tmp_path: Path, link: Link, tab: str
) -> None:
    context, path, at_ms = scene.window.context, tmp_path / "kill.kafkalab", scene.killed_ms + 2_000
    scene.player.show(at_ms)
    context.show_link(link)
    context.show_page(context.stage.current, tab)
    save(context, path, contents=True)
    qtbot.waitUntil(lambda: "Saved" in context.stage.banner.text(), timeout=WAIT_MS)
    window = _read(qtbot, recordings.show(path, open_recording(path)))
    assert (window.context.player.at_ms, window.stage.page.subject, window.stage.tab.key) == (at_ms, link, tab)


@pytest.mark.parametrize("page", [None, "A page of a later version", TOPIC])
def test_a_recording_without_a_usable_view_opens_on_the_cluster(
    qtbot: QtBot, scene: Scene, recordings: Recordings, page: str | None
) -> None:
    assert scene.window.history.recording is not None
    recording = scene.window.history.recording.copy()
    assert msgspec.msgpack.decode(msgspec.msgpack.encode({"source": "window"}), type=About).view is None
    recording.about = About(view=None if page is None else SavedView(at_ms=1e18, page=page, tab="records", name="no such topic"))
    window = _read(qtbot, recordings.show(Path("old.kafkalab"), recording))
    assert (window.context.player.at_ms, window.stage.current) == (recording.end_ms, FLOW)


def test_the_window_of_a_file_appears_at_the_wanted_moment(scene: Scene, recordings: Recordings, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kafkalab.ui.bridge.recording_feed.SLICE_S", 0)
    assert scene.window.history.recording is not None
    opened = recordings.show(Path("long.kafkalab"), scene.window.history.recording.copy(), scene.killed_ms)
    assert "after the recording has loaded" in opened.window.past_bar.sentence.whole_text()
    while not opened.window.isVisible():
        assert opened.feed.is_reading
        opened.feed.read_some()
    assert opened.window.context.player.at_ms == scene.killed_ms and opened.feed.is_reading


def test_a_failed_test_recording_opens_at_the_failure_and_stops_at_invalid_data(qtbot: QtBot, recordings: Recordings) -> None:
    cluster, recording = SampleCluster(topics=[TopicSpec("orders", 1)]), Recording()
    cluster.advance(1_000)
    recording.add(*cluster.drain(), cluster.now_ms)
    failure = FailureNoted(at_ms=cluster.now_ms + 100, node_id=-1, title="test_pay", detail="assert 1 == 2")
    recording.about = replace(recording.about, failure_ms=failure.at_ms)
    recording.add([failure], {}, 0, cluster.now_ms + 200)
    # A group reads a partition with an impossible high watermark.
    nonsense = lv.ReplicaLevel(True, 0, 0, 2**63, 2**63, 0, 1)
    recording.add([], {lv.ReplicaKey(node_id, "orders", 0): nonsense for node_id in (1, 2, 3)}, 0, cluster.now_ms + 1_000)
    window = _read(qtbot, recordings.show(Path("failed.kafkalab"), recording))
    assert window.context.player.at_ms == failure.at_ms and "failed: test_pay" in window.strip.newest.whole_text()
    assert "corrupt" in window.stage.banner.text()
    window.context.player.go_live()
    assert window.context.player.at_ms == cluster.now_ms + 200


def test_hidden_diagnoses_take_the_causes_out_of_timeline_and_strip(scene: Scene) -> None:
    window, model = scene.window, scene.window.timeline.model
    place, row = next((place, row) for place, row in enumerate(window.cluster.timeline) if "fenced" in row.headline and row.detail)
    scene.player.show_event(row.at_ms)
    newest = window.cluster.timeline[-1]
    for hide in (True, False):
        window.context.hide_diagnoses(hide)
        assert model.index(place, DETAIL).data() == ("" if hide else row.detail)
        assert (window.strip.newest.whole_text() == newest.headline) is hide


def test_the_caption_of_flow_is_that_of_the_displayed_time(scene: Scene) -> None:
    flow = flow_of(scene.window)
    live = flow.caption
    scene.player.show(scene.killed_ms + 500)
    assert flow.caption != live, "even while the tab is hidden"
    scene.window.stage.show_page(FLOW)
    assert flow.caption_bar.shown.kind is CaptionKind.SILENT_BROKER
    assert flow.caption == flow.caption_bar.shown.text
    assert not flow.caption_bar.button.isEnabled()
    scene.player.go_live()
    assert flow.caption == live


def test_a_page_that_is_opened_while_a_recording_loads_stays(
    qtbot: QtBot, scene: Scene, recordings: Recordings, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("kafkalab.ui.bridge.recording_feed.SLICE_S", 0)
    assert scene.window.history.recording is not None
    recording = scene.window.history.recording.copy()
    recording.about = About(view=SavedView(at_ms=scene.killed_ms, page=TOPIC, tab="partitions", name="orders"))
    opened = recordings.show(Path("long.kafkalab"), recording)
    opened.window.context.show_page(TOPICS)
    assert _read(qtbot, opened).stage.current == TOPICS
