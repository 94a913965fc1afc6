"""The line above the topic diagram: the topic's name, its partitions, replicas and brokers, and a legend."""

from collections.abc import Callable, Sequence
from functools import partial
from math import ceil, inf
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QMenu, QSizePolicy, QWidget, QWidgetAction

from kafkalab.ui.features.flow.legend import Symbol, all_symbols, legend_drawing, main_symbols, replication_symbols
from kafkalab.ui.language import tr, trn
from kafkalab.ui.theme.eliding import fit_whole_facts
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.widgets.basic import ElidedLabel, LinkLabel, label, segment_button
from kafkalab.ui.widgets.boxes import hbox
from kafkalab.ui.widgets.figures.painting import measure_text, paint
from kafkalab.ui.widgets.figures.shapes import MARGIN, Drawing

HEIGHT: Final = 28
SPACING: Final = 8
BUTTON_WIDTH: Final = 22
FULL_LEGEND_WIDTH: Final = 620
FULL_LEGEND_COLUMN: Final = 260
SUMMARY_WIDTH_MIN: Final = 140
"""On a topic other than the demo's, its first fact takes priority over the first legend."""
SUMMARY_WIDTH: Final = 180
"""On a topic other than the demo's, its facts take priority over the second legend."""
WIDEST_COUNT: Final = 88
"""A count has room for two digits, so that a click on its button does not move the button."""


def _factor_words(factor: int) -> str:
    return tr("replicas not reported") if factor < 0 else tr("replication factor {count}").format(count=factor)


class Count(QWidget):
    """A number in words, and the button that changes it. Its size depends neither on the number nor on whether the button is offered."""

    def __init__(self, words: Callable[[int], str], sign: str, description: str) -> None:
        super().__init__()
        self.value = 0
        self._words = words
        self.text = label(role="muted")
        self.text.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.button = LinkLabel(sign)
        self.button.setFixedWidth(BUTTON_WIDTH)
        self.button.setToolTip(visible_lines(description))
        self.button.setAccessibleName(description)
        policy = self.button.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self.button.setSizePolicy(policy)
        hbox(self.text, self.button, on=self, margins=0, spacing=0)
        self.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Preferred)

    def show_value(self, value: int) -> None:
        if value != self.value:
            self.value = value
            self.text.setText(self._words(value))
            self.text.ensurePolished()
            metrics = self.text.fontMetrics()
            self.text.setFixedWidth(max(metrics.horizontalAdvance(self._words(count)) for count in (value, WIDEST_COUNT)) + 2)


class Legend(QWidget):
    """Names the symbols of a replica's row."""

    def __init__(self, symbols: Callable[[int], list[Symbol]], width: float = inf, column_width: float = 0) -> None:
        super().__init__()
        self._symbols = symbols
        self._width = width
        self._column_width = column_width
        self._color_index = 0
        drawing = self._lay_out()
        self.setFixedSize(ceil(drawing.width), ceil(drawing.height))
        self.setAccessibleName(", ".join(symbol.name for symbol in symbols(0)))

    def _lay_out(self) -> Drawing:
        return legend_drawing(self._symbols(self._color_index), measure_text, self._width, self._column_width)

    def open_in_full(self, below: QWidget) -> None:
        """Show all symbols, in this legend's colors."""
        full = Legend(partial(all_symbols, measure=measure_text), FULL_LEGEND_WIDTH, FULL_LEGEND_COLUMN)
        full.set_color(self._color_index)
        menu = QMenu(below)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        action = QWidgetAction(menu)
        action.setDefaultWidget(full)
        menu.addAction(action)
        menu.popup(below.mapToGlobal(below.rect().bottomLeft()))

    def set_color(self, index: int) -> None:
        """Use one of the topic colors."""
        if index != self._color_index:
            self._color_index = index
            self.update()

    def paintEvent(self, event: QPaintEvent) -> None:
        with Painter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            paint(painter, self._lay_out().figures, applied_theme())


class TopicLine(QWidget):
    """Arranges the line. On a narrow page, the legends go first, and then the counts that have no button."""

    def __init__(self) -> None:
        super().__init__()
        self.back = LinkLabel(tr("All topics") + "  ›")
        self.name = label(role="strong")
        self.partitions = Count(lambda count: trn("{n} partition", "{n} partitions", count), "+", tr("Add partition"))
        self.factor = Count(_factor_words, "▾", tr("Change the replication factor"))
        self.brokers = Count(lambda count: trn("{n} broker", "{n} brokers", count), "+", tr("Add broker"))
        self.legends = (Legend(main_symbols), Legend(replication_symbols))
        self.full_legend = LinkLabel(tr("Legend") + " ▾")
        self.full_legend.clicked.connect(lambda: self.legends[0].open_in_full(self.full_legend))
        self.summary = ElidedLabel(role="muted", fit=fit_whole_facts)
        self.summary.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.topics = LinkLabel(tr("Topics in this view") + " ▾")
        self.records = LinkLabel(tr("Show records"))
        self.edit = segment_button(tr("Edit"), tr("Shows the controls that add and operate producers, consumers, partitions and brokers"))
        self._omitted: Sequence[QWidget] = ()
        self._fitted_to: object = None
        self._counts = (self.partitions, self.factor, self.brokers)
        self._fixed = (self.back, self.name, self.topics, self.records, self.edit)
        left = (self.back, self.name, *self._counts, *self.legends, self.full_legend)
        hbox(*left, (self.summary, 1), self.topics, self.records, self.edit, on=self, margins=(MARGIN, 0, MARGIN, 0), spacing=SPACING)
        self.setFixedHeight(HEIGHT)
        self.setMinimumWidth(1)

    def show_parts(self, *, factor: bool, legend: bool) -> None:
        """Choose whether to show the parts whose terms a lesson may not have introduced. Call this after offering or hiding buttons."""
        omitted: list[QWidget] = [] if factor else [self.factor]
        if not legend:
            omitted += (self.full_legend, *self.legends)
        inputs = (omitted, [widget.isHidden() for widget in (*self._fixed, *(count.button for count in self._counts))], self.name.text())
        if inputs != self._fitted_to:
            self._omitted = omitted
            self._fitted_to = inputs
            self._fit()

    def _fit(self) -> None:
        needed = [count for count in self._counts if not count.button.isHidden()]
        needed_widgets = (*(widget for widget in self._fixed if not widget.isHidden()), *needed)
        spare = self.width() - 2 * MARGIN - sum(map(_room_for, needed_widgets))
        if self.records.isHidden():
            # The summary is empty then, but it still takes this room.
            spare -= self.summary.minimumWidth() + SPACING
        for widget in (*self._counts, self.full_legend, *self.legends):
            if widget in needed or widget in self._omitted:
                widget.setVisible(widget in needed)
            else:
                spare -= _room_for(widget)
                if widget in self.legends and not self.records.isHidden():
                    spare -= SUMMARY_WIDTH if widget is self.legends[-1] else SUMMARY_WIDTH_MIN
                widget.setVisible(spare >= 0)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit()


def _room_for(widget: QWidget) -> int:
    return max(widget.sizeHint().width(), widget.minimumWidth()) + SPACING
