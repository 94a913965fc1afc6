"""Stores the window layout and user preferences. Missing or invalid values fall back to their defaults."""

from collections.abc import Collection
from pathlib import Path
from typing import Final

from PySide6.QtCore import QByteArray, QSettings

from kafkalab.cluster.saved import preferences
from kafkalab.common.switches import switch_value
from kafkalab.ui.bridge.saved_items import FILE_NAME, OLD_KEYS, SavedItems

LAYOUT_VERSION: Final = 1
"""Increment this when the docks change. A layout saved with another version is ignored."""
IDENTIFY_PROCESSES: Final = "identify_processes"
"""The settings key that controls whether nodes look up which local process opened each connection."""
REMOVE_EXITED_MEMBERS: Final = "remove_exited_members"
"""The settings key that remembers whether the app's own clusters remove group members whose process has exited."""
KEEP_OUTPUT: Final = preferences.KEEP_OUTPUT
"""The settings key that controls whether the output of programs is saved beside the cluster's data."""
EDITOR_COMMAND: Final = "editor_command"
"""The settings key for the command that opens a source file at a line."""


class WindowSettings:
    """Typed access to the settings file."""

    def __init__(self, store: QSettings) -> None:
        self._store = store

    @property
    def path(self) -> str:
        """The path of the settings file."""
        return self._store.fileName()

    def text(self, key: str, default: str, allowed: Collection[str] = ()) -> str:
        """Read a string setting. If ``allowed`` is given, only those values are accepted."""
        value = self._value(key, default)
        if not isinstance(value, str) or (allowed and value not in allowed):
            return default
        return value

    def flag(self, key: str, default: bool) -> bool:
        """Read a boolean setting."""
        is_on = switch_value(str(self._value(key, default)))
        return default if is_on is None else is_on

    def number(self, key: str, default: float, low: float, high: float) -> float:
        """Read a numeric setting that must be between ``low`` and ``high``."""
        try:
            value = float(str(self._value(key, default)))
        except ValueError:
            return default
        return value if low <= value <= high else default

    def blob(self, key: str) -> QByteArray:
        """Read saved Qt state. Returns an empty array if the state is missing or was saved with a different :data:`LAYOUT_VERSION`."""
        if self.number("layout/version", LAYOUT_VERSION, 0, 10_000) != LAYOUT_VERSION:
            return QByteArray()
        value = self._value(key)
        return value if isinstance(value, QByteArray) else QByteArray()

    def put(self, key: str, value: object) -> None:
        """Set a value. Call :meth:`save` to write it to disk."""
        self._store.setValue(key, value)

    def reset(self) -> None:
        """Reset the layout and preferences. User-created items, such as filters, are kept, even if an earlier version stored them in the
        settings file.
        """
        for key in self._store.allKeys():
            if not key.startswith(OLD_KEYS):
                self._store.remove(key)

    def open_saved_items(self) -> SavedItems:
        """Open the saved items file next to the settings file, migrating any items that an earlier version stored in the settings."""
        items = SavedItems(Path(self.path).with_name(FILE_NAME))
        items.take_from(self._store)
        return items

    def save(self) -> None:
        """Write the file."""
        self._store.setValue("layout/version", LAYOUT_VERSION)
        self._store.sync()

    def _value(self, key: str, default: object = None) -> object:
        return self._store.value(key, default)
