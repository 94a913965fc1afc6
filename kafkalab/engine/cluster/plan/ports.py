"""Finds free ports, and keeps the ports of nodes that do not run."""

from __future__ import annotations

import errno
import socket
import sys
from collections.abc import Collection, Iterable, Iterator
from random import Random
from typing import Final

from kafkalab.engine.cluster.errors import HostError
from kafkalab.engine.common.endpoints import Endpoint
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.server.bind_addresses import bind_addresses, family_of

PORT_MAX: Final = 65_535
FREE_PORTS: Final = range(20_000, 32_000)
"""Below the ranges for outgoing connections, which could take a port while its node is down."""
_WAY_OUT: Final = translatable("Brokers can only listen on addresses and names of this machine: set another with --host, or in listeners.")
PROPOSAL_STEP: Final = 10
PROPOSALS_MAX: Final = 200


def hold_port(address: str, port: int) -> socket.socket | None:
    """Bind the port of a node that is down, so that no other program gets it. Connections to it are refused.

    Closing the socket frees the port. None if it could not be bound.
    """
    held = _unbound(address, reuses=sys.platform != "win32")
    try:
        held.bind((address, port))
    except OSError:
        held.close()
        return None
    return held


def hold_ports(endpoints: Iterable[Endpoint]) -> list[socket.socket]:
    """Bind all ports of a node that is down, except those that another program has."""
    bound = [(address, endpoint.port) for endpoint in endpoints for address in bind_addresses(endpoint.host)]
    return [held for address, port in bound if (held := hold_port(address, port)) is not None]


def is_port_free(host: str, port: int, *, unused: bool = False) -> bool:
    """Whether a listener could be bound now. With ``unused``, ports that are bound without a listener or were left just now
    do not count as free.

    :raises HostError: when this machine has no such address, or may not listen there.
    """
    return busy_address(host, port, unused=unused) is None


def busy_address(host: str, port: int, *, unused: bool = False) -> str | None:
    """The address of a host on which the port is in use; None if it is free on all of them.

    :raises HostError: when this machine has no such address, or may not listen there.
    """
    try:
        addresses = bind_addresses(host)
    except OSError as e:
        raise HostError(
            translatable("No listener can be opened on {host}: {error}. {advice}").format(host=host, error=e.strerror or e, advice=_WAY_OUT)
        ) from e
    return next((address for address in addresses if not _is_free(address, port, unused=unused)), None)


def _is_free(address: str, port: int, *, unused: bool) -> bool:
    # A port with nothing but connections in TIME_WAIT, left by an earlier run, is free.
    with _unbound(address, reuses=sys.platform != "win32" and not unused) as probe:
        if sys.platform == "win32":
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_EXCLUSIVEADDRUSE, 1)
        try:
            probe.bind((address, port))
            probe.listen(1)
        except OSError as e:
            if e.errno in (errno.EADDRINUSE, errno.EACCES, getattr(errno, "WSAEADDRINUSE", errno.EADDRINUSE)):
                return False
            raise HostError(
                translatable("No listener can be opened on {host}, port {port}: {error}. {advice}").format(
                    host=address, port=port, error=e.strerror or e, advice=_WAY_OUT
                )
            ) from e
    # macOS lets a program bind a single address although another program listens on the wildcard.
    return sys.platform != "darwin" or not accepts_connections(address, port)


def _unbound(address: str, *, reuses: bool) -> socket.socket:
    made = socket.socket(family_of(address), socket.SOCK_STREAM)
    if reuses:
        made.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    if made.family is socket.AF_INET6:
        # As listeners do: IPv4 has a socket of its own.
        made.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)
    return made


def accepts_connections(address: str, port: int) -> bool:
    """Whether a program listens there."""
    with socket.socket(family_of(address), socket.SOCK_STREAM) as probe:
        probe.settimeout(0.2)
        return probe.connect_ex((address, port)) == 0


def free_ports(host: str, taken: Collection[int], kept: Collection[int], rng: Random) -> Iterator[int]:
    """Ports that no program uses, without those in ``taken`` and ``kept``; ``taken`` may grow during the iteration.

    :raises HostError: when there are no more.
    """
    # A random start, so that two clusters that start together rarely pick the same port.
    start = rng.randrange(len(FREE_PORTS))
    for i in range(len(FREE_PORTS)):
        port = FREE_PORTS[(start + i) % len(FREE_PORTS)]
        if port not in taken and port not in kept and is_port_free(host, port, unused=True):
            yield port
    raise HostError(
        translatable("No port from {first} to {last} on {host} is free.").format(
            first=FREE_PORTS.start, last=FREE_PORTS.stop - 1, host=host
        )
    )


def propose_port(host: str, port: int, span: range) -> int | None:
    """The nearest port above a busy one at which all offsets in ``span`` are free too; None if none was found."""
    for step in range(1, PROPOSALS_MAX + 1):
        first = port + step * PROPOSAL_STEP
        if first + span[-1] > PORT_MAX:
            return None
        if all(is_port_free(host, first + offset) for offset in span):
            return first
    return None
