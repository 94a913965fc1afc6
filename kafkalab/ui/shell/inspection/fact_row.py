"""One row of the inspector."""

import re
from collections.abc import Callable
from typing import Final

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QContextMenuEvent, QGuiApplication, QKeyEvent, QMouseEvent, QResizeEvent
from PySide6.QtWidgets import QLabel, QMenu, QPushButton, QSizePolicy, QWidget

from kafkalab.ui.itemmodels.inspected import Fact
from kafkalab.ui.language import tr
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.model.diagnoses.notice import NoticeAction
from kafkalab.ui.shell.parts.selection import Selection
from kafkalab.ui.theme.eliding import fit_facts, fit_name
from kafkalab.ui.theme.plain_text import caption, visible, visible_lines
from kafkalab.ui.theme.tokens import ROW_HEIGHT
from kafkalab.ui.widgets.basic import PRESS_KEYS, ElidedLabel, label, set_role
from kafkalab.ui.widgets.boxes import set_background

SPACING: Final = 10
LABEL_SHARE: Final = 0.45
"""The fraction of the row width given to the label when the label and value do not both fit."""
LONG_WORD: Final = 16
WORDS_MARGIN: Final = 4
_BREAK: Final = "\u200b"
"""Zero-width space: allows a line break within a word."""


def _value_role(fact: Fact) -> str:
    plain = fact.tone in (Tone.TEXT, Tone.OFF)
    if fact.prose:
        return "" if plain else fact.tone.value
    return "mono" if plain else f"mono-{fact.tone.value}"


def breakable(text: str) -> str:
    """Allow line breaks within long ids. Otherwise, the longest word would determine the label's minimum width."""
    return " ".join(_breakable_word(word) if len(word) > LONG_WORD else word for word in text.split(" "))


def _breakable_word(word: str) -> str:
    """Break an id after its separators, and anywhere in a part that is still too long."""
    parts = re.findall(r"[^-._]+[-._]?|[-._]", word)
    return _BREAK.join(_BREAK.join(part) if len(part) > LONG_WORD else part for part in parts)


class FactRow(QWidget):
    """A property row, with the name on the left and the value on the right. A row with a link is clickable.

    Metric values are truncated to one line, so that frequent updates do not change the row height. Descriptive text rarely changes, so it
    is word-wrapped.
    """

    def __init__(self, selection: Selection, act: Callable[[NoticeAction], None]) -> None:
        super().__init__()
        self._selection = selection
        self._act = act
        self._fact: Fact | None = None
        self._button: QPushButton | None = None
        self._label = ElidedLabel("", "muted", fit_name)
        self._label.setParent(self)
        self._label.setAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter)
        self._words: QLabel | None = None
        self._value = ElidedLabel("", "mono", fit_facts)
        self._value.setParent(self)
        self._value.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        policy = QSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Minimum)
        policy.setHeightForWidth(True)
        self.setSizePolicy(policy)
        set_background(self, "fact")

    def show_fact(self, fact: Fact) -> None:
        """Show a property, unless it is already displayed."""
        if fact == self._fact:
            return
        self._fact = fact
        self._label.set_text(fact.label)
        if fact.prose:
            self._show_wrapped_text(fact)
        else:
            self._show_value(fact)
        self.setCursor(Qt.CursorShape.PointingHandCursor if fact.link is not None else Qt.CursorShape.ArrowCursor)
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus if fact.link is not None else Qt.FocusPolicy.NoFocus)
        self.setAccessibleName(f"{fact.label}: {fact.value}")
        self._show_button(fact)
        self._place()

    def _show_value(self, fact: Fact) -> None:
        self._value.set_text(fact.value, fact.tip)
        set_role(self._value, _value_role(fact))
        if self._words is not None and not self._words.isHidden():
            self._words.hide()
            self._value.show()
            self.updateGeometry()

    def _show_wrapped_text(self, fact: Fact) -> None:
        if self._words is None:
            self._words = label("", wrap=True)
            self._words.setParent(self)
            self._words.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignTop)
            # Align the first line of the value with the property name.
            self._words.setContentsMargins(0, WORDS_MARGIN, 0, WORDS_MARGIN)
        words = breakable(visible(fact.value))
        if self._words.text() != words or self._words.isHidden():
            self._words.setText(words)
            self.updateGeometry()
        self._words.setToolTip(visible_lines("" if fact.tip == fact.value else fact.tip))
        set_role(self._words, _value_role(fact))
        self._value.hide()
        self._words.show()

    def _show_button(self, fact: Fact) -> None:
        if fact.action is None:
            if self._button is not None:
                self._button.hide()
            return
        if self._button is None:
            self._button = QPushButton(self)
            self._button.setProperty("role", "link")
            self._button.clicked.connect(self._run_action)
        self._button.setText(caption(fact.action.label))
        self._button.setAccessibleName(f"{fact.action.label}: {fact.label}")
        self._button.show()

    # --- room ----------------------------------------------------------------------------------------
    # Avoid QLayout here. Values change many times a second, and each change would trigger a relayout of the whole inspector.

    def _widths(self, width: int) -> tuple[int, int, int]:
        """Return the widths of the name, the value and the button for the given row width.

        If the value needs more space, the name is limited to the fraction of the row width given by ``LABEL_SHARE``.
        """
        shown = self._button is not None and not self._button.isHidden()
        button = self._button.sizeHint().width() if shown and self._button is not None else 0
        room = max(width - (SPACING + button if button else 0), 0)
        name = self._label.sizeHint().width()
        share = int(room * LABEL_SHARE)
        if name > share:
            is_prose = self._fact is not None and self._fact.prose
            value = room if is_prose else self._value.sizeHint().width()
            name = min(name, max(share, room - SPACING - value))
        return name, max(room - SPACING - name, 0), button

    def _place(self) -> None:
        name, value, button = self._widths(self.width())
        self._label.setGeometry(0, 0, name, ROW_HEIGHT)
        shown: QLabel = self._words if self._words is not None and not self._words.isHidden() else self._value
        shown.setGeometry(name + SPACING, 0, value, self.height())
        if button and self._button is not None:
            self._button.setGeometry(self.width() - button, 0, button, ROW_HEIGHT)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._place()

    def sizeHint(self) -> QSize:
        return QSize(0, self.heightForWidth(self.width()))

    def minimumSizeHint(self) -> QSize:
        return QSize(0, ROW_HEIGHT)

    def heightForWidth(self, width: int) -> int:
        if self._words is None or self._words.isHidden():
            return ROW_HEIGHT
        return max(self._words.heightForWidth(self._widths(width)[1]), ROW_HEIGHT)

    def _run_action(self) -> None:
        if self._fact is not None and self._fact.action is not None:
            self._act(self._fact.action)

    @property
    def fact(self) -> Fact | None:
        """The displayed property."""
        return self._fact

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in PRESS_KEYS and self._fact is not None and self._fact.link is not None:
            self._selection.select(self._fact.link)
        else:
            super().keyPressEvent(event)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        if event.button() is Qt.MouseButton.LeftButton and self._fact is not None and self._fact.link is not None:
            self._selection.select(self._fact.link)
        super().mouseReleaseEvent(event)

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        fact = self._fact
        if fact is None:
            return
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.addAction(tr("Copy value"), lambda: QGuiApplication.clipboard().setText(fact.value))
        menu.addAction(tr("Copy name and value"), lambda: QGuiApplication.clipboard().setText(f"{fact.label}\t{fact.value}"))
        if fact.link is not None:
            link = fact.link
            menu.addAction(caption(tr("Go to {thing}").format(thing=link)), lambda: self._selection.select(link))
        menu.popup(event.globalPos())
