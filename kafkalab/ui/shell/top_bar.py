"""The top bar: health, bootstrap address, traffic and the active controller."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import QRectF, QSize, Qt, Signal
from PySide6.QtGui import QAction, QColor, QKeyEvent, QKeySequence, QMouseEvent, QPainter, QPaintEvent, QPen, QResizeEvent
from PySide6.QtWidgets import QAbstractButton, QHBoxLayout, QSizePolicy, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.changes import ChangeSet, Part
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.connecting import OPEN_TIP
from kafkalab.ui.model.links import Link
from kafkalab.ui.model.states import HEALTH_SIGNS
from kafkalab.ui.theme.fonts import symbol_font, ui_font
from kafkalab.ui.theme.formats import UNKNOWN, format_byte_rate
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.theme.plain_text import visible, visible_lines
from kafkalab.ui.theme.tokens import DARK, FIELD_HEIGHT, Theme
from kafkalab.ui.widgets.basic import PRESS_KEYS, ElidedLabel, Label, LinkLabel, announce, label
from kafkalab.ui.widgets.copy_box import CopyBox
from kafkalab.ui.widgets.sparkline import Sparkline

HEIGHT: Final = 46
PILL_PADDING: Final = 14
ADDRESS_WIDTH: Final = 300
RATE_WIDTH: Final = 78
OPEN_FROM: Final = 1_360
CURVES_FROM: Final = 1_160
CONTROLLER_FROM: Final = 940
RATES_FROM: Final = 720


class HealthPill(QAbstractButton):
    """The cluster's health as glyph, colour and text. A click leads to the cause."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._theme: Theme = DARK
        self._glyph, self._tone = "◌", "accent"
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Fixed)
        self.say("◌", "accent", tr("Starting"))

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self._theme = theme
        self.update()

    def say(self, glyph: str, tone: str, text: str) -> None:
        """Show a state."""
        if (glyph, tone, text) == (self._glyph, self._tone, self.text()):
            return
        if tone != self._tone:
            announce(self, text)
        self._glyph, self._tone = glyph, tone
        self.setText(text)
        self.setShortcut(QKeySequence())  # Qt has taken an & in a name for a mnemonic.
        self.setAccessibleName(tr("Cluster: {health}").format(health=text))
        self.setToolTip(visible_lines(tr("{health}. Click to see the cause.").format(health=text)))
        self.updateGeometry()
        self.update()

    def sizeHint(self) -> QSize:
        self.setFont(ui_font())
        return QSize(self.fontMetrics().horizontalAdvance(visible(self.text())) + PILL_PADDING * 2 + 20, FIELD_HEIGHT)

    def paintEvent(self, event: QPaintEvent) -> None:
        theme = self._theme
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
        painter.drawText(area, int(Qt.AlignmentFlag.AlignVCenter), self.text())


class BootstrapBox(CopyBox):
    """The bootstrap address, for copying."""

    def __init__(self) -> None:
        super().__init__(tr("starting…"))
        self.setMaximumWidth(ADDRESS_WIDTH)
        self.set_address("")

    def set_address(self, address: str) -> None:
        """Show an address; empty while it is not known."""
        self.set_words(
            address,
            name=tr("Bootstrap address {address}: copy").format(address=address) if address else tr("Bootstrap address: not known yet"),
            tip=f"bootstrap.servers={address}\n" + tr("Click to copy")
            if address
            else tr("The bootstrap address appears here when the brokers have started."),
        )

    def address(self) -> str:
        """The address on show."""
        return self.words()


class _Rate(QWidget):
    """The traffic in one direction: its rate, and a curve of the last fifteen seconds."""

    def __init__(self, name: str, tip: str) -> None:
        super().__init__()
        self._name = name
        self._tip = tip
        self._value = ElidedLabel("0 B/s", "mono")
        self._value.setFixedWidth(RATE_WIDTH)
        self._value.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Preferred)
        self.curve = Sparkline()
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(4)
        row.addWidget(label(name, "muted"))
        row.addWidget(self._value)
        row.addSpacing(4)
        row.addWidget(self.curve)
        self.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Preferred)

    def show_rate(self, rate: float, history: list[float]) -> None:
        text = format_byte_rate(rate)
        if text != self._value.text():
            self._value.set_text(text)
            self.setAccessibleName(f"{self._name} {text}")
            self.setToolTip(visible_lines(f"{self._tip}: {text}"))
        self.curve.set_values(history)


class _ControllerLabel(Label):
    """The active controller; can be clicked."""

    clicked = Signal()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in PRESS_KEYS:
            self.clicked.emit()
        else:
            super().keyPressEvent(event)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        if event.button() is Qt.MouseButton.LeftButton:
            self.clicked.emit()
        super().mouseReleaseEvent(event)


