"""Adapts the UI to an external cluster, which KafkaLab can access only as an ordinary Kafka client. The UI explains which features are
unavailable, and reports when the connection is lost.
"""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QObject, Signal

from kafkalab.ui.bridge.saved_clusters import CLIENT_COMMANDS, NEEDS_OWN_CLUSTER
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.model.attached_cluster import AttachedModel
from kafkalab.ui.model.core.attachment import why_read_only
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENTS
from kafkalab.ui.shell.services.requests import REQUESTS
from kafkalab.ui.theme.formats import format_clock

_NO_PAGE: Final = {
    "failover": translatable(
        "Failover details are not available for attached clusters. The timeline lists the leader changes that KafkaLab observes."
    ),
    "metadata_log": translatable("Brokers do not serve the metadata log to clients."),
    CLIENTS: translatable("The client list is not available for attached clusters. See Groups for consumer group members."),
    REQUESTS: translatable(
        "Requests cannot be captured on attached clusters. To capture them, connect your client to a cluster managed by KafkaLab."
    ),
}
_NEED_NODES: Final = (
    "node.",
    "link.",
    "log.roll",
    "log.clean",
    "disk.",
    "clock.",
    "quorum.",
    "broker.",
    "cluster.restart_down",
    "requests.",
    "rules.",
    "java.",
    "schemas.start",
    "schemas.stop",
    "registry.port",
)
_CHANGE: Final = ("command.", "topic.create", "topic.delete", "partition.", "cluster.elect")
"""UI actions whose names start with one of these prefixes are disabled when the cluster is read-only. As additional safeguards, each UI
feature checks for read-only mode, and the backend rejects all commands.
"""


class AttachedWindow(QObject):
    """Adapts the main window to an external cluster. The changes last until the window closes."""

    first_contact = Signal()

    def __init__(self, context: WindowContext, cluster: AttachedModel) -> None:
        super().__init__(context)
        self._context = context
        self._cluster = cluster
        self._had_contact = False
        self._complaint = ""
        context.restrict(pages=_why_no_page, actions=self._why_no_action)
        stage = context.stage
        if stage.tab_of(CLIENTS).why_not():
            (stage.show_page if stage.current == CLIENTS else stage.choose_tab)(CLIENTS, "groups")
        context.changed.connect(self._update_connection_status)

    def _why_no_action(self, name: str) -> str:
        kind, _, command = name.partition(".")
        if name.startswith(_NEED_NODES) or (kind == "command" and command not in CLIENT_COMMANDS):
            return tr(NEEDS_OWN_CLUSTER)
        if kind == "traffic":
            return tr("Demo traffic is only available on clusters managed by KafkaLab.")
        if name == "clients.connect":
            return tr("Clients connect to the address shown in the top bar. KafkaLab cannot detect the cluster's other listeners.")
        return why_read_only(self._cluster.attachment) if name.startswith(_CHANGE) else ""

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


def _why_no_page(view: str, tab: str) -> str:
    is_about_clients = view == CLIENTS and tab in ("all", "connections")
    reason = _NO_PAGE.get(CLIENTS if is_about_clients else REQUESTS if view == REQUESTS or tab == "requests" else tab)
    return "" if reason is None else f"{tr('Not available for an attached cluster.')}\n{tr(reason)}"
