"""A panel that contains the log view, its overview bar and its buttons."""

from collections.abc import Callable

from PySide6.QtWidgets import QFrame, QPushButton, QSizePolicy, QWidget

from kafkalab.ui.language import tr
from kafkalab.ui.model.log_view.lanes import Scene
from kafkalab.ui.model.log_view.viewport import Fit
from kafkalab.ui.shell.context import WindowContext
from kafkalab.ui.shell.log_view.cells import CellReader
from kafkalab.ui.shell.log_view.record import RecordPane
from kafkalab.ui.theme.plain_text import visible_lines
from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import hairline, segment_button
from kafkalab.ui.widgets.boxes import hbox, vbox
from kafkalab.ui.widgets.log_picture.overview import Overview
from kafkalab.ui.widgets.log_picture.view import ZOOM_STEP, LogPicture


class LogPanel(QFrame):
    """A panel with the log view, its overview strip and its buttons.

    :param leading: controls to place to the left of the overview strip.
    """

    def __init__(self, context: WindowContext, make_scene: Callable[[], Scene], *leading: QWidget) -> None:
        super().__init__()
        self.picture = picture = LogPicture(context.cluster, make_scene)
        context.adopt(picture)
        self.overview = Overview(picture)
        self.record = RecordPane(context, picture, CellReader(context, picture, picture.redrawn, picture))
        self.zoom_out = _zoom_button("−", tr("Zoom out"), lambda: picture.zoom(ZOOM_STEP))
        self.zoom_in = _zoom_button("+", tr("Zoom in"), lambda: picture.zoom(1 / ZOOM_STEP))
        self.whole = segment_button(tr("Whole log"), tr("Shows the log from its first offset"))
        self.follow = segment_button(tr("Follow latest"), tr("Keeps the newest records in view"))
        self.whole.clicked.connect(lambda on: picture.follow(Fit.WHOLE if on else Fit.TAIL))
        self.follow.clicked.connect(lambda on: picture.follow(Fit.TAIL if on else None))
        picture.redrawn.connect(self._show_viewport)
        buttons = (self.zoom_out, self.zoom_in, self.whole, self.follow)
        controls = hbox(*leading, (self.overview, 1), *buttons, margins=(DOCK_PADDING - 3, 6, DOCK_PADDING - 3, 3), spacing=6)
        vbox(picture, hairline(), controls, on=self, margins=3, spacing=0)
        self.setProperty("role", "card")
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Maximum)

    def _show_viewport(self) -> None:
        viewport = self.picture.viewport
        self.whole.setChecked(viewport.fit is Fit.WHOLE)
        self.follow.setChecked(viewport.follows)


def _zoom_button(sign: str, name: str, zoom: Callable[[], None]) -> QPushButton:
    button = QPushButton(sign)
    button.setAccessibleName(name)
    button.setToolTip(visible_lines(name))
    button.setAutoRepeat(True)
    button.clicked.connect(lambda: zoom())
    return button
