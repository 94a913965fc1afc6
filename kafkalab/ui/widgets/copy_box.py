"""A field that copies its text to the clipboard when clicked."""

from typing import Final

from PySide6.QtCore import QPoint, QRectF, QSize, Qt, QTimer
from PySide6.QtGui import QColor, QFontMetrics, QGuiApplication, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QSizePolicy, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.theme.eliding import fit_sentence
from kafkalab.ui.theme.fonts import mono_font
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import FIELD_HEIGHT, RADIUS_FIELD

WIDTH: Final = 300
COPIED_SHOWN_MS: Final = 1_200


class CopyBox(QAbstractButton):
    """Displays text, elided to fit. Clicking it copies the full text.

    :param empty: the placeholder shown until text is set.
    """

    def __init__(self, empty: str = "", parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._empty = empty
        self._words = ""
        self._copied = False
        self._timer = QTimer(self, singleShot=True, interval=COPIED_SHOWN_MS)
        self._timer.timeout.connect(self._reset_copied)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setFixedHeight(FIELD_HEIGHT)
        self.setMinimumWidth(140)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
        self.clicked.connect(self.copy)

    def set_words(self, words: str, *, name: str, tip: str) -> None:
        """Set the displayed text. ``name`` is the accessible name for screen readers."""
        self._words = words
        self.setEnabled(bool(words))
        self.setAccessibleName(name)
        self.setToolTip(visible_lines(tip))
        self.update()

    def words(self) -> str:
        """The full, unelided text."""
        return self._words

    def copy(self) -> None:
        """Copy the text, and briefly show a confirmation."""
        if not self._words:
            return
        QGuiApplication.clipboard().setText(self._words)
        self._copied = True
        self._timer.start()
        self.update()

    def sizeHint(self) -> QSize:
        return QSize(WIDTH, FIELD_HEIGHT)

    def paintEvent(self, event: QPaintEvent) -> None:
        theme = applied_theme()
        painter = Painter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setBrush(QColor(theme.raised))
        painter.setPen(QPen(QColor(theme.accent if self.hasFocus() else theme.line), 1))
        painter.drawRoundedRect(QRectF(self.rect()).adjusted(0.5, 0.5, -0.5, -0.5), RADIUS_FIELD, RADIUS_FIELD)
        inner = QRectF(self.rect()).adjusted(10, 0, -32, 0)
        painter.setFont(mono_font())
        painter.setPen(QColor(theme.text if self._words and not self._copied else theme.ok if self._copied else theme.muted))
        words = tr("✓ copied") if self._copied else self._words or self._empty
        shown = fit_sentence(self._shortened(words, painter.fontMetrics(), inner.width()), painter.fontMetrics(), inner.width())
        painter.drawText(inner, int(Qt.AlignmentFlag.AlignVCenter), shown)
        # The copy symbol: two overlapping sheets.
        painter.setBrush(Qt.BrushStyle.NoBrush)
        painter.setPen(QPen(QColor(theme.muted), 1.2))
        corner = QPoint(self.width() - 22, self.height() // 2 - 6)
        painter.drawRoundedRect(QRectF(corner.x() + 3, corner.y(), 9, 9), 1.5, 1.5)
        painter.setBrush(QColor(theme.raised))
        painter.drawRoundedRect(QRectF(corner.x(), corner.y() + 3, 9, 9), 1.5, 1.5)

    def _shortened(self, words: str, metrics: QFontMetrics, width: float) -> str:
        """Replace the later items of a comma-separated list that does not fit with their number, so that the first one stays whole."""
        first, *others = words.split(",")
        return f"{first} +{len(others)}" if others and metrics.horizontalAdvance(words) > width else words

    def _reset_copied(self) -> None:
        self._copied = False
        self.update()
