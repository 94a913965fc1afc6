"""The child side of RPC between processes. The parent side is :mod:`kafkalab.cluster.processes.child_process`."""

import ctypes
import logging
import os
import queue
import signal
import sys
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from enum import Enum, auto
from typing import IO, Any, Final

from kafkalab.cluster.processes.frames import SHARED_ERRORS, RemoteAnswer, RemoteCall, RemoteError, encode_frame, read_frame
from kafkalab.common.processes.log_format import log_to_stderr
from kafkalab.common.processes.signals import handle_signals
from kafkalab.engine.telemetry.hub import HubSubscription
from kafkalab.engine.telemetry.levels import RESTING_INTERVAL_MS

_log = logging.getLogger(__name__)

EVENTS_PER_FRAME_MAX: Final = 1_000
STATUS_INTERVAL_S: Final = 0.5
RESTING_LEAD_MS: Final = 125.0
"""A resting parent reads its gauges on each full second of the wall clock. They are sent this much earlier, so that they are fresh."""
WINDOWS_SHUTDOWN_LEVEL: Final = 0x27F
"""The child's Windows shutdown priority, just below the parent's default of 0x280.

When the user session ends, Windows terminates processes with higher values first.
"""


class LinkEnd(Enum):
    """Why the process should exit."""

    PARENT_GONE = auto()
    TERMINATED = auto()
    """SIGTERM was received."""
    WORK_ENDED = auto()
    """The process has finished its work."""


class ParentLink:
    """Receives the parent's calls, and sends replies, telemetry and other messages.

    :param output: the stream for outgoing messages.
    """

    def __init__(self, output: IO[bytes]) -> None:
        self._output = output
        self._inbox: queue.SimpleQueue[RemoteCall | LinkEnd] = queue.SimpleQueue()
        # Held while telemetry is read from the hub and written to the pipe, so that frames are sent in order.
        self._lock = threading.RLock()
        self._reader: HubSubscription | None = None
        self._dropped = 0
        self._status: Callable[[], Any] = lambda: None
        self._last_status: Any = None
        self._closing = threading.Event()
        self._reporter: threading.Thread | None = None

    def take(self) -> RemoteCall | LinkEnd:
        """Block until the parent sends an RPC call or this process has to exit. Return the call, or the reason for exiting."""
        return self._inbox.get()

    def end(self, reason: LinkEnd) -> None:
        """Ask the process to exit. :meth:`take` first returns any calls that are already queued, and then returns ``reason``."""
        self._inbox.put(reason)

    def execute(self, call: RemoteCall, act: Callable[[], Any]) -> None:
        """Run a call and send the reply."""
        try:
            answer = encode_frame("answer", RemoteAnswer(call.number, act()))
        except Exception as e:
            if not isinstance(e, (*SHARED_ERRORS, ValueError, OSError)):
                _log.exception("%s", call.name)
            answer = encode_frame("answer", RemoteAnswer(call.number, error=RemoteError.of(e)))
        # Send telemetry before the reply, so that the caller sees the call's effects.
        self.send_telemetry()
        self._write(answer)

    def execute_in_thread(self, call: RemoteCall, act: Callable[[], Any]) -> None:
        """Like :meth:`execute`, but in a separate thread, so that later calls are not blocked."""
        threading.Thread(target=self.execute, args=(call, act), name=f"kafkalab-{call.name}", daemon=True).start()

    def report(self, reader: HubSubscription, *, interval_s: float, status: Callable[[], Any] = lambda: None) -> None:
        """Start sending telemetry to the parent process.

        :param interval_s: the time between messages. Events come in bursts, and sending them in batches is cheaper for both processes.
        :param status: a callback that is polled every :data:`STATUS_INTERVAL_S`. When its result changes, the result is sent as a
            ``status`` message. None is never sent.
        """
        self._reader = reader
        self._status = status
        self._reporter = threading.Thread(target=self._report, args=(reader, interval_s), name="kafkalab-telemetry", daemon=True)
        self._reporter.start()

    def set_resting(self, is_resting: bool) -> None:
        """While the parent rests, gauges are sent only once a second, and along with events and replies."""
        assert self._reader is not None, "report() has been called"
        self._reader.set_resting(is_resting)

    def send(self, kind: str, value: Any) -> None:
        """Send the parent process a one-way message, as opposed to an RPC reply."""
        self._write(encode_frame(kind, value))

    def send_telemetry(self) -> None:
        """Send all pending telemetry."""
        if self._reader is None:
            return
        with self._lock:
            while True:
                events, levels, dropped = self._reader.drain(EVENTS_PER_FRAME_MAX)
                if events or levels:
                    self.send("telemetry", (events, levels, dropped - self._dropped))
                    self._dropped = dropped
                if not events:
                    return

    def send_status(self) -> None:
        """Send this process's status to the parent, if it has changed since it was last sent."""
        status = self._status()
        with self._lock:
            if status is not None and status != self._last_status:
                self._last_status = status
                self.send("status", status)

    def close(self) -> None:
        """Send any remaining telemetry before the process exits."""
        if self._reader is not None and self._reporter is not None:
            self._closing.set()
            self._reader.wake()
            self._reporter.join()
            self.send_telemetry()

    def read(self, stream: IO[bytes]) -> None:
        """Read the parent's messages until EOF."""
        try:
            while (frame := read_frame(stream)) is not None:
                kind, value = frame
                if kind == "call":
                    self._inbox.put(value)
                else:
                    _set_log_levels(value)
        finally:
            self.end(LinkEnd.PARENT_GONE)

    def _report(self, reader: HubSubscription, interval_s: float) -> None:
        status_due_s = 0.0
        while not self._closing.is_set():
            is_resting = reader.is_resting
            if reader.wait_changed(_until_resting_batch_s() if is_resting else STATUS_INTERVAL_S) or is_resting:
                # All nodes sample their metrics at the same time. Wait briefly, so that all the samples can be sent together.
                self._closing.wait(interval_s)
                self.send_telemetry()
            if time.monotonic() >= status_due_s:
                status_due_s = time.monotonic() + STATUS_INTERVAL_S
                self.send_status()

    def _write(self, frame: bytes) -> None:
        # Ignore write errors. If the parent has exited, the reader thread will see EOF and handle the exit.
        with self._lock, suppress(OSError):
            self._output.write(frame)
            self._output.flush()


