"""The failover view, which shows leadership over time. The quorum and each partition have a row. Within a row, a colored band marks each
leader's term. In ZooKeeper mode, rows for the ensemble and the controller replace the quorum row.

A partition counts as leaderless from the moment its leader's node goes down. If there is not enough room for all partitions, only those
that lost their leader get their own rows. The rest are grouped by leader.
"""

from functools import partial
from typing import Final

from PySide6.QtCore import QPointF, QRectF, QSizeF, Qt
from PySide6.QtGui import (
    QPainter,
    QPixmap,
)
from PySide6.QtWidgets import QWidget

from kafkalab.engine.common.ids import TopicPartition
from kafkalab.ui.features.failover.controller_steps import controller_steps
from kafkalab.ui.features.failover.failover_rows import Rest, Section, affected_first, sections
from kafkalab.ui.features.failover.leadership_bands import LeadershipBands
from kafkalab.ui.features.failover.step_boxes import STEPS_HEIGHT, draw_steps
from kafkalab.ui.features.failover.time_view import LABELS_WIDTH, RIGHT_MARGIN, TimeView
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.failover import Band, Mark, RoleHistory, Wait
from kafkalab.ui.model.core.links import Link, LinkKind
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.model.why import Moment
from kafkalab.ui.theme import tokens
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.formats import format_clock, format_clock_second, format_count, format_seconds, format_span
from kafkalab.ui.theme.painter import Painter, is_vector
from kafkalab.ui.theme.tokens import broker_colour
from kafkalab.ui.widgets.painting import CENTRE, LEFT, RIGHT, colour, draw_name, draw_text, line_rect, pen, text_width
from kafkalab.ui.widgets.regions import HitRegion, Shape

LABELS_MARGIN: Final = 34.0
LABELS_SHARE: Final = 0.3
"""The maximum fraction of the width used for row labels."""
NATURAL_WIDTH: Final = 900.0
TOP: Final = 54.0
AXIS_HEIGHT: Final = 34.0
STEPS_FROM: Final = 300
"""The steps of a controller failover are shown only if the view is at least this tall."""
ARRANGED_EVERY_MS: Final = 1_000.0
"""How long the row layout is cached. Recomputing the layout for every frame would take longer than painting the frame."""
ROOMY: Final = (30.0, 50.0)  # the height of a timeline bar, and the distance between rows
DENSE: Final = (18.0, 22.0)
SMALL_BELOW: Final = 36.0
"""Use a small font if the row spacing is less than this."""
INCIDENT_POSITION: Final = 0.25
"""Where :meth:`FailoverView.show_latest_incident` places the start of an incident, as a fraction of the time axis width."""
TICKS_S: Final = (0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300)
TICK_WIDTH_MIN: Final = 96.0
LABEL_WIDTH_MIN: Final = 40.0
BAND_LABEL_WIDTH: Final = 160.0


