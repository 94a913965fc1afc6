"""Decides how a program's stdout and stderr can be read without changing how the program behaves."""

import os
import stat
import sys
from collections.abc import Sequence
from contextlib import suppress
from typing import Final, NamedTuple

from kafkalab.analysis.telemetry.runs import Stream
from kafkalab.runner.redirected_file import readable_path

STDOUT: Final = 1
STDERR: Final = 2
BOTH: Final[tuple[Stream, ...]] = ("stdout", "stderr")
_SHELLS: Final = frozenset({"sh", "bash", "dash", "ash", "ksh", "zsh", "fish", "csh", "tcsh", "nu"})


class Route(NamedTuple):
    """One or both streams, which are read together and copied to ``target``. Their lines are marked with the first stream."""

    streams: tuple[Stream, ...]
    target: int | None = None
    path: str = ""
    """Set if the target is a regular file. The program then writes to it directly, and it is read from there."""
    has_keyboard: bool = False
    """Whether the target is the user's terminal, and the program also gets its keys through this route."""


MERGED: Final = (Route(BOTH),)
APART: Final = (Route(("stdout",)), Route(("stderr",)))


def routes_to_own_streams(command: Sequence[str]) -> list[Route]:
    """Return the routes for a program that writes to this process's streams. A stream without a route is inherited, and is not read."""
    # Only one channel for both streams keeps their order.
    if _is_same_file(STDOUT, STDERR):
        routes = [_route_to(STDOUT, BOTH, command)]
    else:
        routes = [_route_to(STDOUT, ("stdout",), command), _route_to(STDERR, ("stderr",), command)]
    return [route for route in routes if route is not None]


def unread_streams(routes: Sequence[Route]) -> tuple[Stream, ...]:
    return tuple(stream for stream in BOTH if all(stream not in route.streams for route in routes))


def _route_to(target: int, streams: tuple[Stream, ...], command: Sequence[str]) -> Route | None:
    if not _mode_of(target):
        return None
    if stat.S_ISREG(_mode_of(target)):
        path = readable_path(target)
        return Route(streams, target, path) if path else None
    if not _is_terminal(target):
        return Route(streams, target) if _takes_copies(target) else None
    # Windows has no stand-in for a console. What a shell prints is no application's output.
    if sys.platform == "win32" or _is_interactive_shell(command):
        return None
    else:
        # The next program in a pipeline may be a pager, which needs the keys itself.
        is_in_pipeline = any(map(_is_pipe, (STDOUT, STDERR)))
        return Route(streams, target, has_keyboard=not is_in_pipeline and can_take_keyboard(target))


def _is_interactive_shell(command: Sequence[str]) -> bool:
    return os.path.basename(command[0]) in _SHELLS and all(word.startswith("-") for word in command[1:])


def _mode_of(descriptor: int) -> int:
    """Return a descriptor's file type and permissions, or 0 if it is closed."""
    with suppress(OSError):
        return os.fstat(descriptor).st_mode
    return 0


def _is_pipe(descriptor: int) -> bool:
    return stat.S_ISFIFO(_mode_of(descriptor)) or stat.S_ISSOCK(_mode_of(descriptor))


if sys.platform == "win32":
    import ctypes
    import msvcrt
    from ctypes import wintypes

    def _handle(descriptor: int) -> wintypes.HANDLE:
        return wintypes.HANDLE(msvcrt.get_osfhandle(descriptor))

    def _takes_copies(descriptor: int) -> bool:
        return True

    def _is_terminal(descriptor: int) -> bool:
        # isatty() is also true for NUL.
        return bool(ctypes.windll.kernel32.GetConsoleMode(_handle(descriptor), ctypes.byref(wintypes.DWORD())))

    def _is_same_file(first: int, second: int) -> bool:
        with suppress(OSError, AttributeError):
            return bool(ctypes.windll.kernelbase.CompareObjectHandles(_handle(first), _handle(second)))
        return False

else:
    from kafkalab.runner.descriptors import wait_until_ready
    from kafkalab.runner.terminal.modes import can_take_keyboard

    def _takes_copies(descriptor: int) -> bool:
        """Whether a pipe in between hides no failure from the program, as it would for a device or a pipe without a reader."""
        if _is_pipe(descriptor):
            return not wait_until_ready([], outlets=[descriptor], timeout_s=0)
        return os.path.samestat(os.fstat(descriptor), os.stat(os.devnull))

    def _is_terminal(descriptor: int) -> bool:
        return os.isatty(descriptor)

    def _is_same_file(first: int, second: int) -> bool:
        with suppress(OSError):
            # /dev/tty is another file for the same terminal.
            return os.path.sameopenfile(first, second) or os.tcgetpgrp(first) == os.tcgetpgrp(second)
        return False
