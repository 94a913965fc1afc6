"""Tests for exporting a web page from a window."""

from collections.abc import Iterator
from contextlib import closing
from itertools import pairwise
from pathlib import Path
from xml.etree import ElementTree

import pytest
from confluent_kafka import Consumer, Producer
from PySide6.QtCore import QCoreApplication, QSettings, Qt
from pytestqt.qtbot import QtBot

from kafkalab.analysis.recording.file import open_recording
from kafkalab.ui.app.recording_window import RecordingWindow
from kafkalab.ui.features.sharing.dialog import WebPageDialog
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.shell.services.flow import flow_page, show_flow
from tests.support.clients.consuming import take
from tests.support.window.accessibility import obstacles
from tests.support.window.flow_samples import texts_of
from tests.support.window.live_window import LiveWindow, live, window_lab  # noqa: F401
from tests.support.window.pictures import flow_of
from tests.support.window.rewinding import feed, hand_fed_window
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.support.window.web_pages import ParsedPage
from tests.ui.window.fakes import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]
RECORDING = Path(__file__).parents[3] / "unit" / "analysis" / "recording" / "format-1.kafkalab"
WAIT_MS = 60_000


@pytest.fixture
def window(tmp_path: Path) -> Iterator[MainWindow]:
    """A window whose history has a failover of broker 2."""
    cluster = SampleCluster(topics=[TopicSpec("orders", 3), TopicSpec("refunds", 1)], session_timeout_ms=5_000)
    with hand_fed_window(NotingHost(), tmp_path) as window:
        feed(window, cluster, 6_000, 250)
        cluster.kill(2)
        feed(window, cluster, 12_000, 250)
        show_flow(window.context, "orders")
        yield window


@pytest.fixture
def path(tmp_path: Path) -> Path:
    (tmp_path / "pages").mkdir()
    return tmp_path / "pages" / "page.html"


def open_dialog(window: MainWindow) -> WebPageDialog:
    window.registry.refresh()
    window.registry["export.web_page"].trigger()
    return listed(next(dialog for dialog in window.findChildren(WebPageDialog) if dialog.isVisible()))


def listed(dialog: WebPageDialog) -> WebPageDialog:
    while not dialog.frames.is_complete:
        QCoreApplication.processEvents()
    return dialog


def with_all_frames(dialog: WebPageDialog) -> WebPageDialog:
    for row in range(listed(dialog).frames.count()):
        dialog.frames.item(row).setCheckState(Qt.CheckState.Checked)
    return dialog


def export(qtbot: QtBot, dialog: WebPageDialog, path: Path) -> ParsedPage:
    with qtbot.waitSignal(dialog.succeeded, timeout=WAIT_MS):
        dialog.save(listed(dialog).read(), path)
    return ParsedPage(path.read_text("utf-8"))


def test_each_frame_shows_what_the_rewound_window_shows(qtbot: QtBot, window: MainWindow, path: Path) -> None:
    dialog = open_dialog(window)
    assert not obstacles(dialog)
    moments = [frame.moment for frame in dialog.read().frames]
    assert [moment.kind for moment in moments][:4] == ["start", "events", "wait", "events"]
    assert dialog.frames.count() == len(dialog.moments())
    page = export(qtbot, dialog, path)
    captions = []
    for moment in moments:
        window.context.player.show(moment.at_ms)
        captions.append(flow_page(window.context).caption)
    assert page.captions == captions
    assert ["killed" in page.diagram_text(frame) for frame in (0, 1)] == [False, True]
    assert ["out of ISR" in page.diagram_text(frame) for frame in (2, 3)] == [False, True]
    assert not {"Kill", "Restart", "Poll", "Send record"} & {tag.text for tag in page.all("text")}


@pytest.mark.parametrize("rewound_ms", [0, 2_000])
def test_the_window_stays_where_it_is(qtbot: QtBot, window: MainWindow, path: Path, rewound_ms: float) -> None:
    player = window.context.player
    if rewound_ms:
        player.show(player.at_ms - rewound_ms)
    before = player.is_past, player.at_ms, window.cluster.now_ms
    with qtbot.assertNotEmitted(player.jumped):
        export(qtbot, open_dialog(window), path)
    assert (player.is_past, player.at_ms, window.cluster.now_ms) == before


def test_another_topic_can_be_chosen(qtbot: QtBot, window: MainWindow, path: Path) -> None:
    show_flow(window.context)
    dialog = open_dialog(window)
    dialog.topics.setCurrentText("refunds")
    assert export(qtbot, dialog, path).all("h1")[0].text == "refunds"


def test_canceling_leaves_an_existing_file_unchanged(qtbot: QtBot, window: MainWindow, path: Path) -> None:
    path.write_text("mine", "utf-8")
    dialog = open_dialog(window)
    dialog.bar.valueChanged.connect(lambda value: dialog.reject() if value > 0 else None)
    with qtbot.waitSignal(dialog.rejected, timeout=WAIT_MS):
        dialog.save(dialog.read(), path)
    qtbot.waitUntil(lambda: not window.context.jobs.running, timeout=WAIT_MS)
    assert path.read_text("utf-8") == "mine"
    assert list(path.parent.iterdir()) == [path]


