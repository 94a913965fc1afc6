"""The tab that shows a group's rebalances, one at a time, above its current assignments."""

from collections.abc import Callable
from math import isfinite
from typing import Final

from PySide6.QtCore import QAbstractItemModel, Qt
from PySide6.QtWidgets import QPushButton, QSizePolicy, QWidget

from kafkalab.ui.features.groups.assignment_matrix import AssignmentMatrix
from kafkalab.ui.features.groups.lanes import Chart, cause_of, chart_of, counterpart_of
from kafkalab.ui.features.groups.lanes_plot import LanesPlot, span_words
from kafkalab.ui.itemmodels.tables import text_table
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.rebalances import Rebalance
from kafkalab.ui.model.why import Moment
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.formats import format_ago, format_clock
from kafkalab.ui.theme.tokens import DOCK_PADDING, ROW_HEIGHT
from kafkalab.ui.widgets.basic import ElidedLabel, LinkLabel
from kafkalab.ui.widgets.boxes import hbox, scroll_area, set_background, vbox
from kafkalab.ui.widgets.cards import GAP, card, titled_card

PLOT_HEIGHT_RESERVED: Final = 380
"""Up to this height, the lanes push the assignments down instead of scrolling."""


class RebalancesTab(StageView):
    """Shows the latest rebalance, unless the user has gone back to an earlier one. If the group has handled the same change with another
    protocol before, that rebalance is shown below it for comparison.
    """

    PARTS = (Part.GROUPS, Part.RATES, Part.TIMELINE)

    def __init__(self, context: WindowContext, chosen: Callable[[], Group | None]) -> None:
        super().__init__()
        self._cluster, self._chosen = context.cluster, chosen
        self._pinned: Rebalance | None = None
        self._drawn: object = None
        self.charts: list[Chart] = []
        self.title, self.cause = ElidedLabel("", "muted"), ElidedLabel("", "strong")
        self.earlier, self.later = QPushButton(tr("Earlier")), QPushButton(tr("Later"))
        self.earlier.clicked.connect(lambda: self._go(-1))
        self.later.clicked.connect(lambda: self._go(1))
        self.why = LinkLabel(tr("Why?"))
        self.why.clicked.connect(lambda: self._ask_why(context))
        self.plot = LanesPlot(context)
        scroll = scroll_area(self.plot, tr("Rebalances"))
        head = QWidget()
        hbox((self.cause, 1), (self.title, 1), self.why, self.earlier, self.later, on=head, margins=(DOCK_PADDING, 4, 4, 0), spacing=8)
        head.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
        self.to_timeline = LinkLabel(tr("Show changes in the timeline"))
        self.to_timeline.clicked.connect(lambda: self._show_timeline(context))
        self.matrix = AssignmentMatrix(context.selection)
        self.matrix.context_requested.connect(self.context_requested)
        assignments = scroll_area(self.matrix, self.matrix.accessibleName())
        set_background(assignments.viewport(), "panel")
        assignments.setMinimumHeight(3 * ROW_HEIGHT)
        assignments.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)
        members = titled_card(tr("Partition assignments by member"), assignments, controls=[self.to_timeline])
        margins = (DOCK_PADDING, GAP, DOCK_PADDING, GAP)
        self._column = vbox(card(head, scroll), (members, 2), on=self, margins=margins, spacing=GAP)
        set_background(self, "stage")
        self._scroll = scroll
        context.selection.changed.connect(self._refresh_when_seen)

    def refresh(self) -> None:
        """Show the rebalance's progress so far."""
        super().refresh()
        group, (history, place) = self._chosen(), self._history()
        self.matrix.set_group(group, {topic.name: topic.colour for topic in self._cluster.topics.values()})
        self._scroll.setVisible(bool(history))
        self.cause.setVisible(bool(history))
        self.title.setAlignment(Qt.AlignmentFlag.AlignVCenter | (Qt.AlignmentFlag.AlignRight if history else Qt.AlignmentFlag.AlignLeft))
        self._column.setStretch(0, 3 if history else 0)
        self.earlier.setEnabled(place > 0)
        self.later.setEnabled(place < len(history) - 1)
        self.why.setVisible(bool(history))
        if group is None or not history:
            self.charts, self._drawn = [], None
            self.plot.show_charts([])
            self.cause.set_text("")
            self.title.set_text(
                tr("Rebalances appear here when a consumer joins or leaves while the app is running.")
                if self._cluster.can("see_requests")
                else tr("Rebalance details are not available for attached clusters.")
            )
            return
        shown = history[place]
        if self._drawn != (drawn := (shown, len(shown.steps), shown.ended_ms, shown.cause, group.member_names)):
            compared = filter(None, (shown, counterpart_of(shown, history[:place])))
            self.charts, self._drawn = [chart_of(rebalance, group.member_names) for rebalance in compared], drawn
            self.plot.show_charts(self.charts)
            self._scroll.setMinimumHeight(min(self.plot.minimumHeight(), PLOT_HEIGHT_RESERVED))
            self.cause.set_text(tr("Cause: {cause}").format(cause=cause_of(shown, group.member_names)))
        self.plot.show_time(self._cluster.now_ms)
        self.title.set_text(f"{group.group_id} · {place + 1} / {len(history)} · {self._summary_text(group, shown)}")

    def facts_table(self) -> QAbstractItemModel:
        """Return the rebalance timeline as a table, for export."""
        rows = [
            (lane.title, *(format_clock(at_ms) if isfinite(at_ms) else "" for at_ms in (span.start_ms, span.end_ms)), span_words(span))
            for chart in self.charts[:1]
            for lane in chart.lanes
            for span in lane.spans
        ]
        return text_table((tr("Partition"), tr("Since"), tr("Until"), tr("State")), rows)

    def _summary_text(self, group: Group, shown: Rebalance) -> str:
        change = tr("epoch {old} → {new}") if group.is_consumer_type else tr("generation {old} → {new}")
        if shown.ended_ms is None:
            return tr("in progress")
        when = tr("end time unknown") if shown.is_cut_short else format_ago(self._cluster.now_ms - shown.ended_ms)
        return f"{change.format(old=shown.old_generation, new=shown.generation)} · {when}"

    def _history(self) -> tuple[list[Rebalance], int]:
        """Return the group's rebalance history, and the index of the entry to display."""
        group = self._chosen()
        log = None if group is None else self._cluster.group_tracker.rebalance_logs.get(group.group_id)
        history = [] if log is None else list(log.rebalances)
        return history, history.index(self._pinned) if self._pinned in history else len(history) - 1

    def _ask_why(self, context: WindowContext) -> None:
        group, (history, place) = self._chosen(), self._history()
        if group is not None and history:
            context.ask_why(Moment(group.link, history[place].began_ms))

    def _show_timeline(self, context: WindowContext) -> None:
        if (group := self._chosen()) is not None:
            context.services.show_timeline(group.link)

    def _go(self, steps: int) -> None:
        history, place = self._history()
        self._pinned = history[place + steps] if 0 <= place + steps < len(history) - 1 else None
        self.refresh()
