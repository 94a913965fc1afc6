"""A pseudo-terminal that stands in for the real one as a program's stdout or stderr."""

import os
import signal
import sys
import termios
import threading
from contextlib import ExitStack, suppress
from typing import Final

assert sys.platform != "win32"

from kafkalab.runner.descriptors import wait_until_ready
from kafkalab.runner.terminal.modes import FAILURES, STDIN, Modes, is_in_foreground, open_keyboard

CHECK_S: Final = 0.2
"""How often the real terminal's size and foreground job are checked."""
KEY_BYTES: Final = 256
"""A terminal that is ready for input takes this much without blocking."""


class TerminalProxy:
    """Has the size and the modes of a real terminal. The program keeps the real one for its input and its signals.

    Give :attr:`write_end` to the program, call :meth:`start`, and finish with :meth:`stop`. The caller closes both ends.

    :raises OSError: if the system has no free pseudo-terminal.
    """

    def __init__(self, terminal: int) -> None:
        self._terminal = terminal
        self._lock = threading.RLock()
        self.read_end, self.write_end = os.openpty()
        try:
            Modes.of(terminal).apply_to(self.write_end)
            self._modes = Modes.of(self.write_end)
            self._size = termios.tcgetwinsize(terminal)
            termios.tcsetwinsize(self.read_end, self._size)
        except termios.error as e:
            os.close(self.read_end)
            os.close(self.write_end)
            raise OSError(*e.args) from e
        self._first_modes = self._modes
        self._keyboard: int | None = None
        with suppress(OSError):
            self._keyboard = open_keyboard()
        self._is_stopped = False
        self._stop_signal, self._stop_trigger = os.pipe()
        self._thread = threading.Thread(target=self._follow, name="kafkalab-terminal", daemon=True)

    def start(self) -> None:
        self._thread.start()

    def stop(self) -> None:
        """Stop following the real terminal. The remaining output can still be read."""
        with self._lock:
            if not self._is_stopped:
                self._is_stopped = True
                os.close(self._stop_trigger)
        self._thread.join()

    def read(self, count: int) -> bytes:
        """Return the next output, as it must be written to the real terminal."""
        try:
            data = os.read(self.read_end, count)
        finally:
            with self._lock, suppress(*FAILURES):
                self._pass_on_modes()
        with suppress(*FAILURES):
            while data.endswith(b"\r") and len(data) < count and wait_until_ready([self.read_end], timeout_s=0):
                if not (following := os.read(self.read_end, 1)):
                    break
                data += following
        # Both terminals turn \n into \r\n. The real one keeps doing so, because other processes write to it too.
        with suppress(*FAILURES):
            if Modes.of(self._terminal).adds_carriage_returns:
                return data.replace(b"\r\n", b"\n")
        return data

    def _pass_on_modes(self) -> None:
        """Apply the modes that the program has set to the real terminal. Curses, for example, turns echo off through stdout."""
        if (modes := Modes.of(self.read_end)) != self._modes:
            self._modes = modes
            modes.apply_to(self._terminal)

    def _wants_keys(self) -> bool:
        """Whether the program reads keys through its stdout or stderr, as a pager does whose stdin is the text."""
        is_prompting = self._modes != self._first_modes and not self._modes.reads_lines
        return is_prompting and not os.isatty(STDIN) and is_in_foreground(self._terminal)

    def _announce_size(self) -> None:
        # The real terminal's signal has come before the new size.
        os.killpg(0, signal.SIGWINCH)

    def _type(self, keys: bytes) -> None:
        os.write(self.read_end, keys)

    def _leave_keyboard(self) -> None:
        """Called last on the proxy's thread."""

    def _follow(self) -> None:
        with suppress(*FAILURES), ExitStack() as cleanup:
            for descriptor in filter(None, (self._stop_signal, self._keyboard)):
                cleanup.callback(os.close, descriptor)
            cleanup.callback(self._leave_keyboard)
            while not self._is_stopped:
                self._copy_size()
                self._copy_keys()

    def _copy_size(self) -> None:
        if (size := termios.tcgetwinsize(self._terminal)) != self._size:
            self._size = size
            termios.tcsetwinsize(self.read_end, size)
            self._announce_size()

    def _copy_keys(self) -> None:
        """Pass on the keys that arrive before the next check."""
        with self._lock:
            keyboard = self._keyboard if self._wants_keys() else None
        if keyboard is None:
            wait_until_ready([self._stop_signal], timeout_s=CHECK_S)
        elif keyboard in wait_until_ready([self._stop_signal, keyboard], timeout_s=CHECK_S):
            has_room = self.read_end in wait_until_ready([self._stop_signal], writers=[self.read_end], timeout_s=CHECK_S)
            with self._lock, suppress(BlockingIOError):
                if has_room and not self._is_stopped and self._wants_keys():
                    self._type(os.read(keyboard, KEY_BYTES))
