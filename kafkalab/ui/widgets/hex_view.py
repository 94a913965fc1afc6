"""A hex dump view for data of any length."""

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import QRectF, Qt, Signal
from PySide6.QtGui import QFontMetricsF, QMouseEvent, QPainter, QPaintEvent, QPalette, QResizeEvent
from PySide6.QtWidgets import QAbstractScrollArea, QFrame

from kafkalab.ui.language import tr
from kafkalab.ui.theme.fonts import mono_font
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.tokens import FONT_SECONDARY_PX

LINE_HEIGHT: Final = 18
_PRINTABLE: Final = bytes(byte if 0x20 <= byte < 0x7F else 0xB7 for byte in range(256))


class HexView(QAbstractScrollArea):
    """A scrollable hex dump that formats only the visible lines."""

    position_chosen = Signal(int)
    """Emits the position of the clicked byte."""

    def __init__(self) -> None:
        super().__init__()
        self._data = b""
        self._origin = 0
        self._gaps: Sequence[range] = ()
        self.lit = range(0)
        self._digits = self._line_bytes = 4
        self._advance = QFontMetricsF(mono_font(FONT_SECONDARY_PX)).horizontalAdvance("0")
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setAccessibleName(tr("Bytes"))

    def set_data(self, data: bytes, gaps: Sequence[range] = (), *, origin: int = 0) -> None:
        """Show bytes. Bytes in ``gaps`` are unknown and are drawn as dashes.

        :param origin: the file position of the first byte. It affects only the addresses in the margin.
        """
        self._gaps, self._origin, self.lit = gaps, origin, range(0)
        self._data, self._digits = data, max(4, len(f"{origin + len(data):x}"))
        self.setAccessibleDescription(data[:256].hex(" "))
        self.verticalScrollBar().setValue(0)
        self._lay_out()

    def light(self, positions: range) -> None:
        """Highlight a range of bytes, and scroll to the range if it is completely out of view."""
        self.lit, bar = positions, self.verticalScrollBar()
        first, last = positions.start // self._line_bytes, (positions.stop - 1) // self._line_bytes
        if positions and (last < bar.value() or first >= bar.value() + bar.pageStep()):
            bar.setValue(first - 1)
        self.viewport().update()

    def lines(self) -> list[tuple[str, str, str]]:
        """Return the position, hex digits and characters for each visible line."""
        bar, size = self.verticalScrollBar(), self._line_bytes
        starts = range(bar.value() * size, len(self._data), size)[: bar.pageStep() + 1]
        return [(f"{self._origin + at:0{self._digits}x}", *self._texts(at, self._data[at : at + size])) for at in starts]

    def _texts(self, start: int, piece: bytes) -> tuple[str, str]:
        figures, characters = piece.hex(" ").split(), list(piece.translate(_PRINTABLE).decode("latin-1"))
        for gap in self._gaps:
            for position in range(max(start, gap.start), min(start + len(piece), gap.stop)):
                figures[position - start], characters[position - start] = "--", " "
        return " ".join(figures), "".join(characters)

    def _lay_out(self) -> None:
        bar = self.verticalScrollBar()
        room = (self.width() - self.viewportMargins().left() - bar.sizeHint().width()) / self._advance - self._digits - 1
        self._line_bytes = next((count for count in (16, 8) if 4 * count <= room), 4)
        bar.setPageStep(self.viewport().height() // LINE_HEIGHT)
        bar.setRange(0, max(0, -(-len(self._data) // self._line_bytes) - bar.pageStep()))
        self.viewport().update()

    def resizeEvent(self, event: QResizeEvent) -> None:
        self._lay_out()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        size, place = self._line_bytes, event.position().x() / self._advance - self._digits - 1
        column = int((place + 0.5) // 3 if place < 3 * size - 0.5 else max(0, place - 3 * size))
        position = (self.verticalScrollBar().value() + int(event.position().y()) // LINE_HEIGHT) * size + column
        if event.button() is Qt.MouseButton.LeftButton and 0 <= column < size and position < len(self._data):
            self.position_chosen.emit(position)

    def _paint_highlight(self, painter: QPainter, number: int) -> None:
        size, left, colour = self._line_bytes, self._digits + 1, self.palette().link().color()
        start = (self.verticalScrollBar().value() + number) * size
        first, end = max(0, self.lit.start - start), min(size, self.lit.stop - start)
        colour.setAlpha(80)
        for place, width in ((left + 3 * first, 3 * (end - first) - 1), (left + 3 * size + first, end - first)) if first < end else ():
            painter.fillRect(
                QRectF(place * self._advance - 1, number * LINE_HEIGHT + 2, width * self._advance + 2, LINE_HEIGHT - 2), colour
            )

    def paintEvent(self, event: QPaintEvent) -> None:
        places = (0, self._digits + 1, self._digits + 1 + 3 * self._line_bytes)
        roles = (QPalette.ColorRole.PlaceholderText, QPalette.ColorRole.Text, QPalette.ColorRole.PlaceholderText)
        with Painter(self.viewport()) as painter:
            painter.setFont(mono_font(FONT_SECONDARY_PX))
            for number, line in enumerate(self.lines(), 1):
                self._paint_highlight(painter, number - 1)
                for text, place, role in zip(line, places, roles, strict=True):
                    painter.setPen(self.palette().color(role))
                    painter.drawText(round(place * self._advance), number * LINE_HEIGHT - 4, text)
