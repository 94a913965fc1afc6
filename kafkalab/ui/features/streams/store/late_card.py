"""Explains one record that came too late for its window."""

from PySide6.QtWidgets import QFrame, QPushButton

from kafkalab.records.streams.results import LateRecord
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.lessons import lesson_links
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.widgets.basic import ElidedLabel, LinkLabel, label, set_role
from kafkalab.ui.widgets.boxes import hbox, vbox


class LateCard(QFrame):
    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self.late: LateRecord | None = None
        self.title = ElidedLabel(role="strong")
        self.text = label(selectable=True, wrap=True)
        self.log_link = LinkLabel(tr("Show the log line"))
        self.log_link.clicked.connect(self._show_log_line)
        self.record_button = QPushButton(tr("Show record"))
        self.record_button.clicked.connect(self._show_record)
        set_role(self, "diagnosis-warn")
        links = vbox(self.log_link, *lesson_links(context, "windows"), spacing=2)
        hbox((vbox(self.title, self.text, spacing=2), 1), links, self.record_button, on=self, margins=(12, 6, 12, 6), spacing=12)

    def show_late(self, late: LateRecord | None) -> None:
        self.late = late
        self.setVisible(late is not None)
        if late is not None:
            record = late.record
            title = tr("Offset {offset} of {partition} came too late")
            self.title.set_text(title.format(offset=record.offset, partition=f"{record.topic}-{record.partition}"))
            self.text.setText(tr_message(late.explanation))
            self.record_button.setVisible(late.key is not None)

    def _show_log_line(self) -> None:
        if self.late is not None:
            self._context.services.show_output(self.late.record.logged_ms)

    def _show_record(self) -> None:
        if self.late is not None:
            show_records(self._context, *self.late.record.position)
