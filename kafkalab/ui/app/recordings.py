"""Opens recording files from the File menu, drag and drop, or an OS request. Each file gets its own window."""

from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QEvent, QObject, QSettings, Signal
from PySide6.QtGui import QFileOpenEvent
from PySide6.QtWidgets import QApplication, QFileDialog

from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.actions import Action

if TYPE_CHECKING:
    from kafkalab.analysis.recording.recording import Recording
    from kafkalab.ui.app.recording_window import RecordingWindow


class Application(QApplication):
    """Handles file-open events. On macOS, a double-clicked file arrives as an event rather than a command-line argument."""

    file_requested = Signal(object)  # emits the file's Path

    def event(self, event: QEvent) -> bool:
        if isinstance(event, QFileOpenEvent) and event.file():
            self.file_requested.emit(Path(event.file()))
            return True
        return super().event(event)


class Recordings(QObject):
    """Manages the windows that play back recordings. These windows open alongside the main cluster window."""

    all_closed = Signal()

    def __init__(self, app: QApplication, settings: QSettings) -> None:
        super().__init__()
        self.windows: list[RecordingWindow] = []
        self._settings = settings
        self._contexts: list[WindowContext] = []
        if isinstance(app, Application):
            app.file_requested.connect(self._on_file_open_event)

    def offer(self, context: WindowContext) -> None:
        """Let the user open recording files from the given window."""
        self._contexts.append(context)
        context.closing.connect(lambda: self._contexts.remove(context))
        context.add_drop_handler(tr("Open as a recording"), _looks_like_recording, lambda path: self.open(context, path))
        context.services.show_recording = self.show
        context.registry.add(
            Action(
                "recordings.open",
                tr("Open recording…"),
                lambda: self._ask(context),
                menu="File",
                order=20,
                shortcut="Ctrl+Shift+O",
                tip=tr("Opens a saved recording in a separate window"),
            )
        )

    def open(self, context: WindowContext, path: Path) -> None:
        """Load a recording file in the background and show it. If the file is invalid, show the error in the window from which the file was
        opened.
        """
        from kafkalab.analysis.recording.file import open_recording

        context.jobs.start(
            lambda _: open_recording(path),
            text=tr("Opening {path}").format(path=path),
            only_reads=True,
            on_result=lambda recording: self.show(path, recording),
            on_error=lambda error: context.tell(tr_message(str(error)), error=True),
        )

    def show(self, path: Path, recording: Recording, at_ms: float | None = None) -> RecordingWindow:
        """Show an already loaded recording in a new window."""
        from kafkalab.ui.app.recording_window import RecordingWindow

        opened = RecordingWindow(path, recording, self._settings, at_ms)
        self.windows.append(opened)
        opened.closed.connect(lambda: self._forget(opened))
        self.offer(opened.window.context)
        return opened

    def close(self) -> None:
        """Close all windows."""
        for opened in self.windows:
            opened.window.leave()

    def _forget(self, opened: RecordingWindow) -> None:
        self.windows.remove(opened)
        if not self.windows:
            self.all_closed.emit()

    def _on_file_open_event(self, path: Path) -> None:
        if self._contexts:
            self.open(self._contexts[-1], path)

    def _ask(self, context: WindowContext) -> None:
        from kafkalab.analysis.recording.file import SUFFIX

        filters = f"{tr('Recordings')} (*{SUFFIX});;{tr('All files')} (*)"
        dialog = QFileDialog(context.window, tr("Open recording"), str(Path.home()), filters)
        dialog.setFileMode(QFileDialog.FileMode.ExistingFile)
        dialog.finished.connect(dialog.deleteLater)
        dialog.fileSelected.connect(lambda text: self.open(context, Path(text)))
        dialog.open()


def _looks_like_recording(path: Path) -> bool:
    """Whether a file appears to be a recording. Any file with the right suffix qualifies, so that a corrupt recording produces an error
    message instead of being ignored.
    """
    from kafkalab.analysis.recording.file import SUFFIX, is_recording

    return path.suffix == SUFFIX or is_recording(path)
