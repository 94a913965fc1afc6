"""Bytes as a hex dump of any length."""

from __future__ import annotations

from typing import Final

from PySide6.QtGui import QFontMetricsF, QPaintEvent, QPalette, QResizeEvent
from PySide6.QtWidgets import QAbstractScrollArea, QFrame

from kafkalab.ui.language import tr
from kafkalab.ui.theme.fonts import mono_font
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.tokens import FONT_SECONDARY_PX

LINE_HEIGHT: Final = 18
_PRINTABLE: Final = bytes(byte if 0x20 <= byte < 0x7F else 0xB7 for byte in range(256))


class HexView(QAbstractScrollArea):
    """Only the visible lines are formatted."""

    def __init__(self) -> None:
        super().__init__()
        self._data = b""
        self._digits = self._line_bytes = 4
        self._advance = QFontMetricsF(mono_font(FONT_SECONDARY_PX)).horizontalAdvance("0")
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setAccessibleName(tr("Bytes"))

    def set_data(self, data: bytes) -> None:
        self._data, self._digits = data, max(4, len(f"{len(data):x}"))
        self.setAccessibleDescription(data[:256].hex(" "))
        self.verticalScrollBar().setValue(0)
        self._lay_out()

    def lines(self) -> list[tuple[str, str, str]]:
        """Position, hex and characters of the visible lines."""
        bar, size = self.verticalScrollBar(), self._line_bytes
        starts = range(bar.value() * size, len(self._data), size)[: bar.pageStep() + 1]
        pieces = {at: self._data[at : at + size] for at in starts}
        return [(f"{at:0{self._digits}x}", piece.hex(" "), piece.translate(_PRINTABLE).decode("latin-1")) for at, piece in pieces.items()]

    def _lay_out(self) -> None:
        bar = self.verticalScrollBar()
        room = (self.width() - bar.sizeHint().width()) / self._advance - self._digits - 1
        self._line_bytes = next((count for count in (16, 8) if 4 * count <= room), 4)
        bar.setPageStep(self.viewport().height() // LINE_HEIGHT)
        bar.setRange(0, max(0, -(-len(self._data) // self._line_bytes) - bar.pageStep()))
        self.viewport().update()

    def resizeEvent(self, event: QResizeEvent) -> None:
        self._lay_out()

    def paintEvent(self, event: QPaintEvent) -> None:
        places = (0, self._digits + 1, self._digits + 1 + 3 * self._line_bytes)
        roles = (QPalette.ColorRole.PlaceholderText, QPalette.ColorRole.Text, QPalette.ColorRole.PlaceholderText)
        with Painter(self.viewport()) as painter:
            painter.setFont(mono_font(FONT_SECONDARY_PX))
            for number, line in enumerate(self.lines(), 1):
                for text, place, role in zip(line, places, roles, strict=True):
                    painter.setPen(self.palette().color(role))
                    painter.drawText(round(place * self._advance), number * LINE_HEIGHT - 4, text)
