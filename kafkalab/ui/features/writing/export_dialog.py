"""The dialog that writes records to a file."""

import os
from collections.abc import Mapping, Sequence
from contextlib import closing
from pathlib import Path
from typing import Final

from PySide6.QtCore import QStandardPaths

from kafkalab.client.errors import Cancelled
from kafkalab.records.decoding import Decoder
from kafkalab.records.files.column_exporting import export_columns
from kafkalab.records.files.exporting import export_records
from kafkalab.records.formats import FormatChoice
from kafkalab.records.record import RecordSource
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.writing.records_dialog import RecordsDialog
from kafkalab.ui.features.writing.sending_dialog import explain
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.widgets.basic import Chooser
from kafkalab.ui.widgets.file_field import FileField

_SUFFIXES: Final = (".jsonl", ".csv", ".csv")
_SHOWN_COLUMNS: Final = 2
"""The format that writes the columns of the table, instead of complete records."""
_FOLDER_KEY: Final = "writing/export_folder"


class ExportDialog(RecordsDialog):
    only_reads = True

    help_page = "import-and-export.md#export"

    def __init__(
        self, context: WindowContext, sources: Sequence[RecordSource], formats: Mapping[str, FormatChoice], columns: Sequence[str] = ()
    ) -> None:
        super().__init__(context, tr("Export records"), tr("Export"))
        self.is_worth_keeping = False
        self._sources = sources
        self._formats = formats
        self._columns = columns
        self._count = 0
        self._replaced: Path | None = None
        """The existing file for which an overwrite warning has already been shown."""
        self.source = Chooser(tr("Records to export"))
        self.source.addItems([source.title for source in sources])
        self.kind = Chooser(tr("Format"))
        self.kind.addItems(["JSON Lines", "CSV"])
        if columns:
            self.kind.addItem(tr("CSV with the shown columns"))
        self.kind.activated.connect(self._update_extension)
        self.file = FileField(tr("Output file"), "JSON Lines, CSV (*.jsonl *.csv)", for_saving=True)
        self.file.edit.textChanged.connect(self._on_path_changed)
        self.form.addRow(tr("Records"), self.source)
        self.form.addRow(tr("Format"), self.kind)
        self.form.addRow(tr("File"), self.file)
        folder = context.settings.text(_FOLDER_KEY, QStandardPaths.writableLocation(QStandardPaths.StandardLocation.DocumentsLocation))
        self.file.edit.setText(str((Path(folder) if os.path.isdir(folder) else Path.home()) / f"{sources[0].topic}.jsonl"))

    def submit(self) -> None:
        path, warned_of, source = self._path(), self._replaced, self._sources[self.source.currentIndex()]
        if path is None:
            self.say(tr("Enter a file name."), "error")
            return
        self._on_path_changed()
        if self._replaced not in (None, warned_of):
            return

        columns = self._columns if self.kind.currentIndex() == _SHOWN_COLUMNS else ()

        def export(job: Job) -> None:
            told = ""

            def progress(done: int, total: int) -> None:
                job.report((done, total))
                self.give_way()

            def on_wait(reason: str) -> None:
                nonlocal told
                if reason != told:
                    job.send(told := reason)

            with closing(self.give_way.between(source.read(job.cancelled, progress, on_wait))) as records:
                if columns:
                    decoder = Decoder(source.topic, self._formats["key"], self._formats["value"])
                    self._count = export_columns(records, path, columns, decoder, job.cancelled, replaces=path == warned_of)
                else:
                    self._count = export_records(records, path, self._formats, job.cancelled, replaces=path == warned_of)

        self.context.settings.put(_FOLDER_KEY, str(path.parent))
        busy = tr("Exporting {topic}…").format(topic=source.topic)
        self.start(self.context.jobs, export, busy, lambda reason: self.say(tr_message(reason), "warn") if reason else self.say(busy))

    def ended(self, error: Exception | None) -> None:
        if error is None:
            self.hide()
            self.conclude(trn("Exported {n} record to {path}.", "Exported {n} records to {path}.", self._count, path=self._path()), "ok")
        else:
            self.conclude(f"{explain(error)}\n{tr('No file was written.')}", "warn" if isinstance(error, Cancelled) else "error")

    def _path(self) -> Path | None:
        """Return the path that the user entered, with the file extension for the selected export format."""
        path, suffix = self.file.path(), _SUFFIXES[self.kind.currentIndex()]
        if path is None or os.path.isdir(path):
            return None
        typed = path.suffix.lower()
        if typed == suffix or (typed in (".json", ".ndjson") and suffix == ".jsonl"):
            return path
        return path.with_suffix(suffix) if typed in _SUFFIXES else Path(f"{path}{suffix}")

    def _update_extension(self) -> None:
        if (path := self._path()) is not None:
            self.file.edit.setText(str(path))
        self._on_path_changed()

    def _on_path_changed(self) -> None:
        suffix = "" if (typed := self.file.path()) is None else typed.suffix.lower()
        if suffix in _SUFFIXES and suffix != _SUFFIXES[self.kind.currentIndex()]:
            self.kind.setCurrentIndex(_SUFFIXES.index(suffix))
        path = self._path()
        self._replaced = path if path is not None and os.path.exists(path) else None
        self.submit_button.setText(tr("Export") if self._replaced is None else tr("Replace"))
        if self._replaced is None and self.kind.currentIndex() == _SHOWN_COLUMNS:
            self.say(tr("The file is for a spreadsheet. It has only the columns of the table, so it cannot restore the records."))
        elif self._replaced is None:
            self.say(tr("The file will contain complete records, so you can import it later."))
        else:
            self.say(tr("{name} already exists and will be replaced when the export completes.").format(name=self._replaced.name), "warn")
