"""A child process that carries out calls: the child's end. The parent's is :mod:`kafkalab.engine.cluster.processes.child_process`."""

from __future__ import annotations

import ctypes
import logging
import os
import queue
import signal
import sys
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from enum import Enum, auto
from typing import IO, Any, Final

from kafkalab.engine.cluster.processes.frames import SHARED_ERRORS, RemoteAnswer, RemoteCall, RemoteError, encode_frame, read_frame
from kafkalab.engine.cluster.processes.log_format import log_to_stderr
from kafkalab.engine.cluster.processes.signals import heard_signals
from kafkalab.engine.telemetry.hub import HubSubscription

_log = logging.getLogger(__name__)

EVENTS_PER_FRAME_MAX: Final = 1_000
STATUS_INTERVAL_S: Final = 0.5
WINDOWS_SHUTDOWN_LEVEL: Final = 0x27F
"""At the end of a session Windows ends processes with a higher level first. The parent has the default, 0x280."""


class LinkEnd(Enum):
    """Why the process should end."""

    PARENT_GONE = auto()
    TERMINATED = auto()
    """SIGTERM came."""
    WORK_ENDED = auto()
    """What the process is there for has ended."""


class ParentLink:
    """Takes the parent's calls, and sends answers, telemetry and other messages.

    :param output: where messages go.
    """

    def __init__(self, output: IO[bytes]) -> None:
        self._output = output
        self._inbox: queue.SimpleQueue[RemoteCall | LinkEnd] = queue.SimpleQueue()
        # Held from the look at the hub to the end of the writing: frames leave in the order of what is in them.
        self._lock = threading.RLock()
        self._reader: HubSubscription | None = None
        self._dropped = 0
        self._status: Callable[[], Any] = lambda: None
        self._last_status: Any = None
        self._closing = threading.Event()
        self._reporter: threading.Thread | None = None

    def take(self) -> RemoteCall | LinkEnd:
        """Wait for the next call, or for the end."""
        return self._inbox.get()

    def end(self, reason: LinkEnd) -> None:
        """Have :meth:`take` return this after the calls that came before."""
        self._inbox.put(reason)

    def carry_out(self, call: RemoteCall, act: Callable[[], Any]) -> None:
        """Do what a call asks for, and answer."""
        try:
            answer = encode_frame("answer", RemoteAnswer(call.number, act()))
        except Exception as e:
            if not isinstance(e, (*SHARED_ERRORS, ValueError, OSError)):
                _log.exception("%s", call.name)
            answer = encode_frame("answer", RemoteAnswer(call.number, error=RemoteError.of(e)))
        # A caller that has its answer also has the telemetry of what it asked for.
        self.send_telemetry()
        self._write(answer)

    def carry_out_in_thread(self, call: RemoteCall, act: Callable[[], Any]) -> None:
        """As :meth:`carry_out`, in a thread of its own: the next call does not wait for this one."""
        threading.Thread(target=self.carry_out, args=(call, act), name=f"kafkalab-{call.name}", daemon=True).start()

    def report(self, reader: HubSubscription, *, interval_s: float, status: Callable[[], Any] = lambda: None) -> None:
        """Begin to send telemetry.

        :param interval_s: between messages. Events come in bursts, and a message for each would cost both processes more.
        :param status: looked at every :data:`STATUS_INTERVAL_S` and sent as ``status`` when it changed, unless it is None.
        """
        self._reader = reader
        self._status = status
        self._reporter = threading.Thread(target=self._report, args=(reader, interval_s), name="kafkalab-telemetry", daemon=True)
        self._reporter.start()

    def send(self, kind: str, value: Any) -> None:
        """Send a message that is no answer."""
        self._write(encode_frame(kind, value))

    def send_telemetry(self) -> None:
        """Send all telemetry up to now."""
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
        """Send the status if it has changed."""
        status = self._status()
        with self._lock:
            if status is not None and status != self._last_status:
                self._last_status = status
                self.send("status", status)

    def close(self) -> None:
        """Send the last telemetry."""
        if self._reader is not None and self._reporter is not None:
            self._closing.set()
            self._reader.wake()
            self._reporter.join()
            self.send_telemetry()

    def read(self, stream: IO[bytes]) -> None:
        """Take in what the parent sends, until it is gone."""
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
        while not self._closing.is_set():
            if reader.wait_changed(STATUS_INTERVAL_S):
                # All nodes sample at the same ticks, so the levels of the others are about to follow.
                self._closing.wait(interval_s)
                self.send_telemetry()
            self.send_status()

    def _write(self, frame: bytes) -> None:
        with self._lock, suppress(OSError):  # The parent is gone: the end of its calls says so.
            self._output.write(frame)
            self._output.flush()


@contextmanager
def parent_link() -> Iterator[ParentLink]:
    """The link of this process to its parent, for the main thread of a child process."""
    output = os.fdopen(os.dup(1), "wb")
    # What any library prints goes to the log, not between the messages.
    os.dup2(2, 1)
    log_to_stderr()
    link = ParentLink(output)
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    if sys.platform == "win32":
        # The parent stops its children in order.
        ctypes.windll.kernel32.SetProcessShutdownParameters(WINDOWS_SHUTDOWN_LEVEL, 0)
    with heard_signals([signal.SIGTERM], lambda _number: link.end(LinkEnd.TERMINATED)):
        # A copy, because the interpreter closes sys.stdin at its end, which fails while a thread reads it.
        calls = os.fdopen(os.dup(0), "rb")
        threading.Thread(target=link.read, args=(calls,), name="kafkalab-calls", daemon=True).start()
        yield link
        link.close()


def _set_log_levels(levels: Mapping[str, int]) -> None:
    for name, level in levels.items():
        logging.getLogger(name).setLevel(level)
