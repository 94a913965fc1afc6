"""The log view's legend, which explains only what is visible."""

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from PySide6.QtCore import QRectF
from PySide6.QtGui import QPainter

from kafkalab.ui.language import tr
from kafkalab.ui.model.log_view.lanes import KIND_WORDS, GroupOffset, RecordKind
from kafkalab.ui.theme.fonts import ui_font
from kafkalab.ui.theme.tokens import DOCK_PADDING, FONT_SECONDARY_PX, Theme
from kafkalab.ui.widgets.figures.painting import paint
from kafkalab.ui.widgets.figures.shapes import SMALL, Box, Figure, Panel, Text, pin
from kafkalab.ui.widgets.log_strip.looks import batch_bracket, record_looks, segment_look, thinned_line
from kafkalab.ui.widgets.log_strip.pins import LAG_OPACITY
from kafkalab.ui.widgets.log_strip.strip import LogStrip
from kafkalab.ui.widgets.painting import draw_text, text_width

LEGEND_HEIGHT: Final = 26
_SAMPLE: Final = Box(0, -7, 20, 14)


class _Entry(NamedTuple):
    words: str
    sample: Sequence[Figure]


class Legend:
    """Collects what a frame shows, and then draws an entry for each kind of shape."""

    def __init__(self) -> None:
        self._kinds: dict[RecordKind, int] = {}  # with the color of the first topic that had them
        self._segment_color: int | None = None
        self._has_batches = False
        self._has_thinned = False
        self._offsets: list[GroupOffset] = []

    def add_strip(self, strip: LogStrip, color_index: int) -> None:
        """Note the shapes in a strip."""
        for kind in {cell.kind for cell in strip.cells} | {each.kind for each in strip.ranges}:
            self.add_kind(kind, color_index)
        if strip.is_offline:
            self.add_kind(RecordKind.OFFLINE, color_index)
        elif self._segment_color is None and any(placed.run.segments for placed in strip.runs):
            self._segment_color = color_index
        self._has_batches |= bool(strip.brackets)
        self._has_thinned |= bool(strip.thinned)

    def add_kind(self, kind: RecordKind, color_index: int) -> None:
        """Note a record state."""
        self._kinds.setdefault(kind, color_index)

    def add_pins(self, offsets: Sequence[GroupOffset]) -> None:
        """Note the pins of a row."""
        self._offsets += offsets

    def draw(self, painter: QPainter, theme: Theme, area: QRectF, left: float) -> None:
        """Draw the legend at the bottom of an area. If space is limited, list only the unusual states."""
        font = ui_font(FONT_SECONDARY_PX)
        entries = list(self._entries())
        widths = [text_width(entry.words, font) + 42 for entry in entries]
        while sum(widths) > area.width() and len(entries) > 1:
            del entries[0], widths[0]
        left = max(DOCK_PADDING, min(left, area.width() - sum(widths)))
        middle = area.bottom() - LEGEND_HEIGHT / 2
        for entry, width in zip(entries, widths, strict=True):
            painter.save()
            painter.translate(round(left), middle)
            paint(painter, entry.sample, theme)
            painter.restore()
            draw_text(painter, QRectF(left + 26, middle - 8, width, 16), entry.words, font, theme.muted, elide=False)
            left += width

    def _entries(self) -> Iterator[_Entry]:
        """Yield the entries, least important first."""
        if self._has_batches:
            yield _Entry(tr("one batch"), batch_bracket(0, 19, -2, (0, 19)))
        if self._segment_color is not None:
            look = segment_look(self._segment_color, is_quiet=False)
            box = _SAMPLE.between(-8, _SAMPLE.right)
            yield _Entry(tr("segment"), [look.panel(box), Text(box, "0–9", SMALL, look.ink, "center")])
        if RecordKind.REPLICATED in self._kinds:
            yield self._entry_for(RecordKind.REPLICATED)
        if any(not each.is_position for each in self._offsets):
            yield _Entry(tr("committed offset"), pin((14, 3), "muted"))
        if any(each.is_position for each in self._offsets):
            yield _Entry(tr("fetch position"), pin((14, 3), "muted", is_hollow=True))
        if any(each.offset < each.lag_end for each in self._offsets):
            yield _Entry(tr("lag"), [Panel(_SAMPLE.inset(0, 4), "muted", "", 0, opacity=LAG_OPACITY)])
        if self._has_thinned:
            yield _Entry(tr("partially compacted"), [thinned_line(_SAMPLE.inset(0, 5))])
        yield from (self._entry_for(kind) for kind in RecordKind if kind in self._kinds and kind is not RecordKind.REPLICATED)

    def _entry_for(self, kind: RecordKind) -> _Entry:
        look = record_looks(self._kinds[kind])[kind]
        sign = Text(_SAMPLE, look.sign or "—" * look.is_struck, SMALL, look.ink, "center")
        return _Entry(tr(KIND_WORDS[kind]), [look.panel(_SAMPLE), sign])
