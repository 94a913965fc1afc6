"""Plots several named curves, such as the lag of each partition. Importing pyqtgraph is slow, so import this module when it is needed."""

import html
from collections.abc import Mapping
from typing import Any, Final

import pyqtgraph as pg
from PySide6.QtCore import Qt
from PySide6.QtGui import QColor
from PySide6.QtWidgets import QWidget

from kafkalab.ui.model.listings.curves import Steps
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.formats import format_clock_second, short_name
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.theme.tokens import FONT_SECONDARY_PX, Theme, broker_colour
from kafkalab.ui.widgets.boxes import vbox

DASHES: Final = (Qt.PenStyle.SolidLine, Qt.PenStyle.DashLine, Qt.PenStyle.DotLine)


class _ClockAxis(pg.AxisItem):  # type: ignore[misc]  # the library has no types
    """An axis that labels its ticks with the time of day."""

    def tickStrings(self, values: list[float], scale: float, spacing: float) -> list[str]:
        return [format_clock_second(value * 1000) for value in values]


class CurvesPlot(QWidget):
    """Draws each curve in its own color, with a legend."""

    def __init__(self, theme: Theme) -> None:
        super().__init__()
        self.curves: dict[str, Any] = {}
        self._axes = {"left": pg.AxisItem("left"), "bottom": _ClockAxis("bottom")}
        self._plot = pg.PlotWidget(axisItems=self._axes)
        self._plot.setMenuEnabled(False)
        self._plot.setMouseEnabled(x=False, y=False)
        self._plot.hideButtons()
        self._plot.setFrameStyle(0)
        self._plot.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._plot.showGrid(x=False, y=True, alpha=0.15)
        self._legend = self._plot.addLegend(offset=(8, 4), colCount=3)
        vbox(self._plot, on=self, margins=0)
        self.set_theme(theme)

    def set_theme(self, theme: Theme) -> None:
        """Apply the theme's colors."""
        self._plot.setBackground(QColor(theme.bg))
        for axis in self._axes.values():
            axis.setPen(QColor(theme.line))
            axis.setTextPen(QColor(theme.muted))
            axis.setStyle(tickFont=ui_font(FONT_SECONDARY_PX))
        self._legend.setLabelTextColor(QColor(theme.text))
        self._drop_curves()

    def show_curves(self, curves: Mapping[str, Steps], start_ms: float, end_ms: float, maximum: float) -> None:
        """Replace the curves, which are keyed by name."""
        if curves.keys() != self.curves.keys():
            self._drop_curves()
            for number, name in enumerate(curves):
                pen = pg.mkPen(QColor(broker_colour(number)), width=1.6, style=DASHES[number // 5 % len(DASHES)])
                # The legend renders HTML, and a member's assignment can contain arbitrary topic names.
                self.curves[name] = self._plot.plot(name=html.escape(visible(short_name(name))), pen=pen)
        for name, steps in curves.items():
            ends_ms = [*(at_ms for at_ms, _ in steps), end_ms][1:]
            times_s = [at_ms / 1000 for (from_ms, _), until_ms in zip(steps, ends_ms, strict=True) for at_ms in (from_ms, until_ms)]
            self.curves[name].setData(times_s, [value for _, value in steps for _ in range(2)])
        self._plot.setXRange(start_ms / 1000, end_ms / 1000, padding=0)
        self._plot.setYRange(0, maximum, padding=0.02)

    def _drop_curves(self) -> None:
        for curve in self.curves.values():
            self._plot.removeItem(curve)
        self.curves.clear()
