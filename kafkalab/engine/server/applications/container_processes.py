"""Finds the process behind a connection from another network namespace on this machine, such as a container's.

Linux shows every namespace's sockets in ``/proc``, to any user. A connection from another machine, or one that a gateway has translated, is
in none of them. These functions are blocking.
"""

import os
import sys
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.engine.server.applications.process_names import program_of
from kafkalab.engine.server.applications.programs import ContainedProcess
from kafkalab.engine.server.applications.sockets import ClientSocket, table_address

_LISTENING: Final = "0A"


class _Socket(NamedTuple):
    """A line of ``/proc/net/tcp``."""

    local: str
    remote: str
    state: str
    user: str
    inode: str


class _Process(NamedTuple):
    directory: Path
    parent: str
    user: str
    descriptors: set[str] | None
    """The targets of its file descriptors. None if they are hidden, as another user's are."""


def find_contained(clients: Mapping[ClientSocket, int], proc: Path = Path("/proc")) -> dict[ClientSocket, ContainedProcess]:
    """Return the process of each client that is in another namespace and is not a proxy.

    :param clients: IPv4 sockets, each with the port that a proxy for its broker would listen on.
    """
    found: dict[ClientSocket, ContainedProcess] = {}
    if sys.platform == "linux" and clients:
        with suppress(OSError):
            for directories in _other_namespaces(proc):
                found.update(_search_namespace(directories, clients))
    return found


def _other_namespaces(proc: Path) -> Collection[list[Path]]:
    """Group the processes by network namespace. Unlike the link in ``ns``, a socket table's inode is visible to other users."""
    namespaces: defaultdict[int, list[Path]] = defaultdict(list)
    for pid in filter(str.isdecimal, os.listdir(proc)):
        with suppress(OSError):
            namespaces[(proc / pid / "net/tcp").stat().st_ino].append(proc / pid)
    namespaces.pop((proc / "self/net/tcp").stat().st_ino, None)
    return namespaces.values()


def _search_namespace(directories: list[Path], clients: Mapping[ClientSocket, int]) -> Iterator[tuple[ClientSocket, ContainedProcess]]:
    # The routes are much cheaper to read than the sockets, and they include the namespace's own addresses.
    routes = _network_table(directories, "fib_trie")
    candidates = [client for client in clients if f" {client.host}\n" in routes]
    if not candidates:
        return
    sockets = [*_sockets(_network_table(directories, "tcp")), *_sockets(_network_table(directories, "tcp6"))]
    processes = list(_processes(directories))
    listening = {int(each.local.partition(":")[2], 16) for each in sockets if each.state == _LISTENING}
    for client in candidates:
        if clients[client] in listening:
            continue
        local = table_address(client.host, client.port)
        remote = table_address(client.server_host, client.server_port)
        # Java connects through an IPv6 socket, whose address ends with the IPv4 address.
        own = next((each for each in sockets if each.local.endswith(local) and each.remote.endswith(remote)), None)
        owner = None if own is None else _owner(own, processes)
        if owner is not None and (described := _describe(owner.directory)) is not None:
            yield client, described


def _network_table(directories: list[Path], name: str) -> str:
    """Read a file of a namespace through any of its processes that is still running."""
    for directory in directories:
        with suppress(OSError):
            return (directory / "net" / name).read_text(encoding="utf-8")
    return ""


def _sockets(table: str) -> Iterator[_Socket]:
    for line in table.splitlines()[1:]:
        _, local, remote, state, _, _, _, user, _, inode, *_ = line.split()
        yield _Socket(local, remote, state, user, inode)


def _processes(directories: list[Path]) -> Iterator[_Process]:
    for directory in directories:
        with suppress(OSError):
            lines = (line.partition(":") for line in (directory / "status").read_text(errors="replace", encoding="utf-8").split("\n"))
            status = {name: value for name, _, value in lines}
            _, effective_user, *_ = status["Uid"].split()
            yield _Process(directory, status["PPid"].strip(), effective_user, _descriptors(directory))


def _descriptors(directory: Path) -> set[str] | None:
    targets = set()
    try:
        for link in (directory / "fd").iterdir():
            with suppress(FileNotFoundError):
                targets.add(os.readlink(link))
    except OSError:
        return None
    return targets


def _owner(socket: _Socket, processes: list[_Process]) -> _Process | None:
    """Return the process that opened a socket, or None if several could have."""
    holders = [process for process in processes if f"socket:[{socket.inode}]" in (process.descriptors or ())]
    if holders:
        # A child inherits its parent's sockets.
        pids = {process.directory.name for process in holders}
        owners = [process for process in holders if process.parent not in pids]
    else:
        # A process with children is taken for a launcher, such as an init process or a shell.
        parents = {process.parent for process in processes}
        hidden = (process for process in processes if process.descriptors is None and process.user == socket.user)
        owners = [process for process in hidden if process.directory.name not in parents]
    return owners[0] if len(owners) == 1 else None


def _describe(directory: Path) -> ContainedProcess | None:
    try:
        command_line = os.fsdecode((directory / "cmdline").read_bytes()).rstrip("\0").split("\0")
    except OSError:
        return None
    # Another user's process shows only its command line. If it has set a title, the first word is the best guess.
    executable = _link(directory / "exe") or command_line[0].partition(" ")[0].removesuffix(":")
    program = program_of(executable, command_line, _link(directory / "cwd") or "/") if executable else None
    return None if program is None else ContainedProcess(int(directory.name), program)


def _link(path: Path) -> str:
    try:
        return os.readlink(path).removesuffix(" (deleted)")
    except OSError:
        return ""
