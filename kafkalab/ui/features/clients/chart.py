"""A card that charts values over time, with a marker for each event."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final, NamedTuple

from PySide6.QtCore import QPointF, QRectF
from PySide6.QtGui import QPainter, QPaintEvent, QPolygonF, QResizeEvent
from PySide6.QtWidgets import QFrame, QSizePolicy, QWidget

from kafkalab.ui.bridge.preloading import preload
from kafkalab.ui.model.core.applications import HISTORY_SPAN_MS
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.listings.curves import Steps
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.formats import format_clock_second, format_count
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.tokens import DARK, DOCK_PADDING, FONT_SECONDARY_PX, Theme
from kafkalab.ui.widgets.basic import ElidedLabel, label
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.painting import RIGHT, draw_text, line_rect, pen, text_width

if TYPE_CHECKING:
    from kafkalab.ui.features.clients.curves_plot import CurvesPlot

SPANS_MS: Final = (60_000.0, 120_000.0, HISTORY_SPAN_MS)
"""The chart uses the shortest of these periods that covers its data."""
ONE_LINE_WIDTH_MIN: Final = 520
"""In a narrower card, a control leaves no room for the current value beside the title."""
TICK_GAP_MIN: Final = 90
LABEL_WIDTH_MAX: Final = 200
LABEL_WIDTH_MIN: Final = 40


class Curve(NamedTuple):
    """One line in a chart. If a chart has several lines, their names appear in a legend."""

    steps: Steps
    name: str = ""


class Plot(NamedTuple):
    """Everything that a chart draws."""

    curves: Sequence[Curve] = ()
    end_ms: float = 0.0
    markers: Sequence[tuple[float, str]] = ()  # (time, text), oldest first
    tone: Tone = Tone.ACCENT

    @property
    def span_ms(self) -> float:
        oldest_ms = min((curve.steps[0][0] for curve in self.curves if curve.steps), default=self.end_ms)
        return next((span_ms for span_ms in SPANS_MS if self.end_ms - oldest_ms <= span_ms), SPANS_MS[-1])

    @property
    def maximum(self) -> int:
        return axis_maximum(max((value for curve in self.curves for _, value in curve.steps), default=0))

    @property
    def has_legend(self) -> bool:
        return any(curve.name for curve in self.curves)


def axis_maximum(highest: float) -> int:
    """Round up to 10, 20, 50, 100 and so on, so that the axis rarely changes."""
    magnitude: int = 10 ** max(len(str(int(highest))) - 1, 1)
    return next(factor * magnitude for factor in (1, 2, 5, 10) if factor * magnitude >= highest)


class ChartCard(QFrame):
    """Shows a title and the current value above a chart."""

    def __init__(self, *controls: QWidget) -> None:
        super().__init__()
        self.setProperty("role", "card")
        self.title, self.current, self.chart = label("", "strong"), ElidedLabel("", "muted"), StepChart()
        self._controls = controls
        self._head = hbox(self.title, (self.current, 1), *controls, spacing=10)
        self._head.insertStretch(2)
        self._column = vbox(self._head, (self.chart, 1), on=self, margins=(DOCK_PADDING, 8, DOCK_PADDING, 4), spacing=2)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._place_current_value()

    def _place_current_value(self) -> None:
        is_crowded = self.width() < ONE_LINE_WIDTH_MIN and any(control.isVisibleTo(self) for control in self._controls)
        is_beside_title = self._head.indexOf(self.current) >= 0
        if is_crowded and is_beside_title:
            self._head.removeWidget(self.current)
            self._column.insertWidget(1, self.current)
        elif not is_crowded and not is_beside_title:
            self._column.removeWidget(self.current)
            self._head.insertWidget(1, self.current, 1)

    def show_plot(self, title: str, current: str, plot: Plot) -> None:
        """Replace the card's contents."""
        self.title.setText(title)
        self.current.set_text(current)
        self._place_current_value()
        self.chart.setAccessibleName(title)
        self.chart.setAccessibleDescription(current)
        self.chart.set_plot(plot)