def test_a_file_that_cannot_be_written_is_reported(qtbot: QtBot, window: MainWindow, path: Path) -> None:
    dialog = open_dialog(window)
    dialog.save(dialog.read(), path / "missing.html")
    qtbot.waitUntil(lambda: not dialog.is_running, timeout=WAIT_MS)
    assert "missing.html" in dialog.status.text()
    assert dialog.submit_button.isEnabled()


def test_an_unusable_period_is_rejected(window: MainWindow, monkeypatch: pytest.MonkeyPatch, snapshot: object) -> None:
    dialog = open_dialog(window)
    monkeypatch.setattr("kafkalab.ui.features.sharing.dialog.FRAMES_MAX", 3)
    monkeypatch.setattr("kafkalab.ui.features.sharing.dialog.format_clock_second", lambda _: "TIME")
    start = dialog.start_time.dateTime()
    messages = []
    for start_s, end_s in ((0, 600), (0, -1), (-600, -500)):
        dialog.start_time.setDateTime(start.addSecs(start_s))
        dialog.end_time.setDateTime(start.addSecs(end_s))
        assert not dialog.submit_button.isEnabled()
        messages.append(dialog.status.text())
    assert messages == snapshot


def test_a_recording_can_be_exported(qtbot: QtBot, tmp_path: Path, path: Path) -> None:
    opened = RecordingWindow(RECORDING, open_recording(RECORDING), QSettings(str(tmp_path / "window.ini"), QSettings.Format.IniFormat))
    try:
        qtbot.waitUntil(lambda: opened.window.isVisible() and not opened.feed.is_reading, timeout=WAIT_MS)
        show_flow(opened.window.context, "orders")
        dialog = open_dialog(opened.window)
        count = len(dialog.frames.chosen())
        page = export(qtbot, dialog, path)
    finally:
        opened.window.finish_closing()
    assert page.frame_count == count
    assert "leader" in page.diagram_text(count - 1)


def test_record_contents_appear_only_on_request(qtbot: QtBot, live: LiveWindow, path: Path) -> None:  # noqa: F811
    live.lab.create_topic("notes", partitions=1, replication_factor=1)
    config = {"bootstrap.servers": live.lab.bootstrap_servers, "client.id": "<i>'c\""}
    with Producer(config) as producer, closing(Consumer(config | {"group.id": "<script>", "auto.offset.reset": "earliest"})) as consumer:
        producer.produce("notes", key="<qz>", value="zq\x1b")
        producer.flush()
        consumer.subscribe(["notes"])
        take(consumer, 1)
        live.wait(lambda: "notes" in live.context.cluster.topics)
        show_flow(live.context, "notes").prefill("qz", "zq")
        view = flow_of(live.window).topic_page.view
        live.wait(lambda: all(any(part in text for text in texts_of(view)) for part in ("<qz>", "<script>")))
        without = export(qtbot, with_all_frames(open_dialog(live.window)), path)
        dialog = open_dialog(live.window)
        dialog.contents.setChecked(True)
        included = export(qtbot, with_all_frames(dialog), path)
    # The hashes in the security policy could contain any two letters.
    markup = str([tag for tag in without.tags if tag.name != "meta"])
    assert "qz" not in markup
    assert "zq" not in markup
    assert "<script>" in without.diagram_text(without.frame_count - 1)
    assert "<qz>" in included.diagram_text(included.frame_count - 1)
    assert len(included.all("script")) == 1


def test_the_title_and_captions_can_be_edited_and_frames_left_out(qtbot: QtBot, window: MainWindow, path: Path) -> None:
    dialog = open_dialog(window)
    drafts = [frame.caption for frame in dialog.read().frames]
    assert len(drafts) < dialog.frames.count()
    assert all(one != other for one, other in pairwise(drafts))
    dialog.title.setText("<b>Week 3</b>")
    dialog.caption.setPlainText("All is <i>well</i>.")
    dialog.frames.item(1).setCheckState(Qt.CheckState.Unchecked)
    dialog.end_time.setDateTime(dialog.end_time.dateTime().addSecs(1))
    page = export(qtbot, dialog, path)
    assert page.all("h1")[0].text == "<b>Week 3</b>"
    assert page.captions == ["All is <i>well</i>.", *drafts[2:]]
    assert {"committed offset", "last known state"} <= {tag.text for tag in page.all("text")}


def test_a_page_needs_a_frame(window: MainWindow) -> None:
    dialog = open_dialog(window)
    for row in range(dialog.frames.count()):
        dialog.frames.item(row).setCheckState(Qt.CheckState.Unchecked)
    assert not dialog.submit_button.isEnabled()


def test_the_svg_has_the_caption_and_legend_but_no_buttons(window: MainWindow, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = tmp_path / "flow.svg"
    monkeypatch.setattr("kafkalab.ui.shell.actions.exports.ask_path", lambda _window, _name, _filters, write: write(path))
    window.registry["export.picture"].trigger()
    texts = [element.text for element in ElementTree.parse(path).findall(".//{*}text")]
    assert flow_page(window.context).caption in " ".join(texts)
    assert {"Broker 2", "committed offset"} <= set(texts)
    assert not {"Kill", "Kill 102", "Restart", "Send"} & set(texts)
