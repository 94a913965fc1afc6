"""The log view, which draws each log as a row of records and updates in real time. The user can zoom and scroll with the mouse or the
keyboard.
"""

from collections.abc import Callable, Mapping
from fractions import Fraction
from functools import partial
from time import perf_counter
from typing import Final

from PySide6.QtCore import QEasingCurve, QEvent, QPointF, QRectF, QSize, Qt, QVariantAnimation, Signal
from PySide6.QtGui import QHelpEvent, QKeyEvent, QMouseEvent, QPainter, QPaintEvent, QResizeEvent, QShowEvent, QWheelEvent
from PySide6.QtWidgets import QScrollBar, QSizePolicy

from kafkalab.analysis.log_cells import Cells
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.log_view.geometry import Axis
from kafkalab.ui.model.log_view.lanes import KIND_WORDS, Scene, Spot, cell_words, segment_words
from kafkalab.ui.model.log_view.viewport import Fit, Viewport
from kafkalab.ui.theme.formats import format_offset
from kafkalab.ui.theme.painter import show_tip
from kafkalab.ui.theme.tokens import RADIUS_FIELD, STROKE_RING
from kafkalab.ui.widgets.basic import announce
from kafkalab.ui.widgets.figures.painting import measure_text
from kafkalab.ui.widgets.log_picture.drawing import CELL_HEIGHT, Drawing, OffsetsLabel, Placed, heights, placed
from kafkalab.ui.widgets.log_strip.strip import cell_width_min
from kafkalab.ui.widgets.painted_view import PaintedView
from kafkalab.ui.widgets.painting import pen, ring, rounded
from kafkalab.ui.widgets.regions import HitRegion, Shape

CELL_WIDTH: Final = 58
"""The default width of a record's cell, which is enough for a short key beside the offset. Long offsets make it wider."""
NAMES_WIDTH: Final = 176
LOG_END_LABEL_WIDTH: Final = 64
"""The room that a row's name needs besides its log end offset."""
RIGHT_MARGIN: Final = 16
DRAG_FROM: Final = 4
ZOOM_STEP: Final = Fraction(2)
WHEEL_DOUBLES_AT: Final = 180
"""The amount of mouse wheel rotation that doubles the zoom, in Qt's units (120 per notch)."""
GLIDE_MS: Final = 160
AROUND: Final = 16
"""The number of extra records to load on each side of the visible range, so that scrolling a short distance does not require another
read.
"""
_PARTS: Final = (Part.TOPICS, Part.PARTITIONS, Part.GROUPS, Part.RATES, Part.FAULTS, Part.LEDGER)
"""A change to any of these parts of the model always refreshes the log view. Replica offset changes are handled separately, because they
matter only for the displayed partitions.
"""
_Key = Qt.Key


