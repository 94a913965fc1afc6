"""The registry of the window's actions, which menus, context menus, shortcuts, buttons and the palette share.

An action that cannot run now is greyed out, and its tooltip gives the reason.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass

from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtGui import QAction, QKeySequence
from PySide6.QtWidgets import QPushButton, QWidget

from kafkalab.ui.theme.plain_text import caption, visible_lines, without_mnemonic

Shortcut = str | QKeySequence.StandardKey


@dataclass(slots=True)
class RegisteredAction:
    """An action, and how menus and the palette show it."""

    name: str
    action: QAction
    menu: str
    tip: str | Callable[[], str]
    why_not: Callable[[], str] | None
    label: Callable[[], str] | None
    in_palette: bool
    title: str  # the text that does not depend on the selection

    @property
    def keys(self) -> str:
        """The shortcut as this system writes it."""
        return self.action.shortcut().toString(QKeySequence.SequenceFormat.NativeText)


class ActionRegistry(QObject):
    """Every action of the window by its name, such as ``node.kill``."""

    refreshed = Signal()
    added = Signal(object)  # RegisteredAction

    def __init__(self, owner: QWidget) -> None:
        super().__init__(owner)
        self._owner = owner
        self._actions: dict[str, RegisteredAction] = {}
        self.restriction: Callable[[str], str] = lambda name: ""
        """Why the cluster does not allow the action of this name at all; empty if it does."""

    def add(
        self,
        name: str,
        text: str,
        run: Callable[[], object],
        *,
        menu: str = "",
        shortcut: Shortcut | None = None,
        tip: str | Callable[[], str] = "",
        why_not: Callable[[], str] | None = None,
        label: Callable[[], str] | None = None,
        checkable: bool = False,
        in_palette: bool = True,
    ) -> QAction:
        """Register an action.

        ``why_not`` returns the reason why the action cannot run now, or an empty string when it can. ``label``, and
        ``tip`` where it is a function, return a text that depends on the state, such as the name of the selected node.
        """
        assert name not in self._actions, f"the action {name} exists already"
        action = QAction(caption(text), self._owner)
        action.setObjectName(name)
        action.setCheckable(checkable)
        # Otherwise macOS moves actions called "Settings" or "About" into the application menu.
        action.setMenuRole(QAction.MenuRole.NoRole)
        if shortcut is not None:
            action.setShortcut(QKeySequence(shortcut))
            action.setShortcutContext(Qt.ShortcutContext.WindowShortcut)
        action.setToolTip(visible_lines(tip if isinstance(tip, str) else tip()))
        action.triggered.connect(lambda *_: run())
        self._owner.addAction(action)
        self._actions[name] = RegisteredAction(name, action, menu, tip, why_not, label, in_palette, text)
        self.added.emit(self._actions[name])
        return action

    def __getitem__(self, name: str) -> QAction:
        return self._actions[name].action

    def __contains__(self, name: str) -> bool:
        return name in self._actions

    def __iter__(self) -> Iterator[RegisteredAction]:
        return iter(self._actions.values())

    def in_menu(self, menu: str) -> list[QAction]:
        """The actions of one menu of the menu bar, in order of registration."""
        return [entry.action for entry in self._actions.values() if entry.menu == menu]

    def refresh(self) -> None:
        """Update the text, tooltip and enabled state of every action."""
        for entry in self._actions.values():
            if entry.label is not None:
                text = caption(entry.label())
                if text != entry.action.text():
                    entry.action.setText(text)
            reason = self.restriction(entry.name) or (entry.why_not() if entry.why_not is not None else "")
            entry.action.setEnabled(not reason)
            entry.action.setToolTip(visible_lines(reason or (entry.tip if isinstance(entry.tip, str) else entry.tip())))
        self.refreshed.emit()


class ActionButton(QPushButton):
    """A push button that follows an action's text, tooltip and enabled state."""

    def __init__(self, action: QAction, parent: QWidget | None = None, *, text: str | None = None) -> None:
        super().__init__(parent)
        self._action = action
        self._text = text
        action.changed.connect(self._follow)
        self.clicked.connect(lambda *_: action.trigger())
        self._follow()

    def _follow(self) -> None:
        text = caption(self._text) if self._text else self._action.text()
        self.setText(text)
        self.setAccessibleName(without_mnemonic(self._action.text()))
        self.setToolTip(visible_lines(self._action.toolTip()))
        self.setEnabled(self._action.isEnabled())
