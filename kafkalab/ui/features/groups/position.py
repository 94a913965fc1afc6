"""Shows how far a group has read in each partition's log. The diagram appears above the offsets table and the lag chart."""

from __future__ import annotations

from typing import Final, cast

from PySide6.QtCore import QAbstractItemModel, QEvent
from PySide6.QtWidgets import QSizePolicy, QVBoxLayout, QWidget

from kafkalab.ui.features.groups.chosen import ChosenGroup
from kafkalab.ui.features.groups.lag_card import LagCard
from kafkalab.ui.features.groups.offsets_tab import OffsetsTab
from kafkalab.ui.itemmodels.export import table_of
from kafkalab.ui.itemmodels.tables import text_table
from kafkalab.ui.model.log_view.lanes import Scene
from kafkalab.ui.model.log_view.scenes import group_scene
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.log_view.panel import LogPanel
from kafkalab.ui.shell.parts.stage import GROUP
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.boxes import vbox
from kafkalab.ui.widgets.log_picture.drawing import heights

VISIBLE_LANES_MAX: Final = 4
LANES_WHILE_RESETTING_MAX: Final = 2
"""The maximum number of partition rows in the log view during an offset reset. More rows would leave too little room for the preview
table.
"""
TABLE_WIDTH: Final = 800
"""The width that the offsets table needs to show long topic names. The lag chart takes up the remaining width."""
CHART_WIDTH_MIN: Final = 280


class PositionTab(OffsetsTab):
    """The offsets table with a log view above it. The log view uses the remaining height, and scrolls if its partitions do not fit."""

    def __init__(self, context: WindowContext, chosen: ChosenGroup) -> None:
        super().__init__(context, chosen)
        self.panel = LogPanel(context, lambda: Scene() if (group := chosen()) is None else group_scene(context.cluster, group))
        self.picture = self.exported_picture = self.panel.picture
        top = QWidget()
        top.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)
        vbox(*context.services.ledger_tiles(GROUP), self.panel, on=top, margins=(DOCK_PADDING, 10, DOCK_PADDING, 4), spacing=8)
        cast("QVBoxLayout", self.layout()).insertWidget(0, top, 100)
        self.lag = LagCard()
        context.adopt(self.lag.chart)
        self._lag_column = QWidget()
        # Do not let the chart affect the tab's minimum size. If the tab is too narrow, the chart is hidden instead.
        self._lag_column.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Ignored)
        vbox((self.lag, 100), None, on=self._lag_column, margins=(8, 4, DOCK_PADDING, 8), spacing=0)
        self._table_row.addWidget(self._lag_column)

    def event(self, event: QEvent) -> bool:
        if event.type() in (QEvent.Type.Resize, QEvent.Type.LayoutRequest):
            self._fit_lanes()
            self._fit_chart()
        return super().event(event)

    def _fit_lanes(self) -> None:
        """Size the log view to a whole number of partition rows, and give the leftover height to the table."""
        _, lane_height, others = heights(Scene())
        more = max(0, self.height() - self.minimumSizeHint().height()) // lane_height
        lanes_max = LANES_WHILE_RESETTING_MAX if self.form.isVisible() else VISIBLE_LANES_MAX
        self.picture.setMaximumHeight(others + min(1 + more, lanes_max) * lane_height)

    def _fit_chart(self) -> None:
        """Show the lag chart next to the table if there is room. During an offset reset, the table needs the whole width."""
        room = self.width() - TABLE_WIDTH
        self._lag_column.setVisible(room >= CHART_WIDTH_MIN and not self.form.isVisible())
        self._table_row.setStretch(0, TABLE_WIDTH)
        self._table_row.setStretch(1, max(room, 1))

    def refresh(self) -> None:
        """Update the tab to show the selected group."""
        super().refresh()
        self.picture.refresh()
        self.lag.show_group(self._chosen(), self._context.cluster.now_ms)
        self.panel.setVisible(bool(self.picture.scene.lanes))

    def facts_table(self) -> QAbstractItemModel:
        """The offsets table, with an extra column that describes what the log view shows for each partition."""
        (headers, rows), ((*_, heading), lanes) = table_of(self.table.model()), self.picture.facts()
        shown = {partition: words for partition, _, words in lanes}
        return text_table([*headers, heading], [[*row, shown.get(row[0], "")] for row in rows])
