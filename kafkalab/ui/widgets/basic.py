"""Small widgets shared by the panels. The ``role`` property determines their style."""

from collections.abc import Callable, Sequence

from PySide6.QtCore import QAbstractItemModel, QEvent, QObject, QPointF, QRect, QRectF, QSignalBlocker, QSize, QStringListModel, Qt, Signal
from PySide6.QtGui import (
    QAccessible,
    QAccessibleAnnouncementEvent,
    QAction,
    QContextMenuEvent,
    QGuiApplication,
    QKeyEvent,
    QKeySequence,
    QMouseEvent,
    QPainter,
    QPaintEvent,
    QPalette,
    QPolygonF,
    QResizeEvent,
    QShowEvent,
)
from PySide6.QtWidgets import (
    QComboBox,
    QCompleter,
    QFrame,
    QLabel,
    QLayout,
    QLayoutItem,
    QMenu,
    QMessageBox,
    QPushButton,
    QSizePolicy,
    QStyleOptionComboBox,
    QWidget,
)

from kafkalab.ui.language import tr
from kafkalab.ui.terms import spans_of
from kafkalab.ui.theme.eliding import Fit, fit_sentence
from kafkalab.ui.theme.painter import Painter, TextDelegate
from kafkalab.ui.theme.plain_text import caption, original_part, visible, visible_lines, without_mnemonic
from kafkalab.ui.widgets.actions import ActionButton
from kafkalab.ui.widgets.boxes import STRETCH, hbox, set_background, vbox
from kafkalab.ui.widgets.term_places import TermPlaces

DOCK_PADDING = 14
DOCK_TITLE_HEIGHT = 30
PRESS_KEYS = (Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_Space)
"""The keyboard keys that activate a widget in the same way as a click."""
_HEADINGS = ("page-title", "title", "heading", "strong")
"""The ``role`` values that identify heading labels. Glossary terms are not underlined in headings."""


class _TermLabel(QLabel):
    """The base class for labels that underline glossary terms. The underlining adds no overhead for labels that contain no terms."""

    terms: TermPlaces | None = None

    def mark_terms(self, text: str, shown: str, show: Callable[[str], str] = visible) -> None:
        """Underline the glossary terms in the label. Call this at the end of the paint event."""
        if self.terms is not None:
            self.terms.clear()
        if spans_of(text) and self.property("role") not in _HEADINGS:
            self.terms = self.terms or TermPlaces(self)
            with Painter(self) as painter:
                painter.setPen(self.palette().color(self.foregroundRole()))
                self.terms.underline(painter, QRectF(self.contentsRect()), self.alignment(), text, shown, show)


class Label(_TermLabel):
    """A label that displays text without interpreting markup. Line breaks are kept if word wrap is on. Calling :meth:`text` or copying from
    the label gives the original text.
    """

    def __init__(self, text: str = "", *, wrap: bool = False) -> None:
        super().__init__()
        self._text = ""
        self.setTextFormat(Qt.TextFormat.PlainText)
        self.setWordWrap(wrap)
        self.setText(text)

    def setText(self, text: str) -> None:
        self._text = text
        super().setText(visible_lines(text) if self.wordWrap() else visible(text))

    def text(self) -> str:
        return self._text

    def clear(self) -> None:
        self.setText("")

    def paintEvent(self, event: QPaintEvent) -> None:
        super().paintEvent(event)
        if not self.wordWrap():
            show = visible if self.buddy() is None else without_mnemonic
            self.mark_terms(self._text, show(self._text), show)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.matches(QKeySequence.StandardKey.Copy) and self.hasSelectedText():
            QGuiApplication.clipboard().setText(self._selected_original())
        else:
            super().keyPressEvent(event)

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        if super().text() == self._text or not self.textInteractionFlags() & Qt.TextInteractionFlag.TextSelectableByMouse:
            super().contextMenuEvent(event)
            return
        # Use a custom menu, because Qt's default menu would copy the escaped text instead of the original.
        menu, text = QMenu(self), self._selected_original() if self.hasSelectedText() else self._text
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.addAction(tr("Copy"), lambda: QGuiApplication.clipboard().setText(text))
        menu.popup(event.globalPos())

    def _selected_original(self) -> str:
        # Convert the selection position, because Qt measures it in UTF-16 code units.
        start = len(super().text().encode("utf-16-le")[: 2 * self.selectionStart()].decode("utf-16-le", "ignore"))
        return original_part(self._text, start, start + len(self.selectedText()), has_lines=self.wordWrap())


