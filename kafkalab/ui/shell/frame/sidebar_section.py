"""One section of the sidebar: a tree whose heading stays in place while its rows scroll."""

from __future__ import annotations

from typing import Final, NamedTuple

from PySide6.QtCore import QItemSelectionModel, QModelIndex, QPoint, QRect, QRectF, QSignalBlocker, QSize, Qt, Signal
from PySide6.QtGui import QColor, QFocusEvent, QFont, QFontMetrics, QKeyEvent, QMouseEvent, QPainter, QPaintEvent, QPolygon
from PySide6.QtWidgets import QAbstractItemView, QStyle, QStyleOptionViewItem, QTreeView, QWidget

from kafkalab.ui.itemmodels.roles import BriefRemarkRole, ColourRole, GlyphRole, Index, LinkRole, NameRole, RemarkRole, ToneRole
from kafkalab.ui.itemmodels.sidebar import SidebarModel
from kafkalab.ui.itemmodels.sidebar_rows import Folder
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.core.states import MARKS, Tone
from kafkalab.ui.model.ranking.entry import RankSign
from kafkalab.ui.theme.eliding import fit_among, fit_name, fit_sentence
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.painter import Painter, TextDelegate
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.theme.tokens import DARK, FONT_SECONDARY_PX, RADIUS_FIELD, Theme, topic_colour
from kafkalab.ui.widgets.delegates import EDGE, GLYPH_WIDTH, SQUARE

ROW_HEIGHT: Final = 24
INDENT: Final = 12
WIDTH_MIN: Final = 150
ARROW: Final = 3
NAME_WIDTH_MIN: Final = 48
"""A mark may take all of its row except this much, because a shortened name is easier to recognize than a shortened problem."""
SHIFT: Final = 6
"""Extra indentation for sidebar rows, in pixels, on top of the indentation that Qt applies."""
_LEFT: Final = int(Qt.AlignmentFlag.AlignVCenter)
_RIGHT: Final = _LEFT | int(Qt.AlignmentFlag.AlignRight)


class Mark(NamedTuple):
    """A row's worst entry in the ranked list."""

    sign: RankSign
    label: str
    """It replaces the row's remark, unless it is empty."""


def fit_remark(index: Index, mark: str, metrics: QFontMetrics, room: int, label: str = "") -> str:
    """Fit a sidebar row's status text into the available width. If the text is too long, use its short form or just the warning symbol."""
    if label:
        whole = visible(f"{mark} {label}")
        return whole if metrics.horizontalAdvance(whole) <= room else mark
    if mark and index.data(RemarkRole).isdigit():
        return mark  # Next to the symbol, a folder's size would read as a number of problems.
    remark = f"{mark} {index.data(RemarkRole)}".strip()
    if metrics.horizontalAdvance(remark) > room and (brief := index.data(BriefRemarkRole)):
        remark = f"{mark} {brief}".strip()
    if metrics.horizontalAdvance(remark) > room and mark:
        return mark
    return fit_sentence(remark, metrics, room)


