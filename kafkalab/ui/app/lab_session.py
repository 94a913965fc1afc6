"""The app session for a KafkaLab cluster that runs in another process, such as ``kafkalab serve`` or a test."""

import threading

from PySide6.QtCore import QSettings, Qt, Signal
from PySide6.QtWidgets import QApplication

from kafkalab.lab.control.discovery import RunningLab
from kafkalab.lab.control.mirror import LabMirror
from kafkalab.ui.app.hosts import DeferredReader
from kafkalab.ui.app.own_session import GOODBYE_TIMEOUT_S
from kafkalab.ui.app.session import Session
from kafkalab.ui.bridge.command_gateway import CommandGateway, CommandResult
from kafkalab.ui.bridge.saved_clusters import Switcher
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel


class LabSession(Session):
    """A UI session for a KafkaLab cluster that is already running. It supports every feature except demo traffic. The cluster keeps running
    when the app exits, and is not added to the saved clusters.
    """

    # Declare the signal's argument as object rather than str. Otherwise, Qt would convert the translatable message to a plain string, which
    # cannot be translated.
    _contact_lost = Signal(object)

    def __init__(self, app: QApplication, switcher: Switcher, settings: QSettings, lab: RunningLab) -> None:
        cluster, host, reader = ClusterModel(), LabMirror(lab), DeferredReader()
        reader.attach(host.hub)
        super().__init__(app, switcher, settings, cluster, CommandGateway(host, node_name=cluster.node_name), reader)
        self.host = host
        self.launcher.attach(lab.url, lab.token)
        self.window.context.withhold("run_traffic", tr("Demo traffic is not available in this window."))
        host.on_ended = host.on_silent = self._contact_lost.emit
        self._contact_lost.connect(self._show_error, Qt.ConnectionType.QueuedConnection)
        self.gateway.finished.connect(self._command_finished)

    def programs_in_use(self) -> list[str]:
        """The names of the clients that this window has started. Closing the session does not affect the cluster's other clients."""
        built_in = {program.spec.name for program in self.window.context.services.programs.all if program.is_alive}
        return sorted(built_in | self._launched_names())

    def _begin(self) -> None:
        self.gateway.start_cluster()

    def _command_finished(self, result: CommandResult) -> None:
        if result.command.name != "start_cluster" or self._closing is not None:
            return
        if result.failure is None:
            self.window.data_folder = self.host.data_dir
        else:
            self._show_error(result.failure.answer)

    def _show_error(self, reason: str) -> None:
        self.window.tell(tr_message(reason), error=True, action=self.window.registry["clusters.show"])

    def _end_all(self) -> None:
        self._stop_launched()
        self.host.close()
        # The window can close without waiting for a slow command, because the command continues to run in the cluster's process.
        commands = threading.Thread(target=self.gateway.close, name="kafkalab-gateway-close", daemon=True)
        commands.start()
        commands.join(GOODBYE_TIMEOUT_S)
