"""Tests that the palette asks for the topic, partition or group that a command needs."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QDialog, QLineEdit, QListView

from kafkalab.ui.itemmodels.palette_entry import PaletteEntry
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.actions.palette_entries import palette_entries
from kafkalab.ui.shell.context import TOPIC_KINDS
from kafkalab.ui.widgets.actions import Action
from tests.support.window.rewinding import feed
from tests.support.window.telemetry_samples import SampleCluster, TopicSpec
from tests.ui.window.test_one_status import window

__all__ = ["window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture
def shredded(window: MainWindow) -> list[str]:
    """Fill the cluster, and add a destructive command that the palette knows nothing about. Returns the topics that it has run on."""
    feed(window, SampleCluster(topics=[TopicSpec("orders", 2), TopicSpec("locked", 1), TopicSpec("refunds", 1)], members=1), 1_000)
    context = window.context
    done: list[str] = []
    context.registry.add(
        Action(
            "topics.shred",
            "Shred…",
            lambda: done.append(context.topic),
            on=TOPIC_KINDS,
            destroys=True,
            why_not=lambda: "Locked." if context.topic == "locked" else "",
        )
    )
    return done


def press(window: MainWindow, key: Qt.Key) -> None:
    QTest.keyClick(window.palette_panel.field, key)


def enter(window: MainWindow, *texts: str) -> None:
    window.open_palette()
    for text in texts:
        window.palette_panel.field.setText(text)
        press(window, Qt.Key.Key_Return)


def rows(window: MainWindow) -> list[PaletteEntry]:
    model = window.palette_panel.model
    return [model.entry(row) for row in range(model.rowCount())]


def command(window: MainWindow, title: str) -> PaletteEntry:
    return next(entry for entry in palette_entries(window.context) if entry.title == title)


def test_a_command_runs_on_the_chosen_topic(window: MainWindow, shredded: list[str]) -> None:
    enter(window, "shred", "refu")
    assert shredded == ["refunds"]
    assert not window.palette_panel.isVisible()


def test_each_item_has_its_own_reason_and_listing_them_selects_nothing(window: MainWindow, shredded: list[str]) -> None:
    before = window.context.selection.link
    enter(window, "shred")
    assert [(row.title, row.reason) for row in rows(window)] == [("orders", ""), ("refunds", ""), ("locked", "Locked.")]
    assert window.context.selection.link == before
    assert window.context.selection.latest(*TOPIC_KINDS) is None


def test_a_second_return_destroys_nothing(window: MainWindow, shredded: list[str]) -> None:
    enter(window, "shred", "")
    assert shredded == []
    press(window, Qt.Key.Key_Down)
    press(window, Qt.Key.Key_Return)
    assert shredded == ["orders"]


def test_a_double_click_destroys_nothing(window: MainWindow, shredded: list[str]) -> None:
    window.open_palette()
    window.palette_panel.field.setText("shred")
    matches = window.palette_panel.findChild(QListView)
    first_row = matches.visualRect(window.palette_panel.model.index(0, 0)).center()
    for event in (QTest.mouseClick, QTest.mouseDClick, QTest.mouseRelease):
        event(matches.viewport(), Qt.MouseButton.LeftButton, pos=first_row)
    assert shredded == []
    assert rows(window)[0].title == "orders"


@pytest.mark.parametrize("key", [Qt.Key.Key_Escape, Qt.Key.Key_Backspace])
def test_going_back_restores_the_query(window: MainWindow, shredded: list[str], key: Qt.Key) -> None:
    enter(window, "shred")
    press(window, key)
    assert window.palette_panel.field.text() == "shred"
    assert rows(window)[0].title == "Shred…"
    press(window, Qt.Key.Key_Escape)
    assert not window.palette_panel.isVisible()


def test_the_topic_in_view_is_named_and_kept(window: MainWindow, shredded: list[str]) -> None:
    window.show_link(Link.topic("refunds"))
    entry = command(window, "Shred…")
    assert entry.kind == "refunds"
    window.show_link(Link.topic("orders"))
    entry.run()
    assert shredded == ["refunds"]


def test_a_chosen_topic_that_is_gone_is_not_replaced(window: MainWindow, shredded: list[str], monkeypatch: pytest.MonkeyPatch) -> None:
    enter(window, "shred")
    window.palette_panel.field.setText("refunds")
    monkeypatch.delitem(window.cluster.topics, "refunds")
    press(window, Qt.Key.Key_Return)
    assert shredded == []


@pytest.mark.usefixtures("shredded")
def test_groups_and_partitions_are_asked_for_too(window: MainWindow) -> None:
    assert [row.title for row in command(window, "Move replicas…").choices()] == ["orders-0", "orders-1", "locked-0", "refunds-0"]
    enter(window, "remove exited members…", "bill")
    dialog = next(dialog for dialog in window.findChildren(QDialog) if dialog.isVisible())
    assert dialog.findChild(QLineEdit).text() == "billing"
    dialog.close()


@pytest.mark.usefixtures("shredded")
def test_a_command_that_no_item_would_enable_stays_disabled(window: MainWindow) -> None:
    window.registry.add(Action("topics.never", "Never", print, on=TOPIC_KINDS, why_not=lambda: "Read-only."))
    assert command(window, "Never").reason == "Read-only."
    window.context.player.show(window.history.end_ms - 100)
    assert command(window, "Shred…").choices is None


def test_an_empty_cluster_says_what_is_missing(window: MainWindow, snapshot: object) -> None:
    assert {
        title: command(window, title).reason for title in ("Delete topic…", "Move replicas of a partition…", "Reset offsets…")
    } == snapshot
