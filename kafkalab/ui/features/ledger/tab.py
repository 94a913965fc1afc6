"""The Ledger tab. It shows record counts by outcome, and lists the offset ranges that make up each count. Each range links to its records
and its cause.
"""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtWidgets import QPushButton

from kafkalab.analysis.requests.sent_records import appends_of
from kafkalab.analysis.why.entries import offsets_words
from kafkalab.engine.telemetry.ledger import PRODUCER_KINDS, LedgerEntry
from kafkalab.ui.features.ledger.counts import CountsRow
from kafkalab.ui.features.ledger.lost_records import LostRecords
from kafkalab.ui.itemmodels.tables import Column
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.client_names import full_client_name
from kafkalab.ui.model.listings.ledger_words import COUNTS, cause_words, limit_words
from kafkalab.ui.model.listings.skips import skips_in, uncounted_words
from kafkalab.ui.model.state.ledger import Scope
from kafkalab.ui.model.timeline.voice import WindowVoice
from kafkalab.ui.model.why import EntryOf
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.panels.table_panel import TablePanel
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.shell.services.log import show_log
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.shell.services.requests import Picked, show_requests
from kafkalab.ui.theme.formats import format_clock_second, format_count
from kafkalab.ui.widgets.basic import DOCK_PADDING, EmptyState, label
from kafkalab.ui.widgets.boxes import set_background, vbox


