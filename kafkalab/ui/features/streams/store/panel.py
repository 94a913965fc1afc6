"""The panel below the topology, which follows the selected step's store."""

import time
from contextlib import suppress
from typing import Final

from PySide6.QtCore import QTimer, Signal
from PySide6.QtGui import QHideEvent, QShowEvent
from PySide6.QtWidgets import QButtonGroup, QFrame, QLineEdit, QStackedWidget, QWidget

from kafkalab.engine.telemetry.frameworks import is_changelog, store_of
from kafkalab.records.streams import wording
from kafkalab.records.streams.evidence import evidence_of
from kafkalab.records.streams.kinds import StoreKind, store_kind
from kafkalab.records.streams.results import ENTRIES_MAX, LateRecord, Store, StoreEntry, StorePartition, StoreRequest, StreamsEvidence
from kafkalab.records.times import parse_duration
from kafkalab.ui.bridge.record_reader import RecordReader
from kafkalab.ui.bridge.store_feed import StoreFeed
from kafkalab.ui.features.streams.store.late_card import LateCard
from kafkalab.ui.features.streams.store.layout import has_times
from kafkalab.ui.features.streams.store.picture import WindowsPicture
from kafkalab.ui.features.streams.store.table import EntryTable
from kafkalab.ui.features.streams.store.words import stream_time_words
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.services.records import show_records
from kafkalab.ui.shell.services.trace import trace_source
from kafkalab.ui.theme.formats import short_name
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import Chooser, ElidedLabel, EmptyState, label, segment_button, set_role
from kafkalab.ui.widgets.boxes import hbox, vbox

POLL_MS: Final = 1_000
TYPING_PAUSE_MS: Final = 300
REREAD_S: Final = 5
"""How often the store is read even if the model shows no change. The model of an attached cluster can be behind."""


