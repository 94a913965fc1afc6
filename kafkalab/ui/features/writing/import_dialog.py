"""The dialog that imports records from a file. The whole file is validated before the first record is sent."""

from functools import partial
from pathlib import Path
from typing import Final

from PySide6.QtWidgets import QCheckBox, QLineEdit, QPushButton

from kafkalab.client.client import KafkaClient
from kafkalab.records.files.fit import TopicFit
from kafkalab.records.files.importing import RecordFile
from kafkalab.records.files.limits import Limits
from kafkalab.records.files.options import NO_HEADER, FileRejected, ImportOptions, ProblemKind, RowLayout, Survey, names_in
from kafkalab.records.formats.plain import TEXT
from kafkalab.records.writing.sending import CLIENT_ID, Records
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.writing.preview import PreviewTable, Rows, preview_rows
from kafkalab.ui.features.writing.records_dialog import row_of
from kafkalab.ui.features.writing.sending_dialog import BulkDialog
from kafkalab.ui.language import tr, tr_message, translatable, trn
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.conventions import survey_of
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.widgets.basic import Chooser, label
from kafkalab.ui.widgets.file_field import FileField
from kafkalab.ui.widgets.form import LatestCheck
from kafkalab.ui.widgets.format_chooser import FormatChooser

_LAYOUTS: Final = {
    RowLayout.AUTO: translatable("Automatic"),
    RowLayout.RECORDS: translatable("Records with key and value"),
    RowLayout.VALUES: translatable("One value per object or row"),
    RowLayout.LINES: translatable("One value per line"),
}
_ENCODINGS: Final = {
    "utf-8": "UTF-8, UTF-16",
    "cp1252": "Windows-1252",
    "cp949": "CP949 (EUC-KR)",
    "cp932": "Shift JIS",
    "gb18030": "GB 18030",
}
_DELIMITERS: Final = {
    "": translatable("Automatic"),
    ",": translatable("Comma"),
    ";": translatable("Semicolon"),
    "\t": translatable("Tab character"),
    "|": translatable("Pipe (|)"),
    ":": translatable("Colon"),
    " ": translatable("Space character"),
}
_REMEDIES: Final = {
    ProblemKind.LAYOUT: translatable("Check the Content option."),
    ProblemKind.DELIMITER: translatable("Check the Delimiter option."),
    ProblemKind.HEADER: translatable("Check the Header row option."),
}
_HEADER_ROW_MAX: Final = 30
_REPORTED_EVERY: Final = 2000