class TopBar(QWidget):
    """The widgets of the bar, from left to right."""

    link_clicked = Signal(object)
    palette_requested = Signal()
    connect_requested = Signal()

    def __init__(self, cluster: ClusterModel, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._cluster = cluster
        self.setProperty("role", "topbar")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.setFixedHeight(HEIGHT)
        self.pill = HealthPill()
        self.pill.clicked.connect(lambda *_: self.link_clicked.emit(self._cluster.health.link))
        self.bootstrap = BootstrapBox()
        self._connect = LinkLabel(tr("Connect…"))
        self._connect.setToolTip(tr("Addresses for clients on this machine, in containers and elsewhere"))
        self._connect.setAccessibleName(tr("Connect a client"))
        self._connect.clicked.connect(lambda *_: self.connect_requested.emit())
        self._open = label(tr("▲ open to other machines"), "warn")
        self._open.setToolTip(tr(OPEN_TIP))
        self._open.hide()
        self._is_open = False
        self._added: list[QWidget] = []
        self._in = _Rate(tr("in", "traffic"), tr("Record bytes from producers"))
        self._out = _Rate(tr("out", "traffic"), tr("Record bytes to consumers"))
        self._controller = _ControllerLabel("")
        self._controller.setProperty("role", "value")
        self._controller.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self._controller.setCursor(Qt.CursorShape.PointingHandCursor)
        self._controller.clicked.connect(lambda: self.link_clicked.emit(Link.quorum()))
        self._keys = LinkLabel("")
        self._keys.setProperty("role", "hint")
        self._keys.setToolTip(tr("Run a command, or go to a thing, by part of its name"))
        self._keys.setAccessibleName(tr("Command palette"))
        self._keys.clicked.connect(lambda *_: self.palette_requested.emit())
        row = self._row = QHBoxLayout(self)
        row.setContentsMargins(12, 0, 14, 2)
        row.setSpacing(12)
        row.addWidget(self.pill)
        row.addWidget(self.bootstrap)
        row.addWidget(self._connect)
        row.addWidget(self._open)
        row.addSpacing(4)
        row.addWidget(self._in)
        row.addSpacing(10)
        row.addWidget(self._out)
        row.addSpacing(16)
        self._controller_name = label(tr("controller"), "muted")
        row.addWidget(self._controller_name)
        row.addWidget(self._controller)
        row.addStretch(1)
        row.addWidget(self._keys)
        self.refresh()

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Hide what does not fit: first the warning and the curves, then the controller, then the rates."""
        super().resizeEvent(event)
        width = self.width() - sum(widget.sizeHint().width() for widget in self._added)
        is_own = self._cluster.attachment is None
        for rate in (self._in, self._out):
            rate.curve.setVisible(width >= CURVES_FROM)
            rate.setVisible(is_own and width >= RATES_FROM)
        self._connect.setVisible(is_own and width >= RATES_FROM)
        self._open.setVisible(self._is_open and self.width() >= OPEN_FROM)
        for shown in (self._controller, self._controller_name):
            shown.setVisible(width >= CONTROLLER_FROM)

    def follow_palette(self, action: QAction) -> None:
        """Show the keys that open the command palette."""

        def show_keys() -> None:
            self._keys.setText(action.shortcut().toString(QKeySequence.SequenceFormat.NativeText) or action.text())

        action.changed.connect(show_keys)
        show_keys()

    def add_widget(self, widget: QWidget) -> None:
        """Put a widget at the left end."""
        self._added.append(widget)
        self._row.insertWidget(0, widget)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self.pill.set_theme(theme)
        self.bootstrap.set_theme(theme)
        self._in.curve.set_theme(theme)
        self._out.curve.set_theme(theme)

    def set_open(self, is_open: bool) -> None:
        """Show whether other machines can connect."""
        self._is_open = is_open
        self._open.setVisible(is_open and self.width() >= OPEN_FROM)

    def apply(self, changes: ChangeSet) -> None:
        """Refresh if something on show has changed."""
        if changes.touches(Part.HEALTH, Part.RATES, Part.QUORUM, Part.NODES):
            self.refresh()

    def refresh(self) -> None:
        """Show the present state."""
        cluster = self._cluster
        sign = HEALTH_SIGNS[cluster.health.level]
        self.pill.say(sign.glyph, sign.tone.value, cluster.health.text)
        self._in.show_rate(cluster.produce_rate, list(cluster.produce_history.values))
        self._out.show_rate(cluster.fetch_rate, list(cluster.fetch_history.values))
        leader = cluster.quorum.leader_id
        text = (
            tr("{id} ♛ epoch {epoch}").format(id=leader, epoch=cluster.quorum.epoch)
            if leader >= 0
            else UNKNOWN
            if cluster.attachment
            else tr("none")
        )
        if text != self._controller.text():
            self._controller.setText(text)
            self._controller.setToolTip(visible_lines(tr("Active controller: {controller}").format(controller=text)))
            self._controller.setAccessibleName(self._controller.toolTip())