class StorePanel(QFrame):
    changed = Signal()
    """Emitted when a :meth:`caption` or a :meth:`kind` may have changed."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._application_id = ""
        self._changelogs: tuple[str, ...] = ()
        self._changelog = ""
        self._chosen_partition: int | None = None
        self._chosen_late: LateRecord | None = None
        self._entered_sizes: dict[str, str] = {}
        self.partition = StorePartition(0)
        """The partition that is shown."""
        self.feed = StoreFeed(RecordReader.of(context), self)
        self.feed.answered.connect(self._take_answer)
        self._poll = QTimer(self, interval=POLL_MS)
        self._poll.timeout.connect(self._update)
        self._typing = QTimer(self, singleShot=True, interval=TYPING_PAUSE_MS)
        self._typing.timeout.connect(self._search)
        self._key = ""
        self.sentence = label(role="prose", selectable=True, wrap=True)
        # A lesson hides this part while it asks the learner for the same answer.
        explanation = QWidget()
        explanation.setObjectName("store.explanation")
        vbox(self.sentence, on=explanation, margins=0)
        self.note = label(role="muted", wrap=True)
        self.late_card = LateCard(context)
        set_role(self, "card")
        parts = (self._build_head(), explanation, (self._build_views(), 1), self.note, self.late_card)
        vbox(*parts, on=self, margins=(DOCK_PADDING, 8, DOCK_PADDING, 8), spacing=4)
        self._show()

    def show_store(self, application_id: str, changelogs: tuple[str, ...]) -> None:
        """Show a step's stores. A stateless step has none."""
        if application_id == self._application_id and changelogs == self._changelogs:
            return
        if application_id != self._application_id:
            self.feed.forget()
            self.search.clear()
            self._key = ""
            self._entered_sizes.clear()
            self._chosen_partition = None
        self._application_id = application_id
        self._changelogs = changelogs
        # An outer join's unmatched records explain more than its inputs do.
        ranks = [(topic == self._changelog, store_kind(topic, {}).is_buffer) for topic in changelogs]
        self._choose_store(ranks.index(max(ranks)) if ranks else 0)

    def caption(self, changelog: str) -> str:
        """Say what a buffer holds, for its step in the graph."""
        store = self.feed.stores.get(changelog)
        if store is None or not store.kind.is_buffer or not store.held or self._key or self._context.is_past:
            return ""
        if not all(partition.is_complete for partition in store.partitions):
            return tr("holds at least {count:,}").format(count=store.held)
        if store.kind is StoreKind.SUPPRESSION:
            return trn("holds {n} result", "holds {n} results", store.held)
        return trn("holds {n} record", "holds {n} records", store.held)

    def kind(self, changelog: str) -> StoreKind | None:
        """Return a store's kind as its records show it, once they have been read."""
        store = self.feed.stores.get(changelog)
        return None if store is None else store.kind

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._poll.start()
        self._update()

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        self._poll.stop()
        self.feed.close()

    def _build_head(self) -> QWidget:
        self.title = label(role="strong")
        self.description = ElidedLabel(role="muted")
        self.stores = Chooser(tr("Store"))
        self.stores.activated.connect(self._choose_store)
        self.size_field = _field(tr("Window size"))
        self.size_field.setToolTip(tr("The changelog does not say how long a window is. Enter a duration such as 60 s."))
        self.size_field.textEdited.connect(self._enter_size)
        self.search = _field(tr("Find a key"))
        self.search.setProperty("find", True)
        self.search.textChanged.connect(lambda: self._typing.start())
        self.partitions = Chooser(tr("Partition"))
        self.partitions.setSizeAdjustPolicy(Chooser.SizeAdjustPolicy.AdjustToContents)
        self.partitions.activated.connect(self._choose_partition)
        self.windows_button = segment_button(tr("Windows", "of time"))
        self.table_button = segment_button(tr("Table"))
        self.windows_button.setChecked(True)
        modes = QButtonGroup(self)
        modes.addButton(self.windows_button)
        modes.addButton(self.table_button)
        modes.buttonClicked.connect(self._show)
        self._head = QWidget()
        controls = (self.size_field, self.search, self.partitions, hbox(self.windows_button, self.table_button, spacing=2))
        hbox(self.title, self.stores, (self.description, 1), *controls, on=self._head, margins=0, spacing=8)
        return self._head

    def _build_views(self) -> QWidget:
        self.picture = WindowsPicture(self._context.cluster)
        self.picture.chosen.connect(self._choose_item)
        self._context.adopt(self.picture)
        self._picture_page = QWidget()
        vbox(self.picture.with_bars, on=self._picture_page, margins=0)
        self.table = EntryTable()
        self.table.activated.connect(lambda index: self._choose_item(self.table.entries.rows[index.row()]))
        self.placeholder = EmptyState("", role="panel")
        self._views = QStackedWidget()
        for view in (self.placeholder, self._picture_page, self.table):
            self._views.addWidget(view)
        return self._views

    # --- the user's choices --------------------------------------------------------------------

    def _choose_store(self, index: int) -> None:
        self._changelog = self._changelogs[index] if self._changelogs else ""
        self.size_field.setText(self._entered_sizes.get(self._changelog, ""))
        self.partition = StorePartition(0)
        self._update()

    def _choose_partition(self, number: int) -> None:
        self._chosen_partition = number
        self._show()

    def _choose_item(self, item: StoreEntry | LateRecord) -> None:
        if isinstance(item, LateRecord):
            self._chosen_late = item
            self._show()
        else:
            show_records(self._context, self._changelog, self.partition.partition, item.offset)

    def _enter_size(self, text: str) -> None:
        self._entered_sizes[self._changelog] = text
        self._update()

    def _entered_size_ms(self) -> int | None:
        with suppress(ValueError):
            return parse_duration(self.size_field.text()) or None
        return None

    def _search(self) -> None:
        if self._key != self.search.text().strip():
            self._key = self.search.text().strip()
            self._chosen_partition = None
            self.feed.forget()
            self._update()

    # --- reading -------------------------------------------------------------------------------

    def _update(self) -> None:
        self._ask()
        self._show()

    def _ask(self) -> None:
        cluster = self._context.cluster
        if not self.isVisible() or self._context.is_past or self._application_id not in cluster.streams.by_id:
            return
        evidence = _evidence(cluster, self._application_id)
        wanted = (self._changelog,) if self._changelog in cluster.topics else ()
        topics = sorted({*evidence.changelogs, *wanted})
        if topics:
            ends = [partition.high_watermark for topic in topics for partition in cluster.topics[topic].partitions.values()]
            request = StoreRequest(evidence, wanted, self._entered_size_ms(), ENTRIES_MAX)
            self.feed.ask(trace_source(self._context, topics), self._key, request, (ends, time.monotonic() // REREAD_S))

    def _take_answer(self) -> None:
        if self._store() is None and self._changelog in self._context.cluster.topics and not self.feed.error:
            self._ask()  # The user has selected another step meanwhile.
        self._show()
        self.changed.emit()

    def _store(self) -> Store | None:
        request = self.feed.request
        if request is None or self._changelog not in request.changelogs or self._context.is_past:
            return None
        return self.feed.stores.get(self._changelog)

    # --- showing -------------------------------------------------------------------------------

    def _show(self) -> None:
        store = self._store()
        partition = StorePartition(0) if store is None else self._best_partition(store)
        self.partition = partition
        self._show_head(store)
        self.sentence.setText(tr_message(partition.waiting_for))
        self.sentence.setVisible(bool(partition.waiting_for))
        latest_late = partition.late_records[-1] if partition.late_records else None
        self.late_card.show_late(self._chosen_late if self._chosen_late in partition.late_records else latest_late)
        stream_time = stream_time_words(partition, self._context.cluster.now_ms)
        notes = [self.feed.error, tr_message(partition.problem), tr_message(wording.coverage(partition))]
        if store is not None:
            notes += map(tr_message, wording.store_notes(store))
        self.table.show_entries(partition.entries)
        if store is not None and has_times(partition) and self.windows_button.isChecked():
            self._views.setCurrentWidget(self._picture_page)
            self.picture.stream_time_label = stream_time
            self.picture.chosen_late = self.late_card.late
            self.picture.show_partition(partition, store.windows.size_ms)
            if any(entry.start_ms is None for entry in partition.entries):
                notes.append(tr("Some keys could not be decoded. The table shows them."))
        elif partition.entries:
            self._views.setCurrentWidget(self.table)
            notes.append(stream_time)
        else:
            self._views.setCurrentWidget(self.placeholder)
            self.placeholder.set_sentence(self._why_empty(store))
        self.note.setText(" · ".join(filter(None, notes)))
        self.note.setVisible(any(notes))

    def _best_partition(self, store: Store) -> StorePartition:
        """Return the user's choice, or else the partition that has most to tell. Among equals, the shown one stays."""

        def rank(each: StorePartition) -> tuple[bool, ...]:
            is_shown = each.partition == self.partition.partition
            return each.partition == self._chosen_partition, bool(each.late_records), bool(each.total), is_shown

        return max(store.partitions, key=rank, default=StorePartition(0))

    def _show_head(self, store: Store | None) -> None:
        self._head.setVisible(bool(self._changelog))
        name = store_of(self._changelog, self._application_id)
        has_several = len(self._changelogs) > 1
        title = tr("Store {name}") if is_changelog(self._changelog) else tr("Store of {name}")
        self.title.setText(tr("Store") if has_several else title.format(name=short_name(name, 28)))
        self.title.setToolTip(visible_lines(self._changelog))
        self.stores.offer([store_of(topic, self._application_id) for topic in self._changelogs], name)
        self.stores.setVisible(has_several)
        self.description.set_text("" if store is None else tr_message(wording.description(store)))
        partitions = () if store is None else store.partitions
        if not self.partitions.view().isVisible():
            self.partitions.offer(list(map(_partition_title, partitions)), _partition_title(self.partition))
        self.partitions.setVisible(len(partitions) > 1)
        is_timed = has_times(self.partition)
        self.windows_button.setVisible(is_timed)
        self.table_button.setVisible(is_timed)
        self.size_field.setVisible(store is not None and _needs_size(store, self.partition))
        set_role(self.size_field, "invalid" if self.size_field.text() and self._entered_size_ms() is None else "")

    def _why_empty(self, store: Store | None) -> str:
        if not self._changelog:
            return tr("Select a step that has a store with a changelog, to see its contents.")
        if self._context.is_past:
            return tr("Stores are read from the live cluster, and are not recorded.")
        if self._changelog not in self._context.cluster.topics:
            return tr("The store's changelog does not exist.")
        if self.feed.error or self.partition.problem:
            return tr("The changelog cannot be read.")
        if store is None:
            return tr("Reading the changelog…")
        if self._key:
            return tr("No key contains “{text}”.").format(text=self._key)
        has_had_entries = store.kind.is_buffer or any(each.total or each.deleted for each in store.partitions)
        return tr("This partition has no entries.") if has_had_entries else tr(wording.EMPTY)


def _field(name: str) -> QLineEdit:
    field = QLineEdit(placeholderText=name, clearButtonEnabled=True)
    field.setAccessibleName(name)
    field.setMaximumWidth(120)
    return field


def _partition_title(partition: StorePartition) -> str:
    return tr("Partition {number} ({count:,})").format(number=partition.partition, count=partition.total)


def _needs_size(store: Store, partition: StorePartition) -> bool:
    if store.kind not in (StoreKind.WINDOW, StoreKind.SUPPRESSION):
        return False
    return store.windows.source == "user" or any(entry.start_ms is not None and entry.end_ms is None for entry in partition.entries)


def _evidence(cluster: ClusterModel, application_id: str) -> StreamsEvidence:
    group = cluster.groups.get(application_id)
    positions = {} if group is None else group.partitions
    return evidence_of(
        application_id,
        cluster.streams.by_id[application_id].facts,
        topics=cluster.topics,
        groups=cluster.groups,
        summaries=[application.summary for application in cluster.applications.values() if application.summary is not None],
        committed_at_ms={partition: position.commit_ms for partition, position in positions.items()},
    )
