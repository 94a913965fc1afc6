"""The timeline panel: a row for each event, with its cause and a link to the affected entity."""

from bisect import bisect_right
from functools import partial
from math import inf
from typing import Final

from PySide6.QtCore import QModelIndex, Qt
from PySide6.QtWidgets import QAbstractItemView, QCheckBox, QMenu, QPushButton, QStackedLayout, QWidget

from kafkalab.ui.itemmodels.timeline import TIME, TimelineModel
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.listings.timeline_subjects import is_about
from kafkalab.ui.shell.panels.timeline_table import TimelineTable
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.theme.formats import format_count, short_name
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.basic import EmptyState, LinkLabel
from kafkalab.ui.widgets.boxes import vbox
from kafkalab.ui.widgets.filter_field import FilterField

SEARCHED_BACK_MAX: Final = 500
"""How many recent rows to check when looking for an event about the selected entity."""
_WITHOUT_OWN_EVENTS: Final = (LinkKind.CLUSTER, LinkKind.PLACE, LinkKind.FAILOVER, LinkKind.FINDING, LinkKind.CLIENT, LinkKind.CONNECTION)


class TimelinePanel(QWidget):
    """The whole timeline, which the user can filter by words and by the selected item.

    A click on a row goes to its time. While the app is showing a past state, so does selecting a row with the keyboard.
    """

    def __init__(self, cluster: ClusterModel, selection: Selection, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._selection = selection
        self._following = False  # True while the table is being updated to match a selection made in another view
        self._cluster = cluster
        self._subject: Link | None = None
        self.model = TimelineModel(cluster.timeline)
        self.table = TimelineTable(self.model)
        self.only = QCheckBox(self)
        self.only.setToolTip(tr("Shows only the events of the selected item"))
        self.only.toggled.connect(self._filter_changed)

        self.filter = self.table.filter_field = FilterField(
            self.table, tr("Shows rows that contain all these words. Use !word to exclude rows.")
        )
        self.filter.setProperty("role", "quiet")
        self.filter.setFixedWidth(130)
        self.filter.textChanged.connect(self._filter_changed)
        self.follow = QPushButton(tr("Follow"))
        self.follow.setCheckable(True)
        self.follow.setChecked(True)
        self.follow.setProperty("role", "quiet")
        self.follow.setToolTip(tr("Keeps the newest row in view. Scroll up to stop following."))
        self.follow.setAccessibleName(tr("Follow the newest row"))
        self.follow.toggled.connect(self.table.set_following)
        self.table.following_changed.connect(self.follow.setChecked)

        self.why = LinkLabel(tr("Why?"))
        self.why.setToolTip(tr("Shows the events that led to the selected row, or to the newest row if none is selected"))
        self.why.clicked.connect(self._ask_why)

        self._empty = EmptyState(
            tr("Events such as elections, fencing, rebalances and killed nodes appear here with their causes."), role="panel"
        )
        self._nothing = EmptyState("", role="panel")
        holder = QWidget()
        self._stack = QStackedLayout(holder)
        for page in (self.table, self._empty, self._nothing):
            self._stack.addWidget(page)
        vbox(holder, on=self, margins=0)

        self.table.selectionModel().currentRowChanged.connect(self._current_changed)
        self.table.clicked.connect(self._clicked)
        self.table.menu_opening.connect(self._fill_menu)
        selection.changed.connect(self._selected_elsewhere)
        self._set_subject(selection.link)
        self._show_page()

    def apply(self, changes: ChangeSet) -> None:
        """Show new rows."""
        if Part.TIMELINE not in changes:
            return
        self.model.apply(changes)
        self._show_page()

    def show_moment(self, at_ms: float | None) -> None:
        """Gray out the rows after ``at_ms``, and scroll to the latest row that is not grayed out. Pass None to return to the live view."""
        model, was_live = self.model, self.model.shown_until_ms == inf
        before = self._rows_until()
        model.shown_until_ms = inf if at_ms is None else at_ms
        if was_live != (at_ms is None):
            self.follow.setChecked(at_ms is None)
        if (count := self._rows_until()) != before:
            self.table.viewport().update()
            if at_ms is not None and not self._following:
                self.table.scrollTo(model.index(max(count - 1, 0), TIME))

    def _rows_until(self) -> int:
        model = self.model
        return bisect_right(range(model.rowCount()), model.shown_until_ms, key=lambda row: getattr(model.row_at(row), "at_ms", inf))

    def reveal(self, link: Link) -> bool:
        """Scroll to the latest row about the entity that ``link`` refers to. If the filter hides that row, clear the filter first. Returns
        False if there is no such row.
        """
        if self._latest_row(link) is None:
            self.filter.clear()
            self.only.setChecked(False)
        if (row := self._latest_row(link)) is None:
            return False
        self.follow.setChecked(False)
        self.table.selectRow(row)
        self.table.scrollTo(self.model.index(row, TIME), QAbstractItemView.ScrollHint.PositionAtCenter)
        self.table.setFocus(Qt.FocusReason.OtherFocusReason)
        return True

    def show_only(self, link: Link) -> None:
        """Filter the rows by an item. From then on, the filter follows the selection."""
        self.filter.clear()
        self._set_subject(link)
        self.only.setChecked(True)

    def _latest_row(self, link: Link | None) -> int | None:
        recent = range(self.model.rowCount())[-SEARCHED_BACK_MAX:]
        return next((place for place in reversed(recent) if (row := self.model.row_at(place)) and row.link == link), None)

    def _show_page(self) -> None:
        if self.model.rowCount():
            page: QWidget = self.table
        elif self.model.total and self.filter.text():
            self._nothing.set_sentence(
                tr("None of the {count} events match “{text}”.").format(count=format_count(self.model.total), text=self.filter.text())
            )
            page = self._nothing
        else:
            page = self._empty
        if self._stack.currentWidget() is not page:
            self._stack.setCurrentWidget(page)

    def _filter_changed(self) -> None:
        subject = self._subject if self.only.isChecked() else None
        self.model.set_filter(self.filter.text(), None if subject is None else partial(is_about, self._cluster, subject))
        self._show_page()

    def _set_subject(self, link: Link | None) -> None:
        self._subject = None if link is None or link.kind in _WITHOUT_OWN_EVENTS else link
        self.only.setVisible(self._subject is not None)
        if link is not None:
            name = self._cluster.label_of(link.name) if link.kind is LinkKind.APPLICATION else str(link)
            self.only.setText(caption(tr("Show only {thing}").format(thing=short_name(name))))
        if self.only.isChecked():
            self._filter_changed()

    def _current_changed(self, current: QModelIndex, _before: object = None, *, is_clicked: bool = False) -> None:
        row = self.model.row_at(current.row())
        if row is not None and not self._following:
            self._following = True
            if is_clicked or self.model.shown_until_ms < inf:
                self.table.moment_chosen.emit(row.at_ms)
            self._selection.select(row.link)
            if not self.only.isChecked():
                self._set_subject(row.link)
            self._following = False

    def _clicked(self, index: QModelIndex) -> None:
        # Handle the click explicitly, because currentRowChanged is not emitted when the current row is clicked again.
        self._current_changed(index, is_clicked=True)

    def _selected_elsewhere(self, link: Link | None) -> None:
        if self._following:
            return
        self._following = True
        self._set_subject(link)
        # Highlight the row without scrolling to it, so that the newest rows stay in view.
        self.table.setAutoScroll(False)
        self.table.clearSelection()
        self.table.selectionModel().clearCurrentIndex()
        if (row := self._latest_row(link)) is not None:
            self.table.selectRow(row)
        self.table.setAutoScroll(True)
        self._following = False

    def _ask_why(self) -> None:
        index = self.table.currentIndex()
        if self.model.rowCount() and (row := self.model.row_at(index.row() if index.isValid() else self.model.rowCount() - 1)) is not None:
            self.table.why_requested.emit(row.event)

    def _fill_menu(self, menu: QMenu, index: QModelIndex) -> None:
        row = self.model.row_at(index.row())
        if row is None:
            return
        menu.addSeparator()
        if row.link.kind not in _WITHOUT_OWN_EVENTS:
            menu.addAction(caption(tr("Show only {thing}").format(thing=row.link)), lambda: self.show_only(row.link))
        menu.addAction(tr("Show only events of this kind"), lambda: self.filter.setText(row.kind))
        menu.addAction(tr("Hide events of this kind"), lambda: self.filter.setText(f"{self.filter.text()} !{row.kind}".strip()))
        if self.filter.text():
            menu.addAction(tr("Clear filter"), self.filter.clear)
