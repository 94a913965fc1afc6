"""The table of all groups, the one with the largest lag first."""

from __future__ import annotations

from contextlib import suppress
from typing import Final

from PySide6.QtCore import QPointF, QRectF
from PySide6.QtGui import QColor, QHideEvent, QPainter, QPen
from PySide6.QtWidgets import QStyleOptionViewItem

from kafkalab.engine.client.client import KafkaClient
from kafkalab.engine.client.errors import BrokerError, Unreachable
from kafkalab.engine.client.offsets import timestamp_at
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.features.groups.rows import COLUMNS, CURVE_COLUMN, LAG_COLUMN, WIDTHS
from kafkalab.ui.itemmodels.roles import Index
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.changes import Part
from kafkalab.ui.model.entities import Group
from kafkalab.ui.model.links import LinkKind
from kafkalab.ui.model.rates import HISTORY_POINTS_MAX
from kafkalab.ui.shell.changes.parts import stage_column
from kafkalab.ui.shell.changes.query import Query
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.stage_view import StageView
from kafkalab.ui.shell.table_panel import TablePanel
from kafkalab.ui.theme.painter import TextDelegate

ASK_INTERVAL_S: Final = 1.0
FETCHES_MAX: Final = 25
"""In each interval. A fetch brings a whole batch."""
SAMPLES_PER_POINT: Final = 8

Place = tuple[str, TopicPartition]


class _LagCurve(TextDelegate):
    def __init__(self, context: WindowContext, panel: TablePanel[Group]) -> None:
        super().__init__(panel)
        self._context = context
        self._panel = panel

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        self._panel.table.itemDelegate().paint(painter, option, index)
        newest_first = list(self._panel.model.rows[index.row()].lag_history.values)[::-SAMPLES_PER_POINT]
        area = QRectF(option.rect).adjusted(8, 5, -4, -5)
        step, scale = area.width() * SAMPLES_PER_POINT / HISTORY_POINTS_MAX, area.height() / max([1, *newest_first])
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(QPen(QColor(self._context.theme.accent), 1))
        painter.drawPolyline([QPointF(area.right() - step * age, area.bottom() - lag * scale) for age, lag in enumerate(newest_first)])
        painter.restore()


class GroupsOverview(StageView):
    """The upper part of the Groups view."""

    PARTS = (Part.GROUPS, Part.RATES)

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._cluster = context.cluster
        self._tracker = context.cluster.group_tracker
        # After a failure the lag in time stays what the window itself has watched, and the next round tries again.
        self._query = Query(context, self, lambda _: None)
        self._due: list[tuple[Place, int, int]] = []
        self.panel = TablePanel(
            context,
            "groups",
            tr("Groups"),
            COLUMNS,
            lambda row: row.group_id,
            link=lambda row: row.link,
            kind=LinkKind.GROUP,
            widths=WIDTHS,
            growing=0,
            sort=LAG_COLUMN,
            descending=True,
        )
        self.panel.table.setItemDelegateForColumn(CURVE_COLUMN, _LagCurve(context, self.panel))
        stage_column(self).addWidget(self.panel)

    def refresh(self) -> None:
        """Show the present figures."""
        super().refresh()
        groups = list(self._cluster.groups.values())
        summary = (
            trn("{n} group", "{n} groups", len(groups)),
            trn("{n} member", "{n} members", sum(len(group.members) for group in groups)),
            trn("{n} record behind", "{n} records behind", sum(group.lag for group in groups)),
        )
        self.panel.set_rows(groups, " · ".join(summary))
        self._tracker.is_fetching_times = self.isVisible()
        if self._query.is_due(ASK_INTERVAL_S) and (due := self._due or self._without_times(groups)):
            self._due = due[FETCHES_MAX:]
            self._query.ask(lambda client: _record_times(client, due[:FETCHES_MAX]), self._tracker.record_times.update)

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        self._tracker.is_fetching_times = False

    def _without_times(self, groups: list[Group]) -> list[tuple[Place, int, int]]:
        """The committed offsets whose age only their record can tell, each with the log's start offset."""
        return [
            ((group.group_id, tp), place.committed, partition.log_start_offset)
            for group in groups
            for tp, place in group.partitions.items()
            if place.lag
            and self._tracker.is_before_samples(tp, place.committed)
            and self._tracker.record_times.get((group.group_id, tp), (-1,))[0] != place.committed
            and (partition := self._cluster.partition(*tp)) is not None
        ]


def _record_times(client: KafkaClient, due: list[tuple[Place, int, int]]) -> dict[Place, tuple[int, int]]:
    found = {}
    for place, committed, log_start in due:
        with suppress(BrokerError, Unreachable):
            found[place] = committed, timestamp_at(client, place[1], max(committed, log_start))
    return found
