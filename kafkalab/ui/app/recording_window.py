"""The window that shows a recording file, without a live cluster."""

from collections.abc import Callable
from pathlib import Path
from typing import Final, NoReturn

from PySide6.QtCore import QObject, QSettings, QTimer, Signal

from kafkalab.analysis.recording.about import SCENARIO_SOURCE
from kafkalab.analysis.recording.recording import Recording
from kafkalab.cluster.command import Call
from kafkalab.cluster.commands.cluster import ForwardedCommands
from kafkalab.cluster.errors import HostError
from kafkalab.common.texts import translatable
from kafkalab.records.formats.recorded import recorded_registry
from kafkalab.ui.bridge.command_gateway import CommandGateway
from kafkalab.ui.bridge.recording_feed import RecordingFeed
from kafkalab.ui.bridge.settings import WindowSettings
from kafkalab.ui.features.history.panel import ScenarioPanel
from kafkalab.ui.features.history.steps import recorded_scenario
from kafkalab.ui.features.recordings.failure import show_failure
from kafkalab.ui.features.recordings.saved_view import show_view
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.attached_cluster import AttachedModel
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.attachment import ATTACHED_SOURCE, Attachment
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLUSTER, FLOW
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.theme.formats import format_clock
from kafkalab.ui.theme.plain_text import window_title

HIDDEN_MAX_MS: Final = 2_000


class _RecordedHost(ForwardedCommands):
    """A backend that reads captured requests from a recording. It deliberately has no bootstrap address, so that opening a recording cannot
    make the app connect to a server.
    """

    def __init__(self, recording: Recording) -> None:
        self.read_requests = recording.read_requests

    def _raise_not_running(self) -> NoReturn:
        raise HostError(translatable("The cluster is not running."))

    def start(self) -> None:
        self._raise_not_running()

    def wait_until_ready(self, timeout: float) -> None:
        self._raise_not_running()

    def execute(self, call: Call) -> object:
        self._raise_not_running()

    bootstrap_servers = access = reach = property(_raise_not_running)


class RecordingWindow(QObject):
    """A window that shows a recording at a given point in time.

    If the recording is slow to load, the window opens without waiting for it. The window seeks to the requested time later, unless the user
    has navigated elsewhere by then.

    :param at_ms: the time to show. The default is the moment and the page that were showing when the recording was saved. Failing that,
        it is the recorded failure, the first scenario step or the end of the recording.
    :param extend: adds a page on which the caller explains the recorded failure.
    """

    closed = Signal()

    def __init__(
        self,
        path: Path,
        recording: Recording,
        settings: QSettings | WindowSettings,
        at_ms: float | None = None,
        extend: Callable[[WindowContext], None] | None = None,
    ) -> None:
        super().__init__()
        about = recording.about
        model = AttachedModel(Attachment(about.bootstrap_servers, is_read_only=True)) if about.source == ATTACHED_SOURCE else ClusterModel()
        for node in about.nodes:
            model.expect_node(
                node.node_id,
                is_broker=node.is_broker,
                is_controller=node.is_controller,
                is_zookeeper=node.is_zookeeper,
                address=node.address,
            )
        self._gateway = CommandGateway(_RecordedHost(recording), parent=self, node_name=model.node_name)
        self.window = MainWindow(model, self._gateway, settings, has_cluster=False, extend=extend)
        self._shows_failure = extend is None
        if about.schemas:
            formats_of(self.window.context).set_own_registry(recorded_registry(about.schemas))
        scenario = recorded_scenario(recording) if about.source == SCENARIO_SOURCE else None
        self.scenario_panel = None if scenario is None else ScenarioPanel(self.window.context, scenario)
        if self.scenario_panel is not None:
            self.window.docks.add_guide(self.scenario_panel)
        self.window.setWindowTitle(window_title(f"{path.name} – KafkaLab"))
        self.window.stage.show_page(*((FLOW, "") if scenario is None else (CLUSTER, "main")))
        self._first_page = self.window.stage.current
        self.window.closing.connect(self._close)
        self._recording = recording
        self._name = " · ".join(filter(None, (path.name, about.title, "" if about.has_contents else tr("without keys and values"))))
        self._view = None if at_ms else about.view
        default_ms = about.failure_ms or (scenario.steps[0].moment_ms if scenario else recording.end_ms)
        opens_at_ms = at_ms or (default_ms if self._view is None else self._view.at_ms)
        self._wanted_ms: float | None = opens_at_ms
        self.feed = RecordingFeed(recording, self.window.history, opens_at_ms, self.window.context)
        self.feed.changed.connect(self.window.apply)
        self.feed.advanced.connect(self._on_load_progress)
        self._has_begun = False
        self.window.context.moment_changed.connect(self._cancel_pending_seek)
        if recording.warning:
            self.window.tell(tr_message(recording.warning), error=True)
        self._appear = QTimer(self, singleShot=True)
        self._appear.timeout.connect(self.window.show)
        self._appear.start(HIDDEN_MAX_MS)
        self.feed.read_some()

    def _on_load_progress(self) -> None:
        context, history, recording = self.window.context, self.window.history, self._recording
        context.recording_words = self._name
        if self.feed.is_reading:
            share = (history.end_ms - recording.start_ms) / max(recording.end_ms - recording.start_ms, 1)
            context.recording_words += " · " + tr("reading… {percent}%").format(percent=int(100 * share))
        if (wanted_ms := self._wanted_ms) is not None and (history.end_ms > wanted_ms or not self.feed.is_reading):
            self._wanted_ms = None
            self._arrive(wanted_ms)
            if self._appear.isActive():
                self._appear.stop()
                self.window.show()
        elif wanted_ms is not None:
            context.recording_words += " · " + tr("the view will jump to {time} after the recording has loaded").format(
                time=format_clock(wanted_ms)
            )
            if not self._has_begun:
                context.player.show(history.start_ms)
        self._has_begun = True
        if self.feed.is_damaged:
            text = tr("The recording is corrupt and can only be shown up to {time}.").format(time=format_clock(history.end_ms))
            context.tell(tr("The recording is corrupt and cannot be shown.") if history.is_empty else text, error=True)
        self.window.past_bar.refresh()
        self.window.strip.refresh()

    def _arrive(self, at_ms: float) -> None:
        context, recording = self.window.context, self._recording
        if self._view is not None:
            context.player.show(at_ms)
            if context.stage.current == self._first_page:
                show_view(context, self._view)
            return
        context.player.show(self.window.history.moment_of(at_ms), is_event=True)
        if self.scenario_panel is not None:
            self.scenario_panel.show_sight()
        elif self._shows_failure and at_ms == recording.about.failure_ms:
            show_failure(context, tr_message(recording.warning))

    def _cancel_pending_seek(self) -> None:
        if self._has_begun:
            self._wanted_ms = None

    def _close(self) -> None:
        self.feed.stop()
        self._appear.stop()
        self._gateway.close()
        # Defer the call, because Qt ignores close() while another close event is being handled.
        QTimer.singleShot(0, self, self._finish)

    def _finish(self) -> None:
        self.window.finish_closing()
        self.window.deleteLater()
        self.deleteLater()
        self.closed.emit()
