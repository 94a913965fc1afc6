"""The top bar: the bootstrap address, the worst problem and the command palette button."""

from typing import Final

from PySide6.QtCore import QRectF, QSize, Qt, Signal
from PySide6.QtGui import QAction, QColor, QKeySequence, QPainter, QPaintEvent, QPen, QResizeEvent
from PySide6.QtWidgets import QAbstractButton, QPushButton, QSizePolicy, QWidget

from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.connecting import OPEN_TIP
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.states import HEALTH_SIGNS, HealthLevel
from kafkalab.ui.model.ranking.earlier import earlier_words
from kafkalab.ui.model.ranking.entry import FINDINGS, RankSign
from kafkalab.ui.model.ranking.health import ShownHealth, shown_health
from kafkalab.ui.model.ranking.ranked_list import RankedList
from kafkalab.ui.theme.eliding import fit_sentence
from kafkalab.ui.theme.fonts import symbol_font, ui_font
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import caption, visible, visible_lines
from kafkalab.ui.theme.style import applied_theme
from kafkalab.ui.theme.tokens import FIELD_HEIGHT
from kafkalab.ui.widgets.basic import LinkLabel, announce, label
from kafkalab.ui.widgets.boxes import STRETCH, hbox, set_background
from kafkalab.ui.widgets.copy_box import CopyBox

HEIGHT: Final = 46
PILL_PADDING: Final = 14
PILL_WIDTH_MIN: Final = 96
PILL_WIDTH_MAX: Final = 480
ADDRESS_WIDTH: Final = 300
SEARCH_WIDTH: Final = 320
WIDE_FROM: Final = 1_240
PILL_STRETCH: Final = 1_000
REPLAY_STRETCH: Final = 1_000  # a stretch factor that is large enough for the replay bar to take all the free space


