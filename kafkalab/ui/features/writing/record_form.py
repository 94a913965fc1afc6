"""The input fields for a single record, used by the dialogs that send records."""

from __future__ import annotations

import time

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QLineEdit

from kafkalab.records.times import parse_time
from kafkalab.records.writing.drafts import Draft
from kafkalab.ui.features.writing.content_editor import ContentEditor
from kafkalab.ui.features.writing.headers_editor import HeadersEditor
from kafkalab.ui.features.writing.records_dialog import row_of
from kafkalab.ui.features.writing.sending_dialog import SendingDialog
from kafkalab.ui.language import tr
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.widgets.basic import Chooser


class RecordForm(QObject):
    changed = Signal()

    def __init__(self, dialog: SendingDialog, partition: int | None, *, is_template: bool = False) -> None:
        super().__init__(dialog)
        self._dialog = dialog
        self._is_template = is_template
        self.partition = Chooser(tr("Partition"))
        self.partition.setToolTip(
            tr("“By key” selects the same partition as the Java producer. Records without a key can go to any partition.")
        )
        self.timestamp = QLineEdit(placeholderText=tr("Now (or e.g. -2h, 13:50)"))
        self.timestamp.setAccessibleName(tr("Timestamp"))
        self.place_row = row_of(self.partition, tr("Timestamp"), self.timestamp)
        self.place_row.setStretchFactor(self.timestamp, 2)
        dialog.form.addRow(tr("Partition"), self.place_row)
        self.key, self.value = (ContentEditor(formats_of(dialog.context), part, is_template=is_template) for part in ("key", "value"))
        self.key.null.setChecked(True)
        self.key.text.blockCountChanged.connect(self._fit_key)
        self._fit_key(1)
        self.headers = HeadersEditor()
        for editor in (self.key, self.value, self.headers):
            dialog.body.addSpacing(4)
            dialog.body.addWidget(editor, int(editor is self.value))
            editor.changed.connect(self.changed)
        self.timestamp.textChanged.connect(self.changed)
        self.partition.activated.connect(self.changed)
        dialog.topic.currentIndexChanged.connect(self._change_topic)
        dialog.context.changed.connect(self._on_cluster_changed)
        self._change_topic()
        self.set_partition(partition)
        self.value.text.setFocus()

    def draft(self) -> Draft:
        """Build a draft record from the fields.

        :raises TimeError: if the timestamp cannot be parsed.
        """
        typed = self.timestamp.text().strip()
        timestamp_ms = parse_time(typed, time.time_ns() // 1_000_000) if typed else None
        return Draft(self.key.content(), self.value.content(), self.headers.headers(), self._partition(), timestamp_ms, self._is_template)

    def set_partition(self, partition: int | None) -> None:
        topic = self._dialog.context.cluster.topics.get(self._dialog.topic.currentText())
        index = 0 if partition is None else partition + 1
        names = [tr("By key"), *map(str, range(max(index, len(topic.partitions) if topic else 0)))]
        self.partition.offer(names, names[index])

    def follow_formats(self) -> None:
        for editor in (self.key, self.value):
            editor.set_topic(self._dialog.topic.currentText())

    def _fit_key(self, lines: int) -> None:
        self.key.text.setFixedHeight(min(5, max(2, lines)) * self.key.text.fontMetrics().lineSpacing() + 14)

    def _partition(self) -> int | None:
        return self.partition.currentIndex() - 1 if self.partition.currentIndex() > 0 else None

    def _change_topic(self) -> None:
        self.set_partition(None)
        self.follow_formats()

    def _on_cluster_changed(self) -> None:
        if self._dialog.isVisible():
            self.set_partition(self._partition())
