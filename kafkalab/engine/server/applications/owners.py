"""Queries the operating system for the processes that own client sockets. These functions are blocking and do not require root
privileges.
"""

import os
import socket
import struct
import sys
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress
from functools import partial
from typing import Any, Final, NamedTuple

import psutil

from kafkalab.engine.server.applications import windows_table
from kafkalab.engine.server.applications.process_frameworks import framework_of
from kafkalab.engine.server.applications.process_names import (
    SPARK_TOOL,
    is_pyspark_gateway,
    is_python,
    is_worker,
    program_of,
    python_wrappers,
)
from kafkalab.engine.server.applications.programs import Program
from kafkalab.engine.server.applications.run_clients import given_name_of, start_id_of
from kafkalab.engine.server.applications.sockets import ClientSocket, parse_host
from kafkalab.engine.server.applications.time_budget import TimeBudget

DESCRIBED_MAX: Final = 256
_WINDOWS_BUDGET: Final = TimeBudget()


class Description(NamedTuple):
    program: Program
    framework: str
    wrapper: str = ""
    """The debugger or profiler that runs the program. Its name also selects the application."""
    start_id: str = ""
    """Set if KafkaLab has started the program."""
    given_name: str = ""
    """The name that the user has chosen, as in a Procfile. The program's own name is then an alias."""


def find_owners(sockets: Collection[ClientSocket], known_pids: Sequence[int]) -> dict[ClientSocket, int] | None:
    """Return the pid for each socket whose process can be found, or None if the search was skipped or has failed.

    The processes in ``known_pids`` are searched first.
    """
    if sys.platform == "darwin":
        return search_processes(sockets, known_pids)
    if sys.platform == "win32":
        return search_within_budget(sockets, _WINDOWS_BUDGET)
    if sys.platform == "linux":
        # Some sandboxes and kernels do not provide socket diagnostics.
        with suppress(OSError):
            return _search_descriptors(sockets, known_pids)
    return search_system_table(sockets)


class ProcessDescriber:
    """Describes processes. A process keeps its first description, even if it changes its working directory later. Not thread-safe."""

    def __init__(self) -> None:
        self._known: dict[tuple[int, float, str], Description | None] = {}  # keyed by pid, start time and executable

    def describe(self, pid: int) -> Description | None:
        """Return None if the process has exited, is inaccessible or is a proxy."""
        try:
            process = psutil.Process(pid)
            command_line = process.cmdline()
            while is_worker(command_line) and (parent := process.parent()) is not None:
                process, command_line = parent, parent.cmdline()
            driver = _python_driver(process) if is_pyspark_gateway(command_line) else None
            if driver is not None:
                process = driver
                command_line = driver.cmdline()
            executable = process.exe()
            if not (executable and command_line):
                return None
            key = process.pid, process.create_time(), executable
            description = self._known.pop(key, None) or _describe(process, executable, command_line)
        except psutil.Error, OSError:
            return None
        self._known[key] = description
        if len(self._known) > DESCRIBED_MAX:
            del self._known[next(iter(self._known))]
        if driver is not None and description is not None and not description.program.tool:
            return description._replace(program=description.program._replace(tool=SPARK_TOOL))
        return description


def _python_driver(gateway: psutil.Process) -> psutil.Process | None:
    """Return the Python process that has started a JVM. On Windows, Spark's batch files come between them."""
    parent = gateway.parent()
    while parent is not None and parent.name().lower() == "cmd.exe":
        parent = parent.parent()
    return parent if parent is not None and is_python(parent.exe()) else None


def _describe(process: psutil.Process, executable: str, command_line: Sequence[str]) -> Description | None:
    directory = process.cwd()
    program = program_of(executable, command_line, directory)
    if program is None:
        return None
    wrapper = next(iter(python_wrappers(command_line, directory)), "")
    return Description(program, framework_of(program, command_line, directory), wrapper, start_id_of(process), given_name_of(process))


