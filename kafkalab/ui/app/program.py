"""The desktop app's main loop: sets up Qt, and runs the cluster sessions until the last window is closed."""

import asyncio
import logging
import os
import signal
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from types import FrameType
from typing import TYPE_CHECKING, Any, Final

from PySide6.QtCore import QSettings, Qt, QTimer
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QApplication, QWidget

from kafkalab.cluster.control_options import ControlOptions
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.processes.child_process import ChildProcess
from kafkalab.cluster.saved.entry import SavedCluster
from kafkalab.cluster.saved.folders import with_stored_layout
from kafkalab.cluster.saved.library import Library
from kafkalab.common.processes.app_nap import opt_out_of_app_nap
from kafkalab.common.processes.collector import collecting_rarely
from kafkalab.common.processes.signals import end_signals
from kafkalab.lab.control.discovery import lab_at, why_incompatible
from kafkalab.lab.control.published import published_lab_at
from kafkalab.lab.remote_host import start_host_process
from kafkalab.learn.lessons.catalogue import find_lesson
from kafkalab.learn.puzzles.catalogue import find_puzzle
from kafkalab.ui.app.input_method import fallback_variables
from kafkalab.ui.app.last_cluster import LastCluster, find_last_cluster
from kafkalab.ui.app.own_session import DesktopApp
from kafkalab.ui.app.places import NAME, library_beside, settings_path
from kafkalab.ui.app.recordings import Application, Recordings
from kafkalab.ui.app.saved_incidents import OwnIncidents, SavedIncidents
from kafkalab.ui.app.saved_output import OutputKeeping
from kafkalab.ui.app.saved_project import SavedProject
from kafkalab.ui.app.saved_rules import SavedRules
from kafkalab.ui.app.second_start import with_free_folder
from kafkalab.ui.app.session import Session
from kafkalab.ui.bridge.saved_clusters import Switcher, is_lab, lab_entry
from kafkalab.ui.bridge.settings import WindowSettings
from kafkalab.ui.language import SYSTEM, current_language, tr_message
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.shell.parts.appearance import Appearance, use_saved_scale
from kafkalab.ui.shell.services.lessons import lessons_of
from kafkalab.ui.theme.translator import apply_language
from kafkalab.ui.widgets.basic import warning_box

if TYPE_CHECKING:
    from qasync import QEventLoop

    from kafkalab.analysis.recording.recording import Recording
    from kafkalab.cluster.containers.docker.up import UpPlan
    from kafkalab.cluster.project.procfile import ProjectStart

_log = logging.getLogger(__name__)

SIGNALS_CHECKED_MS: Final = 1_000
"""The interval between checks for pending OS signals. While a cluster is open, signals are noticed sooner, because every telemetry update
also triggers a check.
"""


