"""The Records view: the query fields, the table and the listing status."""

import threading
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtGui import QHideEvent, QKeyEvent, QShowEvent
from PySide6.QtWidgets import QProgressBar

from kafkalab.engine.common.ids import METADATA_TOPIC
from kafkalab.records.reading.query import RecordQuery, Start
from kafkalab.records.record import ListedRecord, OnWait, Progress, RecordSource
from kafkalab.records.times import TimeError
from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.bridge.recorded_logs import SeenBatch, recorded_partitions, seen_batches
from kafkalab.ui.bridge.request_feed import read_rows
from kafkalab.ui.features.records import wording
from kafkalab.ui.features.records.column_actions import ColumnActions
from kafkalab.ui.features.records.column_choice import ColumnChoice
from kafkalab.ui.features.records.completion import FieldCompleter
from kafkalab.ui.features.records.coverage_bar import PROGRESS_STEPS, CoverageBar, sort_text
from kafkalab.ui.features.records.deletions import why_deleted, why_offset_is_missing
from kafkalab.ui.features.records.error_bar import ErrorBar
from kafkalab.ui.features.records.filter_warning import FilterWarning
from kafkalab.ui.features.records.model import ALL_ROWS, RecordsModel
from kafkalab.ui.features.records.query_bar import QueryBar
from kafkalab.ui.features.records.selected import SelectedRecord
from kafkalab.ui.features.records.table import RecordsTable
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.parts.services import RecordsFocus
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import ElidedLabel, LinkLabel, hairline, label, set_role
from kafkalab.ui.widgets.boxes import hbox, set_background, vbox
from kafkalab.ui.widgets.table_menu import shown_columns


