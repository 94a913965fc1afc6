"""The segments of one partition: a lane for each replica, and a table for the leader."""

from __future__ import annotations

from collections.abc import Sequence
from math import inf
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QSizePolicy, QTableView, QWidget

from kafkalab.ui.features.topics.segment_lane import SegmentLane
from kafkalab.ui.features.topics.segment_rows import SegmentRow, segment_rows, segment_table
from kafkalab.ui.itemmodels.tables import SortedTable
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.entities import Partition, Replica
from kafkalab.ui.model.retention import policy_words
from kafkalab.ui.theme.formats import format_bytes, format_offset
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel
from kafkalab.ui.widgets.boxes import set_background, vbox
from kafkalab.ui.widgets.row_table import RowTable

WIDTHS: Final = (112, 76, 132, 110, 200, 76, 206)
HEIGHT_MIN: Final = 120
TABLE_HEIGHT_MIN: Final = 78
"""The header and two rows."""


class SegmentsPanel(QWidget):
    """The lower half of the topic view."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._title = ElidedLabel("", "muted")
        self._lane = SegmentLane()
        self._rows = segment_table(self)
        self._sorted = SortedTable(self._rows, self)
        self._table = RowTable(self._sorted, tr("Segments of the leader"), widths=WIDTHS)
        self._table.setSortingEnabled(True)
        self._table.horizontalHeader().setStretchLastSection(True)
        self._table.sortByColumn(0, Qt.SortOrder.DescendingOrder)
        self._title.setContentsMargins(DOCK_PADDING, 6, DOCK_PADDING, 6)
        self._legend = legend = ElidedLabel(
            tr("width: offsets · height: bytes per offset · outlined: active · pale: compacted · hatched: before the log start"), "small"
        )
        legend.setContentsMargins(DOCK_PADDING, 0, DOCK_PADDING, 4)
        vbox(self._title, self._lane, legend, (self._table, 1), on=self, margins=0, spacing=0)
        # More lanes shrink the table, not the rest of the window.
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Ignored)
        self.setMinimumHeight(HEIGHT_MIN)
        set_background(self, "stage")

    @property
    def lane(self) -> SegmentLane:
        """The painted part."""
        return self._lane

    @property
    def table(self) -> QTableView:
        """The rows."""
        return self._table

    @property
    def title(self) -> str:
        """The panel's title."""
        return self._title.text()

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self._lane.set_theme(theme)
        self._table.set_theme(theme)

    def show_partition(self, partition: Partition | None, colour: int, now_ms: float) -> None:
        """Show this partition as it is now."""
        self._lane.set_partition(partition, colour)
        replica = _described_replica(partition)
        rows = segment_rows(replica, now_ms, partition.appended.rate if partition is not None else 0.0)
        self._rows.set_rows(rows)
        self._title.set_text(segments_line(partition, replica, rows))
        self._make_room()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._make_room()

    def _make_room(self) -> None:
        """Hide the legend, then the table, when there is no room for them below the lanes."""
        left = self.height() - self._title.sizeHint().height() - self._lane.height()
        self._table.setVisible(left >= TABLE_HEIGHT_MIN)
        self._legend.setVisible(left >= TABLE_HEIGHT_MIN + self._legend.sizeHint().height())


def _described_replica(partition: Partition | None) -> Replica | None:
    """The leader; without one, any replica."""
    if partition is None:
        return None
    return partition.leader_replica or next(iter(partition.replicas.values()), None)


def segments_line(partition: Partition | None, replica: Replica | None, rows: Sequence[SegmentRow]) -> str:
    """The panel's title: partition, number and size of its segments, retention, and how far it was compacted."""
    if partition is None or replica is None:
        return tr("Segments")
    parts = [
        tr("Segments of {partition}").format(partition=partition.topic_partition),
        tr("broker {id}").format(id=replica.node_id),
        trn("{n} segment", "{n} segments", replica.segments),
    ]
    if replica.segments > len(replica.segment_list) > 0:
        parts[-1] += ", " + tr("the newest {count} shown").format(count=len(replica.segment_list))
    parts.append(format_bytes(replica.size_bytes))
    kept = policy_words(replica.retention)
    if rows and replica.segments == len(rows) and rows[-1].fate.due_ms < inf:
        kept += ", " + tr("the oldest will be deleted {when}").format(when=rows[-1].fate.words)
    parts.append(kept)
    if replica.first_dirty_offset >= 0:
        parts.append(tr("compacted up to {offset}").format(offset=format_offset(replica.first_dirty_offset)))
    if replica.log_start_offset > 0:
        parts.append(tr("log start {offset}").format(offset=format_offset(replica.log_start_offset)))
    return " · ".join(parts)
