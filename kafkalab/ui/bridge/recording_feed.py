"""Loads a recording file into the UI's playback history. Loading is incremental, so the UI stays responsive."""

import logging
from time import perf_counter
from typing import Final

from PySide6.QtCore import QObject, QTimer, Signal

from kafkalab.analysis.recording.recording import Recording
from kafkalab.analysis.recording.state import FoldedState
from kafkalab.ui.model.rewind.history import ModelHistory

_log = logging.getLogger(__name__)

SLICE_S: Final = 0.03


class RecordingFeed(QObject):
    """Loads a recording file. The part that has been loaded can be displayed while loading continues."""

    changed = Signal(object)  # ChangeSet
    advanced = Signal()
    """Emitted each time another part of the recording has been loaded, and when loading finishes."""
    finished = Signal()

    def __init__(self, recording: Recording, history: ModelHistory, opens_at_ms: float, parent: QObject) -> None:
        super().__init__(parent)
        self.is_damaged = False
        """Whether loading stopped early because the recording contains invalid data."""
        self.state = FoldedState()
        """The gauges after the part that has been loaded."""
        self._history = history
        self._frames = recording.frames()
        self._timer = QTimer(self, interval=0)
        self._timer.timeout.connect(self.read_some)
        history.read_from(recording, opens_at_ms)
        self._timer.start()

    @property
    def is_reading(self) -> bool:
        """Whether the recording is still being loaded."""
        return self._timer.isActive()

    def stop(self) -> None:
        """Stop loading the recording."""
        self._timer.stop()

    def read_some(self) -> None:
        """Load the next part of the recording, returning after a short time so that the UI stays responsive."""
        until_s = perf_counter() + SLICE_S
        try:
            for frame in self._frames:
                self.state.fold(frame)
                self.changed.emit(self._history.apply(*frame))
                if perf_counter() >= until_s:
                    break
            else:
                self.stop()
        # Any error is possible, because the file is untrusted. The reader validates field types, but does not check that the data is
        # consistent.
        except Exception:
            _log.debug("invalid frame in the recording", exc_info=True)
            self.is_damaged = True
            self.stop()
        self.advanced.emit()
        if not self.is_reading:
            self.finished.emit()