@dataclass(eq=False)
class _Application:
    """The state that persists across cluster switches. Each cluster gets a new window, so no UI state leaks between clusters."""

    app: QApplication
    settings: QSettings
    library: Library
    log_file: Path | None
    on_shown: Callable[[Any], None] | None
    recordings: Recordings
    control: ControlOptions | None
    """The control API options from the command line, which apply to every cluster that the app starts."""
    _sessions: list[Session] = field(default_factory=list)
    _windows: asyncio.TaskGroup = field(default_factory=asyncio.TaskGroup)

    async def run(
        self, entry: SavedCluster, process: ChildProcess | None, lesson: str | None, complaint: str, is_mode_chosen: bool
    ) -> None:
        session = self._open(entry, process, lesson, is_mode_chosen=is_mode_chosen)
        if complaint:
            session.window.tell(complaint, action=session.window.registry["clusters.show"])
        with _on_termination_signal(self._quit):
            async with self._windows:
                self._windows.create_task(self._run_window(session))
        self.recordings.close()

    async def _run_window(self, session: Session) -> None:
        """Run a session until the user closes the window, starting a new session each time the user switches clusters."""
        while (switch := await session.run()) is not None:
            self._sessions.remove(session)
            # Keep the old window open until the new window covers it.
            old, session = session, self._open(switch.target, None if switch.target.address else start_host_process())
            old.discard()
            if switch.complaint:
                session.window.tell(switch.complaint, error=True)
        self._sessions.remove(session)
        session.lessons.wait_until_removed()
        if self._sessions:
            session.discard()

    def _quit(self) -> None:
        # Close the first window last, so that its cluster is the one to reopen.
        for session in reversed(self._sessions):
            session.quit()

    def _show_window(self, entry: SavedCluster) -> None:
        """Bring a cluster's window to the front, or open an additional window for the cluster."""
        for session in self._sessions:
            current = session.switcher.current
            # For a running Lab instance, compare the whole entry rather than just its key. After a restart, the key is the same but the
            # start time differs.
            if current == entry or (current.key == entry.key and not is_lab(entry)):
                session.window.come_to_front()
                return
        self._windows.create_task(self._run_window(self._open(entry, None)))

    def _own_addresses(self) -> list[str]:
        own = [session for session in self._sessions if isinstance(session, DesktopApp)]
        return [address for session in own for address in session.gateway.bootstrap_servers().split(",")]

    def _create_session(self, entry: SavedCluster, process: ChildProcess | None, is_mode_chosen: bool) -> Session:
        if entry.options is not None:
            entry = replace(entry, options=replace(entry.options, control=self.control))
            own = DesktopApp(self.app, Switcher(self.library, entry), self.settings, process)
            SavedRules(own)
            OutputKeeping(own)
            SavedProject(own)
            OwnIncidents(own)
            return own
        # The app normally gets full control when it attaches to a running KafkaLab cluster. Connect as an ordinary client instead if the
        # user requested read-only access or a specific login.
        try:
            lab = None if entry.is_read_only or entry.properties_file else lab_at(entry.address) or published_lab_at(entry.address)
            problem = "" if lab is None else why_incompatible(lab)
        except HostError as e:
            lab, problem = None, str(e)
        if lab is not None and not problem:
            from kafkalab.ui.app.lab_session import LabSession

            return LabSession(self.app, Switcher(self.library, lab_entry(lab)), self.settings, lab)
        from kafkalab.ui.app.attached_session import AttachedSession

        if not is_mode_chosen:
            entry = replace(entry, is_read_only=True)
        attached = AttachedSession(self.app, Switcher(self.library, entry), self.settings)
        SavedIncidents(attached, self.library.incidents_file(entry)).load()
        if problem:
            attached.window.tell(tr_message(problem), error=True)
        return attached

    def _open(
        self, entry: SavedCluster, process: ChildProcess | None, lesson: str | None = None, *, is_mode_chosen: bool = True
    ) -> Session:
        session = self._create_session(entry, process, is_mode_chosen)
        self._sessions.append(session)
        session.switcher.open_keys = lambda: [other.switcher.current.key for other in self._sessions]
        session.switcher.own_addresses = self._own_addresses
        session.switcher.window_asked.connect(self._show_window)
        session.window.log_file = self.log_file
        self.recordings.offer(session.window.context)
        session.lessons.opened.connect(lambda opened: self.recordings.offer(opened.window.context))
        if self.on_shown is not None:
            self.on_shown(session)
        if lesson is not None and (puzzle := find_puzzle(lesson)) is not None:
            session.window.show()
            lessons_of(session.window.context).puzzle_asked.emit(puzzle)
        elif lesson is None or not session.lessons.start(find_lesson(lesson, current_language())):
            session.window.show()
        return session


@contextmanager
def _on_termination_signal(end: Callable[[], None]) -> Iterator[None]:
    """Call ``end`` in the event loop when the process receives a termination signal."""

    def leave(_number: int, _frame: FrameType | None) -> None:
        QTimer.singleShot(0, end)

    before = {number: signal.signal(number, leave) for number in end_signals()}
    # Python runs signal handlers only between bytecode instructions, so this timer makes Qt's event loop run Python code regularly.
    waker = QTimer()
    waker.setInterval(SIGNALS_CHECKED_MS)
    waker.timeout.connect(lambda: None)
    waker.start()
    try:
        yield
    finally:
        waker.stop()
        for number, handler in before.items():
            signal.signal(number, handler)


def _run_to_end(loop: QEventLoop, task: asyncio.Task[None]) -> int:
    """Run the loop until the task is done, and return Qt's exit status.

    Qt leaves the loop early when the user logs out. Once the display is lost, it does so on every turn.
    """
    task.add_done_callback(lambda _: loop.stop())
    status = int(loop.run_forever())
    while not task.done():
        loop.run_forever()
    task.result()
    return status


def _set_up(settings_file: Path | None, arguments: Sequence[str] = (), *, resets_window: bool = False) -> tuple[QApplication, QSettings]:
    path = settings_file if settings_file is not None else settings_path()
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        _log.warning("the window layout will not be saved: %s", error)
    settings = QSettings(str(path), QSettings.Format.IniFormat)
    if resets_window:
        WindowSettings(settings).reset()
    use_saved_scale(WindowSettings(settings))
    os.environ.update(fallback_variables(os.environ))
    QGuiApplication.setDesktopFileName(NAME)
    app = QApplication.instance()
    if not isinstance(app, QApplication):
        app = Application([NAME, *arguments])
    app.setApplicationName("KafkaLab")
    app.setStyle("Fusion")
    app.setAttribute(Qt.ApplicationAttribute.AA_DontShowIconsInMenus)
    # Closing a dialog while there is no main window must not quit the app.
    app.setQuitOnLastWindowClosed(False)
    apply_language(app, WindowSettings(settings).text("language", SYSTEM))
    return app, settings


