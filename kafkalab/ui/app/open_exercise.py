"""An exercise's panel in the main window, and the window that replays a failed case.

Like a lesson, the replay takes the place of the main window, whose cluster keeps running. Each window has a panel for the same attempt.
"""

from functools import partial
from pathlib import Path

from PySide6.QtCore import QObject, Signal

from kafkalab.analysis.recording.file import open_recording
from kafkalab.analysis.recording.recording import Recording
from kafkalab.learn.exercises.exercise import Exercise
from kafkalab.learn.exercises.results import CaseResult
from kafkalab.ui.app.recording_window import RecordingWindow
from kafkalab.ui.bridge.guest_settings import GuestSettings
from kafkalab.ui.bridge.java import JarsNeed
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.bridge.settings import EDITOR_COMMAND
from kafkalab.ui.features.java.jars_dialog import JarsDialog
from kafkalab.ui.features.write_it.attempt import Attempt
from kafkalab.ui.features.write_it.panel import ExercisePanel, panel_width
from kafkalab.ui.features.write_it.replay_page import REPLAY, add_replay_page
from kafkalab.ui.features.write_it.replay_scene import FailedRun
from kafkalab.ui.language import tr_message
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.shell.services.lessons import lessons_of
from kafkalab.ui.theme.plain_text import window_title


class OpenExercise(QObject):
    close_asked = Signal()

    def __init__(self, home: MainWindow, exercise: Exercise) -> None:
        super().__init__(home)
        self._home = home
        self._layout = home.saveState()
        self._loading: Job | None = None
        self.replay: RecordingWindow | None = None
        course = lessons_of(home.context)
        self.attempt = Attempt(exercise, course, home.context.saved, home.context.jobs, self)
        # A check replaces the recording.
        self.attempt.started.connect(self.leave_replay)
        self.attempt.jars_needed.connect(self._offer_download)
        course.start_asked.connect(self.leave_replay)
        self.panel = self._add_panel(home)

    def close(self) -> None:
        self.attempt.cancel()
        self.attempt.workspace.save()
        self.leave_replay()
        self._home.docks.remove_guide()
        self._home.restoreState(self._layout)
        self._home.showing.place_inspector()
        self.deleteLater()

    def leave_replay(self) -> None:
        """Return to the main window."""
        if self._loading is not None:
            self._loading.cancel()
        if self.replay is not None:
            self.replay.window.leave()

    def _add_panel(self, window: MainWindow) -> ExercisePanel:
        panel = ExercisePanel(window.context, self.attempt)
        panel.close_asked.connect(self.close_asked)
        panel.cases.watch_asked.connect(self._watch)
        window.docks.add_guide(panel, panel_width(self._home.width()))
        if (dock := window.docks.guide) is not None:
            # In a visible window, Qt would show it only in a later turn of the event loop.
            dock.show()
        panel.setFocus()
        return panel

    def _offer_download(self, need: JarsNeed) -> None:
        dialog = JarsDialog((self._home.stand_in or self._home).context, need)
        dialog.succeeded.connect(self.attempt.check)
        dialog.open()

    def _watch(self, case: CaseResult) -> None:
        if self.replay is not None:
            self.replay.window.registry["replay.fault"].trigger()
            return
        assert case.failure is not None, "only a failed case is offered"
        path = case.failure.recording
        assert path is not None, "only a recorded case is offered"
        self.leave_replay()
        self._loading = self._home.context.jobs.start(
            lambda _: open_recording(path),
            owner=self,
            on_result=partial(self._show_replay, path, case),
            on_error=lambda error: self._home.tell(tr_message(str(error)), error=True),
        )

    def _show_replay(self, path: Path, case: CaseResult, recording: Recording) -> None:
        home = self._home
        exercise = self.attempt.exercise
        run = FailedRun(exercise.spec, case, recording.about.failure_ms or recording.end_ms)
        own = {"layout/geometry": home.saveGeometry(), EDITOR_COMMAND: home.settings.text(EDITOR_COMMAND, "")}
        replay = RecordingWindow(path, recording, GuestSettings(home.settings, own), extend=partial(add_replay_page, run=run))
        # It finishes closing after this object may have been deleted.
        replay.setParent(home)
        self.replay = replay
        window = replay.window
        window.setWindowTitle(window_title(f"{exercise.title} – KafkaLab"))
        window.closing.connect(partial(self._return_from, window))
        window.context.show_page(REPLAY)
        self._add_panel(window)
        window.show()
        home.stand_in = window
        home.hide()

    def _return_from(self, window: MainWindow) -> None:
        self.replay = None
        self._home.take_over_from(window)
        window.hide()
