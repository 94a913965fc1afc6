"""The app session for an external cluster."""

from PySide6.QtCore import QSettings
from PySide6.QtWidgets import QApplication

from kafkalab.ui.app.attached_focus import focus_of
from kafkalab.ui.app.hosts import AttachedHost, DeferredReader
from kafkalab.ui.app.session import Session
from kafkalab.ui.bridge.command_gateway import CommandGateway
from kafkalab.ui.bridge.saved_clusters import Switcher
from kafkalab.ui.features.clusters.attached import AttachedWindow
from kafkalab.ui.language import tr_message
from kafkalab.ui.model.attached_cluster import AttachedModel
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.changes import ChangeSet, Part


class AttachedSession(Session):
    """The app session for an external cluster. It runs no demo traffic, and leaves the cluster running on exit."""

    def __init__(self, app: QApplication, switcher: Switcher, settings: QSettings) -> None:
        entry = switcher.current
        attachment, reader = Attachment(entry.address, entry.is_read_only, entry.properties_file), DeferredReader()
        cluster = AttachedModel(attachment)
        host = AttachedHost(attachment, reader, switcher.library.configs_file(entry))
        super().__init__(app, switcher, settings, cluster, CommandGateway(host, node_name=cluster.node_name), reader)
        self.host = host
        AttachedWindow(self.window.context, cluster).first_contact.connect(self._opened)
        self.attention.changed.connect(host.set_attended)
        context = self.window.context
        context.stage.tab_changed.connect(self._update_focus)
        context.selection.changed.connect(self._update_focus)
        context.changed.connect(self._follow_groups)

    def _follow_groups(self, change: ChangeSet) -> None:
        if change.touches(Part.GROUPS, Part.TOPICS):
            self._update_focus()

    def _update_focus(self) -> None:
        stage = self.window.context.stage
        self.host.show(focus_of(self.cluster, stage.current, stage.tab.key, stage.page.subject))

    def _begin(self) -> None:
        context = self.window.context
        show_clusters = context.registry["clusters.show"]
        context.jobs.start(
            lambda _: self.host.start(), on_error=lambda error: context.tell(tr_message(str(error)), error=True, action=show_clusters)
        )

    def _end_all(self) -> None:
        self.host.close()
        self.gateway.close()
