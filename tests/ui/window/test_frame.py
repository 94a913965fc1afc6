"""Tests for window services shared by all features: lazy tabs, preferences, layouts, drag and drop, help, and keyboard access."""

import os
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace

import pytest
from PySide6.QtCore import QMimeData, QPointF, Qt, QUrl
from PySide6.QtGui import QDropEvent, QGuiApplication, QKeySequence
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel, QMenu, QMessageBox
from pytestqt.qtbot import QtBot

from kafkalab.ui.bridge.calls import call
from kafkalab.ui.features.topics.partitions_tab import PartitionsTab
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.actions.manual import ManualDialog
from kafkalab.ui.shell.actions.palette_entries import palette_entries
from kafkalab.ui.shell.actions.preferences import PreferencesDialog
from kafkalab.ui.shell.frame.docks import INSPECTOR, SIDEBAR, TIMELINE
from kafkalab.ui.shell.parts.appearance import use_saved_scale
from kafkalab.ui.shell.parts.stage import CLUSTER, GROUP, TOPIC
from kafkalab.ui.theme.tokens import CONTRAST_DARK
from kafkalab.ui.widgets.basic import EmptyState
from tests.support.window.pictures import flow_of, map_of
from tests.ui.window.fakes import NotingHost
from tests.ui.window.test_main_window import MakeWindow, cluster, gateway, host, make_window, model, window

