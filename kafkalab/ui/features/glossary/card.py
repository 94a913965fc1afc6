"""The glossary popup, which explains a term in two sentences and links to the related lesson."""

from collections.abc import Callable
from typing import Final, NamedTuple

from PySide6.QtCore import QEvent, QPoint, QRect, Qt, QTimer
from PySide6.QtGui import QCursor, QKeyEvent, QMouseEvent
from PySide6.QtWidgets import QFrame, QWidget
from shiboken6 import isValid

from kafkalab.learn.lessons.glossary import GlossaryTerm
from kafkalab.ui.theme.painter import show_tip
from kafkalab.ui.theme.plain_text import caption
from kafkalab.ui.widgets.basic import PRESS_KEYS, LinkLabel, announce, label
from kafkalab.ui.widgets.boxes import vbox
from kafkalab.ui.widgets.term_places import TermRequest

WIDTH: Final = 360
GAP: Final = 4
REACH: Final = 12
"""The glossary popup stays open while the mouse is within this many pixels of the term. This lets the user move the mouse from the term to
the popup.
"""
LOOK_MS: Final = 200


class TermLink(NamedTuple):
    """A clickable link in the glossary popup."""

    words: str
    follow: Callable[[], object]


def card_of(window: QWidget) -> TermCard:
    """Return the glossary popup. Each window has only one."""
    return window.findChild(TermCard, options=Qt.FindChildOption.FindDirectChildrenOnly) or TermCard(window)


class TermCard(QFrame):
    """The popup that explains a glossary term. It is an overlay widget rather than a tooltip, so that the user can click its link."""

    def __init__(self, window: QWidget) -> None:
        super().__init__(window)
        self.hide()
        self.term: GlossaryTerm | None = None
        self._window = window
        self._lead: TermLink | None = None
        self._area, self._source = QRect(), window
        self._has_keyboard = False
        self._focus_before: QWidget | None = None
        self._name, self._text, self._remark = label("", "strong"), label(wrap=True), label("", "muted", wrap=True)
        self.link = LinkLabel("")
        self.link.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.link.clicked.connect(self._open_link)
        self._column = vbox(self._name, self._text, self._remark, self.link, on=self, margins=(12, 9, 12, 9), spacing=5)
        self.setProperty("role", "term")
        self._watch = QTimer(self, interval=LOOK_MS)
        self._watch.timeout.connect(self.close_if_left)

    def explain(self, term: GlossaryTerm, lead: TermLink | None, asked: TermRequest) -> None:
        """Show a term's definition in a popup next to the widget that requested it."""
        _, widget, area, remark, focus = asked
        if self._has_keyboard and not focus:
            return
        show_tip(QPoint(), "", widget)
        self.term, self._lead, self._has_keyboard = term, lead, focus
        self._area = QRect(widget.mapTo(self._window, area.topLeft()), area.size())
        self._source = widget
        self._name.setText(term.name)
        self._text.setText(term.text)
        self._remark.setText(remark)
        self._remark.setVisible(bool(remark))
        self.link.setText(caption("" if self._lead is None else self._lead.words))
        self.link.setVisible(self._lead is not None)
        self.setAccessibleName(term.name)
        self.setAccessibleDescription(term.text)
        self.show()
        self._place()
        self.raise_()
        self._watch.start()
        if focus:
            if not self.hasFocus():
                self._focus_before = self._window.focusWidget()
            self.setFocus(Qt.FocusReason.PopupFocusReason)
            announce(self, f"{term.name}. {term.text} {self.link.text()}")

    def _place(self) -> None:
        """Prefer to place the definition popup above the term. Below a column header, the popup would cover the table rows."""
        room, area = self._window.rect().adjusted(GAP, GAP, -GAP, -GAP), self._area
        width = min(WIDTH, room.width())
        height = self._column.totalHeightForWidth(width)
        top = area.top() - GAP - height if area.top() - GAP - height >= room.top() else area.bottom() + GAP
        left = min(area.left() - REACH, room.right() - width)
        self.setGeometry(max(room.left(), left), max(room.top(), min(top, room.bottom() - height)), width, height)

    def close_if_left(self) -> None:
        """Close the glossary popup if its term is no longer visible. Also close it when it loses keyboard focus or, if it does not have the
        focus, when the mouse moves away.
        """
        if self._has_keyboard:
            is_wanted = self._window.focusWidget() is self
        else:
            pointer = self._window.mapFromGlobal(QCursor.pos())
            is_wanted = self.geometry().contains(pointer) or self._area.adjusted(-REACH, -REACH, REACH, REACH).contains(pointer)
        if not (is_wanted and isValid(self._source) and self._source.isVisible()):
            self._close()

    def _close(self) -> None:
        before, self._focus_before, self._has_keyboard = self._focus_before, None, False
        if before is not None and self._window.focusWidget() is self and isValid(before):
            before.setFocus(Qt.FocusReason.PopupFocusReason)
        self._watch.stop()
        self.hide()

    def _open_link(self) -> None:
        self._close()
        if self._lead is not None:
            self._lead.follow()

    def event(self, event: QEvent) -> bool:
        if (
            event.type() == QEvent.Type.ShortcutOverride
            and isinstance(event, QKeyEvent)
            and event.key() in (Qt.Key.Key_Escape, *PRESS_KEYS)
        ):
            # Accept the event so that a window shortcut does not consume the key press.
            event.accept()
            return True
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Follow the link when Return is pressed, and close the popup on Escape."""
        if event.key() in PRESS_KEYS:
            self._open_link()
        elif event.key() == Qt.Key.Key_Escape:
            self._close()
        else:
            super().keyPressEvent(event)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Close the glossary popup, because the click was probably meant for the widget underneath."""
        self._close()
