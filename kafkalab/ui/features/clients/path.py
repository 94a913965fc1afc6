"""A diagram of the topics that an application reads and writes, with the application between them."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Final, NamedTuple

from PySide6.QtCore import QEvent, QPointF, QRectF, Qt, Signal
from PySide6.QtGui import QHelpEvent, QMouseEvent, QPainter, QPainterPath, QPaintEvent, QPolygonF
from PySide6.QtWidgets import QWidget

from kafkalab.engine.telemetry.frameworks import is_streams_topic
from kafkalab.ui.features.clients.commands import command_words
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.applications import Application, ShownStatus
from kafkalab.ui.model.core.entities import Group
from kafkalab.ui.model.core.lag import offset_lag_of
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.listings.lags import application_lag
from kafkalab.ui.model.state.clients import acks_words
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.formats import format_count, format_rate, join_names
from kafkalab.ui.theme.painter import Painter, show_tip
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import DOCK_PADDING, FONT_PROSE_PX, FONT_SECONDARY_PX, RADIUS_CARD
from kafkalab.ui.widgets.painting import RIGHT, colour, draw_name_among, draw_text, line_rect, pen, rounded, text_width

ROWS_MAX: Final = 3
TOP: Final = 28
ROW_GAP: Final = 6
TEXT_WIDTH_MIN: Final = 44
ARROW: Final = 7.0


class BoxSize(NamedTuple):
    """The size of a topic's box."""

    height: int
    width_share: float  # of the diagram's width
    width_max: int


TWO_LINES: Final = BoxSize(44, 0.24, 280)
ONE_LINE: Final = BoxSize(22, 0.27, 420)


class Stop(NamedTuple):
    """A box in the diagram. For a topic, ``edge`` is the text on the line that connects it to the application.

    The application's ``edge`` appears only in its tooltip.
    """

    name: str
    detail: str = ""
    edge: str = ""
    tone: Tone = Tone.ACCENT


class Route(NamedTuple):
    """Everything that the diagram draws."""

    middle: Stop
    reads: Sequence[Stop] = ()
    writes: Sequence[Stop] = ()


def _joined(*parts: str) -> str:
    return " · ".join(filter(None, parts))


def rate_words(rate: float) -> str:
    """Format a record rate, with one decimal if it is low. Returns an empty string for zero."""
    return "" if not rate else f"{rate:.1f}/s" if rate < 10 else format_rate(rate)


def _peers(text: str, applications: Iterable[Application]) -> str:
    """Name the applications at the other end of a topic. Those that have exited are named only if none is running."""
    found = list(applications)
    labels = sorted(peer.label for peer in [peer for peer in found if peer.is_running] or found)
    return text.format(names=join_names(labels, 2)) if labels else ""


def application_route(cluster: ClusterModel, application: Application, status: ShownStatus) -> Route:
    """Describe an application's topics, the most important first."""
    others = [other for other in cluster.applications.values() if other is not application]
    tone = status.sign.tone if status.sign.is_problem else Tone.ACCENT
    lags = {topic: application_lag(cluster, application, topic) for topic in application.reads}
    reads = []
    problem_lags = {topic: lag.records if lag and status.sign.is_problem else 0 for topic, lag in lags.items()}
    for topic in _read_order(problem_lags):
        writers, lag = [other for other in others if topic in other.writes], lags[topic]
        rate = sum(writer.writes[topic].rate for writer in (*writers, application) if topic in writer.writes)
        detail = _joined(_peers(tr("from {names}"), writers), rate_words(rate))
        reads.append(Stop(topic, detail, lag.words if lag and lag.records else "", tone if lag and lag.records else Tone.ACCENT))
    summary, writes = application.summary, []
    counts = {} if summary is None else {entry.topic: entry for entry in summary.writes}
    producers = [] if summary is None else [producer for instance in summary.instances for producer in instance.producers]
    written = {topic: counts[topic].records if topic in counts else 0 for topic in application.writes}
    for topic in _write_order(written):
        entry, rate = counts.get(topic), application.writes[topic].rate
        acks = next((producer.acks for producer in reversed(producers) if topic in producer.topics), None)
        done = tr("{count} acknowledged").format(count=format_count(entry.acknowledged)) if entry and entry.acknowledged else ""
        detail = _joined(_peers(tr("to {names}"), (other for other in others if topic in other.reads)), done)
        writes.append(Stop(topic, detail, _joined(rate_words(rate), "" if acks is None else acks_words(acks))))
    rate = sum(traffic.rate for traffic in application.reads.values())
    detail = _joined(status.sign.text, tr("fetches {rate}").format(rate=rate_words(rate)) if rate else "")
    if (run := application.run) is not None and run.origin != "log":
        containers = sorted(filter(None, (each.container for each in application.tracked_runs)))
        return Route(Stop(application.label, join_names(containers) if containers else command_words(run), detail, tone), reads, writes)
    return Route(Stop(application.label, detail, tone=tone), reads, writes)