class LogPicture(PaintedView):
    """The log view widget. It displays the logs that ``make_scene`` describes. The parent widget supplies the record keys and shows the
    details of the selected record.
    """

    redrawn = Signal()
    record_chosen = Signal(object)  # emits the record's location, as a Spot
    record_opened = Signal(object)  # emits the record's location, as a Spot

    def __init__(self, model: ClusterModel, make_scene: Callable[[], Scene]) -> None:
        super().__init__(model)
        self._make_scene = make_scene
        self.scene = Scene()
        self.viewport = Viewport()
        self.lanes: list[Placed] = []
        """The rows of the log view that are currently visible."""
        self.chosen: Spot | None = None
        self.cells: Mapping[tuple[TopicPartition, int], Cells] = {}
        """The loaded records, keyed by (partition, broker id)."""
        self._cell_width_min = 1.0
        self._drawn: object = None
        self._labels: list[OffsetsLabel] = []
        self._row = 0  # index of the row with keyboard focus
        self._grip: tuple[float, int] | None = None  # where the drag started, and how many offsets it has scrolled so far
        self._is_dragging = False
        self._clicked: Spot | None = None
        self._glide = QVariantAnimation(self, duration=GLIDE_MS, easingCurve=QEasingCurve(QEasingCurve.Type.OutCubic))
        self._glide.valueChanged.connect(self.invalidate)
        self.scroll_bar = QScrollBar(Qt.Orientation.Vertical, self)
        self.scroll_bar.hide()
        self.scroll_bar.valueChanged.connect(self._place)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Maximum)
        self.setAccessibleName(tr("Log view"))

    # --- following the model -------------------------------------------------------------------

    def apply_change(self, change: ChangeSet) -> None:
        """Redraw if the model change could affect the displayed logs."""
        if self.isVisible() and (change.touches(*_PARTS) or not change.partitions.isdisjoint(self.scene.logs)):
            if change.is_jump:
                self._reset_view()
            else:
                self.refresh()

    def _reset_view(self) -> None:
        """Reset the view state, so that the display does not depend on what was shown before."""
        self.viewport.reset_follow_zoom()
        self.refresh()
        self._glide.stop()

    def refresh(self) -> None:
        """Show the current state."""
        before, self.scene = self.scene, self._make_scene()
        if self.scene.subject != before.subject:
            self.viewport, self.chosen, self._row = Viewport(), None, 0
        if (len(before.lanes), heights(before)) != (len(self.scene.lanes), heights(self.scene)):
            self.updateGeometry()
        newest = max((log.stop - 1 for log in self.scene.logs.values()), default=0)
        self._cell_width_min = cell_width_min(newest, CELL_HEIGHT, measure_text)
        cells_max = int(self._axis_width() // self._cell_width_min)
        self.viewport.update(self.scene.logs, self.scene.tail, self._cells_across(), self.scene.tail_max, cells_max)
        _, lane_height, others = heights(self.scene)
        fitting = max(1, int(self.height() / self.zoom_level - others) // lane_height)
        self.scroll_bar.setPageStep(fitting)
        self.scroll_bar.setMaximum(max(0, len(self.scene.lanes) - fitting))
        self.scroll_bar.setVisible(self.scroll_bar.maximum() > 0)
        if self.scene.subject != before.subject:
            self.scroll_bar.setValue(0)
        self._place()

    def visible_offsets(self) -> list[tuple[TopicPartition, int, range]]:
        """Return the offsets of the records that are drawn individually, for each replica."""
        return [
            (row.lane.partition, row.lane.node_id, range(max(row.lane.log.start, row.axis.first - AROUND), row.axis.end + AROUND))
            for row in self.lanes
            if row.axis.has_cells and row.lane.log.stop > row.axis.first
        ]

    def set_cells(self, cells: Mapping[tuple[TopicPartition, int], Cells]) -> None:
        """Store the records that have been loaded, so that their keys can be shown in the cells."""
        self.cells = cells
        self._place()

    def wanted_magnification(self) -> float:
        return self.zoom_level

    def set_zoom_level(self, level: float) -> None:
        super().set_zoom_level(level)
        self.updateGeometry()
        if self.isVisible():
            self.refresh()

    def _names_width(self) -> float:
        return min(max(NAMES_WIDTH, self._cell_width_min + LOG_END_LABEL_WIDTH), self.width() / self.zoom_level / 4)

    def _axis_width(self) -> float:
        return max(1.0, self.width() / self.zoom_level - self._names_width() - RIGHT_MARGIN)

    def _cells_across(self) -> int:
        return max(1, int(self._axis_width() // max(CELL_WIDTH, self._cell_width_min + 4)))

    def _place(self) -> None:
        """Lay out the visible log rows, and redraw them if they changed."""
        above, lane_height, _ = heights(self.scene)
        first, lanes = self.scroll_bar.value(), []
        for number, make in enumerate(self.scene.lanes[first : first + self.scroll_bar.pageStep()]):
            lane = make()
            axis = Axis(
                self.viewport.first(lane.partition), self.viewport.span, self._names_width(), self._axis_width(), self._cell_width_min
            )
            lanes.append(placed(first + number, lane, axis, above + number * lane_height, self.cells.get((lane.partition, lane.node_id))))
        before, self.lanes = self.lanes, lanes
        self._start_animation(before)
        # Redraw only if something changed. Rate sampling triggers an update several times a second, even when the cluster is idle.
        if (drawn := (lanes, self.scene.marks, self.scene.pins, self.scene.epochs, self.chosen, self._row)) != self._drawn:
            self._drawn = drawn
            self.invalidate()
        self.redrawn.emit()

    def _start_animation(self, before: list[Placed]) -> None:
        """Scroll smoothly when new records are appended, so that the movement is easy to follow."""
        if not (before and self.lanes and self.scene.is_one_partition):
            return
        old, new = before[0], self.lanes[0]
        moved = new.axis.first - old.axis.first
        if (old.lane.partition, old.axis.span) != (new.lane.partition, new.axis.span) or not 0 <= moved < new.axis.span / 2:
            self._glide.stop()
        elif moved and new.axis.has_cells and self.viewport.follows and not (self.reduce_motion or self.is_resting or self._is_dragging):
            distance = moved * new.axis.step + self._remaining_glide()
            self._glide.stop()
            self._glide.setStartValue(distance)
            self._glide.setEndValue(0.0)
            self._glide.start()

    def _remaining_glide(self) -> float:
        """How far the cells still have to slide left to reach their final positions, in pixels."""
        return float(self._glide.currentValue()) if self._glide.state() is QVariantAnimation.State.Running else 0.0

    def facts(self) -> tuple[list[str], list[list[str]]]:
        """Return a table with a text description of each row in the log view."""
        return [tr("Name"), tr("State"), tr("Offsets")], [[lane.title, lane.detail, words] for lane, words in self.scene.facts()]

    # --- moving --------------------------------------------------------------------------------

    @property
    def current(self) -> Placed | None:
        """The log row that has keyboard focus, or else the first visible row."""
        return next((placement for placement in self.lanes if placement.row == self._row), self.lanes[0] if self.lanes else None)

    def selection_changed(self) -> None:
        """Scroll the selected partition's row into view."""
        partition = None if self.selection is None or self.scene.is_one_partition else self.selection.topic_partition
        if partition is not None and (row := self.scene.row_of(partition)) >= 0:
            self._make_current(row)

    def _make_current(self, row: int) -> None:
        self._row = row
        self.scroll_bar.setValue(min(max(self.scroll_bar.value(), row + 1 - self.scroll_bar.pageStep()), row))
        self._place()

    def zoom(self, factor: Fraction) -> None:
        """Zoom so that ``factor`` times as many offsets are visible. If the selected record is visible, zoom around it."""
        lane, at = self.current, None
        if lane is not None and self.chosen is not None and lane.axis.first <= self.chosen.offset < lane.axis.end:
            at = Fraction(2 * (self.chosen.offset - lane.axis.first) + 1, 2 * lane.axis.span)
        self.viewport.zoom(factor, at)
        self._place()

    def move_by(self, offsets: int) -> None:
        """Scroll toward the end of the log, or toward the start if ``offsets`` is negative."""
        self.viewport.move(offsets)
        self._place()

    def follow(self, fit: Fit | None) -> None:
        """Keep the log end in view. ``fit`` selects whether to show only the newest records or the whole log. Pass None to stop following
        the log end.
        """
        if fit is None:
            self.viewport.hold()
        else:
            self.viewport.follow(fit)
        self._place()

    def show_offsets(self, partition: TopicPartition, offsets: range) -> None:
        """Zoom to an offset range. If the range is small, each record is drawn separately."""
        self.viewport.show(partition, offsets, self._cells_across())
        self._place()

    def choose(self, spot: Spot | None) -> None:
        """Select a record. The view stops scrolling automatically to the log end, so that the record stays visible."""
        self.chosen = spot
        if spot is not None:
            self.viewport.reveal(spot.partition, spot.offset)
            self.record_chosen.emit(spot)
        self._place()

    # --- painting ------------------------------------------------------------------------------

    def sizeHint(self) -> QSize:
        _, lane_height, others = heights(self.scene)
        return QSize(720, others + lane_height * max(1, len(self.scene.lanes))) * self.zoom_level

    def minimumSizeHint(self) -> QSize:
        _, lane_height, others = heights(self.scene)
        return QSize(320, others + lane_height) * self.zoom_level

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._reset_view()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        width = self.scroll_bar.sizeHint().width()
        self.scroll_bar.setGeometry(self.width() - width, 0, width, self.height())
        if self.lanes:
            self.viewport.stretch(Fraction(self._axis_width() / self.lanes[0].axis.width))
        self.refresh()
        if self.chosen is not None and self.chosen.partition in self.scene.logs:
            self.viewport.reveal(self.chosen.partition, self.chosen.offset)
            self._place()

    def paintEvent(self, event: QPaintEvent) -> None:
        begun = perf_counter()
        super().paintEvent(event)
        self.painted.emit((perf_counter() - begun) * 1000)

    def draw_picture(self, painter: QPainter, ratio: float) -> None:
        """Draw the visible rows."""
        lanes = self.lanes
        if distance := self._remaining_glide():
            lanes = [lane._replace(axis=lane.axis.shifted(distance)) for lane in lanes]
        drawing = Drawing(painter, self.theme, self.scene, self.canvas, self._names_width())
        drawing.draw(lanes)
        self._labels = drawing.labels
        for placement in self.lanes:
            area = QRectF(8, placement.top - 4, placement.axis.left - 16, CELL_HEIGHT + 18)
            self.regions.add(HitRegion(area, placement.lane.link, Shape.TEXT, placement.lane.title, partial(str, placement.lane.tip)))
        self.setAccessibleDescription(
            "; ".join(f"{visible_lane.lane.title}, {visible_lane.lane.detail}, {visible_lane.lane.figures}" for visible_lane in self.lanes)
        )

    def draw_overlay(self, painter: QPainter) -> None:
        """Outline the selected items. If a newer record with the same key supersedes the selected record, also draw a line between the
        two.
        """
        for placement in self.lanes:
            is_focused = self.hasFocus() and placement is self.current and self.chosen is None
            if (is_focused or placement.lane.link == self.selection) and (region := self.regions.of(placement.lane.link)) is not None:
                outline = (
                    pen(self.theme.accent, STROKE_RING) if placement.lane.link == self.selection else pen(self.theme.muted, 1.0, (2, 2))
                )
                rounded(painter, region.rect, RADIUS_FIELD, None, outline)
            if self.chosen is not None and self.chosen[:2] == (placement.lane.partition, placement.lane.node_id):
                self._draw_selection(painter, placement, self.chosen.offset)

    def _draw_selection(self, painter: QPainter, placement: Placed, offset: int) -> None:
        if not placement.axis.first <= offset < placement.axis.end:
            return
        box = placement.box(offset, offset + 1)
        ring(painter, box.adjusted(1, 0, -1, 0), RADIUS_FIELD, self.theme)
        if (cell := placement.cells.get(offset)) is not None and cell.replaced_by >= 0:
            x, top, bottom = placement.box(cell.replaced_by, cell.replaced_by + 1).center().x(), box.bottom() + 3, box.bottom() + 12
            way = [QPointF(box.center().x(), top), QPointF(box.center().x(), bottom), QPointF(x, bottom)]
            head = [(0, top), (-4, top + 5), (0, top), (4, top + 5)] if cell.replaced_by < placement.axis.end else []
            painter.setPen(pen(self.theme.accent, 1.5))
            painter.drawPolyline([*way, *(QPointF(x + aside, y) for aside, y in head)])

    # --- mouse ---------------------------------------------------------------------------------

    def _record_at(self, point: QPointF) -> tuple[Placed, int] | None:
        for placement in self.lanes:
            if placement.top <= point.y() < placement.top + CELL_HEIGHT and placement.axis.left <= point.x() < placement.axis.right:
                offset = placement.axis.offset_at(point.x())
                return (placement, offset) if offset in placement.lane.log else None
        return None

    def _label_at(self, point: QPointF) -> OffsetsLabel | None:
        return next((label for label in self._labels if label.rect.contains(point)), None)

    def tip_at(self, point: QPointF) -> str:
        """The tooltip for the record or label at a point; empty if there is none."""
        if (found := self._record_at(point)) is not None:
            return _record_text(*found)
        return "" if (label := self._label_at(point)) is None else label.tip

    def event(self, event: QEvent) -> bool:
        if event.type() == QEvent.Type.ToolTip and isinstance(event, QHelpEvent) and (tip := self.tip_at(self.to_canvas(event.pos()))):
            show_tip(event.globalPos(), tip, self)
            return True
        return super().event(event)

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Zoom around the mouse pointer, or pan if Shift is held. If the log rows do not all fit, the wheel scrolls vertically instead, and
        zooming requires Ctrl.
        """
        turned, sideways, keys = event.angleDelta().y(), event.angleDelta().x(), event.modifiers()
        if keys & Qt.KeyboardModifier.ShiftModifier or abs(sideways) > abs(turned):
            delta = sideways or turned
            self.move_by(max(1, self.viewport.span * abs(delta) // 1200) * (-1 if delta > 0 else 1))
        elif self.scroll_bar.maximum() and not keys & Qt.KeyboardModifier.ControlModifier:
            self.scroll_bar.event(event)
        elif turned:
            self.pinch(2 ** (turned / WHEEL_DOUBLES_AT), event.position())
        event.accept()

    def pinch(self, factor: float, around: QPointF) -> None:
        if self.lanes:
            self.viewport.zoom(1 / Fraction(factor), self.lanes[0].axis.share_at(self.to_canvas(around).x()))
            self._place()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Select a row if the mouse button is pressed over the row's name. Otherwise, treat the press as the start of a drag or a click."""
        super().mousePressEvent(event)
        self._clicked = None
        if event.button() is Qt.MouseButton.LeftButton and self.to_canvas(event.position()).x() >= self._names_width():
            self._grip, self._is_dragging = (self.to_canvas(event.position()).x(), 0), False
            if (found := self._record_at(self.to_canvas(event.position()))) is not None:
                placement, offset = found
                self._row, self._clicked = placement.row, Spot(placement.lane.partition, placement.lane.node_id, offset)
            event.accept()

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Pan the view while dragging."""
        point = self.to_canvas(event.position())
        if self._grip is None or not event.buttons() & Qt.MouseButton.LeftButton:
            super().mouseMoveEvent(event)
            is_target = self.regions.at(point) or self._record_at(point) or self._label_at(point)
            self.setCursor(Qt.CursorShape.PointingHandCursor if is_target else Qt.CursorShape.ArrowCursor)
            return
        x, moved = self._grip
        self._is_dragging |= abs(point.x() - x) >= DRAG_FROM
        if self._is_dragging:
            wanted = round(Fraction(x - point.x()) * self.viewport.span / Fraction(self._axis_width()))
            self._grip = x, wanted
            self.move_by(wanted - moved)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Handle a click. Clicking a record selects it, and clicking a label jumps to the offsets that it refers to."""
        is_click, self._grip, self._is_dragging = self._grip is not None and not self._is_dragging, None, False
        if is_click and self._clicked is not None:
            self.choose(self._clicked)
        elif is_click and (label := self._label_at(self.to_canvas(event.position()))) is not None:
            self.show_offsets(label.partition, label.offsets)

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Open the record that the first click selected. That record may no longer be under the pointer, because the first click can open
        the inspector and shift the view.
        """
        if self._clicked is None:
            super().mouseDoubleClickEvent(event)
        else:
            self._open(self._clicked)

    def _open(self, spot: Spot) -> None:
        """Show more detail. If the records are compressed, zoom in to individual records. If they are already drawn
        individually, open the record's bytes.
        """
        if self.lanes and self.lanes[0].axis.has_cells:
            self.record_opened.emit(spot)
        else:
            self.show_offsets(spot.partition, range(spot.offset, spot.offset + 1))

    # --- keyboard ------------------------------------------------------------------------------

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Arrow keys select a record, plus and minus zoom, and the other navigation keys scroll."""
        lane, span = self.current, self.viewport.span
        if lane is None or event.modifiers() & (Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.AltModifier):
            event.ignore()
            return
        match event.key():
            case _Key.Key_Plus | _Key.Key_Equal:
                self.zoom(1 / ZOOM_STEP)
            case _Key.Key_Minus:
                self.zoom(ZOOM_STEP)
            case _Key.Key_0:
                self.follow(Fit.WHOLE)
            case _Key.Key_End:
                self.follow(Fit.TAIL)
            case _Key.Key_Home:
                self.move_by(-max(log.stop for log in self.scene.logs.values()))
            case _Key.Key_PageUp | _Key.Key_PageDown:
                self.move_by(span if event.key() == _Key.Key_PageDown else -span)
            case _Key.Key_Left | _Key.Key_Right:
                step = 1 if lane.axis.has_cells else max(1, span // 50)
                self._step(lane, step if event.key() == _Key.Key_Right else -step)
            case _Key.Key_Up | _Key.Key_Down:
                self._change_lane(lane, 1 if event.key() == _Key.Key_Down else -1)
            case _Key.Key_Return | _Key.Key_Enter if self.chosen is not None:
                self._open(self.chosen)
            case _Key.Key_Space | _Key.Key_Return | _Key.Key_Enter:
                self.selected.emit(lane.lane.link)
            case _:
                event.ignore()

    def focused_region(self) -> HitRegion | None:
        """Return the clickable area of the current row's label."""
        return None if (placement := self.current) is None else self.regions.of(placement.lane.link)

    def _step(self, placement: Placed, offsets: int) -> None:
        """Move the selection by ``offsets``. Without a selection, select the last visible record."""
        self._choose_near(placement, placement.axis.end - 1 if self.chosen is None else self.chosen.offset + offsets)

    def _change_lane(self, before: Placed, rows: int) -> None:
        self._make_current(min(max(before.row + rows, 0), len(self.scene.lanes) - 1))
        placement = self.current
        assert placement is not None
        if self.chosen is not None and placement.lane.log:
            self._choose_near(placement, self.chosen.offset - before.axis.first + placement.axis.first)
        else:
            announce(self, "; ".join([placement.lane.title, placement.lane.detail, *placement.lane.facts()]))

    def _choose_near(self, placement: Placed, offset: int) -> None:
        if log := placement.lane.log:
            self._row, offset = placement.row, min(max(offset, log.start), log.stop - 1)
            self.choose(Spot(placement.lane.partition, placement.lane.node_id, offset))
            announce(self, _record_text(placement, offset))


def _record_text(placement: Placed, offset: int) -> str:
    kind, cell, segment = placement.kind_at(offset), placement.cells.get(offset), placement.lane.segment_at(offset)
    lines = [f"{placement.lane.title} · " + tr("offset {offset}").format(offset=format_offset(offset))]
    lines += [] if cell is None else [cell_words(cell)]
    lines += [] if kind is None else [span.note if (span := placement.lane.labelled_at(offset)) else tr(KIND_WORDS[kind])]
    if cell is not None and cell.batch_offset >= 0:
        lines.append(tr("in the batch that starts at offset {offset}").format(offset=format_offset(cell.batch_offset)))
    if cell is not None and cell.replaced_by >= 0:
        lines.append(tr("the next record with this key is at offset {offset}").format(offset=format_offset(cell.replaced_by)))
    return "\n".join(lines if segment is None else [*lines, segment_words(segment)])
