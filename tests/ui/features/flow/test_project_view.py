"""Tests for the project graph in the window: what is visible, and what makes it move or repaint."""

from collections.abc import Iterator
from pathlib import Path
from unittest.mock import Mock

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from kafkalab.analysis.ranking import ranked_problems
from kafkalab.analysis.telemetry.applications import ApplicationSummary, Status, TopicReads
from kafkalab.ui.features.flow import project_view
from kafkalab.ui.features.flow.project_layout import ProjectLayout
from kafkalab.ui.features.flow.project_page import ProjectPage
from kafkalab.ui.features.flow.project_view import ProjectView
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import NO_LEADER
from kafkalab.ui.widgets.figures.shapes import Box
from tests.support.window import telemetry_samples as samples
from tests.support.window.flow_samples import add_application, texts_of
from tests.support.window.pictures import flow_of
from tests.support.window.rewinding import hand_fed_window
from tests.ui.window.fakes import NotingHost

pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture
def page(qapp: QApplication, tmp_path: Path) -> Iterator[ProjectPage]:
    """A pipeline that is five services deep."""
    with hand_fed_window(NotingHost(), tmp_path) as window:
        window.resize(1440, 900)
        for step in range(5):
            add_application(window.cluster, f"step-{step}", [f"stage-{step}"] if step else [], [f"stage-{step + 1}"])
        add_application(window.cluster, "billing", ["stage-1", "stage-1.retry"], ["stage-1.retry", "invoices"])
        flow_of(window).show_topic("")
        qapp.processEvents()
        yield flow_of(window).project_page


def places(view: ProjectView) -> list[tuple[str, Box]]:
    view.refresh()
    return [(target.link.name, target.box) for target in view.drawing.targets]


def visible(view: ProjectView) -> set[str]:
    view.refresh()
    view.grab()
    return {region.link.name for region in view.regions if view.rect().contains(region.rect.toRect())}


def set_status(view: ProjectView, name: str, status: Status, lag: int = 0) -> None:
    view.model.applications[name].summary = ApplicationSummary(name=name, status=status, reads=(TopicReads("stage-2", lag=lag),))
    view.model.problems = ranked_problems(filter(None, (application.summary for application in view.model.applications.values())), ())


def test_a_deep_pipeline_fits_at_full_size(page: ProjectPage) -> None:
    assert len(visible(page.view)) == len(page.view.graph.nodes) == 12
    assert page.view.scale == 1 and "↻ 1 retry topic" in texts_of(page.view)


def test_tools_are_hidden_until_asked_for_and_move_nothing(page: ProjectPage) -> None:
    view = page.view
    before = places(view)
    assert not page.tools.isVisible()
    add_application(view.model, "kcat", ["stage-5", "stage-1.retry"], ["stage-1"])
    assert places(view) == before
    page.tools.click()
    assert set(places(view)) > set(before) and "kcat" in visible(view)
    page.tools.click()
    assert places(view) == before
    set_status(view, "kcat", "failing")
    assert set(places(view)) > set(before)


def test_tools_are_shown_if_there_is_nothing_else(page: ProjectPage) -> None:
    page.view.model.applications.clear()
    add_application(page.view.model, "kcat", ["stage-5"])
    assert "kcat" in visible(page.view) and not page.tools.isVisible()


def test_rates_and_statuses_cause_no_layout(page: ProjectPage, monkeypatch: pytest.MonkeyPatch) -> None:
    view = page.view
    before = dict(places(view))
    monkeypatch.delattr(ProjectLayout, "place")
    view.model.applications["step-1"].writes["stage-2"].rate = 9_876
    set_status(view, "step-2", "falling-behind")
    after = dict(places(view))
    assert {"9,876/s", "▲ falling behind"} <= set(texts_of(view))
    assert after.pop("stage-2").middle == before.pop("stage-2").middle and after == before


def test_a_displayed_lag_is_updated_at_once_but_a_rate_is_not(page: ProjectPage) -> None:
    view = page.view
    set_status(view, "step-2", "falling-behind", 5)
    view.refresh()
    view.model.applications["step-1"].writes["stage-2"].rate = 77
    view.apply_change(ChangeSet({Part.RATES}))
    assert "77/s" not in texts_of(view)
    set_status(view, "step-2", "falling-behind", 6)
    view.apply_change(ChangeSet({Part.RATES, Part.STATUSES}))
    assert "▲ falling behind · lag 6" in texts_of(view)


def test_a_topic_with_unknown_writers_stays_when_its_traffic_pauses(page: ProjectPage) -> None:
    view = page.view
    add_application(view.model, "unknown", writes=[f"other-{number}" for number in range(5)])
    del view.model.applications["unknown"]
    assert "other-0" not in visible(view)
    meter = view.model.topics["other-0"].partitions[0].records
    meter.rate = 3
    busy = visible(view)
    meter.rate = 0
    assert "other-0" in busy and visible(view) == busy


