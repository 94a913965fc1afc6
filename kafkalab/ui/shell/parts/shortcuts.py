"""User-defined keyboard shortcuts."""

from typing import Final

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QApplication, QWidget

from kafkalab.ui.bridge.saved_items import SavedItems
from kafkalab.ui.widgets.actions import Action, ActionRegistry

OLD_ACTION_IDS: Final = {
    "go.flow": ("go.cluster",),
    "go.flow.flow": ("go.cluster.flow",),
    "go.findings.all": ("go.clients.errors",),
    "go.access": ("go.access.refusals", "go.cluster.refusals"),
    "go.cluster.acls": ("go.access.acls",),
    "go.cluster.main": ("go.cluster.details",),
    "go.topic.partitions": ("go.topic.replicas",),
    "go.topic.settings": ("go.topic.details",),
    "go.client.summary": ("go.groups.offsets", "go.client.offsets", "go.clients.summary"),
    "go.client.requests": ("go.clients.requests",),
    "go.client.rebalances": ("go.groups.rebalances",),
    "go.client.in_flight": ("go.groups.in_flight",),
    "go.client.topology": ("go.groups.topology",),
    "go.trace.records": ("go.groups.ledger", "go.client.ledger", "go.topic.ledger"),
    "go.faults.all": ("go.held.all", "go.rules.all"),
}
"""The former ids of each action. If several have a saved shortcut, the last one applies."""


class Shortcuts(QObject):
    """Applies the user's saved keyboard shortcuts to each action when it is registered. No two actions may share a shortcut, because Qt
    ignores ambiguous shortcuts.
    """

    def __init__(self, registry: ActionRegistry, saved: SavedItems) -> None:
        super().__init__(registry)
        self._registry = registry
        self._saved = saved
        self.defaults: dict[str, QKeySequence] = {}
        self._in_use: dict[str, str] = {}
        """Each action's current shortcut as text, keyed by action id. Cached because querying Qt for every shortcut is slow."""
        registry.added.connect(self._load)
        app = QApplication.instance()
        assert isinstance(app, QApplication)
        app.focusChanged.connect(self._watch_focus)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Prevent text fields from consuming the command palette shortcut. On X11 and macOS, they treat Ctrl+K as "delete to end
        of line".
        """
        if event.type() == QEvent.Type.ShortcutOverride and isinstance(event, QKeyEvent):
            return QKeySequence(event.keyCombination()) == self._registry["go.palette"].shortcut()
        return False

    def _watch_focus(self, _old: QWidget | None, new: QWidget | None) -> None:
        # Install the event filter only on the focused widget. An application-wide filter would be called for every frame.
        if new is not None and new.window() is self._registry.parent() and new.testAttribute(Qt.WidgetAttribute.WA_InputMethodEnabled):
            new.installEventFilter(self)

    def holder(self, keys: QKeySequence, besides: str) -> Action | None:
        """Return the action that this shortcut would conflict with, if any."""
        text = keys.toString()
        if not text or text not in self._in_use.values():
            return None
        return next((entry for entry in self._registry if entry.id != besides and self._in_use.get(entry.id) == text), None)

    def assign(self, name: str, keys: QKeySequence) -> None:
        """Set or clear an action's shortcut, removing it from any other action that uses it."""
        if (other := self.holder(keys, name)) is not None:
            self.assign(other.id, QKeySequence())
        self._set(name, keys)
        chosen = None if keys == self.defaults[name] else keys.toString()
        outdated = dict.fromkeys(f"shortcuts/{old_id}" for old_id in OLD_ACTION_IDS.get(name, ()))
        self._saved.change({**outdated, f"shortcuts/{name}": chosen})

    def reset(self) -> None:
        """Restore all default shortcuts."""
        self._saved.change({f"shortcuts/{name}": None for name in self._saved.under("shortcuts/")})
        for name, keys in self.defaults.items():
            self._set(name, keys)

    def _set(self, name: str, keys: QKeySequence) -> None:
        self._registry[name].setShortcut(keys)
        self._in_use[name] = keys.toString()

    def _load(self, entry: Action) -> None:
        default = self.defaults[entry.id] = self._registry[entry.id].shortcut()
        saved = default.toString()
        for action_id in (*OLD_ACTION_IDS.get(entry.id, ()), entry.id):
            saved = self._saved.text(f"shortcuts/{action_id}", saved)
        if not saved and default.isEmpty():
            return  # Most actions have no shortcut.
        keys = QKeySequence(saved)
        if saved and not keys.toString():
            keys = default
        self._set(entry.id, keys if self.holder(keys, entry.id) is None else QKeySequence())
