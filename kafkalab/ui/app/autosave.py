"""Keeps a file up to date with a value that changes often."""

import logging
import threading
from typing import Final

from PySide6.QtCore import QObject, QTimer

from kafkalab.cluster.data_dir.json_file import UnusableFile
from kafkalab.ui.app.session import Session

_log = logging.getLogger(__name__)

SAVE_DELAY_MS: Final = 3_000
"""The changes within this time are saved together."""


class Autosave[T](QObject):
    """Saves in the background after a change, and once more when its session ends.

    :param description: what is saved, for the log.
    """

    def __init__(self, session: Session, empty: T, description: str) -> None:
        super().__init__(session)
        self._context = session.window.context
        self._latest = empty
        self._written = empty
        self._description = description
        self._writing = threading.Lock()
        self._is_saving = False
        self._timer = QTimer(self, singleShot=True, interval=SAVE_DELAY_MS)
        self._timer.timeout.connect(self._save_in_background)
        self._context.closing.connect(self._finish)

    def _current(self) -> T:
        """Return the value to save, according to the live model."""
        raise NotImplementedError

    def _store(self, value: T) -> None:
        """Replace the file. This is called on any thread.

        :raises UnusableFile: if the existing file must not be overwritten.
        """
        raise NotImplementedError

    def _may_write(self) -> bool:
        return self._is_saving

    def _note_loaded(self, value: T) -> None:
        self._latest = value
        self._written = value

    def _save_soon(self) -> None:
        if self._may_write() and not self._timer.isActive():
            self._timer.start()

    def _take_snapshot(self) -> bool:
        """Update the latest value, and return whether the file is out of date."""
        if not self._may_write():
            return False
        self._latest = self._current()
        return self._latest != self._written

    def _save_in_background(self) -> None:
        if self._take_snapshot():
            self._context.jobs.start(lambda _: self._write())

    def _finish(self) -> None:
        self._timer.stop()
        if self._take_snapshot():
            self._write()
        self._is_saving = False

    def _write(self) -> None:
        """Write the latest snapshot. After a failure, the next change or the end of the session writes it again."""
        with self._writing:
            value = self._latest
            if value == self._written:
                return
            try:
                self._store(value)
            except UnusableFile as error:
                _log.debug("did not save %s: %s", self._description, error)
            except OSError as error:
                _log.warning("could not save %s: %s", self._description, error)
            else:
                self._written = value
