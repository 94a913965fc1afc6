"""A session shows one cluster in one window. It connects the window and the UI model to the cluster, and handles graceful shutdown.

When the user closes the window or switches clusters, the session shows the shutdown progress. The user can kill the nodes instead of
waiting.
"""

import asyncio
import logging
import threading
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import suppress
from functools import partial
from typing import Final

from PySide6.QtCore import QObject, QSettings, QTimer
from PySide6.QtWidgets import QApplication

from kafkalab.cluster.errors import HostError
from kafkalab.lab.workload.status import WorkloadStatus
from kafkalab.ui.app.exercises import ExerciseHost
from kafkalab.ui.app.last_cluster import note_last_cluster
from kafkalab.ui.app.lessons import LessonHost
from kafkalab.ui.bridge.calls import call
from kafkalab.ui.bridge.command_gateway import CommandGateway
from kafkalab.ui.bridge.event_pump import EventPump, HubReader
from kafkalab.ui.bridge.frame_meter import FrameMeter
from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.bridge.saved_clusters import Switch, Switcher
from kafkalab.ui.features.clusters.switching import install_switching
from kafkalab.ui.features.programs.keeping import keep_programs
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.client_names import is_chosen_client_id
from kafkalab.ui.model.state.clients import is_user_connection
from kafkalab.ui.shell.context import TOPIC_KINDS
from kafkalab.ui.shell.frame.leaving import ask_to_leave
from kafkalab.ui.shell.parts.stage import TOPIC, TOPICS

_log = logging.getLogger(__name__)


FIRST_PAINT_MS: Final = 30
"""The delay before the cluster is started, which gives the window time to appear."""
CLOSE_TIMEOUT_S: Final = 60.0
"""The graceful shutdown timeout, after which the nodes are killed. Their files are recovered on the next start."""
KILLED_TIMEOUT_S: Final = 10.0


