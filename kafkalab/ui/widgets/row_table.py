"""The table widget that all panels use."""

from collections.abc import Callable, Collection, Sequence
from functools import partial
from typing import Any, Final

from PySide6.QtCore import QAbstractItemModel, QByteArray, QEvent, QModelIndex, QPoint, QRect, QRectF, Qt, QTimer, Signal
from PySide6.QtGui import (
    QContextMenuEvent,
    QFocusEvent,
    QHelpEvent,
    QKeyEvent,
    QKeySequence,
    QPaintEvent,
    QPalette,
    QResizeEvent,
    QShowEvent,
)
from PySide6.QtWidgets import QAbstractItemView, QHeaderView, QLineEdit, QMenu, QStyle, QStyleOptionHeader, QTableView, QVBoxLayout, QWidget

from kafkalab.ui.bridge.settings import WindowSettings
from kafkalab.ui.itemmodels.tables import Column, ColumnLayout, SortedTable, TableModel
from kafkalab.ui.language import tr
from kafkalab.ui.terms import spans_of
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.theme.tokens import ROW_HEIGHT
from kafkalab.ui.widgets.basic import set_role
from kafkalab.ui.widgets.column_widths import ColumnWidths
from kafkalab.ui.widgets.delegates import RowDelegate
from kafkalab.ui.widgets.filter_field import FilterField, type_into
from kafkalab.ui.widgets.table_menu import add_copy_entries, add_filter_entries, copy_rows, shown_columns
from kafkalab.ui.widgets.term_places import TermPlaces, show_term

FILTER_WIDTH: Final = 200
ROWS_MEASURED_MAX: Final = 200
MEASURE_INTERVAL_MS: Final = 1_000


class SortHeader(QHeaderView):
    """Column headers that draw the sort arrow as part of the label, because Qt's style would draw the arrow on top of the text."""

    def __init__(self) -> None:
        super().__init__(Qt.Orientation.Horizontal)
        # Make the header sections clickable. QTableView does this automatically for its default header, but not for a custom header.
        self.setSectionsClickable(True)
        self.terms = TermPlaces(self.viewport(), self._remark_at)

    def _title(self, column: int, role: Qt.ItemDataRole = Qt.ItemDataRole.DisplayRole) -> str:
        # Call the Python model directly, because going through Qt would drop the glossary term markers.
        return self.model().headerData(column, Qt.Orientation.Horizontal, role) or ""

    def _remark_at(self, point: QPoint) -> str:
        column = self.logicalIndexAt(point)
        tip = self._title(column, Qt.ItemDataRole.ToolTipRole)
        return "" if tip == self._title(column) else tip

    def paintEvent(self, event: QPaintEvent) -> None:
        super().paintEvent(event)
        self.terms.clear()
        with Painter(self.viewport()) as painter:
            painter.setPen(self.palette().color(QPalette.ColorRole.PlaceholderText))
            for column in range(self.count()):
                if spans_of(title := self._title(column)) and not self.isSectionHidden(column):
                    option = QStyleOptionHeader()
                    self.initStyleOption(option)
                    option.rect = QRect(self.sectionViewportPosition(column), 0, self.sectionSize(column), self.height())
                    self.initStyleOptionForIndex(option, column)
                    box = QRectF(self.style().subElementRect(QStyle.SubElement.SE_HeaderLabel, option, self))
                    before, _, after = option.text.partition(title)
                    self.terms.underline(painter, box, option.textAlignment, before + title + after, option.text)

    def initStyleOptionForIndex(self, option: QStyleOptionHeader, logicalIndex: int) -> None:
        super().initStyleOptionForIndex(option, logicalIndex)
        if not self.isSortIndicatorShown() or logicalIndex != self.sortIndicatorSection():
            return
        arrow = "↑" if self.sortIndicatorOrder() is Qt.SortOrder.AscendingOrder else "↓"
        # Put the sort arrow before right-aligned text, and after any other text.
        at_right = option.textAlignment & Qt.AlignmentFlag.AlignRight
        option.text = f"{arrow} {option.text}" if at_right else f"{option.text} {arrow}"
        option.sortIndicator = QStyleOptionHeader.SortIndicator.None_


