"""Finds the processes that belong to one start of a command, and tells its daemons apart."""

import os
import sys
import threading
from collections.abc import Collection, Iterable
from contextlib import suppress
from typing import Final

import psutil

from kafkalab.cluster.runs.limits import PIDS_MAX
from kafkalab.engine.server.applications.run_clients import own_start_id, start_id_of

_CONSOLE_HOST: Final = "conhost.exe"
"""Windows starts this child for a process with a new console, and ends it with the console."""


class Members:
    """A command, the cluster's clients that have its start id, and the descendants of both. Thread-safe.

    A process with another start id is no member, whoever its parent is. psutil checks start times, so a reused pid is never signaled.

    :param group: the command's process group, if it does not share this process's.
    """

    def __init__(self, pid: int, group: int | None, start_id: str) -> None:
        self._pid = pid
        self._start_id = start_id
        self._has_own_group = group is not None
        self._group = group or _group_of(os.getpid())
        self._session = _session_of(pid) or _session_of(group or os.getpid())
        self._lock = threading.RLock()
        self._alive = _processes([pid])
        self._clients: set[psutil.Process] = set()
        self._seen: dict[int, None] = {}
        self._examined: set[int] = set()
        """The system's pids at the last look."""
        self._has_grown = True

    @property
    def pids(self) -> tuple[int, ...]:
        """The command's own pid, and the latest of the others that were ever seen."""
        with self._lock:
            return (self._pid, *sorted(self._seen))

    def add_clients(self, pids: Collection[int]) -> None:
        """Add the processes that have connected to the cluster."""
        with self._lock:
            for process in _processes(pids):
                if process not in self._clients and start_id_of(process) == self._start_id:
                    self._clients.add(process)
                    self._alive.append(process)
                    self._has_grown = True

    def has_changed(self) -> bool:
        """Whether :meth:`refresh` is likely to find a change. This is much cheaper, because it looks only at the system's new processes."""
        with self._lock:
            present = set(psutil.pids())
            new = present - self._examined
            self._examined = present
            known = {process.pid for process in self._alive}
            # A new process gets a second look, because it may not have had its final environment and session.
            if self._has_grown or not known <= present:
                return True
            return any(parent_of(process) in known or self._is_orphan(process.pid) for process in _processes(new))

    def refresh(self) -> None:
        """Look for new members, and drop those that have ended."""
        with self._lock:
            self._examined = set(psutil.pids())
            related = _with_descendants([*self._alive, *_processes(filter(self._is_orphan, self._examined))])
            foreign = _with_descendants([process for process in related if self._has_other_id(process)])
            alive = [process for process in related if process not in foreign or process in self._clients]
            self._has_grown = not set(alive) <= set(self._alive)
            self._alive = alive
            self._clients &= set(alive)
            related_pids = {process.pid for process in related}
            ended = [pid for pid in self._seen if pid not in related_pids]
            running = [process.pid for process in alive if process.pid != self._pid]
            self._seen = dict.fromkeys([*ended, *running][1 - PIDS_MAX :])

    def in_group(self) -> list[psutil.Process]:
        """Return the members that are still in the command's process group. On Windows, these are all members."""
        with self._lock:
            return [process for process in self._alive if _group_of(process.pid) == self._group]

    def services(self) -> list[psutil.Process]:
        """Return the members that have connected to the cluster, and their workers."""
        with self._lock:
            return self.with_workers(self._clients)

    def innermost_clients(self) -> list[psutil.Process]:
        """Return the members that have connected, apart from those that have started another such member."""
        with self._lock:
            ancestors = _ancestors(self._clients)
            return [process for process in self._alive if process in self._clients and process not in ancestors]

    def with_workers(self, roots: Collection[psutil.Process]) -> list[psutil.Process]:
        """Return some members, and those of their descendants that are no daemons."""
        with self._lock:
            found = [process for process in self._alive if process in roots]
            sessions = {_session_of(process.pid) for process in found}
            family = _with_descendants(found)
            return [process for process in self._alive if process in family and _session_of(process.pid) in sessions]

    def launchers_of(self, services: Collection[psutil.Process]) -> list[psutil.Process]:
        """Return the other members that may be waiting for the services to exit, parents first. Daemons are left out."""
        with self._lock:
            members = self.without_daemons()
            awaited = list(services)
            # Any member may have asked a daemon to start a service.
            if any(_session_of(service.pid) != self._session for service in services):
                awaited = members
            ancestors = _ancestors(awaited)
            launchers = [member for member in members if member in ancestors and member not in services]
            return sorted(launchers, key=lambda launcher: len(_ancestors([launcher])))

    def without_daemons(self) -> list[psutil.Process]:
        """Return all members but daemons, which have left the command's session and have not connected.

        A daemon's service comes first, and otherwise a parent, so that neither has time to react to the end of the other.
        """
        with self._lock:
            attached = [process for process in self._alive if process.pid == self._pid or _session_of(process.pid) == self._session]
            detached = [process for process in self.services() if process not in attached]
            return [*detached, *attached]

    def release_group(self) -> None:
        """Note that the command's process group has ended, so that the system may give its id to strangers."""
        self._has_own_group = False

    def _has_other_id(self, process: psutil.Process) -> bool:
        return process.pid != self._pid and own_start_id(process) not in ("", self._start_id)

    def _is_orphan(self, pid: int) -> bool:
        """Whether the process group shows that a process is a member, even if its parent has exited."""
        if self._group is None or _group_of(pid) != self._group:
            return False
        return self._has_own_group or any(own_start_id(process) == self._start_id for process in _processes([pid]))


def is_alive(process: psutil.Process) -> bool:
    try:
        # On Linux, a process looks like a zombie as soon as its main thread has ended.
        return process.is_running() and (process.status() != psutil.STATUS_ZOMBIE or process.num_threads() > 1)
    except psutil.Error, OSError:
        return False


def parent_of(process: psutil.Process) -> int | None:
    with suppress(psutil.Error, OSError):
        return process.ppid()
    return None


def has_name(process: psutil.Process, windows_name: str) -> bool:
    """Whether a process is a certain Windows program."""
    if sys.platform == "win32":
        with suppress(psutil.Error, OSError):
            return process.name().lower() == windows_name
        # Wine provides only the command line.
        with suppress(psutil.Error, OSError, IndexError):
            return os.path.basename(process.cmdline()[0]).lower() == windows_name
    return False


def _processes(pids: Iterable[int]) -> list[psutil.Process]:
    processes = []
    for pid in pids:
        with suppress(psutil.Error, OSError):
            processes.append(psutil.Process(pid))
    return processes


def _with_descendants(roots: Iterable[psutil.Process]) -> dict[psutil.Process, None]:
    """Return an ordered set of living processes. Parents come before their children, so most roots need no search of their own."""
    found: dict[psutil.Process, None] = {}
    for root in roots:
        if root not in found and is_alive(root):
            found[root] = None
            with suppress(psutil.Error, OSError):
                children = filter(is_alive, root.children(recursive=True))
                found |= dict.fromkeys(child for child in children if not has_name(child, _CONSOLE_HOST))
    return found


def _ancestors(processes: Iterable[psutil.Process]) -> set[psutil.Process]:
    found = set()
    for process in processes:
        with suppress(psutil.Error, OSError):
            found.update(process.parents())
    return found


def _group_of(pid: int) -> int | None:
    if sys.platform != "win32":
        with suppress(OSError):
            return os.getpgid(pid)
    return None


def _session_of(pid: int) -> int | None:
    if sys.platform != "win32":
        with suppress(OSError):
            return os.getsid(pid)
    return None