def group_route(group: Group) -> Route:
    """Describe the topics of a group whose application is unknown."""
    reads = []
    for topic in _read_order({tp.topic: 0 for tp in group.partitions}):
        places = [place for place in group.partitions.values() if place.topic == topic]
        lag = offset_lag_of(places)
        reads.append(Stop(topic, trn("{n} partition", "{n} partitions", len(places)), lag.words if lag and lag.records else ""))
    return Route(Stop(group.group_id, _joined(group.sign.text, trn("{n} member", "{n} members", len(group.members)))), reads)


def _read_order(lags: Mapping[str, int]) -> list[str]:
    """Put the user's topics before those of Kafka Streams. The lag counts only if some topics do not fit, so that few keep their places."""
    is_crowded = len(lags) > ROWS_MAX
    return sorted(lags, key=lambda topic: (-lags[topic] if is_crowded else 0, is_streams_topic(topic), topic))


def _write_order(records: Mapping[str, int]) -> list[str]:
    """Put the user's topics before those of Kafka Streams. If some topics do not fit, the busiest of each kind come first."""
    is_crowded = len(records) > ROWS_MAX
    return sorted(records, key=lambda topic: (is_streams_topic(topic), -records[topic] if is_crowded else 0, topic))


class PathPicture(QWidget):
    """Draws a :class:`Route`. Clicking a topic opens its page."""

    activated = Signal(object)  # emits a Link

    def __init__(self) -> None:
        super().__init__()
        self.route = Route(Stop(""))
        self._size = TWO_LINES
        self._is_compact = False
        self.setMouseTracking(True)
        self.setAccessibleName(tr("Topics read and written"))

    def show_route(self, route: Route) -> None:
        """Replace the diagram's contents."""
        if route != self.route:
            self.route = route
            self._fit_height()
            self.setAccessibleDescription("; ".join(_joined(*stop[:3]) for stop in (*route.reads, route.middle, *route.writes)))
            self.update()

    def set_compact(self, is_compact: bool) -> None:
        """Choose whether several topics on one side get a single line each."""
        if is_compact != self._is_compact:
            self._is_compact = is_compact
            self._fit_height()
            self.update()

    def _fit_height(self) -> None:
        rows = min(max(len(self.route.reads), len(self.route.writes), 1), ROWS_MAX)
        self._size = ONE_LINE if self._is_compact and rows > 1 else TWO_LINES
        self.setFixedHeight(TOP + rows * (self._size.height + ROW_GAP) + (ROW_GAP if self._size is TWO_LINES else 0))

    def _middle(self) -> QRectF:
        width = min(self.width() * TWO_LINES.width_share, TWO_LINES.width_max) * (0.8 if self._size is TWO_LINES else 0.6)
        margin = ROW_GAP * (2 if self._size is TWO_LINES else 1)
        has_reads, has_writes = bool(self.route.reads), bool(self.route.writes)
        if not (has_reads and has_writes):
            name_width = text_width(self.route.middle.name, ui_font(FONT_PROSE_PX, semibold=True)) + 24
            width = min(max(width, name_width), self.width() * 0.4)
        share = 0.5 if has_reads == has_writes else 0.75 if has_reads else 0.25
        return QRectF(self.width() * share - width / 2, (TOP + self.height() - margin - TWO_LINES.height) / 2, width, TWO_LINES.height)

    def _boxes(self) -> list[tuple[Stop, QRectF]]:
        boxes = []
        width = min(self.width() * self._size.width_share, self._size.width_max)
        step = self._size.height + ROW_GAP
        for stops, left in ((self.route.reads, DOCK_PADDING), (self.route.writes, self.width() - DOCK_PADDING - width)):
            top = self._middle().center().y() - (min(len(stops), ROWS_MAX) * step - ROW_GAP) / 2
            boxes += [(stop, QRectF(left, top + row * step, width, self._size.height)) for row, stop in enumerate(stops[:ROWS_MAX])]
        return boxes

    def _stop_at(self, point: QPointF) -> Stop | None:
        return next((stop for stop, box in self._boxes() if box.contains(point)), None)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        self.setCursor(Qt.CursorShape.PointingHandCursor if self._stop_at(event.position()) else Qt.CursorShape.ArrowCursor)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        if event.button() == Qt.MouseButton.LeftButton and (stop := self._stop_at(event.position())):
            self.activated.emit(Link.topic(stop.name))

    def event(self, event: QEvent) -> bool:
        if isinstance(event, QHelpEvent):
            point = QPointF(event.pos())
            if stop := self.route.middle if self._middle().contains(point) else self._stop_at(point):
                show_tip(event.globalPos(), "\n".join(filter(None, stop[:3])), self)
                return True
        return super().event(event)

    def paintEvent(self, event: QPaintEvent) -> None:
        theme, route, middle = applied_theme(), self.route, self._middle()
        font, head = ui_font(FONT_SECONDARY_PX, semibold=True), line_rect(DOCK_PADDING, 16, self.width() - 2 * DOCK_PADDING)
        with Painter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            draw_text(painter, head, _side_title(tr("Reads"), route.reads), font, theme.muted)
            draw_text(painter, head, _side_title(tr("Writes"), route.writes), font, theme.muted, RIGHT)
            for stop, box in self._boxes():
                self._draw_edge(painter, stop, box, middle)
                rounded(painter, box, box.height() / 2, theme.selection, None)
                self._draw_words(painter, stop, box.adjusted(min(18, box.height() / 2), 0, -10, 0))
            outline = pen(theme.muted) if route.middle.tone is Tone.ACCENT else pen(theme.tone(route.middle.tone), 2.0)
            rounded(painter, middle, RADIUS_CARD, theme.panel, outline)
            self._draw_words(painter, route.middle, middle.adjusted(12, 0, -8, 0))

    def _draw_words(self, painter: QPainter, stop: Stop, box: QRectF) -> None:
        y = box.center().y()
        others = (stop.name,) if stop is self.route.middle else tuple(other.name for other in (*self.route.reads, *self.route.writes))
        if box.height() < TWO_LINES.height:
            font = ui_font(semibold=True)
            name = line_rect(box.left(), y, min(text_width(stop.name, font) + 2, box.width()))
            detail = line_rect(name.right() + 8, y, box.right() - name.right() - 8)
        else:
            font = ui_font(FONT_PROSE_PX, semibold=True)
            name = line_rect(box.left(), y - 8 if stop.detail else y, box.width())
            detail = line_rect(box.left(), y + 9, box.width())
        draw_name_among(painter, name, stop.name, others, font, applied_theme().text)
        if detail.width() >= TEXT_WIDTH_MIN:
            draw_text(painter, detail, stop.detail, ui_font(FONT_SECONDARY_PX), applied_theme().muted)

    def _draw_edge(self, painter: QPainter, stop: Stop, box: QRectF, middle: QRectF) -> None:
        """Draw a line that is straight beside the topic, where its text goes, and bends toward the application."""
        ink, y, is_read = applied_theme().tone(stop.tone), box.center().y(), box.left() < middle.left()
        side = 1 if is_read else -1
        outer, inner = (box.right(), middle.left()) if is_read else (box.left(), middle.right())
        bend = inner - side * min(48.0, abs(inner - outer) / 4)
        line = QPainterPath(QPointF(outer, y))
        line.lineTo(bend, y)
        half = (bend + inner) / 2
        line.cubicTo(half, y, half, middle.center().y(), inner - side * ARROW, middle.center().y())
        line.lineTo(inner, middle.center().y())
        painter.strokePath(line, pen(ink, 1.5))
        tip = QPointF(inner, middle.center().y()) if is_read else QPointF(outer, y)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(colour(ink))
        painter.drawPolygon(QPolygonF([tip, tip + QPointF(-ARROW, -4), tip + QPointF(-ARROW, 4)]))
        font = ui_font(FONT_SECONDARY_PX, semibold=True)
        room = abs(bend - outer) - 2 * ARROW
        width = min(text_width(stop.edge, font) + 22, room)
        if stop.edge and room > TEXT_WIDTH_MIN:
            pill = line_rect((outer + bend - width) / 2, y, width)
            rounded(painter, pill, 10, applied_theme().panel, pen(ink))
            draw_text(painter, pill.adjusted(10, 0, -8, 0), stop.edge, font, ink)


def _side_title(title: str, stops: Sequence[Stop]) -> str:
    omitted = tr("{shown} of {total} shown").format(shown=ROWS_MAX, total=format_count(len(stops))) if len(stops) > ROWS_MAX else ""
    return _joined(title, omitted) if stops else ""
