"""Determines this machine's network address without sending any packets."""

import os
import socket
import struct
import sys
from collections.abc import Iterator
from contextlib import suppress
from ipaddress import IPv4Address, ip_address
from pathlib import Path
from typing import Final

from kafkalab.common.endpoints import LOOPBACK, is_loopback, is_wildcard

HOSTS_FILE = (
    Path(os.environ.get("SYSTEMROOT", "C:/Windows"), "System32/drivers/etc/hosts") if sys.platform == "win32" else Path("/etc/hosts")
)
_ROUTES: Final = Path("/proc/net/route")
_ADDRESS_OF_INTERFACE: Final = 0x8915 if sys.platform == "linux" else 0xC0206921
"""The ``SIOCGIFADDR`` ioctl number, which Python does not define."""


def network_address() -> str | None:
    """Return the IPv4 address of the default route's interface, falling back to the first interface with an IPv4 address.

    Return None if the machine is not connected to a network.
    """
    for address in _addresses():
        if not address.is_loopback and not address.is_link_local and not address.is_unspecified:
            return str(address)
    return None


def is_own_address(host: str) -> bool:
    """Whether ``host`` refers to this machine. The only host names recognized are ``localhost`` and the machine's own name."""
    if is_wildcard(host):
        return False
    try:
        family = socket.AF_INET6 if ip_address(host).version == 6 else socket.AF_INET
    except ValueError:
        return is_loopback(host) or host.lower() == socket.gethostname().lower()
    with suppress(OSError), socket.socket(family, socket.SOCK_DGRAM) as probe:
        # Binding succeeds only for local addresses.
        probe.bind((host, 0))
        return True
    return False


def _addresses() -> Iterator[IPv4Address]:
    if sys.platform == "win32":
        with suppress(OSError):
            for *_, address in socket.getaddrinfo(socket.gethostname(), None, socket.AF_INET, socket.SOCK_STREAM):
                yield IPv4Address(address[0])
        return
    import fcntl

    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as asked:
        for name in dict.fromkeys((*_interfaces_of_default_routes(), *(name for _, name in socket.if_nameindex()))):
            with suppress(OSError):  # The interface may have no IPv4 address, or may have been removed.
                answer = fcntl.ioctl(asked, _ADDRESS_OF_INTERFACE, struct.pack("256s", name.encode()[:15]))
                yield IPv4Address(answer[20:24])


def _interfaces_of_default_routes() -> list[str]:
    """Return the network interfaces that have a default route, sorted by route metric.

    On systems other than Linux, return an empty list. The lookup is unnecessary there, because the primary interface is already near the
    top of the interface list.
    """
    try:
        lines = _ROUTES.read_text(encoding="utf-8").splitlines()[1:]
    except OSError:
        return []
    routes = [line.split() for line in lines]
    return [route[0] for route in sorted(routes, key=lambda route: int(route[6])) if route[1] == route[7] == "00000000"]


def is_loopback_alias(host: str) -> bool:
    """Whether a host is the IPv4 loopback address, or a name that the hosts file maps to it. DNS is not queried."""
    try:
        lines = HOSTS_FILE.read_text(encoding="utf-8", errors="replace").lower().splitlines()
    except OSError:
        lines = []
    entries = [line.partition("#")[0].split() for line in lines]
    return host == LOOPBACK or any(entry[:1] == [LOOPBACK] and host.lower() in entry for entry in entries)
