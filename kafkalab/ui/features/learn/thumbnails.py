"""The thumbnail diagrams in the lesson list. They are drawn in code, so that they adapt to the theme and the display scale."""

from collections.abc import Mapping
from typing import Final

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QColor, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QWidget

from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import RADIUS_CARD
from kafkalab.ui.widgets.painting import rounded

HEIGHT: Final = 72
PITCH: Final = 19

_SYMBOLS: Final[Mapping[str, tuple[str, str, bool]]] = {
    "#": ("cell", "accent", True),  # a record
    "+": ("cell", "ok", True),  # a highlighted record, such as one that has been read or whose key differs from the others
    "=": ("cell", "off", True),  # a copy of a record
    "o": ("cell", "accent", False),  # an uncommitted record
    ".": ("cell", "off", False),  # a deleted record
    "!": ("cell", "error", True),  # a lost or duplicated record
    "P": ("circle", "accent", True),  # a producer
    "C": ("circle", "ok", True),  # a consumer
    "c": ("circle", "off", False),  # an idle consumer
    "Z": ("circle", "accent", False),  # a ZooKeeper server
    "H": ("hexagon", "accent", True),  # the active controller
    "h": ("hexagon", "accent", False),  # a standby controller
    ">": ("arrow", "muted", False),
    "|": ("bar", "text", False),
    "{": ("opening", "text", False),  # the learner's code is between these two
    "}": ("closing", "text", False),
    "x": ("cross", "error", False),
}
"""Maps each character in a thumbnail definition to its shape, its theme color and whether it is filled."""
_STROKES: Final = {
    "arrow": ((-6, 0, 6, 0), (2, -4, 6, 0), (2, 4, 6, 0)),
    "bar": ((0, -9, 0, 9),),
    "opening": ((5, -8, 1, -8), (1, -8, 1, 8), (1, 8, 5, 8)),
    "closing": ((-5, -8, -1, -8), (-1, -8, -1, 8), (-1, 8, -5, 8)),
    "cross": ((-5, -5, 5, 5), (-5, 5, 5, -5)),
}
_HEXAGON: Final = ((-8, 0), (-4, -7), (4, -7), (8, 0), (4, 7), (-4, 7))

EXERCISE_SKETCHES: Final[Mapping[str, tuple[str, ...]]] = {
    "send-orders": ("   >##", "{P}>++", "   >=="),
    "bill-every-order": ("###>{C}>+++",),
    "survive-a-bad-record": ("#!#>{C}>++", "       >!"),
    "share-the-work": ("###>{C}>+++", "###>{C}>+++"),
    "never-lose-an-order": ("    ###x", "{P}>###"),
    "bill-exactly-once": ("##|>{C}>++|",),
}
PUZZLE_SKETCHES: Final[Mapping[str, tuple[str, ...]]] = {
    "false-failure": ("P>>#", " x"),
    "order-twice": ("P>>#!", " x"),
    "twice-anyway": ("x>#", "P>#!"),
    "never-bill": ("#|>x>.",),
    "bill-twice": ("|#>x>+", "|#>C>!"),
    "failed-commit": ("#|>C>.", "  x"),
    "lose-an-order": ("   .", "P>x!", "   ."),
    "stop-the-shop": ("   x", "P>|##", "   =="),
    "stale-leader": ("P>x#!", "H> #"),
    "last-replica": ("   .", "P>x.", "   ."),
    "swap-orders": ("P>+#>#+",),
}
SKETCHES: Final[Mapping[str, tuple[str, ...]]] = {
    "first-record": ("P>###o>C",),
    "bootstrap": ("  ===", "P>###", "  ==="),
    "keys": (" >####", "P>++", " >==="),
    "no-keys": (" >####", "P>####", " >oo"),
    "batches": ("P>### ###>",),
    "full-buffer": (" ooo", "Pooo>x", " ooo"),
    "offsets": ("++++|###", "    C"),
    "groups": ("####>C", "####>C c", "####>C"),
    "rebalance": ("####>C", "#### x", "####>C"),
    "fetching": ("####>+++>C",),
    "queue": ("     >C", "+o+o#>C", "     >C"),
    "segments": ("===|===|#o",),
    "retention": ("...|###|##",),
    "compaction": ("#+#=+#", "...=+#"),
    "replicas": ("####|oo", "====|==", "====|"),
    "failover": (" x....", "P>#####", "  ====="),
    "lose-a-record": ("x###!!", " ===", " ==="),
    "write-twice": ("P>>###!",),
    "exactly-once": ("##>C>..|++",),
    "start-order": ("h", "H>###", "h"),
    "quorum": ("  x", "", "h > H"),
    "zookeeper-controller": ("Z  ===", "Z>H###", "Z  ==="),
    "zookeeper-cut-off": ("Zx###!!", "Z>###", "Z>==="),
    "zookeeper-or-kraft": ("Z>......#", "H>.######"),
    "migration": ("Z   h", "Z > H", "Z   h"),
    "word-count": ("#+#>C>##", "+#+>C>++"),
    "schemas": ("P>+##>C", "P>+###x"),
    "dead-letters": ("##!##>C", "  >!>C"),
    "acls": ("P>|###|>C", "Px|   |xc"),
    "windows": ("|++ |#+#|o", "  !"),
    "joins": ("###>", "    C>+.+", "=.=>"),
    "converters": ("###>+>o>=",),
    "connect": ("=>P>##>C>=",),
}
"""The thumbnail for each built-in lesson, defined as rows of ASCII symbols. Mystery lessons have no thumbnail, because a diagram would give
away the fault that the learner has to find.
"""


class Thumbnail(QWidget):
    """Paints one of the :data:`SKETCHES`."""

    def __init__(self, rows: tuple[str, ...]) -> None:
        super().__init__()
        self._rows = rows
        self.setFixedHeight(HEIGHT)

    def paintEvent(self, event: QPaintEvent) -> None:
        left = (self.width() - PITCH * (max(map(len, self._rows)) - 1)) / 2
        top = (HEIGHT - PITCH * (len(self._rows) - 1)) / 2
        with Painter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            rounded(painter, QRectF(self.rect()), RADIUS_CARD, applied_theme().bg, None)
            for row, symbols in enumerate(self._rows):
                for column, symbol in enumerate(symbols):
                    if symbol != " ":
                        painter.save()
                        painter.translate(left + column * PITCH, top + row * PITCH)
                        _draw_shape(painter, *_SYMBOLS[symbol])
                        painter.restore()


def _draw_shape(painter: QPainter, shape: str, tone: str, is_filled: bool) -> None:
    color = QColor(applied_theme().tone(tone))
    painter.setPen(QPen(color, 1.4))
    painter.setBrush(color if is_filled else QColor(Qt.GlobalColor.transparent))
    if shape == "cell":
        painter.drawRoundedRect(QRectF(-7.5, -6, 15, 12), 2.5, 2.5)
    elif shape == "circle":
        painter.drawEllipse(QPointF(), 7, 7)
    elif shape == "hexagon":
        painter.drawPolygon([QPointF(*corner) for corner in _HEXAGON])
    else:
        for stroke in _STROKES[shape]:
            painter.drawLine(*stroke)
