"""The action registry, shared by menus, context menus, shortcuts, buttons and the palette.

An action that cannot currently run is greyed out, and its tooltip gives the reason.
"""

from collections.abc import Callable, Collection, Iterator
from dataclasses import KW_ONLY, dataclass
from typing import Final, NamedTuple

from PySide6.QtCore import QObject, Signal
from PySide6.QtGui import QAction, QKeySequence
from PySide6.QtWidgets import QMenu, QPushButton, QWidget

from kafkalab.ui.model.core.capabilities import Capability
from kafkalab.ui.theme.plain_text import caption, visible_lines, without_mnemonic

ORDER_OF_OTHERS: Final = 50
SHORT_TITLE: Final = "short_title"
"""The ``QAction`` property that holds :attr:`Action.short_title`."""


@dataclass(frozen=True, slots=True)
class Action:
    """The definition of a user action. The menu bar, each page's ⋯ menu, context menus, the command palette and the shortcut editor are all
    generated from these definitions.
    """

    id: str
    """Saved shortcuts refer to this id, so it must never change."""
    title: str
    run: Callable[[], object]
    _: KW_ONLY
    short_title: str = ""
    """The text of its button in a page's heading, where the page already says what the action applies to."""
    menu: str = ""
    """The menu that lists the action. This is either a menu in the menu bar, or a context menu section (Records, Topic, Group or
    Clients). An action that sets ``on`` is listed there instead of in the menu bar.
    """
    bar: str = ""
    """The menu in the menu bar that also lists an action that sets ``on``. Use it sparingly: the menu bar has at most 60 entries."""
    order: int = ORDER_OF_OTHERS
    """The position in the menu, from 10 to 99. Actions are grouped by tens (10–19, 20–29 and so on), with a separator between groups."""
    submenu: str = ""
    """The title of the context menu's submenu that contains the action. A submenu appears at the position of its first action."""
    on: Collection[str] = ()
    """The pages and the kinds of item (such as topics) that the action applies to. The action appears in their context menus and ⋯
    menus.
    """
    shortcut: str | QKeySequence.StandardKey | None = None
    tip: str | Callable[[], str] = ""
    why_not: Callable[[], str] = str
    """Returns the reason why the action cannot run now, or an empty string if it can."""
    is_offered: Callable[[], bool] = lambda: True
    """Whether the action applies to this kind of cluster. If not, menus and the palette omit it."""
    label: Callable[[], str] | None = None
    """Returns a dynamic title, for example with the name of the selected node."""
    commands: Collection[str] = ()
    """The cluster commands that this action runs. If no action covers a command, a generic action is created that prompts for the command's
    arguments.
    """
    needs: Capability | None = None
    """The capability without which the action is disabled. By default, this follows from ``commands``."""
    destroys: bool = False
    checkable: bool = False
    in_palette: bool = True
    only_shows: bool = False
    """True if the action does not modify the cluster. Such actions stay available after the user rewinds. All File, View and Help actions
    are assumed to be read-only.
    """
    role: QAction.MenuRole = QAction.MenuRole.NoRole
    """The action's place in the application menu on macOS. Qt's default would guess the role from the title."""

    @property
    def menu_in_bar(self) -> str:
        """The title under which the action appears in the menu bar, if the bar has such a menu."""
        return self.bar or ("" if self.on else self.menu)

    @property
    def needs_live_cluster(self) -> bool:
        """Whether the action needs the live cluster, and is therefore disabled while the UI shows an earlier time."""
        return not (
            self.only_shows
            or self.menu in ("File", "View", "Help")
            or self.id.startswith(("go.", "view.", "layout.", "theme.", "time."))
            or self.id.endswith(".show")
        )


class _State(NamedTuple):
    label: str | None
    is_offered: bool
    is_enabled: bool
    tip: str


