"""Shows how a record is stored in its segment file. The batch fields appear next to a hex dump, and highlighting is synchronized between
the two.
"""

from PySide6.QtCore import Qt

from kafkalab.analysis.requests.stored_batch import ByteRun, ShownBatch, stored_batch
from kafkalab.engine.capture.field_nodes import FieldNode, path_at
from kafkalab.engine.log.pieces import BatchPlace
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.bridge.replica_logs import replica_logs
from kafkalab.ui.language import tr
from kafkalab.ui.model.timeline.voice import WindowVoice
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.formats import format_count, format_offset
from kafkalab.ui.widgets.basic import ElidedLabel, label, set_role
from kafkalab.ui.widgets.cards import card, card_head, splitter
from kafkalab.ui.widgets.form import FormDialog, reason_of
from kafkalab.ui.widgets.hex_view import HexView
from kafkalab.ui.widgets.message_tree import MessageTree


def show_record_bytes(context: WindowContext, node_id: int, topic: str, partition: int, offset: int) -> RecordBytesDialog:
    """Open a non-modal dialog that shows a record's bytes as they are stored in one replica's log."""
    dialog = RecordBytesDialog(context, node_id, topic, partition, offset)
    dialog.present()
    return dialog


class RecordBytesDialog(FormDialog):
    """Shows the bytes of a record batch. The batch is read once from the live cluster."""

    def __init__(self, context: WindowContext, node_id: int, topic: str, partition: int, offset: int) -> None:
        title = tr("Offset {offset} in {partition} on {node}").format(
            offset=format_offset(offset), partition=f"{topic}-{partition}", node=context.cluster.node_name(node_id)
        )
        super().__init__(context.window, title, note=context.live_only_message(), width=640)
        self.batch: ShownBatch | None = None
        self._run: ByteRun | None = None
        self.where = label(tr("Reading…"), "muted", wrap=True, selectable=True)
        self.where.setMinimumWidth(1)
        self.tree, self.bytes = MessageTree(tr("Fields")), HexView()
        self.source = ElidedLabel("", "muted")
        self.bytes.setViewportMargins(8, 0, 0, 0)
        fields, dump = (
            card(card_head(tr("Fields"), ElidedLabel("", "muted")), self.tree),
            card(card_head(tr("Bytes"), self.source), self.bytes),
        )
        self._cards = splitter(Qt.Orientation.Horizontal, (fields, 50), (dump, 50))
        self.body.addWidget(self.where)
        self.body.addWidget(self._cards, 1)
        self.resize(1160, 700)
        self.tree.field_chosen.connect(self._highlight_bytes)
        self.bytes.position_chosen.connect(self._highlight_field)

        def read(_: Job) -> tuple[BatchPlace | None, ShownBatch]:
            piece = replica_logs(context.gateway).read_batch(node_id, topic, partition, offset)
            return piece.place, stored_batch(piece, offset, WindowVoice())

        context.jobs.start(read, owner=self, on_result=lambda found: self._show(*found), on_error=self._show_failure)

    def _show(self, place: BatchPlace | None, batch: ShownBatch) -> None:
        assert place is not None, "a batch has a place"
        self.batch = batch
        text = tr("The batch starts at byte {position} of {path}").format(
            position=f"{format_count(place.position)} ({place.position:#x})", path=place.path
        )
        self.where.setText(text if batch.chosen is not None else f"{text}\n{tr('The batch has no record at this offset.')}")
        self.tree.show_fields(batch.fields, opened=[*batch.fields[:2], *filter(None, [batch.chosen])])
        self.tree.choose([batch.chosen or batch.fields[1]])
        self.tree.scrollTo(self.tree.currentIndex(), MessageTree.ScrollHint.PositionAtCenter)
        self.tree.setFocus()

    def _show_failure(self, error: Exception) -> None:
        self.where.setText(reason_of(error))
        set_role(self.where, "error")
        self._cards.hide()
        self.adjustSize()

    def _highlight_bytes(self, node: FieldNode) -> None:
        assert self.batch is not None
        run = next(run for run in reversed(self.batch.runs) if run.start <= node.start)
        if run is not self._run:
            self._run = run
            self.bytes.set_data(run.data, origin=run.origin)
            self.source.set_text(run.title)
        self.bytes.light(range(node.start - run.start, node.end - run.start))

    def _highlight_field(self, position: int) -> None:
        if self.batch is not None and self._run is not None:
            self.tree.choose(path_at(self.batch.fields, self._run.start + position))
