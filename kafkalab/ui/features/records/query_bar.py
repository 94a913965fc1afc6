"""The query fields above the records table. They specify which records to read, the start position, the search filter and the decoding
formats.
"""

import re
import time
from typing import Final, NamedTuple

from PySide6.QtCore import QTimer, Signal
from PySide6.QtWidgets import QCheckBox, QLineEdit, QMenu, QPushButton, QWidget

from kafkalab.engine.common.ids import METADATA_TOPIC
from kafkalab.records.reading.query import RecordQuery, Start
from kafkalab.records.search.syntax import narrowed
from kafkalab.records.table.results import Sort
from kafkalab.records.times import TimeError, parse_time
from kafkalab.ui.bridge.record_reader import metadata_log_directory
from kafkalab.ui.features.records.saved_filters import SavedFilters
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.shell.services.formats import formats_of
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import Chooser, label
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.format_chooser import FormatChooser

TYPING_PAUSE_MS: Final = 350
STARTS: Final = tuple(Start)
ATTACHED_TAIL_PAUSE_S: Final = 2.0


class _TopicQuery(NamedTuple):
    """What the fields held when the user left a topic."""

    topic_id: str = ""
    partition: int | None = None
    start: Start = Start.NEWEST
    position: str = ""
    search: str = ""
    is_latest: bool = False
    sort: Sort | None = None


