"""The dialog that generates records from a template and sends them at a configurable rate."""

from collections.abc import Callable
from functools import partial
from itertools import islice
from typing import Final

from PySide6.QtCore import QEvent, QObject
from PySide6.QtWidgets import QMenu, QPlainTextEdit, QPushButton, QSpinBox

from kafkalab.records.formats import FormatKind
from kafkalab.records.writing.schema_templates import template_for
from kafkalab.records.writing.sending import Records
from kafkalab.records.writing.templates import GENERATORS
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.writing.preview import PreviewTable, Rows, preview_rows
from kafkalab.ui.features.writing.record_form import RecordForm
from kafkalab.ui.features.writing.records_dialog import row_of
from kafkalab.ui.features.writing.sending_dialog import BulkDialog
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.basic import hairline, label
from kafkalab.ui.widgets.form import LatestCheck

_PREVIEWED: Final = 3
_FIRST_TEMPLATES: Final = {
    "key": "customer-{{int 1 50}}",
    "value": '{"id": {{seq}}, "customer": "{{key}}", "total": {{decimal 1 500}},\n "state": "{{choice new paid sent}}", "at": "{{now}}"}',
}
_INTEGER_TEMPLATE: Final = "{{int 1 50}}"


class GenerateDialog(BulkDialog):
    """The record generator dialog. The key and value templates are remembered per topic."""

    def __init__(self, context: WindowContext, topic: str, partition: int | None) -> None:
        super().__init__(context, tr("Generate records"), tr("Send"), topic)
        self.count = QSpinBox(minimum=1, maximum=2_000_000_000, value=1000)
        self.count.setAccessibleName(tr("Number of records"))
        self.rate.setValue(100)
        insert = QPushButton(tr("Insert generator"), autoDefault=False)
        self.generators = QMenu(insert)
        for generator in GENERATORS.values():
            self.generators.addAction(f"{tr(generator.meaning)}\t{caption(generator.example)}", partial(self._insert, generator.example))
        insert.clicked.connect(lambda: self.generators.popup(insert.mapToGlobal(insert.rect().bottomLeft())))
        self.form.addRow(tr("Records"), row_of(self.count, tr("Records per second"), self.rate, insert))
        self.record = RecordForm(self, partition, is_template=True)
        self.preview = PreviewTable()
        self.preview.setFixedHeight(108)
        self.body.addWidget(hairline())
        self.body.addWidget(label(tr("Preview"), "strong"))
        self.body.addWidget(self.preview)
        self._preview_error = ""
        self._check = LatestCheck(self, context.jobs, self._make_preview)
        self.record.changed.connect(self._check.soon)
        self._editors = {"key": self.record.key, "value": self.record.value}
        self._target: QPlainTextEdit = self.record.value.text
        for part, editor in self._editors.items():
            editor.example_of = template_for
            editor.preselected.connect(partial(self._replace_first_template, part))
            kind = editor.format.choice().kind
            first = _FIRST_TEMPLATES[part] if kind is FormatKind.TEXT or (part, kind) == ("value", FormatKind.JSON) else ""
            if text := context.saved.text(f"templates/{topic}/{part}", first):
                editor.text.setPlainText(text)
            elif editor.format.choice().may_block:
                editor.insert_example()
            editor.text.installEventFilter(self)
        self.resize(720, 620)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.FocusIn and isinstance(watched, QPlainTextEdit):
            self._target = watched
        return False

    def to_send(self) -> tuple[Records, int]:
        self._check.cancel()
        topic, records = self.topic.currentText(), self.record.draft().records()
        for part, editor in self._editors.items():
            self.context.saved.put(f"templates/{topic}/{part}", "" if editor.null.isChecked() else editor.text.toPlainText())
        return records, self.count.value()

    def hash_name(self) -> str:
        return self.record.hash_name()

    def last_check(self) -> Callable[[Job], None]:
        return self.record.schema_check() if self.sending and not self.sending.producer.acknowledged else super().last_check()

    def _replace_first_template(self, part: str) -> None:
        editor = self._editors[part]
        if editor.text.toPlainText() != _FIRST_TEMPLATES[part]:
            return
        if editor.format.choice().may_block:
            editor.insert_example()
        else:
            editor.text.setPlainText(_INTEGER_TEMPLATE)

    def _insert(self, example: str) -> None:
        self._target.insertPlainText(example)
        self._target.setFocus()

    def _make_preview(self) -> None:
        try:
            draft = self.record.draft()
        except ValueError as error:
            self._show_failure(error)
            return
        formats = self.record.key.format.choice(), self.record.value.format.choice()
        self._check.run(lambda job: preview_rows(islice(draft.records(), _PREVIEWED), *formats), self._show_preview, self._show_failure)

    def _show_preview(self, rows: Rows) -> None:
        self.preview.show_rows(rows)
        # Clear only the preview's own error. The preview is also refreshed without an edit, when the topic's schema becomes known.
        if self.status.text() == self._preview_error:
            self.say("")

    def _show_failure(self, error: Exception) -> None:
        self.preview.show_rows([])
        self.say_failure(error)
        self._preview_error = self.status.text()