class FailoverView(TimeView):
    """Paints the leadership rows, event markers and time navigation links."""

    def __init__(self, model: ClusterModel, parent: QWidget | None = None) -> None:
        super().__init__(model, parent)
        self.setAccessibleName(tr("Failover"))
        self.setMinimumSize(420, 140)
        self.show_internal = False
        self._first_row = 0
        self._partitions: list[TopicPartition] = []
        self._role_rows: list[RoleHistory] = []  # rows that show which node held a role over time; drawn above the partition rows
        self._rows: list[TopicPartition] = []  # partitions with their own row
        self._summary_rows: list[Rest] = []  # the partitions without their own row, grouped by leader
        self._arranged_for: object = None
        self._shows_all = False
        self._reveals: TopicPartition | None = None  # the partition to scroll into view on the next redraw
        self._dense = False
        self._pitch = ROOMY[1]
        # The visible leader terms that began with an election.
        self._elected: list[tuple[QRectF, Moment]] = []
        self._labels: tuple[object, QPixmap] | None = None

    # --- for the window ------------------------------------------------------------------------

    def show_latest_incident(self) -> None:
        """Scroll to the start of the latest incident, and keep it from scrolling out of view."""
        moments = self._incident_times()
        if not moments:
            self.follow()
            return
        # An incident consists of several events: for example, a broker is killed, the broker is fenced, and a new leader is elected. Start
        # at the first of these events.
        begun = next(at_ms for at_ms in moments if at_ms >= moments[-1] - self.span_ms / 2)
        self.stop_at(begun + self.span_ms * (1 - INCIDENT_POSITION))

    def _incident_times(self) -> list[float]:
        """Return the times at which failures and leaderless periods started, in ascending order."""
        history = self.model.failover
        moments = [mark.at_ms for mark in history.marks if mark.tone in (Tone.ERROR, Tone.WARN)]
        rows = [*(office.bands for office in history.offices()), *(history.bands.get(tp, []) for tp in self._partitions)]
        return sorted([*moments, *(band.start_ms for row in rows for band in row if band.is_gap)])

    def set_show_internal(self, show: bool) -> None:
        """Show or hide partitions of internal topics."""
        self.show_internal = show
        self.invalidate()

    def apply_change(self, change: ChangeSet) -> None:
        """Redraw if leadership or topics changed."""
        if change.is_jump:
            self.follow()
        if change.touches(Part.FAILOVER, Part.TOPICS):
            self._arranged_for = None
            self.setAccessibleDescription(self._summary_text())
            self.invalidate()

    def selection_changed(self) -> None:
        """Highlight the selected partition, and scroll to it."""
        self._reveals = self.selection.topic_partition if self.selection is not None else None
        self.invalidate()

    def _summary_text(self) -> str:
        words, _ = self._gap_words()
        return f"{words[:1].upper()}{words[1:]}."

    # --- the picture ---------------------------------------------------------------------------

    def natural_height(self) -> float:
        """The height in which all rows fit comfortably."""
        return TOP + AXIS_HEIGHT + max(self._row_count() * SMALL_BELOW, STEPS_FROM * self.model.has_ensemble)

    def least_height(self) -> float:
        """The height that leaves a row for one affected partition besides the summary rows."""
        rows = min(self._row_count(), len(self.model.failover.offices()) + len(self.model.brokers) + 1)
        return max(TOP + AXIS_HEIGHT + rows * DENSE[1], STEPS_FROM * self.model.has_ensemble, self.minimumHeight())

    def _row_count(self) -> int:
        return len(self.model.failover.offices()) + sum(
            len(topic.partitions) for topic in self.model.topics.values() if self.show_internal or not topic.internal
        )

    def wanted_magnification(self) -> float:
        return self.magnification_for(
            QSizeF(NATURAL_WIDTH, self.natural_height()), QSizeF(self.minimumWidth(), min(self.least_height(), self.height()))
        )

    def _room(self) -> float:
        return self._axis_y() - TOP

    def _has_steps(self) -> bool:
        return self.canvas.height() >= STEPS_FROM and {Link.ensemble(), Link.controller()} <= {office.link for office in self._role_rows}

    def _axis_y(self) -> float:
        return self.canvas.height() - AXIS_HEIGHT - STEPS_HEIGHT * self._has_steps()

    def _sizes(self) -> tuple[float, float]:
        share = (self._pitch - DENSE[1]) / (ROOMY[1] - DENSE[1])
        return round(DENSE[0] + (ROOMY[0] - DENSE[0]) * share), self._pitch

    def rows_shown(self) -> int:
        """The number of rows that fit."""
        return max(int(self._room() // self._sizes()[1]), 1)

    def _collect_rows(self) -> None:
        chosen = self.selection.topic_partition if self.selection is not None else None
        right = self.right_ms
        self._role_rows = self.model.failover.offices(right - self.span_ms)
        key = (right // ARRANGED_EVERY_MS, self.span_ms, self._room(), self.show_internal, self._shows_all, chosen)
        if key != self._arranged_for:
            self._arranged_for = key
            self._partitions = [
                partition.topic_partition
                for topic in self.model.sorted_topics
                if self.show_internal or not topic.internal
                for partition in topic.sorted_partitions
            ]
            self._rows, self._summary_rows = self._partitions, []
            if not self._shows_all and len(self._role_rows) + len(self._partitions) > self._room() // DENSE[1]:
                self._rows, self._summary_rows = affected_first(self.model.failover, self._partitions, right - self.span_ms, right, chosen)
        # Divide the height evenly among the rows, but do not exceed the maximum row spacing (ROOMY).
        lines = max(len(self._role_rows) + len(self._rows) + len(self._summary_rows), 1)
        self._pitch = min(max(self._room() // lines, DENSE[1]), ROOMY[1])
        self._dense = self._pitch < SMALL_BELOW
        if self._reveals is not None and self._reveals in self._rows:
            at, shown = self._rows.index(self._reveals) + len(self._role_rows), self.rows_shown() - len(self._summary_rows)
            self._first_row = at - 1 if at <= self._first_row else max(self._first_row, at - shown + 1)
        self._reveals = None
        self._first_row = min(self._first_row, self._first_row_max())
        longest = max((str(tp) for tp in self._rows), key=len, default="")
        wanted = text_width(longest, ui_font(semibold=True)) + LABELS_MARGIN
        self.labels_width = round(min(max(wanted, LABELS_WIDTH), max(self.canvas.width() * LABELS_SHARE, LABELS_WIDTH)))

    def scroll_rows(self, rows: int) -> None:
        """Scroll by the given number of rows, stopping at either end of the list."""
        self._first_row = min(max(self._first_row + rows, 0), self._first_row_max())
        self.invalidate()

    def _first_row_max(self) -> int:
        return max(len(self._role_rows) + len(self._rows) + len(self._summary_rows) - self.rows_shown(), 0)

    def _longest_gap(self) -> tuple[float, TopicPartition | None]:
        right = self.right_ms
        return self.model.failover.longest_gap(right - self.span_ms, right, self._partitions)

    def draw_picture(self, painter: QPainter, ratio: float) -> None:
        """Draw the whole view. A partial redraw is not possible, because all of the content scrolls as time passes."""
        theme = self.theme
        painter.fillRect(self.canvas, colour(theme.panel))
        self.regions.clear()
        self._elected.clear()
        self._collect_rows()
        self._draw_header(painter)
        if not self._partitions and not self._role_rows:
            middle = QRectF(0, self.canvas.height() / 2 - 12, self.canvas.width(), 24)
            draw_text(
                painter,
                middle,
                tr(
                    "Once you create a topic, this view shows which broker led each partition over time, including any periods "
                    "without a leader."
                ),
                ui_font(),
                theme.muted,
                CENTRE,
            )
            return
        self._draw_grid(painter)
        self._draw_rows(painter, ratio)
        self._draw_marks(painter)
        if self._has_steps():
            area = QRectF(23, self.canvas.height() - STEPS_HEIGHT, self.canvas.width() - 23 - RIGHT_MARGIN, STEPS_HEIGHT)
            for region in draw_steps(painter, area, *controller_steps(self.model, self.right_ms), theme):
                self.regions.add(region)

    def _draw_header(self, painter: QPainter) -> None:
        theme = self.theme
        span = format_span(self.span_ms)
        title = (
            tr("Partition leadership, last {span}").format(span=span)
            if self.follows
            else tr("Partition leadership in the {span} before {time}").format(span=span, time=format_clock_second(self.right_ms))
        )
        words, tone = self._gap_words()
        font = ui_font()
        width = text_width(words, font) + 2
        right = self.canvas.width() - RIGHT_MARGIN + 2
        draw_text(painter, line_rect(right - width, 20, width), words, font, theme.tone(tone), RIGHT)
        title_font = ui_font(semibold=True)
        draw_text(painter, line_rect(23, 20, right - width - 40), title, title_font, theme.text)
        self._draw_links(painter, 23 + text_width(title, title_font) + 20, right - width - 16)

    def _draw_links(self, painter: QPainter, left: float, right: float) -> None:
        """Draw the navigation links, such as *Latest incident*, omitting any that do not fit."""
        font = ui_font(tokens.FONT_SECONDARY_PX)
        links = [(tr("Latest incident"), "latest")] if self._incident_times() else []
        if self._summary_rows:
            links.append((tr("All partitions"), "all"))
        elif self._shows_all:
            links.append((tr("Show affected first"), "affected"))
        links += [] if self.follows else [(tr("Now"), "now")]
        links += [(tr("Earlier"), "earlier"), (tr("Zoom out"), "wider"), (tr("Zoom in"), "closer")]
        for words, action in links:
            width = text_width(words, font) + 1
            if left + width > right:
                return
            rect = line_rect(left, 20, width, 18)
            draw_text(painter, rect, words, font, self.theme.accent, elide=False)
            self.regions.add(HitRegion(rect, Link.failover(), Shape.TEXT, words, action=NoticeAction(words, action, Link.failover())))
            left += width + 14

    def _act(self, action: NoticeAction) -> None:
        match action.action:
            case "latest":
                self.show_latest_incident()
            case "earlier":
                self._move_in_time(self.span_ms / 2)
            case "now":
                self.follow()
            case "wider":
                self.set_span(self.span_ms * 2)
            case "closer":
                self.set_span(self.span_ms / 2)
            case "all" | "affected":
                self._shows_all = action.action == "all"
                self._first_row = 0
                self.invalidate()
            case _:
                super()._act(action)

    def _gap_words(self) -> tuple[str, Tone]:
        """Describe the worst outage in the visible time range."""
        gap, where = self._longest_gap()
        if where is not None:
            return tr("longest time without a leader: {span}").format(span=format_seconds(gap)), Tone.ERROR
        right = self.right_ms
        gap = self.model.failover.longest_quorum_gap(right - self.span_ms, right)
        if gap > 0:
            return tr("no active controller for {span}").format(span=format_seconds(gap)), Tone.ERROR
        wait = self.model.failover.longest_wait(right - self.span_ms, right, self._partitions)
        if wait > 0:
            return tr("longest replication stall: {span}").format(span=format_seconds(wait)), Tone.WARN
        return tr("no leaderless periods"), Tone.MUTED

    def _draw_grid(self, painter: QPainter) -> None:
        theme = self.theme
        left_ms, right_ms = self.right_ms - self.span_ms, self.right_ms
        per_ms = self.bands_width() / self.span_ms
        step_ms = next((step * 1000 for step in TICKS_S if step * 1000 * per_ms >= TICK_WIDTH_MIN), TICKS_S[-1] * 1000)
        bottom = self._axis_y()
        at_ms = (left_ms // step_ms + 1) * step_ms
        lines: list[QPointF] = []
        font = ui_font(tokens.FONT_SECONDARY_PX)
        while at_ms <= right_ms:
            x = round(self.x_of(at_ms)) + 0.5
            lines += [QPointF(x, TOP - 14), QPointF(x, bottom)]
            if x < self.canvas.width() - 30:
                text = format_clock_second(at_ms) if step_ms >= 1000 else format_clock(at_ms)[:-2]
                draw_text(painter, line_rect(x - 40, bottom + 15, 80), text, font, theme.muted, CENTRE, elide=False)
            at_ms += step_ms
        painter.setPen(pen(theme.line))
        painter.drawLines(lines)

    def _draw_rows(self, painter: QPainter, ratio: float) -> None:
        height, pitch = self._sizes()
        left = self.labels_width
        sheet = LeadershipBands(self.theme, self.x_of, (left, left + self.bands_width()), height, dense=self._dense)
        y = TOP + (pitch - height) / 2 - 10.0 * (pitch - DENSE[1]) / (ROOMY[1] - DENSE[1])
        labels: list[tuple[float, str, bool]] = []
        room = self.rows_shown() - len(self._summary_rows)
        for office in self._role_rows[self._first_row :]:
            room -= 1
            self._add_row_region(QRectF(0, y, self.canvas.width(), height), office.link, office.name)
            labels.append((y, office.name, False))
            self._lay_out_leader_row(sheet, office, y)
            y += pitch
        first = max(self._first_row - len(self._role_rows), 0)
        shown = self._rows[first : first + max(room, 0)]
        if len(shown) < len(self._rows):
            where = line_rect(23, self._axis_y() + 15, self.labels_width - 31)
            words = tr("{first} – {last} of {total}").format(
                first=format_count(first + 1), last=format_count(first + len(shown)), total=format_count(len(self._rows))
            )
            draw_text(painter, where, words, ui_font(tokens.FONT_SECONDARY_PX), self.theme.muted)
            self.regions.add(
                HitRegion(where, Link.failover(), Shape.TEXT, words, partial(str, tr("Scroll, or press Page Down, for more.")))
            )
        for tp in shown:
            chosen = self._is_chosen(tp)
            if chosen:
                self._highlight_row(painter, y, height)
            self._add_row_region(QRectF(0, y, self.canvas.width(), height), Link.of_partition(tp.topic, tp.partition), str(tp))
            labels.append((y, str(tp), chosen))
            self._lay_out_partition(sheet, tp, y)
            y += pitch
        for rest in self._summary_rows:
            name = (
                tr("{count} others").format(count=format_count(len(rest.partitions)))
                if self._rows
                else trn("{n} partition", "{n} partitions", len(rest.partitions))
            )
            labels.append((y, name, False))
            self._lay_out_summary_row(sheet, rest, y, height)
            y += pitch
        if is_vector(painter):
            self._draw_labels(painter, tuple(labels), height)
        else:
            painter.drawPixmap(QPointF(0, 0), self._labels_pixmap(tuple(labels), height, ratio))
        sheet.paint(painter)
        self._draw_why_links(painter)

    def _draw_why_links(self, painter: QPainter) -> None:
        """Draw a *Why?* link at the end of each leadership period that started with an election. The link is omitted if it does not fit
        next to the label.
        """
        words, font = tr("Why?"), ui_font(tokens.FONT_SECONDARY_PX)
        width = text_width(words, font) + 12
        for band_rect, question in self._elected:
            if band_rect.width() >= width + BAND_LABEL_WIDTH:
                rect = QRectF(band_rect.right() - width, band_rect.top(), width, band_rect.height())
                draw_text(painter, rect, words, font, self.theme.text, CENTRE, elide=False)
                self.regions.add(
                    HitRegion(rect, question.link, Shape.TEXT, words, action=NoticeAction(words, "why", question.link, question))
                )

    def _highlight_row(self, painter: QPainter, y: float, height: float) -> None:
        edge = 8.0 if not self._dense else 2.0
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(colour(self.theme.selection, 150 if self.theme.is_dark else 255))
        painter.drawRoundedRect(QRectF(13, y - edge, self.canvas.width() - 24, height + 2 * edge), 4, 4)

    def _labels_pixmap(self, labels: tuple[tuple[float, str, bool], ...], height: float, ratio: float) -> QPixmap:
        """Return the row labels as a pixmap. The pixmap is cached, because the labels do not scroll with the time axis."""
        width = self.labels_width
        key = (labels, height, width, ratio, self.theme.name, self.canvas.height())
        if self._labels is None or self._labels[0] != key:
            pixmap = QPixmap(int(width * ratio), int(self.canvas.height() * ratio))
            pixmap.setDevicePixelRatio(ratio)
            pixmap.fill(Qt.GlobalColor.transparent)
            with Painter(pixmap) as painter:
                self._draw_labels(painter, labels, height)
            self._labels = (key, pixmap)
        return self._labels[1]

    def _draw_labels(self, painter: QPainter, labels: tuple[tuple[float, str, bool], ...], height: float) -> None:
        size = tokens.FONT_UI_PX if not self._dense else tokens.FONT_SECONDARY_PX
        for y, name, chosen in labels:
            draw_name(painter, QRectF(23, y, self.labels_width - 31, height), name, ui_font(size, semibold=chosen), self.theme.text)

    def _is_chosen(self, tp: TopicPartition) -> bool:
        link = self.selection
        return link is not None and link.kind in (LinkKind.PARTITION, LinkKind.REPLICA) and link.topic_partition == tp

    def _lay_out_leader_row(self, sheet: LeadershipBands, office: RoleHistory, y: float) -> None:
        now = self.model.now_ms
        for band in office.bands:
            rect = sheet.place(band.start_ms, band.until(now), y)
            if rect is None:
                continue
            if band.is_gap:
                sheet.add_gap(rect, band.length_ms(now))
            else:
                name = office.holder_name(band.leader)
                texts = (tr("{id} · epoch {epoch}").format(id=name, epoch=band.epoch) if band.epoch else name, name, str(band.leader))
                sheet.add_led(rect, self.theme.off, texts)
                if band is not office.bands[0]:
                    self._elected.append((rect, Moment(office.link, band.start_ms)))
            self._add_band_region(rect, band, office.link, office.what, office.holder_name(band.leader))

    def _lay_out_partition(self, sheet: LeadershipBands, tp: TopicPartition, y: float) -> None:
        now = self.model.now_ms
        waits = self.model.failover.waits.get(tp, ())
        for band in self.model.failover.bands.get(tp, ()):
            rect = sheet.place(band.start_ms, band.until(now), y)
            if rect is None:
                continue
            self._add_band_region(rect, band, Link.of_partition(*tp), str(tp), tr("broker {id}").format(id=band.leader))
            if band.is_gap:
                sheet.add_gap(rect, band.length_ms(now))
                continue
            for part in sections(band.start_ms, band.until(now), waits, now):
                rect = self._lay_out_section(sheet, band.leader, part, y)
                if (
                    rect is not None
                    and part.wait is None
                    and part.start_ms == band.start_ms
                    and band is not self.model.failover.bands[tp][0]
                ):
                    self._elected.append((rect, Moment(Link.of_partition(*tp), band.start_ms)))
                if rect is not None and part.wait is not None:
                    tip = partial(wait_tip, part.wait, str(tp), now)
                    self.regions.add(
                        HitRegion(rect, Link.of_partition(*tp), Shape.TEXT, tr("{tp}: replication stalled").format(tp=tp), tip)
                    )

    def _lay_out_summary_row(self, sheet: LeadershipBands, rest: Rest, y: float, height: float) -> None:
        """Lay out a summary row that represents many partitions. Clicking the row expands it."""
        now = self.model.now_ms
        start_ms = min(self.model.failover.bands[tp][0].start_ms for tp in rest.partitions)
        affected = rest.waiting if rest.waiting < len(rest.partitions) else 0
        for part in sections(start_ms, now, rest.waits, now):
            self._lay_out_section(sheet, rest.leader, part, y, affected)
        name = trn(
            "{n} partition with no leader change (broker {id})",
            "{n} partitions with no leader change (broker {id})",
            len(rest.partitions),
            id=rest.leader,
        )
        lines = [
            name,
            *(trn("replication stalled on {n} partition", "replication stalled on {n} partitions", rest.waiting) for _ in rest.waits[:1]),
            tr("Click to show each partition in its own row."),
        ]
        action = NoticeAction(tr("All partitions"), "all", Link.failover())
        self.regions.add(
            HitRegion(
                QRectF(0, y, self.canvas.width(), height), Link.failover(), Shape.TEXT, name, partial(str, "\n".join(lines)), action=action
            )
        )

    def _lay_out_section(self, sheet: LeadershipBands, leader: int, part: Section, y: float, affected: int = 0) -> QRectF | None:
        """Add one section to the bar that represents a leader's term. A new section starts whenever acks=all writes become blocked or
        unblocked.
        """
        rect = sheet.place(part.start_ms, part.end_ms, y)
        if rect is not None:
            place = next((at for at, node in enumerate(self.model.brokers) if node.node_id == leader), 0)
            if part.wait is None:
                sheet.add_led(rect, broker_colour(place), (tr("broker {id}").format(id=leader), str(leader)))
            else:
                # Writes can remain blocked across a leader change. The label shows the total blocked time, to match the tooltip and the
                # heading.
                length_ms = part.wait.until(self.model.now_ms) - part.wait.start_ms
                sheet.add_held(rect, length_ms, affected)
        return rect

    def _add_row_region(self, rect: QRectF, link: Link, name: str) -> None:
        self.regions.add(HitRegion(rect, link, Shape.TEXT, name))

    def _add_band_region(self, rect: QRectF, band: Band, link: Link, what: str, name: str) -> None:
        leader = name[:1].upper() + name[1:]
        state = (
            tr("{what}: no leader").format(what=what)
            if band.is_gap
            else tr("{what}: {leader} is the leader").format(what=what, leader=leader)
        )

        def tip() -> str:
            now = self.model.now_ms
            text = (
                tr("No leader for {what} from {start} until {end}") if band.is_gap else tr("{leader} led {what} from {start} until {end}")
            )
            headline = text.format(leader=leader, what=what, start=format_clock(band.start_ms), end=_end(band))
            return f"{headline}\n{format_seconds(band.length_ms(now))} · " + tr("epoch {epoch}").format(epoch=band.epoch)

        self.regions.add(HitRegion(rect, link, Shape.TEXT, state, tip))

    # --- marks ---------------------------------------------------------------------------------

    def _draw_marks(self, painter: QPainter) -> None:
        left_ms, right_ms = self.right_ms - self.span_ms, self.right_ms
        marks = [mark for mark in self.model.failover.marks if left_ms <= mark.at_ms <= right_ms]
        # Place failure labels first, so that they take priority when space is limited.
        marks.sort(key=lambda mark: mark.tone is not Tone.ERROR)
        taken: list[QRectF] = []
        for mark in marks:
            self._draw_mark(painter, mark, taken)

    def _draw_mark(self, painter: QPainter, mark: Mark, taken: list[QRectF]) -> None:
        theme = self.theme
        x = round(self.x_of(mark.at_ms)) + 0.5
        tone = theme.tone(mark.tone if mark.tone in (Tone.ERROR, Tone.WARN) else Tone.MUTED)
        solid = mark.tone is Tone.ERROR
        painter.setPen(pen(tone, dashes=() if solid else (3.0, 3.0)))
        painter.drawLine(QPointF(x, TOP - 15), QPointF(x, self._axis_y()))
        font = ui_font(tokens.FONT_SECONDARY_PX)
        tip = partial(_mark_tip, mark)
        self.regions.add(HitRegion(QRectF(x - 3, TOP - 24, 6, self._axis_y() + AXIS_HEIGHT - TOP), mark.link, Shape.TEXT, mark.label, tip))
        width = text_width(mark.label, font) + 4
        room_before = x - 6 - max((rect.right() + 8 for rect in taken if rect.left() < x), default=4.0)
        room_after = min((rect.left() - 8 for rect in taken if rect.right() > x), default=self.canvas.width() - 4.0) - x - 6
        before = (line_rect(x - 6 - min(width, room_before), TOP - 12, min(width, room_before), 14), RIGHT)
        after = (line_rect(x + 6, TOP - 12, min(width, room_after), 14), LEFT)
        sides = [(room_before, before), (room_after, after)] if solid else [(room_after, after), (room_before, before)]
        # Try the preferred side, then the other side. If the label fits on neither, use the wider side and shorten the label.
        room, (rect, align) = next((side for side in sides if side[0] >= width), max(sides, key=lambda side: side[0]))
        if room >= LABEL_WIDTH_MIN:
            taken.append(rect)
            draw_text(painter, rect, mark.label, font, tone, align)
            self.regions.add(HitRegion(rect, mark.link, Shape.TEXT, mark.label, tip))

    # --- facts ---------------------------------------------------------------------------------

    def facts(self) -> tuple[list[str], list[list[str]]]:
        """Return the view's data as a table. There is one row for each leadership period, and one for each period in which acks=all writes
        were blocked.
        """
        now = self.model.now_ms
        rows: list[list[str]] = []
        everything = [(office.name, office.bands) for office in self.model.failover.offices()]
        everything += [(str(tp), bands) for tp, bands in sorted(self.model.failover.bands.items())]
        for name, bands in everything:
            for band in bands:
                rows.append(
                    [
                        name,
                        tr("none") if band.is_gap else str(band.leader),
                        str(band.epoch),
                        format_clock(band.start_ms),
                        _end(band),
                        format_seconds(band.length_ms(now)),
                    ]
                )
        for tp, waits in sorted(self.model.failover.waits.items()):
            for wait in waits:
                until = _end(wait)
                length = format_seconds(wait.until(now) - wait.start_ms)
                rows.append(
                    [str(tp), tr("replication is waiting for {ids}").format(ids=_ids(wait)), "", format_clock(wait.start_ms), until, length]
                )
        return [tr("row"), tr("leader"), tr("epoch"), tr("from", "time"), tr("to", "time"), tr("duration")], rows


def _mark_tip(mark: Mark) -> str:
    return f"{mark.label}\n{format_clock(mark.at_ms)}"


def _ids(wait: Wait) -> str:
    return ", ".join(map(str, wait.silent)) or tr("followers")


def _end(span: Band | Wait) -> str:
    return tr("now") if span.end_ms < 0 else format_clock(span.end_ms)


def wait_tip(wait: Wait, name: str, now_ms: float) -> str:
    """Build a tooltip that explains why the high watermark did not advance, and for how long."""
    headline = tr("Replication stalled on {name} from {time} until {end}").format(
        name=name, time=format_clock(wait.start_ms), end=_end(wait)
    )
    why = tr("in the ISR but not fetching: broker {ids}").format(ids=_ids(wait)) if wait.silent else tr("the followers could not keep up")
    effect = tr("A stall delays consumers and acks=all writes. Writes with acks=1 are still acknowledged.")
    return f"{headline}\n{format_seconds(wait.until(now_ms) - wait.start_ms)} · {why}\n{effect}"
