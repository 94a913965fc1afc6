"""The timeline's table. The dock shows all of its rows, and a page shows those about its subject."""

from collections.abc import Sequence
from math import inf
from typing import Final

from PySide6.QtCore import QModelIndex, QRectF, Qt, Signal
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QMenu

from kafkalab.ui.itemmodels.timeline import GLYPH, TimelineModel
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.timeline.rows import TimelineRow
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_clock_second
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import DOCK_PADDING, RADIUS_FIELD, ROW_HEIGHT, tint
from kafkalab.ui.widgets.delegates import EDGE
from kafkalab.ui.widgets.painting import rounded
from kafkalab.ui.widgets.row_table import RowTable

GLYPH_WIDTH: Final = 24


class TimelineTable(RowTable):
    """Lists events, oldest first. It keeps the newest row in view, unless the user has scrolled up."""

    link_chosen = Signal(object)
    moment_chosen = Signal(float)
    why_requested = Signal(object)  # emits the Event to explain
    following_changed = Signal(bool)

    def __init__(self, events: TimelineModel) -> None:
        super().__init__(events, tr("Timeline"), role="panel", padding=5, edge=DOCK_PADDING)
        self.events = events
        events.setParent(self)
        self._is_following = True
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        header = self.horizontalHeader()
        header.hide()
        header.setMinimumSectionSize(20)
        header.setStretchLastSection(True)
        self.activated.connect(self._activate)
        self.menu_opening.connect(self._add_row_actions)
        self.verticalScrollBar().valueChanged.connect(self._scrolled)
        self.verticalScrollBar().rangeChanged.connect(self._keep_following)

    def set_following(self, is_following: bool) -> None:
        """Start or stop keeping the newest row in view."""
        if is_following != self._is_following:
            self._is_following = is_following
            self.following_changed.emit(is_following)
            self._keep_following()

    def _scrolled(self, value: int) -> None:
        if self.events.shown_until_ms == inf:
            self.set_following(value >= self.verticalScrollBar().maximum())

    def _keep_following(self) -> None:
        if self._is_following:
            self.verticalScrollBar().setValue(self.verticalScrollBar().maximum())

    def updateGeometries(self) -> None:
        super().updateGeometries()
        self._align_top_row()

    def scrollContentsBy(self, dx: int, dy: int) -> None:
        super().scrollContentsBy(dx, dy)
        self._align_top_row()

    def _align_top_row(self) -> None:
        """At the end of the list, Qt aligns the last row instead, which slices the top one."""
        self.verticalHeader().setOffsetToSectionPosition(self.verticalScrollBar().value())
        self.viewport().update()

    def _activate(self, index: QModelIndex) -> None:
        if (row := self.events.row_at(index.row())) is not None and row.event is not None:
            self.link_chosen.emit(row.link)

    def _add_row_actions(self, menu: QMenu, index: QModelIndex) -> None:
        if (row := self.events.row_at(index.row())) is None:
            return
        menu.addAction(tr("Go to this time"), lambda: self.moment_chosen.emit(row.at_ms))
        if row.event is not None:
            menu.addAction(caption(tr("Go to {thing}").format(thing=row.link)), lambda: self.link_chosen.emit(row.link))
            menu.addAction(tr("Why?"), lambda: self.why_requested.emit(row.event))

    def paintEvent(self, event: QPaintEvent) -> None:
        first = self.rowAt(0)
        with Painter(self.viewport()) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            for number in range(first, first + self.viewport().height() // ROW_HEIGHT + 1):
                row = self.events.row_at(number)
                if row is not None and row.is_printed and row.tone in (Tone.WARN, Tone.ERROR):
                    band = QRectF(EDGE, self.rowViewportPosition(number), self.viewport().width() - 2 * EDGE, ROW_HEIGHT)
                    rounded(painter, band, RADIUS_FIELD, tint(applied_theme(), row.tone), None)
        super().paintEvent(event)


class PageTimeline(TimelineTable):
    """The timeline on a page, which supplies the rows."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__(TimelineModel((), format_clock_second))
        self._subject: Link | None = None
        # Printed lines have no glyph, and an empty column would get the default width.
        self.setColumnWidth(GLYPH, GLYPH_WIDTH)
        self.link_chosen.connect(context.show_link)
        self.moment_chosen.connect(context.show_moment)
        self.why_requested.connect(context.ask_why)

    def show_rows(self, subject: Link | None, rows: Sequence[TimelineRow]) -> None:
        """Show the rows about a subject, oldest first."""
        self.events.set_rows(rows)
        if subject != self._subject:
            self._subject = subject
            self.widths.forget_content()
            self.measure_columns()
            self.set_following(True)
