"""Node listeners, with their bind addresses and advertised addresses."""

from dataclasses import dataclass, replace
from ipaddress import ip_address
from typing import Final, Self

Address = tuple[str, int]

BROKER_LISTENER: Final = "PLAINTEXT"
"""The default name of the listener for clients and inter-broker traffic."""
CONTROLLER_LISTENER: Final = "CONTROLLER"
ZOOKEEPER_LISTENER: Final = "ZOOKEEPER"
"""The listener on which a ZooKeeper server accepts client connections."""
ZOOKEEPER_PEER_LISTENER: Final = "ZOOKEEPER_PEER"
"""The listener that ZooKeeper servers use for leader election and replication."""

ALL_IPV4: Final = "0.0.0.0"
ALL_IPV6: Final = "::"
LOOPBACK: Final = "127.0.0.1"
LOCALHOST: Final = "localhost"
"""The loopback host name, which covers both IPv4 and IPv6. Some clients resolve it to ``::1`` and never try IPv4."""
LOOPBACK_IPV6: Final = "::1"


def address_text(host: str, port: int) -> str:
    """Format an address as ``host:port``, with brackets around an IPv6 address."""
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


def is_wildcard(host: str) -> bool:
    """Whether a host is a wildcard address, which binds all local interfaces. Clients cannot connect to a wildcard address."""
    return host in ("", ALL_IPV4, ALL_IPV6) or (":" in host and _has_ip_property(host, "is_unspecified"))


def is_loopback(host: str) -> bool:
    """Whether a host is a loopback name or address."""
    return host.lower() == LOCALHOST or _has_ip_property(host, "is_loopback")


def _has_ip_property(host: str, quality: str) -> bool:
    try:
        return bool(getattr(ip_address(host), quality))
    except ValueError:
        return False


@dataclass(frozen=True, slots=True)
class Endpoint:
    """A single listener on a node."""

    name: str
    host: str
    """The IP address, host name or wildcard address that the listener binds to."""
    port: int
    advertised: Address | None
    """The address advertised to clients, or None if the listener is not advertised."""

    @classmethod
    def at(cls, name: str, host: str, port: int) -> Self:
        """Create a listener whose advertised address is the same as its bind address."""
        return cls(name, host, port, (host, port))

    @classmethod
    def on_loopback(cls, name: str, port: int) -> Self:
        """Create a listener that binds both loopback addresses. It advertises the IPv4 address, which every client can reach."""
        return cls(name, LOCALHOST, port, (LOOPBACK, port))

    @property
    def local_address(self) -> Address:
        """The address that local clients can connect to, regardless of the advertised address."""
        if is_wildcard(self.host):
            return (LOOPBACK_IPV6 if ":" in self.host else LOOPBACK), self.port
        if self == self.on_loopback(self.name, self.port):
            return LOOPBACK, self.port
        return self.host, self.port

    @property
    def serves_this_machine(self) -> bool:
        """Whether the advertised address is a loopback address that reaches this listener. If so, local clients can connect no matter which
        network the machine is on.
        """
        if self.advertised is None or not (is_wildcard(self.host) or is_loopback(self.host)):
            return False
        host, port = self.advertised
        return is_loopback(host) and port == self.port

    def moved_to(self, port: int) -> Self:
        """Return a copy of the listener on another port. The advertised port also changes if it was equal to the bound port."""
        advertised = self.advertised
        if advertised is not None and advertised[1] == self.port:
            advertised = (advertised[0], port)
        return replace(self, port=port, advertised=advertised)


@dataclass(frozen=True, slots=True)
class RelayEndpoint:
    """An extra port of a listener, for the relay that takes the node's place in a Compose project."""

    listener: str
    host: str
    port: int
    advertised: Address
    """The address that is advertised to the clients that come through a relay endpoint."""


@dataclass(frozen=True, slots=True)
class ListenerReach:
    """Describes which machines can connect to a listener, and which addresses the brokers advertise for it."""

    name: str
    host: str
    """The host that the listener binds to."""
    bootstrap_servers: str
    """The advertised addresses of all brokers; empty for a listener that is not advertised."""
    is_wide: bool
    """Whether other machines can connect."""
    serves_this_machine: bool
    """Whether the advertised addresses work for local clients, no matter which network the machine is connected to."""
    protocol: str = "PLAINTEXT"
    relayed_servers: str = ""
    """The addresses that a Compose project's containers use, if the listener has relays."""
