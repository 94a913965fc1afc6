"""Feeds a history from an opened file, as fast as the window stays usable."""

from __future__ import annotations

import logging
from time import perf_counter
from typing import Final

from PySide6.QtCore import QObject, QTimer, Signal

from kafkalab.engine.recording.recording import Recording
from kafkalab.ui.model.history import ModelHistory

_log = logging.getLogger(__name__)

SLICE_S: Final = 0.03


class RecordingFeed(QObject):
    """The moments that it has read can be shown while it goes on."""

    changed = Signal(object)  # ChangeSet
    advanced = Signal()
    """After each slice of work, and at the end."""

    def __init__(self, recording: Recording, history: ModelHistory, parent: QObject) -> None:
        super().__init__(parent)
        self.is_damaged = False
        """Whether it has stopped at a frame that makes no sense."""
        self._history = history
        self._frames = recording.frames()
        self._timer = QTimer(self, interval=0)
        self._timer.timeout.connect(self.read_some)
        history.read_from(recording)
        self._timer.start()

    @property
    def is_reading(self) -> bool:
        """Whether frames are left."""
        return self._timer.isActive()

    def stop(self) -> None:
        """Leave the other frames unread."""
        self._timer.stop()

    def read_some(self) -> None:
        """Work for one slice of time."""
        until_s = perf_counter() + SLICE_S
        try:
            for frame in self._frames:
                self.changed.emit(self._history.apply(*frame))
                if perf_counter() >= until_s:
                    break
            else:
                self.stop()
        except Exception:  # The reader checks the types in a stranger's file, but not whether its facts fit together.
            _log.debug("a frame of a recording makes no sense", exc_info=True)
            self.is_damaged = True
            self.stop()
        self.advanced.emit()