class ImportDialog(BulkDialog):
    help_page = "import-and-export.md#import"

    def __init__(self, context: WindowContext, topic: str, path: Path | None) -> None:
        super().__init__(context, tr("Import records"), tr("Import"), topic)
        self._checked: RecordFile | None = None
        self._check = LatestCheck(self, context.jobs, self._read)
        self.file = FileField(tr("File to import"), f"{tr('Records')} (*.jsonl *.ndjson *.json *.csv *.tsv *.txt)")
        self.file.edit.setText(str(path or ""))
        self.again_button = QPushButton(tr("Reload"), autoDefault=False)
        self.layout_chooser, self.encoding = Chooser(tr("Content")), Chooser(tr("Encoding"))
        self.layout_chooser.addItems([tr(title) for title in _LAYOUTS.values()])
        self.encoding.addItems(list(_ENCODINGS.values()))
        self.key_format, self.value_format = (FormatChooser(formats_of(context), part, for_writing=True) for part in ("key", "value"))
        self._choosers = {"key": self.key_format, "value": self.value_format}
        self._chosen: set[str] = set()
        """The parts whose format the user has chosen."""
        for part, chooser in self._choosers.items():
            chooser.chosen.connect(partial(self._chosen.add, part))
        self.keep_partitions, self.keep_timestamps = QCheckBox(tr("Keep partitions")), QCheckBox(tr("Keep timestamps"))
        self.keep_partitions.setChecked(True)
        self.keep_timestamps.setChecked(True)
        self.key_field = QLineEdit(placeholderText=tr("No key"))
        self.key_field.setAccessibleName(tr("Key from field"))
        self.text_columns = QLineEdit(placeholderText=tr("Comma-separated names, or * for all"))
        self.text_columns.setAccessibleName(tr("Text columns"))
        self.delimiter, self.header = Chooser(tr("Delimiter")), Chooser(tr("Header row"))
        self.delimiter.addItems([tr(title) for title in _DELIMITERS.values()])
        self.header.addItem(tr("Automatic"), None)
        self.header.addItem(tr("No header"), NO_HEADER)
        for line in range(1, _HEADER_ROW_MAX + 1):
            self.header.addItem(tr("Line {line}").format(line=line), line)
        self.column_names = QLineEdit(placeholderText=tr("e.g. key, value"))
        self.column_names.setAccessibleName(tr("Column names"))
        self._records_row = row_of(self.keep_partitions, self.keep_timestamps)
        self._values_row = row_of(self.key_field, tr("Text columns"), self.text_columns)
        self.form.addRow(tr("File"), row_of(self.file, self.again_button))
        self.form.addRow(tr("Content"), row_of(self.layout_chooser, tr("Encoding"), self.encoding))
        self.form.addRow(tr("Delimiter"), row_of(self.delimiter, tr("Header row"), self.header, tr("Column names"), self.column_names))
        self.form.addRow(
            tr("Key format"), row_of(self.key_format, tr("Value format"), self.value_format, tr("Records per second"), self.rate)
        )
        self.form.addRow(" ", self._records_row)
        self.form.addRow(tr("Key from field"), self._values_row)
        self.reading = label("", "muted", wrap=True)
        """The label that describes how the file is parsed: its delimiter, header and layout."""
        self.body.addWidget(self.reading)
        self.preview = PreviewTable()
        self.body.addWidget(self.preview, 1)
        for signal in (
            *(field.textChanged for field in (self.file.edit, self.key_field, self.text_columns, self.column_names)),
            *(chooser.currentIndexChanged for chooser in (self.topic, self.codec, self.layout_chooser, self.encoding)),
            *(chooser.currentIndexChanged for chooser in (self.delimiter, self.header)),
            *(box.toggled for box in (self.keep_partitions, self.keep_timestamps)),
            *(self.key_format.chosen, self.value_format.chosen, self.again_button.clicked),
        ):
            signal.connect(self._edited)
        self.topic.currentIndexChanged.connect(self._forget_preselection)
        self.file.edit.textChanged.connect(self._forget_preselection)
        self._show_options(Survey(RowLayout.RECORDS))
        self.reading.setText("")
        self.file.setFocus()
        self.resize(820, 600)

    def present(self) -> None:
        super().present()
        if self.sending is None:
            self._edited()
            self._read()

    def reject(self) -> None:
        self._check.cancel()
        super().reject()

    def to_send(self) -> tuple[Records, int]:
        assert self._checked is not None
        return self._checked.records(), self._checked.survey.count

    def ended(self, error: Exception | None) -> None:
        if error is None:
            self.hide()
        super().ended(error)

    def _edited(self) -> None:
        self._checked = None
        self.submit_button.setEnabled(False)
        self.preview.show_rows([])
        self.reading.setText("")
        # Do not default to the topic's format, because the keys and values in an exported file are already encoded.
        for chooser in self._choosers.values():
            chooser.set_topic(self.topic.currentText(), keep_choice=True)
        self._check.soon()

    def _forget_preselection(self) -> None:
        for part in self._choosers.keys() - self._chosen:
            self._choosers[part].set_choice(TEXT.choice)

    def _read(self) -> None:
        def check(job: Job) -> tuple[Rows, FileRejected | None, TopicFit | None]:
            def progress(count: int) -> None:
                job.check()
                self.give_way()
                if count and count % _REPORTED_EVERY == 0:
                    job.report(count)

            limits, refusal, fit = Limits(batch_bytes_max=None), None, None
            if topic:
                with KafkaClient(access.bootstrap_servers, CLIENT_ID, cancel=job.cancelled, security=access.security) as client:
                    limits = Limits.of_topic(client, topic, codec)
                fit = TopicFit(topic_survey.conventions(job.cancelled), partition_counts)
            try:
                file.check(progress, limits, fit)
            except FileRejected as error:
                # Still preview the records that precede the error. They show how the file is parsed, which helps the user pick the right
                # options.
                refusal = error
            return preview_rows(file.survey.preview, options.key_format, options.value_format), refusal, fit

        def refuse(error: Exception) -> None:
            self._show_options(file.survey)
            self.say_failure(error)

        path = self.file.path()
        if path is None:
            self.say(tr("Choose a JSON Lines, JSON, CSV or text file, or drop one on the main window."))
            return
        options = ImportOptions(
            path,
            layout=list(_LAYOUTS)[self.layout_chooser.currentIndex()],
            encoding=list(_ENCODINGS)[self.encoding.currentIndex()],
            key_field=self.key_field.text().strip(),
            key_format=self.key_format.choice(),
            value_format=self.value_format.choice(),
            keep_partitions=self.keep_partitions.isChecked(),
            keep_timestamps=self.keep_timestamps.isChecked(),
            text_columns=frozenset(names_in(self.text_columns.text())),
            delimiter=list(_DELIMITERS)[self.delimiter.currentIndex()],
            header_row=self.header.currentData(),
            column_names=names_in(self.column_names.text()),
        )
        file = RecordFile(options)
        topic, codec, access = self.topic.currentText(), self.codec.currentIndex(), self.context.gateway.access()
        topic_survey = survey_of(self.context, topic)
        partition_counts = {name: len(known.partitions) for name, known in self.context.cluster.topics.items()}
        self._show_check_progress(0)
        self._check.run(check, lambda outcome: self._show(file, *outcome), refuse, self._show_check_progress)

    def _show_check_progress(self, count: int) -> None:
        self.say(tr("Checking the file: {count} records so far…").format(count=format_count(count)))

    def _preselect_schemas(self, fit: TopicFit) -> bool:
        """Select the topic's schemas for the parts of the file that lack them. Return whether a format has changed."""
        has_changed = False
        for part, chooser in self._choosers.items():
            schema = fit.conventions.schema(part) if part in fit.without_schema - self._chosen else None
            if schema and schema.choice and chooser.choice() == TEXT.choice:
                chooser.set_choice(schema.choice)
                has_changed = True
        return has_changed

    def _show_options(self, survey: Survey) -> None:
        self.form.setRowVisible(self._records_row, survey.layout is RowLayout.RECORDS)
        self.form.setRowVisible(self._values_row, survey.layout is RowLayout.VALUES or bool(self.key_field.text()))
        self.text_columns.setEnabled(survey.is_table)
        self.reading.setText(" ".join(map(tr_message, survey.description())))

    def _show(self, file: RecordFile, rows: Rows, refusal: FileRejected | None, fit: TopicFit | None) -> None:
        survey = file.survey
        # A file of whole records is left as it is, because importing an export must restore the same bytes.
        if fit is not None and survey.layout is not RowLayout.RECORDS and self._preselect_schemas(fit):
            self._read()
            return
        self._show_options(survey)
        self.preview.show_rows(rows)
        if refusal is not None:
            self.say_failure(refusal)
            return
        self._checked = file
        self.submit_button.setEnabled(True)
        warnings = _warnings(survey)
        ready = trn("{n} record is ready to import.", "{n} records are ready to import.", survey.count)
        self.say("\n".join([ready, *warnings]), "warn" if warnings else "ok")


def _warnings(survey: Survey) -> list[str]:
    found = [f"{tr_message(text)} {tr(_REMEDIES[kind])}" if kind in _REMEDIES else tr_message(text) for kind, text in survey.doubts]
    return [*found, *map(tr_message, survey.notes)]
