"""The panel below the log view. It shows a replica's segments and retention settings, and explains why the log has not been cleaned yet."""

from collections.abc import Callable
from functools import partial
from math import inf
from typing import Final

from PySide6.QtWidgets import QFrame, QWidget

from kafkalab.ui.features.topics.cleaning_reasons import cleaning_words, oldest_segment_forecast
from kafkalab.ui.features.topics.segment_picture import SegmentPicture
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.core.entities import Partition, Replica
from kafkalab.ui.model.core.links import LinkKind
from kafkalab.ui.model.diagnoses.retention import policy_words
from kafkalab.ui.model.log_view.records import main_replica
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.log_view.cells import CellReader
from kafkalab.ui.theme.formats import format_bytes, format_offset, format_record_rate, with_nonbreaking_units
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.basic import ElidedLabel, label, segment_button
from kafkalab.ui.widgets.boxes import hbox, vbox

MARGIN: Final = 6


class SegmentsPanel(QFrame):
    """The segments panel. Its parent decides whether there is room for the diagram.

    :param order: a callback that runs the named command. The command applies to whatever the log view displays, which may differ from the
        current selection.
    """

    def __init__(self, context: WindowContext, order: Callable[[str], None]) -> None:
        super().__init__()
        self.setObjectName("segments.panel")
        self.setProperty("role", "card")
        self._context = context
        self.has_segments = False
        self.title, self.cleaning = ElidedLabel("", "muted"), label(wrap=True)
        self.picture = picture = SegmentPicture(context.cluster)
        context.adopt(picture)
        CellReader(context, picture, picture.redrawn, picture)
        self.picture_button = segment_button(tr("Segments"), tr("Shows the files of this log, and which records are on disk"))
        self.picture_button.setObjectName("segments")
        buttons = [
            ActionButton(context.registry[f"log.{name}"], text=text, run=partial(order, f"{name}_log"))
            for name, text in (("roll", tr("Roll now")), ("clean", tr("Clean now")))
        ]
        self._head = QWidget()
        hbox((vbox(self.cleaning, self.title, spacing=2), 1), *buttons, self.picture_button, on=self._head, margins=0, spacing=6)
        vbox(self._head, picture, on=self, margins=(DOCK_PADDING, MARGIN, DOCK_PADDING, MARGIN), spacing=MARGIN)

    @property
    def picture_height(self) -> int:
        """The height that the diagram adds to the panel."""
        return self.picture.height() + MARGIN

    def height_without_picture(self, width: int) -> int:
        """Return the height that the panel needs at the given width."""
        head = max(self._head.heightForWidth(width - 2 * DOCK_PADDING), self._head.minimumSizeHint().height())
        return head + 2 * MARGIN + 2 * self.frameWidth()

    def show_partition(self, partition: Partition | None) -> None:
        """Show the current state of the partition's selected replica, or of its leader."""
        cluster, link = self._context.cluster, self._context.selection.link
        replica = None if partition is None else main_replica(partition)
        if (
            partition is not None
            and link is not None
            and link.kind is LinkKind.REPLICA
            and link.topic_partition == partition.topic_partition
        ):
            replica = partition.replicas.get(link.node_id, replica)
        self.has_segments = replica is not None and bool(replica.segment_list)
        self.picture_button.setEnabled(self.has_segments)
        if partition is not None and replica is not None:
            self.title.set_text(segments_line(partition, replica, cluster.now_ms))
            self.cleaning.setText(with_nonbreaking_units(cleaning_words(cluster, replica)))
            self.picture.show_replica(partition.topic_partition, replica.node_id)
        else:
            self.title.set_text("")
            self.cleaning.setText("")


def segments_line(partition: Partition, replica: Replica, now_ms: float) -> str:
    """Summarize a partition in one line: its write rate, segment count and size, retention, and compaction progress."""
    parts = [
        str(partition.topic_partition),
        tr("broker {id}").format(id=replica.node_id),
        format_record_rate(partition.records.rate),
        trn("{n} segment", "{n} segments", replica.segments),
    ]
    if replica.segments > len(replica.segment_list) > 0:
        parts[-1] += ", " + tr("showing the newest {count}").format(count=len(replica.segment_list))
    parts.append(format_bytes(replica.size_bytes))
    kept = policy_words(replica.retention)
    # Add the deletion time only for a compacted log. For other logs, the panel already shows this time as part of the cleaning status.
    if (
        replica.first_dirty_offset >= 0
        and (oldest := oldest_segment_forecast(replica, now_ms, partition.appended.rate))
        and oldest.due_ms < inf
    ):
        kept += ", " + tr("the oldest will be deleted {when}").format(when=oldest.words)
    parts.append(kept)
    if replica.first_dirty_offset >= 0:
        parts.append(tr("compacted up to {offset}").format(offset=format_offset(replica.first_dirty_offset)))
    if replica.log_start_offset > 0:
        parts.append(tr("log start {offset}").format(offset=format_offset(replica.log_start_offset)))
    return " · ".join(parts)