class HealthPill(QAbstractButton):
    """Names the worst problem, and leads to it."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._glyph, self._tone = "◌", "accent"
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self._words = ""
        self._more = ""
        # It takes only room that is free, so that a long text moves nothing else.
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self.setMinimumWidth(PILL_WIDTH_MIN)
        self.say("◌", "accent", tr("Starting"))

    def say(self, glyph: str, tone: str, text: str, others: int = 0, detail: str = "") -> None:
        """Display a status, and the number of other problems."""
        self._more = " · " + trn("{n} more", "{n} more", others) if others else ""
        self._words = text
        text += self._more
        self.setToolTip(visible_lines(detail or tr("{health}. Click to see the cause.").format(health=text)))
        if (glyph, tone, caption(text)) == (self._glyph, self._tone, self.text()):
            return
        if tone != self._tone:
            announce(self, text)
        self._glyph, self._tone = glyph, tone
        self.setText(caption(text))
        self.setAccessibleName(tr("Cluster: {health}").format(health=text))
        self.setMaximumWidth(max(PILL_WIDTH_MIN, min(self.sizeHint().width(), PILL_WIDTH_MAX)))
        self.update()

    def sizeHint(self) -> QSize:
        self.setFont(ui_font())
        return QSize(self.fontMetrics().horizontalAdvance(visible(self._words + self._more)) + PILL_PADDING * 2 + 20, FIELD_HEIGHT)

    def paintEvent(self, event: QPaintEvent) -> None:
        theme = applied_theme()
        painter = Painter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        colour = QColor(theme.tone(self._tone))
        painter.setBrush(QColor(theme.raised if self.underMouse() or self.hasFocus() else theme.panel))
        painter.setPen(QPen(colour, 2.0 if self.hasFocus() else 1.5))
        body = QRectF(self.rect()).adjusted(1, 1, -1, -1)
        painter.drawRoundedRect(body, body.height() / 2, body.height() / 2)
        painter.setPen(colour)
        painter.setFont(symbol_font())
        painter.drawText(QRectF(PILL_PADDING, 0, 16, self.height()), int(Qt.AlignmentFlag.AlignVCenter), self._glyph)
        painter.setPen(QColor(theme.text))
        painter.setFont(ui_font())
        area = QRectF(PILL_PADDING + 18, 0, self.width() - PILL_PADDING - 18, self.height())
        metrics = painter.fontMetrics()
        room = area.width() - PILL_PADDING / 2 - metrics.horizontalAdvance(self._more)
        text = fit_sentence(self._words, metrics, room)
        painter.drawText(area, int(Qt.AlignmentFlag.AlignVCenter), text + self._more)


class BootstrapBox(CopyBox):
    """Shows the bootstrap address, and copies it when clicked."""

    def __init__(self) -> None:
        super().__init__(tr("no address yet"))
        self.setMaximumWidth(ADDRESS_WIDTH)
        self.set_address("")

    def set_address(self, address: str) -> None:
        """Set the displayed address. Pass an empty string if it is not known yet."""
        self.set_words(
            address,
            name=tr("Copy bootstrap address {address}").format(address=address) if address else tr("Bootstrap address: not known yet"),
            tip=f"bootstrap.servers={address}\n" + tr("Click to copy")
            if address
            else tr("The bootstrap address appears here when the brokers have started."),
        )

    def address(self) -> str:
        """The displayed address."""
        return self.words()


class TopBar(QWidget):
    """The top bar, which lays out its widgets from left to right."""

    link_clicked = Signal(object)
    palette_requested = Signal()
    connect_requested = Signal()

    def __init__(self, cluster: ClusterModel, findings: RankedList, parent: QWidget | None = None, *, has_cluster: bool = True) -> None:
        super().__init__(parent)
        self._cluster, self._has_cluster = cluster, has_cluster
        self._findings = findings
        self._pinned_health: ShownHealth | None = None
        self._is_creating_topics = False
        set_background(self, "topbar")
        self.setFixedHeight(HEIGHT)
        self.pill = HealthPill()
        self.pill.clicked.connect(lambda *_: self.link_clicked.emit(self._health().link))
        self.earlier = LinkLabel("")
        self.earlier.setProperty("role", "hint")
        self.earlier.setToolTip(tr("Problems from before an application was last started"))
        self.earlier.clicked.connect(lambda *_: self.link_clicked.emit(Link.place(FINDINGS)))
        self.bootstrap = BootstrapBox()
        self.connect_link = LinkLabel(tr("Connect a client"))
        self.connect_link.setToolTip(
            tr("Shows the addresses that clients can use to connect from this machine, a container or another machine")
        )
        self.connect_link.clicked.connect(lambda *_: self.connect_requested.emit())
        self._open = label(tr("▲ open to the network"), "warn")
        self._open.setToolTip(tr(OPEN_TIP))
        self._open.hide()
        self._is_open = self._is_replaying = False
        self._keys = QPushButton()
        self._keys.setProperty("role", "search")
        self._hint, self._shortcut = label(tr("Search or run a command"), "muted"), label("", "muted")
        hbox((self._hint, 1), self._shortcut, on=self._keys, margins=(10, 0, 10, 0))
        self._keys.setToolTip(tr("Type part of a name to run a command, or to open a broker, topic, group or client"))
        self._keys.setAccessibleName(tr("Command palette"))
        self._keys.clicked.connect(lambda *_: self.palette_requested.emit())
        # The pill's width changes with the health, so it borders on the free space.
        self._row = hbox(
            self.bootstrap,
            self.connect_link,
            (self.pill, PILL_STRETCH),
            self.earlier,
            STRETCH,
            self._open,
            self._keys,
            on=self,
            margins=(12, 0, 14, 2),
            spacing=12,
        )
        self.refresh()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit()

    def _fit(self) -> None:
        """Make the top bar compact if the window is narrow or a replay is running. This shrinks the command palette field to show only its
        shortcut, and hides the warning that the cluster is reachable from other machines.
        """
        is_wide = self.width() >= WIDE_FROM and not self._is_replaying
        self._hint.setVisible(is_wide)
        self._keys.setFixedWidth(SEARCH_WIDTH if is_wide else SEARCH_WIDTH // 4)
        self.connect_link.setVisible(self._has_cluster and self._cluster.can("see_listeners") and not self._is_replaying)
        self._open.setVisible(self._is_open and is_wide)

    def add_replay_bar(self, bar: QWidget) -> None:
        """Add the replay bar, which is shown in place of the bootstrap address during a replay. The caller shows and hides the bar."""
        self._row.insertWidget(self._row.indexOf(self._keys), bar, REPLAY_STRETCH)

    def set_replaying(self, is_replaying: bool) -> None:
        """Hide the bootstrap address during a replay to make room for the replay bar. Show the address again when the replay ends."""
        if is_replaying != self._is_replaying:
            self._is_replaying = is_replaying
            self.bootstrap.setVisible(not is_replaying)
            self._fit()

    def follow_palette(self, action: QAction) -> None:
        """Display the shortcut that opens the command palette."""

        def show_keys() -> None:
            self._shortcut.setText(action.shortcut().toString(QKeySequence.SequenceFormat.NativeText))

        action.changed.connect(show_keys)
        show_keys()

    def add_widget(self, widget: QWidget) -> None:
        """Add a widget at the left end of the bar."""
        self._row.insertWidget(0, widget)

    def add_mark(self, widget: QWidget) -> None:
        """Add a widget, such as a status indicator, before the palette button. The caller manages its visibility."""
        self._row.insertWidget(self._row.indexOf(self._open), widget)

    def set_open(self, is_open: bool) -> None:
        """Show whether other machines can connect."""
        self._is_open = is_open
        self._fit()

    def pin_health(self, health: ShownHealth | None) -> None:
        """Show a fixed state, such as the verdict on a recording, instead of the health at each moment. None ends that."""
        self._pinned_health = health
        self.refresh()

    def set_creating_topics(self, is_creating: bool) -> None:
        """Say that the cluster is still starting, although its nodes are healthy."""
        self._is_creating_topics = is_creating
        self.refresh()

    def _health(self) -> ShownHealth:
        if self._is_creating_topics and self._cluster.health.level is HealthLevel.HEALTHY:
            sign = HEALTH_SIGNS[HealthLevel.STARTING]
            return ShownHealth(RankSign(sign.glyph, sign.tone), tr("Starting · creating topics"), Link.cluster())
        return self._pinned_health or shown_health(self._cluster, self._findings)

    def refresh(self) -> None:
        """Show the worst problem."""
        health = self._health()
        self.pill.say(health.sign.glyph, health.sign.tone.value, health.text, health.others, health.detail)
        count = len(self._findings.earlier)
        self.earlier.setText(earlier_words(count))
        self.earlier.setVisible(count > 0 and not self._is_replaying)
