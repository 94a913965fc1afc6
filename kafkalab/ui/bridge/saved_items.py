"""Stores user-created items: filters, templates, topic formats, registry addresses, layouts, shortcuts and built-in clients.

The items have their own JSON file, so resetting the UI settings does not affect them. Several windows can share this file, because each
change is merged into it immediately under a lock. The file is never overwritten if it is corrupt or uses a newer format. In that case,
changes go to a second file, which is merged into the first once that has been fixed or moved away.
"""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from PySide6.QtCore import QByteArray, QLockFile, QObject, QSettings, Signal

from kafkalab.ui.bridge.files import replace_file
from kafkalab.ui.language import tr

FILE_NAME: Final = "saved-items.json"
PENDING_SUFFIX: Final = ".pending.json"
FORMAT_VERSION: Final = 1
LOCK_TIMEOUT_MS: Final = 3_000
FILTERS: Final = "filters/"
LAYOUTS: Final = "layouts/"
_OLD_FILTERS: Final = "records/filters"
_OLD_LAYOUTS: Final = "saved_layouts/"
OLD_KEYS: Final = (_OLD_FILTERS, _OLD_LAYOUTS, "templates/", "formats/", "shortcuts/")
"""The key prefixes under which earlier versions stored items in the UI settings."""


class _FileAccessError(Exception):
    """Raised when the saved items file cannot be read or written. The message gives the reason."""


