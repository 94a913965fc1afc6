"""The dialog that previews dead letters or other selected records, resends them, and reports what was sent."""

from collections.abc import Callable, Iterable
from functools import partial
from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox

from kafkalab.analysis.findings.partitioners import likely_hashes
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import Cancelled
from kafkalab.records.record import ListedRecord
from kafkalab.records.tracing.search import TraceSource
from kafkalab.records.writing.producer import NewRecord
from kafkalab.records.writing.resending import Choice, Resend, Resending
from kafkalab.records.writing.sending import CLIENT_ID, RETRY_S
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.features.writing.original_choice import OriginalChoice, record_text
from kafkalab.ui.features.writing.preview import preview_rows
from kafkalab.ui.features.writing.records_dialog import RecordsDialog
from kafkalab.ui.features.writing.resend_rows import Cells, Row, explanation, overwriting_count, receiving_groups, warnings
from kafkalab.ui.features.writing.sending_dialog import explain
from kafkalab.ui.itemmodels.tables import Column, TableModel
from kafkalab.ui.language import tr, trn
from kafkalab.ui.shell.changes.consent import with_consent_to_write
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.dead_letters import note_resent
from kafkalab.ui.shell.services.records import show_written
from kafkalab.ui.shell.services.trace import trace_source
from kafkalab.ui.theme.formats import format_count
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.basic import Chooser, label
from kafkalab.ui.widgets.row_table import RowTable

_ATTENTION_FIRST: Final = ("undecided", "held", "refused", "unsent")
_HEIGHT: Final = 480
_HEIGHT_WITH_CHOICE: Final = 640


