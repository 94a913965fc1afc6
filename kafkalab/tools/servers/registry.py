"""The nodes that this user has started with ``kafka-server-start.sh``, and the requests that stop them.

Each node has a folder with a random name, and holds the lock on it for as long as it lives. A request to stop is a file in that
folder, which the node looks for. No signal is sent: a process id may be another program's by now, and Windows has no SIGTERM.
"""

from __future__ import annotations

import os
import secrets
from collections.abc import Collection
from contextlib import suppress
from enum import StrEnum
from pathlib import Path
from typing import Final, NamedTuple

import platformdirs

from kafkalab.engine.log.disk.dir_lock import LOCK_FILE, DirLock

REGISTRY_VARIABLE: Final = "KAFKALAB_SERVERS"
"""Names another folder for the entries, so that jobs of one user stop only their own nodes."""
_LISTED: Final = "kafkalab-server"
"""Made once the node holds the lock. Until then no other process may try the lock."""


class StopRequest(StrEnum):
    """The requests to a node, as the names of their files; the first one outranks the others."""

    KILL = "kill"
    WITH_QUORUM = "stop-with-quorum"
    """The other controllers stop too, so a controlled shutdown may get no answer."""
    IN_ORDER = "stop"


def _registry() -> Path:
    return Path(os.environ.get(REGISTRY_VARIABLE) or Path(platformdirs.user_state_dir("kafkalab", appauthor=False), "servers"))


class Registration:
    """The entry of this process's node, until :meth:`close`.

    :raises OSError: when the folder cannot be made.
    """

    def __init__(self, node_id: int, roles: Collection[str]) -> None:
        self._folder = _registry() / secrets.token_hex(8)
        self._folder.mkdir(mode=0o700, parents=True)
        self._lock = DirLock(self._folder, f"{node_id} {','.join(sorted(roles))}")
        (self._folder / _LISTED).touch()

    def request(self) -> StopRequest | None:
        """How the node was asked to stop, if it was."""
        return next((one for one in StopRequest if os.path.exists(self._folder / one)), None)

    def close(self) -> None:
        """Tell those who wait that the node has ended."""
        self._lock.release()
        _remove(self._folder)


class RunningNode(NamedTuple):
    """The entry of another process's node."""

    folder: Path
    node_id: int
    roles: frozenset[str]
    pid: int
    """For messages only."""

    def ask(self, request: StopRequest) -> None:
        """Ask the node to stop, and return at once."""
        with suppress(FileNotFoundError):  # It has just ended.
            (self.folder / request).touch()

    def is_running(self) -> bool:
        """Whether the node still runs."""
        return _node_in(self.folder) is not None


def running_nodes() -> list[RunningNode]:
    """All nodes by id. The entries of nodes that were killed are removed."""
    found = (_node_in(marker.parent) for marker in _registry().glob(f"*/{_LISTED}"))
    return sorted((node for node in found if node is not None), key=lambda node: node.node_id)


def _node_in(folder: Path) -> RunningNode | None:
    try:
        holder = DirLock.holder(folder)
    except (FileNotFoundError, PermissionError):
        return None  # The node is removing its entry. Windows denies access to a file while it is being deleted.
    if holder is None:
        _remove(folder)
        return None
    node_id, _, roles = holder.note.partition(" ")
    # Without a note, the holder is another process that tries the lock, or a node that is releasing it.
    return RunningNode(folder, int(node_id), frozenset(roles.split(",")), holder.pid) if node_id.isdecimal() else None


def _remove(folder: Path) -> None:
    """Delete the files of an entry by their names, and its folder if nothing else is in it."""
    with suppress(OSError):  # Another process has the lock's file open, and removes the entry after this one.
        for name in (*StopRequest, LOCK_FILE, _LISTED):
            (folder / name).unlink(missing_ok=True)
        folder.rmdir()