def _until_resting_batch_s() -> float:
    return (RESTING_INTERVAL_MS - (time.time() * 1000 + RESTING_LEAD_MS) % RESTING_INTERVAL_MS) / 1000


@contextmanager
def parent_link() -> Iterator[ParentLink]:
    """Open the RPC link to the parent process. Call this from the main thread of a child process."""
    output = os.fdopen(os.dup(1), "wb")
    # Redirect stdout to stderr, so that library output cannot corrupt the message stream.
    os.dup2(2, 1)
    log_to_stderr()
    link = ParentLink(output)
    # A program that this process starts would inherit an ignored signal, but not a handler.
    signal.signal(signal.SIGINT, lambda _number, _frame: None)
    if sys.platform == "win32":
        # Lower this process's shutdown priority, so that the parent has a chance to shut it down gracefully.
        ctypes.windll.kernel32.SetProcessShutdownParameters(WINDOWS_SHUTDOWN_LEVEL, 0)
    with handle_signals([signal.SIGTERM], lambda _number: link.end(LinkEnd.TERMINATED)):
        calls = _take_stdin()
        threading.Thread(target=link.read, args=(calls,), name="kafkalab-calls", daemon=True).start()
        yield link
        link.close()


def _take_stdin() -> IO[bytes]:
    """Move stdin to a private descriptor, and replace it with the null device.

    A thread is always reading from it. On Windows, that blocks every other use of the pipe, such as by a DLL that inspects stdin while it
    loads. The interpreter would also fail to close ``sys.stdin`` at exit.
    """
    stream = os.fdopen(os.dup(0), "rb")
    with open(os.devnull, "rb") as null:
        os.dup2(null.fileno(), 0)
    return stream


def _set_log_levels(levels: Mapping[str, int]) -> None:
    for name, level in levels.items():
        logging.getLogger(name).setLevel(level)
