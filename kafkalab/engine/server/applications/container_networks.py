"""Decides whether a client's address belongs to one container.

Only Linux shows this. Elsewhere, containers run in a virtual machine, and reach the host through a proxy or a shared address. The answer is
inferred from this machine's network interfaces; no container engine is asked.
"""

import re
import socket
import sys
import time
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from functools import lru_cache
from ipaddress import IPv4Address, IPv4Interface, IPv6Address
from pathlib import Path
from typing import Final, NamedTuple

ANSWER_LASTS_S: Final = 10
_BRIDGE: Final = re.compile(r"docker0|br-[0-9a-f]{12}|(cni-)?podman\d+|nerdctl0")
"""The names that Docker, Podman and nerdctl give to the bridges of their networks."""
_CONTAINER_MARKS: Final = ("/.dockerenv", "/run/.containerenv")


class Interface(NamedTuple):
    name: str
    address: IPv4Interface
    leads_out_of_container: bool = False
    """Whether KafkaLab runs in a container, and this is the container's end of a virtual link."""


def is_container(host: IPv4Address | IPv6Address) -> bool:
    """Whether an address is that of a container on one of this machine's container networks."""
    return sys.platform == "linux" and isinstance(host, IPv4Address) and _look(host, int(time.monotonic() // ANSWER_LASTS_S))


def is_on_container_network(host: IPv4Address, interfaces: Iterable[Interface], gateways: Collection[IPv4Address]) -> bool:
    """Whether an address is on a container network, and is not the gateway that programs outside the network share."""
    for interface in interfaces:
        network = interface.address.network
        if host in network and (interface.leads_out_of_container or _BRIDGE.fullmatch(interface.name)):
            # A gateway is the first address by default, also on a network that has no route through it.
            return host not in (interface.address.ip, network.network_address + 1, *gateways)
    return False


@lru_cache(maxsize=256)
def _look(host: IPv4Address, period: int) -> bool:
    try:
        return is_on_container_network(host, _interfaces(), _gateways())
    except OSError, ValueError:
        return False


def _interfaces() -> Iterator[Interface]:
    import psutil

    is_inside = any(Path(mark).exists() for mark in _CONTAINER_MARKS)
    for name, addresses in psutil.net_if_addrs().items():
        for address in addresses:
            if address.family == socket.AF_INET and address.netmask:
                yield Interface(name, IPv4Interface(f"{address.address}/{address.netmask}"), is_inside and _is_virtual_link(name))


def _is_virtual_link(name: str) -> bool:
    """Whether an interface has its other end elsewhere. A container with host networking sees the machine's own interfaces instead."""
    directory = Path("/sys/class/net", name)
    with suppress(OSError):
        is_paired = (directory / "iflink").read_text(encoding="utf-8") != (directory / "ifindex").read_text(encoding="utf-8")
        # A VLAN is paired too, with the interface below it.
        return is_paired and not any(directory.glob("lower_*"))
    return False


def _gateways() -> set[IPv4Address]:
    routes = (line.split() for line in Path("/proc/net/route").read_text(encoding="utf-8").splitlines()[1:])
    return {IPv4Address(int(gateway, 16).to_bytes(4, sys.byteorder)) for _, _, gateway, *_ in routes}
