"""The input fields for a single record, used by the dialogs that send records."""

import time
from collections.abc import Callable

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QLineEdit

from kafkalab.analysis.findings.partitioners import HASHES, KEYS_MIN
from kafkalab.records.formats import FormatChoice, FormatError
from kafkalab.records.times import parse_time
from kafkalab.records.writing.conventions import Conventions, KeyPlacement
from kafkalab.records.writing.drafts import Draft
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.writing.content_editor import ContentEditor
from kafkalab.ui.features.writing.headers_editor import HeadersEditor
from kafkalab.ui.features.writing.records_dialog import row_of
from kafkalab.ui.features.writing.sending_dialog import SendingDialog
from kafkalab.ui.language import tr, translatable
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.shell.services.conventions import survey_of
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.widgets.basic import Chooser, label
from kafkalab.ui.widgets.form import LatestCheck


class RecordForm(QObject):
    changed = Signal()

    def __init__(self, dialog: SendingDialog, partition: int | None, *, is_template: bool = False) -> None:
        super().__init__(dialog)
        self._dialog = dialog
        self._is_template = is_template
        self.conventions: Conventions | None = None
        """The topic's conventions, or None until they have been read."""
        self._survey = LatestCheck(self, dialog.context.jobs, self._read_conventions)
        self._places: list[int | str] = [""]
        """What each entry of the partition chooser stands for: a partition, a hash function, or "" for the topic's own."""
        self.partition = Chooser(tr("Partition"))
        self.partition.setToolTip(
            tr("“By key” selects the same partition as the topic's producers. Records without a key can go to any partition.")
        )
        self.partition_warning = label(
            tr("The keys in this topic follow no known partitioner. Choose the partition if the key must stay in order."), "warn", wrap=True
        )
        self.timestamp = QLineEdit(placeholderText=tr("Now (or e.g. -2h, 13:50)"))
        self.timestamp.setAccessibleName(tr("Timestamp"))
        self.place_row = row_of(self.partition, tr("Timestamp"), self.timestamp)
        self.place_row.setStretchFactor(self.timestamp, 2)
        dialog.form.addRow(tr("Partition"), self.place_row)
        dialog.form.addRow("", self.partition_warning)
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
        self.changed.connect(self._show_partition_warning)
        dialog.context.frame_changed.connect(self._on_frame)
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

    def hash_name(self) -> str:
        """The hash function that the user has chosen, if any."""
        return place if isinstance(place := self._place(), str) else ""

    def set_partition(self, partition: int | None) -> None:
        self._offer_places("" if partition is None else partition)

    def follow_formats(self) -> None:
        for editor in (self.key, self.value):
            editor.set_topic(self._dialog.topic.currentText())
        self._read_conventions()

    def schema_check(self) -> Callable[[Job], None]:
        """Return a check that stops plain data from entering a topic with a schema, if the form has not had time to warn about it."""
        editors = {"key": self.key, "value": self.value} if self.conventions is None else {}
        plain = [part for part, editor in editors.items() if editor.lacks_schema_id()]
        survey = survey_of(self._dialog.context, self._dialog.topic.currentText())
        if plain:
            self._read_conventions()

        def check(job: Job) -> None:
            if plain and any(map(survey.conventions(job.cancelled).schema, plain)):
                raise FormatError(translatable("{topic} has a schema. Check the formats, and send again.").format(topic=survey.topic))

        return check

    def _read_conventions(self) -> None:
        context, topic = self._dialog.context, self._dialog.topic.currentText()
        if topic and not context.gateway.why_not():
            survey = survey_of(context, topic)
            self._survey.run(lambda job: survey.conventions(job.cancelled), self._follow, self._dialog.say_failure)

    def _follow(self, conventions: Conventions) -> None:
        self.conventions = conventions if conventions.partition_count else None
        self._offer_places(self._place())
        self.key.set_schema(conventions.key_schema)
        if (kind := conventions.integer_key_format) is not None:
            self.key.preselect(FormatChoice(kind))
        self.value.set_schema(conventions.value_schema)

    def _offer_places(self, chosen: int | str) -> None:
        topic = self._dialog.context.cluster.topics.get(self._dialog.topic.currentText())
        partitions = range(max(chosen + 1 if isinstance(chosen, int) else 0, len(topic.partitions) if topic else 0))
        placement = self.conventions.placement if self.conventions else KeyPlacement()
        own = tr("By key ({hash})").format(hash=placement.hash_name) if placement.is_observed else tr("By key")
        names = [own, *map(str, partitions), *(tr("Hash with {hash}").format(hash=name) for name in HASHES)]
        self._places = ["", *partitions, *HASHES]
        self.partition.offer(names, names[self._places.index(chosen)])
        self._show_partition_warning()

    def _show_partition_warning(self) -> None:
        is_unknown = self.conventions is not None and len(self.conventions.placement.unexplained) >= KEYS_MIN
        self._dialog.form.setRowVisible(self.partition_warning, is_unknown and self._place() == "" and not self.key.null.isChecked())

    def _fit_key(self, lines: int) -> None:
        self.key.text.setFixedHeight(min(5, max(2, lines)) * self.key.text.fontMetrics().lineSpacing() + 14)

    def _place(self) -> int | str:
        return self._places[max(0, self.partition.currentIndex())]

    def _partition(self) -> int | None:
        return place if isinstance(place := self._place(), int) else None

    def _change_topic(self) -> None:
        self.conventions = None
        self.set_partition(None)
        self.follow_formats()

    def _on_cluster_changed(self) -> None:
        if self._dialog.isVisible():
            self._offer_places(self._place())

    def _on_frame(self, change: ChangeSet) -> None:
        if Part.SCHEMAS in change.parts and self._dialog.isVisible():
            self._survey.soon()
