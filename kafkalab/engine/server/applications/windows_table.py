"""Reads the TCP connection table on Windows. psutil holds the GIL while it does so, which would stall every node of the cluster."""

import ctypes
import socket
import struct
import sys
from collections.abc import Iterator
from typing import Final

from kafkalab.engine.server.applications.sockets import ClientSocket

_OWNER_PID_CONNECTIONS: Final = 4
_INSUFFICIENT_BUFFER: Final = 122
_STATUS_UNSUCCESSFUL: Final = 0xC0000001
"""A transient failure, which can occur while the table changes."""
_ATTEMPTS_MAX: Final = 8
_BUFFER_BYTES_MIN: Final = 256 * 1024
_ROWS: Final = {
    socket.AF_INET: struct.Struct("<4x4s2s2x4s2s2xI"),  # MIB_TCPROW_OWNER_PID
    socket.AF_INET6: struct.Struct("<16s4x2s2x16s4x2s2x4xI"),  # MIB_TCP6ROW_OWNER_PID
}
"""The local address and port, the remote address and port, and the pid."""


def owners_in(table: bytes, family: socket.AddressFamily) -> Iterator[tuple[ClientSocket, int]]:
    """Yield each connection of a table with its pid. The table starts with its number of rows."""
    row, count = _ROWS[family], int.from_bytes(table[:4], "little")
    for host, port, server_host, server_port, pid in row.iter_unpack(table[4 : 4 + count * row.size]):
        client = socket.inet_ntop(family, host), int.from_bytes(port)
        server = socket.inet_ntop(family, server_host), int.from_bytes(server_port)
        yield ClientSocket.between(client, server), pid


def connection_owners() -> Iterator[tuple[ClientSocket, int]]:
    """Yield each TCP connection with the pid of its process, or 0 if it has none.

    :raises OSError: if the table cannot be read at the moment.
    """
    for family in _ROWS:
        yield from owners_in(_read_table(family), family)


def _read_table(family: socket.AddressFamily) -> bytes:
    size_bytes = _BUFFER_BYTES_MIN
    for _ in range(_ATTEMPTS_MAX):
        table = ctypes.create_string_buffer(size_bytes)
        size = ctypes.c_ulong(size_bytes)
        status = _get_extended_tcp_table(table, size, family)
        if status == _INSUFFICIENT_BUFFER:
            size_bytes = 2 * size.value  # The table may grow before the next attempt.
        elif status != _STATUS_UNSUCCESSFUL:
            # Reading fails if the machine does not have the address family.
            return b"" if status else table.raw
    raise OSError(f"GetExtendedTcpTable failed {_ATTEMPTS_MAX} times in a row")


def _get_extended_tcp_table(table: ctypes.Array[ctypes.c_char], size: ctypes.c_ulong, family: socket.AddressFamily) -> int:
    """Call the Windows function, and return its status as an unsigned number."""
    if sys.platform == "win32":
        status = ctypes.windll.iphlpapi.GetExtendedTcpTable(table, ctypes.byref(size), False, int(family), _OWNER_PID_CONNECTIONS, 0)
        return ctypes.c_uint32(status).value
    raise OSError("GetExtendedTcpTable exists only on Windows")
