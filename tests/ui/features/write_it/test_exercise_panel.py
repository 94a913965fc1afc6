"""Tests for the list of exercises and the exercise panel, with a fake checker."""

import json
import shutil
from dataclasses import replace
from unittest.mock import Mock
from xml.etree import ElementTree

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QFileDialog, QLabel

from kafkalab.analysis.telemetry.evidence import CodeLocation
from kafkalab.analysis.telemetry.java import JavaKind
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.java.jars import pinned_jars
from kafkalab.learn.exercises.exercise import BUILT_IN, find_exercise
from kafkalab.learn.exercises.results import CaseResult, Cause, CheckResult, Failure
from kafkalab.learn.lessons.catalogue import find_lesson
from kafkalab.learn.lessons.progress import FILE_NAME, LessonProgress
from kafkalab.learn.lessons.view import Phase
from kafkalab.ui.app.exercises import ExerciseHost
from kafkalab.ui.app.lessons import LessonHost
from kafkalab.ui.features.java.jars_dialog import JarsDialog
from kafkalab.ui.features.learn.guide import Guide
from kafkalab.ui.shell.actions.palette_entries import palette_entries
from kafkalab.ui.shell.frame.docks import TIMELINE
from kafkalab.ui.shell.services.lessons import EXERCISES, FOLDER, LEARN, lessons_of
from kafkalab.ui.widgets.prose import Prose
from tests.support.waiting import WAIT_S
from tests.support.window.accessibility import obstacles
from tests.support.window.clicks import click, click_in_menu
from tests.support.window.clipping import clipped_texts
from tests.support.window.exercises import panel_button, press_in_panel
from tests.ui.features.learn.test_guide import view_of
from tests.ui.window.test_main_window import cluster, gateway, host, make_window, model, window

__all__ = ["cluster", "gateway", "host", "make_window", "model", "window"]
pytestmark = [pytest.mark.integration, pytest.mark.qt_log_ignore("This plugin does not support")]

EXERCISE = find_exercise("bill-every-order")
CASE = CaseResult(name="no-fault", title="Every order is billed", state="passed")
PASSED = CheckResult(exercise=EXERCISE.id, command=("python", "invoices.py"), seed=1, cases=(CASE,))
FAILURE = Failure(kind="missing", problem="A-8 is <b>missing</b>.", cause=Cause("skipped", "It was skipped."), lesson="offsets")


def failed(output="", **fields):
    return replace(
        PASSED, cases=(replace(CASE, state="failed", fault="It was killed.", output=output, failure=replace(FAILURE, **fields)),)
    )


@pytest.fixture(autouse=True)
def checker(monkeypatch):
    fake = Mock(return_value=PASSED)
    monkeypatch.setattr("kafkalab.ui.features.write_it.attempt.check_in_process", fake)
    return fake


@pytest.fixture
def exercises(window, monkeypatch):
    monkeypatch.setattr(LessonHost, "_preload_engine", lambda self: None)
    monkeypatch.setattr(LessonHost, "start", lambda self, entry: False)
    return ExerciseHost(window, LessonHost(window))


@pytest.fixture
def opened(exercises):
    """An open exercise whose folder exists."""
    exercises.open(EXERCISE.directory)
    QApplication.processEvents()
    click(exercises.current.panel.form.button)
    return exercises.current


@pytest.fixture
def teachers(tmp_path):
    return shutil.copytree(EXERCISE.directory, tmp_path / "class" / "homework")


def check(qtbot, opened):
    with qtbot.waitSignal(opened.attempt.ended, timeout=WAIT_S * 1000):
        click(opened.panel.form.button)
    QApplication.processEvents()


def type_command(opened, text):
    opened.panel.form.command.selectAll()
    QTest.keyClicks(opened.panel.form.command, text)


def tiles_in(window, tab):
    window.context.show_page(LEARN, tab)
    QApplication.processEvents()
    return window.context.content(LEARN).tiles


def test_opening_a_card_neither_runs_nor_writes_anything(qtbot, window, exercises, checker, home):
    tiles = tiles_in(window, EXERCISES)
    assert tuple(tiles) == BUILT_IN
    click(tiles[EXERCISE.id])
    qtbot.waitUntil(lambda: exercises.current is not None)
    assert exercises.current.panel.form.command.text() == "python invoices.py"
    assert not checker.called
    assert not list(home.iterdir())


def test_the_palette_opens_an_exercise(qtbot, window, exercises):
    next(entry for entry in palette_entries(window.context) if EXERCISE.title in entry.title).run()
    qtbot.waitUntil(lambda: exercises.current is not None)
    assert exercises.current.attempt.exercise == EXERCISE


