"""The topic view: the replicas of each partition as bars, and the segments of one partition."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QButtonGroup, QSplitter, QStackedLayout, QWidget

from kafkalab.ui.features.topics.replica_bars import ReplicaBars, Scale
from kafkalab.ui.features.topics.segments import SegmentsPanel
from kafkalab.ui.language import tr
from kafkalab.ui.model.changes import Part
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.entities import Partition, Topic
from kafkalab.ui.model.links import Link, LinkKind
from kafkalab.ui.shell.selection import Selection
from kafkalab.ui.shell.stage_view import StageView
from kafkalab.ui.theme.tokens import Theme
from kafkalab.ui.widgets.actions import ActionRegistry
from kafkalab.ui.widgets.basic import DOCK_PADDING, ElidedLabel, EmptyState, segment_button
from kafkalab.ui.widgets.boxes import STRETCH, hbox, scroll_area, set_background, vbox

BOTH_FROM: Final = 440
"""The height from which bars and segments are shown together."""


class TopicView(StageView):
    """Shows the selected topic, or the oldest one."""

    PARTS = (Part.TOPICS, Part.PARTITIONS, Part.REPLICAS, Part.RATES)

    def __init__(self, cluster: ClusterModel, selection: Selection, registry: ActionRegistry, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._cluster = cluster
        self._selection = selection
        self._name = self._selected_name = ""

        self._tail = segment_button(tr("Tail"), tr("Records behind the leader's log end"))
        self._whole = segment_button(tr("Whole log"), tr("Offsets from the beginning of the log"))
        self._only_segments = segment_button(tr("Segments"))
        self._only_segments.toggled.connect(self._arrange)
        self._tail.setChecked(True)
        scales = QButtonGroup(self)
        scales.addButton(self._tail)
        scales.addButton(self._whole)
        scales.addButton(self._only_segments)
        head = hbox(self._tail, self._whole, self._only_segments, STRETCH, margins=(DOCK_PADDING, 8, DOCK_PADDING, 4), spacing=8)

        self._bars = ReplicaBars()
        self._bars.selected.connect(selection.select)
        self._bars.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self._bars.customContextMenuRequested.connect(self._menu)
        self._tail.toggled.connect(lambda on: self._bars.set_scale(Scale.TAIL if on else Scale.WHOLE))
        scroll = scroll_area(self._bars, tr("Partitions"))
        scroll.setProperty("role", "stage")
        self._bars.setProperty("role", "stage")
        legend = ElidedLabel(
            tr("line across: high watermark · E: eligible to lead · L: last leader · + −: being added or removed")
            + " · "
            + tr("T: held back by a transaction"),
            "small",
        )
        legend.setContentsMargins(DOCK_PADDING, 4, DOCK_PADDING, 8)

        page = QWidget()
        column = vbox(head, on=page, margins=0, spacing=0)
        self._bars_pane = bars = QWidget()
        vbox((scroll, 1), legend, on=bars, margins=0, spacing=0)
        self._segments = SegmentsPanel()
        split = QSplitter(Qt.Orientation.Vertical)
        split.addWidget(bars)
        split.addWidget(self._segments)
        split.setStretchFactor(0, 1)
        split.setStretchFactor(1, 1)
        split.setSizes([300, 260])
        column.addWidget(split, 1)
        set_background(page, "stage")
        self._page = page
        self._empty = EmptyState(tr("Partitions appear here with their leader, in-sync replicas and offsets."), registry["topic.create"])
        self._stack = QStackedLayout(self)
        self._stack.addWidget(self._page)
        self._stack.addWidget(self._empty)
        selection.changed.connect(self.follow)
        self.refresh()

    @property
    def topic_name(self) -> str:
        """The topic on show, empty when there is none."""
        return self._name

    @property
    def bars(self) -> ReplicaBars:
        """The replicas as bars."""
        return self._bars

    @property
    def segments(self) -> SegmentsPanel:
        """The segments of the selected partition, or of the first."""
        return self._segments

    def resizeEvent(self, event: QResizeEvent) -> None:
        self._arrange()
        super().resizeEvent(event)

    def _arrange(self) -> None:
        # Kafka's protocol has no request that lists segments.
        has_segments, is_alone = self._cluster.attachment is None, self._only_segments.isChecked()
        self._only_segments.setVisible(has_segments)
        self._bars_pane.setVisible(not is_alone)
        self._segments.setVisible(has_segments and (is_alone or self.height() >= BOTH_FROM))

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self._bars.set_theme(theme)
        self._segments.set_theme(theme)

    def refresh(self) -> None:
        """Show the present state of the topic."""
        super().refresh()
        # The same rule as WindowContext.topic, on which the actions work.
        is_there = self._selected_name in self._cluster.topics
        self._name = self._selected_name if is_there else next((topic.name for topic in self._cluster.sorted_topics), "")
        topic = self._cluster.topics.get(self._name)
        self._stack.setCurrentWidget(self._empty if topic is None else self._page)
        self._bars.set_topic(topic)
        self._show_segments(topic)

    def _show_segments(self, topic: Topic | None) -> None:
        shown: Partition | None = None
        if topic is not None:
            link = self._selection.link
            if link is not None and link.topic_partition is not None and link.name == topic.name:
                shown = topic.partitions.get(link.topic_partition.partition)
            if shown is None:
                shown = next(iter(topic.sorted_partitions), None)
        self._segments.show_partition(shown, topic.colour if topic is not None else 0, self._cluster.now_ms)

    def follow(self, link: Link | None) -> None:
        """Show the topic of a link, if it has one."""
        self._bars.set_selected(link)
        if link is not None and link.kind in (LinkKind.TOPIC, LinkKind.PARTITION, LinkKind.REPLICA) and link.name != self._selected_name:
            self._name = self._selected_name = link.name
            self._refresh_when_seen()
        elif self.isVisible():
            self._show_segments(self._cluster.topics.get(self._name))

    def _menu(self, position: QPoint) -> None:
        partition = self._bars.partition_at(position.y())
        if partition is not None:
            self.context_requested.emit(partition.link, self._bars.mapToGlobal(position))
