"""The Changes part of a record: what it is compared with, and the fields that differ."""

from collections.abc import Callable
from enum import Enum
from functools import partial
from typing import Any, Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QMenu, QWidget

from kafkalab.records.changes.results import Changes, Previous, SourcedRecord
from kafkalab.records.record import ListedRecord
from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.language import tr, tr_message, translatable
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.record_view.change_list import ChangeList
from kafkalab.ui.theme.formats import format_count, format_ms, format_span
from kafkalab.ui.widgets.basic import FlowLayout, LinkLabel, announce, hairline, label, release_focus
from kafkalab.ui.widgets.boxes import vbox
from kafkalab.ui.widgets.form import reason_of

SEARCH_BYTES: Final = 16 << 20
ATTACHED_SEARCH_BYTES: Final = 1 << 20
"""How much of a partition is searched for a key's previous record, before the user must ask for more."""


class Base(Enum):
    """What the record is compared with."""

    PREVIOUS = translatable("this key's previous record")
    OTHER = translatable("another record")
    BEFORE = translatable("the event's “before”")


class ChangesView(QWidget):
    """Compares only while it is visible, and one record at a time, so that a held arrow key does not pile up searches."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._shown: SourcedRecord | None = None
        self._base = Base.PREVIOUS
        self._pinned: SourcedRecord | None = None
        self._also_selected: SourcedRecord | None = None
        self._searched_from = 0
        self._is_stale = False
        self.is_busy = False
        self.chooser = LinkLabel("")
        self.chooser.clicked.connect(lambda: self.menu().popup(self.chooser.mapToGlobal(self.chooser.rect().bottomLeft())))
        self.note = label("", "muted", wrap=True)
        self.further = LinkLabel(tr("Search older records"))
        self.further.clicked.connect(lambda: self._find_previous(self._searched_from))
        self.further.hide()
        self.list = ChangeList()
        head = FlowLayout(spacing=4)
        head.addWidget(label(tr("Compared with"), "muted"))
        head.addWidget(self.chooser)
        vbox(head, self.note, self.further, hairline(), (self.list, 1), on=self, margins=0, spacing=4)

    @property
    def base(self) -> Base:
        return self._base if self._also_selected is None else Base.OTHER

    def show_record(self, shown: SourcedRecord) -> None:
        self._shown = shown
        self._invalidate()

    def set_also_selected(self, other: SourcedRecord | None) -> None:
        """Compare with the second of two selected records for as long as there is one."""
        if other != self._also_selected:
            self._also_selected = other
            self._invalidate()

    def menu(self) -> QMenu:
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for base, text in (
            (Base.PREVIOUS, tr("This key's previous record")),
            (Base.BEFORE, tr("The change event's “before”")),
            (Base.OTHER, tr("Pin this record, and select another")),
        ):
            action = menu.addAction(text, partial(self._choose, base))
            action.setCheckable(True)
            action.setChecked(base is self.base)
        return menu

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._compare()

    def _choose(self, base: Base) -> None:
        self._base = base
        self._pinned = self._shown if base is Base.OTHER else None
        self._also_selected = None
        self._invalidate()

    def _invalidate(self) -> None:
        self._is_stale = True
        self.chooser.setText(f"{tr(self.base.value)} ▾")
        self.chooser.setAccessibleName(f"{tr('Compared with')} {tr(self.base.value)}")
        self._compare()

    def _compare(self) -> None:
        shown = self._shown
        if shown is None or not self._is_stale or self.is_busy or not self.isVisible():
            return
        self._is_stale = False
        other = self._also_selected or self._pinned
        if self.base is Base.BEFORE:
            self._ask(self._show_event, "compare_before_and_after", shown)
        elif other is not None and other.record != shown.record:
            self._compare_with(other)
        elif other is not None:
            self._show(tr("This record is pinned. Select another record to compare it with."))
        elif shown.record.key is None or not shown.record.is_data:
            self._show(tr("The record has no key."))
        else:
            self._find_previous(shown.record.offset)

    def _find_previous(self, below: int) -> None:
        reads_freely = self._context.cluster.can("read_freely") or not self._context.has_cluster
        if not self.is_busy:
            self._ask(self._take_previous, "find_previous", self._shown, below, SEARCH_BYTES if reads_freely else ATTACHED_SEARCH_BYTES)

    def _take_previous(self, previous: Previous) -> None:
        assert self._shown is not None
        self._searched_from = previous.searched_from
        if previous.record is not None:
            self._compare_with(self._shown._replace(record=previous.record))
        elif previous.problem:
            self._show(f"▲ {tr_message(previous.problem)}")
        elif previous.has_older:
            text = tr("No earlier record has this key, back to offset {offset}.")
            self._show(text.format(offset=format_count(previous.searched_from)), has_older=True)
        elif self._context.has_cluster:
            self._show(tr("The partition holds no earlier record with this key."))
        else:
            self._show(tr("The recording holds no earlier record with this key."))

    def _compare_with(self, other: SourcedRecord) -> None:
        shown = self._shown
        assert shown is not None
        old, new = (other, shown) if _is_earlier(other.record, shown.record) else (shown, other)
        self._ask(partial(self._show, _relation(other.record, shown.record)), "compare_records", old, new)

    def _show_event(self, changes: Changes | None) -> None:
        if changes is None:
            self._show(tr("This record is not a change event: it has no “before” and “after”."))
        else:
            self._show(tr("before → after"), changes)

    def _ask(self, take: Callable[[Any], object], method: str, *arguments: object) -> None:
        def finish(use: Callable[[], object]) -> None:
            self.is_busy = False
            if self._is_stale:
                self._compare()
            else:
                use()

        self.is_busy = True
        self.note.setText(tr("Comparing…"))
        self.list.show_changes(Changes())
        response = RecordReader.of(self._context).call(method, *arguments)
        self._context.jobs.start(
            lambda _: response.result(),
            owner=self,
            on_result=lambda result: finish(partial(take, result)),
            on_error=lambda error: finish(partial(self._show, f"▲ {reason_of(error)}")),
        )

    def _show(self, note: str, changes: Changes | None = None, *, has_older: bool = False) -> None:
        if changes is not None and not changes.changed_count and not changes.is_partial:
            note += " · " + tr("no changes")
        self.note.setText(note)
        if not has_older:
            release_focus(self.further, self.chooser)
        self.further.setVisible(has_older)
        self.list.show_changes(changes or Changes())
        announce(self, note)


def _is_same_log(record: ListedRecord, other: ListedRecord) -> bool:
    return (record.topic, record.partition) == (other.topic, other.partition)


def _is_earlier(record: ListedRecord, other: ListedRecord) -> bool:
    return record.offset < other.offset if _is_same_log(record, other) else record.timestamp_ms <= other.timestamp_ms


def _relation(other: ListedRecord, shown: ListedRecord) -> str:
    """Say where and when the other record is, as in "offset 71,198, 6 s earlier"."""
    place = f"{other.topic}-{other.partition} @ {format_count(other.offset)}"
    if _is_same_log(other, shown):
        place = tr("offset {offset}").format(offset=format_count(other.offset))
    gap_ms = shown.timestamp_ms - other.timestamp_ms
    if not gap_ms or min(shown.timestamp_ms, other.timestamp_ms) < 0:
        return place
    text = tr("{place}, {duration} earlier") if gap_ms > 0 else tr("{place}, {duration} later")
    return text.format(place=place, duration=format_ms(abs(gap_ms)) if abs(gap_ms) < 1000 else format_span(abs(gap_ms)))