class LedgerTab(StageView):
    """The Ledger tab. Clicking one of the totals filters the table to the entries that make up that total."""

    PARTS = (Part.LEDGER_ENTRIES, Part.FINDINGS)

    def __init__(self, context: WindowContext, scope: Callable[[], Scope | None]) -> None:
        super().__init__()
        self._context, self._scope = context, scope
        self._kind, self._kind_scope = "", scope()
        cluster, say = context.cluster, WindowVoice()
        columns: list[Column[LedgerEntry]] = [
            Column(tr("Time"), lambda entry: format_clock_second(entry.step.at_ms), lambda entry: entry.step.at_ms, mono=True, width=84),
            Column(tr("Kind"), lambda entry: tr(COUNTS[entry.kind].name), tone=lambda entry: COUNTS[entry.kind].tone, width=104),
            Column(tr("Partition"), lambda entry: f"{entry.topic}-{entry.partition}", name=True, width=100),
            Column(tr("Offsets"), lambda entry: offsets_words(entry, say), lambda entry: entry.start_offset, mono=True, width=100),
            Column(tr("Records"), lambda entry: format_count(entry.records), lambda entry: entry.records, mono=True, width=70),
            Column(
                tr("Application"),
                lambda entry: (
                    entry.application and full_client_name(entry.application, entry.client_id, cluster.label_of(entry.application))
                ),
                name=True,
                width=110,
            ),
            Column(tr("Group"), lambda entry: entry.group, name=True, width=80),
            Column(tr("Cause"), lambda entry: cause_words(cluster, entry), width=180),
        ]
        self._empty = EmptyState("")
        self.panel = TablePanel(context, "ledger", tr("Ledger"), columns, EntryOf.entry, empty=self._empty)
        self.panel.table.horizontalHeader().setStretchLastSection(True)
        self.counts, self.lost = CountsRow(context, scope), LostRecords(context)
        self.records, self.log, self.requests, self.why = self._buttons = [
            self._add_button(text, act)
            for text, act in (
                (tr("Records"), lambda entry: show_records(context, entry.topic, entry.partition, entry.start_offset)),
                (
                    tr("Log", "of a topic"),
                    lambda entry: show_log(context, entry.topic, entry.partition, range(entry.start_offset, entry.end_offset)),
                ),
                (tr("Requests"), self._show_requests),
                (tr("Why?"), self._ask_why),
            )
        ]
        self.uncounted = label("", "muted", wrap=True)
        self.uncounted.setMinimumWidth(1)
        self.uncounted.hide()
        counts = vbox(context.adopt(self.counts), self.uncounted, margins=(DOCK_PADDING, 10, DOCK_PADDING, 2))
        vbox(counts, (self.panel, 1), (self.lost, 2), on=self, margins=0, spacing=0)
        set_background(self, "stage")
        self.counts.chosen.connect(lambda kind: self.open_count("" if kind == self._kind else kind))
        self.counts.limits_changed.connect(self._describe_emptiness)
        self.panel.current_changed.connect(self._show_entry)
        self.panel.activated.connect(self._ask_why)
        context.selection.changed.connect(self._refresh_when_seen)

    def open_count(self, kind: str) -> None:
        """List the ledger entries of the given kind (or all entries), and show the *Why?* explanation for the newest entry."""
        self._kind, self._kind_scope = "" if kind == "acknowledged" else kind, self._scope()
        self.panel.filter.clear()
        self.refresh()
        if self.panel.source.rows:
            self.panel.select_key(EntryOf.entry(newest := self.panel.source.rows[0]))
            self._ask_why(newest)

    def refresh(self) -> None:
        super().refresh()
        if (scope := self._scope()) != self._kind_scope:
            self._kind, self._kind_scope = "", scope
        for kind, tile in self.counts.tiles.items():
            # Uncheck the tile first. Qt does not repaint a button that is unchecked as a side effect of setCheckable(False).
            if kind != self._kind:
                tile.setChecked(False)
            tile.setCheckable(kind == self._kind)
            tile.setChecked(kind == self._kind)
        self.counts.refresh()
        self._describe_emptiness()
        self.panel.set_rows([] if scope is None else self._context.cluster.ledger.entries(scope, self._kind))
        self._show_entry(self.panel.current)

    def _describe_emptiness(self) -> None:
        context = self._context
        scope = self._scope()
        skips = [] if scope is None or context.hides_diagnoses else skips_in(context.cluster, scope)
        self.uncounted.setText(uncounted_words(skips))
        self.uncounted.setVisible(bool(skips))
        if self._kind:
            sentence = tr("No records in the “{count}” category.").format(count=tr(COUNTS[self._kind].name))
        elif skips:
            sentence = " ".join([tr("No lost, duplicated or reordered records were found."), *limit_words(self.counts.limits)])
        elif self.counts.limits:
            sentence = " ".join([tr("No lost, duplicated, reordered or skipped records were found."), *limit_words(self.counts.limits)])
        else:
            sentence = tr(
                "No records were lost, duplicated, reordered or skipped. If that happens, this tab lists the affected records and"
                " the cause."
            )
        self._empty.set_sentence(sentence)

    def _add_button(self, text: str, act: Callable[[LedgerEntry], object]) -> QPushButton:
        button = QPushButton(text)
        button.clicked.connect(lambda: None if (entry := self.panel.current) is None else act(entry))
        self.panel.head.addWidget(button)
        return button

    def _show_entry(self, entry: LedgerEntry | None) -> None:
        for button in self._buttons:
            button.setEnabled(entry is not None)
        if entry is not None:
            # Lost and deleted records cannot be viewed. The offsets of lost records have been reused, and deleted records are below the log
            # start offset.
            self.records.setEnabled(entry.kind != "lost" and entry.cause != "deleted")
            self.requests.setEnabled(entry.kind in PRODUCER_KINDS)
        self.lost.show_entry(entry if entry is not None and entry.kind == "lost" else None)

    def _ask_why(self, entry: LedgerEntry) -> None:
        self._context.ask_why(EntryOf.entry(entry))

    def _show_requests(self, entry: LedgerEntry) -> None:
        title = tr("The requests that wrote {partition} @ {offsets}").format(
            partition=f"{entry.topic}-{entry.partition}", offsets=offsets_words(entry, WindowVoice())
        )
        show_requests(self._context, picked=Picked(title, lambda rows: [row for row, _ in appends_of(rows, entry)]))