class ActionRegistry(QObject):
    """Holds a ``QAction`` for each action, keyed by action id."""

    refreshed = Signal()
    added = Signal(object)  # emits the new Action

    def __init__(self, owner: QWidget) -> None:
        super().__init__(owner)
        self._owner = owner
        self._actions: dict[str, tuple[Action, QAction]] = {}
        self._states: dict[str, _State] = {}
        self.is_paused = False
        """Whether :meth:`refresh` does nothing, because the owner is still being built and will refresh once at the end."""
        self.restriction: Callable[[str], str] = lambda name: ""
        """Given an action id, returns the reason why this session never has the action. Its buttons are then left out."""
        self.why_lacking: Callable[[Action], str] = lambda action: ""
        """Returns the reason why the session lacks what an action needs, or an empty string."""
        self.why_no_commands: Callable[[], str] = str
        """Returns the reason why actions that need the live cluster are disabled, or an empty string if they are enabled."""

    def add(self, *actions: Action) -> QAction:
        """Register actions, and return the ``QAction`` of the last one."""
        return [self._add(action) for action in actions][-1]

    def _add(self, action: Action) -> QAction:
        assert action.id not in self._actions, f"the action {action.id} exists already"
        shown = QAction(caption(action.title), self._owner)
        shown.setObjectName(action.id)
        shown.setProperty(SHORT_TITLE, action.short_title)
        shown.setCheckable(action.checkable)
        shown.setMenuRole(action.role)
        if action.shortcut is not None:
            shown.setShortcut(QKeySequence(action.shortcut))
        shown.setToolTip(visible_lines(_tip_of(action)))
        shown.triggered.connect(lambda *_: action.run())
        self._owner.addAction(shown)
        self._actions[action.id] = action, shown
        self.added.emit(action)
        return shown

    def __getitem__(self, name: str) -> QAction:
        return self._actions[name][1]

    def __contains__(self, name: str) -> bool:
        return name in self._actions

    def __iter__(self) -> Iterator[Action]:
        return (action for action, _ in self._actions.values())

    def definition(self, name: str) -> Action:
        """The action that was registered with this id."""
        return self._actions[name][0]

    def keys_of(self, name: str) -> str:
        """An action's current shortcut, in the platform's notation."""
        return self[name].shortcut().toString(QKeySequence.SequenceFormat.NativeText)

    def why_not_allowed(self, action: Action) -> str:
        """Return the reason why an action cannot run whatever is selected, or an empty string."""
        return (self.why_no_commands() if action.needs_live_cluster else "") or self.restriction(action.id) or self.why_lacking(action)

    def refresh(self) -> None:
        """Update the text, tooltip and enabled state of every action."""
        if self.is_paused:
            return
        for action, shown in self._actions.values():
            reason = self.why_not_allowed(action) or action.why_not()
            label = None if action.label is None else action.label()
            state = _State(label, action.is_offered(), not reason, reason or _tip_of(action))
            # Few actions change between two refreshes, and comparing is much cheaper than calling Qt.
            if state != self._states.get(action.id):
                self._states[action.id] = state
                if label is not None:
                    shown.setText(caption(label))
                shown.setVisible(state.is_offered)
                shown.setEnabled(state.is_enabled)
                shown.setToolTip(visible_lines(state.tip))
        self.refreshed.emit()


def _tip_of(action: Action) -> str:
    return action.tip if isinstance(action.tip, str) else action.tip()


def disable_item(menu: QMenu, item: QAction, reason: str) -> None:
    """If there is a reason, disable a menu item and show the reason as its tooltip."""
    if reason:
        item.setEnabled(False)
        item.setToolTip(visible_lines(reason))
        menu.setToolTipsVisible(True)


class ActionButton(QPushButton):
    """A push button that mirrors an action's text, tooltip and enabled state. If ``run`` is given, it is called instead of the action."""

    def __init__(
        self, action: QAction, parent: QWidget | None = None, *, text: str | None = None, run: Callable[[], object] | None = None
    ) -> None:
        super().__init__(parent)
        self._action = action
        self._text = text
        self.setObjectName(action.objectName())
        action.changed.connect(self._sync_with_action)
        self.clicked.connect(lambda *_: (run or action.trigger)())
        self._sync_with_action()

    def _sync_with_action(self) -> None:
        text = caption(self._text) if self._text else self._action.text()
        self.setText(text)
        self.setAccessibleName(without_mnemonic(self._action.text()))
        self.setToolTip(visible_lines(self._action.toolTip()))
        if not self._action.isEnabled() and self.window().focusWidget() is self and (parent := self.parentWidget()) is not None:
            # Qt would focus the next button, which a second key press would then click.
            parent.setFocus()
        self.setEnabled(self._action.isEnabled())