def is_process_alive(pid: int) -> bool:
    try:
        return bool(psutil.Process(pid).status() != psutil.STATUS_ZOMBIE)
    except psutil.NoSuchProcess:
        return False
    except psutil.AccessDenied:
        return True


def is_forwarder(pid: int, client: ClientSocket, advertised_port: int) -> bool:
    """Whether a client's process listens on the port that the broker advertises, and so connects on behalf of other programs."""
    with suppress(psutil.Error, OSError):
        for entry in connections_of(pid):
            if entry.status == psutil.CONN_LISTEN and entry.laddr.port == advertised_port:
                host = parse_host(entry.laddr.ip)
                # A test and its cluster can share a process. The listener is then the broker's.
                is_brokers = advertised_port == client.server_port and (host.is_unspecified or host == client.server_host)
                if not is_brokers and pid != os.getpid():
                    return True
    return False


def connections_of(pid: int) -> Sequence[Any]:
    process = psutil.Process(pid)
    # Before psutil 6, the method was called connections.
    connections = process.net_connections if hasattr(process, "net_connections") else process.connections
    return list(connections("tcp"))


def has_exited(instance: str) -> bool:
    """Whether an application instance is a local process that has exited. A pid that another process has reused counts as alive."""
    return instance.isdecimal() and not is_process_alive(int(instance))


def search_system_table(sockets: Collection[ClientSocket]) -> dict[ClientSocket, int] | None:
    """Find the processes that own the sockets by reading the system-wide TCP connection table once. On macOS, this requires root.

    Return None if another attempt may succeed.
    """
    if sys.platform == "win32":
        try:
            return {found: pid for found, pid in windows_table.connection_owners() if pid and found in sockets}
        except OSError:
            return None
    try:
        return {found: entry.pid for found, entry in _matching(psutil.net_connections("tcp"), sockets) if entry.pid}
    except psutil.Error, OSError:
        return {}


def search_within_budget(sockets: Collection[ClientSocket], budget: TimeBudget) -> dict[ClientSocket, int] | None:
    """Search the system-wide connection table, unless recent lookups have used up the time budget.

    The cost of a lookup grows with the table. Under Wine, it can take many seconds.
    """
    if budget.remaining_s <= 0:
        return None
    with budget.measure():
        return search_system_table(sockets)


def search_processes(sockets: Collection[ClientSocket], known_pids: Sequence[int]) -> dict[ClientSocket, int]:
    """Find the processes that own the sockets by listing each process's connections in turn. Stop once all sockets are found."""
    owners: dict[ClientSocket, int] = {}
    for pid in _candidates(known_pids):
        with suppress(psutil.Error, OSError):
            for found, _ in _matching(connections_of(pid), sockets):
                if found not in owners:
                    # A process that has connected before is not a new child, and listing its parent's connections is slow.
                    owners[found] = pid if pid in known_pids else _opener(pid, partial(_has_connection, found))
        if len(owners) == len(sockets):
            break
    return owners


def _opener(pid: int, holds_socket: Callable[[int], bool]) -> int:
    """Return the process that opened a socket which ``pid`` holds. A child holds its parent's sockets from its fork until its exec."""
    with suppress(psutil.Error, OSError):
        while (parent := psutil.Process(pid).ppid()) not in (0, pid) and holds_socket(parent):
            pid = parent
    return pid


def _has_connection(client: ClientSocket, pid: int) -> bool:
    return any(_matching(connections_of(pid), [client]))


def _matching(entries: Sequence[Any], sockets: Collection[ClientSocket]) -> Iterator[tuple[ClientSocket, Any]]:
    ports = {client.port for client in sockets}
    for entry in entries:
        if entry.raddr and entry.laddr.port in ports and (found := ClientSocket.between(entry.laddr, entry.raddr)) in sockets:
            yield found, entry


