"""The app session for a cluster that KafkaLab runs.

The cluster runs in a separate process, so that busy nodes do not slow down the UI. That process loads the engine while the main window is
opening. The UI then shows the nodes as they start.
"""

import logging
import threading
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Final

from PySide6.QtCore import QSettings, Qt, Signal
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QApplication

from kafkalab.cluster.command import Call
from kafkalab.cluster.data_dir.traffic_state import TrafficState, read_traffic_state
from kafkalab.cluster.errors import DataDirInUse, HostError, PortInUse, ZooKeeperPortInUse
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.layout import BROKER, CONTROLLER, ClusterPlan, remembered_plan
from kafkalab.cluster.processes.child_process import ChildProcess
from kafkalab.cluster.saved.folders import is_of_kafka
from kafkalab.engine.common.metadata_mode import ZOOKEEPER
from kafkalab.lab.control.discovery import DIRECTORY_VARIABLE, running_labs, why_incompatible
from kafkalab.lab.workload.remote import APP_DEMO, RemoteWorkload
from kafkalab.ui.app.hosts import DeferredReader, RestartableHost
from kafkalab.ui.app.places import folder_of
from kafkalab.ui.app.session import Session
from kafkalab.ui.bridge.command_gateway import CommandGateway, CommandResult
from kafkalab.ui.bridge.saved_clusters import Switch, Switcher, lab_entry
from kafkalab.ui.bridge.settings import IDENTIFY_PROCESSES, REMOVE_EXITED_MEMBERS
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.widgets.actions import Action

if TYPE_CHECKING:
    from kafkalab.ui.app.compose_containers import ComposeContainers
    from kafkalab.ui.bridge.one_window import WindowSocket

_log = logging.getLogger(__name__)

GOODBYE_TIMEOUT_S: Final = 2.0


def _find_kafka_node(folder: Path) -> ClusterPlan | None:
    """Return the Apache Kafka node whose data is in this directory, if any. The metadata reader is imported only if a node is found."""
    known = remembered_plan(folder)
    if not is_of_kafka(folder) or (known is not None and not known.is_left_by_kafka):
        return None
    from kafkalab.cluster.data_dir.kafka_folder import find_kafka_node

    return find_kafka_node(folder)


