"""The segment diagram, which shows a replica's files as boxes."""

from collections.abc import Mapping
from typing import Final

from PySide6.QtCore import QEvent, QPointF, QSize, Qt, Signal
from PySide6.QtGui import QHelpEvent, QKeyEvent, QMouseEvent, QPainter, QResizeEvent, QShowEvent, QWheelEvent

from kafkalab.analysis.log_cells import Cells
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.telemetry.levels import SegmentFacts
from kafkalab.ui.features.topics.segment_drawing import HEIGHT, SegmentDrawing, rect_of, stretch_of
from kafkalab.ui.features.topics.segment_layout import SegmentStack
from kafkalab.ui.features.topics.segment_scene import FileBox, SegmentScene, segment_scene
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet
from kafkalab.ui.model.core.entities import Partition, Replica
from kafkalab.ui.theme.painter import show_tip
from kafkalab.ui.theme.tokens import RADIUS_CARD, STROKE_RING
from kafkalab.ui.widgets.basic import announce
from kafkalab.ui.widgets.painted_view import PaintedView
from kafkalab.ui.widgets.painting import colour, pen, rounded

WHEEL_NOTCH: Final = 120
_Key = Qt.Key


class SegmentPicture(PaintedView):
    """Shows the newest segments, until the user moves to older ones."""

    redrawn = Signal()
    opened = Signal(int, object)  # emits the partition number and a segment's offsets, as a range
    chosen = None
    """Individual records are selected in the log view, never here."""

    def __init__(self, model: ClusterModel) -> None:
        super().__init__(model)
        self.scene: SegmentScene | None = None
        self._subject: tuple[TopicPartition, int] | None = None
        self._cells: Mapping[tuple[TopicPartition, int], Cells] = {}
        self._last_offset: int | None = None  # the base offset of the newest segment that has a box; None follows the active segment
        self._turned = 0  # wheel rotation that has not yet added up to a notch
        self.setFixedHeight(HEIGHT)
        self.setAccessibleName(tr("Segments"))

    def show_replica(self, partition: TopicPartition, node_id: int) -> None:
        """Show the current state of a replica."""
        if (partition, node_id) != self._subject:
            self._subject, self._last_offset = (partition, node_id), None
        self._refresh()

    def apply_change(self, change: ChangeSet) -> None:
        """Return to the newest segments after a jump in time. The panel passes on all other changes."""
        if change.is_jump:
            self._last_offset = None
            self._refresh()

    def visible_offsets(self) -> list[tuple[TopicPartition, int, range]]:
        """Return the offsets of the records that are drawn individually."""
        if self._subject is None or self.scene is None:
            return []
        stretches = [stretch_of(file, self.scene) for file in self.scene.files]
        opened = [stretch for stretch in stretches if stretch.is_open]
        return [(*self._subject, range(opened[0].first, opened[-1].end))] if opened else []

    def set_cells(self, cells: Mapping[tuple[TopicPartition, int], Cells]) -> None:
        """Store the records that have been loaded, so that their keys can be shown."""
        self._cells = cells
        self.invalidate()

    def _files(self) -> list[FileBox]:
        return [] if self.scene is None else self.scene.files

    def _replica(self) -> tuple[Partition, Replica] | None:
        if self._subject is None or (partition := self.model.partition(*self._subject[0])) is None:
            return None
        replica = partition.replicas.get(self._subject[1])
        return (partition, replica) if replica is not None and replica.segment_list else None

    def _last(self, replica: Replica) -> int:
        if self._last_offset is None:
            return len(replica.segment_list) - 1
        return max(0, sum(segment.base_offset <= self._last_offset for segment in replica.segment_list) - 1)

    def _refresh(self) -> None:
        if not self.isVisible():
            return
        found = self._replica()
        scene = None if found is None else segment_scene(self.model, *found, self._last(found[1]), self.width())
        if scene != self.scene:
            self.scene = scene
            self.invalidate()
        self.redrawn.emit()

    def move_by(self, segments: int) -> None:
        """Show newer segments, or older ones if ``segments`` is negative."""
        if (found := self._replica()) is not None:
            listed = found[1].segment_list
            last = max(0, self._last(found[1]) + segments)
            self._last_offset = listed[last].base_offset if last + 1 < len(listed) else None
            self._refresh()

    # --- painting ------------------------------------------------------------------------------

    def sizeHint(self) -> QSize:
        return QSize(720, HEIGHT)

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._refresh()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._refresh()

    def facts(self) -> tuple[list[str], list[list[str]]]:
        """Return a description of everything in the diagram."""
        texts = [file.details for file in self._files()]
        if self.scene is not None:
            texts += [stretch.words for stretch in self.scene.stretches]
            texts += () if self.scene.fetch is None else self.scene.fetch.lines
        return [tr("Segments")], [[text] for text in texts]

    def draw_picture(self, painter: QPainter, ratio: float) -> None:
        """Draw the diagram."""
        painter.fillRect(self.rect(), colour(self.theme.panel))
        if self.scene is not None and self._subject is not None:
            SegmentDrawing(painter, self.theme, self.scene, self._cells.get(self._subject), self.width()).draw()
        self.setAccessibleDescription("\n".join(text for (text,) in self.facts()[1]))

    def draw_overlay(self, painter: QPainter) -> None:
        """Outline the segment that has keyboard focus."""
        if self.hasFocus() and (file := self._focused()) is not None:
            rounded(painter, rect_of(file.box), RADIUS_CARD, None, pen(self.theme.text, STROKE_RING, (2, 2)))

    # --- input ---------------------------------------------------------------------------------

    def _segment_files(self) -> list[FileBox]:
        return [file for file in self._files() if isinstance(file.box.content, SegmentFacts)]

    def _focused(self) -> FileBox | None:
        return next(reversed(self._segment_files()), None)

    def _file_at(self, point: QPointF) -> FileBox | None:
        return next((file for file in self._files() if rect_of(file.box).contains(point)), None)

    def _open(self, file: FileBox | None) -> None:
        if file is not None and self._subject is not None and isinstance(segment := file.box.content, SegmentFacts):
            self.opened.emit(self._subject[0].partition, range(segment.base_offset, max(segment.end_offset, segment.base_offset + 1)))

    def event(self, event: QEvent) -> bool:
        if event.type() == QEvent.Type.ToolTip and isinstance(event, QHelpEvent):
            file = self._file_at(QPointF(event.pos()))
            below = [text for (text,) in self.facts()[1][len(self._files()) :]]
            show_tip(event.globalPos(), "\n".join(below) if file is None else file.details, self)
            return True
        return super().event(event)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Move into a stack of files when it is clicked."""
        file = self._file_at(event.position())
        if event.button() is Qt.MouseButton.LeftButton and file is not None and isinstance(stack := file.box.content, SegmentStack):
            self.move_by(len(self._segment_files()) * (-1 if stack.is_older else 1))

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Show a segment's records in the log view."""
        self._open(self._file_at(event.position()))
        self.mousePressEvent(event)

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Move by one segment per notch."""
        self._turned -= event.angleDelta().x() or event.angleDelta().y()
        notches = int(self._turned / WHEEL_NOTCH)
        self._turned -= notches * WHEEL_NOTCH
        self.move_by(notches)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """The navigation keys move between segments, and Return shows the current segment in the log view."""
        page, everything = len(self._segment_files()), 0 if (found := self._replica()) is None else len(found[1].segment_list)
        steps = {_Key.Key_Left: -1, _Key.Key_Right: 1, _Key.Key_PageUp: -page, _Key.Key_PageDown: page}
        steps |= {_Key.Key_Home: -everything, _Key.Key_End: everything}
        if event.modifiers() & (Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.AltModifier):
            event.ignore()
        elif (step := steps.get(_Key(event.key()))) is not None:
            self.move_by(step)
            if (file := self._focused()) is not None:
                announce(self, file.details)
        elif event.key() in (_Key.Key_Return, _Key.Key_Enter):
            self._open(self._focused())
        else:
            event.ignore()
