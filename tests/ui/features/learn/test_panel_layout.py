"""Tests that every step fits the lesson panel, that its buttons stay in place, and that no banner answers its question."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtCore import QEvent, QPoint, QRect
from PySide6.QtWidgets import QApplication, QLabel, QPushButton, QScrollArea, QWidget

from kafkalab.learn.lessons.catalogue import course
from kafkalab.learn.lessons.forms import form_view
from kafkalab.learn.lessons.lesson import Lesson, fill
from kafkalab.learn.lessons.readings import LessonReading, Situation
from kafkalab.learn.lessons.text import plain
from kafkalab.learn.lessons.view import LessonView, Phase, StepView
from kafkalab.ui.features.learn.guide import Guide
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.theme.translator import apply_language
from kafkalab.ui.widgets.prose import Prose
from tests.support.window.clicks import click
from tests.support.window.layouts import LAPTOP_SIZE
from tests.support.window.pictures import flow_of
from tests.ui.features.learn.test_guide import button, guide_in, shown, text, view_of
from tests.ui.window.test_main_window import cluster, gateway, host, make_window, model, window

__all__ = ["cluster", "gateway", "host", "make_window", "model", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.fixture(params=["en", "ko"])
def language(request: pytest.FixtureRequest, qapp: QApplication) -> Iterator[str]:
    apply_language(qapp, request.param)
    yield request.param
    apply_language(qapp, "en")


def views_of(lesson: Lesson) -> Iterator[LessonView]:
    """Yield each state of each step, with all its messages."""
    situation = Situation(None, None, {})
    titles = [StepView(id=step.id, title=step.title) for step in lesson.steps]
    for index, step in enumerate(lesson.steps):
        asking = replace(
            titles[index],
            text=fill(step.text, situation),
            question=fill(step.question, situation),
            choices=tuple(fill(choice, situation) for choice in step.choices),
            hints=tuple(fill(hint, situation) for hint in step.hints),
            button=plain(fill(step.button, situation)),
            has_solution=bool(step.do),
        )
        working = replace(
            asking,
            chosen=0,
            form=form_view(step.form, situation),
            can_do=bool(step.do),
            can_test=bool(step.test),
            failure=tuple(part for reason in (*step.failure_reasons, *step.surprises) for part in fill(reason.text, situation)),
            wait=plain(fill(step.countdown.reason, situation)) if step.countdown else "",
        )
        done = replace(asking, is_done=True, chosen=0, right=step.right, explanation=fill(step.explanation, situation), can_go_on=True)
        for phase, state in [(Phase.ASKING, asking)] * bool(step.question) + [(Phase.WORKING, working), (Phase.EXPLAINING, done)]:
            steps = (*titles[:index], state, *titles[index + 1 :])
            yield LessonView(title=lesson.title, intro=fill(lesson.head.text, situation), phase=phase, index=index, steps=steps)


def clipped(guide: Guide) -> list[str]:
    """Describe the widgets that stick out of the panel or are too small for their text."""
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    for _ in range(2):
        QApplication.processEvents()
    panel, found = guide.panel, []
    viewport = panel.findChild(QScrollArea).viewport()
    for widget in filter(QWidget.isVisible, panel.findChildren(QWidget)):
        outer = viewport if viewport.isAncestorOf(widget) else panel
        # Qt may put the scroll bar over the empty margin of the scrolled widget.
        is_cut = widget.parent() is not viewport and widget.mapTo(outer, QPoint(widget.width(), 0)).x() > outer.width()
        if isinstance(widget, Prose) or (isinstance(widget, QLabel) and widget.wordWrap()):
            is_cut |= widget.heightForWidth(widget.width()) > widget.height()
        elif isinstance(widget, QLabel | QPushButton) and widget.text():
            is_cut |= widget.sizeHint().width() > widget.width() or widget.fontMetrics().size(0, widget.text()).height() > widget.height()
        if is_cut:
            found.append(f"{type(widget).__name__} {widget.accessibleName() or widget.property('text')}")
    return found


@pytest.mark.parametrize("only", ["quorum", pytest.param(None, marks=pytest.mark.thorough)])
def test_every_step_fits_the_panel(
    language: str, window: MainWindow, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, only: str | None
) -> None:
    monkeypatch.setattr(LessonReading, "take", lambda *_: 101)
    guide, _ = guide_in(window, tmp_path)
    window.resize(1280, 720)
    problems = {}
    for entry in (entry for entry in course(language) if only in (None, entry.id)):
        guide.panel.view = None
        for view in views_of(entry.read()):
            guide.view = view
            guide.panel.show_view(view)
            guide.panel.hints = len(view.step.hints)
            window.registry.refresh()
            guide.panel.rebuild()
            if found := clipped(guide):
                problems[entry.id, view.step.id, view.phase.name] = found
    assert (window.width(), window.height(), problems) == (1280, 720, {})


def test_the_diagram_and_the_commands_fit_a_laptop(language: str, window: MainWindow, tmp_path: Path) -> None:
    window.resize(*LAPTOP_SIZE)
    guide, _ = guide_in(window, tmp_path)
    guide.show_view(view_of(page=("flow", "orders"), tools="kafka-topics.sh --list"))
    click(button(guide, "lesson.tools"))
    assert clipped(guide) == []
    view = flow_of(window).topic_page.view
    assert view.isVisible()
    assert view.across.maximum() == 0
    assert window.size().toTuple() == LAPTOP_SIZE


def test_the_check_notices_a_widget_that_is_too_wide(window: MainWindow, tmp_path: Path) -> None:
    guide, _ = guide_in(window, tmp_path)
    guide.show_view(view_of(Phase.ASKING, question=text("Which?"), button="A long caption " * 8))
    assert not clipped(guide)
    guide.panel.card.column.addWidget(QPushButton("A long caption " * 8))
    assert clipped(guide)


def test_messages_do_not_move_the_buttons(window: MainWindow, tmp_path: Path) -> None:
    guide, run = guide_in(window, tmp_path)
    step = {"hints": (text("Look left. " * 40),), "has_solution": True, "can_do": True, "can_test": True}

    def places() -> list[QRect]:
        buttons = [button(guide, f"lesson.{name}") for name in ("hint", "do", "next")]
        return [QRect(found.mapTo(window, QPoint()), found.size()) for found in buttons]

    guide.show_view(view_of(**step))
    before = places()
    click(button(guide, "lesson.hint"))
    view = view_of(failure=text("Not yet. " * 40), wait="for a leader", **step)
    guide.show_view(replace(view, is_busy=True, detours=("A broker is down.",), can_undo=True, problem="kill 9", remark="No effect."))
    assert places() == before
    assert {"A broker is down.", "No effect."} <= set(shown(guide).split("\n")) and "kill 9" not in shown(guide)
    click(button(guide, "lesson.undo"))
    assert run.calls == ["undo"]


def test_the_banner_is_hidden_during_a_question(window: MainWindow, tmp_path: Path) -> None:
    guide, _ = guide_in(window, tmp_path)
    page = ("node", str(next(node.node_id for node in window.cluster.brokers if node.is_down)))
    guide.show_view(view_of(Phase.ASKING, index=0, page=page, question=text("Why?"), choices=(text("Down"),)))
    assert not window.stage.diagnosis.shown
    guide.show_view(view_of(page=page))
    assert window.stage.diagnosis.shown
