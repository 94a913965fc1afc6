"""The panel below the log view. It shows a partition's retention settings and the leader's segments, and explains why the log has not been
cleaned yet.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from math import inf
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QWidget

from kafkalab.ui.features.topics.cleaning_reasons import cleaning_words, oldest_segment_forecast
from kafkalab.ui.features.topics.segment_rows import segment_rows, segment_table
from kafkalab.ui.itemmodels.tables import SortedTable
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Partition, Replica
from kafkalab.ui.model.diagnoses.retention import policy_words
from kafkalab.ui.model.log_view.records import main_replica
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_bytes, format_offset, format_record_rate, with_nonbreaking_units
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import ElidedLabel, label, segment_button
from kafkalab.ui.widgets.boxes import STRETCH, hbox, vbox
from kafkalab.ui.widgets.row_table import RowTable

WIDTHS: Final = (112, 76, 136, 130, 200, 76, 206)
TABLE_HEIGHT_MIN: Final = 150


class SegmentsPanel(QWidget):
    """The segments panel. The user can expand its table, which shrinks the log view if necessary.

    :param order: a callback that runs the named command. The command applies to whatever the log view displays, which may differ from the
        current selection.
    """

    def __init__(self, context: WindowContext, order: Callable[[str], None]) -> None:
        super().__init__()
        self.setObjectName("segments.panel")
        # Lessons can hide this panel. Reserve its space while it is hidden, so that the log view does not move.
        policy = self.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self.setSizePolicy(policy)
        self._cluster = context.cluster
        self._partition: Partition | None = None
        self.title, self.cleaning = ElidedLabel("", "muted"), label(wrap=True)
        self._rows = segment_table(self)
        self.table = RowTable(SortedTable(self._rows, self), tr("Leader's segments"), widths=WIDTHS)
        context.adopt(self.table)
        self.table.setSortingEnabled(True)
        self.table.horizontalHeader().setStretchLastSection(True)
        self.table.sortByColumn(0, Qt.SortOrder.DescendingOrder)
        self.table.setMinimumHeight(TABLE_HEIGHT_MIN)
        self.table.hide()
        self.table_button = segment_button(tr("Segments"), tr("Lists the leader's segments and when they will be deleted"))
        self.table_button.setObjectName("segments")
        self.table_button.toggled.connect(self.table.setVisible)
        self.table_button.toggled.connect(lambda _: self.show_partition(self._partition))
        buttons = [
            ActionButton(context.registry[f"log.{name}"], text=text, run=partial(order, f"{name}_log"))
            for name, text in (("roll", tr("Roll now")), ("clean", tr("Clean now")))
        ]
        self._head = QWidget()
        hbox((vbox(self.cleaning, self.title, spacing=2), 1), *buttons, self.table_button, on=self._head, margins=0, spacing=6)
        vbox(self._head, (self.table, 100), STRETCH, on=self, margins=0, spacing=6)

    def show_partition(self, partition: Partition | None) -> None:
        """Show the current state of the given partition."""
        self._partition = partition
        replica = None if partition is None else main_replica(partition)
        # Segments cannot be shown for an external cluster, because the Kafka protocol has no request that lists them.
        self._head.setVisible(replica is not None and self._cluster.attachment is None)
        if partition is not None and replica is not None:
            if self.table_button.isChecked():
                self._rows.set_rows(segment_rows(replica, self._cluster.now_ms, partition.appended.rate))
            self.title.set_text(segments_line(partition, replica, self._cluster.now_ms))
            self.cleaning.setText(with_nonbreaking_units(cleaning_words(self._cluster, replica)))


def segments_line(partition: Partition, replica: Replica, now_ms: float) -> str:
    """Summarize a partition in one line: its write rate, segment count and size, retention, and compaction progress."""
    parts = [
        str(partition.topic_partition),
        tr("broker {id}").format(id=replica.node_id),
        format_record_rate(partition.records.rate),
        trn("{n} segment", "{n} segments", replica.segments),
    ]
    if replica.segments > len(replica.segment_list) > 0:
        parts[-1] += ", " + tr("showing the newest {count}").format(count=len(replica.segment_list))
    parts.append(format_bytes(replica.size_bytes))
    kept = policy_words(replica.retention)
    # Add the deletion time only for a compacted log. For other logs, the panel already shows this time as part of the cleaning status.
    if (
        replica.first_dirty_offset >= 0
        and (oldest := oldest_segment_forecast(replica, now_ms, partition.appended.rate))
        and oldest.due_ms < inf
    ):
        kept += ", " + tr("the oldest will be deleted {when}").format(when=oldest.words)
    parts.append(kept)
    if replica.first_dirty_offset >= 0:
        parts.append(tr("compacted up to {offset}").format(offset=format_offset(replica.first_dirty_offset)))
    if replica.log_start_offset > 0:
        parts.append(tr("log start {offset}").format(offset=format_offset(replica.log_start_offset)))
    return " · ".join(parts)
