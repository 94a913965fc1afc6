"""A pseudo-terminal that replaces the real one completely, so that pagers get their keys and shells their job control."""

import fcntl
import os
import signal
import sys
import termios
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from typing import Final

assert sys.platform != "win32"

from kafkalab.runner.descriptors import wait_until_ready
from kafkalab.runner.terminal.modes import FAILURES, Modes, has_other_reader, is_in_foreground
from kafkalab.runner.terminal.proxy import KEY_BYTES, TerminalProxy

INPUT_BYTES_MAX: Final = 4_096
"""The most that a terminal holds."""
DRAIN_STEP_S: Final = 0.02
DRAIN_STEPS: Final = 25
_SIGNALS_BY_KEY: Final = {termios.VINTR: signal.SIGINT, termios.VQUIT: signal.SIGQUIT}


class ControllingTerminal(TerminalProxy):
    """Gets every key while this process is in the foreground. Echo, line editing and Ctrl+C then happen here, in the program's modes."""

    def __init__(self, terminal: int) -> None:
        super().__init__(terminal)
        self.on_signal_key: Callable[[int, int], None] = lambda number, group: None
        """Called with the signal that a key is about to send, and the process group that gets it."""
        self.is_suspend_key_last = False
        """Whether the latest keys included Ctrl+Z."""
        self._path = os.ttyname(self.write_end)
        self._saved: Modes | None = None
        """The real terminal's own modes, while this process has the keyboard."""
        self._applied: Modes | None = None

    def start(self) -> None:
        with self._lock, suppress(*FAILURES):
            self._wants_keys()
        super().start()

    @contextmanager
    def given_back(self) -> Iterator[None]:
        """Leave the real terminal to the shell, once it shows what the program has written."""
        for _ in range(DRAIN_STEPS):
            time.sleep(DRAIN_STEP_S)
            with self._lock:
                if self._is_stopped or not wait_until_ready([self.read_end], timeout_s=0):
                    break
        with self._lock:
            with suppress(*FAILURES):
                self._restore_modes()
            yield
            if not self._is_stopped:
                with suppress(*FAILURES):
                    self._copy_size()
                    self._wants_keys()

    def _has_keyboard(self) -> bool:
        return self._saved is not None and is_in_foreground(self._terminal) and Modes.of(self._terminal) == self._applied

    def _wants_keys(self) -> bool:
        """Take the keyboard if it is free, and give it up if another program waits for it."""
        if self._keyboard is None or not is_in_foreground(self._terminal):
            return False
        if has_other_reader(self._keyboard):
            self._restore_modes()
        elif (modes := Modes.of(self._terminal)).reads_lines:
            self._take_keyboard(self._keyboard, modes)
        return self._has_keyboard()

    def _take_keyboard(self, keyboard: int, modes: Modes) -> None:
        # After a start in the background, the first modes were those of the shell's prompt.
        if not self._first_modes.reads_lines and Modes.of(self.read_end) == self._first_modes:
            modes.apply_to(self.read_end)
        self._first_modes = modes
        # A change of modes would garble a Ctrl+D that was typed ahead.
        end_of_file = modes.keys[termios.VEOF]
        assert isinstance(end_of_file, bytes)
        with suppress(BlockingIOError):
            while is_in_foreground(keyboard) and wait_until_ready([], writers=[self.read_end], timeout_s=0):
                os.write(self.read_end, os.read(keyboard, KEY_BYTES) or end_of_file)
        self._saved = modes
        self._apply(modes.with_raw_input())

    def _apply(self, modes: Modes) -> None:
        modes.apply_to(self._terminal)
        self._applied = Modes.of(self._terminal)

    def _restore_modes(self) -> None:
        if self._saved is not None and self._has_keyboard():
            self._saved.apply_to(self._terminal)
        self._saved = None

    def _pass_on_modes(self) -> None:
        flags = Modes.of(self.read_end).output_flags
        if self._applied is not None and flags != self._applied.output_flags and self._has_keyboard():
            self._apply(self._applied._replace(output_flags=flags))

    def _announce_size(self) -> None:
        """Do nothing, because the system signals the foreground job of a controlling terminal."""

    def _type(self, keys: bytes) -> None:
        modes = Modes.of(self.read_end)
        self.is_suspend_key_last = modes.keys[termios.VSUSP] in keys
        if modes.local_flags & termios.ISIG:
            for key, number in _SIGNALS_BY_KEY.items():
                if modes.keys[key] != b"\0" and modes.keys[key] in keys:
                    self.on_signal_key(number, os.tcgetpgrp(self.read_end))
        super()._type(keys)

    def _leave_keyboard(self) -> None:
        with self._lock:
            if self._has_keyboard():
                with suppress(*FAILURES):
                    self._return_unread_keys()
            self._restore_modes()

    def _return_unread_keys(self) -> None:
        """Leave what was typed ahead to the shell. Some systems do not allow this."""
        assert self._saved is not None
        with open(os.open(self._path, os.O_RDONLY | os.O_NONBLOCK | os.O_NOCTTY), "rb", buffering=0) as device:
            Modes.of(device.fileno()).with_raw_input().apply_to(device.fileno())
            unread = device.read(INPUT_BYTES_MAX) or b""
        # The keys have already been echoed.
        self._apply(self._saved._replace(local_flags=self._saved.local_flags & ~(termios.ECHO | termios.ISIG)))
        for key in unread:
            fcntl.ioctl(self._terminal, termios.TIOCSTI, bytes([key]))
