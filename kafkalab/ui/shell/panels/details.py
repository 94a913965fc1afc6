"""The Details tab, which shows the properties and timeline of the entity displayed on the current page."""

from collections.abc import Callable

from kafkalab.ui.language import tr
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.listings.timeline_subjects import recent_rows
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.inspection.inspector import InspectorPanel
from kafkalab.ui.shell.panels.timeline_table import PageTimeline
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.shell.parts.stage import Tab
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import EmptyState
from kafkalab.ui.widgets.boxes import hbox
from kafkalab.ui.widgets.cards import GAP, titled_card


def add_details(context: WindowContext, page: str) -> Tab:
    """Add the Details tab as a page's last tab."""
    return context.add_tab(page, "details", tr("Details"), lambda: DetailsTab(context, lambda: context.stage.pages[page].subject), order=90)


class DetailsTab(StageView):
    """Shows an entity's properties and its timeline in two side-by-side cards."""

    PARTS = tuple(Part)

    def __init__(self, context: WindowContext, thing: Callable[[], Link | None]) -> None:
        super().__init__()
        self._context = context
        self._thing = thing
        self._shown = Selection(self)
        self._shown.changed.connect(self._on_selection_changed)
        self.facts = InspectorPanel(context.cluster, self._shown, context.registry, is_on_page=True)
        self.facts.hides_status = lambda: context.hides_diagnoses
        self.facts.action_requested.connect(context.take_notice_action)
        self.timeline = PageTimeline(context)
        self._nothing = EmptyState(tr("No events since the cluster was opened."), role="panel")
        properties = titled_card(tr("Properties"), self.facts)
        events = titled_card(tr("Timeline"), self.timeline, self._nothing)
        hbox((properties, 1), (events, 2), on=self, margins=(DOCK_PADDING, GAP, DOCK_PADDING, GAP), spacing=GAP)
        context.selection.changed.connect(lambda _: self._refresh_when_seen())

    def refresh(self) -> None:
        """Show the current state."""
        super().refresh()
        link, cluster = self._thing(), self._context.cluster
        self._shown.select(link)
        self.facts.refresh(cluster.now_ms)
        rows = recent_rows(cluster, link)
        self.timeline.show_rows(link, rows)
        self.timeline.setVisible(bool(rows))
        self._nothing.setVisible(not rows)

    def _on_selection_changed(self, link: Link | None) -> None:
        if link is not None and link != self._thing():
            self._context.show_link(link)
            self._refresh_when_seen()