class DeadLetterDialog(RecordsDialog):
    """Plans again whenever the topic changes.

    :param read: yields the selected records. It runs in a background job.
    """

    help_page = "records.md#resending"
    resent_all = Signal()

    def __init__(self, context: WindowContext, read: Callable[[Job], Iterable[ListedRecord]]) -> None:
        super().__init__(context, tr("Resend records"), tr("Resend"))
        self.is_worth_keeping = False
        self.resending: Resending | None = None
        self._read = read
        self._rows: list[Row] = []
        self._chosen_topic = ""
        """Empty for each record's original topic."""
        self._original_topics: set[str] = set()
        """The selected records' original topics. It includes "" if one of them is unknown."""
        self._is_submitted = False
        self.topic = Chooser(tr("Send to"))
        self.topic.setSizeAdjustPolicy(Chooser.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self.topic.setPlaceholderText(tr("Choose a topic"))
        self.form.addRow(tr("Send to"), self.topic)
        columns = [
            Column[Row](tr("Record"), lambda row: row.place, mono=True, tip=tr("Partition and offset"), width=70),
            Column[Row](tr("Send to"), lambda row: row.target, mono=True, name=True, width=110),
            Column[Row](tr("Status"), lambda row: row.status, tone=lambda row: row.tone, detail=lambda row: row.source, width=110),
            Column[Row](tr("What is sent"), lambda row: row.version_name, detail=lambda row: row.source, width=110),
            Column[Row](tr("Key"), lambda row: row.cells.key, mono=True, width=80),
            Column[Row](tr("Value"), lambda row: row.cells.value, mono=True, detail=lambda row: row.source, width=160),
            Column[Row](tr("Headers"), lambda row: row.cells.headers, mono=True, width=90),
            Column[Row](tr("Error"), lambda row: row.error, width=120),
        ]
        self.records = TableModel(columns, lambda row: row.resend, lambda row: None)
        self.table = RowTable(self.records, tr("Preview"))
        self.table.horizontalHeader().setStretchLastSection(True)
        self.explanation = label("", "muted", wrap=True)
        self.choice = OriginalChoice()
        self.unwrap = QCheckBox()
        self.unwrap.setChecked(True)
        self.unwrap.hide()
        self.overwrite = QCheckBox()
        self.overwrite.hide()
        self.groups = label(wrap=True, selectable=True)
        for widget in (self.explanation, self.table, self.choice, self.groups, self.unwrap, self.overwrite):
            self.body.addWidget(widget, int(widget in (self.table, self.choice)))
        self.resize(960, _HEIGHT)
        self.topic.activated.connect(self._change_topic)
        self.table.selectionModel().selectionChanged.connect(self._show_choice)
        self.choice.chosen.connect(lambda choice: self._choose(self._selected_rows(), choice))
        self.choice.chosen_for_all.connect(lambda choice: self._choose(self._rows, choice))
        self.unwrap.clicked.connect(self._plan)
        self.overwrite.clicked.connect(self._allow_overwrites)
        context.changed.connect(self._on_cluster_changed)
        self._plan()

    def submit(self) -> None:
        if self.is_running:
            return
        if reason := self.context.gateway.why_not():
            self.say(reason, "error")
        elif (resending := self.resending) is None:
            self._plan()
        else:
            topics = ", ".join(sorted({target.topic for target in resending.targets}))
            with_consent_to_write(self.context, topics, lambda: self._resend(resending), self)

    def _resend(self, resending: Resending) -> None:
        self._is_submitted = True
        total = resending.count("unsent", "in doubt", "sent")
        self.only_reads = False
        self._with_client(lambda client, job: resending.run(client, lambda sent: job.report((sent, total)), job.send), tr("Resending…"))

    def ended(self, error: Exception | None) -> None:
        self._show_rows()
        self._offer_topics()
        if (resending := self.resending) is None:
            self.submit_button.setText(tr("Try again"))
            self.conclude(explain(error or Cancelled()), "error")
        elif self._is_submitted:
            self._report(resending, error)
        else:
            if resending.count("undecided"):
                self.resize(self.width(), max(self.height(), _HEIGHT_WITH_CHOICE))
                self.table.selectRow(0)
            self._show_plan(resending)

    # --- planning ------------------------------------------------------------------------------

    def _plan(self) -> None:
        cluster = self.context.cluster
        source = trace_source(self.context, cluster.topics)
        summaries = [application.summary for application in cluster.applications.values() if application.summary]
        read = self._read
        topic = self._chosen_topic
        unwrap = self.unwrap.isChecked()

        def plan(client: KafkaClient, job: Job) -> None:
            resending = Resending(client, read(job), topic, partial(likely_hashes, summaries), decoder_of=source.decoder, unwrap=unwrap)
            resends = sorted(resending.resends, key=lambda resend: _ATTENTION_FIRST.index(resend.outcome))
            rows = [_row_of(resend, source) for resend in resends]
            # Reading ends early if it is stopped, which must not pass for the whole selection.
            if not job.cancelled.is_set():
                selected = [resend.selected for resend in resending.resends]
                self._read = lambda job: selected
                self._original_topics = {resend.original_topic for resend in resends}
                self._rows = rows
                self.resending = resending

        # Nothing that was shown or allowed for one topic applies to another.
        self.resending = None
        self._rows = []
        self._is_submitted = False
        self.overwrite.setChecked(False)
        self.overwrite.hide()
        self.groups.clear()
        self.only_reads = True
        self._with_client(plan, tr("Checking the records…"))

    def _with_client(self, work: Callable[[KafkaClient, Job], None], text: str) -> None:
        access = self.context.gateway.access()

        def run(job: Job) -> None:
            with KafkaClient(access.bootstrap_servers, CLIENT_ID, timeout_s=RETRY_S, cancel=job.cancelled, security=access.security) as own:
                work(own, job)

        self.start(self.context.jobs, run, text, lambda error: self.say(tr("Retrying: {reason}").format(reason=explain(error)), "warn"))

    def _offer_topics(self) -> None:
        named = self._original_topics - {""}
        each = [tr("Each record's original topic")] if named and len(self._original_topics) > 1 else []
        chosen = self._chosen_topic or next(iter(each or named), "")
        # A deleted topic stays selected. Otherwise, the records could go to its neighbor in the list.
        names = {topic.name for topic in self.context.cluster.topics.values() if not topic.internal} | {chosen}
        self.topic.offer([*each, *sorted(names - {"", *each})], chosen)

    def _change_topic(self, index: int) -> None:
        is_each = index == 0 and len(self._original_topics) > 1
        self._chosen_topic = "" if is_each else self.topic.currentText()
        self._plan()

    def _selected_rows(self) -> list[Row]:
        return [self.records.rows[index.row()] for index in self.table.selectionModel().selectedRows()]

    def _choose(self, rows: Iterable[Row], choice: Choice | None) -> None:
        if self.resending is not None:
            self.resending.choose([row.resend for row in rows], choice)
            self._show_rows()
            self._show_plan(self.resending)

    def _allow_overwrites(self, is_allowed: bool) -> None:
        if self.resending is not None:
            self.resending.allow_overwrites(is_allowed)
            self._show_rows()
            self._show_plan(self.resending)

    # --- showing the plan and the result -------------------------------------------------------

    def _show_rows(self) -> None:
        self.records.set_rows(self._rows)
        for number, column in enumerate(self.records.columns()):
            self.table.setColumnHidden(number, bool(self._rows) and not any(map(column.text, self._rows)))
        self._show_choice()

    def _show_choice(self) -> None:
        uncertain = [row for row in self._selected_rows() if row.resend.needs_choice]
        if not uncertain or self.resending is None or self.resending.has_started:
            self.choice.hide()
            return
        (row,) = uncertain
        self.choice.show_choice(row.resend, row.original_text, row.selected_text, sum(row.resend.needs_choice for row in self._rows))

    def _show_plan(self, resending: Resending) -> None:
        count = resending.count("unsent")
        overwriting = overwriting_count(resending)
        self.explanation.setText(explanation(resending))
        self.overwrite.setText(
            caption(trn("Send {n} record that may overwrite newer data", "Send {n} records that may overwrite newer data", overwriting))
        )
        self.overwrite.setVisible(overwriting > 0)
        wrapped = sum(resend.wrapper is not None for resend in resending.resends)
        text = trn(
            "Send the original instead of its wrapper ({n} record)", "Send the originals instead of their wrappers ({n} records)", wrapped
        )
        self.unwrap.setText(caption(text))
        self.unwrap.setVisible(wrapped > 0)
        self.submit_button.setText(trn("Resend {n} record", "Resend {n} records", count))
        self._show_groups()
        read_only = self.context.cluster.why_read_only
        self.submit_button.setEnabled(count > 0 and not read_only)
        self.say(read_only or " ".join(warnings(resending)), "warn")

    def _on_cluster_changed(self) -> None:
        if self.isVisible() and not self.is_running:
            self._show_groups()
            if not self.topic.view().isVisible():
                self._offer_topics()

    def _show_groups(self) -> None:
        targets = set() if self.resending is None else self.resending.targets
        groups = receiving_groups(self.context.cluster, targets)
        text = tr("Every group that reads these partitions receives the records again: {groups}.").format(groups=", ".join(groups))
        self.groups.setText(text if groups else tr("No consumer group reads these partitions.") if targets else "")

    def _report(self, resending: Resending, error: Exception | None) -> None:
        sent = resending.count("sent")
        doubtful = resending.count("in doubt")
        self.submit_button.setEnabled(resending.count("unsent", "in doubt") > 0)
        self.topic.setEnabled(not resending.has_started)
        self.unwrap.setEnabled(not resending.has_started)
        self.overwrite.setEnabled(not resending.has_started)
        note_resent(self.context, [resend.selected for resend in resending.resends if resend.outcome == "sent"])
        for topic in {target.topic for target in resending.targets}:
            show_written(self.context, topic)
        if error is None:
            text = trn("Resent {n} record.", "Resent {n} records.", sent)
            if left_out := len(resending.resends) - sent:
                text += " " + trn("{n} record was left out.", "{n} records were left out.", left_out)
            self.conclude(text, "warn" if left_out else "ok")
            if not left_out:
                self.resent_all.emit()
            return
        total = sent + doubtful + resending.count("unsent")
        sentences = [tr("{done} of {total} records written.").format(done=format_count(sent), total=format_count(total))]
        if doubtful:
            sentences.append(tr("Additional records that may have been written: {count}.").format(count=format_count(doubtful)))
        sentences.append(tr("Click Continue to send the remaining records without duplicates."))
        self.submit_button.setText(tr("Continue"))
        self.conclude(f"{explain(error)}\n{' '.join(sentences)}", "warn" if isinstance(error, Cancelled) else "error")


def _row_of(resend: Resend, source: TraceSource) -> Row:
    """Decode what may be sent for a record, in the formats of the topic that would receive it. This call may block."""

    def cells(content: NewRecord, topic: str) -> Cells:
        ((_, _, key, headers, value),) = preview_rows([content], source.format(topic, "key"), source.format(topic, "value"))
        return Cells(key, headers, value)

    selected = resend.selected
    contents = {choice: cells(version.content, version.target.topic) for choice, version in resend.versions.items()}
    if "selected" not in contents:
        contents["selected"] = cells(NewRecord(selected.key, selected.value), selected.topic)
    if not resend.needs_choice or resend.candidate is None or resend.letter is None:
        return Row(resend, contents)
    decoder = source.decoder(resend.candidate.record.topic)
    return Row(
        resend,
        contents,
        record_text(resend.candidate.record, decoder),
        record_text(resend.unwrapped or selected, decoder, resend.letter.error_headers),
    )
