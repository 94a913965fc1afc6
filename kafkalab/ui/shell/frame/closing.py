"""An overlay that covers the window while the cluster shuts down. It lets the user quit without waiting."""

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QColor, QPaintEvent
from PySide6.QtWidgets import QFrame, QProgressBar, QPushButton, QVBoxLayout, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.theme.painter import Painter
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.boxes import STRETCH, hbox, vbox

CARD_WIDTH = 380


class ClosingOverlay(QWidget):
    """Shows which nodes are still running while the app shuts down. The *Quit now* button kills them."""

    quit_now = Signal()

    def __init__(self, window: QWidget, cluster: ClusterModel) -> None:
        super().__init__(window)
        self._cluster = cluster
        self._window = window
        self._card = QFrame()
        self._card.setProperty("role", "card")
        self._card.setFixedWidth(CARD_WIDTH)
        self._text = label(tr("Stopping the cluster"), "heading")
        self._detail = label("", "muted", wrap=True)
        self._bar = QProgressBar()
        self._bar.setTextVisible(False)
        self._bar.setFixedHeight(6)
        self._now = QPushButton(tr("Quit now"))
        self._now.setToolTip(
            tr("Kills the nodes that are still running. No acknowledged records are lost, but the next startup will take longer.")
        )
        self._now.clicked.connect(self._give_up)
        column = vbox(self._text, self._bar, self._detail, on=self._card, margins=(18, 16, 18, 16), spacing=10)
        row = hbox(STRETCH, self._now)
        column.addLayout(row)
        whole = QVBoxLayout(self)
        whole.addWidget(self._card, 0, Qt.AlignmentFlag.AlignCenter)
        self.hide()

    def begin(self) -> None:
        """Show the overlay."""
        # Install the event filter only when the overlay is shown, because the filter adds overhead to every frame.
        self._window.installEventFilter(self)
        self.setGeometry(self._window.rect())
        self.refresh()
        self.show()
        self.raise_()
        self._now.setFocus(Qt.FocusReason.OtherFocusReason)

    def refresh(self) -> None:
        """Update the progress bar and the list of running nodes."""
        nodes = list(self._cluster.nodes.values())
        left = sorted(node.name for node in nodes if not node.is_down)
        self._bar.setRange(0, max(1, len(nodes)))
        self._bar.setValue(len(nodes) - len(left))
        self._detail.setText(
            tr("Still running: {left}.").format(left=", ".join(left)) if left else tr("All nodes have stopped. Closing files.")
        )
        self._card.setAccessibleName(self._detail.text())

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if watched is self._window and event.type() == QEvent.Type.Resize and self.isVisible():
            self.setGeometry(self._window.rect())
        return super().eventFilter(watched, event)

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = Painter(self)
        painter.fillRect(self.rect(), QColor(0, 0, 0, 140))

    def _give_up(self) -> None:
        self._now.setEnabled(False)
        self._text.setText(tr("Killing the remaining nodes"))
        self.quit_now.emit()
