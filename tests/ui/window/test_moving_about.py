"""Tests for page navigation: Back, Find, what stays visible, and keyboard focus."""

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QApplication, QLineEdit

from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.parts.page_head import Heading
from kafkalab.ui.shell.parts.stage import GROUP, TOPICS
from tests.support.window import telemetry_samples as samples
from tests.support.window.clicks import click_in_sidebar
from tests.ui.window.test_main_window import cluster, gateway, host, make_window, model, window

__all__ = ["cluster", "gateway", "host", "make_window", "model", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


def test_back_passes_over_a_deleted_topic(window: MainWindow, cluster: samples.SampleCluster, model: ClusterModel) -> None:
    for link in (Link.node(3), Link.place(TOPICS), Link.topic("payments")):
        click_in_sidebar(window, link)
    cluster.delete_topic("payments")
    window.apply(cluster.feed(model))
    window.refresh()
    window.registry["go.back"].trigger()
    assert (window.stage.head.title.whole_text(), window.selection.link) == ("broker 3", Link.node(3))
    window.registry["go.forward"].trigger()
    assert window.stage.current == TOPICS and not window.selection.can_go_forward


def test_find_on_a_topic_searches_its_records(window: MainWindow) -> None:
    click_in_sidebar(window, Link.topic("orders"))
    window.registry["edit.find"].trigger()
    field = window.focusWidget()
    assert window.stage.tab.key == "records" and not window.timeline.isVisible()
    assert isinstance(field, QLineEdit) and window.stage.tab.isAncestorOf(field)
    click_in_sidebar(window, Link.node(1))
    window.registry["edit.find"].trigger()
    assert window.focusWidget() is window.timeline.filter


@pytest.mark.parametrize("is_error", [False, True])
def test_only_error_messages_persist_across_pages(window: MainWindow, is_error: bool) -> None:
    window.tell("About orders", error=is_error)
    click_in_sidebar(window, Link.node(1))
    assert window.stage.banner.text() == ("About orders" if is_error else "")


def test_a_long_title_leaves_no_truncated_detail(window: MainWindow) -> None:
    facts = window.stage.head.facts
    facts.setFixedWidth(facts.fontMetrics().horizontalAdvance("12 par"))
    window.stage.head.show_heading(Heading("orders", ["12 partitions", "3 replicas"]))
    assert facts.text() == "…" and facts.toolTip() == "12 partitions · 3 replicas"


def test_reset_offsets_focuses_a_keyboard_control(window: MainWindow) -> None:
    click_in_sidebar(window, Link.group("billing"))
    tab = window.context.content(GROUP, "summary").reset
    for kind, control in (("earliest", tab.form.kinds["earliest"]), ("shift", tab.form.field)):
        tab.form.kinds[kind].setChecked(True)
        window.sidebar.tree.setFocus()
        window.registry["groups.reset"].trigger()
        assert window.focusWidget() is control


def test_an_open_list_marks_its_current_entry(window: MainWindow) -> None:
    click_in_sidebar(window, Link.group("billing"))
    chooser = window.stage.tab.content().lag_view
    chooser.showPopup()
    QApplication.processEvents()
    view = chooser.view()
    picture = view.viewport().grab().toImage()
    current, other = (picture.pixelColor(view.visualRect(view.model().index(row, 0)).topLeft() + QPoint(1, 1)) for row in (0, 1))
    chooser.hidePopup()
    assert current.name() == window.theme.selection.lower() != other.name()
