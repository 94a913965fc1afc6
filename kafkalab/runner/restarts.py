"""Ends a client that its launcher starts again during a stop.

A resumed supervisor finds both its own SIGTERM and the exit of its child, and may handle the exit first.
"""

from collections.abc import Iterable
from contextlib import suppress

import psutil


class StoppedClients:
    """The command lines of the clients that a stop has reached."""

    def __init__(self) -> None:
        self._command_lines: set[tuple[str, ...]] = set()

    def __bool__(self) -> bool:
        return bool(self._command_lines)

    def add(self, clients: Iterable[psutil.Process], launchers: Iterable[psutil.Process]) -> None:
        """Call this while the clients still run."""
        self._command_lines |= {_command_line(client) for client in clients}
        # Whatever a launcher starts has the launcher's command line for a moment.
        self._command_lines -= {(), *(_command_line(launcher) for launcher in launchers)}

    def kill_restarts(self, launchers: Iterable[psutil.Process], known: Iterable[psutil.Process]) -> bool:
        """Kill the new processes that have a stopped client's command line, before they join a group. Return whether there were any."""
        descendants = set()
        for launcher in launchers:
            with suppress(psutil.Error, OSError):
                descendants.update(launcher.children(recursive=True))
        restarts = [process for process in descendants - set(known) if _command_line(process) in self._command_lines]
        for process in restarts:
            with suppress(psutil.Error, OSError):
                process.kill()
        return bool(restarts)


def _command_line(process: psutil.Process) -> tuple[str, ...]:
    with suppress(psutil.Error, OSError):
        return tuple(process.cmdline())
    return ()
