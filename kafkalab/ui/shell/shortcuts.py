"""The user's own keys for actions."""

from __future__ import annotations

from PySide6.QtCore import QObject
from PySide6.QtGui import QKeySequence

from kafkalab.ui.bridge.saved_items import SavedItems
from kafkalab.ui.widgets.actions import ActionRegistry, RegisteredAction


class Shortcuts(QObject):
    """Applies saved keys to actions as they are registered. No two actions get the same keys, for Qt would run neither."""

    def __init__(self, registry: ActionRegistry, saved: SavedItems) -> None:
        super().__init__(registry)
        self._registry = registry
        self._saved = saved
        self.defaults: dict[str, QKeySequence] = {}
        registry.added.connect(self._load)

    def holder(self, keys: QKeySequence, besides: str) -> RegisteredAction | None:
        """Another action that has these keys."""
        if keys.isEmpty():
            return None
        return next((entry for entry in self._registry if entry.name != besides and entry.action.shortcut() == keys), None)

    def assign(self, name: str, keys: QKeySequence) -> None:
        """Give an action these keys, or none. Another action that has them loses them."""
        if (other := self.holder(keys, name)) is not None:
            self.assign(other.name, QKeySequence())
        self._registry[name].setShortcut(keys)
        self._saved.put(f"shortcuts/{name}", None if keys == self.defaults[name] else keys.toString())

    def reset(self) -> None:
        """Give all actions their original keys."""
        self._saved.change({f"shortcuts/{name}": None for name in self._saved.under("shortcuts/")})
        for name, keys in self.defaults.items():
            self._registry[name].setShortcut(keys)

    def _load(self, entry: RegisteredAction) -> None:
        default = self.defaults[entry.name] = entry.action.shortcut()
        saved = self._saved.text(f"shortcuts/{entry.name}", default.toString())
        keys = QKeySequence(saved)
        if saved and not keys.toString():
            keys = default
        entry.action.setShortcut(keys if self.holder(keys, entry.name) is None else QKeySequence())
