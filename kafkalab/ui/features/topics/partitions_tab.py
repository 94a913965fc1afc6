"""A topic's Partitions tab: a table of its partitions, above the log and the segments of the chosen partition."""

from typing import Final

from PySide6.QtCore import QEvent, QObject, QSignalBlocker
from PySide6.QtWidgets import QStackedLayout, QWidget

from kafkalab.ui.bridge.calls import call
from kafkalab.ui.features.topics.partition_table import PartitionTable
from kafkalab.ui.features.topics.segments import SegmentsPanel
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.changes import Part
from kafkalab.ui.model.core.entities import Partition
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.log_view.lanes import Scene
from kafkalab.ui.model.log_view.scenes import replica_scene, topic_scene
from kafkalab.ui.shell.context import TOPIC_KINDS, WindowContext
from kafkalab.ui.shell.log_view.panel import LogPanel
from kafkalab.ui.shell.parts.stage_view import StageView
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import Chooser, EmptyState
from kafkalab.ui.widgets.boxes import set_background, vbox

ALL: Final = -1
MARGIN_TOP: Final = 4
MARGIN_BOTTOM: Final = 4
SPACING: Final = 6
PAGE_HEIGHT_MIN: Final = 320
WHOLE_TABLE_ROWS: Final = range(4, 9)
"""A table of this size comes before the log's other replicas. A shorter one fits next to them, and a longer one would not fit anyway."""


class _Page(QWidget):
    """A page whose diagrams adapt to its height, so they must not make it grow and scroll."""

    def __init__(self) -> None:
        super().__init__()
        self.setMinimumHeight(PAGE_HEIGHT_MIN)

    def hasHeightForWidth(self) -> bool:
        return False


