"""Tests for the form and the quiz in a step's card, and for the lesson thumbnails."""

from pathlib import Path
from unittest.mock import Mock

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLineEdit

from kafkalab.learn.lessons.syllabus import COURSE_IDS
from kafkalab.learn.lessons.view import FormField, FormView, Phase
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.features.learn.thumbnails import SKETCHES, Thumbnail
from kafkalab.ui.main_window import MainWindow
from tests.ui.features.learn.test_guide import button, guide_in, text, view_of
from tests.ui.window.test_main_window import cluster, gateway, host, make_window, model, window

__all__ = ["cluster", "gateway", "host", "make_window", "model", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]


@pytest.mark.parametrize("has_test", [False, True])
def test_typed_values_survive_a_hint_and_are_submitted(window: MainWindow, tmp_path: Path, has_test: bool) -> None:
    guide, _ = guide_in(window, tmp_path)
    guide.run = Mock()
    form = FormView(call("add_partitions", "orders", 3), (FormField("total", "3"),))
    guide.show_view(view_of(page=("flow", "orders"), form=form, hints=(text("More."),), can_test=has_test))
    guide.panel.card.findChild(QLineEdit).setText("4")
    button(guide, "lesson.hint").click()
    field = guide.panel.card.findChild(QLineEdit)
    assert field.text() == "4"
    QTest.keyClick(field, Qt.Key.Key_Return)
    guide.run.submit.assert_called_once_with({"total": "4"})
    assert window.stage.tab.key == "flow"


def test_quiz_options_are_shuffled_once_and_keep_their_meaning(window: MainWindow, tmp_path: Path) -> None:
    guide, run = guide_in(window, tmp_path)
    names = [str(number) for number in range(15)]
    guide.show_view(view_of(Phase.ASKING, question=text("Which?"), choices=tuple(map(text, names))))
    shown = [choice.accessibleName() for choice in guide.panel.card.choices.buttons()]
    assert shown != names and sorted(shown) == sorted(names)
    guide.panel.rebuild()
    guide.panel.card.choices.buttons()[shown.index("7")].click()
    button(guide, "lesson.next").click()
    assert run.calls == [7]


@pytest.mark.usefixtures("window")
def test_every_lesson_has_a_distinct_thumbnail() -> None:
    images = [Thumbnail(SKETCHES[lesson_id]).grab().toImage() for lesson_id in COURSE_IDS]
    assert len({bytes(image.constBits()) for image in images}) == len(COURSE_IDS)
