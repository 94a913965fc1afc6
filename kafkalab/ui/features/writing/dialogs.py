"""Opens the dialogs that write and export records. A closed dialog is kept for reuse, so that the user's input is not lost."""

from collections.abc import Callable, Hashable, Iterator, Sequence
from pathlib import Path
from typing import Final

from kafkalab.analysis.ranking import DEAD_LETTERED
from kafkalab.records.record import ListedRecord
from kafkalab.records.sources import topic_source
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.writing.dead_letter_dialog import DeadLetterDialog
from kafkalab.ui.features.writing.delete_key_dialog import DeleteKeyDialog
from kafkalab.ui.features.writing.export_dialog import ExportDialog
from kafkalab.ui.features.writing.generate_dialog import GenerateDialog
from kafkalab.ui.features.writing.import_dialog import ImportDialog
from kafkalab.ui.features.writing.records_dialog import RecordsDialog
from kafkalab.ui.features.writing.write_dialog import ResendDialog, WriteDialog
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.services import RecordsFocus
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.shell.services.records import focus_of

KEPT_MAX: Final = 8


class Dialogs:
    def __init__(self, context: WindowContext) -> None:
        self._context = context
        self._kept: dict[Hashable, RecordsDialog] = {}

    def write(self) -> None:
        focus = self._focus()
        self._show(("write", focus.topic, focus.partition), lambda: WriteDialog(self._context, focus.topic, focus.partition))

    def generate(self) -> None:
        focus = self._focus()
        self._show(("generate", focus.topic, focus.partition), lambda: GenerateDialog(self._context, focus.topic, focus.partition))

    def resend(self) -> None:
        focus = self._focus()
        if (record := focus.record) is not None:
            formats = focus.key_format, focus.value_format
            self._show((record, formats), lambda: ResendDialog(self._context, record, *formats))

    def delete_key(self) -> None:
        if (detail := self._focus().detail) is not None and detail.record.topic in self._context.cluster.topics:
            self._show(object(), lambda: DeleteKeyDialog(self._context, detail))

    def resend_dead_letters(self, records: Sequence[ListedRecord]) -> None:
        self._show(object(), lambda: DeadLetterDialog(self._context, lambda job: records))

    def resend_selected_dead_letters(self) -> None:
        if (selection := self._focus().selection) is not None:
            self._show(object(), lambda: DeadLetterDialog(self._context, lambda job: selection.read(job.cancelled, lambda *_: None)))

    def resend_topic(self, topic: str) -> None:
        """Offer to resend a topic's dead letters, except those that were resent from the app. Then its entry is dismissed."""
        context = self._context
        access = context.gateway.access()
        source = topic_source(access.bootstrap_servers, topic, None, access.security)
        entry = next((entry for entry in context.findings.entries if entry.key == (DEAD_LETTERED, topic)), None)
        known = context.cluster.topics.get(topic)
        resent = set() if known is None else context.findings.memory.resent.positions(known)

        def read(job: Job) -> Iterator[ListedRecord]:
            for record in source.read(job.cancelled, lambda *_: None):
                if (record.partition, record.offset) not in resent:
                    yield record

        def finish() -> None:
            if entry is not None:
                context.findings.dismiss(entry)

        def create() -> DeadLetterDialog:
            dialog = DeadLetterDialog(context, read)
            dialog.resent_all.connect(finish)
            return dialog

        self._show(object(), create)

    def import_file(self, path: Path | None = None) -> None:
        topic = self._focus().topic
        self._show(("import", topic, path), lambda: ImportDialog(self._context, topic, path))

    def export(self) -> None:
        focus = self._focus()
        access = self._context.gateway.access()
        sources = focus.sources or (topic_source(access.bootstrap_servers, focus.topic, focus.partition, access.security),)
        formats = {"key": focus.key_format, "value": focus.value_format}
        self._show(object(), lambda: ExportDialog(self._context, sources, formats, focus.columns))

    def _focus(self) -> RecordsFocus:
        context = self._context
        topic, link, formats = context.topic, context.selection.link, formats_of(context)
        partition = link.partition if link is not None and link.name == topic and link.partition >= 0 else None
        return focus_of(context) or RecordsFocus(topic, partition, None, (), formats.choice(topic, "key"), formats.choice(topic, "value"))

    def _show(self, key: Hashable, build: Callable[[], RecordsDialog]) -> None:
        closed = [other for other, dialog in self._kept.items() if dialog.isHidden() and not dialog.is_running]
        for other in closed:
            if not self._kept[other].is_worth_keeping or other in closed[:-KEPT_MAX]:
                self._kept.pop(other).dispose()
        dialog = self._kept[key] = self._kept.pop(key) if key in self._kept else build()
        dialog.present()
