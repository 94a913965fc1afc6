"""The editor for record headers. Duplicate names are allowed, and the header order is preserved."""

from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QLineEdit, QPushButton, QScrollArea, QWidget

from kafkalab.records.formats import FormatChoice, FormatKind, guess
from kafkalab.records.formats.plain import HEX
from kafkalab.records.record import Headers
from kafkalab.records.writing.drafts import Content, Typed
from kafkalab.ui.language import tr, trn
from kafkalab.ui.widgets.basic import Chooser, LinkLabel, label
from kafkalab.ui.widgets.boxes import hbox, vbox

LOADED_ROWS_MAX: Final = 50
_EDITED_BYTES_MAX: Final = 10_000
_VISIBLE_ROWS: Final = 3
_SPACING: Final = 4


class HeaderRow(QWidget):
    def __init__(self, header: tuple[str, bytes | None] | None) -> None:
        super().__init__()
        name, content = header or ("", b"")
        self.name = QLineEdit(name, placeholderText=tr("Name"))
        self.name.setAccessibleName(tr("Header name"))
        self.name.setCursorPosition(0)
        self.value = QLineEdit(placeholderText=tr("Value"), maxLength=2**24)
        self.value.setAccessibleName(tr("Header value"))
        self.kind = Chooser(tr("Header format"))
        for title, kind in (
            (tr("Text"), FormatKind.TEXT),
            (tr("Hex"), FormatKind.HEX),
            ("int32", FormatKind.INT32),
            ("int64", FormatKind.INT64),
            ("null", ""),
        ):
            self.kind.addItem(title, str(kind))
        self.kind.currentIndexChanged.connect(lambda: self.value.setEnabled(bool(self.kind.currentData())))
        self.remove_button = QPushButton("✕", autoDefault=False)
        self.remove_button.setProperty("role", "quiet")
        self.remove_button.setAccessibleName(tr("Remove the header"))
        self.remove_button.setToolTip(tr("Remove the header"))
        row = hbox(on=self, margins=0)
        for widget, stretch in ((self.name, 2), (self.value, 3), (self.kind, 0), (self.remove_button, 0)):
            row.addWidget(widget, stretch)
        self._show(content)
        self._original, self._shown = header, self._typed()

    def header(self) -> tuple[str, Content] | None:
        """Return the header's name and value, or None if this is a new row that was left empty."""
        name, content = typed = self._typed()
        if typed == self._shown:
            return self._original
        return name, self._original[1] if self._original and content == self._shown[1] else content

    def _typed(self) -> tuple[str, Typed | None]:
        kind = self.kind.currentData()
        return self.name.text(), Typed(self.value.text(), FormatChoice(FormatKind(kind))) if kind else None

    def _show(self, content: bytes | None) -> None:
        if content is None:
            self.kind.setCurrentText("null")
        elif len(content) > _EDITED_BYTES_MAX:
            self.value.setPlaceholderText(tr("Too large to edit here; sent unchanged"))
        else:
            decoded = guess(content)
            decoded = decoded if decoded.text.isprintable() else HEX.decode(content)
            self.kind.setCurrentIndex(max(0, self.kind.findData(decoded.choice.kind.value)))
            self.value.setText(decoded.text)
            self.value.setCursorPosition(0)


class HeadersEditor(QWidget):
    changed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.rows: list[HeaderRow] = []
        self._hidden: Headers = ()
        self._note = label("", "muted")
        self.add_button = LinkLabel(tr("Add header"))
        self.add_button.setAutoDefault(False)
        self.add_button.clicked.connect(lambda: self._add(None).name.setFocus())
        head = hbox(label(tr("Headers"), "strong"), (self._note, 1), self.add_button, spacing=12)
        inner = QWidget()
        self._list = vbox(on=inner, margins=0, spacing=_SPACING)
        self._area = QScrollArea(widgetResizable=True)
        self._area.setFrameShape(QFrame.Shape.NoFrame)
        self._area.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._area.setWidget(inner)
        self._area.verticalScrollBar().rangeChanged.connect(self._reveal_focus)
        vbox(head, self._area, on=self, margins=0, spacing=_SPACING)
        self._fit()

    def headers(self) -> tuple[tuple[str, Content], ...]:
        return (*filter(None, (row.header() for row in self.rows)), *self._hidden)

    def load(self, headers: Headers) -> None:
        for row in list(self.rows):
            row.hide()
            self._remove(row)
        for header in headers[:LOADED_ROWS_MAX]:
            self._add(header)
        self._hidden = headers[LOADED_ROWS_MAX:]
        if self._hidden:
            self._note.setText(trn("{n} more header is sent unchanged", "{n} more headers are sent unchanged", len(self._hidden)))

    def _add(self, header: tuple[str, bytes | None] | None) -> HeaderRow:
        row = HeaderRow(header)
        row.remove_button.clicked.connect(lambda: self._remove(row))
        for signal in (row.name.textChanged, row.value.textChanged, row.kind.currentIndexChanged):
            signal.connect(self.changed)
        self._list.addWidget(row)
        before: QWidget = self.rows[-1].remove_button if self.rows else self.add_button
        for widget in (row.name, row.value, row.kind, row.remove_button):
            self.setTabOrder(before, widget)
            before = widget
        self.rows.append(row)
        row.show()
        self._fit()
        return row

    def _remove(self, row: HeaderRow) -> None:
        self.add_button.setFocus()
        self.rows.remove(row)
        row.deleteLater()
        self._fit()
        self.changed.emit()

    def _fit(self) -> None:
        self._area.setVisible(bool(self.rows))
        self._area.setFixedHeight(sum(row.sizeHint().height() + _SPACING for row in self.rows[:_VISIBLE_ROWS]))

    def _reveal_focus(self) -> None:
        if self.rows and self.rows[-1].name.hasFocus():
            self._area.verticalScrollBar().setValue(self._area.verticalScrollBar().maximum())
