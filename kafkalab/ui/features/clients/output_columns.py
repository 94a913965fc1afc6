"""The columns beside the messages of the output: time, service and level on the left, logger or link on the right."""

from collections.abc import Callable, Mapping
from typing import Final, NamedTuple

from PySide6.QtCore import QRectF
from PySide6.QtGui import QPainter

from kafkalab.analysis.output.log_formats import Level, local_clock, short_logger
from kafkalab.analysis.telemetry.evidence import ExceptionSummary, RecordPosition
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.listings.service_output import ShownRow
from kafkalab.ui.theme.fonts import mono_font, ui_font
from kafkalab.ui.theme.formats import format_clock, format_clock_second
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import DOCK_PADDING, FONT_SECONDARY_PX, group_colour, tint
from kafkalab.ui.widgets.painting import RIGHT, colour, draw_name, draw_text, text_width

COLUMN_GAP: Final = 14
SERVICE_WIDTH_MAX: Final = 150
LOGGER_WIDTH_MAX: Final = 190
_LEVEL_TONES: Final = {Level.WARN: Tone.WARN, Level.ERROR: Tone.ERROR, Level.FATAL: Tone.ERROR}


class ServiceLook(NamedTuple):
    label: str
    colour_index: int
    exception_tone: Tone
    """The tone of an exception that was printed without a level."""
    crashes: tuple[ExceptionSummary, ...] = ()
    """The exceptions with which its applications have ended."""


class OutputColumns:
    """Measures and paints the columns."""

    def __init__(self, *, shows_services: bool, can_show: Callable[[RecordPosition], bool]) -> None:
        self.services: Mapping[str, ServiceLook] = {}
        """Keyed by run id."""
        self.is_as_printed = False
        self._shows_services = shows_services
        self._can_show = can_show

    @property
    def left_width(self) -> int:
        return round(DOCK_PADDING + self._time_width + self._service_width + self._level_width)

    def right_width(self, view_width: int) -> int:
        logger_width = 0 if self.is_as_printed else min(LOGGER_WIDTH_MAX, view_width / 6)
        return round(max(self._link_width, logger_width)) + 2 * COLUMN_GAP

    @property
    def _link_width(self) -> float:
        return text_width(tr("Show record"), ui_font(FONT_SECONDARY_PX))

    @property
    def _time_width(self) -> float:
        return text_width("00:00:00.000" if self.is_as_printed else "00:00:00", mono_font(FONT_SECONDARY_PX)) + COLUMN_GAP

    @property
    def _service_width(self) -> float:
        if not self._shows_services:
            return 0
        widest = max((text_width(service.label, ui_font(semibold=True)) for service in self.services.values()), default=0)
        return min(widest + 1, SERVICE_WIDTH_MAX) + COLUMN_GAP

    @property
    def _level_width(self) -> float:
        return text_width("DEBUG", ui_font(FONT_SECONDARY_PX, semibold=True)) + COLUMN_GAP

    def record_of(self, row: ShownRow) -> RecordPosition | None:
        """The record that a row links to. A folded row links to its first message's."""
        record = (row.message.record or self._crash_record(row)) if row.is_first else None
        return record if record is not None and self._can_show(record) else None

    def _crash_record(self, row: ShownRow) -> RecordPosition | None:
        """The record that the evidence singles out. That is known only for the last occurrence of an exception."""
        service = self.services.get(row.entry.run_id)
        exception = row.message.reported
        if service is None or exception is None or row.message is not row.entry.messages[-1]:
            return None
        at_ms = row.message.rows[0].at_ms
        return next((crash.record for crash in service.crashes if crash.latest.key == exception.key and crash.last_ms == at_ms), None)

    def band(self, row: ShownRow) -> str | None:
        """The background of a row, if it has one."""
        tone = None if row.message.level is None else _LEVEL_TONES.get(row.message.level)
        if tone is None and row.message.is_exception:
            service = self.services.get(row.entry.run_id)
            tone = Tone.ERROR if service is None else service.exception_tone
        return None if tone is None else tint(applied_theme(), tone)

    def paint_left(self, painter: QPainter, row: ShownRow, line: QRectF) -> None:
        if not (row.is_first or self.is_as_printed):
            return
        theme = applied_theme()
        line = line.adjusted(DOCK_PADDING, 0, 0, 0)
        draw_text(painter, line, self._time_of(row), mono_font(FONT_SECONDARY_PX), theme.muted, elide=False)
        line.translate(self._time_width, 0)
        service_width = self._service_width
        if service_width and (service := self.services.get(row.entry.run_id)) is not None:
            line.setWidth(service_width - COLUMN_GAP)
            draw_name(painter, line, service.label, ui_font(semibold=True), group_colour(service.colour_index, theme))
        line.translate(service_width, 0)
        if (level := row.entry.level) is not None and not self.is_as_printed:
            ink = theme.tone(_LEVEL_TONES.get(level, Tone.MUTED))
            draw_text(painter, line, level.name, ui_font(FONT_SECONDARY_PX, semibold=True), ink, elide=False)
        elif row.printed.source == "stderr":
            draw_text(painter, line, "stderr", ui_font(FONT_SECONDARY_PX), theme.muted, elide=False)

    def link_area(self, line: QRectF) -> QRectF:
        """The end of a line, where a row has its link."""
        return line.adjusted(line.width() - self._link_width - 2 * COLUMN_GAP, 0, 0, 0)

    def paint_right(self, painter: QPainter, row: ShownRow, line: QRectF, text_end: float) -> None:
        """Paint the link, which covers a long message, or else the logger, if the message leaves room for it."""
        theme = applied_theme()
        font = ui_font(FONT_SECONDARY_PX)
        area = line.adjusted(COLUMN_GAP, 0, -COLUMN_GAP, 0)
        if self.record_of(row) is not None:
            painter.fillRect(self.link_area(line), colour(self.band(row) or theme.panel))
            draw_text(painter, area, tr("Show record"), font, theme.accent, RIGHT, elide=False)
        elif row.is_first and row.message.log is not None and not self.is_as_printed:
            logger = short_logger(row.message.log.logger)
            if text_end + COLUMN_GAP <= max(area.left(), area.right() - text_width(logger, font)):
                draw_name(painter, area, logger, font, theme.muted, RIGHT)

    def _time_of(self, row: ShownRow) -> str:
        if self.is_as_printed:
            return format_clock(row.printed.at_ms)
        log = row.message.log
        return (log is not None and local_clock(log.time)) or format_clock_second(row.printed.at_ms)