class RecordsView(StageView):
    """The record browser, used for both a topic's Records tab and the cluster's metadata log tab."""

    PARTS = (Part.TOPICS, Part.PARTITIONS, Part.REPLICAS, Part.FINDINGS)
    export_action = "records.export"

    def __init__(self, context: WindowContext, *, is_metadata_log: bool = False) -> None:
        super().__init__()
        self._context = context
        self._subject: object = None
        """Identifies the topic and partition for which the list was opened."""
        self._position_error = ""
        self._reloaded_for = 0
        self._may_select = False
        self._seen: dict[str, Sequence[SeenBatch] | None] = {}
        """For a recording, the current topic's captured batches, or None while they are being collected."""
        reader = RecordReader.of(context)
        reads_freely = context.cluster.can("read_freely") or not context.has_cluster
        self.records = RecordsModel(reader, self, reads_freely=reads_freely)
        self.bar = QueryBar(context, is_metadata_log=is_metadata_log)
        self.completer = FieldCompleter(self.bar.search, self.records)
        self.errors = ErrorBar(self.records, self.bar.search)
        self.table = RecordsTable(self.records)
        self.table.filter_field = self.bar.search
        self.columns = ColumnChoice(context, self.records, self.table, self.bar.add_column)
        self.column_actions = ColumnActions(self.records, self.table, self.bar, self.columns)
        self.coverage = CoverageBar(self.records)
        self.filter_warning = FilterWarning(self.records, reads_freely=reads_freely)
        self.selected = SelectedRecord(context, self.records, self.table)
        self.message = label(selectable=True, wrap=True)
        self.message.setContentsMargins(DOCK_PADDING, 0, DOCK_PADDING, 8)
        self.summary = ElidedLabel("", "muted")
        self.progress = QProgressBar(maximum=PROGRESS_STEPS, textVisible=False)
        self.progress.setAccessibleName(tr("Progress"))
        self.progress.setFixedSize(100, 8)
        self.stop, self.rest, self.again = LinkLabel(tr("Stop")), LinkLabel(tr("Read all")), LinkLabel(tr("Reload"))
        set_background(self, "stage")
        margins = DOCK_PADDING, 4, DOCK_PADDING, 4
        foot = hbox((self.summary, 1), self.progress, self.stop, self.rest, self.again, margins=margins, spacing=14)
        vbox(
            self.bar, self.errors, self.message, self.coverage, hairline(), (self.table, 1), hairline(), foot, on=self, margins=0, spacing=0
        )
        self.setTabOrder(self.coverage.unsort, self.table.header)
        self.setTabOrder(self.table.header, self.table)

        self.stop.clicked.connect(lambda: self.records.want(0))
        self.rest.clicked.connect(lambda: self.records.want(ALL_ROWS))
        self.again.clicked.connect(self.reload)
        self.bar.changed.connect(self.reload)
        self.bar.live.toggled.connect(self.records.follow)
        self.records.status_changed.connect(self._show_status)
        self.records.status_changed.connect(self._reload_if_outdated, Qt.ConnectionType.QueuedConnection)
        self.selected.condition_chosen.connect(self.bar.add_condition)
        self.selected.history_chosen.connect(self.search_for)
        self.coverage.unsort.clicked.connect(lambda: self.bar.sort_by(None))
        self.filter_warning.changed.connect(self._show_status)
        context.selection.changed.connect(self._on_selection_changed)
        context.player.pace_changed.connect(self._follow_playback)
        self.bar.follow(context.selection.link)

    def refresh(self) -> None:
        super().refresh()
        status, newer = self.records.status, self._newer_offsets()
        was_empty = not status.total and newer > 0 and status.end_offsets + newer != self._reloaded_for
        self.bar.refresh()
        if self._subject != self._current_subject() or (status.is_full and self.records.is_live and status.tail_rows):
            self.reload()
        elif was_empty and self.bar.start is Start.NEWEST:
            self._reloaded_for = status.end_offsets + newer
            self.reload()
        else:
            self._show_status()

    def reload(self) -> None:
        """Rerun the query to pick up the latest contents of the log."""
        if not self.isVisible():
            self._subject = None
            return
        self._subject, self._position_error, self._may_select = self._current_subject(), "", True
        query = None
        try:
            if self.bar.topic in self._context.cluster.topics or self.bar.topic == METADATA_TOPIC:
                query = self.bar.query()
        except TimeError as error:
            self._position_error = tr_message(str(error))
        if query is not None and not query.bootstrap:
            query = None if self._context.has_cluster else self._in_recording(query)
        self.records.open(query)

    def _reload_if_outdated(self) -> None:
        if self.records.status.latest.is_outdated and not self.records.is_busy and not self.records.mistake:
            self.reload()

    def _in_recording(self, query: RecordQuery) -> RecordQuery | None:
        """Point a query at the recording's records. Returns None until they have been collected, and then reloads."""
        context, topic = self._context, query.topic

        def collected(batches: Sequence[SeenBatch]) -> None:
            if topic in self._seen:
                self._seen[topic] = batches
                self.reload()

        if topic not in self._seen:
            self._seen = {topic: None}
            context.jobs.start(lambda _: seen_batches(read_rows(context.gateway), topic), on_result=collected)
        if (seen := self._seen[topic]) is None:
            return None
        return replace(query, recorded=recorded_partitions(context.cluster, topic, seen, context.player.at_ms))

    def go_to(self, offset: int | None) -> None:
        """Show the selected topic or partition, starting at ``offset``. If ``offset`` is None, focus the search field instead."""
        self._on_selection_changed(self._context.selection.link)
        if offset is None:
            self.bar.search.setFocus()
            self.bar.search.selectAll()
        else:
            self.bar.search.clear()
            self.bar.start_at(Start.OFFSET, str(offset))

    def search_for(self, text: str) -> None:
        """Search all records of the topic, newest first."""
        self.bar.search.setText(text)
        self.bar.start_at(Start.NEWEST)

    def records_focus(self) -> RecordsFocus | None:
        listing, detail = self.records.listing, self.selected.detail
        if listing is None:
            return None
        query, total = listing.query, self.records.status.total
        whole = replace(query, filter="", start=Start.OLDEST, is_latest=False, sort=None)
        name = query.topic if query.partition is None else f"{query.topic}-{query.partition}"
        is_part = query.start in (Start.OFFSET, Start.TIME)
        sources = [RecordSource(tr("All records in {name}").format(name=name), query.topic, 0 if is_part else total, partial(_read, whole))]

        def of_rows(title: str, rows: Sequence[range]) -> RecordSource:
            ranges = [numbers for row_range in rows for numbers in self.records.numbers(row_range)]
            if query.start is Start.NEWEST and query.sort is None:
                ranges = [numbers[::-1] for numbers in reversed(ranges)]
            return RecordSource(
                title, query.topic, sum(map(len, ranges)), lambda cancel, progress, on_wait=None: listing.read(ranges, cancel, progress)
            )

        if query.is_latest:
            count = self.records.rowCount()
            sources.insert(0, of_rows(trn("{n} listed value", "{n} listed values", count), [range(count)]))
        elif query.filter or is_part:
            title = tr("All search results") if query.filter else tr("All records from the selected offset or time onward")
            sources.insert(0, RecordSource(title, query.topic, total, partial(_read, query)))
        if query.sort is not None and not query.is_latest:
            count = self.records.rowCount()
            sources.insert(0, of_rows(trn("{n} listed record, as sorted", "{n} listed records, as sorted", count), [range(count)]))
        chosen = None
        if selected := self.table.selected_ranges():
            count = sum(map(len, selected))
            chosen = of_rows(trn("{n} selected record", "{n} selected records", count), selected)
            sources.insert(0 if count > 1 else len(sources), chosen)
        formats = query.key_format, query.value_format
        follows_writes = query.is_latest and self.records.is_live
        columns = tuple(self.records.paths[column] for column in shown_columns(self.table))
        record = detail and detail.record
        return RecordsFocus(query.topic, query.partition, record, tuple(sources), *formats, chosen, detail, follows_writes, columns)

    def _on_selection_changed(self, link: Link | None) -> None:
        self.bar.follow(link)
        self._refresh_when_seen()

    def _follow_playback(self) -> None:
        if not self._context.has_cluster:
            self._refresh_when_seen()

    def _current_subject(self) -> object:
        topic = self._context.cluster.topics.get(self.bar.topic)
        context, player = self._context, self._context.player
        # A recording's records depend on the moment. They are not listed again for each frame of a playback.
        source = bool(context.gateway.access().bootstrap_servers) if context.has_cluster else player.is_playing or player.at_ms
        return self.bar.topic, topic.topic_id if topic else None, self.bar.partition, source

    def _newer_offsets(self) -> int:
        """Return how far the end offsets have advanced since the query ran, summed over the listed partitions."""
        records, topic = self.records, self._context.cluster.topics.get(self.bar.topic)
        if (
            topic is None
            or records.listing is None
            or records.is_busy
            or records.is_live
            or records.status.problems
            or records.status.error
            # This case occurs if reading was stopped before the end offsets were known.
            or (records.status.has_more and not records.status.total)
        ):
            return 0
        ends = (
            max(0, partition.high_watermark) for partition in topic.partitions.values() if self.bar.partition in (None, partition.partition)
        )
        return sum(ends) - records.status.end_offsets

    def _show_status(self) -> None:
        records, status = self.records, self.records.status
        query = records.listing.query if records.listing else None
        error = records.mistake or self._position_error or tr_message(status.error)
        warning = (wording.warning(query, status) or self.filter_warning.text) if query else ""
        if not warning and query and query.start is Start.OFFSET and records.rowCount():
            warning = why_offset_is_missing(self._listed_partitions(), query.position)
        self.message.setText(f"✕ {error}" if error else f"▲ {warning}" if warning else "")
        self.message.setVisible(bool(error or warning))
        set_role(self.message, "error" if error else "warn")
        for field, mistake in ((self.bar.search, records.mistake), (self.bar.position, self._position_error)):
            set_role(field, "invalid" if mistake else "")
            field.setAccessibleDescription(mistake)
        self.summary.set_text(self._summary_text(query) if query else "")
        self.progress.setValue(PROGRESS_STEPS * status.passed // max(1, status.total))
        self.progress.setVisible(status.is_busy)
        self.stop.setVisible(status.is_busy)
        self.rest.setText(tr("Continue searching") if query and query.filter else tr("Read all"))
        self.rest.setVisible(status.has_more and not status.is_busy and not status.is_full)
        newer = self._newer_offsets()
        self.again.setText(trn("Reload ({n} newer)", "Reload ({n} newer)", newer) if newer > 0 else tr("Reload"))
        self.table.set_empty_text("" if error or records.rowCount() else self._why_empty(query))
        if self._may_select and query and not records.is_busy:
            self._may_select = False
            is_sought = query.start is Start.OFFSET or (query.filter and (query.is_latest or not records.is_live))
            if is_sought and records.rowCount() and not self.table.selected_ranges():
                self.table.selectRow(0)

    def _summary_text(self, query: RecordQuery) -> str:
        if query.sort is not None:
            return sort_text(query, self.records.status)
        return wording.summary(query, self.records.status, is_in_time_order=self.records.is_in_time_order)

    def _why_empty(self, query: RecordQuery | None) -> str:
        if self.records.is_busy or None in self._seen.values():
            return tr("Searching…") if self.bar.search.text() else tr("Reading…")
        if query is not None:
            return wording.why_empty(query, self.records.status, self._why_deleted())
        if self.bar.topic and self.bar.topic not in self._context.cluster.topics:
            return tr("The topic {topic} does not exist, or was deleted.").format(topic=self.bar.topic)
        return tr("Records appear here. Create a topic, or start the demo traffic.")

    def _why_deleted(self) -> str:
        cluster = self._context.cluster
        return why_deleted(self._listed_partitions(), () if self._context.hides_diagnoses else cluster.findings, cluster.now_ms)

    def _listed_partitions(self) -> list[Partition]:
        if (topic := self._context.cluster.topics.get(self.bar.topic)) is None:
            return []
        return [partition for partition in topic.partitions.values() if self.bar.partition in (None, partition.partition)]

    # --- Qt ------------------------------------------------------------------------------------

    def showEvent(self, event: QShowEvent) -> None:
        if self.bar.start is Start.NEWEST and self.bar.sort is None and not self.bar.live.isChecked() and self._newer_offsets() > 0:
            if self.table.selected_ranges() or self.table.verticalScrollBar().value():
                # The user is coming back to particular records, so keep them in place and add the newer ones above.
                self.records.catch_up()
            else:
                self._subject = None
        self.refresh()
        self.records.follow(self.bar.live.isChecked())
        self.selected.show_pane()

    def hideEvent(self, event: QHideEvent) -> None:
        if self.records.is_live:
            self.records.follow(False)
        self.selected.hide_pane()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape and self.records.is_busy:
            self.records.want(0)
        elif event.key() == Qt.Key.Key_Escape and self.records.is_counting_all:
            self.records.count_all(False)
        elif event.key() == Qt.Key.Key_Down and (self.bar.search.hasFocus() or self.table.header.hasFocus()):
            self.table.setFocus()
            self.table.selectRow(0)
        else:
            super().keyPressEvent(event)


def _read(query: RecordQuery, cancel: threading.Event, progress: Progress, on_wait: OnWait = lambda reason: None) -> Iterator[ListedRecord]:
    from kafkalab.records.sources import read_query  # Import lazily: the UI process needs the client and decoders only for exports.

    return read_query(query, cancel, progress, on_wait)