def label(text: str = "", role: str = "", *, selectable: bool = False, wrap: bool = False) -> QLabel:
    """Create a label with a style sheet role: muted, title, heading, dock, mono, value, ok, warn, error or small."""
    made = Label(text, wrap=wrap)
    if role:
        made.setProperty("role", role)
    if selectable:
        made.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse | Qt.TextInteractionFlag.TextSelectableByKeyboard)
    return made


def warning_box(parent: QWidget, text: str, details: str = "") -> QMessageBox:
    """Create a message box that is deleted on close. The caller is responsible for adding any buttons other than OK and for opening the
    box.
    """
    box = QMessageBox(QMessageBox.Icon.Warning, "KafkaLab", visible_lines(text), parent=parent)
    box.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    box.setTextFormat(Qt.TextFormat.PlainText)
    box.setInformativeText(visible_lines(details))
    return box


class Completer(QCompleter):
    """Displays completions as plain text. A click outside the popup closes it and is also delivered to the clicked widget."""

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        popup = self.popup()
        assert popup is not None, "a completer makes its popup when it is asked for it"
        popup.setItemDelegate(TextDelegate(popup))
        # On Windows, Qt resends the click that closes a popup. Disable this, because the event filter below forwards the click on all
        # platforms.
        popup.setAttribute(Qt.WidgetAttribute.WA_NoMouseReplay)
        popup.installEventFilter(_ClickForwarder(popup))


class _ClickForwarder(QObject):
    """When the user presses a mouse button outside a popup, forwards the event to the window under the pointer."""

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() != QEvent.Type.MouseButtonPress or not isinstance(event, QMouseEvent) or not isinstance(watched, QWidget):
            return False
        place = event.globalPosition()
        if watched.geometry().contains(place.toPoint()):
            return False
        watched.hide()
        # Send the mouse press to the window rather than the widget, so that the window routes the matching release to the same widget. Send
        # it synchronously, because the release may be the very next event.
        if (window := QGuiApplication.topLevelAt(place.toPoint())) is not None:
            local = window.mapFromGlobal(place)
            QGuiApplication.sendEvent(window, QMouseEvent(event.type(), local, place, event.button(), event.buttons(), event.modifiers()))
        return True


def completer(words: Sequence[str] | QAbstractItemModel, parent: QWidget) -> QCompleter:
    """Create a completer that suggests ``words`` as the user types."""
    made = Completer(parent)
    made.setModel(words if isinstance(words, QAbstractItemModel) else QStringListModel(words, made))
    return made


def set_role(widget: QWidget, role: str) -> None:
    """Change a widget's role. Restyling is slow, so it is skipped if the role is unchanged."""
    if widget.property("role") != role:
        widget.setProperty("role", role)
        widget.style().unpolish(widget)
        widget.style().polish(widget)


def announce(widget: QWidget, text: str) -> None:
    """Make the screen reader announce ``text``, regardless of which widget has focus."""
    if QAccessible.isActive():
        QAccessible.updateAccessibility(QAccessibleAnnouncementEvent(widget, text))


def hairline() -> QFrame:
    """Create a one-pixel horizontal line."""
    line = QFrame()
    line.setProperty("role", "hairline")
    line.setFixedHeight(1)
    return line


class ElidedLabel(_TermLabel):
    """A label that elides its text to fit, and shows the full text in its tooltip.

    The label paints its own text instead of calling ``QLabel.setText``. That call lays out and repaints the whole window, which is too slow
    for metrics that change many times a second.
    """

    def __init__(self, text: str = "", role: str = "", fit: Fit = fit_sentence) -> None:
        super().__init__()
        self._whole = ""
        self._shown = ""
        self._tip = ""
        self._fit_text = fit
        self.setTextFormat(Qt.TextFormat.PlainText)
        if role:
            self.setProperty("role", role)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        self.setMinimumWidth(24)
        self.set_text(text)

    def set_text(self, text: str, tip: str = "") -> None:
        """Show as much of ``text`` as fits. ``tip`` is always part of the tooltip."""
        if spans_of(text) != spans_of(self._whole):
            self.update()
        elif text == self._whole and tip == self._tip:
            return
        self._whole, self._tip = text, tip
        self.setAccessibleName(text)
        self._fit()

    def whole_text(self) -> str:
        """The full text, before eliding."""
        return self._whole

    def text(self) -> str:
        """The displayed text, which may be elided."""
        return self._shown

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit()

    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        # Changing the label's style role may change its font, which affects how much of the text fits.
        if self.isVisible() and event.type() in (QEvent.Type.FontChange, QEvent.Type.StyleChange):
            self._fit()

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._fit()

    def sizeHint(self) -> QSize:
        metrics = self.fontMetrics()
        return QSize(metrics.horizontalAdvance(visible(self._whole)) + 2, metrics.height())

    def paintEvent(self, event: QPaintEvent) -> None:
        with Painter(self) as painter:
            painter.setPen(self.palette().color(self.foregroundRole()))
            painter.drawText(self.contentsRect(), int(self.alignment()) | int(Qt.TextFlag.TextSingleLine), self._shown)
        self.mark_terms(self._whole, self._shown)

    def _fit(self) -> None:
        shown = self._fit_text(self._whole, self.fontMetrics(), max(8, self.contentsRect().width()))
        if shown != self._shown:
            self._shown = shown
            self.update()
        whole = visible(self._whole)
        tip = "\n".join(filter(None, (whole if shown != whole else "", self._tip)))
        if tip != self.toolTip():
            self.setToolTip(visible_lines(tip))


