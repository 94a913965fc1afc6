"""Keeps the page of a run open when its program connects under another name."""

from PySide6.QtCore import QObject

from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage import CLIENT


class RunFollower(QObject):
    """A run is listed under a provisional name, which disappears when an application claims the run."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(context)
        self._context = context
        context.frame_changed.connect(self._follow)

    def _follow(self, change: ChangeSet) -> None:
        context = self._context
        if Part.APPLICATIONS not in change or context.stage.current != CLIENT:
            return
        link = context.selection.latest(LinkKind.APPLICATION, LinkKind.GROUP)
        if link is None or link.kind is not LinkKind.APPLICATION or context.cluster.exists(link):
            return
        for application in context.cluster.applications.values():
            if any(run.name == link.name for run in application.tracked_runs):
                context.show_link(application.link)
                return