def test_an_omitted_prefix_is_mentioned_only_if_a_drawn_topic_has_it(page: ProjectPage) -> None:
    view = page.view
    add_application(view.model, "unknown", writes=[f"prod.other-{number}" for number in range(30)])
    del view.model.applications["unknown"]
    view.refresh()
    assert page.note.text() == ""
    view.model.topics["prod.other-0"].partitions[0].records.rate = 3
    view.refresh()
    assert "prod." in page.note.text()


@pytest.mark.parametrize("hide", ["hide", "showMinimized"])
def test_nothing_is_computed_while_the_window_is_not_displayed(page: ProjectPage, monkeypatch: pytest.MonkeyPatch, hide: str) -> None:
    built = []
    monkeypatch.setattr(project_view, "project_graph", lambda *_, **__: built.append(True) or page.view.graph)
    change = ChangeSet({Part.RATES, Part.APPLICATIONS})
    page.view.apply_change(change)
    getattr(page.window(), hide)()
    page.view.apply_change(change)
    assert built == [True]


def test_a_banner_does_not_turn_the_graph(page: ProjectPage) -> None:
    view = page.view
    view.model.applications.clear()
    view.model.topics.clear()
    for number in range(5):
        add_application(view.model, f"reader-{number}", ["events"])

    def headings() -> set[tuple[float, float]]:
        visible(view)
        return {arrow.heading for arrow in view.drawing.arrows.values()}

    assert headings() == {(1, 0)}
    view.setFixedHeight(130)
    assert headings() == {(1, 0)}
    view.fit()
    assert headings() == {(0, 1)}


def test_markers_lead_to_unhealthy_applications_that_are_out_of_view(page: ProjectPage) -> None:
    view = page.view
    for step in range(5, 16):
        add_application(view.model, f"step-{step}", [f"stage-{step}"], [f"stage-{step + 1}"])

    def markers() -> list[str]:
        visible(view)
        return [button.accessibleName() for button in view.markers.buttons.values() if button.isVisible()]

    set_status(view, "step-0", "failing")
    assert markers() == [] and view.scale == 1
    set_status(view, "step-14", "falling-behind")
    set_status(view, "step-15", "stuck")
    assert markers() == ["✕ step-15 +1 ↓"]
    QTest.mouseClick(view.markers.buttons["↓"], Qt.MouseButton.LeftButton)
    assert "step-15" in visible(view) and markers() == ["✕ step-0 ↑"]
    QTest.keyClick(view, Qt.Key.Key_0)
    assert len(visible(view)) == len(view.graph.nodes) and markers() == []


def test_the_graph_is_rebuilt_only_when_its_data_has_changed(page: ProjectPage, monkeypatch: pytest.MonkeyPatch) -> None:
    view = page.view
    view.refresh()
    monkeypatch.setattr(project_view, "project_graph", built := Mock(wraps=project_view.project_graph))

    def builds_after(*parts: Part) -> int:
        built.reset_mock()
        view.model.now_ms += project_view.REFRESH_MS
        view.apply_change(ChangeSet({Part.RATES, *parts}))
        return built.call_count

    assert builds_after(Part.CONNECTIONS, Part.LAG) == 0
    assert builds_after(Part.GROUPS) == 1
    view.model.applications["billing"].writes["invoices"].rate = 77
    assert builds_after() == 1
    assert "77/s" in texts_of(view)
    assert builds_after() == 0


def test_a_large_graph_is_built_once_after_the_frame(page: ProjectPage, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(project_view, "IMMEDIATE_TOPICS_MAX", 1)
    monkeypatch.setattr(project_view, "project_graph", built := Mock(wraps=project_view.project_graph))
    with qtbot.waitSignal(page.view.refreshed, timeout=60_000):
        for _ in range(3):
            page.view.apply_change(ChangeSet({Part.RATES, Part.TOPICS}))
        assert built.call_count == 0
    assert built.call_count == 1


def test_a_change_of_leaders_is_drawn_without_waiting_for_the_next_rates(qapp: QApplication, tmp_path: Path) -> None:
    model = ClusterModel()
    cluster = samples.running(model)
    with hand_fed_window(NotingHost(), tmp_path, model) as window:
        flow_of(window).show_topic("")
        view = flow_of(window).project_page.view
        cluster.kill(2)
        cluster.run(model, 500)
        view.refresh()
        assert any(node.short_warning == NO_LEADER.word for node in view.graph.nodes.values())
        cluster.run(model, 15_000)
        window.apply(ChangeSet({Part.PARTITIONS}))
        assert not any(node.short_warning == NO_LEADER.word for node in view.graph.nodes.values())


def test_what_the_sidebar_leaves_out_is_not_drawn(page: ProjectPage) -> None:
    before = visible(page.view)
    page.window().context.services.unlisted = lambda: {Link.topic("invoices")}
    assert before - visible(page.view) == {"invoices"}