class Chooser(QComboBox):
    """A combo box that paints its own arrow, because styling the arrow in a style sheet would require an image file."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self._names: tuple[str, ...] = ()
        self.setAccessibleName(name)
        self.setMinimumWidth(110)
        self.setItemDelegate(TextDelegate(self))

    def offer(self, names: Sequence[str], chosen: str) -> None:
        """Replace the combo box's items, and select ``chosen`` if it is among them. No signal is emitted, because only user changes should
        emit signals.
        """
        with QSignalBlocker(self):
            if tuple(names) != self._names:
                self._names = tuple(names)
                self.clear()
                self.addItems(names)
            if chosen in self._names and self.currentText() != chosen:
                self.setCurrentIndex(self._names.index(chosen))

    def initStyleOption(self, option: QStyleOptionComboBox) -> None:
        super().initStyleOption(option)
        option.currentText = visible(option.currentText)

    def paintEvent(self, event: QPaintEvent) -> None:
        super().paintEvent(event)
        painter = Painter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(self.palette().color(QPalette.ColorRole.PlaceholderText))
        middle = QPointF(self.width() - 13, self.height() / 2)
        painter.drawPolygon(QPolygonF([middle + QPointF(-4, -2), middle + QPointF(4, -2), middle + QPointF(0, 3)]))


def segment_button(text: str, tip: str = "") -> QPushButton:
    """Create a button for a segmented control, in which exactly one button is checked at a time."""
    made = QPushButton(text)
    made.setCheckable(True)
    made.setToolTip(visible_lines(tip))
    made.setProperty("role", "segment")
    return made


class LinkLabel(QPushButton):
    """A link: a flat button in the accent colour."""

    def __init__(self, text: str, parent: QWidget | None = None) -> None:
        super().__init__(caption(text), parent)
        self.setProperty("role", "link")
        self.setFlat(True)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setSizePolicy(QSizePolicy.Policy.Maximum, QSizePolicy.Policy.Fixed)


class FlowLayout(QLayout):
    """Lays out widgets in a row, wrapping to additional rows as needed."""

    def __init__(self, spacing: int = 8) -> None:
        super().__init__()
        self.setContentsMargins(0, 0, 0, 0)
        self.setSpacing(spacing)
        self._items: list[QLayoutItem] = []

    def addItem(self, item: QLayoutItem) -> None:
        self._items.append(item)

    def count(self) -> int:
        return len(self._items)

    # The argument names match Qt's signatures.
    def itemAt(self, index: int) -> QLayoutItem | None:
        return self._items[index] if 0 <= index < len(self._items) else None

    def takeAt(self, index: int) -> QLayoutItem | None:
        return self._items.pop(index) if 0 <= index < len(self._items) else None

    def expandingDirections(self) -> Qt.Orientation:
        return Qt.Orientation(0)

    def hasHeightForWidth(self) -> bool:
        return True

    def heightForWidth(self, width: int) -> int:
        return self._lay_out(QRect(0, 0, width, 0), move=False)

    def setGeometry(self, rect: QRect) -> None:
        super().setGeometry(rect)
        self._lay_out(rect, move=True)

    def sizeHint(self) -> QSize:
        return self.minimumSize()

    def minimumSize(self) -> QSize:
        size = QSize()
        for item in self._items:
            size = size.expandedTo(item.minimumSize())
        return size

    def _lay_out(self, rect: QRect, *, move: bool) -> int:
        x, y, row_height = rect.x(), rect.y(), 0
        for item in self._items:
            if item.isEmpty():
                continue
            hint = item.sizeHint()
            if x > rect.x() and x + hint.width() > rect.right() + 1:
                x, y, row_height = rect.x(), y + row_height + self.spacing(), 0
            if move:
                item.setGeometry(QRect(x, y, min(hint.width(), rect.width()), hint.height()))
            x += hint.width() + self.spacing()
            row_height = max(row_height, hint.height())
        return y + row_height - rect.y()


class EmptyState(QWidget):
    """The placeholder for an empty view. It describes what would normally appear in the view and provides a button to create that
    content.
    """

    def __init__(self, sentence: str, action: QAction | None = None, *, role: str = "stage", extra: QWidget | None = None) -> None:
        super().__init__()
        self._sentence = label(sentence, "muted", wrap=True)
        self._sentence.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self._sentence.setMaximumWidth(420)
        column = vbox(STRETCH, on=self, margins=DOCK_PADDING, spacing=12)
        row = hbox(STRETCH, (self._sentence, 8), STRETCH)
        column.addLayout(row)
        if action is not None:
            column.addWidget(ActionButton(action), 0, Qt.AlignmentFlag.AlignHCenter)
        if extra is not None:
            column.addWidget(extra, 0, Qt.AlignmentFlag.AlignHCenter)
        column.addStretch(2)
        set_background(self, role)
        self.setAccessibleName(sentence)

    def set_sentence(self, sentence: str) -> None:
        """Set the placeholder text."""
        self._sentence.setText(sentence)
        self.setAccessibleName(sentence)


class DockTitle(QWidget):
    """The title of a dock in small capitals, with the dock's controls on the right."""

    def __init__(self, title: str, *extras: QWidget) -> None:
        super().__init__()
        set_background(self, "dockbar")
        row = hbox(label(title.upper(), "dock"), STRETCH, on=self, margins=(DOCK_PADDING, 4, 10, 2), spacing=6)
        for extra in extras:
            row.addWidget(extra)
        self.setFixedHeight(DOCK_TITLE_HEIGHT)

    def sizeHint(self) -> QSize:
        # Include the height in the size hint, because a dock uses its title bar's size hint and ignores the fixed height.
        return QSize(super().sizeHint().width(), DOCK_TITLE_HEIGHT)

    def minimumSizeHint(self) -> QSize:
        return QSize(60, DOCK_TITLE_HEIGHT)