class _ItemsFile:
    """A file of items. Its methods raise :class:`_FileAccessError`, unless they say otherwise."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self._items: dict[str, object] = {}
        self._stamp: tuple[int, ...] = ()

    def latest(self) -> dict[str, object]:
        """Return the items without raising an error. If the file has become unusable, they are the ones that were loaded last."""
        try:
            status = self.path.stat()
            if (stamp := (status.st_ino, status.st_mtime_ns, status.st_size)) != self._stamp:
                self._stamp = stamp
                self._items = self.read()
        except FileNotFoundError:
            self._stamp = ()
            self._items = {}
        except OSError, _FileAccessError:
            pass  # The error is reported on the next save.
        return self._items

    def problem(self) -> str:
        """Return the reason why the file cannot be read, or an empty string."""
        try:
            self.read()
        except _FileAccessError as error:
            return str(error)
        return ""

    def read(self) -> dict[str, object]:
        try:
            data = json.loads(self.path.read_bytes())
        except FileNotFoundError:
            return {}
        except OSError as error:
            raise _FileAccessError(error.strerror) from error
        except json.JSONDecodeError as error:
            raise _FileAccessError(tr("line {line} is invalid; fix the file or move it elsewhere").format(line=error.lineno)) from error
        except ValueError, RecursionError:
            data = None
        version, items = (data.get("version"), data.get("items")) if isinstance(data, dict) else (None, None)
        if isinstance(version, int) and version > FORMAT_VERSION:
            raise _FileAccessError(tr("the file was written by a newer version of KafkaLab (format {version})").format(version=version))
        if version != FORMAT_VERSION or not isinstance(items, dict):
            raise _FileAccessError(tr("the file is corrupt; fix it or move it elsewhere"))
        return items

    def write(self, items: dict[str, object]) -> None:
        text = json.dumps({"version": FORMAT_VERSION, "items": items}, ensure_ascii=False, indent=2) + "\n"
        try:
            # UTF-8 cannot encode a lone surrogate. "backslashreplace" writes it as an escape sequence that is also valid in JSON.
            replace_file(self.path, text.encode("utf-8", "backslashreplace"))
        except OSError as error:
            raise _FileAccessError(error.strerror or error) from error
        self._items = items
        self._stamp = ()

    def delete(self) -> None:
        try:
            self.path.unlink(missing_ok=True)
        except OSError as error:
            raise _FileAccessError(error.strerror) from error


class SavedItems(QObject):
    """A store of JSON values. The first part of a key is the kind of item, as in ``filters/big orders``."""

    failed = Signal(str)
    """Emitted with a user-facing message when a change could not be saved in the main file."""

    def __init__(self, path: Path) -> None:
        super().__init__()
        self.path = path
        self._main = _ItemsFile(path)
        self._pending = _ItemsFile(path.with_suffix(PENDING_SUFFIX))
        """The changes that were made while the main file was unusable. A null deletes an item."""
        self._unsaved: dict[str, object] = {}  # None deletes an item
        self._moving: tuple[QSettings, list[str]] | None = None

    def problem(self) -> str:
        """The reason the file cannot be used, or an empty string if it is usable."""
        if not (reason := self._main.problem()):
            return ""
        return self._loss_message(reason) if self._pending.problem() else self._detour_message(reason)

    def text(self, key: str, default: str) -> str:
        """Return the string item stored under ``key``, or ``default``."""
        value = self._all().get(key)
        return value if isinstance(value, str) else default

    def under(self, prefix: str) -> dict[str, object]:
        """Return the items whose keys start with ``prefix``, oldest first. The prefix is removed from the returned keys."""
        return {key.removeprefix(prefix): value for key, value in self._all().items() if key.startswith(prefix)}

    def put(self, key: str, value: object) -> None:
        """Save an item, or delete it if ``value`` is None."""
        self.change({key: value})

    def change(self, changes: Mapping[str, object]) -> None:
        """Apply a batch of updates and deletions. Earlier changes that could not be saved are retried at the same time."""
        self._unsaved.update(changes)
        try:
            if self._unsaved:
                self._write()
        except _FileAccessError as error:
            self.failed.emit(self._loss_message(str(error)))

    def take_from(self, settings: QSettings) -> None:
        """Migrate the items that an earlier version stored in the UI settings. Items are removed from the settings only after being saved
        to the items file.
        """
        if keys := [key for key in settings.allKeys() if key.startswith(OLD_KEYS)]:
            self._moving = settings, keys
            self.change(_migrate_settings({key: settings.value(key) for key in keys}))

    def _all(self) -> dict[str, object]:
        changes = self._pending.latest() | self._unsaved
        return _changed(self._main.latest(), changes) if changes else self._main.latest()

    def _write(self) -> None:
        lock = QLockFile(f"{self.path}.lock")
        if not lock.tryLock(LOCK_TIMEOUT_MS):
            is_taken = lock.error() is QLockFile.LockError.LockFailedError
            raise _FileAccessError(tr("another window is writing to the file") if is_taken else tr("the directory is not writable"))
        try:
            problem = self._store(self._unsaved)
        finally:
            lock.unlock()
        self._unsaved = {}
        if self._moving is not None:
            (settings, keys), self._moving = self._moving, None
            for key in keys:
                settings.remove(key)
            settings.sync()
        if problem:
            self.failed.emit(problem)

    def _store(self, changes: Mapping[str, object]) -> str:
        """Write changes to one of the files. Return a message for the user if it was not the main one."""
        try:
            items = self._main.read()
        except _FileAccessError as error:
            if self._pending.problem():
                raise
            self._pending.write({**self._pending.read(), **changes})
            return self._detour_message(str(error))
        if self._pending.problem():
            self._main.write(_changed(items, changes))
        else:
            self._main.write(_changed(items, {**self._pending.read(), **changes}))
            self._pending.delete()
        return ""

    def _detour_message(self, reason: str) -> str:
        text = tr("Cannot use {path}: {reason}. The file was not changed. Until it can be used again, new items are saved in {name}.")
        return text.format(path=self.path, reason=reason, name=self._pending.path.name)

    def _loss_message(self, reason: str) -> str:
        text = tr("Cannot use {path}: {reason}. The file was not changed. Anything you save now will be lost when this window closes.")
        return text.format(path=self.path, reason=reason)


def _changed(items: Mapping[str, object], changes: Mapping[str, object]) -> dict[str, object]:
    return {key: value for key, value in {**items, **changes}.items() if value is not None}


def encoded_layout(state: QByteArray) -> str:
    """Encode a dock layout as a string, so that it can be saved."""
    return bytes(state.toBase64().data()).decode()


def _migrate_settings(old: Mapping[str, object]) -> dict[str, object]:
    """Convert UI settings from an earlier version to saved items. A value that is not recognized is kept under its original key."""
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
    # Qt parses an unquoted value that contains commas as a list. Such values occur in hand-edited files.
    return ", ".join(map(str, value)) if isinstance(value, list) else "" if value is None else str(value)
