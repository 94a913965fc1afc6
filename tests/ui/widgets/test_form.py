"""Tests for the shared form dialog: validation, keyboard handling and background work."""

import re
import threading
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLineEdit, QWidget
from pytestqt.qtbot import QtBot

from kafkalab import ui
from kafkalab.ui.bridge.jobs import Job, Jobs
from kafkalab.ui.widgets.form import GUIDE_DOCK, FormDialog

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support")


class Greeting(FormDialog):
    """A form with a background job that waits for ``go``. If the name is "slow", the job waits to be cancelled instead. If the name is
    "taken", the job fails.
    """

    def __init__(self) -> None:
        super().__init__(None, "Greeting", "Greet", is_kept=True)
        self.jobs, self.go = Jobs(self), threading.Event()
        self.name = self.add_field("Name", QLineEdit())

    def read(self) -> str:
        if not self.name.text().isalpha():
            raise ValueError("Letters only." if self.name.text() else "")
        return self.name.text()

    def execute(self, asked: str) -> None:
        def work(job: Job) -> str:
            job.report((1, 4))
            (job.cancelled if asked == "slow" else self.go).wait()
            job.check()
            if asked == "taken":
                raise ValueError("The name is taken.")
            return asked.upper()

        self.start(self.jobs, work)


@pytest.fixture
def form(qtbot: QtBot) -> Greeting:
    qtbot.addWidget(made := Greeting())
    return made


@pytest.mark.integration
def test_all_dialogs_use_the_shared_form() -> None:
    root = Path(ui.__file__).parent
    found = [path for path in root.parent.rglob("*.py") if re.search(r"\bQ(Dialog|DialogButtonBox)[().]", path.read_text(encoding="utf-8"))]
    assert found == [root / "widgets" / "form.py"]


def test_fields_are_checked_while_the_user_types(qtbot: QtBot, form: Greeting) -> None:
    form.open()
    assert form.focusWidget() is form.name
    for text, said, is_enabled in (("a1", "✕ Letters only.", False), ("a", "", True), ("", "", False)):
        form.name.setText(text)
        assert (form.status.text(), form.submit_button.isEnabled()) == (said, is_enabled)
    qtbot.keyClick(form.name, Qt.Key.Key_Return)
    assert form.isVisible() and not form.is_running


@pytest.mark.integration
def test_a_failure_leaves_the_form_open_for_a_correction(qtbot: QtBot, form: Greeting) -> None:
    form.open()
    form.name.setText("taken")
    qtbot.keyClick(form.name, Qt.Key.Key_Return)
    qtbot.waitUntil(lambda: form.bar.value() == form.bar.maximum() // 4)
    assert not form.name.isEnabled() and not form.submit_button.isEnabled()
    form.go.set()
    qtbot.waitUntil(lambda: not form.is_running)
    assert form.status.text() == "✕ The name is taken." and form.focusWidget() is form.name
    form.name.setText("free")
    with qtbot.waitSignal(form.succeeded) as outcome:
        form.submit()
    assert outcome.args == ["FREE"] and form.isHidden()


@pytest.mark.integration
def test_background_work_of_a_modeless_form_can_be_stopped(qtbot: QtBot, form: Greeting) -> None:
    form.present()
    form.name.setText("slow")
    form.submit()
    assert form.stop_button.isVisible() and form.close_button.text() == "Run in background"
    form.stop_button.click()
    qtbot.waitUntil(lambda: not form.is_running)
    assert form.status.text() == "Stopped." and form.name.isEnabled() and form.close_button.text() == "Cancel"


@pytest.mark.parametrize(("width", "left"), [(460, 40), (600, 0)])
def test_a_dialog_steps_aside_for_a_lessons_panel_within_the_window(qtbot: QtBot, width: int, left: int) -> None:
    qtbot.addWidget(window := QWidget())
    window.setGeometry(20, 20, 760, 400)
    QWidget(window, objectName=GUIDE_DOCK).setGeometry(500, 0, 260, 400)
    window.show()
    dialog = FormDialog(window, "Settings", width=width)
    dialog.open()
    assert window.x() <= dialog.x() <= window.geometry().left() + left