def release_focus(widget: QWidget, heir: QWidget | None = None) -> None:
    """If a widget that is about to disappear has the focus, give it to ``heir`` or to the parent. Otherwise, Qt would move it to the next
    widget, which might select one of its items.
    """
    focus, heir = widget.window().focusWidget(), heir or widget.parentWidget()
    if focus is not None and heir is not None and widget.isAncestorOf(focus):
        heir.setFocus()


class Banner(QFrame):
    """A message banner that spans the central pane, for example to report a failed command. Its text can be copied."""

    dismissed = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("role", "banner")
        self._text = label("", "", selectable=True, wrap=True)
        self._details = ""
        self._copy = QPushButton(tr("Copy details"))
        self._copy.clicked.connect(self._copy_details)
        self._close = QPushButton(tr("Dismiss"))
        self._close.clicked.connect(self.dismiss)
        self._row = hbox((self._text, 1), self._copy, self._close, on=self, margins=(DOCK_PADDING, 8, DOCK_PADDING, 8), spacing=8)
        self.buttons: list[ActionButton] = []
        self.hide()

    def say(self, text: str, *, error: bool, details: str = "", action: QAction | None = None) -> None:
        """Show a message. Optionally, pass ``details`` that the user can copy to the clipboard, and an ``action`` that fixes the
        problem.
        """
        set_role(self, "banner-error" if error else "banner")
        while self.buttons:
            button = self.buttons.pop()
            self._row.removeWidget(button)
            button.deleteLater()
        if action is not None:
            self.offer(action)
        self._details = details or text
        self._text.setText(text)
        self._copy.setVisible(error)
        self.setAccessibleName(text)
        self.show()
        announce(self, text)

    def offer(self, action: QAction) -> None:
        """Add a button to the current message, in front of the others."""
        self.buttons.insert(0, ActionButton(action))
        self._row.insertWidget(1, self.buttons[0])

    def dismiss(self) -> None:
        """Hide the message."""
        release_focus(self)
        self.hide()
        self.dismissed.emit()

    def dismiss_remark(self) -> None:
        """Hide the message, unless it reports an error or offers an action."""
        if not self.isHidden() and self._copy.isHidden() and not self.buttons:
            self.dismiss()

    @property
    def is_error(self) -> bool:
        """Whether an error is displayed."""
        return not self.isHidden() and not self._copy.isHidden()

    def text(self) -> str:
        """The message, or an empty string."""
        return self._text.text() if not self.isHidden() else ""

    def _copy_details(self) -> None:
        QGuiApplication.clipboard().setText(self._details)