class RowTable(QTableView):
    """A single-selection table with uniform row heights and no grid lines. The ``role`` property determines its style.

    Columns are sized by their content; the model's ``columns`` method declares the rest of their layout. They can be moved and hidden, and
    rows can be copied and exported. If the model is a :class:`SortedTable`, the user can type to filter the rows, and sorting pauses while
    the mouse is over them.
    """

    menu_opening = Signal(QMenu, QModelIndex)
    """Emitted before the context menu opens, so that the table's owner can add entries for the row."""

    def __init__(
        self,
        model: QAbstractItemModel,
        name: str,
        *,
        role: str = "stage",
        padding: int = 8,
        edge: int | None = None,
        header: QHeaderView | None = None,
    ) -> None:
        super().__init__()
        self.filter_field: QLineEdit | None = None
        """The field that receives text typed while the table has focus."""
        self.freezes_under_pointer = True
        self._kept: tuple[WindowSettings, str] | None = None
        self._original_columns = QByteArray()
        self._measured_rows = 0
        self._measuring = QTimer(self, singleShot=True, interval=MEASURE_INTERVAL_MS)
        self._measuring.timeout.connect(self.measure_columns)
        self.setHorizontalHeader(SortHeader() if header is None else header)
        self.setModel(model)
        self._delegate = RowDelegate(self, padding=padding, edge=edge)
        self.setItemDelegate(self._delegate)
        self.setProperty("role", role)
        self.setAccessibleName(name)
        self.setShowGrid(False)
        self.setWordWrap(False)
        self.setTabKeyNavigation(False)
        self.setSelectionBehavior(QAbstractItemView.SelectionBehavior.SelectRows)
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.setEditTriggers(QAbstractItemView.EditTrigger.NoEditTriggers)
        self.verticalHeader().hide()
        self.verticalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Fixed)
        self.verticalHeader().setDefaultSectionSize(ROW_HEIGHT)
        self.setHorizontalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        header = self.horizontalHeader()
        header.setProperty("role", "" if edge is None else "indented")
        header.setHighlightSections(False)
        header.setSectionsMovable(True)
        header.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        header.customContextMenuRequested.connect(self._open_header_menu)
        columns: Sequence[ColumnLayout] = model.columns() if hasattr(model, "columns") else ()
        self.widths = ColumnWidths(self, columns)
        for place, column in enumerate(columns):
            self._lay_out_column(place, column)
        for changed in (model.dataChanged, model.layoutChanged, model.rowsInserted, model.modelReset):
            changed.connect(self._content_changed)
        self.verticalScrollBar().valueChanged.connect(self._content_changed)

    # --- columns -------------------------------------------------------------------------------

    def _lay_out_column(self, place: int, column: ColumnLayout) -> None:
        if column.delegate is not None:
            self.setItemDelegateForColumn(place, column.delegate(self))
        if column.stretches:
            self.horizontalHeader().setSectionResizeMode(place, QHeaderView.ResizeMode.Stretch)
        if column.hidden:
            self.setColumnHidden(place, True)
        if column.shown_at is not None:
            header = self.horizontalHeader()
            header.moveSection(header.visualIndex(place), column.shown_at)

    def show_optional_columns(self, is_shown: Callable[[Column[Any]], bool]) -> None:
        """Show or hide each optional column of a :class:`TableModel`."""
        for place, column in enumerate(self._table_model().columns()):
            if column.is_optional and is_shown(column) == self.isColumnHidden(place):
                self.setColumnHidden(place, not self.isColumnHidden(place))

    def shown_rows(self) -> Sequence[Any]:
        """Return the rows of a :class:`TableModel`, in the order in which they are shown."""
        return self._table_model().rows

    def _table_model(self) -> TableModel[Any]:
        model = self.model()
        assert isinstance(model, TableModel)
        return model

    def measure_columns(self) -> None:
        """Widen the columns to fit the rows in view. After rows were added to a :class:`TableModel`, also measure its first rows."""
        model, first = self.model(), max(self.rowAt(0), 0)
        count = model.rowCount()
        rows = {*range(first, min(first + self.viewport().height() // ROW_HEIGHT + 1, count))}
        if isinstance(model, TableModel) and count != self._measured_rows:
            rows.update(range(min(count, ROWS_MEASURED_MAX)))
        self._measured_rows = count
        self.widths.measure(partial(self.content_width, rows))

    def content_width(self, rows: Collection[int], column: int) -> int:
        """The width that a column needs to show these rows in full, or 0 if they have no text there."""
        if self.itemDelegateForColumn(column) is not None:
            return 0
        return self._delegate.width_of([self.model().index(row, column) for row in rows])

    def _content_changed(self) -> None:
        model = self.model()
        if not self._measured_rows or (isinstance(model, TableModel) and model.rowCount() != self._measured_rows):
            self.measure_columns()
        elif self.isVisible() and not self._measuring.isActive():
            self._measuring.start()

    def fit_to_content(self) -> None:
        self.widths.forget_content()
        self.widths.forget_choices()
        self._measured_rows = 0
        self.measure_columns()
        self.widths.fit()
        self._save_columns()

    def keep_columns(self, settings: WindowSettings, key: str, former_counts: Sequence[int] = ()) -> None:
        """Restore the columns and the sort order that were saved under ``key``, and save them when they change."""
        if self._kept is not None:
            return
        header = self.horizontalHeader()
        self._original_columns = self.widths.save()
        # Include the column count in the key, because a state saved with a different number of columns is incompatible.
        self._kept = settings, f"layout/columns/{key}.{header.count()}"
        saved = settings.blob(self._kept[1])
        if saved.isEmpty():
            self._restore_former_columns(settings, key, former_counts)
        else:
            self.widths.restore(saved)
        for signal in (self.widths.changed_by_user, header.sectionMoved, header.sortIndicatorChanged):
            signal.connect(self._save_columns)

    def _restore_former_columns(self, settings: WindowSettings, key: str, counts: Sequence[int]) -> None:
        states = (settings.blob(f"layout/columns/{key}.{count}") for count in counts)
        saved = next((state for state in states if not state.isEmpty()), None)
        if saved is None:
            return
        self.widths.restore(saved)
        for place, column in enumerate(self._table_model().columns()):
            if column.shown_at is not None:
                self.widths.forget_choice(place)
                self._lay_out_column(place, column)

    def reset_columns(self) -> None:
        """Restore the original columns and sort order."""
        self.widths.restore(self._original_columns)
        self.fit_to_content()

    def _save_columns(self) -> None:
        if self._kept is not None:
            settings, key = self._kept
            settings.put(key, self.widths.save())

    def setColumnHidden(self, column: int, hide: bool) -> None:
        with self.widths.adjusting():
            super().setColumnHidden(column, hide)
        self.measure_columns()
        self.widths.fit()

    def _show_column(self, column: int, shown: bool) -> None:
        self.setColumnHidden(column, not shown)
        self._save_columns()

    def _header_of(self, column: int) -> str:
        return str(self.model().headerData(column, Qt.Orientation.Horizontal) or "")

    # --- filter --------------------------------------------------------------------------------

    def make_filter_field(self) -> QLineEdit:
        """Create a field that filters the rows of a :class:`SortedTable`. The caller adds it to a layout."""
        tip = tr(
            "Shows rows that contain all these words. Use !word to exclude rows, or filter a column with column:substring, column=text, "
            "column!=text or column>1.5k"
        )
        self.filter_field = FilterField(self, tip)
        self.filter_field.setFixedWidth(FILTER_WIDTH)
        self.filter_field.textChanged.connect(self._filter)
        return self.filter_field

    def clear_filter(self) -> None:
        """Clear the field that :meth:`make_filter_field` created, if any."""
        if isinstance(self.filter_field, FilterField) and isinstance(self.model(), SortedTable):
            self.filter_field.clear()

    def _ensure_filter_field(self) -> QLineEdit | None:
        """Return the filter field. If the table's owner has not provided one, create an overlay field in a corner of the table. The overlay
        is visible only while it contains text.
        """
        if self.filter_field is None and isinstance(self.model(), SortedTable):
            field = self.make_filter_field()
            QVBoxLayout(self).addWidget(field, 0, Qt.AlignmentFlag.AlignBottom | Qt.AlignmentFlag.AlignRight)
            field.hide()
            field.textChanged.connect(self._show_corner_field)
        return self.filter_field

    def _show_corner_field(self, text: str) -> None:
        assert self.filter_field is not None
        if not text:
            self.setFocus()
        self.filter_field.setVisible(bool(text))

    def _filter(self, text: str) -> None:
        model = self.model()
        assert isinstance(model, SortedTable) and self.filter_field is not None
        model.set_filter(text)
        set_role(self.filter_field, "invalid" if model.problem else "")
        self.filter_field.setAccessibleDescription(model.problem)

    # --- menus ---------------------------------------------------------------------------------

    def fill_menu(self, menu: QMenu, index: QModelIndex) -> None:
        """Add the table's standard context menu entries for a cell. ``index`` may be invalid."""
        if isinstance(self.model(), SortedTable) and (field := self._ensure_filter_field()) is not None:
            if index.isValid():
                add_filter_entries(menu, field, self._header_of(index.column()), str(index.data() or ""))
            if field.text():
                menu.addAction(tr("Clear filter"), field.clear)
            menu.addSeparator()
        add_copy_entries(menu, self, index)
        if not self.horizontalHeader().isHidden():
            menu.addSeparator()
            self._fill_column_menu(menu.addMenu(tr("Columns")), index.column())

    def _fill_column_menu(self, menu: QMenu, current: int) -> None:
        if self.isSortingEnabled() and current >= 0:
            menu.addAction(tr("Sort ascending"), partial(self.sortByColumn, current, Qt.SortOrder.AscendingOrder))
            menu.addAction(tr("Sort descending"), partial(self.sortByColumn, current, Qt.SortOrder.DescendingOrder))
            menu.addSeparator()
        shown = shown_columns(self)
        for column in filter(self._header_of, range(self.model().columnCount())):
            action = menu.addAction(caption(self._header_of(column)), partial(self._show_column, column, column not in shown))
            action.setCheckable(True)
            action.setChecked(column in shown)
            action.setEnabled(shown != [column])
        menu.addSeparator()
        menu.addAction(tr("Fit columns to their content"), self.fit_to_content)
        if self._kept is not None:
            menu.addAction(tr("Reset columns"), self.reset_columns)

    def _new_menu(self) -> QMenu:
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.setToolTipsVisible(True)
        return menu

    def _open_header_menu(self, position: QPoint) -> None:
        header, menu = self.horizontalHeader(), self._new_menu()
        self._fill_column_menu(menu, header.logicalIndexAt(position))
        menu.popup(header.mapToGlobal(position))

    def open_menu(self, position: QPoint) -> None:
        """Open the context menu at a position in the viewport."""
        index, menu = self.indexAt(position), self._new_menu()
        if index.isValid():
            self.menu_opening.emit(menu, index)
            menu.addSeparator()
        self.fill_menu(menu, index)
        menu.popup(self.viewport().mapToGlobal(position))

    # --- Qt ------------------------------------------------------------------------------------

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.widths.fit()

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self.measure_columns()

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        by_key = event.reason() is QContextMenuEvent.Reason.Keyboard
        self.open_menu(self.visualRect(self.currentIndex()).center() if by_key else event.pos())

    def focusInEvent(self, event: QFocusEvent) -> None:
        # Skip Qt's default handler for item views, which would make the first row current. Merely tabbing through the table would then
        # change the app's selection.
        QWidget.focusInEvent(self, event)
        self._show_focus_ring(event.reason() in (Qt.FocusReason.TabFocusReason, Qt.FocusReason.BacktabFocusReason))

    def focusOutEvent(self, event: QFocusEvent) -> None:
        super().focusOutEvent(event)
        self._show_focus_ring(False)

    def _show_focus_ring(self, shown: bool) -> None:
        if bool(self.property("focusRing")) != shown:
            self.setProperty("focusRing", shown)
            # Reapply the style sheet. Unlike QStyle.polish, this also updates the frame width.
            self.setStyleSheet(self.styleSheet() or " ")

    def viewportEvent(self, event: QEvent) -> bool:
        if event.type() in (QEvent.Type.Enter, QEvent.Type.Leave) and isinstance(model := self.model(), SortedTable):
            model.set_frozen(self.freezes_under_pointer and event.type() == QEvent.Type.Enter)
        if isinstance(event, QHelpEvent) and event.type() == QEvent.Type.ToolTip and self._explain(self.indexAt(event.pos())):
            return True
        return super().viewportEvent(event)

    def _explain(self, index: QModelIndex) -> bool:
        """If a cell's text is a glossary term, show its definition. This works even though terms in cells are not underlined."""
        spans = spans_of(text := self.model().data(index)) if index.isValid() else ()
        if is_term := bool(spans) and spans[0].end - spans[0].start == len(text):
            tip = self.model().data(index, Qt.ItemDataRole.ToolTipRole) or ""
            show_term(self.viewport(), spans[0].id, self.visualRect(index), remark=tip.removeprefix(text).strip())
        return is_term

    def keyboardSearch(self, search: str) -> None:
        # Avoid Qt's built-in keyboard search. It reads every row, and there may be a million rows.
        if search.strip() and search.isprintable() and (field := self._ensure_filter_field()) is not None:
            type_into(field, search)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.matches(QKeySequence.StandardKey.Copy):
            copy_rows(self)
        elif event.key() == Qt.Key.Key_Escape and self.filter_field is not None and self.filter_field.text():
            self.filter_field.clear()
        else:
            super().keyPressEvent(event)