class PartitionsTab(StageView):
    """Shows the selected topic. The log of its first non-empty partition is displayed initially."""

    PARTS = (Part.TOPICS, Part.PARTITIONS, Part.REPLICAS, Part.NODES, Part.RATES)

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self.topic_name = ""
        """The name of the displayed topic, or an empty string if there is no topic."""
        self._number: int | None = None  # the displayed partition or ALL; None if nothing is selected and all partitions are empty
        self.table = PartitionTable(context)
        self.chooser = Chooser(tr("Partition"))
        self.chooser.setMinimumWidth(132)
        self.panel = LogPanel(context, self._scene, self.chooser)
        self.picture = self.exported_picture = self.panel.picture
        self.segments = SegmentsPanel(context, self._run_command)
        self._wants_segments: bool | None = None  # None shows the segment diagram whenever it fits
        self._page = _Page()
        self._below = QWidget()
        vbox(self.segments, on=self._below, margins=0)
        margins = (DOCK_PADDING, MARGIN_TOP, DOCK_PADDING, MARGIN_BOTTOM)
        column = vbox(self.table, (self.panel, 1), self._below, on=self._page, margins=margins, spacing=SPACING)
        # With a stretch factor, the empty space would take a pixel from the log view, which would then hide a whole replica.
        column.addStretch(0)
        set_background(self._page, "stage")
        sentence = tr("Partitions appear here with their leader, in-sync replicas and offsets.")
        self._empty = EmptyState(sentence, context.registry["topic.create"])
        self._stack = QStackedLayout(self)
        self._stack.addWidget(self._page)
        self._stack.addWidget(self._empty)
        self.chooser.activated.connect(lambda index: self.go_to(index - 1, None))
        self.picture.activated.connect(self._open)
        self.segments.picture.opened.connect(self._open_segment)
        self.segments.picture_button.toggled.connect(self._choose_segments)
        self.table.chosen.connect(self._show_partition)
        self.table.expand.toggled.connect(self._share_height)
        self._page.installEventFilter(self)
        context.selection.changed.connect(self._on_selection_changed)
        self._on_selection_changed(context.selection.latest(*TOPIC_KINDS))
        self.refresh()

    def refresh(self) -> None:
        """Show the current state of the topic."""
        super().refresh()
        self._sync_topic()
        topic, shown = self._context.cluster.topics.get(self.topic_name), self._partition()
        self._stack.setCurrentWidget(self._empty if topic is None else self._page)
        words = tr("Partition {number}")
        names = [tr("All partitions"), *(words.format(number=number) for number in range(len(topic.partitions) if topic else 0))]
        self.chooser.offer(names, names[0] if shown is None else words.format(number=shown.partition))
        self.picture.refresh()
        lane = self.picture.current
        self.segments.show_partition(None if lane is None else self._context.cluster.partition(*lane.lane.partition))
        self.table.show_topic(self.topic_name, shown)
        self._share_height()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        # A part of the page has changed its height, or a lesson has hidden it.
        if event.type() in (QEvent.Type.LayoutRequest, QEvent.Type.Resize):
            self._share_height()
        return False

    def _choose_segments(self, is_wanted: bool) -> None:
        self._wants_segments = is_wanted
        self._share_height()

    def _share_height(self) -> None:
        """Give the height to the log view first, then to the table, and then to the segment diagram. If the user asks for the whole table
        or for the diagram, the log view shrinks, or gives up its place. It also shrinks while the topic has no records to show, and for
        a table that then fits.
        """
        segments = self.segments
        width = self.width() - 2 * DOCK_PADDING
        room = self.height() - MARGIN_TOP - MARGIN_BOTTOM
        is_expanded = self.table.expand.isChecked() and not self.table.isHidden()
        # The Kafka protocol has no request that lists the segments of an attached cluster.
        self._below.setVisible(self._context.cluster.can("see_logs") and not is_expanded)
        if is_expanded:
            self.panel.hide()
            self.table.fit_height(room)
            return
        if segments.isVisibleTo(self._page):
            room -= SPACING + segments.height_without_picture(width)
        if not self.table.isHidden():
            reserved = segments.picture_height if self._wants_segments else 0
            needed = self.panel.minimumSizeHint().height() + reserved
            if self._first_with_records() is not None and self.table.grid.source.rowCount() not in WHOLE_TABLE_ROWS:
                needed = max(needed, self.panel.sizeHint().height())
            self.table.fit_height(room - SPACING - needed, reserved)
            room -= SPACING + self.table.height()
        room -= segments.picture_height
        is_wanted = room >= self.panel.sizeHint().height() if self._wants_segments is None else self._wants_segments
        is_shown = is_wanted and segments.has_segments
        with QSignalBlocker(segments.picture_button):
            segments.picture_button.setChecked(is_shown)
        segments.picture.setVisible(is_shown)
        self.panel.setVisible(not is_shown or not segments.isVisibleTo(self._page) or room >= self.panel.minimumSizeHint().height())

    def _open_segment(self, partition: int, offsets: range) -> None:
        self.go_to(partition, offsets)
        self.picture.setFocus()

    def go_to(self, partition: int, offsets: range | None) -> None:
        """Show the replicas of the given partition, or show all partitions if ``partition`` is ``ALL``. If ``offsets`` is given, zoom to
        that range.
        """
        self.table.expand.setChecked(False)
        if offsets is not None and self.panel.isHidden():
            self._wants_segments = None
        self._show_partition(partition)
        if offsets is not None and (shown := self._partition()) is not None:
            self.picture.show_offsets(shown.topic_partition, offsets)

    def _show_partition(self, partition: int) -> None:
        self._sync_topic()
        self._number = partition
        selection = self._context.selection
        if selection.link is not None and selection.link.topic_partition is not None:
            selection.select(Link.topic(self.topic_name) if partition == ALL else Link.of_partition(self.topic_name, partition))
        self.refresh()

    def _sync_topic(self) -> None:
        if (name := self._context.topic) != self.topic_name:
            self.topic_name, self._number = name, None
            self.table.expand.setChecked(False)
        if self._number is None:
            self._number = self._first_with_records()

    def _first_with_records(self) -> int | None:
        topic = self._context.cluster.topics.get(self.topic_name)
        partitions = [] if topic is None else topic.sorted_partitions
        return next((partition.partition for partition in partitions if partition.log_end_offset > partition.log_start_offset), None)

    def _partition(self) -> Partition | None:
        return self._context.cluster.partition(self.topic_name, self._number or 0)

    def _run_command(self, command: str) -> None:
        shown = self._partition()
        self._context.order(call(command, self.topic_name, None if shown is None else shown.partition))

    def _scene(self) -> Scene:
        cluster = self._context.cluster
        if (partition := self._partition()) is not None:
            return replica_scene(cluster, partition)
        return topic_scene(cluster, cluster.topics[self.topic_name]) if self.topic_name in cluster.topics else Scene()

    def _on_selection_changed(self, link: Link | None) -> None:
        if link is not None and link.kind in TOPIC_KINDS:
            self._sync_topic()
            if link.topic_partition is not None and self._number != ALL:
                self._number = link.partition
            self._refresh_when_seen()

    def _open(self, link: Link) -> None:
        if link.kind is LinkKind.GROUP:
            self._context.show_link(link)
        else:
            self.go_to(link.partition, None)
