"""Lists the fields that have changed, each with its old and its new value, above a fold with the other fields."""

from typing import Final

from PySide6.QtCore import QRectF, QSize, Qt
from PySide6.QtGui import QPainter
from PySide6.QtWidgets import QStyle, QStyleOptionViewItem, QTreeWidgetItem

from kafkalab.records.changes.results import Changes, ComparedField, FieldValue
from kafkalab.records.times import format_time
from kafkalab.ui.itemmodels.roles import Index, MonoRole, ToneRole
from kafkalab.ui.language import tr, trn
from kafkalab.ui.shell.record_view.field_tree import FieldList, LiteralRole
from kafkalab.ui.shell.record_view.path_tree import PathRole
from kafkalab.ui.theme.fonts import mono_font, ui_font
from kafkalab.ui.theme.formats import format_clock, format_count
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import RADIUS_FIELD
from kafkalab.ui.widgets.delegates import RowDelegate
from kafkalab.ui.widgets.painting import CENTRE, draw_name, draw_text, line_rect, pen, rounded, text_width

OldRole: Final = LiteralRole + 1
NewRole: Final = LiteralRole + 2
CHANGE_HEIGHT: Final = 50
ARROW_WIDTH: Final = 22
PADDING: Final = 4
NAME_WIDTH: Final = 140


class _ChangeDelegate(RowDelegate):
    """Draws a changed field on two lines."""

    def sizeHint(self, option: QStyleOptionViewItem, index: Index) -> QSize:
        return super().sizeHint(option, index) if index.data(NewRole) is None else QSize(0, CHANGE_HEIGHT)

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        if (new := index.data(NewRole)) is None:
            super().paint(painter, option, index)
            return
        theme, old, font = applied_theme(), index.data(OldRole), mono_font()
        area = QRectF(option.rect).adjusted(PADDING, 0, -PADDING, 0)
        painter.save()
        painter.setPen(pen(theme.line))
        painter.drawLine(option.rect.bottomLeft(), option.rect.bottomRight())
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if QStyle.StateFlag.State_Selected in option.state:
            rounded(painter, QRectF(option.rect).adjusted(0.5, 1.5, -0.5, -1.5), RADIUS_FIELD, None, pen(theme.accent))
        draw_name(painter, line_rect(area.left(), area.top() + 14, area.width()), index.data(), ui_font(semibold=True), theme.text)
        room, y = area.width() - ARROW_WIDTH - 2 * PADDING, area.top() + 34
        old_width = min(text_width(old, font) + 1, max(room / 2, room - text_width(new, font) - 1))
        new_width = min(text_width(new, font) + 1, room - old_width)
        draw_text(painter, line_rect(area.left(), y, old_width), old, font, theme.muted)
        draw_text(painter, line_rect(area.left() + old_width, y, ARROW_WIDTH), "→", ui_font(), theme.muted, CENTRE)
        left = area.left() + old_width + ARROW_WIDTH
        rounded(painter, line_rect(left, y, new_width + 2 * PADDING), RADIUS_FIELD, theme.selection, None)
        draw_text(painter, line_rect(left + PADDING, y, new_width), new, font, theme.text)
        painter.restore()


class ChangeList(FieldList):
    def __init__(self) -> None:
        super().__init__(tr("Changed fields"), _ChangeDelegate)
        self.setUniformRowHeights(False)
        self.setColumnWidth(0, NAME_WIDTH)

    def show_changes(self, changes: Changes) -> None:
        items = [*map(_changed_item, changes.changed), *_rest("changed", changes.changed_count - len(changes.changed))]
        if changes.same_count:
            fold = _note("same", trn("{n} field is the same", "{n} fields are the same", changes.same_count))
            fold.addChildren([*map(_same_item, changes.same), *_rest("same", changes.same_count - len(changes.same))])
            items.append(fold)
        if changes.is_partial:
            items.append(_note("partial", tr("The other fields were not compared.")))
        self.fill("", items, open_depth=0)
        for item in items:
            item.setFirstColumnSpanned(True)


def _text(value: FieldValue) -> str:
    return {"missing": tr("missing"), "undecodable": tr("undecodable")}.get(value.kind, value.text)


def _day(time_ms: int) -> str:
    return format_time(time_ms).partition(" ")[0]


def _shown_texts(field: ComparedField) -> tuple[str, str]:
    """Write times as times, unless they would then look the same."""
    old_ms, new_ms = field.old.time_ms, field.new.time_ms
    if old_ms is None or new_ms is None or old_ms == new_ms:
        return _text(field.old), _text(field.new)
    as_text = format_clock if _day(old_ms) == _day(new_ms) else format_time
    return as_text(old_ms), as_text(new_ms)


def _field_item(field: ComparedField, description: str) -> QTreeWidgetItem:
    item = QTreeWidgetItem([field.name, _text(field.new)])
    item.setData(0, PathRole, field.path)
    is_whole = not field.new.text.startswith(("{", "[", '"…')) and not field.new.text.endswith("…")
    item.setData(0, LiteralRole, field.new.text if is_whole else "")
    item.setData(0, Qt.ItemDataRole.AccessibleTextRole, f"{field.name}: {description}")
    for column in (0, 1):
        item.setToolTip(column, f"{field.path or field.name}\n{description}")
    return item


def _changed_item(field: ComparedField) -> QTreeWidgetItem:
    item = _field_item(field, f"{_text(field.old)} → {_text(field.new)}")
    old, new = _shown_texts(field)
    item.setData(0, OldRole, old)
    item.setData(0, NewRole, new)
    return item


def _same_item(field: ComparedField) -> QTreeWidgetItem:
    item = _field_item(field, _text(field.new))
    item.setData(0, ToneRole, "muted")
    item.setData(1, MonoRole, True)
    return item


def _note(name: str, text: str) -> QTreeWidgetItem:
    item = QTreeWidgetItem([text])
    item.setData(0, PathRole, f"…{name}")
    item.setData(0, ToneRole, "muted")
    return item


def _rest(name: str, count: int) -> list[QTreeWidgetItem]:
    return [_note(f"more {name}", tr("{count} more").format(count=format_count(count)))] if count else []
