"""A tree with some of the sidebar's sections. Their headings stay in view while the rows scroll."""

from collections.abc import Sequence
from itertools import accumulate
from typing import Final, NamedTuple

from PySide6.QtCore import QItemSelectionModel, QModelIndex, QPoint, QRect, QRectF, QSignalBlocker, QSize, Qt, Signal
from PySide6.QtGui import QAction, QColor, QFocusEvent, QFont, QFontMetrics, QKeyEvent, QMouseEvent, QPainter, QPaintEvent, QPolygon
from PySide6.QtWidgets import QAbstractItemView, QStyle, QStyleOptionViewItem, QTreeView, QWidget

from kafkalab.ui.itemmodels.roles import BriefRemarkRole, ColourRole, GlyphRole, Index, LinkRole, NameRole, RemarkRole, ToneRole
from kafkalab.ui.itemmodels.sidebar import SidebarModel
from kafkalab.ui.itemmodels.sidebar_rows import Folder
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.core.states import MARKS, Tone
from kafkalab.ui.model.ranking.entry import FINDINGS, RankSign
from kafkalab.ui.theme.eliding import fit_among, fit_name, fit_sentence
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.painter import Painter, TextDelegate
from kafkalab.ui.theme.plain_text import visible
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import FONT_SECONDARY_PX, RADIUS_FIELD, topic_colour
from kafkalab.ui.widgets.actions import SHORT_TITLE
from kafkalab.ui.widgets.delegates import EDGE, GLYPH_WIDTH, SQUARE

ROW_HEIGHT: Final = 24
INDENT: Final = 12
WIDTH_MIN: Final = 150
ARROW: Final = 3
GAP: Final = 8
MARK_WIDTH: Final = 14
"""Every row keeps this much room for a symbol, so that a mark never shortens a name."""
COUNT_WIDTH: Final = 36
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
    return remark if metrics.horizontalAdvance(remark) <= room else mark


def action_rect(action: QAction, row: QRect) -> QRect:
    """Return where a heading shows its action, to the left of its count."""
    width = QFontMetrics(ui_font(FONT_SECONDARY_PX)).horizontalAdvance(action.property(SHORT_TITLE))
    return QRect(row.right() - COUNT_WIDTH - width, row.top(), width, row.height())


def _without_gap(row: QRect) -> QRect:
    return row.adjusted(0, row.height() - ROW_HEIGHT, 0, 0)


