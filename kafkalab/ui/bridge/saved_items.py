"""What the user has written and named: filters, templates, formats of topics, registry addresses, layouts, shortcuts and programs.

The items are in a JSON file beside the window's settings, so resetting the window does not touch them. Each change is written
at once, under a lock and on top of what the file holds then, so several windows can share it. A file that is damaged or has a
newer format is never replaced: changes then last while the window is open.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from PySide6.QtCore import QByteArray, QLockFile, QObject, QSettings, Signal

from kafkalab.ui.bridge.files import replace_file
from kafkalab.ui.language import tr

FILE_NAME: Final = "saved-items.json"
FORMAT_VERSION: Final = 1
LOCK_TIMEOUT_MS: Final = 3_000
FILTERS: Final = "filters/"
LAYOUTS: Final = "layouts/"
_OLD_FILTERS: Final = "records/filters"
_OLD_LAYOUTS: Final = "saved_layouts/"
OLD_KEYS: Final = (_OLD_FILTERS, _OLD_LAYOUTS, "templates/", "formats/", "shortcuts/")
"""The beginnings of the keys under which earlier versions kept items in the window's settings."""


class _Unusable(Exception):
    """The file cannot be read or written; the message says why."""


class SavedItems(QObject):
    """Values of JSON by key. The first part of a key is the kind of item: ``filters/big orders``."""

    failed = Signal(str)
    """A change is not in the file; with a message for the user."""

    def __init__(self, path: Path) -> None:
        super().__init__()
        self.path = path
        self._items: dict[str, object] = {}
        self._stamp: tuple[int, ...] = ()
        self._unsaved: dict[str, object] = {}  # None deletes an item
        self._moving: tuple[QSettings, list[str]] | None = None

    def problem(self) -> str:
        """Why the file cannot be used; empty if it can."""
        try:
            self._read()
        except _Unusable as error:
            return self._message(error)
        return ""

    def text(self, key: str, default: str) -> str:
        """An item that is a string."""
        value = self._all().get(key)
        return value if isinstance(value, str) else default

    def under(self, prefix: str) -> dict[str, object]:
        """The items whose keys have this beginning, by the rest of their keys, the oldest first."""
        return {key.removeprefix(prefix): value for key, value in self._all().items() if key.startswith(prefix)}

    def put(self, key: str, value: object) -> None:
        """Save an item, or with None delete it."""
        self.change({key: value})

    def change(self, changes: Mapping[str, object]) -> None:
        """Save and delete items, with those that could not be saved before."""
        self._unsaved.update(changes)
        try:
            if self._unsaved:
                self._write()
        except _Unusable as error:
            self.failed.emit(self._message(error))

    def take_from(self, settings: QSettings) -> None:
        """Move the items that an earlier version has left in the window's settings. They stay there until this file has them."""
        if keys := [key for key in settings.allKeys() if key.startswith(OLD_KEYS)]:
            self._moving = settings, keys
            self.change(_converted({key: settings.value(key) for key in keys}))

    def _all(self) -> dict[str, object]:
        try:
            status = self.path.stat()
            if (stamp := (status.st_ino, status.st_mtime_ns, status.st_size)) != self._stamp:
                self._stamp = stamp
                self._items = self._read()
        except (OSError, _Unusable):
            pass  # What was read last stays in use, and the next change reports the problem.
        return _changed(self._items, self._unsaved) if self._unsaved else self._items

    def _read(self) -> dict[str, object]:
        try:
            data = json.loads(self.path.read_bytes())
        except FileNotFoundError:
            return {}
        except OSError as error:
            raise _Unusable(error.strerror) from error
        except json.JSONDecodeError as error:
            raise _Unusable(tr("it is damaged in line {line}; correct it or move it away").format(line=error.lineno)) from error
        except (ValueError, RecursionError):
            data = None
        version, items = (data.get("version"), data.get("items")) if isinstance(data, dict) else (None, None)
        if isinstance(version, int) and version > FORMAT_VERSION:
            raise _Unusable(tr("a newer KafkaLab wrote it, in format {version}").format(version=version))
        if version != FORMAT_VERSION or not isinstance(items, dict):
            raise _Unusable(tr("it is damaged; correct it or move it away"))
        return items

    def _write(self) -> None:
        lock = QLockFile(f"{self.path}.lock")
        if not lock.tryLock(LOCK_TIMEOUT_MS):
            is_taken = lock.error() is QLockFile.LockError.LockFailedError
            raise _Unusable(tr("another window is writing it") if is_taken else tr("its folder cannot be written"))
        try:
            items = _changed(self._read(), self._unsaved)
            text = json.dumps({"version": FORMAT_VERSION, "items": items}, ensure_ascii=False, indent=2) + "\n"
            # For a lone surrogate, the error handler writes the escape of JSON.
            replace_file(self.path, text.encode("utf-8", "backslashreplace"))
        except OSError as error:
            raise _Unusable(error.strerror or error) from error
        finally:
            lock.unlock()
        self._items, self._stamp, self._unsaved = items, (), {}
        if self._moving is not None:
            (settings, keys), self._moving = self._moving, None
            for key in keys:
                settings.remove(key)
            settings.sync()

    def _message(self, error: _Unusable) -> str:
        text = tr("{path} cannot be used: {reason}. The file is left as it is; what you save now lasts only while this window is open.")
        return text.format(path=self.path, reason=error)


def _changed(items: Mapping[str, object], changes: Mapping[str, object]) -> dict[str, object]:
    return {key: value for key, value in {**items, **changes}.items() if value is not None}


def encoded_layout(state: QByteArray) -> str:
    """The state of docks as an item."""
    return bytes(state.toBase64().data()).decode()


def _converted(old: Mapping[str, object]) -> dict[str, object]:
    """The items for values of the window's settings. A value that is not understood keeps its key."""
    items: dict[str, object] = {key: _text_of(value) for key, value in old.items()}
    for key, value in old.items():
        if key.startswith(_OLD_LAYOUTS) and isinstance(value, QByteArray) and (name := f"{key.rpartition('/')[0]}/name") in items:
            items[f"{LAYOUTS}{items.pop(name)}"] = items.pop(key)
    try:
        filters = json.loads(str(items.get(_OLD_FILTERS)))
    except ValueError:
        return items
    if isinstance(filters, dict):
        del items[_OLD_FILTERS]
        items.update({f"{FILTERS}{name}": text for name, text in filters.items()})
    return items


def _text_of(value: object) -> str:
    if isinstance(value, QByteArray):
        return encoded_layout(value)
    # Qt reads a value that has commas and no quotes, as a person would write it, as a list.
    return ", ".join(map(str, value)) if isinstance(value, list) else "" if value is None else str(value)
