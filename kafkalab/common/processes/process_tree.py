"""Runs an external command and manages it together with its child processes."""

import os
import signal
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

from kafkalab.common.processes.batch_files import batch_call, is_batch_file
from kafkalab.common.processes.executables import startable
from kafkalab.common.processes.shell import shell_line_of, windows_call


class Streams(NamedTuple):
    """The file descriptors that receive a command's output. With None, the command inherits this process's stream."""

    stdout: int | None = None
    stderr: int | None = None
    is_background: bool = False
    """Whether the command has no stdin and no terminal."""
    inherits_others: bool = False
    """Whether the command also gets the other descriptors that this process has inherited, as for ``<(…)`` or ``3> file``."""


def shell_status(status: int) -> int:
    """Convert a process's return code, which is negative after a signal."""
    return 128 - status if status < 0 else status


class ProcessTree:
    """A running command and its child processes. The constructor starts the command.

    :param output: the file descriptor that receives the command's stdout and stderr. If set, the command runs in the background with no
        stdin. If None, the command inherits this process's streams. :class:`Streams` allows other combinations.
    :param folder: the working directory, if different from the current directory.
    :raises OSError: if the command cannot be started.
    :raises ValueError: if a shell's line cannot be translated for Windows.
    """

    def __init__(
        self, command: Sequence[str], environment: Mapping[str, str], output: int | Streams | None = None, folder: str | None = None
    ) -> None:
        streams = Streams(output, output, is_background=True) if isinstance(output, int) else output or Streams()
        is_background = streams.is_background
        # An interactive command must stay in this process group, because only the foreground group can read from the terminal and receive
        # Ctrl+C and Ctrl+Z.
        self._shares_terminal = (not is_background or sys.platform == "win32") and is_foreground_job()
        command = startable(command, environment)
        if sys.platform == "win32" and is_batch_file(command[0]):
            command, environment = batch_call(command, environment)
        elif sys.platform == "win32" and (line := shell_line_of(command)) is not None:
            command, environment = windows_call(line, environment)
        self._process = subprocess.Popen(
            command,
            env=environment,
            cwd=folder or None,
            stdin=subprocess.DEVNULL if is_background else None,
            stdout=streams.stdout,
            stderr=streams.stderr,
            close_fds=sys.platform == "win32" or not streams.inherits_others,
            process_group=None if self._shares_terminal else 0,
            # Without this flag, a child process on Windows would share its parent's console and receive Ctrl+C. If the parent had no
            # console, Windows would open a console window for the child.
            creationflags=getattr(subprocess, "CREATE_NO_WINDOW", 0) if is_background else 0,
        )
        self.pid = self._process.pid
        self.target = self._process.pid if self._shares_terminal else -self._process.pid
        """The id to pass to :func:`os.kill`. It addresses the whole process group if the command runs in a separate group."""
        self.group = None if self._shares_terminal else self._process.pid
        """The command's process group, unless it shares this process's."""
        self.reads_keys = False
        """Whether the command is known to read single keys, as a pager or a line editor does."""
        self._job = _join_job(self._process.pid)

    def wait(self) -> int:
        """Wait for the command to exit, and return its exit status using shell conventions."""
        return shell_status(self._process.wait())

    def poll(self) -> int | None:
        """Return the same exit status as :meth:`wait`, or None if the command is still running."""
        return None if self._process.poll() is None else self.wait()

    def end(self, grace_s: float) -> None:
        """Ask the command to exit gracefully, if the platform supports that. Kill any processes that are still running after the grace
        period.
        """
        if sys.platform != "win32" and self.poll() is None:
            self._signal(signal.SIGTERM)
            with suppress(subprocess.TimeoutExpired):
                self._process.wait(grace_s)
        self.kill()
        self._process.wait()

    def reaches_group(self, number: int) -> bool:
        """Whether a signal reaches the command's whole process group, from the terminal or through :meth:`forward`."""
        if sys.platform == "win32":
            return True
        else:
            if self._shares_terminal:
                return number in (signal.SIGINT, signal.SIGQUIT)
            return number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)

    def forward(self, number: int) -> None:
        """Forward a signal to the child process, unless it has already received the signal from the terminal."""
        if not self.reaches_group(number):
            self._process.send_signal(number)
        elif not self._shares_terminal:
            self._signal(number)

    def release(self) -> None:
        """Let go of a command that has ended. On Windows, this kills what remains in its job."""
        if sys.platform == "win32":
            _kernel32.CloseHandle(self._job)
            self._job = None

    def kill(self) -> None:
        """Kill any remaining processes."""
        if sys.platform == "win32":
            _kernel32.TerminateJobObject(self._job, 1)
            self._process.kill()
        else:
            self._signal(signal.SIGKILL)

    def _signal(self, number: int) -> None:
        if self._shares_terminal:
            self._process.send_signal(number)
        else:
            with suppress(ProcessLookupError, PermissionError):  # macOS raises PermissionError if the process group contains only zombies.
                os.kill(self.target, number)


if sys.platform == "win32":
    import ctypes
    import struct
    from ctypes import wintypes

    _kernel32 = ctypes.WinDLL("kernel32")
    _kernel32.CreateJobObjectW.restype = _kernel32.OpenProcess.restype = wintypes.HANDLE
    _EXTENDED_LIMIT_INFORMATION = 9
    _KILL_ON_JOB_CLOSE = 0x2000
    _BREAKAWAY_OK = 0x0800
    _SET_QUOTA_AND_TERMINATE = 0x0101

    def is_foreground_job() -> bool:
        """Whether this process is in the terminal's foreground. Always True on Windows, where a console sends Ctrl+C to all attached
        processes.
        """
        return True

    def _join_job(pid: int) -> object:
        """Add a process and its future children to a Windows job object, so that they are terminated when the current process exits."""
        job = wintypes.HANDLE(_kernel32.CreateJobObjectW(None, None))
        # The 64-bit layout of JOBOBJECT_EXTENDED_LIMIT_INFORMATION, with only LimitFlags set.
        limits = struct.pack("<16xI124x", _KILL_ON_JOB_CLOSE | _BREAKAWAY_OK)
        _kernel32.SetInformationJobObject(job, _EXTENDED_LIMIT_INFORMATION, limits, len(limits))
        process = wintypes.HANDLE(_kernel32.OpenProcess(_SET_QUOTA_AND_TERMINATE, False, pid))
        _kernel32.AssignProcessToJobObject(job, process)
        _kernel32.CloseHandle(process)
        return job

else:

    def is_foreground_job() -> bool:
        """Whether this process is in the terminal's foreground, so that it receives Ctrl+C."""
        for descriptor in range(3):
            with suppress(OSError):
                return os.tcgetpgrp(descriptor) == os.getpgrp()
        # A shell's job whose streams are all redirected can still ask for a password on the terminal. A process that does not lead its
        # group may belong to a test instead, whose SIGINT must be forwarded.
        with suppress(OSError), open("/dev/tty", "rb", buffering=0) as terminal:
            return os.tcgetpgrp(terminal.fileno()) == os.getpgrp() == os.getpid()
        return False

    def _join_job(pid: int) -> object:
        """Do nothing, because job objects exist only on Windows."""
        return None