class SectionTree(QTreeView):
    """Shows one top-level row of the sidebar model, and its descendants."""

    typed = Signal(str)
    edge_reached = Signal(int)
    """Emits -1 when the user presses Up on the first row, and 1 when the user presses Down on the last row."""

    def __init__(self, model: SidebarModel, section: int, parent: QWidget) -> None:
        super().__init__(parent)
        self.theme: Theme = DARK
        self.marks: dict[Link | Folder, Mark] = {}
        self.heading = model.section_index(section)
        self.setModel(model)
        self.setItemDelegate(_RowDelegate(self, model))
        self.setHeaderHidden(True)
        self.setUniformRowHeights(True)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerItem)
        self.setIndentation(INDENT)
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.setEditTriggers(QAbstractItemView.EditTrigger.NoEditTriggers)
        self.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self.setExpandsOnDoubleClick(False)
        self.setAccessibleName(f"{tr('Sidebar')}: {self.heading.data()}")
        self.setProperty("role", "panel")
        for row in range(model.rowCount()):
            self.setRowHidden(row, QModelIndex(), row != section)
        self.expand(self.heading)

    def rows_from(self, index: QModelIndex, limit: int) -> list[QModelIndex]:
        """Return up to ``limit`` consecutive rows, skipping the children of collapsed rows."""
        rows: list[QModelIndex] = []
        while index.isValid() and len(rows) < limit:
            rows.append(index)
            index = self.indexBelow(index)
        return rows

    def rows_in_view(self) -> list[QModelIndex]:
        """Return the heading and the rows that are scrolled into view."""
        return [self.heading, *self.rows_from(self.indexAt(QPoint(WIDTH_MIN // 2, ROW_HEIGHT)), self.height() // ROW_HEIGHT)]

    def last_row(self) -> QModelIndex:
        """Return the last row that is not hidden under a collapsed parent."""
        index = self.heading
        while self.isExpanded(index) and (count := self.model().rowCount(index)):
            index = self.model().index(count - 1, 0, index)
        return index

    def indexAt(self, point: QPoint) -> QModelIndex:
        return self.heading if 0 <= point.y() < ROW_HEIGHT else super().indexAt(point)

    def scrollTo(self, index: Index, hint: QAbstractItemView.ScrollHint = QAbstractItemView.ScrollHint.EnsureVisible) -> None:
        super().scrollTo(index, hint)
        if index.isValid() and self.visualRect(index).top() < ROW_HEIGHT:
            # Scroll up one more row, because the section heading covers the first row in the viewport.
            self.verticalScrollBar().setValue(self.verticalScrollBar().value() - 1)

    def scrollContentsBy(self, dx: int, dy: int) -> None:
        super().scrollContentsBy(dx, dy)
        self.viewport().update()

    def focusInEvent(self, event: QFocusEvent) -> None:
        # Do not select a row when the section gains keyboard focus. Otherwise, tabbing through the sidebar would switch pages at every
        # section.
        if not self.currentIndex().isValid() and event.reason() != Qt.FocusReason.MouseFocusReason:
            with QSignalBlocker(self.selectionModel()):
                self.selectionModel().setCurrentIndex(self.heading, QItemSelectionModel.SelectionFlag.NoUpdate)
        super().focusInEvent(event)

    def focusOutEvent(self, event: QFocusEvent) -> None:
        super().focusOutEvent(event)
        if not self.selectionModel().hasSelection():
            self.selectionModel().clearCurrentIndex()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        index = self.indexAt(event.position().toPoint())
        if index == self.heading:
            self.scrollToTop()
        if index.isValid() and index.data(LinkRole) is None:
            self.setExpanded(index, not self.isExpanded(index))
        else:
            super().mousePressEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        index = self.currentIndex()
        if event.key() == Qt.Key.Key_Up and index == self.heading:
            self.edge_reached.emit(-1)
        elif event.key() == Qt.Key.Key_Down and index == self.last_row():
            self.edge_reached.emit(1)
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and index.data(LinkRole) is None:
            self.setExpanded(index, not self.isExpanded(index))
        else:
            super().keyPressEvent(event)

    def paintEvent(self, event: QPaintEvent) -> None:
        super().paintEvent(event)
        if self.verticalScrollBar().value():
            self._draw_pinned_heading()

    def _draw_pinned_heading(self) -> None:
        painter, option = Painter(self.viewport()), QStyleOptionViewItem()
        area = QRect(0, 0, self.viewport().width(), ROW_HEIGHT)
        painter.fillRect(area, QColor(self.theme.panel))
        self._draw_selection(painter, area, self.heading)
        self.drawBranches(painter, QRect(0, 0, INDENT, ROW_HEIGHT), self.heading)
        option.rect = area.adjusted(INDENT, 0, 0, 0)
        self.itemDelegate().paint(painter, option, self.heading)
        painter.fillRect(0, area.bottom(), area.width(), 1, QColor(self.theme.line))

    def keyboardSearch(self, search: str) -> None:
        if search.strip() and search.isprintable():
            self.typed.emit(search)

    def drawRow(self, painter: QPainter, options: QStyleOptionViewItem, index: Index) -> None:
        self._draw_selection(painter, options.rect, index)
        super().drawRow(painter, options, index)

    def _draw_selection(self, painter: QPainter, area: QRect, index: Index) -> None:
        if self.selectionModel().isSelected(index):
            painter.save()
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(QColor(self.theme.selection))
            band = QRectF(EDGE, area.top(), self.viewport().width() - 2 * EDGE, area.height())
            painter.drawRoundedRect(band, RADIUS_FIELD, RADIUS_FIELD)
            painter.restore()

    def drawBranches(self, painter: QPainter, rect: QRect, index: Index) -> None:
        model = self.model()
        if model is None or not model.hasChildren(index):
            return
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(QColor(self.theme.text if not index.parent().isValid() else self.theme.muted))
        middle = QPoint(rect.right() - INDENT // 2 + SHIFT + 1, rect.center().y() + 1)
        if self.isExpanded(index):
            corners = [QPoint(-ARROW, -ARROW + 1), QPoint(ARROW, -ARROW + 1), QPoint(0, ARROW)]
        else:
            corners = [QPoint(-ARROW + 1, -ARROW), QPoint(-ARROW + 1, ARROW), QPoint(ARROW, 0)]
        painter.drawPolygon(QPolygon([middle + corner for corner in corners]))
        painter.restore()


class _RowDelegate(TextDelegate):
    """Draws a sidebar row. The icon and the name are on the left. The status text and any warning symbol are on the right."""

    def __init__(self, tree: SectionTree, model: SidebarModel) -> None:
        super().__init__(tree)
        self._tree = tree
        self._model = model

    def sizeHint(self, option: QStyleOptionViewItem, index: Index) -> QSize:
        return QSize(WIDTH_MIN, ROW_HEIGHT)

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        theme, tone, mark = self._tree.theme, index.data(ToneRole), self._tree.marks.get(self._model.key_of(index))
        area, font = option.rect.adjusted(SHIFT + 2, 0, -12, 0), QFont(ui_font())
        font.setWeight(QFont.Weight.Normal if index.parent().isValid() else QFont.Weight.DemiBold)
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setFont(font)
        if (topic := index.data(ColourRole)) is not None:
            painter.fillRect(area.left(), area.center().y() - SQUARE // 2 + 1, SQUARE, SQUARE, QColor(topic_colour(topic, theme)))
        painter.setPen(QColor(theme.muted))
        painter.drawText(area, _LEFT, index.data(GlyphRole))
        area.adjust(GLYPH_WIDTH if topic is not None or index.data(GlyphRole) else 0, 0, 0, 0)
        metrics = painter.fontMetrics()
        state = tone if mark is None else mark.sign.tone
        glyph = "" if mark is None else mark.sign.glyph
        label = "" if mark is None else mark.label
        room = area.width() - min(metrics.horizontalAdvance(index.data()) + 8, NAME_WIDTH_MIN if label else area.width() * 3 // 5)
        painter.setFont(ui_font(FONT_SECONDARY_PX) if label else ui_font())
        remark = fit_remark(index, glyph, painter.fontMetrics(), room, label)
        name_room = area.width() - painter.fontMetrics().horizontalAdvance(remark) - 6
        painter.setPen(QColor(theme.tone(state) if state in MARKS else theme.muted))
        painter.drawText(area, _RIGHT, remark)
        painter.setFont(font)
        painter.setPen(QColor(theme.muted if tone in (Tone.MUTED, Tone.OFF) else theme.text))
        painter.drawText(area, _LEFT, self._fit(index, metrics, name_room))
        if QStyle.StateFlag.State_HasFocus | QStyle.StateFlag.State_KeyboardFocusChange in option.state:
            painter.setPen(QColor(theme.accent))
            painter.drawRoundedRect(QRectF(option.rect).adjusted(SHIFT - 1.5, 0.5, -EDGE - 0.5, -0.5), RADIUS_FIELD, RADIUS_FIELD)
        painter.restore()

    def tip_of(self, index: Index) -> str:
        mark = self._tree.marks.get(self._model.key_of(index))
        tip = super().tip_of(index)
        return tip if mark is None or mark.label in tip else f"{tip}\n{mark.sign.glyph} {mark.label}"

    def _fit(self, index: Index, metrics: QFontMetrics, room: int) -> str:
        if index.data(NameRole):
            return fit_among(index.data(), self._model.sibling_texts(index), metrics, room)
        fit = fit_sentence if index.data(LinkRole).kind is LinkKind.PLACE else fit_name
        return fit(index.data(), metrics, room)
