"""The state of an open exercise, and the background job that checks the learner's program."""

from dataclasses import replace
from functools import partial
from pathlib import Path

from PySide6.QtCore import QObject, Signal

from kafkalab.cluster.runs.sources import Sources
from kafkalab.common.processes.virtual_environment import in_project
from kafkalab.learn.exercises.exercise import Exercise
from kafkalab.learn.exercises.folders import create_folder
from kafkalab.learn.exercises.process import check_in_process
from kafkalab.learn.exercises.results import CaseResult, CheckResult
from kafkalab.learn.exercises.runtimes import jars_to_download
from kafkalab.learn.lessons.errors import LessonError
from kafkalab.ui.bridge.command_text import split_command
from kafkalab.ui.bridge.course import LessonCourse
from kafkalab.ui.bridge.java import JarsNeed
from kafkalab.ui.bridge.jobs import Job, Jobs
from kafkalab.ui.bridge.saved_items import SavedItems
from kafkalab.ui.bridge.user_environment import user_environment
from kafkalab.ui.features.write_it.workspace import Workspace
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.theme.formats import join_names
from kafkalab.ui.widgets.form import reason_of
from kafkalab.ui.widgets.saving import write_failure


class Attempt(QObject):
    """Several panels can show one attempt."""

    changed = Signal()
    started = Signal()
    ended = Signal()
    jars_needed = Signal(object)  # JarsNeed

    def __init__(self, exercise: Exercise, course: LessonCourse, saved: SavedItems, jobs: Jobs, parent: QObject) -> None:
        super().__init__(parent)
        self.exercise = exercise
        self.course = course
        self.workspace = Workspace(exercise, saved)
        self.result: CheckResult | None = None
        """The verdict of the last check. None while a check runs, and after one that had no verdict."""
        self.hints_shown = 0
        self.note = ""
        self.error_text = ""
        self._jobs = jobs
        self._job: Job | None = None
        self._progress: CheckResult | None = None

    @property
    def is_checking(self) -> bool:
        return self._job is not None

    @property
    def is_canceling(self) -> bool:
        return self._job is not None and self._job.cancelled.is_set()

    @property
    def cases(self) -> tuple[CaseResult, ...]:
        if (latest := self.result or self._progress) is not None:
            return latest.cases
        return tuple(CaseResult(name=case.name, title=self.exercise.case_titles[case.name]) for case in self.exercise.spec.cases)

    @property
    def output(self) -> str:
        """What the program printed in the last case that has ended."""
        return next((case.output for case in reversed(self.cases) if case.state in ("passed", "failed")), "")

    def edit_command(self, text: str) -> None:
        self.workspace.command = text
        self._say()

    def choose_starter(self, starter: str) -> None:
        self.workspace.choose_starter(starter)
        self._say()

    def choose_folder(self, folder: Path) -> None:
        self.workspace.choose_folder(folder)
        self._say()

    def show_hint(self) -> None:
        self.hints_shown += 1
        self.changed.emit()

    def create_files(self) -> None:
        """Write the task and the starter. Existing files are kept."""
        workspace = self.workspace
        try:
            files = create_folder(self.exercise, workspace.folder, workspace.starter or None)
        except LessonError as error:
            self._say(error=tr_message(error.args[0]))
        except OSError as error:
            self._say(error=write_failure(workspace.folder, error))
        else:
            names = join_names([path.name for path in (*files.created, *files.kept)])
            self._say(tr("The folder has {files}. Write the program in your editor, and then check it.").format(files=names))

    def check(self) -> None:
        if self.is_checking:
            return
        try:
            command = split_command(self.workspace.command, has_environment_field=False)
        except ValueError as error:
            self._say(error=str(error))
            return
        if not command:
            self._say(error=tr("Enter the command that runs your program."))
            return
        self.workspace.save()
        self.result = None
        self.started.emit()
        self._job = self._jobs.start(
            partial(_check, self.exercise, self.workspace.folder, command),
            owner=self,
            on_progress=self._show_progress,
            on_result=self._take,
            on_error=lambda error: self._say(error=reason_of(error)),
            on_end=self._end,
        )
        self._say()

    def cancel(self) -> None:
        if self._job is not None:
            self._job.cancel()
            self.changed.emit()

    def _show_progress(self, progress: CheckResult) -> None:
        self._progress = progress
        self.changed.emit()

    def _take(self, outcome: CheckResult | JarsNeed) -> None:
        if isinstance(outcome, JarsNeed):
            self.jars_needed.emit(outcome)
        elif outcome.error:
            self.error_text = tr_message(outcome.error)
        else:
            self.result = outcome
            if outcome.has_passed:
                self.course.mark_done(self.exercise)

    def _end(self) -> None:
        if self.is_canceling:
            self.note = tr("The check was canceled.")
        self._job = None
        self._progress = None
        self.changed.emit()
        self.ended.emit()

    def _say(self, note: str = "", *, error: str = "") -> None:
        self.note = note
        self.error_text = error
        self.changed.emit()


def _check(exercise: Exercise, folder: Path, command: tuple[str, ...], job: Job) -> CheckResult | JarsNeed:
    if missing := jars_to_download(command):
        return JarsNeed.of(None, missing)
    environment = in_project(user_environment(), str(folder))
    job.check()
    result = check_in_process(exercise, folder, command, environment, cancel=job.cancelled, on_progress=job.report)
    return replace(result, cases=tuple(_with_source(case, folder) for case in result.cases))


def _with_source(case: CaseResult, folder: Path) -> CaseResult:
    """Find the file that the program's output names. Only a source file in the learner's folder may be opened."""
    if case.failure is None or case.failure.location is None:
        return case
    return replace(case, failure=replace(case.failure, location=Sources(str(folder)).complete(case.failure.location)))