def run_recording(path: Path, recording: Recording, at_ms: float | None = None) -> int:
    """Show a recording. Return the exit status once its window and any additional recording windows have been closed."""
    app, settings = _set_up(None)
    recordings = Recordings(app, settings)
    recordings.all_closed.connect(app.quit)
    with _on_termination_signal(recordings.close), collecting_rarely():
        recordings.show(path, recording, at_ms)
        return app.exec()


def run_manual(folder: Path, page: str, open_lesson: Callable[[str], None]) -> None:
    """Show the manual without a cluster, until the user closes it."""
    from kafkalab.ui.shell.actions.manual import ManualDialog

    app, settings = _set_up(None)
    owner = QWidget()
    Appearance(owner, WindowSettings(settings))
    dialog = ManualDialog(None, folder)
    dialog.lesson_chosen.connect(open_lesson)
    dialog.finished.connect(app.quit)
    dialog.show()
    dialog.show_page(page)
    with _on_termination_signal(dialog.reject):
        app.exec()


def show_open_error(text: str) -> None:
    """Show a message box that explains why a file cannot be opened."""
    _app, _settings = _set_up(None)
    parent = QWidget()
    warning_box(parent, tr_message(text)).exec()


def _first_entry(
    app: QApplication, settings: QSettings, library: Library, options: ClusterOptions | Attachment, last: SavedCluster | None, project: str
) -> SavedCluster | None:
    """Return the cluster to open, or None if its directory is in use and the user chooses no other."""
    if last is not None:
        if last.options is None:
            return last
        options = last.options
    if isinstance(options, Attachment):
        is_read_only = options.is_read_only if options.is_mode_chosen else None
        return library.of_address(options.address, is_read_only=is_read_only, properties_file=options.properties_file)
    free = with_free_folder(app, options, settings)
    return None if free is None else library.of_options(free, project)


def run(
    options: ClusterOptions | Attachment | None = None,
    arguments: Sequence[str] = (),
    *,
    settings_file: Path | None = None,
    on_shown: Callable[[Any], None] | None = None,
    process: ChildProcess | None = None,
    log_file: Path | None = None,
    resets_window: bool = False,
    lesson: str | None = None,
    reopens_last: bool = False,
    containers: UpPlan | None = None,
    project: ProjectStart | None = None,
) -> int:
    """Run the desktop app and return its exit status.

    :param options: the options of the first cluster, or the address of a cluster to attach to.
    :param settings_file: the UI settings file. The list of saved clusters is stored next to it.
    :param on_shown: called with each :class:`Session` before its window is shown.
    :param process: the cluster's process, if it was started before this module was imported.
    :param log_file: the file that stderr is redirected to, if any.
    :param resets_window: whether to reset the layout and preferences first. Saved items are kept.
    :param lesson: the id or file of a lesson to open on startup.
    :param reopens_last: open the cluster that was open last. ``options`` then apply only if there is none, or if it cannot be opened.
    :param containers: the containers to run with the first cluster.
    :param project: the services to run with the first cluster.
    """
    if process is None and not isinstance(options, Attachment):
        process = start_host_process()
    import qasync

    opt_out_of_app_nap()
    app, settings = _set_up(settings_file, arguments, resets_window=resets_window)
    # Silence librdkafka, which logs every lost connection. The UI already shows these disconnects, along with their real cause.
    logging.getLogger("librdkafka").setLevel(logging.CRITICAL)
    library = library_beside(settings_file or settings_path())
    if options is None:
        options = with_stored_layout(ClusterOptions(data_dir=library.default_folder), library.default_folder, given=())
    last = find_last_cluster(WindowSettings(settings), library) if reopens_last else LastCluster()
    entry = _first_entry(app, settings, library, options, last.entry, "" if project is None else project.procfile.directory.name)
    if process is not None and (entry is None or entry.options is None):
        process.close()
        process = None
    if entry is None:
        return 0
    loop = qasync.QEventLoop(app)
    asyncio.set_event_loop(loop)
    try:
        with loop, collecting_rarely():
            control = options.control if isinstance(options, ClusterOptions) else ControlOptions()
            program = _Application(app, settings, library, log_file, on_shown, Recordings(app, settings), control)
            entry = replace(entry, containers=containers, project=project)
            is_mode_chosen = not isinstance(options, Attachment) or options.is_mode_chosen
            return _run_to_end(loop, loop.create_task(program.run(entry, process, lesson, last.complaint, is_mode_chosen)))
    finally:
        asyncio.set_event_loop(None)