class DesktopApp(Session):
    """Starts the cluster and the demo workload. If startup fails, it lets the user retry."""

    # Use object rather than str, because Qt would convert the reason to a plain string that cannot be translated.
    _cluster_ended = Signal(object)

    def __init__(self, app: QApplication, switcher: Switcher, settings: QSettings, process: ChildProcess | None = None) -> None:
        options, reader, cluster = switcher.current.options, DeferredReader(), ClusterModel()
        assert options is not None, "the cluster is KafkaLab's own"
        host = RestartableHost(options, reader, process)
        gateway = CommandGateway(host, lambda _: RemoteWorkload(host.running, APP_DEMO), node_name=cluster.node_name)
        gateway.earlier_demo_topic_id = (read_traffic_state(folder_of(options)) or TrafficState()).topic_id
        _expect_nodes(cluster, options)
        super().__init__(app, switcher, settings, cluster, gateway, reader)
        self.host = host
        self.launcher.detach(tr("The cluster is not running."))
        host.may_identify_processes = self.window.settings.flag(IDENTIFY_PROCESSES, True)
        host.removes_exited_members = self.window.settings.flag(REMOVE_EXITED_MEMBERS, False)
        self._settings = settings
        self._socket: WindowSocket | None = None
        self._start_again = self.window.registry.add(Action("cluster.start", tr("Start the cluster"), self.start_cluster, in_palette=False))
        self.window.data_folder = folder_of(options)
        self._containers: ComposeContainers | None = None
        if switcher.current.containers is not None:
            from kafkalab.ui.app import compose_containers

            self._containers = compose_containers.ComposeContainers(self.window, switcher.current.containers, host.forward)
        host.on_ended = self._cluster_ended.emit
        self._cluster_ended.connect(self._report_exit, Qt.ConnectionType.QueuedConnection)
        gateway.finished.connect(self._command_finished)
        self.attention.resting_changed.connect(host.set_resting)
        self.attention.abandoned_changed.connect(host.set_abandoned)

    async def run(self) -> Switch | None:
        switch = await super().run()
        if self._socket is not None:
            self._socket.close()
        return switch

    def _begin(self) -> None:
        self.window.top_bar.set_creating_topics(bool(self.host.options.topics))
        self.gateway.start_cluster()
        self._listen_for_second_instance()

    def _listen_for_second_instance(self) -> None:
        """Listen on a local socket, so that a second instance started with the same data directory can find this window."""
        # Delay this import until the window is visible, because Qt's network library is slow to load.
        try:
            from kafkalab.ui.bridge.one_window import WindowSocket
        except ImportError as error:
            _log.warning("other KafkaLab instances will not be able to find this window: %s", error)
            return
        self._socket = WindowSocket(self)
        self._socket.raise_asked.connect(self.window.come_to_front)
        self._socket.start_services = self._start_requested_services
        self._socket.listen(folder_of(self.host.options))

    def _start_requested_services(self, request: bytes) -> bool:
        from kafkalab.cluster.project.start_request import decode_request

        try:
            start = decode_request(request)
        except (ValueError, HostError) as error:
            _log.warning("a request from kafkalab up was rejected: %s", error)
            return False
        return self._closing is None and not self.launcher.why_not and self.window.context.services.start_project(start)

    def start_cluster(self) -> None:
        """Start the cluster in the background."""
        self.window.stage.banner.dismiss()
        self.gateway.start_cluster()

    def _command_finished(self, result: CommandResult) -> None:
        if result.command.name == "start_cluster":
            self._cluster_started(result)
        elif result.ok and isinstance(asked := result.command.asked, Call) and asked.name == "auto_remove_members":
            self.host.removes_exited_members = asked.values["on"]
            self.window.settings.put(REMOVE_EXITED_MEMBERS, asked.values["on"])

    def _restore_traffic(self) -> None:
        """Restore the user's demo traffic preference for this cluster. By default, demo traffic starts only on a cluster without
        user data.
        """
        options = self.host.options
        enabled = (read_traffic_state(folder_of(options)) or TrafficState()).enabled
        # Earlier versions had a single demo traffic setting for all clusters. If the user disabled it, demo traffic stays off by default.
        is_on_by_default = self._settings.value("traffic", True) in (True, "true")
        if options.topics or options.compose_file or (self.launcher.procfile is not None and not enabled):
            return
        if enabled:
            self.gateway.start_workload()
        elif enabled is None and is_on_by_default and not is_of_kafka(folder_of(options)):
            self.gateway.change_traffic("start_workload_if_unused", tr("Start the demo traffic"), RemoteWorkload.start_if_unused)

    def _cluster_started(self, result: CommandResult) -> None:
        if self._closing is not None:
            return
        self.window.top_bar.set_creating_topics(False)
        failure = result.failure
        if failure is None:
            self._opened()
            self._attach_launcher()
            with self.window.context.undo.unrecorded():
                self._restore_traffic()
            if self._containers is not None:
                self._containers.start()
            return
        # Show a button next to the error message that lets the user recover from the error.
        error = self.host.failure
        if isinstance(error, ZooKeeperPortInUse):
            self.host.options = replace(self.host.options, zookeeper_port=error.proposed_zookeeper_port)
            self._start_again.setText(tr("Start ZooKeeper on other ports"))
        elif isinstance(error, PortInUse) and error.proposed_port is not None:
            self.host.options = replace(self.host.options, port=error.proposed_port)
            self._start_again.setText(tr("Start on port {port}").format(port=error.proposed_port))
        elif isinstance(error, DataDirInUse):
            self._start_again.setText(tr("Try again"))
        else:
            self._start_again.setText(tr("Start again"))
        offered = self._start_again if self.host.may_start else None
        if offered is not None:
            self.window.apply(self.cluster.nothing_started())
        self.window.tell(tr_message(str(failure)), error=True, action=offered)
        if isinstance(error, PortInUse):
            self._offer_lab_on(error.port)

    def _offer_lab_on(self, port: int) -> None:
        """If another KafkaLab has the port, offer to open its cluster in this window."""
        lab = next((lab for lab in running_labs() if f":{port}," in f"{lab.bootstrap_servers},"), None)
        if lab is None or why_incompatible(lab):
            return
        text = tr("Another KafkaLab is running on port {port}: {name} (pid {pid}).").format(port=port, name=lab.name, pid=lab.pid)
        self.window.tell(text, action=self._start_again)
        open_it = QAction(tr("Open that cluster"), self)
        open_it.triggered.connect(lambda: self.switcher.switch_asked.emit(Switch(lab_entry(lab))))
        self.window.stage.banner.offer(open_it)

    def _attach_launcher(self) -> None:
        pid = self.host.running().pid
        if self.host.options.control is None:
            self.launcher.detach(tr("Running a program needs the control API, which is off. Start KafkaLab without --no-control."))
        elif (lab := next((lab for lab in running_labs() if lab.pid == pid), None)) is None:
            text = tr("Programs cannot be run, because the cluster could not be registered. Set {variable} to a writable directory.")
            self.launcher.detach(text.format(variable=DIRECTORY_VARIABLE))
        else:
            self.launcher.attach(lab.url, lab.token)

    def _report_exit(self, why: str) -> None:
        if self._closing is None and self.host.may_start:
            self.launcher.detach(tr("The cluster is not running."))
            self._start_again.setText(tr("Start again"))
            self.window.tell(
                tr("{reason} The cluster's nodes have also stopped.").format(reason=tr_message(why)), error=True, action=self._start_again
            )

    def _end_all(self) -> None:
        self._stop_launched()
        if self._containers is not None:
            self._containers.stop()
        # Close the demo clients first, so that they can leave their group while the brokers are still up. The join() below may time out
        # during a slow command, such as a controlled shutdown. That command then fails when the cluster is closed.
        commands = threading.Thread(target=self.gateway.close, name="kafkalab-gateway-close", daemon=True)
        commands.start()
        commands.join(GOODBYE_TIMEOUT_S)
        self.host.close()
        commands.join(GOODBYE_TIMEOUT_S)

    def _kill_all(self) -> None:
        self.host.kill_all()
        if self._containers is not None:
            self._containers.stop(at_once=True)


def _expect_nodes(cluster: ClusterModel, options: ClusterOptions) -> None:
    nodes = {}
    with suppress(HostError):  # Ignore the error here. It is reported later, when the cluster fails to start.
        nodes = options.node_roles()
        if (left_by_kafka := _find_kafka_node(folder_of(options))) is not None:
            nodes = {node.node_id: node.roles for node in left_by_kafka.nodes}
        else:
            nodes = options.node_roles(folder_of(options))
    for node_id, roles in nodes.items():
        cluster.expect_node(node_id, is_broker=BROKER in roles, is_controller=CONTROLLER in roles, is_zookeeper=ZOOKEEPER in roles)
