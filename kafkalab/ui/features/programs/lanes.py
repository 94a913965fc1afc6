"""Shows a built-in client's latest records, with one row per partition. Records appear in the order in which they were sent or consumed."""

from typing import Final

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from kafkalab.ui.bridge.programs import PartitionReport, ProgramStatus, RecentRecord
from kafkalab.ui.language import tr
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.theme.fonts import mono_font, ui_font
from kafkalab.ui.theme.formats import format_count, join_names
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.tokens import DOCK_PADDING, FONT_CAPITALS_PX, FONT_SECONDARY_PX, ink_on, topic_colour
from kafkalab.ui.widgets.painting import RIGHT, colour, draw_name, draw_text

LANE_HEIGHT: Final = 22
NAME_WIDTH: Final = 130
COUNT_WIDTH: Final = 80
KEYED_STEP: Final = 19
KEYLESS_STEP: Final = 5
LANES_DESCRIBED_MAX: Final = 24


class Lanes(QWidget):
    """Draws recent records, with one row per partition. A record with a key is colored by key and labeled with the key's last two
    characters.
    """

    def __init__(self, context: WindowContext) -> None:
        super().__init__()
        self._context = context
        self._topic = ""
        self._caption = ""
        self._partitions: list[PartitionReport] = []
        self._records: list[RecentRecord] = []  # newest first
        self.setAccessibleName(tr("Latest records by partition"))

    def show_program(self, program: ProgramStatus) -> None:
        """Show the records that a client has sent or consumed most recently."""
        report = program.report
        self._topic, self._partitions, self._records = program.spec.topic, sorted(report.partitions), sorted(report.recent, reverse=True)
        if not report.partitions:
            self._caption = tr("No partitions are assigned to this member.") if report.is_joined else ""
        elif program.spec.kind == "producer":
            self._caption = tr("Delivered records in the order they were sent (newest on the right)")
        else:
            self._caption = tr("Records in the order they were read (newest on the right)")
        self.setMinimumHeight(LANE_HEIGHT * (1 + len(self._partitions)))
        self.setAccessibleDescription("; ".join(map(self._describe, self._partitions[:LANES_DESCRIBED_MAX])) or self._caption)
        self.update()

    def _describe(self, lane: PartitionReport) -> str:
        keys = sorted({record.key for record in self._records if record.key and record.partition == lane.partition})
        return f"{self._topic}-{lane.partition}: {lane.done}" + (f" ({join_names(keys, 8)})" if keys else "")

    def paintEvent(self, event: QPaintEvent) -> None:
        row = QRectF(DOCK_PADDING, 0, self.width() - 2 * DOCK_PADDING, LANE_HEIGHT)
        with Painter(self) as painter:
            draw_text(painter, row, self._caption, ui_font(FONT_SECONDARY_PX), self._context.theme.muted)
            for place, lane in enumerate(self._partitions, 1):
                if event.rect().top() - LANE_HEIGHT <= place * LANE_HEIGHT <= event.rect().bottom():
                    self._paint_lane(painter, lane, row.translated(0, place * LANE_HEIGHT))

    def _paint_lane(self, painter: QPainter, lane: PartitionReport, row: QRectF) -> None:
        theme = self._context.theme
        name = f"{self._topic}-{lane.partition}"
        name, tone = (name, theme.text) if lane.leader >= 0 else (f"✕ {name}", theme.error)
        draw_name(painter, QRectF(row.left(), row.top(), NAME_WIDTH - 8, LANE_HEIGHT), name, ui_font(), tone)
        draw_text(painter, row, format_count(lane.done), mono_font(), theme.text, RIGHT)
        track = row.adjusted(NAME_WIDTH, 2, -COUNT_WIDTH, -2)
        painter.fillRect(track, colour(theme.line, 110))
        step = KEYED_STEP if any(record.key for record in self._records) else KEYLESS_STEP
        for age, record in enumerate(self._records[: max(0, int(track.width() // step))], 1):
            if record.partition == lane.partition:
                chip = QRectF(track.right() - age * step + 1, track.top(), step - 1, track.height())
                fill = topic_colour(sum(map(ord, record.key)), theme) if record.key else theme.accent
                painter.fillRect(chip, colour(fill))
                if record.key:
                    font = mono_font(FONT_CAPITALS_PX, bold=True)
                    draw_text(painter, chip, record.key[-2:], font, ink_on(fill), Qt.AlignmentFlag.AlignCenter, elide=False)