__all__ = ["cluster", "gateway", "host", "make_window", "model", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


def _preferences(window: MainWindow, action: str) -> PreferencesDialog:
    window.registry[action].trigger()
    return window.findChildren(PreferencesDialog)[-1]


def test_a_tab_is_built_when_it_is_shown_unless_it_is_withheld(window: MainWindow) -> None:
    context = window.context
    assert {page.built for page in window.stage.all_tabs() if page.built} == {flow_of(window), map_of(window)}
    page = context.add_tab(CLUSTER, "more", "More", QLabel, order=1)
    page.why_not = lambda: "Not here."
    context.withhold("manage", "Not now.")
    context.show_page(CLUSTER, "more")
    assert [widget.accessibleName() for widget in page.findChildren(EmptyState)] == ["Not here."] and not page.built
    assert {entry.reason for entry in palette_entries(window.context) if entry.title.startswith(("Kill", "Isolate"))} == {"Not now."}
    page.why_not = str
    page.show_content()
    assert page.content().isVisible() and window.registry["help.about"].isEnabled()


def test_preferences_are_kept_and_restored(window: MainWindow, make_window: MakeWindow, monkeypatch: pytest.MonkeyPatch) -> None:
    dialog = _preferences(window, "edit.preferences")
    dialog.theme.setCurrentText("High contrast, dark")
    dialog.language.setCurrentText("한국어")
    dialog.scale.setCurrentText("150 %")
    dialog.motion.click()
    assert map_of(window).theme is CONTRAST_DARK and window.registry["theme.contrast-dark"].isChecked()
    again = make_window()
    assert again.theme is CONTRAST_DARK and map_of(again).reduce_motion and again.settings.text("language", "") == "ko"
    with monkeypatch.context() as patch:
        patch.setattr(os, "environ", {})
        use_saved_scale(again.settings)
        assert os.environ["QT_SCALE_FACTOR"] == "1.5"
    dialog.restore.click()
    assert [window.settings.text(key, "") for key in ("theme", "language", "scale")] == ["system", "system", "100"]
    assert not map_of(window).reduce_motion


def test_shortcuts_are_changed_without_collisions(window: MainWindow, make_window: MakeWindow) -> None:
    def keys(of: MainWindow) -> list[str]:
        return [of.registry[name].shortcut().toString() for name in ("help.about", "go.palette", "help.here")]

    dialog = _preferences(window, "help.keys")
    editor = dialog.shortcuts
    editor.list.select_key("help.about")
    editor.keys.setKeySequence(QKeySequence("Shift+F"))
    assert not editor.assign.isEnabled() and "typing" in editor.note.text()
    editor.keys.setKeySequence(QKeySequence("Ctrl+K"))
    assert "Command palette" in editor.note.text()
    editor.assign.click()
    window.context.saved.put("shortcuts/help.here", "no such key")
    assert keys(window) == keys(make_window()) == ["Ctrl+K", "", "F1"]
    dialog.restore.click()
    assert keys(window) == ["", "Ctrl+K", "F1"]


def test_layouts_are_saved_by_name_and_undone(window: MainWindow, make_window: MakeWindow) -> None:
    window.registry["view.timeline"].trigger()
    window.registry["layout.browse"].trigger()
    window.layouts.save_as(" 수업 / A ")
    window.registry["edit.undo"].trigger()
    assert window.docks[TIMELINE].isVisible()
    again = make_window()
    again.layouts.delete("수업 / A")
    assert again.layouts.names == []
    again.registry["edit.undo"].trigger()
    again.layouts.menu.aboutToShow.emit()
    next(action for action in again.layouts.menu.actions() if action.text() == "수업 / A").trigger()
    assert again.docks[TIMELINE].isHidden()


def test_a_dropped_file_goes_to_the_handler_that_accepts_it(window: MainWindow, tmp_path: Path) -> None:
    def drop(*names: str) -> None:
        data = QMimeData()
        data.setUrls([QUrl.fromLocalFile(str(tmp_path / name)) for name in names])
        window.dropEvent(QDropEvent(QPointF(), Qt.DropAction.CopyAction, data, Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier))

    taken: list[Path] = []
    window.context.drop_handlers.clear()
    window.context.add_drop_handler("Read notes", lambda path: path.suffix == ".note", taken.append)
    drop("a.png")
    assert window.stage.banner.text() == "KafkaLab cannot open a.png. Supported drag-and-drop actions: Read notes"
    drop("가 #1.note")
    drop("b.note", "c.note")
    (menu,) = (candidate for candidate in window.findChildren(QMenu) if candidate.isVisible())
    menu.actions()[1].trigger()
    menu.close()
    assert taken == [tmp_path / "가 #1.note", tmp_path / "c.note"]


def test_help_opens_at_what_is_selected(window: MainWindow) -> None:
    window.selection.select(Link.node(1))
    window.registry["help.here"].trigger()
    (manual,) = window.findChildren(ManualDialog)
    assert manual.browser.source().fileName() == "commands-and-faults.md"
    window.registry["go.failover"].trigger()
    window.registry["help.here"].trigger()
    assert manual.browser.textCursor().block().text() == "Failover" and manual.browser.verticalScrollBar().value() > 0


def test_the_keyboard_reaches_each_pane_and_its_filter(qtbot: QtBot, window: MainWindow) -> None:
    window.activateWindow()
    qtbot.waitUntil(window.isActiveWindow, timeout=60_000)
    window.context.show_page("Cluster", "main")
    window.top_bar.pill.setFocus()
    window.registry["view.inspector"].trigger()
    window.registry["view.timeline"].trigger()
    for pane in (
        window.docks[SIDEBAR],
        window.stage.head,
        window.stage.diagnosis,
        window.stage.tab,
        window.docks[INSPECTOR],
        window.docks[TIMELINE],
    ):
        QTest.keyClick(window, Qt.Key.Key_F6)
        assert pane.isAncestorOf(window.focusWidget())
    assert window.selection.link == Link.cluster() and window.timeline.table.frameWidth() == 1
    QTest.keySequence(window, QKeySequence.StandardKey.Find)
    assert QApplication.focusWidget() is window.timeline.filter
    QTest.keyClicks(window.timeline.filter, "killed")
    QTest.keyClick(window.timeline.filter, Qt.Key.Key_Down)
    QTest.keySequence(window.focusWidget(), QKeySequence.StandardKey.Copy)
    assert "\tbroker 2 killed" in QGuiApplication.clipboard().text()
    QTest.keyClick(window, Qt.Key.Key_F10)
    assert window.menus.by_title["File"].isVisible()
    window.menus.by_title["File"].close()


def test_the_strip_cancels_background_work(window: MainWindow) -> None:
    job = window.context.jobs.start(lambda job: job.cancelled.wait(60), text="Exporting")
    window.refresh()
    assert window.strip.status.whole_text().startswith("Exporting…")
    window.strip.cancel.click()
    assert job.cancelled.is_set() and window.strip.cancel.isHidden()


def test_a_kill_is_undone_by_a_restart_and_a_restart_by_a_kill(qtbot: QtBot, window: MainWindow, host: NotingHost) -> None:
    def agree() -> None:
        box = window.findChild(QMessageBox)
        next(button for button in box.buttons() if button is not box.defaultButton()).click()

    undo = window.registry["edit.undo"].trigger
    for step in (lambda: window.gateway.do(call("kill", 1)), lambda: window.gateway.do(call("restart", 2)), undo, agree, undo):
        step()
        qtbot.waitUntil(lambda: not window.gateway.under_way, timeout=60_000)
    assert host.asked == [("kill", 1), ("restart", 2), ("kill", 2), ("restart", 1)]


@pytest.mark.parametrize("show", [MainWindow.showMaximized, MainWindow.showFullScreen])
def test_a_window_that_starts_enlarged_has_its_tabs(
    qtbot: QtBot, window: MainWindow, make_window: MakeWindow, show: Callable[[MainWindow], None]
) -> None:
    window.stage.show_page("Cluster")
    show(window)
    window.save_settings()
    bar = make_window().stage.bar
    qtbot.waitUntil(lambda: bar.height() >= bar.sizeHint().height(), timeout=60_000)


def test_in_a_small_window_the_view_scrolls_and_the_docks_stay(qtbot: QtBot, window: MainWindow) -> None:
    window.stage.show_page(GROUP, "summary")
    window.registry["groups.reset"].trigger()
    window.registry["view.inspector"].trigger()
    window.resize(window.minimumSize())
    qtbot.waitUntil(lambda: window.stage.body.width() > window.stage.width(), timeout=60_000)
    assert window.rect().contains(window.docks[INSPECTOR].geometry())


def test_a_lazily_built_view_shows_the_topic_that_actions_target(window: MainWindow) -> None:
    window.selection.select(Link.topic("payments"))
    window.selection.select(Link.node(1))
    window.stage.show_page(TOPIC, "partitions")
    (view,) = window.findChildren(PartitionsTab)
    assert view.topic_name == window.context.topic == "payments"


def test_the_last_tab_comes_back(qtbot: QtBot, window: MainWindow, make_window: MakeWindow) -> None:
    window.stage.show_page(TOPIC, "partitions")
    window.save_settings()
    page = make_window().stage.tab
    qtbot.waitUntil(lambda: page.built is not None and page.built.isVisible(), timeout=60_000)
    assert page.key == "partitions"


def test_messages_and_changes_of_health_are_announced(window: MainWindow, monkeypatch: pytest.MonkeyPatch) -> None:
    spoken: list[str] = []
    reader = SimpleNamespace(isActive=lambda: True, updateAccessibility=lambda event: spoken.append(event.message()))
    monkeypatch.setattr("kafkalab.ui.widgets.basic.QAccessible", reader)
    window.tell("Saved")
    for text in ("Offline · 2", "Offline · 3"):
        window.top_bar.pill.say("✕", "error", text)
    assert spoken == ["Saved", "Offline · 2"]