@pytest.mark.parametrize("name", ["bill-every-order", "survive-a-bad-record"])
def test_a_finished_lesson_offers_its_exercises(qtbot, window, name):
    guide = Guide(window.context, find_lesson("offsets"), is_mystery=False)
    window.docks.add_guide(guide.panel)
    guide.show_view(view_of(Phase.FINISHED, index=2, is_done=True))
    QApplication.processEvents()
    with qtbot.waitSignal(lessons_of(window.context).exercise_asked) as asked:
        press_in_panel(guide.panel, name)
    assert asked.args == [find_exercise(name).directory]


@pytest.mark.parametrize("is_parent", [True, False])
def test_a_lesson_directory_lists_its_exercises(qtbot, window, exercises, teachers, is_parent):
    lessons_of(window.context).choose_folder(teachers.parent if is_parent else teachers)
    (tile,) = tiles_in(window, FOLDER).values()
    click(tile)
    qtbot.waitUntil(lambda: exercises.current is not None)
    assert exercises.current.attempt.exercise.directory == teachers


def test_an_invalid_exercise_is_explained(window, exercises, teachers, snapshot):
    (teachers / "exercise.toml").write_text("format = 99", encoding="utf-8")
    lessons_of(window.context).choose_folder(teachers.parent)
    assert tiles_in(window, FOLDER)[str(teachers)].accessibleDescription() == snapshot
    exercises.open(teachers)
    assert exercises.current is None
    assert window.stage.banner.is_error


def test_a_passed_case_shows_its_note(qtbot, opened, checker):
    note = "Your program printed TypeError at invoices.py:7, and exited with status 1."
    checker.return_value = replace(PASSED, cases=(replace(CASE, note=note),))
    check(qtbot, opened)
    assert note in [each.text() for each in opened.panel.findChildren(QLabel) if each.isVisible()]


def test_a_command_that_does_not_fit_its_field_is_shown_in_full(opened):
    whole = opened.panel.form.whole_command
    assert whole.isHidden()
    type_command(opened, "python invoices.py" + " --option" * 20)
    assert whole.isVisible()
    assert whole.text() == opened.attempt.workspace.command


def test_a_second_starter_keeps_the_learners_files(opened, checker, home):
    folder = home / "kafka-exercises" / EXERCISE.id
    (folder / "TASK.md").write_text("my notes", encoding="utf-8")
    press_in_panel(opened.panel, "starter")
    click_in_menu("Java")
    assert opened.panel.form.command.text() == "java Invoices.java"
    click(opened.panel.form.button)
    assert (folder / "Invoices.java").exists()
    assert (folder / "TASK.md").read_text(encoding="utf-8") == "my notes"
    assert not checker.called


def test_a_folder_that_cannot_be_created_is_reported(opened, home):
    (home / "file").touch()
    opened.attempt.choose_folder(home / "file" / "folder")
    click(opened.panel.form.button)
    assert opened.panel.form.message.property("role") == "error"


def test_the_command_and_folder_are_remembered_for_each_exercise(qtbot, exercises, opened, home):
    opened.attempt.choose_folder(home)
    type_command(opened, "node main.js")
    press_in_panel(opened.panel, "next")
    qtbot.waitUntil(lambda: exercises.current.attempt.exercise.id == "survive-a-bad-record")
    assert exercises.current.panel.form.command.text() == "python invoices.py"
    exercises.open(EXERCISE.directory)
    assert exercises.current.panel.form.command.text() == "node main.js"
    assert exercises.current.attempt.workspace.folder == home


@pytest.mark.parametrize("text", [" ", "make && ./main", "A=1 node main.js"])
def test_an_invalid_command_is_not_run(opened, text, snapshot):
    type_command(opened, text)
    click(opened.panel.form.button)
    assert not opened.attempt.is_checking
    assert opened.panel.form.message.text() == snapshot


def test_a_pass_is_saved_with_the_lessons(qtbot, window, opened, checker, tmp_path, snapshot):
    check(qtbot, opened)
    assert checker.call_args.args[2] == ("python", "invoices.py")
    assert LessonProgress(tmp_path / FILE_NAME).is_done(EXERCISE.key)
    assert tiles_in(window, EXERCISES)[EXERCISE.id].accessibleDescription() == snapshot


