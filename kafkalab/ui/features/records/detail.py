"""The inspector's view of a record: its position, its content, its writer and readers, and the buttons that act on it."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QWidget

from kafkalab.records.reading.query import RecordQuery
from kafkalab.records.reading.shown import CELL_CHARACTERS, Detail
from kafkalab.records.times import format_time
from kafkalab.ui.features.records.wording import WORDS_BY_STATUS
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.record_view.content import RecordContent
from kafkalab.ui.shell.services.dead_letters import DeadLetterFacts
from kafkalab.ui.theme.eliding import fit_name
from kafkalab.ui.theme.formats import UNKNOWN, format_bytes, format_count
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import ElidedLabel, FlowLayout, hairline, label, set_role


class RecordDetail(RecordContent):
    """The writer and readers are below the content, so that their number does not move it."""

    def __init__(self, context: WindowContext, parties: QWidget) -> None:
        super().__init__(context)
        self.title = ElidedLabel("", "title", fit_name)
        self.dead_letter = DeadLetterFacts(context)
        self.transaction_status = label(wrap=True)
        self._facts = ElidedLabel("", "mono", fit_name), label("", "mono", wrap=True), ElidedLabel("", "mono", fit_name)
        facts = QGridLayout()
        facts.setColumnStretch(1, 1)
        facts.setVerticalSpacing(3)
        for row, (name, fact) in enumerate(zip((tr("key"), tr("time"), tr("size")), self._facts, strict=True)):
            fact.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
            facts.addWidget(label(name, "muted"), row, 0)
            facts.addWidget(fact, row, 1)
        self.buttons = FlowLayout()
        for place, widget in enumerate((self.title, self.dead_letter, self.transaction_status)):
            self.column.insertWidget(place, widget)
        self.column.addWidget(hairline())
        self.column.addLayout(facts)
        self.column.addWidget(parties)
        self.column.addLayout(self.buttons)
        self.column.setContentsMargins(DOCK_PADDING, 2, DOCK_PADDING, 10)

    def show_record(self, detail: Detail, query: RecordQuery | None = None) -> None:
        record = detail.record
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
        super().show_record(detail, query)
