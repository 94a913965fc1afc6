"""A table cell that draws the lag of the last two minutes."""

from collections.abc import Callable
from typing import Any, Final

from PySide6.QtCore import QPointF, QRectF
from PySide6.QtGui import QColor, QPainter, QPen
from PySide6.QtWidgets import QStyleOptionViewItem

from kafkalab.ui.itemmodels.roles import Index
from kafkalab.ui.model.core.rates import TimeSeries
from kafkalab.ui.model.listings.curves import RECENT_S
from kafkalab.ui.theme.painter import TextDelegate
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.widgets.row_table import RowTable

POINTS_MAX: Final = 60
SCALE_MIN: Final = 10
"""The lag at the top of the cell is at least this, so that a lag of one or two records does not look like a spike."""


class LagCurve(TextDelegate):
    """Draws the series that ``history`` returns for each row."""

    def __init__(self, table: RowTable, history: Callable[[Any], TimeSeries]) -> None:
        super().__init__(table)
        self._table = table
        self._history = history

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        self._table.itemDelegate().paint(painter, option, index)
        history = self._history(self._table.shown_rows()[index.row()])
        newest_first = list(zip(history.times_ms, history.values, strict=True))[:: -max(len(history) // POINTS_MAX, 1)]
        if not newest_first:
            return
        area, end_ms = QRectF(option.rect).adjusted(8, 5, -4, -5), newest_first[0][0]
        per_ms, scale = area.width() / (RECENT_S * 1000), area.height() / max(SCALE_MIN, *history.values)
        painter.save()
        painter.setClipRect(option.rect)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(QPen(QColor(applied_theme().accent), 1))
        painter.drawPolyline(
            [QPointF(area.right() - (end_ms - at_ms) * per_ms, area.bottom() - lag * scale) for at_ms, lag in newest_first]
        )
        painter.restore()
