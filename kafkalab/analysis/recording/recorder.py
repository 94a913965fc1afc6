"""Records a headless cluster's activity. The recording is either written directly to a file or kept in memory to be saved later."""

import logging
import math
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Final

from kafkalab.analysis.recording.about import About
from kafkalab.analysis.recording.file import RecordingError
from kafkalab.analysis.recording.growing_file import GrowingFile
from kafkalab.analysis.recording.recording import Recording
from kafkalab.analysis.telemetry.recorded import FailureNoted
from kafkalab.common.texts import edited
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.hub import EVENTS_KEPT_MAX, TelemetryHub

_log = logging.getLogger("kafkalab.recording")
"""Deliberately not a child of the engine's logger, because the simulator and the scenarios silence that logger."""

POLL_MS: Final = 250.0
EVENTFUL_POLL_MS: Final = 50.0
EVENTFUL_MS: Final = 2_000.0
"""How long after an event every telemetry update is recorded."""
WRITE_INTERVAL_MS: Final = 1_000.0
"""The interval between writes to the recording file. If the process is killed, at most one write interval plus one poll interval of data is
lost.
"""


def _wall_ms() -> float:
    return time.time() * 1000


class Recorder:
    """Records the telemetry from a :class:`TelemetryHub`. Recording starts as soon as this object is created. Thread-safe.

    :param path: the output file. If omitted, use :meth:`snapshot` to get the recording.
    :param now_ms: the clock for frame timestamps. With a virtual clock, call :meth:`poll` instead of :meth:`start`.
    :raises RecordingError: if the file cannot be created. A later failure is logged and stops the recording.
    """

    def __init__(self, hub: TelemetryHub, about: About, path: Path | None = None, now_ms: Callable[[], float] = _wall_ms) -> None:
        self._file = None if path is None else GrowingFile(path, about)
        # When recording to a file, ignore the age limit and enforce only the size limit. This preserves the start of a long run for as long
        # as possible.
        self._recording = Recording() if path is None else Recording(minutes=math.inf)
        self._recording.about = about
        self._ring = hub.requests
        self._reader = hub.open_reader()
        self._now_ms = now_ms
        self._lock = threading.Lock()
        self._woken = threading.Event()
        self._thread: threading.Thread | None = None
        self._is_over = False
        self._event_ms = now_ms()
        self._written_ms = -math.inf

    @property
    def pause_ms(self) -> float:
        """How long to wait before the next poll."""
        return EVENTFUL_POLL_MS if 0 <= self._now_ms() - self._event_ms < EVENTFUL_MS else POLL_MS

    def start(self) -> None:
        """Poll in a thread until the recorder is closed."""
        self._thread = threading.Thread(target=self._run, name="kafkalab-recorder", daemon=True)
        self._thread.start()

    def poll(self) -> None:
        """Record new telemetry."""
        with self._guarded():
            self._poll()

    def note(self, event: Event) -> None:
        """Record an event that was not published through the :class:`TelemetryHub`. Any pending telemetry is recorded first."""
        with self._guarded():
            self._poll(event)
        self._woken.set()

    def note_failure(self, title: str, detail: str) -> None:
        """Mark a failure at the current time. When the user opens the recording, the app jumps to this point."""
        # Convert both arguments to valid Unicode strings. A caller may pass an exception, or a command line that contains lone surrogates.
        # Either would make the event impossible to encode, so it would be dropped.
        title = edited(str(title), _encodable)
        detail = _encodable(str(detail))
        with self._guarded():
            self._poll(FailureNoted(at_ms=self._now_ms(), node_id=-1, title=title, detail=detail))
            self._recording.about = replace(self._recording.about, failure_ms=self._recording.end_ms)
            if self._file is not None:
                self._file.set_about(self._recording.about)

    def before_clearing(self) -> None:
        """Write the captured requests to the file before the capture buffer is cleared."""
        with self._guarded():
            if self._file is not None:
                self._write(self._file)
                self._file.catch_up(self._ring)

    def save_copy(self, path: Path) -> bool:
        """Save a complete copy of the file that is being written. Return False if no file is being written.

        :raises RecordingError: if the copy cannot be written. Recording continues.
        """
        self.poll()
        self.before_clearing()
        with self._lock:
            if self._file is None:
                return False
            self._file.save_copy(path, self._ring)
            return True

    def forget_past(self) -> None:
        """Discard an in-memory recording's history, so that the recording starts at the current time."""
        with self._guarded():
            if self._file is None:
                self._poll()
                self._recording.forget_past()

    def snapshot(self) -> Recording:
        """Return the in-memory recording."""
        self.poll()
        with self._lock:
            return self._recording.copy()

    def close(self) -> None:
        """Record the remaining telemetry and finalize the file."""
        with self._guarded():
            self._poll()
            if self._file is not None:
                self._write(self._file)
                self._file.close(self._ring)
            self._end()
        if self._thread is not None:
            self._thread.join()

    def _run(self) -> None:
        while not self._is_over:
            if self._woken.wait(self.pause_ms / 1000):
                self._woken.clear()
            else:
                self.poll()

    @contextmanager
    def _guarded(self) -> Iterator[None]:
        with self._lock:
            try:
                yield
            except RecordingError as e:
                _log.error("Recording has stopped, but the cluster is still running. %s", e)
                self._end()
            except Exception:
                # Log the error instead of raising it, so that it cannot interrupt a command or the cluster's shutdown.
                _log.exception("Recording has stopped, but the cluster is still running.")
                self._end()

    def _end(self) -> None:
        self._is_over = True
        self._woken.set()
        self._reader.close()
        if self._file is not None:
            self._file.abandon()
            self._file = None

    def _poll(self, *noted: Event) -> None:
        if self._is_over:
            return
        events, levels, dropped = self._reader.drain(EVENTS_KEPT_MAX)
        now_ms = self._now_ms()
        if events or noted:
            self._event_ms = now_ms
        self._recording.add([*events, *noted], levels, dropped, now_ms)
        if self._file is not None and abs(now_ms - self._written_ms) >= WRITE_INTERVAL_MS:
            self._write(self._file)

    def _write(self, file: GrowingFile) -> None:
        self._written_ms = self._now_ms()
        file.append(self._recording.take_blocks(), self._ring, self._written_ms)


def _encodable(text: str) -> str:
    return text.encode(errors="replace").decode()