class Session(QObject):
    """The base class for app sessions. It supports both KafkaLab-managed and external clusters."""

    def __init__(
        self, app: QApplication, switcher: Switcher, settings: QSettings, cluster: ClusterModel, gateway: CommandGateway, reader: HubReader
    ) -> None:
        super().__init__()
        self._app = app
        self.switcher = switcher
        self.cluster = cluster
        self.gateway = gateway
        meter = FrameMeter()
        self.window = MainWindow(cluster, gateway, settings, meter=meter)
        self.pump = EventPump(reader, self.window.history, meter=meter, parent=self)
        self.attention = self.window.context.attention
        self.attention.resting_changed.connect(self.pump.set_resting)
        self.attention.start()
        self.launcher = self.window.context.services.launcher
        self.lessons = LessonHost(self.window)
        self.exercises = ExerciseHost(self.window, self.lessons)
        install_switching(self.window.context, switcher)
        keep_programs(self.window.context, switcher.current.key)
        self.pump.changed.connect(self.window.apply)
        self.window.stage.tab_changed.connect(self._prepare_for_records)
        self.window.context.selection.changed.connect(self._prepare_for_records)
        self.window.sidebar.pointer_entered.connect(self._prepare_for_records)
        self.window.programs_in_use = self.programs_in_use
        self.window.closing.connect(self._start_closing)
        self.window.quit_now.connect(self._quit_now)
        switcher.switch_asked.connect(self._ask_to_switch)
        self._switch: Switch | None = None
        self._has_opened = False
        self._done = asyncio.Event()
        self._closing: asyncio.Task[None] | None = None
        self._ending: Future[None] | None = None

    async def run(self) -> Switch | None:
        """Open the cluster and wait until it is closed.

        If the user is switching to another cluster, return that cluster and leave the window open. Otherwise return None.
        """
        self._app.aboutToQuit.connect(self._stop_on_logoff)
        self.pump.start()
        QTimer.singleShot(FIRST_PAINT_MS, self, self._begin)
        await self._done.wait()
        self._app.aboutToQuit.disconnect(self._stop_on_logoff)
        self.pump.stop()
        if self._switch is None:
            self.window.finish_closing()
        return self._switch

    def quit(self) -> None:
        """Quit the app, even while it is switching clusters."""
        self._switch = None
        self.window.leave()

    def discard(self) -> None:
        """Close and free the window after switching to another cluster."""
        # Block the ``CommandGateway`` signals. A command may finish after its cluster has closed, when there is no longer a window to show
        # the result.
        self.gateway.blockSignals(True)
        self.window.finish_closing()
        # Delete these objects explicitly. Qt signal connections keep them alive through references that the garbage collector cannot see.
        for part in (self.window, self.gateway, self.switcher, self):
            part.deleteLater()

    def _begin(self) -> None:
        """Start the cluster, or attach to it, in the background."""
        raise NotImplementedError

    def _end_all(self) -> None:
        """Close the cluster and its :class:`CommandGateway`. May be called from any thread."""
        raise NotImplementedError

    def _kill_all(self) -> None:
        """Force :meth:`_end_all` to finish when the shutdown is taking too long. Sessions that always close quickly do not need to override
        this method.
        """

    def _opened(self) -> None:
        """Remember the cluster's location and options, now that it has opened successfully."""
        if self._closing is not None:
            return
        library, entry = self.switcher.library, self.switcher.current
        self._has_opened = True
        note_last_cluster(self.window.settings, entry)
        self.window.context.jobs.start(
            lambda _: library.note_opened(entry),
            on_error=lambda error: _log.warning("could not add the cluster to the saved clusters: %s", error),
        )

    def _prepare_for_records(self) -> None:
        """Start the record reader process once the user turns to topics, so that the first page of records need not wait for it."""
        context = self.window.context
        link = context.selection.link
        may_click_topic = self.window.sidebar.underMouse() and bool(context.cluster.user_topics)
        if may_click_topic or context.stage.current in (TOPICS, TOPIC) or (link is not None and link.kind in TOPIC_KINDS):
            RecordReader.of(context).start()

    def _ask_to_switch(self, switch: Switch) -> None:
        ask_to_leave(self.window.context, partial(self._switch_to, switch), self.programs_in_use())

    def programs_in_use(self) -> list[str]:
        """Return the names of the clients that would be stopped or disconnected if the session closed.

        The demo's clients and the built-in consumers are excluded, because they have nothing to lose.
        """
        programs, traffic = self.window.context.services.programs, self.gateway.workload_status()
        samples = traffic.client_ids if isinstance(traffic, WorkloadStatus) and traffic.running else ()
        # Skip connections that have not sent a request yet, because there is no way to tell whether they belong to the user's clients.
        levels = [
            connection.level
            for connection in self.cluster.connections.values()
            if connection.level.apis and is_user_connection(connection.level)
        ]
        launched = self._launched_names()
        consumers = {program.spec.name for program in programs.all if program.spec.kind == "consumer"}
        connected = {
            level.client_id if is_chosen_client_id(level.client_id) else self.cluster.label_of(level.application)
            for level in levels
            if level.client_id not in samples and level.application not in launched | consumers
        }
        built_in = {program.spec.name for program in programs.all if program.is_alive}
        return sorted(connected | (built_in - consumers) | launched)

    def _launched_names(self) -> set[str]:
        """Return the names of the running applications that were started with *Run…*."""
        running = {run.id for run in self.cluster.runs.by_id.values() if run.is_running and run.command}
        return {saved.spec.application for saved in self.launcher.saved if saved.run_id in running}

    def _stop_launched(self) -> None:
        """Stop the programs that were started with *Run…*. Their members are removed, or the next start would wait for their sessions."""
        self.launcher.close()
        with suppress(HostError):
            for group_id in self.launcher.groups:
                call("remove_exited_members", group_id).execute(self.gateway.host)

    def _switch_to(self, switch: Switch) -> None:
        if self._closing is None:
            self._switch = switch
            self.window.leave()

    # --- closing ---------------------------------------------------------------------------------------------

    def _start_closing(self) -> None:
        if self._closing is None:
            if self._has_opened:
                # Of several windows, the one that is closed last is reopened.
                note_last_cluster(self.window.settings, self.switcher.current)
            self._closing = asyncio.get_running_loop().create_task(self._close(), name="kafkalab-close")

    def _end_once(self) -> Future[None]:
        if self._ending is None:
            self._ending = _in_thread(self._end_all, name="kafkalab-closing")
        return self._ending

    async def _close(self) -> None:
        """Stop the demo traffic, the brokers and the controllers while keeping the window responsive."""
        ended = asyncio.wrap_future(self._end_once())
        try:
            await asyncio.wait_for(asyncio.shield(ended), CLOSE_TIMEOUT_S)
        except TimeoutError:
            _log.error("the cluster did not stop within %s s; killing it", CLOSE_TIMEOUT_S)
            self._kill_in_background()
            try:
                await asyncio.wait_for(asyncio.shield(ended), KILLED_TIMEOUT_S)
            except TimeoutError:
                _log.error("a node did not exit after being killed")
        except Exception:
            _log.exception("shutdown failed")
        if self._switch is not None and self._switch.copy_name:
            await self._copy(self._switch)
        self._done.set()

    async def _copy(self, switch: Switch) -> None:
        """Copy the cluster that has just stopped, and switch to the copy. On failure, reopen the original and show the error."""

        def check_wanted(_done: int, _total: int) -> None:
            if self._switch is None:
                raise InterruptedError

        self.window.tell(tr("Copying {name}…").format(name=switch.target.name))
        copy = partial(self.switcher.library.duplicate, switch.target, switch.copy_name, check_wanted)
        try:
            outcome = Switch(await asyncio.wrap_future(_in_thread(copy, name="kafkalab-copy")))
        except (HostError, OSError) as error:
            outcome = Switch(switch.target, complaint=tr("Could not copy the cluster: {reason}").format(reason=tr_message(str(error))))
        if self._switch is not None:
            self._switch = outcome

    def _stop_on_logoff(self) -> None:
        """Stop the cluster synchronously on logoff or system shutdown, because Windows terminates the process when this returns."""
        self._switch = None
        if not self._done.is_set():
            self.exercises.close()
            self.lessons.leave()
            self.window.save_settings()
            if self._closing is not None:
                self._closing.cancel()
            try:
                self._end_once().result(CLOSE_TIMEOUT_S)
            except Exception:
                _log.exception("shutdown failed")
            self.lessons.wait_until_removed()
            self._done.set()

    def _quit_now(self) -> None:
        self._switch = None
        self._kill_in_background()

    def _kill_in_background(self) -> None:
        threading.Thread(target=self._kill_all, name="kafkalab-kill-all", daemon=True).start()


def _in_thread[T](job: Callable[[], T], *, name: str) -> Future[T]:
    """Run a job in a daemon thread, so that the job does not block interpreter exit."""
    done: Future[T] = Future()
    done.set_running_or_notify_cancel()

    def work() -> None:
        try:
            done.set_result(job())
        except Exception as error:  # The error is re-raised where the future is awaited.
            done.set_exception(error)

    threading.Thread(target=work, name=name, daemon=True).start()
    return done
