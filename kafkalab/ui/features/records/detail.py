"""The record detail view: key and value as tree, text or hex, the headers, and the batch metadata."""

from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QTextOption
from PySide6.QtWidgets import QButtonGroup, QGridLayout, QHBoxLayout, QPlainTextEdit, QPushButton, QStackedWidget, QWidget

from kafkalab.engine.record.batch import SEQUENCE_MAX
from kafkalab.engine.record.compression import Codec
from kafkalab.records.reading.shown import CELL_CHARACTERS, TEXT_CHARACTERS, Content, Detail, JsonNode
from kafkalab.records.record import ListedRecord
from kafkalab.records.times import format_time
from kafkalab.ui.features.records.field_tree import FieldTree
from kafkalab.ui.features.records.wording import WORDS_BY_STATUS
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.services.dead_letters import DeadLetterFacts
from kafkalab.ui.theme.eliding import fit_name
from kafkalab.ui.theme.fonts import MONO_FAMILY
from kafkalab.ui.theme.formats import UNKNOWN, format_bytes, format_count, format_offset
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import ElidedLabel, FlowLayout, label, set_role
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.hex_view import HexView

VALUE, KEY, HEADERS, BATCH = range(4)
TREE, PRETTY, TEXT, HEX = range(4)
NOTE_CHARACTERS: Final = 300
_CONTROLS_AS_DOTS: Final = {code: "·" for code in range(0x20) if chr(code) not in "\t\n"}


