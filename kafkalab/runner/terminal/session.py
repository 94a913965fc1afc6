"""Runs a command on a pseudo-terminal, and keeps it in step with this process's job on the real one."""

import errno
import json
import os
import signal
import socket
import subprocess
import sys
import threading
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

assert sys.platform != "win32"

from kafkalab.common.processes.executables import startable
from kafkalab.common.processes.process_tree import Streams, shell_status
from kafkalab.runner.terminal.controlling import ControllingTerminal
from kafkalab.runner.terminal.modes import Modes

_LEADER: Final = Path(__file__).with_name("leader.py")


class TerminalSession:
    """A running command, which is used like a :class:`~kafkalab.common.processes.process_tree.ProcessTree`.

    :raises OSError: if the command cannot be started.
    """

    def __init__(self, command: Sequence[str], environment: Mapping[str, str], streams: Streams, terminal: ControllingTerminal) -> None:
        self._terminal = terminal
        self._typed: set[int] = set()
        """The signals that the command has got from a key, and that are on their way to this process too."""
        self._has_exited = False
        self.reads_keys = False
        ours, theirs = socket.socketpair()
        with ours, theirs:
            theirs.set_inheritable(True)
            self._leader = subprocess.Popen(
                [sys.executable, "-I", "-S", "-B", _LEADER, str(theirs.fileno())],
                stdin=terminal.write_end,
                stdout=streams.stdout,
                stderr=streams.stderr,
                close_fds=False,
                start_new_session=True,
            )
            self._link = ours.makefile("rwb")
        launch = {"command": startable(command, environment), "environment": dict(environment)}
        self._link.write(json.dumps(launch).encode() + b"\n")
        self._link.flush()
        started = self._receive()
        if "pid" not in started:
            self._end_leader()
            number = started.get("errno") or errno.EINVAL
            raise OSError(number, os.strerror(number))
        self.pid = started["pid"]
        self.group: int | None = started["group"]
        self.target = -started["group"]
        terminal.on_signal_key = self._share_signal

    def wait(self) -> int:
        while "stopped_by" in (message := self._receive()):
            # Editors answer Ctrl+Z with SIGSTOP. Otherwise, that signal comes from someone who will continue only the program.
            if message["stopped_by"] != signal.SIGSTOP or self._terminal.is_suspend_key_last:
                self._suspend()
        self._has_exited = True
        return shell_status(message.get("status", -signal.SIGHUP))

    def reaches_group(self, number: int) -> bool:
        return number in (signal.SIGINT, signal.SIGHUP)

    def forward(self, number: int) -> None:
        if number in self._typed:
            self._typed.discard(number)
        elif self.reaches_group(number):
            _send(self.target, number)
        elif not self._has_exited:
            _send(self.pid, number)

    def release(self) -> None:
        self._terminal.stop()
        self._end_leader()

    def _receive(self) -> dict[str, int]:
        """Return the leader's next message, which is empty if the leader was killed."""
        return dict(json.loads(self._link.readline() or "{}"))

    def _end_leader(self) -> None:
        self._link.close()
        self._leader.wait()

    def _share_signal(self, number: int, group: int) -> None:
        """Send a key's signal to this process's job as well, which may include a script or ``make``."""
        if group == self.group:
            # The key has not arrived yet. A line editor changes the modes while it handles the signal.
            self.reads_keys = not Modes.of(self._terminal.read_end).reads_lines
            self._typed.add(number)
            os.killpg(0, number)

    def _suspend(self) -> None:
        """Stop this process's job, and continue the command when the shell continues the job."""
        self._terminal.is_suspend_key_last = False
        with self._terminal.given_back():
            # Any thread may take the job's signal. This thread's own keeps it from running ahead, and SIGCONT discards the spare one.
            mask = signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTSTP])
            signal.pthread_kill(threading.get_ident(), signal.SIGTSTP)
            os.killpg(0, signal.SIGTSTP)
            signal.pthread_sigmask(signal.SIG_SETMASK, mask)
        _send(self.target, signal.SIGCONT)


def _send(target: int, number: int) -> None:
    with suppress(ProcessLookupError, PermissionError):
        os.kill(target, number)
