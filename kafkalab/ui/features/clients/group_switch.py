"""The control that switches between the groups of an application."""

from PySide6.QtWidgets import QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENT
from kafkalab.ui.shell.services.applications import shown_application
from kafkalab.ui.widgets.basic import Chooser, label
from kafkalab.ui.widgets.boxes import hbox


class GroupSwitch(QWidget):
    """Lists the groups of the displayed application. It is empty unless there are several."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._groups: tuple[str, ...] = ()
        self._title, self.chooser = label(tr("Group"), "muted"), Chooser(tr("Group"))
        self.chooser.activated.connect(lambda place: context.selection.select(Link.group(self._groups[place])))
        hbox(self._title, self.chooser, on=self, margins=0, spacing=8)
        for signal in (context.changed, context.selection.changed, context.stage.page_changed):
            signal.connect(self._refresh)

    def _refresh(self) -> None:
        if self._context.stage.current != CLIENT:
            return
        _, application, group = shown_application(self._context)
        self._groups = () if application is None else application.groups
        self.chooser.offer(self._groups, "" if group is None else group.group_id)
        for widget in (self._title, self.chooser):
            widget.setVisible(len(self._groups) > 1)