class QueryBar(QWidget):
    """The input fields for a record query. The topic and partition are taken from the current selection, except when querying the metadata
    log. Each topic keeps its own start position and search.
    """

    changed = Signal()

    def __init__(self, context: WindowContext, *, is_metadata_log: bool = False) -> None:
        super().__init__()
        self.setObjectName("records.query")
        self._context = context
        self.topic = METADATA_TOPIC if is_metadata_log else ""
        self.partition: int | None = None
        self.sort: Sort | None = None
        self._topic_id = ""
        self._left: dict[str, _TopicQuery] = {}
        self._typing = QTimer(self, singleShot=True, interval=TYPING_PAUSE_MS)
        self._typing.timeout.connect(self.changed)
        self.changed.connect(self._typing.stop)

        self.partitions, self.starts = Chooser(tr("Partition")), Chooser(tr("Start position"))
        self.starts.offer([tr("Newest first"), tr("Oldest first"), tr("From offset"), tr("From time")], "")
        self.position = self._field(tr("Offset or time to start from"), tr("offset, 13:50, -2h"))
        self.position.setToolTip(
            tr(
                "Enter an offset, a negative number (-100 for the last 100 records in each partition), or a time (13:50, -2h, "
                "yesterday 9:00)"
            )
        )
        self.latest = QCheckBox(tr("Latest per key"))
        self.latest.setToolTip(tr("List only the latest value of each key, without deleted keys and aborted records"))
        self.live = QCheckBox(tr("Live tail"))
        self.live.setToolTip(tr("Show new records at the top as they arrive"))
        self.search = self._field(tr("Search records"), tr("Search: text, /regex/, key = x, value.amount > 100"))
        self.search.setProperty("find", True)
        self.search.setClearButtonEnabled(True)
        self.search.setStyleSheet("QToolButton { min-height: 0; border: none; padding: 0; }")
        self.filters = SavedFilters(context, self.search)
        self.add_column = QPushButton("+ " + tr("Column"))
        self.add_column.setAccessibleName(tr("Choose columns"))
        self.add_column.setToolTip(tr("Show any field of the key, the value or the headers as a column"))
        self.key_format, self.value_format = FormatChooser(formats_of(context), "key"), FormatChooser(formats_of(context), "value")

        self.partitions.activated.connect(self._choose_partition)
        self.starts.activated.connect(lambda index: self.start_at(STARTS[index], ""))
        self.position.textEdited.connect(self._recognise_position)
        self.latest.toggled.connect(self._switch_latest)
        self.latest.clicked.connect(self.changed)
        self.search.textChanged.connect(lambda: self._typing.start())
        self.live.toggled.connect(self._switch_live)
        for chooser in (self.key_format, self.value_format):
            chooser.chosen.connect(self.changed)

        export, more = self._buttons()
        what = hbox((self.search, 1), self.filters, self.latest, self.add_column, export, more)
        formats = label(tr("key"), "muted"), self.key_format, label(tr("value"), "muted"), self.value_format
        where = hbox(self.partitions, self.starts, (self.position, 1), *formats, self.live)
        vbox(what, where, on=self, margins=(DOCK_PADDING, 8, DOCK_PADDING, 4), spacing=6)
        for widget in (self.partitions, more):
            widget.setHidden(is_metadata_log)
        self.live.setVisible(context.has_cluster)
        self.latest.hide()

    @property
    def start(self) -> Start:
        return STARTS[self.starts.currentIndex()]

    def follow(self, link: Link | None) -> None:
        """Switch to the selected topic or partition, and restore the fields that the topic had."""
        if link is None or link.kind not in TOPIC_KINDS or self.topic == METADATA_TOPIC:
            return
        partition = link.partition if link.partition >= 0 else None
        if (link.name, partition) == (self.topic, self.partition):
            return
        self._left[self.topic] = _TopicQuery(
            self._topic_id, self.partition, self.start, self.position.text(), self.search.text(), self.latest.isChecked(), self.sort
        )
        kept = self._left.pop(link.name, _TopicQuery())
        if kept.start is Start.OFFSET and kept.partition != partition:
            # An offset means nothing in another partition.
            kept = kept._replace(start=Start.NEWEST, position="")
        self.topic = link.name
        self.partition = partition
        self._fill(kept)

    def _fill(self, query: _TopicQuery) -> None:
        self._topic_id = query.topic_id
        self.sort = None
        self._set_start(query.start)
        self.latest.setChecked(query.is_latest)
        self._set_sort(query.sort)
        self.position.setText(query.position)
        if query.search != self.search.text():
            self.search.setText(query.search)
        # The view reloads for its new subject, so it must not reload again after the typing pause.
        self._typing.stop()

    def refresh(self) -> None:
        """List the topic's current partitions. A deleted topic stays selected until the user picks another."""
        cluster = self._context.cluster
        self.topic = self.topic or self._context.topic
        if (topic := cluster.topics.get(self.topic)) is not None and topic.topic_id != self._topic_id:
            if self._topic_id:
                # The topic was deleted and created again.
                self._fill(_TopicQuery())
            self._topic_id = topic.topic_id
        # A recording may lack a key's latest record.
        is_compacted = topic is not None and topic.is_compacted and self._context.has_cluster
        self.latest.setVisible(is_compacted or self.latest.isChecked())
        count = len(cluster.topics[self.topic].partitions) if self.topic in cluster.topics else 0
        if self.partition is not None and self.partition >= count:
            self.partition = None
        texts = [tr("All partitions"), *(tr("Partition {number}").format(number=number) for number in range(count))]
        self.partitions.offer(texts, texts[0 if self.partition is None else self.partition + 1])

    def start_at(self, start: Start, position: str = "") -> None:
        self.sort = None
        self.latest.setChecked(False)
        self._set_start(start)
        if start in (Start.OFFSET, Start.TIME) and not position:
            self.position.setFocus()
            self.position.selectAll()
        else:
            self.position.setText(position)
        self.changed.emit()

    def sort_by(self, sort: Sort | None) -> None:
        self._set_sort(sort)
        self.changed.emit()

    def _set_sort(self, sort: Sort | None) -> None:
        self.sort = sort
        if sort is not None:
            self.live.setChecked(False)

    def _switch_live(self, is_on: bool) -> None:
        """New records are added at the top, so the list must be in log order."""
        if is_on and self.start is not Start.NEWEST:
            self.start_at(Start.NEWEST)
        elif is_on and self.sort is not None:
            self.sort_by(None)

    def add_condition(self, condition: str) -> None:
        text = narrowed(self.search.text(), condition)
        self.search.selectAll()
        self.search.insert(text)
        self.changed.emit()

    def query(self) -> RecordQuery:
        """Build the query from the fields.

        :raises TimeError: if the start position cannot be parsed.
        """
        for chooser in (self.key_format, self.value_format):
            chooser.set_topic(self.topic)
        start, position, text = self.start, 0, self.position.text().strip()
        if not text and start is not Start.NEWEST:
            start = Start.OLDEST
        elif start is Start.TIME:
            position = parse_time(text, int(time.time() * 1000))
        elif start is Start.OFFSET:
            if (offset := _offset(text)) is None:
                raise TimeError(tr("“{text}” is not a valid offset. Enter an integer, or choose From time.").format(text=text))
            position = offset
        formats = self.key_format.choice(), self.value_format.choice()
        access, search = self._context.gateway.access(), self.search.text().strip()
        return RecordQuery(
            access.bootstrap_servers,
            self.topic,
            self.partition,
            start,
            position,
            search,
            *formats,
            self._directory(),
            access.security,
            is_latest=self.latest.isChecked(),
            tail_pause_s=0.0 if self._context.cluster.can("read_freely") else ATTACHED_TAIL_PAUSE_S,
            sort=self.sort,
        )

    def _directory(self) -> str:
        cluster = self._context.cluster
        if self.topic != METADATA_TOPIC or not cluster.controllers:
            return ""
        node_id = cluster.quorum.leader_id if cluster.quorum.leader_id >= 0 else cluster.controllers[0].node_id
        return metadata_log_directory(self._context.gateway.host, node_id)

    def _buttons(self) -> list[QPushButton]:
        registry, more, menu = self._context.registry, QPushButton(tr("More") + " ▾"), QMenu(self)
        menu.setToolTipsVisible(True)
        menu.addActions([registry["records.import"], registry["records.generate"]])
        more.clicked.connect(lambda: menu.popup(more.mapToGlobal(more.rect().bottomLeft())))
        return [ActionButton(registry["records.export"], text=tr("Export…")), more]

    def _field(self, name: str, hint: str) -> QLineEdit:
        field = QLineEdit()
        field.setAccessibleName(name)
        field.setPlaceholderText(hint)
        field.returnPressed.connect(self.changed)
        return field

    def _set_start(self, start: Start) -> None:
        self.starts.setCurrentIndex(STARTS.index(start))
        if start is not Start.NEWEST:
            self.live.setChecked(False)

    def _switch_latest(self, is_on: bool) -> None:
        """Follow new writes while the latest values are listed. These are always read from the end of the log."""
        if is_on:
            self._set_start(Start.NEWEST)
            self.position.clear()
        self.starts.setDisabled(is_on)
        self.position.setDisabled(is_on)
        self.live.setChecked(is_on)

    def _recognise_position(self, text: str) -> None:
        """Decide whether a number typed as the start position is an offset or a time. It counts as a time only if it looks like a Unix
        timestamp and exceeds the end offset of every partition.
        """
        offset, topic = _offset(text), self._context.cluster.topics.get(self.topic)
        end = max((partition.high_watermark for partition in topic.partitions.values()), default=0) if topic else 0
        self._set_start(Start.NEWEST if not text.strip() else Start.TIME if offset is None or offset > max(end, 10**9) else Start.OFFSET)
        self._typing.start()

    def _choose_partition(self, index: int) -> None:
        # The user is editing the query, so keep the other fields as they are.
        self.partition = index - 1 if index else None
        self._context.selection.select(Link.of_partition(self.topic, index - 1) if index else Link.topic(self.topic))


def _offset(text: str) -> int | None:
    digits = re.sub(r"[\s,_]", "", text).replace("−", "-")
    return int(digits) if re.fullmatch(r"-?\d{1,19}", digits) else None
