"""Opens programming exercises. Their modules are imported only then."""

from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Qt

from kafkalab.learn.lessons.errors import LessonError
from kafkalab.ui.app.lessons import LessonHost
from kafkalab.ui.language import current_language, tr_message
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.shell.services.lessons import lessons_of

if TYPE_CHECKING:
    from kafkalab.ui.app.open_exercise import OpenExercise


class ExerciseHost(QObject):
    """Keeps at most one exercise open in a main window."""

    def __init__(self, home: MainWindow, lessons: LessonHost) -> None:
        super().__init__(home)
        self.current: OpenExercise | None = None
        self._home = home
        self._lessons = lessons
        self._listen_to(home)
        lessons.opened.connect(lambda opened: self._listen_to(opened.window))
        home.context.closing.connect(self.close)

    def open(self, directory: Path) -> None:
        """Show an exercise, and leave any lesson. This neither runs nor writes anything."""
        from kafkalab.learn.exercises.exercise import read_exercise
        from kafkalab.ui.app.open_exercise import OpenExercise

        try:
            exercise = read_exercise(directory, current_language())
        except LessonError as error:
            (self._home.stand_in or self._home).tell(tr_message(error.args[0]), error=True)
            return
        self._lessons.leave()
        if self.current is None or self.current.attempt.exercise != exercise:
            self.close()
            self.current = OpenExercise(self._home, exercise)
            self.current.close_asked.connect(self.close)

    def close(self) -> None:
        """Close the panel and the replay, and cancel a running check."""
        if self.current is not None:
            self.current.close()
            self.current = None

    def _listen_to(self, window: MainWindow) -> None:
        # The call is queued, because it may delete the window that was clicked.
        lessons_of(window.context).exercise_asked.connect(self._ask_to_open, Qt.ConnectionType.QueuedConnection)

    def _ask_to_open(self, directory: Path) -> None:
        self._lessons.once_confirmed(partial(self.open, directory))
