"""The controls of the sample traffic, in the inspector and in a dialog."""

from __future__ import annotations

from PySide6.QtCore import QObject

from kafkalab.ui.language import tr
from kafkalab.ui.model.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.dialogs.traffic import TrafficDialog
from kafkalab.ui.widgets.actions import Action
from kafkalab.ui.widgets.traffic import TrafficControls, TrafficStatus


class SampleTraffic(QObject):
    """Shows the controls in the inspector while the sample traffic's producer is selected."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self._context = context
        self._dialog: TrafficDialog | None = None
        self.controls = self._make_controls()
        context.inspector.add_extra(self.controls)
        context.selection.changed.connect(self.refresh)
        context.registry.add(
            Action(
                "traffic.settings",
                tr("Sample traffic…"),
                self._open_dialog,
                menu="Clients",
                on=[LinkKind.CLIENT, LinkKind.GROUP],
                tip=tr("Sets the rate and acks of the producer"),
            )
        )

    def refresh(self) -> None:
        """Show the present state."""
        gateway, link = self._context.gateway, self._context.selection.link
        status: TrafficStatus | None = gateway.workload_status()  # type: ignore[assignment]  # the gateway does not name the class
        client = self._context.cluster.clients.get(link.name) if link is not None and link.kind is LinkKind.CLIENT else None
        is_sample = client is not None and status is not None and client.kind == "producer" and client.client_ids == {status.client_id}
        self.controls.setVisible(is_sample and gateway.workload_running)
        self.controls.show_status(status)
        if self._dialog is not None and self._dialog.isVisible():
            self._dialog.controls.show_status(status)

    def _make_controls(self) -> TrafficControls:
        controls = TrafficControls(self._context.registry)
        controls.rate_wanted.connect(self._context.gateway.set_workload_rate)
        controls.acks_wanted.connect(self._context.gateway.set_workload_acks)
        return controls

    def _open_dialog(self) -> None:
        if self._dialog is None:
            self._dialog = TrafficDialog(self._context.window, self._make_controls())
        self._dialog.show()
        self._dialog.raise_()
        self.refresh()