def _candidates(known_pids: Sequence[int]) -> Iterator[int]:
    """Yield the pids to search: first ``known_pids``, then all other pids in descending order.

    A new connection usually comes from a process that has just started, and such a process is likely to have a high pid.
    """
    # If the current process is in known_pids, move it to the end of that list. It is the slowest to search, because it holds the nodes'
    # open files and sockets.
    yield from sorted(known_pids, key=lambda pid: pid == os.getpid())
    yield from (pid for pid in reversed(psutil.pids()) if pid not in known_pids)


if sys.platform == "linux":
    # Prefer the sock_diag(7) interface, which looks up a single socket in constant time. psutil parses all of /proc/net/tcp for every
    # lookup, and that file can hold tens of thousands of TIME_WAIT entries.
    _NETLINK_SOCK_DIAG: Final = 4
    _SOCK_DIAG_BY_FAMILY: Final = 20
    _NLM_F_REQUEST: Final = 1
    _ALL_STATES: Final = 0xFFFFFFFF
    _NO_COOKIE: Final = b"\xff" * 8
    _HEADER: Final = struct.Struct("=IHH8x")  # nlmsghdr: length, type and flags
    _QUERY: Final = struct.Struct("=BB2xI2s2s16s16s4x8s")  # inet_diag_req_v2: family, protocol, states, ports, addresses and cookie
    _INODE: Final = struct.Struct("=68xI")  # the last field of inet_diag_msg

    def _search_descriptors(sockets: Collection[ClientSocket], known_pids: Sequence[int]) -> dict[ClientSocket, int]:
        with socket.socket(socket.AF_NETLINK, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK, _NETLINK_SOCK_DIAG) as kernel:
            wanted = {f"socket:[{inode}]": client for client in sockets if (inode := _inode(kernel, client))}
            if not wanted and not any(_finds_listener(kernel, client) for client in sockets):
                raise OSError("the kernel does not provide TCP socket diagnostics")
        owners: dict[ClientSocket, int] = {}
        if not wanted:
            return owners
        for pid in _candidates(known_pids):
            for descriptor, target in _descriptors(pid):
                if target in wanted:
                    owners[wanted.pop(target)] = _opener(pid, partial(_has_descriptor, descriptor, target))
                    if not wanted:
                        return owners
        return owners

    def _has_descriptor(descriptor: str, target: str, pid: int) -> bool:
        return os.readlink(f"/proc/{pid}/fd/{descriptor}") == target

    def _inode(kernel: socket.socket, client: ClientSocket) -> int:
        """Return a socket's inode, or 0 if the socket has been closed."""
        family = socket.AF_INET if client.host.version == 4 else socket.AF_INET6
        ports = client.port.to_bytes(2), client.server_port.to_bytes(2)
        query = _QUERY.pack(family, socket.IPPROTO_TCP, _ALL_STATES, *ports, client.host.packed, client.server_host.packed, _NO_COOKIE)
        kernel.send(_HEADER.pack(_HEADER.size + len(query), _SOCK_DIAG_BY_FAMILY, _NLM_F_REQUEST) + query)
        response = kernel.recv(4_096)
        _, message_type, _ = _HEADER.unpack_from(response)
        return int(_INODE.unpack_from(response, _HEADER.size)[0]) if message_type == _SOCK_DIAG_BY_FAMILY else 0

    def _finds_listener(kernel: socket.socket, client: ClientSocket) -> bool:
        """Check that socket diagnostics work by looking up the node's own listening socket, which is known to exist.

        The check is needed because a kernel without the tcp_diag module reports every socket as missing.
        """
        return _inode(kernel, ClientSocket(client.server_host, client.server_port, client.host, 0)) != 0

    def _descriptors(pid: int) -> Iterator[tuple[str, str]]:
        """Yield a process's file descriptors with their targets, starting with the highest descriptor."""
        with suppress(OSError):
            for descriptor in reversed(os.listdir(f"/proc/{pid}/fd")):
                with suppress(FileNotFoundError):
                    yield descriptor, os.readlink(f"/proc/{pid}/fd/{descriptor}")
