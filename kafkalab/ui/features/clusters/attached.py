"""Reports when the connection to an external cluster is made or lost."""

from PySide6.QtCore import QObject, Signal

from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.attached_cluster import AttachedModel
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENTS
from kafkalab.ui.theme.formats import format_clock


class AttachedWindow(QObject):
    """Adapts the main window to an external cluster. The changes last until the window closes."""

    first_contact = Signal()

    def __init__(self, context: WindowContext, cluster: AttachedModel) -> None:
        super().__init__(context)
        self._context = context
        self._cluster = cluster
        self._had_contact = False
        self._complaint = ""
        stage = context.stage
        if stage.tab_of(CLIENTS).why_not():
            (stage.show_page if stage.current == CLIENTS else stage.choose_tab)(CLIENTS, "groups")
        context.changed.connect(self._update_connection_status)

    def _update_connection_status(self) -> None:
        if self._cluster.contact is not None and not self._had_contact:
            self._had_contact = True
            self.first_contact.emit()
        complaint, banner = self._current_error(), self._context.stage.banner
        if complaint and complaint != self._complaint:
            self._context.tell(complaint, error=True, action=self._context.registry["clusters.show"])
        elif not complaint and self._complaint and banner.text() == self._complaint:
            banner.dismiss()
        self._complaint = complaint

    def _current_error(self) -> str:
        contact, loss = self._cluster.contact, self._cluster.loss
        if loss is None:
            return ""
        if contact is None:
            return tr("Not connected. {reason} Retrying…").format(reason=tr_message(loss.cause))
        text = tr("Connection lost. Showing data from {time}. {reason} Retrying…")
        return text.format(time=format_clock(contact.at_ms), reason=tr_message(loss.cause))
