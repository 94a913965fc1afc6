"""Tracks the nodes that this user has started with ``kafka-server-start.sh``, and delivers stop requests to them.

Each node has a randomly named directory, which it keeps locked while running. To stop a node, another process creates a file in that
directory. The node polls for this file.

Signals are not used for two reasons: the process id may have been reused, and Windows has no SIGTERM.
"""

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
"""The environment variable that overrides the directory in which running nodes are registered. If several jobs run as the same user, each
can use its own directory so that it does not stop the other jobs' nodes.
"""
_MARKER_FILE: Final = "kafkalab-server"
"""A marker file that a node creates after it has locked its registry directory. Other processes must not try to acquire that lock until
this file exists.
"""


class StopRequest(StrEnum):
    """The kinds of stop request, in order of precedence. Each value is the name of the file to create in order to request that kind of
    stop.
    """

    KILL = "kill"
    WITH_QUORUM = "stop-with-quorum"
    """The whole quorum is shutting down, so the node's controlled shutdown request may never receive a response."""
    IN_ORDER = "stop"


def _registry() -> Path:
    return Path(os.environ.get(REGISTRY_VARIABLE) or Path(platformdirs.user_state_dir("kafkalab", appauthor=False), "servers"))


class Registration:
    """Keeps this process's node in the registry of running nodes until :meth:`close` is called.

    :raises OSError: when the directory cannot be created.
    """

    def __init__(self, node_id: int, roles: Collection[str]) -> None:
        self._folder = _registry() / secrets.token_hex(8)
        self._folder.mkdir(mode=0o700, parents=True)
        self._lock = DirLock(self._folder, f"{node_id} {','.join(sorted(roles))}")
        (self._folder / _MARKER_FILE).touch()

    def request(self) -> StopRequest | None:
        """Return the pending stop request, or None if the node has not been asked to stop."""
        return next((request for request in StopRequest if os.path.exists(self._folder / request)), None)

    def close(self) -> None:
        """Signal to waiting processes that the node has stopped."""
        self._lock.release()
        _remove(self._folder)


class RunningNode(NamedTuple):
    """The registry entry for a node that runs in another process."""

    folder: Path
    node_id: int
    roles: frozenset[str]
    pid: int
    """The process id. Used only in messages."""

    def ask(self, request: StopRequest) -> None:
        """Ask the node to stop, and return immediately."""
        with suppress(FileNotFoundError):  # The directory is missing if the node has just exited.
            (self.folder / request).touch()

    def is_running(self) -> bool:
        """Whether the node is still running."""
        return _node_in(self.folder) is not None


def running_nodes() -> list[RunningNode]:
    """Return all running nodes, sorted by id. Stale entries left by killed nodes are removed."""
    found = (_node_in(marker.parent) for marker in _registry().glob(f"*/{_MARKER_FILE}"))
    return sorted((node for node in found if node is not None), key=lambda node: node.node_id)


def _node_in(folder: Path) -> RunningNode | None:
    try:
        holder = DirLock.holder(folder)
    except FileNotFoundError, PermissionError:
        return None  # The node is removing its entry. Windows denies access to a file while it is being deleted.
    if holder is None:
        _remove(folder)
        return None
    node_id, _, roles = holder.note.partition(" ")
    # If the lock file has no node id, the lock holder is not a running node. It is either a process that is only testing the lock, or a
    # node that is about to release the lock.
    return RunningNode(folder, int(node_id), frozenset(roles.split(",")), holder.pid) if node_id.isdecimal() else None


def _remove(folder: Path) -> None:
    """Delete a node's registry entry. Only known files are deleted, and the directory is removed only if it is then empty."""
    with suppress(OSError):  # If another process has the lock file open, that process will remove the entry later.
        for name in (*StopRequest, LOCK_FILE, _MARKER_FILE):
            (folder / name).unlink(missing_ok=True)
        folder.rmdir()
