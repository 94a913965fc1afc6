"""Feeds engine telemetry into the UI model. The engine never calls into Qt. Instead, a background thread waits for new telemetry and
notifies the Qt thread.
"""

import threading
import time
from collections.abc import Callable, Mapping
from typing import Final, Protocol

from PySide6.QtCore import QObject, Qt, QTimer, Signal, SignalInstance

from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.levels import RESTING_INTERVAL_MS
from kafkalab.ui.bridge.frame_meter import FrameMeter
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.rates import SAMPLE_INTERVAL_MS
from kafkalab.ui.model.rewind.history import ModelHistory

EVENTS_PER_FRAME_MAX: Final = 500
PUMP_INTERVAL_MS: Final = 33
"""The interval between telemetry polls (about 30 polls per second). At this rate, the display lags the cluster by no more than 100 ms, with
time to spare for a slow frame.
"""
IDLE_INTERVAL_MS: Final = int(SAMPLE_INTERVAL_MS)
"""How often to poll for telemetry when no events are arriving. At such times, polling only keeps the displayed rates up to date."""
IDLE_AFTER: Final = 60
"""Polling slows down after this many consecutive polls return no events. The quorum vote animation advances once per poll, so slowing down
any sooner would make it stutter.
"""
NEWS_WAIT_S: Final = 5.0
PAUSE_FACTOR: Final = 3
"""The length of the pause after each poll, as a multiple of the CPU time that the poll took. The pause gives the UI time to handle input
and repaint. It is capped at the idle poll interval.
"""


class HubReader(Protocol):
    """The telemetry source, implemented by ``engine.telemetry.hub.Reader``."""

    def drain(self, events_max: int = ..., /) -> tuple[list[Event], Mapping[LevelKey, Level | None], int]:
        """Return the new events, the state updates, and the number of dropped events."""

    def wait_changed(self, timeout_s: float, /) -> bool:
        """Wait until new telemetry is available. Return False on timeout."""

    def wake(self) -> None:
        """End the current wait early."""

    def set_resting(self, is_resting: bool, /) -> None:
        """Choose whether only events end a wait."""


def wall_ms() -> float:
    """Return the current time in ms since the epoch, using the same clock as event timestamps."""
    return time.time() * 1000.0


class EventPump(QObject):
    """Polls telemetry in the Qt thread. Each poll applies new telemetry to the model and emits the resulting changes."""

    changed = Signal(object)  # ChangeSet
    _news_came = Signal()

    def __init__(
        self,
        reader: HubReader,
        model: ClusterModel | ModelHistory,
        *,
        meter: FrameMeter | None = None,
        now_ms: Callable[[], float] = wall_ms,
        parent: QObject | None = None,
    ) -> None:
        super().__init__(parent)
        self.model = model
        self.meter = meter or FrameMeter()
        self._reader = reader
        self._now_ms = now_ms
        self._quiet = 0
        self._is_resting = False
        self._pause_until_s = 0.0
        self._timer = QTimer(self)
        self._timer.setTimerType(Qt.TimerType.PreciseTimer)
        self._timer.setInterval(PUMP_INTERVAL_MS)
        self._timer.timeout.connect(self.pump_once)
        self._news_came.connect(self._on_telemetry, Qt.ConnectionType.QueuedConnection)
        self._stopped = threading.Event()
        self._signalling = threading.Lock()
        self._wants_news = threading.Event()

    def start(self) -> None:
        """Start polling."""
        self.stop()
        self._timer.start()
        self._stopped = threading.Event()
        threading.Thread(
            target=_wait_for_telemetry,
            args=(self._reader, self._news_came, self._stopped, self._wants_news, self._signalling),
            name="kafkalab-news",
            daemon=True,
        ).start()

    def stop(self) -> None:
        """Stop polling. New telemetry is buffered in the telemetry hub until polling resumes."""
        self._timer.stop()
        with self._signalling:
            self._stopped.set()
        self._wants_news.set()
        self._reader.wake()

    @property
    def is_running(self) -> bool:
        """Whether telemetry is being polled."""
        return self._timer.isActive()

    def set_resting(self, is_resting: bool) -> None:
        """While the window rests, poll once a second and whenever an event arrives. Fewer and larger batches are much cheaper."""
        self._is_resting = is_resting
        self._reader.set_resting(is_resting)
        if not is_resting:
            self._quiet = 0
            self._timer.setInterval(PUMP_INTERVAL_MS)

    def pump_once(self) -> None:
        """Poll once."""
        self.meter.end_frame()
        if isinstance(self.model, ModelHistory) and self.model.continue_checkpoint():
            # Only the timer may trigger the next step, or notifications would run the steps back to back.
            if self.is_running:
                self._wants_news.clear()
            self._timer.setInterval(PUMP_INTERVAL_MS)
            return
        started_s = time.thread_time()
        with self.meter.measure():
            events, levels, dropped = self._reader.drain(EVENTS_PER_FRAME_MAX)
            change = self.model.apply(events, levels, dropped, self._now_ms())
            if change:
                self.changed.emit(change)
        has_backlog = len(events) == EVENTS_PER_FRAME_MAX
        pause_ms = 0 if has_backlog else min(int(PAUSE_FACTOR * (time.thread_time() - started_s) * 1000), IDLE_INTERVAL_MS)
        self._pause_until_s = time.monotonic() + pause_ms / 1000
        self._quiet = 0 if events else self._quiet + 1
        if self._quiet >= IDLE_AFTER or (self._is_resting and not has_backlog):
            self._wants_news.set()
            # Wake up one millisecond after the next sample is due.
            interval_ms = int(RESTING_INTERVAL_MS) if self._is_resting else IDLE_INTERVAL_MS
            self._timer.setInterval(max(interval_ms - int(self._now_ms()) % interval_ms + 1, pause_ms))
            return
        if self.is_running:
            self._wants_news.clear()
        if pause_ms > PUMP_INTERVAL_MS or self._timer.interval() != PUMP_INTERVAL_MS:
            self._timer.setInterval(max(PUMP_INTERVAL_MS, pause_ms))

    def _on_telemetry(self) -> None:
        # Do not poll on every notification, because that would freeze the app. Notifications pile up during a slow poll. If each one
        # triggered another poll, the backlog would keep growing.
        if self.is_running and self._wants_news.is_set() and time.monotonic() >= self._pause_until_s:
            self.pump_once()


def _wait_for_telemetry(
    reader: HubReader, telemetry_arrived: SignalInstance, stopped: threading.Event, wanted: threading.Event, signalling: threading.Lock
) -> None:
    """Wait for new telemetry on a background thread, and notify the Qt thread when any arrives while ``wanted`` is set.

    This function holds no reference to the :class:`EventPump`, because the pump must be deleted in the Qt thread and may be deleted as soon
    as polling stops.
    """
    while not stopped.wait(PUMP_INTERVAL_MS / 1000):
        if wanted.wait(NEWS_WAIT_S) and not stopped.is_set() and reader.wait_changed(NEWS_WAIT_S):
            with signalling:
                if not stopped.is_set():
                    telemetry_arrived.emit()
