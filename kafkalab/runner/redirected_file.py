"""Reads a regular file to which a program writes directly.

A pipe in between would hide a full disk from the program, and Node.js drops what it has not yet written to a pipe when it exits.
"""

import os
import sys
import threading
from collections.abc import Sequence
from contextlib import suppress
from typing import Final

from kafkalab.runner.buffer import OutputBuffer
from kafkalab.runner.log_file import LogFile

POLL_S: Final = 0.1


class RedirectedFile:
    """Follows a file from its current end. It is used like a :class:`~kafkalab.runner.channel.Channel`."""

    def __init__(self, path: str, buffers: Sequence[OutputBuffer]) -> None:
        self._files = {buffer: LogFile(path) for buffer in buffers}
        self._exited = threading.Event()
        self._thread = threading.Thread(target=self._follow, name="kafkalab-output", daemon=True)
        self._read()

    def start(self) -> None:
        self._thread.start()

    def note_exit(self) -> None:
        self._exited.set()

    def join(self, timeout_s: float) -> bool:
        self._thread.join(timeout_s)
        return not self._thread.is_alive()

    def _follow(self) -> None:
        while not self._exited.wait(POLL_S):
            self._read()
        self._read()

    def _read(self) -> None:
        for buffer, file in self._files.items():
            with suppress(OSError):
                file.read_into(buffer)


def readable_path(descriptor: int) -> str:
    """Return a path through which an open file can be read, or an empty string."""
    try:
        path = _path_of(descriptor)
        LogFile(path).read_into(OutputBuffer(0))
    except OSError:
        return ""
    return path


if sys.platform == "win32":
    import ctypes
    import msvcrt
    from ctypes import wintypes

    _PATH_LENGTH_MAX: Final = 32_768

    def _path_of(descriptor: int) -> str:
        path = ctypes.create_unicode_buffer(_PATH_LENGTH_MAX)
        ctypes.windll.kernel32.GetFinalPathNameByHandleW(wintypes.HANDLE(msvcrt.get_osfhandle(descriptor)), path, len(path), 0)
        return path.value

elif sys.platform == "darwin":
    import fcntl

    _PATH_LENGTH_MAX: Final = 1_024

    def _path_of(descriptor: int) -> str:
        path, _, _ = fcntl.fcntl(descriptor, fcntl.F_GETPATH, bytes(_PATH_LENGTH_MAX)).partition(b"\0")
        return os.fsdecode(path)

else:

    def _path_of(descriptor: int) -> str:
        return f"/proc/self/fd/{descriptor}"