def test_a_failure_is_explained_in_plain_text(qtbot, window, opened, checker, snapshot):
    checker.return_value = failed("<i>one</i>\u202e\ntwo")
    window.resize(1280, 720)
    check(qtbot, opened)
    press_in_panel(opened.panel, "output")
    assert [label.text() for label in opened.panel.cases.card.findChildren(QLabel)] == snapshot
    assert opened.panel.output.toPlainText() == "<i>one</i>\\u202e\ntwo"
    assert panel_button(opened.panel, "watch") is None
    assert not opened.attempt.course.is_done(EXERCISE)
    assert not obstacles(opened.panel)
    qtbot.waitUntil(lambda: not list(clipped_texts(opened.panel)))
    with qtbot.waitSignal(opened.attempt.course.start_asked) as asked:
        press_in_panel(opened.panel, "lesson")
    assert asked.args[0].id == "offsets"


def test_hints_do_not_squeeze_the_failure(qtbot, window, opened, checker):
    checker.return_value = failed(cause=Cause("skipped", "It was skipped. " * 20))
    window.resize(1280, 720)
    press_in_panel(opened.panel, "hint")
    check(qtbot, opened)
    qtbot.waitUntil(lambda: not list(clipped_texts(opened.panel)))


@pytest.mark.parametrize(("path", "is_offered"), [("invoices.py", True), ("../other.py", False)])
def test_only_a_source_file_in_the_folder_can_be_opened(qtbot, opened, checker, path, is_offered):
    (opened.attempt.workspace.folder / path).touch()
    checker.return_value = failed(location=CodeLocation(path, 3))
    check(qtbot, opened)
    assert (panel_button(opened.panel, "source") is not None) == is_offered


def test_a_deleted_recording_is_reported(qtbot, window, opened, checker, home):
    checker.return_value = failed(recording=home / "gone.kafkalab")
    check(qtbot, opened)
    press_in_panel(opened.panel, "watch")
    qtbot.waitUntil(lambda: window.stage.banner.is_error)
    assert opened.replay is None


@pytest.mark.parametrize("outcome", [HostError("No Java."), replace(PASSED, error="No Java.")])
def test_a_check_without_a_verdict_says_why(qtbot, opened, checker, outcome):
    checker.side_effect = [outcome]
    check(qtbot, opened)
    assert opened.panel.form.message.text() == "No Java."
    assert not panel_button(opened.panel, "save").isEnabled()


def test_a_check_shows_its_progress_until_it_is_canceled(qtbot, opened, checker, snapshot):
    def run(*_, cancel, on_progress):
        on_progress(replace(PASSED, cases=(CASE, replace(CASE, state="running"))))
        cancel.wait(WAIT_S)
        return PASSED

    checker.side_effect = run
    click(opened.panel.form.button)
    qtbot.waitUntil(lambda: opened.attempt.cases[1].state == "running")
    assert opened.panel.form.status.text() == snapshot
    with qtbot.waitSignal(opened.attempt.ended):
        click(opened.panel.form.button)
    assert opened.attempt.result is None


def test_jars_are_downloaded_only_with_consent(qtbot, window, opened, checker, monkeypatch):
    fetch = Mock()
    monkeypatch.setattr("kafkalab.cluster.java.download.fetch_jars", fetch)
    monkeypatch.setattr("kafkalab.ui.features.write_it.attempt.jars_to_download", Mock(side_effect=[pinned_jars(JavaKind.WORD_COUNT), []]))
    check(qtbot, opened)
    assert not fetch.called
    assert not checker.called
    window.findChild(JarsDialog).execute(None)
    qtbot.waitUntil(lambda: opened.attempt.result is not None)
    assert fetch.called


def test_hints_appear_one_at_a_time(opened):
    for count in range(1, 4):
        press_in_panel(opened.panel, "hint")
        assert sum(hint.isVisible() for hint in opened.panel.hints.findChildren(Prose)) == count
    assert panel_button(opened.panel, "hint") is None


@pytest.mark.parametrize(("choice", "name", "parse"), [(0, "result.json", json.loads), (1, "result.xml", ElementTree.fromstring)])
def test_the_result_is_saved_in_the_chosen_format(qtbot, opened, choice, name, parse):
    check(qtbot, opened)
    press_in_panel(opened.panel, "save")
    dialog = opened.panel.findChild(QFileDialog)
    dialog.selectNameFilter(dialog.nameFilters()[choice])
    dialog.accept()
    assert len(parse((opened.attempt.workspace.folder / name).read_text(encoding="utf-8")))


def test_closing_the_panel_restores_the_layout(window, exercises):
    window.docks[TIMELINE].show()
    exercises.open(EXERCISE.directory)
    QApplication.processEvents()
    press_in_panel(window, "close")
    assert panel_button(window, "close") is None
    assert window.docks[TIMELINE].isVisible()