class SectionTree(QTreeView):
    """Shows some top-level rows of the sidebar model, and their descendants."""

    typed = Signal(str)
    edge_reached = Signal(int)
    """Emits -1 when the user presses Up on the first row, and 1 when the user presses Down on the last row."""

    def __init__(self, model: SidebarModel, parent: QWidget, *, scrolls: bool) -> None:
        super().__init__(parent)
        self.marks: dict[Link | Folder, Mark] = {}
        self.counts: list[Mark] = []
        """The number of findings of each rank."""
        self.heading_actions: dict[Link, QAction] = {}
        """The actions that are shown as links in some headings."""
        self.headings: list[QModelIndex] = []
        self.heading_gap = GAP if scrolls else 0
        self.setModel(model)
        self.setItemDelegate(_RowDelegate(self, model))
        self.setHeaderHidden(True)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAsNeeded if scrolls else Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        self.verticalScrollBar().setSingleStep(ROW_HEIGHT)
        self.setIndentation(INDENT)
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.setEditTriggers(QAbstractItemView.EditTrigger.NoEditTriggers)
        self.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self.setExpandsOnDoubleClick(False)
        self.setAccessibleName(tr("Sidebar"))
        self.setProperty("role", "panel")
        for row in range(model.rowCount()):
            self.expand(model.index(row, 0))

    def show_sections(self, sections: Sequence[int]) -> None:
        """Show only these top-level rows."""
        self.headings = [self.model().index(row, 0) for row in sections]
        for row in range(self.model().rowCount()):
            self.setRowHidden(row, QModelIndex(), row not in sections)
        self.setAccessibleName(f"{tr('Sidebar')}: {', '.join(heading.data() for heading in self.headings)}")
        self.setHidden(not sections)

    def _tops_in_view(self, index: Index) -> range:
        """Return where a row can be without lying under the headings that are pinned above and below it."""
        heading = index
        while heading.parent().isValid():
            heading = heading.parent()
        above = sum(other.row() < heading.row() for other in self.headings) + index.parent().isValid()
        below = sum(other.row() > heading.row() for other in self.headings)
        return range(above * ROW_HEIGHT, self.viewport().height() - (below + 1) * ROW_HEIGHT + 1)

    def _overshoot(self, index: Index) -> int:
        """Return how far to scroll to bring a row into view."""
        top = _without_gap(self.visualRect(index)).top()
        tops = self._tops_in_view(index)
        return top - max(tops.start, min(top, tops.stop - 1))

    def shown_rect(self, index: Index) -> QRect:
        """Return where a row is drawn. For a pinned heading, this is not its place in the list."""
        return _without_gap(self.visualRect(index)).translated(0, 0 if index.parent().isValid() else -self._overshoot(index))

    def action_of(self, index: Index) -> QAction | None:
        """Return the action that a row offers, if it is available."""
        action = self.heading_actions.get(index.data(LinkRole)) if index in self.headings else None
        return action if action is not None and action.isVisible() and action.isEnabled() else None

    def _pinned(self) -> list[QModelIndex]:
        return list(filter(self._overshoot, self.headings)) if self.verticalScrollBar().maximum() else []

    def rows_from(self, index: QModelIndex, limit: int) -> list[QModelIndex]:
        """Return up to ``limit`` consecutive rows, skipping the children of collapsed rows."""
        rows: list[QModelIndex] = []
        while index.isValid() and len(rows) < limit:
            rows.append(index)
            index = self.indexBelow(index)
        return rows

    def rows_in_view(self) -> list[QModelIndex]:
        """Return the headings, and the rows of which at least half is in view."""
        rows = self.rows_from(super().indexAt(QPoint(INDENT, 0)), self.height() // ROW_HEIGHT + 1)
        return [*self.headings, *(row for row in rows if row.parent().isValid() and abs(self._overshoot(row)) <= ROW_HEIGHT // 2)]

    def last_row(self) -> QModelIndex:
        """Return the last row that is not hidden under a collapsed parent."""
        index = self.headings[-1]
        while self.isExpanded(index) and (count := self.model().rowCount(index)):
            index = self.model().index(count - 1, 0, index)
        return index

    def indexAt(self, point: QPoint) -> QModelIndex:
        for heading in self._pinned():
            if 0 <= point.y() - self.shown_rect(heading).top() < ROW_HEIGHT:
                return heading
        return super().indexAt(point)

    def scrollTo(self, index: Index, hint: QAbstractItemView.ScrollHint = QAbstractItemView.ScrollHint.EnsureVisible) -> None:
        super().scrollTo(index, hint)
        if self.visualRect(index).isValid():
            self.verticalScrollBar().setValue(self.verticalScrollBar().value() + self._overshoot(index))

    def scrollContentsBy(self, dx: int, dy: int) -> None:
        super().scrollContentsBy(dx, dy)
        self.viewport().update()

    def focusInEvent(self, event: QFocusEvent) -> None:
        # Do not select a row when the section gains keyboard focus. Otherwise, tabbing through the sidebar would switch pages at every
        # section.
        if not self.currentIndex().isValid() and event.reason() != Qt.FocusReason.MouseFocusReason:
            with QSignalBlocker(self.selectionModel()):
                self.selectionModel().setCurrentIndex(self.headings[0], QItemSelectionModel.SelectionFlag.NoUpdate)
        super().focusInEvent(event)

    def focusOutEvent(self, event: QFocusEvent) -> None:
        super().focusOutEvent(event)
        if not self.selectionModel().hasSelection():
            self.selectionModel().clearCurrentIndex()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        index = self.indexAt(event.position().toPoint())
        action = self.action_of(index)
        is_left = event.button() == Qt.MouseButton.LeftButton
        if is_left and action is not None and action_rect(action, self.shown_rect(index)).contains(event.position().toPoint()):
            action.trigger()
        elif index in self._pinned():
            if is_left:
                self.setCurrentIndex(index)
                self.scrollTo(index, QAbstractItemView.ScrollHint.PositionAtTop)
        elif index.isValid() and index.data(LinkRole) is None:
            self._toggle(index)
        else:
            super().mousePressEvent(event)

    def _toggle(self, folder: QModelIndex) -> None:
        self.setExpanded(folder, not self.isExpanded(folder))
        if self.isExpanded(folder):
            self.scrollTo(self.model().index(self.model().rowCount(folder) - 1, 0, folder))
            self.scrollTo(folder)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        # A press on a pinned heading scrolls another row under the pointer, which a drag would select.
        if not event.buttons():
            super().mouseMoveEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        index = self.currentIndex()
        if event.key() == Qt.Key.Key_Up and index == self.headings[0]:
            self.edge_reached.emit(-1)
        elif event.key() == Qt.Key.Key_Down and index == self.last_row():
            self.edge_reached.emit(1)
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and index.data(LinkRole) is None:
            self._toggle(index)
        else:
            super().keyPressEvent(event)

    def paintEvent(self, event: QPaintEvent) -> None:
        super().paintEvent(event)
        for heading in self._pinned():
            self._draw_pinned(heading)

    def _draw_pinned(self, heading: QModelIndex) -> None:
        option = QStyleOptionViewItem()
        option.rect = self.shown_rect(heading)
        area = QRect(0, option.rect.top(), self.viewport().width(), ROW_HEIGHT)
        with Painter(self.viewport()) as painter:
            painter.fillRect(area, QColor(applied_theme().panel))
            self._draw_selection(painter, area, heading)
            self.drawBranches(painter, QRect(0, area.top(), INDENT, ROW_HEIGHT), heading)
            self.itemDelegate().paint(painter, option, heading)
            edge = area.bottom() if self._overshoot(heading) < 0 else area.top()
            painter.fillRect(0, edge, area.width(), 1, QColor(applied_theme().line))

    def keyboardSearch(self, search: str) -> None:
        if search.strip() and search.isprintable():
            self.typed.emit(search)

    def drawRow(self, painter: QPainter, options: QStyleOptionViewItem, index: Index) -> None:
        self._draw_selection(painter, _without_gap(options.rect), index)
        super().drawRow(painter, options, index)

    def _draw_selection(self, painter: QPainter, area: QRect, index: Index) -> None:
        if self.selectionModel().isSelected(index):
            painter.save()
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(QColor(applied_theme().selection))
            band = QRectF(EDGE, area.top(), self.viewport().width() - 2 * EDGE, area.height())
            painter.drawRoundedRect(band, RADIUS_FIELD, RADIUS_FIELD)
            painter.restore()

    def drawBranches(self, painter: QPainter, rect: QRect, index: Index) -> None:
        if self.selectionModel().isSelected(index):
            # Replace the square selection that Qt has drawn in the indentation.
            painter.fillRect(rect, QColor(applied_theme().panel))
            self._draw_selection(painter, _without_gap(rect), index)
        model = self.model()
        if model is None or not model.hasChildren(index):
            return
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(QColor(applied_theme().text if not index.parent().isValid() else applied_theme().muted))
        middle = QPoint(rect.right() - INDENT // 2 + SHIFT + 1, _without_gap(rect).center().y() + 1)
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
        return QSize(WIDTH_MIN, ROW_HEIGHT + (self._tree.heading_gap if index in self._tree.headings else 0))

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        theme, tone, mark = applied_theme(), index.data(ToneRole), self._tree.marks.get(self._model.key_of(index))
        area, font = _without_gap(option.rect).adjusted(SHIFT + 2, 0, -12, 0), QFont(ui_font())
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
        name = self._fit(index, metrics, area.width() - MARK_WIDTH)
        if index.data(LinkRole) == Link.place(FINDINGS):
            self._draw_counts(painter, area.adjusted(metrics.horizontalAdvance(name), 0, 0, 0))
        else:
            room = area.width() - metrics.horizontalAdvance(name) - GAP
            if label and (action := self._tree.action_of(index)) is not None:
                room = min(room, area.right() - action_rect(action, option.rect).right() - GAP)
            painter.setFont(ui_font(FONT_SECONDARY_PX))
            painter.setPen(QColor(theme.tone(state) if state in MARKS else theme.muted))
            painter.drawText(area, _RIGHT, fit_remark(index, glyph, painter.fontMetrics(), room, label))
            self._draw_action(painter, _without_gap(option.rect), index, area.left() + metrics.horizontalAdvance(name) + GAP)
        painter.setFont(font)
        painter.setPen(QColor(theme.muted if mark is None and tone in (Tone.MUTED, Tone.OFF) else theme.text))
        painter.drawText(area, _LEFT, name)
        if QStyle.StateFlag.State_HasFocus | QStyle.StateFlag.State_KeyboardFocusChange in option.state:
            painter.setPen(QColor(theme.accent))
            painter.drawRoundedRect(
                QRectF(_without_gap(option.rect)).adjusted(SHIFT - 1.5, 0.5, -EDGE - 0.5, -0.5), RADIUS_FIELD, RADIUS_FIELD
            )
        painter.restore()

    def _draw_action(self, painter: QPainter, row: QRect, index: Index, name_end: int) -> None:
        action = self._tree.action_of(index)
        if action is not None and (place := action_rect(action, row)).left() >= name_end:
            painter.setPen(QColor(applied_theme().accent))
            painter.drawText(place, _LEFT | int(Qt.TextFlag.TextDontClip), action.property(SHORT_TITLE))

    def _draw_counts(self, painter: QPainter, area: QRect) -> None:
        """Draw as many counts as fit, starting with the worst rank."""
        painter.setFont(ui_font(FONT_SECONDARY_PX))
        texts = [f"{count.sign.glyph} {count.label}" for count in self._tree.counts]
        ends = accumulate(painter.fontMetrics().horizontalAdvance(text) + GAP for text in texts)
        fitting = [end for end in ends if end <= area.width()]
        for count, text, end in zip(self._tree.counts, texts, fitting, strict=False):
            painter.setPen(QColor(applied_theme().tone(count.sign.tone)))
            painter.drawText(area.adjusted(0, 0, end - fitting[-1], 0), _RIGHT, text)

    def tip_of(self, index: Index) -> str:
        mark = self._tree.marks.get(self._model.key_of(index))
        tip = super().tip_of(index)
        return tip if mark is None or mark.label in tip else f"{tip}\n{mark.sign.glyph} {mark.label}"

    def _fit(self, index: Index, metrics: QFontMetrics, room: int) -> str:
        if index.data(NameRole):
            return fit_among(index.data(), self._model.sibling_texts(index), metrics, room)
        fit = fit_sentence if index.data(LinkRole).kind is LinkKind.PLACE else fit_name
        return fit(index.data(), metrics, room)
