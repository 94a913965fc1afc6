"""Draws both sides of a joined key on one time axis, with the gap between them and the join window."""

from typing import Final, NamedTuple

from PySide6.QtCore import QPointF, QRectF, QSizeF, Qt
from PySide6.QtGui import QPainter

from kafkalab.analysis.joins.results import ComparedKey, KeyComparison
from kafkalab.records.joins.timing import gap_words
from kafkalab.records.streams.wording import event_time
from kafkalab.ui.language import tr, tr_message
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.widgets.painting import colour, draw_name, draw_text, line_rect, pen, text_width
from kafkalab.ui.widgets.scrolled import ScrolledPicture

NAMES_WIDTH: Final = 150
MARGIN: Final = 10
HEIGHT: Final = 112
LEFT_Y: Final = 26
RIGHT_Y: Final = 70
LABEL_OFFSET: Final = 15
DOT_RADIUS: Final = 4.5
PADDING_SHARE: Final = 0.15


class Lane(NamedTuple):
    """One input of the join."""

    topic: str
    time_ms: int
    """The time of its record in the pair that is measured."""
    times_ms: tuple[int, ...]


class GapScene(NamedTuple):
    left: Lane
    right: Lane
    window_ms: int | None

    @staticmethod
    def of(comparison: KeyComparison | None, key: ComparedKey | None) -> GapScene | None:
        if comparison is None or key is None or key.timing is None or key.left is None or key.right is None:
            return None
        left = Lane(comparison.left.topic, key.left.timestamp_ms, key.timing.left_times_ms)
        right = Lane(comparison.right.topic, key.right.timestamp_ms, key.timing.right_times_ms)
        return GapScene(left, right, comparison.window_ms)

    @property
    def gap_ms(self) -> int:
        return abs(self.right.time_ms - self.left.time_ms)

    def share(self, time_ms: int) -> float:
        """Return a time's place on the axis, which runs from 0 to 1 and covers the pair and the window."""
        reach_ms = self.window_ms or 0
        first_ms = min(self.left.time_ms - reach_ms, self.right.time_ms)
        last_ms = max(self.left.time_ms + reach_ms, self.right.time_ms)
        padding_ms = max((last_ms - first_ms) * PADDING_SHARE, 1)
        return (time_ms - first_ms + padding_ms) / (last_ms - first_ms + 2 * padding_ms)


class GapPicture(ScrolledPicture):
    def __init__(self, model: ClusterModel) -> None:
        super().__init__(model, tr("The key's records on a time axis"))
        self.scene: GapScene | None = None
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)

    def show_scene(self, scene: GapScene | None) -> None:
        self.scene = scene
        self.content_changed()

    def measure(self) -> QSizeF:
        self.setFixedHeight(round(HEIGHT * self.scale))
        return QSizeF(0, 0)

    def draw_content(self, painter: QPainter, in_sight: QRectF) -> None:
        painter.fillRect(in_sight, colour(self.theme.panel))
        scene = self.scene
        if scene is None:
            text = tr("Select a key that has a partner, to see its records on a time axis.")
            draw_text(painter, in_sight.adjusted(MARGIN, 0, 0, 0), text, ui_font(), self.theme.muted)
            return
        self._draw_window(painter, scene)
        self._draw_gap(painter, scene)
        self._draw_lane(painter, scene, scene.left, LEFT_Y, LEFT_Y - LABEL_OFFSET)
        self._draw_lane(painter, scene, scene.right, RIGHT_Y, RIGHT_Y + LABEL_OFFSET)

    @property
    def _right(self) -> float:
        return self.width() / self.scale - MARGIN

    def _x(self, scene: GapScene, time_ms: int) -> float:
        return NAMES_WIDTH + scene.share(time_ms) * (self._right - NAMES_WIDTH)

    def _draw_window(self, painter: QPainter, scene: GapScene) -> None:
        text = tr("join window not known")
        if scene.window_ms is not None:
            text = tr("join window: ±{span}").format(span=tr_message(gap_words(scene.window_ms)))
            start = self._x(scene, scene.left.time_ms - scene.window_ms)
            end = self._x(scene, scene.left.time_ms + scene.window_ms)
            painter.fillRect(QRectF(start, LEFT_Y - 6, max(end - start, 1), RIGHT_Y - LEFT_Y + 12), colour(self.theme.selection))
        self._draw_label(painter, self._x(scene, scene.left.time_ms), HEIGHT - MARGIN, text, self.theme.muted)

    def _draw_gap(self, painter: QPainter, scene: GapScene) -> None:
        tone = self.theme.text
        if scene.window_ms is not None:
            tone = self.theme.ok if scene.gap_ms <= scene.window_ms else self.theme.warn
        start = self._x(scene, scene.left.time_ms)
        end = self._x(scene, scene.right.time_ms)
        y = (LEFT_Y + RIGHT_Y) / 2 + 8
        painter.setPen(pen(tone))
        painter.drawPolyline([QPointF(start, LEFT_Y), QPointF(start, y), QPointF(end, y), QPointF(end, RIGHT_Y)])
        text = tr("{span} apart").format(span=tr_message(gap_words(scene.gap_ms)))
        width = text_width(text, ui_font(tokens.FONT_SECONDARY_PX)) + 2 * MARGIN
        middle = (start + end) / 2 if abs(end - start) > width else max(start, end) + width / 2
        self._draw_label(painter, middle, y - 10, text, tone)

    def _draw_lane(self, painter: QPainter, scene: GapScene, lane: Lane, y: float, label_y: float) -> None:
        draw_name(painter, line_rect(MARGIN, y, NAMES_WIDTH - 2 * MARGIN), lane.topic, ui_font(semibold=True), self.theme.text)
        painter.setPen(pen(self.theme.line))
        painter.drawLine(QPointF(NAMES_WIDTH, y), QPointF(self._right, y))
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(colour(self.theme.muted))
        for time_ms in lane.times_ms:
            if 0 <= scene.share(time_ms) <= 1:
                painter.drawEllipse(QPointF(self._x(scene, time_ms), y), DOT_RADIUS - 1.5, DOT_RADIUS - 1.5)
        x = self._x(scene, lane.time_ms)
        painter.setBrush(colour(self.theme.accent))
        painter.drawEllipse(QPointF(x, y), DOT_RADIUS, DOT_RADIUS)
        self._draw_label(painter, x, label_y, event_time(lane.time_ms), self.theme.text)

    def _draw_label(self, painter: QPainter, middle: float, y: float, text: str, tone: str) -> None:
        font = ui_font(tokens.FONT_SECONDARY_PX)
        width = text_width(text, font) + 2
        draw_text(painter, line_rect(min(middle - width / 2, self._right - width), y, width), text, font, tone)
