"""Cards: framed panels that can be placed side by side, such as a field tree next to a hex dump."""

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFrame, QSizePolicy, QSplitter, QWidget

from kafkalab.ui.theme.tokens import DOCK_PADDING
from kafkalab.ui.widgets.basic import label
from kafkalab.ui.widgets.boxes import STRETCH, hbox, vbox

GAP: Final = 10


def card(*parts: QWidget) -> QFrame:
    """A framed panel."""
    frame = QFrame()
    frame.setProperty("role", "card")
    vbox(*parts, on=frame, margins=3, spacing=0)
    return frame


def splitter(orientation: Qt.Orientation, *parts: tuple[QWidget, int]) -> QSplitter:
    """Create a splitter that sizes widgets in the given proportions. The user can drag the gaps between the widgets to resize them."""
    made = QSplitter(orientation, childrenCollapsible=False, handleWidth=GAP)
    made.setStyleSheet("QSplitter::handle { background: transparent; }")
    for widget, share in parts:
        made.addWidget(widget)
        made.setStretchFactor(made.count() - 1, share)
    made.setSizes([share * 1_000 for _, share in parts])
    return made


def card_head(title: str, remark: QWidget) -> QWidget:
    """Create a card's header row."""
    head = QWidget()
    hbox(label(title, "strong"), (remark, 1), on=head, margins=(8, 6, 8, 4), spacing=8)
    return head


def titled_card(title: str, *parts: QWidget, remark: QWidget | None = None, controls: Sequence[QWidget] = ()) -> QFrame:
    """A card whose title lines up with the first column of a table."""
    head = QWidget()
    middle = STRETCH if remark is None else (remark, 1)
    hbox(label(title, "strong"), middle, *controls, on=head, margins=(DOCK_PADDING, 5, 8, 2), spacing=10)
    head.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
    return card(head, *parts)
