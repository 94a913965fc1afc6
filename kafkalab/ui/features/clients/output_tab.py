"""The Output tab of an application's page."""

from PySide6.QtCore import QAbstractItemModel

from kafkalab.ui.features.clients.output_panel import OutputPanel
from kafkalab.ui.features.clients.roster import Roster, RosterPage
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.cards import GAP


class OutputTab(RosterPage):
    """Limits an output panel to the application that the page shows."""

    PARTS = (Part.APPLICATIONS, Part.STATUSES)

    def __init__(self, context: WindowContext, roster: Roster) -> None:
        super().__init__(context, roster)
        self.panel = OutputPanel(context, shows_services=False)
        self._column.setContentsMargins(DOCK_PADDING, GAP, DOCK_PADDING, GAP)
        self._column.addWidget(self.panel)
        self.refresh()

    def refresh(self) -> None:
        super().refresh()
        application = self._roster.application
        self.panel.set_services(["" if application is None else application.name])

    def show_moment(self, at_ms: float) -> None:
        """Select the first line that was printed at or after a time."""
        self.refresh()
        self.panel.show_moment(at_ms)

    def facts_table(self) -> QAbstractItemModel:
        """Return the lines, for export."""
        return self.panel.facts_table()
