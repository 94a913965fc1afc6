"""The modes of a terminal, and who is using it."""

import os
import sys
import termios
from contextlib import suppress
from typing import Any, Final, NamedTuple

assert sys.platform != "win32"

STDIN: Final = 0
FAILURES: Final = (OSError, termios.error)
"""What any call can raise once the terminal has been closed."""


class Modes(NamedTuple):
    input_flags: int
    output_flags: int
    control_flags: int
    local_flags: int
    input_speed: int
    output_speed: int
    keys: list[bytes | int]

    @classmethod
    def of(cls, terminal: int) -> Modes:
        return cls(*termios.tcgetattr(terminal))

    def apply_to(self, terminal: int) -> None:
        attributes: list[Any] = list(self)
        termios.tcsetattr(terminal, termios.TCSANOW, attributes)

    @property
    def reads_lines(self) -> bool:
        return bool(self.local_flags & termios.ICANON)

    @property
    def adds_carriage_returns(self) -> bool:
        return bool(self.output_flags & termios.OPOST and self.output_flags & termios.ONLCR)

    def with_raw_input(self) -> Modes:
        """Return modes in which each key is read at once, unchanged and without an echo."""
        keys = list(self.keys)
        keys[termios.VMIN] = 1
        keys[termios.VTIME] = 0
        return self._replace(
            input_flags=self.input_flags & ~(termios.ICRNL | termios.INLCR | termios.IGNCR | termios.IXON | termios.ISTRIP),
            local_flags=self.local_flags & ~(termios.ICANON | termios.ECHO | termios.ISIG | termios.IEXTEN),
            keys=keys,
        )


class SavedModes:
    """The modes of this process's terminal, if it has one. A program that is stopped at a prompt may leave echo turned off."""

    def __init__(self) -> None:
        self._modes = None
        with suppress(*FAILURES):
            if is_in_foreground(STDIN):
                self._modes = Modes.of(STDIN)

    def restore(self) -> None:
        with suppress(*FAILURES):
            if self._modes is not None and is_in_foreground(STDIN):
                self._modes.apply_to(STDIN)


def is_in_foreground(terminal: int) -> bool:
    """Whether this process may read a terminal and change its modes."""
    with suppress(OSError):
        return os.tcgetpgrp(terminal) == os.getpgrp()
    return False


def open_keyboard() -> int:
    """Open this process's terminal again, so that reads need not block. Changing stdin would affect all processes that share it."""
    return os.open("/dev/tty", os.O_RDONLY | os.O_NONBLOCK)


def has_other_reader(keyboard: int) -> bool:
    """Whether another process is waiting for keys, such as a script that has started KafkaLab. Only Linux reveals that."""
    try:
        if sys.platform == "linux":
            os.read(keyboard, 0)
    except BlockingIOError:
        return True
    return False


def can_take_keyboard(terminal: int) -> bool:
    """Whether a terminal is this process's own and its stdin, and no other program appears to be using the keys."""
    try:
        if not os.isatty(STDIN) or os.tcgetpgrp(STDIN) != os.tcgetpgrp(terminal):
            return False
        with open(open_keyboard(), "rb", buffering=0) as keyboard:
            # While this process is in the background, the modes are the shell's.
            return not is_in_foreground(STDIN) or (Modes.of(STDIN).reads_lines and not has_other_reader(keyboard.fileno()))
    except FAILURES:
        return False