class StepChart(QWidget):
    """Draws values that stay constant between changes.

    Named curves are handed to pyqtgraph, which is loaded when it is first needed. Until then they are drawn here, as a single curve is.
    """

    def __init__(self) -> None:
        super().__init__()
        self.plot = Plot()
        self.curves_plot: CurvesPlot | None = None
        self._has_asked_for_library = False
        self._theme = DARK
        self._font = ui_font(FONT_SECONDARY_PX)
        self.setMinimumHeight(64)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self._theme = theme
        if self.curves_plot is not None:
            self.curves_plot.set_theme(theme)
        self._redraw()

    def set_plot(self, plot: Plot) -> None:
        """Replace the chart's data."""
        if plot != self.plot:
            self.plot = plot
            self._redraw()

    def _redraw(self) -> None:
        plot = self.plot
        if plot.has_legend and not self._has_asked_for_library:
            self._has_asked_for_library = True
            preload("pyqtgraph", self, self._add_curves_plot)
        if self.curves_plot is not None:
            self.curves_plot.setVisible(plot.has_legend)
            if plot.has_legend:
                curves = {curve.name: curve.steps for curve in plot.curves}
                self.curves_plot.show_curves(curves, plot.end_ms - plot.span_ms, plot.end_ms, plot.maximum)
        self.update()

    def _add_curves_plot(self) -> None:
        from kafkalab.ui.features.clients.curves_plot import CurvesPlot

        self.curves_plot = CurvesPlot(self._theme)
        vbox(self.curves_plot, on=self, margins=0)
        self._redraw()

    def paintEvent(self, event: QPaintEvent) -> None:
        plot, theme = self.plot, self._theme
        if plot.has_legend and self.curves_plot is not None:
            return
        span_ms, maximum = plot.span_ms, plot.maximum
        label_width = text_width(format_count(maximum), self._font) + 1
        area = QRectF(self.rect()).adjusted(label_width + 8, 8.5, -1, -22.5)

        def x_of(at_ms: float) -> float:
            return area.right() - min((plot.end_ms - at_ms) / span_ms, 1) * area.width()

        with Painter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            for value in (0, maximum // 2, maximum) if area.height() > 50 else (0, maximum):
                y = area.bottom() - value / maximum * area.height()
                draw_text(painter, line_rect(0, y, label_width), format_count(value), self._font, theme.muted, RIGHT)
                painter.setPen(pen(theme.line))
                painter.drawLine(QPointF(area.left(), y), QPointF(area.right(), y))
            tick_ms = next((step for step in (15_000, 30_000, 60_000) if step / span_ms * area.width() >= TICK_GAP_MIN), 120_000)
            for at_ms in range(int((plot.end_ms - span_ms) // tick_ms + 1) * tick_ms, int(plot.end_ms), tick_ms):
                width = text_width(text := format_clock_second(at_ms), self._font) + 1
                if 0 <= (left := x_of(at_ms) - width / 2) <= self.width() - width:
                    draw_text(painter, line_rect(left, area.bottom() + 13, width), text, self._font, theme.muted)
            self._draw_markers(painter, area, [(x_of(at_ms), text) for at_ms, text in plot.markers if plot.end_ms - at_ms < span_ms])
            for curve in plot.curves:
                ends = [*(at_ms for at_ms, _ in curve.steps), plot.end_ms][1:]
                points = [
                    QPointF(x_of(at_ms), area.bottom() - value / maximum * area.height())
                    for (start_ms, value), end_ms in zip(curve.steps, ends, strict=True)
                    for at_ms in (start_ms, end_ms)
                ]
                painter.setPen(pen(theme.tone(plot.tone), 1.8))
                painter.drawPolyline(QPolygonF(points))

    def _draw_markers(self, painter: QPainter, area: QRectF, markers: Sequence[tuple[float, str]]) -> None:
        """Draw each marker's text beside its line, on the side that has more room. Text that does not fit is left out."""
        free_from = area.left()
        for place, (x, text) in enumerate(markers):
            painter.setPen(pen(self._theme.muted, dashes=(3.0, 3.0)))
            painter.drawLine(QPointF(x, area.top()), QPointF(x, area.bottom()))
            wanted = min(text_width(text, self._font) + 1, LABEL_WIDTH_MAX)
            before, after = x - free_from - 10, (markers[place + 1][0] if place + 1 < len(markers) else area.right()) - x - 10
            is_after = after >= min(wanted, before)
            width, free_from = min(wanted, after if is_after else before), x
            if width >= min(wanted, LABEL_WIDTH_MIN):
                left = x + 5 if is_after else x - 5 - width
                draw_text(painter, line_rect(left, area.top() + 10, width), text, self._font, self._theme.muted)
                free_from = max(x, left + width)