class RecordDetail(QWidget):
    """Shows one record. When the user selects another record, the view tries to keep the same section (such as the key or the value) and
    the same display format.
    """

    def __init__(self, *buttons: QWidget, dead_letter: DeadLetterFacts, parties: QWidget) -> None:
        super().__init__()
        self.detail: Detail | None = None
        self.dead_letter = dead_letter
        self._form = TREE
        self.title = ElidedLabel("", "title", fit_name)
        self._facts = ElidedLabel("", "mono", fit_name), label("", "mono", wrap=True), ElidedLabel("", "mono", fit_name)
        facts = QGridLayout()
        facts.setColumnStretch(1, 1)
        for row, (name, fact) in enumerate(zip((tr("key"), tr("time"), tr("size")), self._facts, strict=True)):
            fact.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
            facts.addWidget(label(name, "muted"), row, 0)
            facts.addWidget(fact, row, 1)
        self.transaction_status, self.note = label(wrap=True), label(wrap=True, selectable=True)
        self.format = ElidedLabel("", "muted", fit_name)
        self.parts, parts = self._choices("segment", tr("Value"), tr("Key"), tr("Headers"), tr("Batch"))
        self.forms, forms = self._choices("quiet", tr("Tree"), tr("Pretty"), tr("Text"), tr("Hex"))
        for part in self.parts.buttons():
            # Reduce the padding so that all four buttons fit in the inspector on a small screen. They stretch if more width is available.
            part.setStyleSheet("padding: 0 2px;")
        forms.insertWidget(0, self.format, 1)
        self.parts.idClicked.connect(self._show_part)
        self.forms.idClicked.connect(self._set_display_format)

        self.tree, self.text, self.hex = FieldTree(), QPlainTextEdit(), HexView()
        self.text.setReadOnly(True)
        self.text.setTabChangesFocus(True)
        self.text.setAccessibleName(tr("Text"))
        self.text.setWordWrapMode(QTextOption.WrapMode.WrapAnywhere)
        self.text.setStyleSheet(f'QPlainTextEdit {{ font-family: "{MONO_FAMILY}"; padding: 0; }}')
        self._stack = QStackedWidget()
        for widget in (self.tree, self.text, self.hex):
            self._stack.addWidget(widget)
        actions = FlowLayout()
        for button in buttons:
            actions.addWidget(button)

        vbox(
            self.title,
            dead_letter,
            facts,
            parties,
            self.transaction_status,
            parts,
            forms,
            self.note,
            (self._stack, 1),
            actions,
            on=self,
            margins=(DOCK_PADDING, 2, DOCK_PADDING, 10),
            spacing=7,
        )

    def show_record(self, detail: Detail) -> None:
        self.detail, record = detail, detail.record
        self.title.set_text(f"{record.topic}-{record.partition} @ {format_count(record.offset)}")
        self.dead_letter.show_record(record)
        key, time, size = self._facts
        key.set_text("∅ null" if detail.key is None else detail.key.text[:CELL_CHARACTERS])
        time.setText(UNKNOWN if record.timestamp_ms < 0 else format_time(record.timestamp_ms))
        time.setToolTip(visible_lines(str(record.timestamp_ms)))
        sizes = {"key": len(record.key or b""), "value": len(record.value or b""), "headers": record.headers_size_bytes}
        size.set_text(format_bytes(record.size_bytes), tr("key {key} + value {value} + headers {headers} bytes").format(**sizes))
        transaction_status = WORDS_BY_STATUS.get(record.transaction_status)
        self.transaction_status.setVisible(transaction_status is not None)
        if transaction_status is not None:
            self.transaction_status.setText(f"{transaction_status.glyph} {tr(transaction_status.meaning)}")
            set_role(self.transaction_status, transaction_status.tone)
        self.parts.button(HEADERS).setText(f"{tr('Headers')} {len(record.headers)}")
        self._show_part()

    def _choices(self, role: str, *texts: str) -> tuple[QButtonGroup, QHBoxLayout]:
        group = QButtonGroup(self)
        for number, text in enumerate(texts):
            button = QPushButton(text)
            button.setProperty("role", role)
            button.setCheckable(True)
            button.setAutoDefault(False)
            button.setChecked(number == 0)
            group.addButton(button, number)
        return group, hbox(*group.buttons(), spacing=3)

    def _set_display_format(self, form: int) -> None:
        self._form = form
        self._show_part()

    def _show_part(self) -> None:
        assert self.detail is not None
        part, record = self.parts.checkedId(), self.detail.record
        content, data = {VALUE: (self.detail.value, record.value), KEY: (self.detail.key, record.key)}.get(part, (None, None))
        self.format.setVisible(content is not None)
        for form in (TREE, PRETTY, TEXT, HEX):
            self.forms.button(form).setVisible(content is not None and (form >= TEXT or content.tree is not None))
        if content is not None:
            note = self._show_content(content, data or b"")
        else:
            self.tree.show_tree({HEADERS: self.detail.headers, BATCH: _batch_details(record)}.get(part, JsonNode("", "")))
            self._stack.setCurrentWidget(self.tree)
            note = {
                VALUE: tr("The value is null. In a compacted topic, this is a tombstone, which marks the key for deletion."),
                KEY: tr("The record has no key."),
                HEADERS: "" if record.headers else tr("The record has no headers."),
            }.get(part, "")
        set_role(self.note, "warn" if content and content.problem else "muted")
        self.note.setText(note[:NOTE_CHARACTERS])
        self.note.setVisible(bool(note))

    def _show_content(self, content: Content, data: bytes) -> str:
        """Display a key or value in the selected format, and return a note about the displayed content."""
        form = self._form if content.tree is not None or self._form >= TEXT else HEX if content.label == "hex" else TEXT
        self.forms.button(form).setChecked(True)
        self.format.set_text(content.label)
        text = ""
        if form == HEX:
            self.hex.set_data(data)
        elif form == TREE and content.tree is not None:
            self.tree.show_tree(content.tree)
        else:
            text = content.pretty if form == PRETTY else content.text
            if content.label == "hex":
                text = data[: 4 * TEXT_CHARACTERS + 4].decode(errors="replace").translate(_CONTROLS_AS_DOTS)
            self.text.setPlainText(text[:TEXT_CHARACTERS])
        self._stack.setCurrentWidget({HEX: self.hex, TREE: self.tree}.get(form, self.text))
        if content.problem:
            return f"▲ {tr_message(content.problem)}"
        cut = tr("Showing the first {count} characters. To see the full value, switch to Hex, copy the value, or save it to a file.")
        return cut.format(count=format_count(TEXT_CHARACTERS)) if len(text) > TEXT_CHARACTERS else ""


def _batch_details(record: ListedRecord) -> JsonNode:
    batch = record.batch
    assert batch is not None, "the record was read from a log"
    sequence = (batch.base_sequence + record.offset - batch.base_offset) & SEQUENCE_MAX if batch.base_sequence >= 0 else -1
    facts = {
        tr("first offset"): format_count(batch.base_offset),
        tr("last offset"): format_count(batch.last_offset),
        tr("records"): format_count(batch.record_count),
        tr("size in the log"): format_bytes(batch.size_bytes),
        tr("compression"): next((codec.name.lower() for codec in Codec if codec == batch.codec), str(batch.codec)),
        tr("timestamp type"): "LogAppendTime" if batch.is_log_append_time else "CreateTime",
        tr("leader epoch"): format_offset(batch.partition_leader_epoch),
        tr("producer id"): format_offset(batch.producer_id),
        tr("producer epoch"): format_offset(batch.producer_epoch),
        tr("sequence"): format_offset(sequence),
        "CRC-32C": f"{batch.crc:08x}",
    }
    return JsonNode("", "", children=tuple(JsonNode(name, text) for name, text in facts.items()))
