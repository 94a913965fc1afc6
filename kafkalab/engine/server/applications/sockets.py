"""Describes a TCP connection by its two addresses."""

import asyncio
import sys
from functools import lru_cache
from ipaddress import IPv4Address, IPv6Address, ip_address
from typing import Any, NamedTuple, Self


@lru_cache(maxsize=64)
def parse_host(host: str) -> IPv4Address | IPv6Address:
    """Parse a socket's IP address, so that both ends of a connection agree on it whichever system reports it.

    Java connects to an IPv4 address through an IPv6 socket. Linux reports that address as ``::ffff:127.0.0.1``, and macOS as
    ``::127.0.0.1``. Both are converted to IPv4.
    """
    address = ip_address(host.partition("%")[0])
    if isinstance(address, IPv4Address):
        return address
    if address.is_link_local:
        # The macOS kernel stores the interface's index in the second group, as in fe80:1::1.
        return IPv6Address(address.packed[:2] + bytes(2) + address.packed[4:])
    if address.packed.startswith(bytes(12)) and not (address.is_loopback or address.is_unspecified):
        return IPv4Address(address.packed[12:])
    return address.ipv4_mapped or address


def table_address(host: IPv4Address | IPv6Address, port: int) -> str:
    """Spell an IPv4 address as Linux does in ``/proc/net/tcp``."""
    return f"{int.from_bytes(host.packed, sys.byteorder):08X}:{port:04X}"


class ClientSocket(NamedTuple):
    """The client's end of a connection."""

    host: IPv4Address | IPv6Address
    port: int
    server_host: IPv4Address | IPv6Address
    server_port: int

    @classmethod
    def between(cls, client: tuple[Any, ...], server: tuple[Any, ...]) -> Self:
        """Create an instance from the client and server addresses, given in the format that ``getsockname`` returns."""
        return cls(parse_host(client[0]), client[1], parse_host(server[0]), server[1])

    @classmethod
    def of(cls, accepted: asyncio.BaseTransport) -> Self | None:
        """Describe the other end of an accepted connection. Return None if the connection is simulated or already closed."""
        client, server = accepted.get_extra_info("peername"), accepted.get_extra_info("sockname")
        try:
            return cls.between(client, server) if client and server else None
        except ValueError:
            return None

    def forwarded_port(self, advertised: tuple[str, int] | None) -> int | None:
        """Return the port of a listener's advertised address, unless this connection was made to that address."""
        if advertised is None:
            return None
        host, port = advertised
        is_same_host = host == str(self.server_host) or (self.server_host.is_loopback and host in ("localhost", "127.0.0.1"))
        return None if is_same_host and port == self.server_port else port

    @property
    def is_local(self) -> bool:
        """Whether the client runs on this machine."""
        return self.host.is_loopback or self.host == self.server_host

    @property
    def may_be_contained(self) -> bool:
        """Whether the client may run in another network namespace on this machine, as a container does."""
        return sys.platform == "linux" and not self.is_local and self.host.version == 4 and not self.host.is_global
