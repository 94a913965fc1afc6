"""Keeps a program's launchers out of its shutdown.

A launcher that forwards SIGTERM would make the program get it twice, and the second one ends many programs at once.
"""

import os
import re
import sys
import time
from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from itertools import dropwhile
from typing import Final

import psutil

from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.runner.members import is_alive, parent_of

PAUSE_WAIT_S: Final = 0.5
"""How long a process may take to react to SIGSTOP."""
PAUSE_POLL_S: Final = 0.001
TURN_S: Final = 0.01
"""How long the launchers may run at a time."""
_INTERPRETER: Final = re.compile(r"node|[Pp]ython[\d.]*")
_FORWARDING_LAUNCHER: Final = re.compile(r"(npm|pnpm|yarn(-[\d.]+)?|uvx?|pdm|timeout|bun (start|run [\w:-]+))(\.[cm]?js)?( |$)")
"""Matches the start of a command line. Bun is a launcher only for a package's script, because it runs a file in its own process."""
_GUNICORN: Final = re.compile(r"(-m )?gunicorn(:| |$)")
"""In version 23, a resumed master replaces the workers that have exited before it looks at its own signal."""
_SHELL: Final = re.compile(r"(a|ba|da|fi|k|mk|t?c|z)?sh")


class PausedLaunchers:
    """Launchers that must not react to the exit of their children yet. Always finish with :meth:`close`. Only for POSIX systems."""

    def __init__(self, cleanup: Cleanup) -> None:
        self._cleanup = cleanup
        self._children: dict[psutil.Process, list[psutil.Process]] = {}
        """Each paused launcher, outermost first, and the children that it had then."""

    def pause(self, launchers: Iterable[psutil.Process], members: Sequence[psutil.Process]) -> None:
        """Pause some of a program's members. Parents must come first, because a shell with job control reacts to a paused child."""
        # If this process dies, nothing may stay paused.
        self._cleanup.watch_processes(self, [member.pid for member in members])
        for launcher in launchers:
            if launcher not in self._children:
                self._children[launcher] = [member for member in members if parent_of(member) == launcher.pid]
                _pause([launcher])

    def resume(self, processes: Collection[psutil.Process]) -> None:
        """Resume those of the processes that are paused launchers."""
        launchers = [launcher for launcher in self._children if launcher in processes]
        _resume(launchers)
        for launcher in launchers:
            del self._children[launcher]

    def give_turn(self) -> None:
        """Let the launchers run for a moment, because a child blocks if its launcher does not read its output.

        Their children are paused for that moment, so no launcher can see one exit.
        """
        relays = [launcher for launcher in self._children if self._may_run(launcher)]
        children = [child for relay in relays for child in self._children[relay] if child not in self._children]
        try:
            if _pause(children) and relays:
                _resume(relays)
                time.sleep(TURN_S)
        finally:
            _pause(relays)
            _resume(children)

    def close(self) -> None:
        self.resume(list(self._children))
        self._cleanup.watch_processes(self, [])

    def _may_run(self, launcher: psutil.Process) -> bool:
        # A shell relays nothing. With job control, it would take a paused child for a finished step.
        with suppress(psutil.Error, OSError):
            is_shell = _SHELL.fullmatch(os.path.basename(launcher.exe()))
            return not is_shell and all(map(is_alive, self._children[launcher]))
        return False


def recipients_among(processes: Sequence[psutil.Process]) -> list[psutil.Process]:
    """Return the processes to signal so that all of them end. Where a known program would repeat the signal, it is sent only once."""
    if sys.platform == "win32":
        return list(processes)
    else:
        parents = {parent_of(process) for process in processes}
        forwarders = [process for process in processes if process.pid in parents and _FORWARDING_LAUNCHER.match(_command_line(process))]
        return [process for process in processes if process not in forwarders and master_of(process) not in processes]


def master_of(process: psutil.Process) -> psutil.Process | None:
    """Return the master of a worker that only its master may stop."""
    with suppress(psutil.Error, OSError):
        if _is_gunicorn(process) and _is_gunicorn(parent := process.parent()):
            return None if parent is None or _is_gunicorn(parent.parent()) else parent
    return None


def _is_gunicorn(process: psutil.Process | None) -> bool:
    return process is not None and bool(_GUNICORN.match(_command_line(process)))


def _command_line(process: psutil.Process) -> str:
    """Return a process's command line without directories, and without the interpreter."""
    with suppress(psutil.Error, OSError):
        return " ".join(dropwhile(_INTERPRETER.fullmatch, map(os.path.basename, process.cmdline())))
    return ""


def _pause(processes: Iterable[psutil.Process]) -> bool:
    """Pause processes one after the other. Return whether all of them are now paused."""
    results = [_pause_one(process) for process in processes]
    return all(results)


def _pause_one(process: psutil.Process) -> bool:
    deadline = time.monotonic() + PAUSE_WAIT_S
    with suppress(psutil.Error, OSError):
        process.suspend()
        while is_alive(process) and time.monotonic() < deadline:
            if process.status() == psutil.STATUS_STOPPED:
                return True
            time.sleep(PAUSE_POLL_S)
    return False


def _resume(processes: Sequence[psutil.Process]) -> None:
    # Children come first. If a group's first process exits while another is paused, the system sends SIGHUP to all of them.
    for process in reversed(processes):
        with suppress(psutil.Error, OSError):
            process.resume()
