"""Adds the actions and the dialog for demo traffic."""

from PySide6.QtCore import QObject

from kafkalab.ui.features.traffic.controls import TrafficControls
from kafkalab.ui.features.traffic.reset import RESET_DEMO, DemoReset
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENTS
from kafkalab.ui.widgets.actions import Action
from kafkalab.ui.widgets.form import FormDialog


def install(context: WindowContext) -> None:
    """Add the feature to a window."""
    SampleTraffic(context)
    DemoReset(context)


class SampleTraffic(QObject):
    """Starts and stops the demo traffic, and says why if it stops by itself."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self._context = context
        gateway = self._gateway = context.gateway
        on = [LinkKind.CLUSTER, CLIENTS]
        context.registry.add(
            Action(
                "traffic.start",
                tr("Start demo traffic"),
                gateway.start_workload,
                why_not=self._why_no_start,
                in_palette=False,
                needs="run_traffic",
            ),
            Action(
                "traffic.toggle",
                tr("Start demo traffic"),
                lambda: gateway.stop_workload() if gateway.workload_running else gateway.start_workload(),
                menu="Clients",
                bar="Cluster",
                order=30,
                on=on,
                shortcut="Ctrl+T",
                tip=tr("Writes keyed records to a demo topic with one producer and reads them with two consumer groups."),
                label=lambda: tr("Stop demo traffic") if gateway.workload_running else tr("Start demo traffic"),
                why_not=self._why_no_toggle,
                needs="run_traffic",
            ),
            Action(
                "traffic.settings",
                tr("Demo traffic…"),
                self._open_dialog,
                menu="Clients",
                on=on,
                tip=tr("Sets the producer's send rate and acks setting"),
                needs="run_traffic",
            ),
        )
        self._stop_reason = ""
        self._dialog: tuple[FormDialog, TrafficControls] | None = None
        context.changed.connect(self._refresh)

    def _why_no_toggle(self) -> str:
        under_way = {command.name for command in self._gateway.under_way}
        if under_way & {"start_workload", "start_workload_if_unused", "stop_workload", RESET_DEMO}:
            return tr("The demo traffic is starting or stopping.")
        # A broker has an address while it is still loading its logs.
        if "start_cluster" in under_way or not self._context.bootstrap:
            return tr("The cluster is still starting.")
        return ""

    def _why_no_start(self) -> str:
        return tr("The demo traffic is already running.") if self._gateway.workload_running else self._why_no_toggle()

    def _refresh(self) -> None:
        status = self._gateway.workload_status()
        if status is not None and status.stop_reason != self._stop_reason:
            self._stop_reason = status.stop_reason
            self._context.registry.refresh()
            if status.stop_reason:
                self._context.tell(tr_message(status.stop_reason))
        if self._dialog is not None and self._dialog[0].isVisible():
            self._dialog[1].show_status(status)

    def _open_dialog(self) -> None:
        if self._dialog is None:
            dialog = FormDialog(self._context.window, tr("Demo traffic"), is_kept=True)
            controls = TrafficControls(self._context.registry)
            self._dialog = (dialog, controls)
            controls.rate_wanted.connect(self._gateway.set_workload_rate)
            controls.acks_wanted.connect(self._gateway.set_workload_acks)
            controls.setFixedWidth(380)
            dialog.body.addWidget(controls)
            controls.setFocus()
            # Let the dialog grow to fit an error message.
            dialog.column.setSizeConstraint(dialog.column.SizeConstraint.SetFixedSize)
        self._dialog[0].present()
        self._refresh()
