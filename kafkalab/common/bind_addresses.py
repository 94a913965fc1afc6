"""Resolves a listener's host to bind addresses. A host name may resolve to several addresses, and a wildcard covers both IPv4 and IPv6."""

import socket
from contextlib import suppress
from ipaddress import ip_address

from kafkalab.common.endpoints import ALL_IPV4, ALL_IPV6, LOCALHOST, LOOPBACK, LOOPBACK_IPV6, is_wildcard


def bind_addresses(host: str) -> tuple[str, ...]:
    """Return the addresses to bind for a host.

    As in Java and Kafka, any wildcard accepts both IPv4 and IPv6 connections. So does ``localhost``, regardless of the hosts file,
    because some clients resolve that name themselves. Addresses that are unavailable on this machine are skipped.

    :raises OSError: if the host name has no address.
    """
    if is_wildcard(host):
        return tuple(address for address in (ALL_IPV4, ALL_IPV6) if _is_local_address(address)) or (host,)
    if host.lower() == LOCALHOST:
        return (LOOPBACK, LOOPBACK_IPV6) if _is_local_address(LOOPBACK_IPV6) else (LOOPBACK,)
    with suppress(ValueError):
        ip_address(host)
        return (host,)
    found = socket.getaddrinfo(host, None, type=socket.SOCK_STREAM, flags=socket.AI_PASSIVE)
    # Remove duplicate addresses while keeping the resolver's order of preference.
    addresses = tuple(dict.fromkeys(str(address[0]) for *_, address in found))
    return tuple(address for address in addresses if _is_local_address(address)) or addresses


def family_of(address: str) -> socket.AddressFamily:
    """Return the address family of an IP address literal."""
    return socket.AF_INET6 if ":" in address else socket.AF_INET


def _is_local_address(address: str) -> bool:
    try:
        with socket.socket(family_of(address), socket.SOCK_STREAM) as probe:
            probe.bind((address, 0))
    except OSError:
        return False
    return True
