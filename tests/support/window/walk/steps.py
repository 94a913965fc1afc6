"""Chooses the steps of the random walk. Each step is logged before it runs, so that a crash can be traced to the step that caused it."""

from collections.abc import Callable, Sequence
from functools import partial
from random import Random
from typing import NamedTuple

from PySide6.QtCore import QEvent, QPoint, QPointF, Qt
from PySide6.QtGui import QAction, QContextMenuEvent, QHelpEvent, QWheelEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractItemView,
    QApplication,
    QComboBox,
    QDialog,
    QDockWidget,
    QLineEdit,
    QMenu,
    QWidget,
)

from kafkalab.ui.main_window import MainWindow
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.widgets.windows import visible_windows
from tests.support.window.walk.limits import may_type, may_use

TEXTS = (
    "0", "1", "-1", "3", "1e99", "nan", "9" * 22, "2 h ago", "-9999999h", "25:61", "(", "[", '"', "<b>x</b>", "topic:", "size>", "!",
    "latency>1", '{"a":1}', "%s{0}", " ", "주문", "²", "a&b",
)  # fmt: skip
KEYS = tuple(Qt.Key[f"Key_{name}"] for name in ("Down", "Up", "Left", "Right", "End", "Home", "PageDown", "Plus", "Minus", "Escape"))
LEFT = Qt.MouseButton.LeftButton


class Step(NamedTuple):
    description: str
    run: Callable[[], object]


def random_name(rng: Random) -> str:
    """Generate a valid topic name. Mixing narrow and wide letters varies the rendered width in one-pixel steps."""
    length = rng.choice((rng.randint(0, 8), rng.randint(8, 30), rng.randint(8, 30), rng.randint(30, 200)))
    return "t" + "".join(rng.choices("iiltaeomW-7", k=length))


def open_dialogs() -> list[QWidget]:
    return [dialog for dialog in visible_windows() if isinstance(dialog, QDialog)]


