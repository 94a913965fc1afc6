"""Where a group reads: a lane for each partition, with a cell for each record if there is room, and a bar otherwise."""

from __future__ import annotations

from dataclasses import replace
from itertools import pairwise
from typing import Final

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QFrame, QWidget

from kafkalab.ui.features.groups.chosen import ChosenGroup
from kafkalab.ui.language import tr
from kafkalab.ui.model.changes import Part
from kafkalab.ui.model.entities import GroupPartition, Partition
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.stage_view import StageView
from kafkalab.ui.theme.fonts import mono_font, ui_font
from kafkalab.ui.theme.formats import format_offset
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.tokens import DOCK_PADDING, RADIUS_FIELD, ink_on, topic_colour
from kafkalab.ui.widgets.boxes import scroll_area, vbox
from kafkalab.ui.widgets.painting import colour, draw_name, draw_text, line_rect, pen, rounded, text_width

LANE_HEIGHT: Final = 62
LANES_IN_SIGHT_MAX: Final = 4
CELL_WIDTH, CELL_HEIGHT = 44, 28
NAME_WIDTH: Final = 150
END_WIDTH: Final = 170
AROUND: Final = 28
"""The margins of the card, inside and outside."""
READ_ALPHA: Final = 70
_CENTRE: Final = Qt.AlignmentFlag.AlignCenter


class _Lanes(QWidget):
    """Draws the lanes that are in sight."""

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self.lanes: list[tuple[GroupPartition, Partition, str]] = []
        """Each with the member that reads it."""

    def paintEvent(self, event: QPaintEvent) -> None:
        with Painter(self) as painter:
            painter.fillRect(event.rect(), colour(self._context.theme.panel))
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            for row in range(event.rect().top() // LANE_HEIGHT, min(len(self.lanes), event.rect().bottom() // LANE_HEIGHT + 1)):
                self._draw(painter, row * LANE_HEIGHT + 26, *self.lanes[row])

    def _draw(self, painter: QPainter, top: float, place: GroupPartition, partition: Partition, member: str) -> None:
        theme, font, topic = self._context.theme, ui_font(), self._context.cluster.topics.get(place.topic)
        fill = topic_colour(-1 if topic is None else topic.colour, theme)
        draw_name(painter, line_rect(DOCK_PADDING, top + 5, NAME_WIDTH - 24), str(partition.topic_partition), font, theme.text)
        draw_name(painter, line_rect(DOCK_PADDING, top + 22, NAME_WIDTH - 24), member, font, theme.muted)
        # From the lag that the page shows elsewhere, not from a high watermark that is a moment newer.
        end = max(0, partition.high_watermark)
        end = min(end, place.committed + place.lag) if place.committed >= 0 else end
        start = min(max(0, partition.log_start_offset), end)
        read = min(max(place.committed, start), end)
        stable = min(max(partition.last_stable_offset, start), end) if partition.is_held_long else end
        step = min(CELL_WIDTH, max(1, self.width() - NAME_WIDTH - END_WIDTH) / max(1, end - start))
        has_cells = step == CELL_WIDTH

        def x_of(offset: int) -> float:
            return NAME_WIDTH + (offset - start) * step

        for first, after in pairwise(range(start, end + 1) if has_cells else sorted({start, read, stable, end})):
            cell = QRectF(x_of(first), top, max(1.0, (after - first) * step - 2 * has_cells), CELL_HEIGHT)
            is_held, is_read = first >= stable, first < read
            if is_held:
                rounded(painter, cell, RADIUS_FIELD, None, pen(theme.warn, 1.5, (4, 3)))
            else:
                painter.setPen(Qt.PenStyle.NoPen)
                painter.setBrush(colour(fill, READ_ALPHA if is_read else 255))
                painter.drawRoundedRect(cell, RADIUS_FIELD, RADIUS_FIELD)
            if has_cells:
                ink = theme.warn if is_held else theme.text if is_read else ink_on(fill)
                draw_text(painter, cell, str(first), mono_font(), ink, _CENTRE)
        painter.fillRect(QRectF(x_of(end), top - 3, 2, CELL_HEIGHT + 6), colour(theme.accent))
        words = tr("high watermark {offset}").format(offset=format_offset(end))
        draw_text(painter, line_rect(x_of(end) + 10, top + CELL_HEIGHT / 2, END_WIDTH - 12), words, font, theme.accent)
        if place.committed >= 0:
            painter.fillRect(QRectF(x_of(read) - 2, top - 18, 2, CELL_HEIGHT + 21), colour(theme.text))
            words = tr("reads next: {offset}").format(offset=format_offset(place.committed))
            width = text_width(words, font) + 2
            left = x_of(read) - width - 6 if x_of(read) - width > NAME_WIDTH else x_of(read) + 6
            draw_text(painter, line_rect(left, top - 11, width), words, font, theme.text)


class PositionPicture(StageView):
    """The lanes on a card. The table below it has the same facts."""

    PARTS = (Part.GROUPS, Part.RATES)

    def __init__(self, context: WindowContext, chosen: ChosenGroup) -> None:
        super().__init__()
        self._cluster = context.cluster
        self._chosen = chosen
        self.picture = _Lanes(context)
        scroll = scroll_area(self.picture)
        scroll.setMinimumHeight(LANE_HEIGHT)
        card = QFrame()
        card.setProperty("role", "card")
        vbox(scroll, on=card, margins=(3, 4, 3, 4))
        vbox(card, on=self, margins=(DOCK_PADDING, 10, DOCK_PADDING, 4))
        context.selection.changed.connect(lambda _: self._refresh_when_seen())

    def refresh(self) -> None:
        """Show the present positions."""
        super().refresh()
        group = self._chosen()
        members = {one.member_id: one.instance_id or one.client_id for one in group.members} if group else {}
        lanes = self.picture.lanes = [
            (replace(place), partition, members.get(place.member_id, ""))
            for tp, place in sorted(group.partitions.items() if group else ())
            if (partition := self._cluster.partition(*tp)) is not None
        ]
        self.picture.setMinimumHeight(len(lanes) * LANE_HEIGHT)
        self.setMaximumHeight(min(len(lanes), LANES_IN_SIGHT_MAX) * LANE_HEIGHT + AROUND if lanes else 0)
        self.picture.update()
