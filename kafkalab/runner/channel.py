"""Carries one stream of a program's output to buffers, and to where it would have gone without KafkaLab."""

import os
import select
import subprocess
import sys
import threading
import time
from collections.abc import Sequence
from contextlib import suppress
from typing import Final, Protocol

READ_BYTES: Final = 64 * 1024
END_WAIT_S: Final = 0.3
"""How long to wait for the end of the output after the program has exited. A daemon that it has started may never close the stream."""
LATE_BYTES_MAX: Final = 1024 * 1024
"""The most that a pipe can hold. More than this cannot have come from a program that has exited."""
WINDOWS_END_WAIT_S: Final = 1.0

if sys.platform != "win32":
    from kafkalab.runner.descriptors import wait_until_ready
    from kafkalab.runner.terminal.controlling import ControllingTerminal
    from kafkalab.runner.terminal.proxy import TerminalProxy


class Sink(Protocol):
    """Takes a stream's bytes, as a buffer does."""

    def append(self, data: bytes, /) -> None: ...


class Channel:
    """A pipe or pseudo-terminal, and the thread that empties it. Give :attr:`write_end` to the program, and then call :meth:`start`.

    :param target: the descriptor that gets a copy of the bytes.
    :param has_keyboard: whether the target is a terminal whose keys the program gets through this channel.
    :raises OSError: if the pipe or pseudo-terminal cannot be opened.
    """

    def __init__(self, buffers: Sequence[Sink], target: int | None, *, has_keyboard: bool = False) -> None:
        self._buffers = buffers
        self._target = target
        self._is_writing = False
        self._active_s = 0.0
        if sys.platform == "win32":
            self._source, self.write_end = os.pipe()
        else:
            proxy_class = ControllingTerminal if has_keyboard else TerminalProxy
            self.proxy = proxy_class(target) if target is not None and os.isatty(target) else None
            if self.proxy is None:
                self._source, self.write_end = os.pipe()
            else:
                self._source = self.proxy.read_end
                self.write_end = self.proxy.write_end
        self._exit_signal, self._exit_trigger = os.pipe()
        self._thread = threading.Thread(target=self._pump, name="kafkalab-output", daemon=True)

    def start(self) -> None:
        os.close(self.write_end)
        if sys.platform != "win32" and self.proxy is not None:
            self.proxy.start()
        self._thread.start()

    def note_exit(self) -> None:
        """Let the thread end once it has copied what the program has written."""
        self._active_s = time.monotonic()
        os.close(self._exit_trigger)

    def join(self, timeout_s: float) -> bool:
        """Wait until the output has been copied. Return False on timeout."""
        self._thread.join(timeout_s)
        # Windows cannot interrupt a read. The pipe stays open only if a process has left the job.
        is_stranded = sys.platform == "win32" and not self._is_writing and time.monotonic() - self._active_s > WINDOWS_END_WAIT_S
        return is_stranded or not self._thread.is_alive()

    def _pump(self) -> None:
        try:
            # Closing the source after a failed write passes the failure on to the program, as in "| head".
            with suppress(OSError):
                self._copy_all()
        finally:
            if sys.platform != "win32" and self.proxy is not None:
                self.proxy.stop()
            os.close(self._source)
            os.close(self._exit_signal)

    if sys.platform == "win32":

        def _copy_all(self) -> None:
            while self._copy(os.read(self._source, READ_BYTES)):
                pass

    else:

        def _copy_all(self) -> None:
            outlets = [] if self._target is None else [self._target]
            while (ready := wait_until_ready([self._source, self._exit_signal], outlets=outlets)) == {self._source}:
                if not self._copy(self._read()):
                    return
            if self._target in ready:
                return
            deadline = time.monotonic() + END_WAIT_S
            late_bytes = 0
            while late_bytes <= LATE_BYTES_MAX and wait_until_ready([self._source], timeout_s=max(0.0, deadline - time.monotonic())):
                if not (count := self._copy(self._read())):
                    return
                late_bytes += count
            self._hand_over()

        def _read(self) -> bytes:
            return os.read(self._source, READ_BYTES) if self.proxy is None else self.proxy.read(READ_BYTES)

        def _hand_over(self) -> None:
            """Leave the stream to ``cat``, which ends with the daemon that still has it. The daemon's next write would otherwise fail."""
            output = subprocess.DEVNULL if self._target is None else self._target
            cat = subprocess.Popen(["cat"], stdin=self._source, stdout=output, stderr=subprocess.DEVNULL, cwd="/", start_new_session=True)
            threading.Thread(target=cat.wait, name="kafkalab-daemon-output", daemon=True).start()

    def _copy(self, data: bytes) -> int:
        if data:
            self._is_writing = True
            for buffer in self._buffers:
                buffer.append(data)
            if self._target is not None:
                _write_all(self._target, data)
            self._active_s = time.monotonic()
            self._is_writing = False
        return len(data)


def _write_all(descriptor: int, data: bytes) -> None:
    rest = memoryview(data)
    while rest:
        try:
            rest = rest[os.write(descriptor, rest) :]
        except BlockingIOError:
            # Another process that shares the stream has made it non-blocking.
            select.select([], [descriptor], [])