class StepChooser:
    """Chooses random steps. Each private method proposes one kind of step, or returns None if that kind of step is not currently
    possible.
    """

    def __init__(self, window: MainWindow, rng: Random) -> None:
        self._window = window
        self._context = window.context
        self._rng = rng

    def choose(self) -> Step:
        while True:
            if (step := self._any()) is not None:
                return step

    def _any(self) -> Step | None:
        if self._window.palette_panel.isVisible():
            # The palette could run any text command.
            return Step("close the palette", self._window.palette_panel.hide)
        if popup := QApplication.activePopupWidget():
            return self._in_popup(popup)
        if dialog := QApplication.activeModalWidget() or next(iter(open_dialogs()), None):
            if may_use(dialog) and self._rng.random() < 0.85:
                return self._input(dialog)
            return Step(f"close {type(dialog).__name__}", dialog.close)
        weights: dict[Callable[[], Step | None], int] = {
            self._select: 10,
            self._show_tab: 7,
            self._action: 12,
            self._resize: 3,
            self._resize_dock: 3,
            partial(self._input, self._window.stage.tab): 70,
            partial(self._input, self._window): 20,
        }
        return self._rng.choices(list(weights), list(weights.values()))[0]()

    def _in_popup(self, popup: QWidget) -> Step:
        items = [action for action in popup.actions() if action.isEnabled() and action.isVisible() and action.text()]
        if isinstance(popup, QMenu) and items and self._rng.random() < 0.8:
            item = self._rng.choice(items)
            return Step(f"menu item {item.text()!r}", partial(_activate, popup, item))
        return Step(f"close {type(popup).__name__}", popup.close)

    def _select(self) -> Step | None:
        cluster = self._context.cluster
        topics = [topic for topic in cluster.sorted_topics if not topic.internal]
        kinds: Sequence[list[Link]] = (
            [Link.node(node_id) for node_id in cluster.nodes],
            [Link.topic(name) for name in cluster.topics],
            [Link.of_partition(topic.name, number) for topic in topics for number in topic.partitions],
            [Link.group(name) for name in cluster.groups],
            [Link.application(name) for name in cluster.applications],
            [Link.client(key) for key in cluster.clients],
        )
        if not (links := self._rng.choice(kinds)):
            return None
        link = self._rng.choice(links)
        select = self._context.show_link if self._rng.random() < 0.5 else self._context.selection.select
        return Step(f"{select.__name__} {str(link)!r}", partial(select, link))

    def _show_tab(self) -> Step | None:
        return self._trigger([action.id for action in self._context.registry if action.id.startswith("go.")])

    def _action(self) -> Step | None:
        # A new theme restyles every widget, which costs as much as dozens of other steps.
        skipped = ("go.",) if self._rng.random() < 0.1 else ("go.", "theme.")
        return self._trigger([action.id for action in self._context.registry if not action.id.startswith(skipped)])

    def _trigger(self, names: list[str]) -> Step | None:
        self._context.registry.refresh()
        action = self._context.registry[self._rng.choice(names)]
        return Step(f"action {action.objectName()}", action.trigger) if action.isEnabled() and action.isVisible() else None

    def _resize(self) -> Step:
        width, height = self._rng.randint(700, 1600), self._rng.randint(450, 950)
        return Step(f"resize to {width} x {height}", partial(self._window.resize, width, height))

    def _resize_dock(self) -> Step | None:
        if (dock := self._pick(self._window, QDockWidget)) is None:
            return None
        size, direction = self._rng.randint(100, 500), self._rng.choice(list(Qt.Orientation))
        return Step(f"resize {_name(dock)} to {size}, {direction.name}", partial(self._window.resizeDocks, [dock], [size], direction))

    def _pick[W: QWidget](self, root: QWidget, kind: type[W]) -> W | None:
        usable = [
            widget for widget in root.findChildren(kind) if widget.isVisible() and widget.isEnabled() and widget.window() is root.window()
        ]
        return self._rng.choice(usable) if usable else None

    def _input(self, root: QWidget) -> Step | None:
        kinds = (self._press, self._type, self._choose_option, self._point_at_row, self._point_anywhere)
        return self._rng.choices(kinds, (25, 15, 10, 25, 25))[0](root)

    def _press(self, root: QWidget) -> Step | None:
        button = self._pick(root, QAbstractButton)
        return None if button is None else Step(f"press {_name(button)} {button.text()!r}", button.click)

    def _type(self, root: QWidget) -> Step | None:
        field = self._pick(root, QLineEdit)
        if field is None or field.isReadOnly() or not may_type(self._context):
            return None
        text = self._rng.choices(("", random_name(self._rng), self._rng.choice(TEXTS)), (3, 2, 5))[0]
        submits = self._rng.random() < 0.5
        return Step(f"{'submit' if submits else 'type'} {text!r} in {_name(field)}", partial(_enter, field, text, submits=submits))

    def _choose_option(self, root: QWidget) -> Step | None:
        box = self._pick(root, QComboBox)
        if box is None or not box.count():
            return None
        index = self._rng.randrange(box.count())
        if not box.model().index(index, 0).flags() & Qt.ItemFlag.ItemIsEnabled:
            return None
        return Step(f"choose {box.itemText(index)!r} in {_name(box)}", partial(_choose, box, index))

    def _point_at_row(self, root: QWidget) -> Step | None:
        view = self._pick(root, QAbstractItemView)
        return None if view is None else self._point(view.viewport(), self._position(view.viewport()))

    def _point_anywhere(self, root: QWidget) -> Step | None:
        position = self._position(root)
        widget = root.childAt(position)
        return None if widget is None else self._point(widget, widget.mapFrom(root, position))

    def _position(self, widget: QWidget) -> QPoint:
        """Pick a random point in a widget. Points near the top are more likely, because that is where a short list has its rows."""
        return QPoint(int(self._rng.random() * widget.width()), int(self._rng.random() ** 2 * widget.height()))

    def _point(self, widget: QWidget, at: QPoint) -> Step:
        on_screen, key, end = widget.mapToGlobal(at), self._rng.choice(KEYS), self._position(widget)
        modifier = self._rng.choice((Qt.KeyboardModifier.NoModifier, Qt.KeyboardModifier.ControlModifier))
        angle = self._rng.choice((-960, -120, 120, 960))
        gestures: dict[str, Callable[[], object]] = {
            "click": lambda: QTest.mouseClick(widget, LEFT, pos=at),
            "double-click": lambda: QTest.mouseDClick(widget, LEFT, pos=at),
            "context menu": lambda: QApplication.sendEvent(widget, QContextMenuEvent(QContextMenuEvent.Reason.Mouse, at, on_screen)),
            "tooltip": lambda: QApplication.sendEvent(widget, QHelpEvent(QEvent.Type.ToolTip, at, on_screen)),
            f"drag to {end.x()},{end.y()}": partial(_drag, widget, at, end),
            f"wheel {angle} {modifier.name}": partial(_turn_wheel, widget, at, angle, modifier),
            key.name: lambda: QTest.keyClick(widget, key),
        }
        gesture = self._rng.choice(["click", "click", *gestures])
        return Step(f"{gesture} at {at.x()},{at.y()} of {_name(widget)}", gestures[gesture])


def _name(widget: QWidget) -> str:
    return f"{type(widget.parent()).__name__}/{type(widget).__name__}({widget.accessibleName() or widget.objectName()!r})"


def _activate(menu: QMenu, item: QAction) -> None:
    menu.setActiveAction(item)
    QTest.keyClick(menu, Qt.Key.Key_Return)


def _enter(field: QLineEdit, text: str, *, submits: bool) -> None:
    field.setFocus()
    field.selectAll()
    field.insert(text)
    if submits:
        QTest.keyClick(field, Qt.Key.Key_Return)


def _choose(box: QComboBox, index: int) -> None:
    box.setCurrentIndex(index)
    box.activated.emit(index)


def _drag(widget: QWidget, start: QPoint, end: QPoint) -> None:
    QTest.mousePress(widget, LEFT, pos=start)
    QTest.mouseMove(widget, end)
    QTest.mouseRelease(widget, LEFT, pos=end)


def _turn_wheel(widget: QWidget, at: QPoint, angle: int, modifier: Qt.KeyboardModifier) -> None:
    local, on_screen = QPointF(at), QPointF(widget.mapToGlobal(at))
    event = QWheelEvent(
        local, on_screen, QPoint(), QPoint(0, angle), Qt.MouseButton.NoButton, modifier, Qt.ScrollPhase.NoScrollPhase, False
    )
    QApplication.sendEvent(widget, event)
