"""Finds free ports and reserves the ports of stopped nodes."""

import errno
import itertools
import os
import re
import socket
import sys
from collections.abc import Collection, Iterable, Iterator
from functools import cache
from random import SystemRandom
from typing import Final, NamedTuple

from kafkalab.cluster.errors import HostError
from kafkalab.common.bind_addresses import bind_addresses, family_of
from kafkalab.common.endpoints import Endpoint, RelayEndpoint
from kafkalab.common.texts import translatable

PORT_MAX: Final = 65_535
FREE_PORTS: Final = range(20_000, 32_000)
"""The default range that ports are allocated from.

It is below the ephemeral port range, so that an outgoing connection cannot take a node's port while the node is down.
"""
PORT_RANGE_VARIABLE: Final = "KAFKALAB_PORT_RANGE"
_WAY_OUT: Final = translatable("The host must be an IP address or host name of this machine. Change --host or the listeners config.")
PROPOSAL_STEP: Final = 10
PROPOSALS_MAX: Final = 200
REFUSES_AT_HELD_PORTS: Final = sys.platform != "darwin"
"""macOS silently drops a connection to a port that is bound but not listening. A killed broker would look like a hung one."""


class BusyPort(NamedTuple):
    """A port on which nothing can listen."""

    address: str
    is_forbidden: bool
    """Whether the system denies its use, which needs no other process."""


def hold_port(address: str, port: int) -> socket.socket | None:
    """Reserve a stopped node's port by binding a socket to it. Connections to the port are refused.

    Closing the returned socket releases the port. Return None if the port cannot be bound.
    """
    held = _unbound(address, reuses=sys.platform != "win32")
    try:
        held.bind((address, port))
    except OSError:
        held.close()
        return None
    return held


def hold_ports(endpoints: Iterable[Endpoint | RelayEndpoint]) -> list[socket.socket]:
    """Reserve all ports of a stopped node, skipping ports in use by another process."""
    if not REFUSES_AT_HELD_PORTS:
        return []
    bound = [(address, endpoint.port) for endpoint in endpoints for address in bind_addresses(endpoint.host)]
    return [held for address, port in bound if (held := hold_port(address, port)) is not None]


def is_port_free(host: str, port: int, *, unused: bool = False) -> bool:
    """Whether a listener could currently bind to the port.

    If ``unused`` is True, a port also counts as busy if it is bound but not listening, or if it was released very recently.

    :raises HostError: if the address is not local, or listening on it is not permitted.
    """
    return find_busy(host, port, unused=unused) is None


def find_busy(host: str, port: int, *, unused: bool = False) -> BusyPort | None:
    """Check the port on each address that ``host`` resolves to. Return None if it is free on all of them.

    :raises HostError: if the address is not local, or listening on it is not permitted.
    """
    try:
        addresses = bind_addresses(host)
    except OSError as e:
        raise HostError(
            translatable("Cannot listen on {host}: {error}. {advice}").format(host=host, error=e.strerror or e, advice=_WAY_OUT)
        ) from e
    return next(filter(None, (_probe(address, port, unused=unused) for address in addresses)), None)


def _probe(address: str, port: int, *, unused: bool) -> BusyPort | None:
    # A port counts as free if it only has TIME_WAIT connections left over from an earlier run.
    with _unbound(address, reuses=sys.platform != "win32" and not unused) as probe:
        if sys.platform == "win32":
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_EXCLUSIVEADDRUSE, 1)
        try:
            probe.bind((address, port))
            probe.listen(1)
        except OSError as e:
            if e.errno in (errno.EADDRINUSE, getattr(errno, "WSAEADDRINUSE", errno.EADDRINUSE)):
                return BusyPort(address, is_forbidden=False)
            if e.errno in (errno.EACCES, getattr(errno, "WSAEACCES", errno.EACCES)):
                # Windows also denies a port that another process holds exclusively.
                return BusyPort(address, is_forbidden=not accepts_connections(address, port))
            raise HostError(
                translatable("Cannot listen on {host}, port {port}: {error}. {advice}").format(
                    host=address, port=port, error=e.strerror or e, advice=_WAY_OUT
                )
            ) from e
    # On macOS, binding to a specific address succeeds even if another process listens on the wildcard address. Try connecting to detect
    # that case.
    is_shadowed = sys.platform == "darwin" and accepts_connections(address, port)
    return BusyPort(address, is_forbidden=False) if is_shadowed else None


def _unbound(address: str, *, reuses: bool) -> socket.socket:
    made = socket.socket(family_of(address), socket.SOCK_STREAM)
    if reuses:
        made.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    if made.family is socket.AF_INET6:
        # Make the socket IPv6-only to match the real listeners, which use a separate socket for IPv4.
        made.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 1)
    return made


def accepts_connections(address: str, port: int) -> bool:
    """Whether any process is listening on the address and port."""
    with socket.socket(family_of(address), socket.SOCK_STREAM) as probe:
        probe.settimeout(0.2)
        return probe.connect_ex((address, port)) == 0


def port_range() -> range:
    """Return the range that ports are allocated from.

    :raises HostError: if the environment sets an invalid range.
    """
    text = os.environ.get(PORT_RANGE_VARIABLE, "").strip()
    if not text:
        return FREE_PORTS
    bounds = re.fullmatch(r"([0-9]{1,5})-([0-9]{1,5})", text)
    if bounds is None or not 0 < int(bounds[1]) <= int(bounds[2]) <= PORT_MAX:
        problem = translatable("{variable} must be a range of ports, such as 20000-20999, not {text!r}.")
        raise HostError(problem.format(variable=PORT_RANGE_VARIABLE, text=text))
    return range(int(bounds[1]), int(bounds[2]) + 1)


@cache
def _positions(pid: int) -> Iterator[int]:
    """Return a process's counter for choosing ports.

    A chosen port stays free until its node starts. Sharing the counter keeps clusters that start together in one process from choosing the
    same port, and the random start makes that unlikely between processes, including forked ones.
    """
    return itertools.count(SystemRandom().randrange(PORT_MAX))


def free_ports(host: str, taken: Collection[int], kept: Collection[int]) -> Iterator[int]:
    """Yield unused ports that are not in ``taken`` or ``kept``. The caller may add ports to ``taken`` while iterating.

    :raises HostError: when no ports are left.
    """
    ports = port_range()
    for position in itertools.islice(_positions(os.getpid()), len(ports)):
        port = ports[position % len(ports)]
        if port not in taken and port not in kept and is_port_free(host, port, unused=True):
            yield port
    raise HostError(
        translatable("All ports from {first} to {last} on {host} are in use.").format(first=ports[0], last=ports[-1], host=host)
    )


def propose_port(host: str, port: int, span: range) -> int | None:
    """Suggest a nearby, higher port to use instead of a busy port. Return None if no suitable port is found.

    A candidate is suitable only if ``candidate + offset`` is also free for every offset in ``span``.
    """
    for step in range(1, PROPOSALS_MAX + 1):
        first = port + step * PROPOSAL_STEP
        if first + span[-1] > PORT_MAX:
            return None
        if all(is_port_free(host, first + offset) for offset in span):
            return first
    return None
