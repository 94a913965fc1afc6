"""What a cluster provides for the relays that replace its services in a Compose project."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from kafkalab.common.endpoints import RelayEndpoint


@dataclass(frozen=True, slots=True)
class RelaySetup:
    """The ports that relays connect to. They last for one run, and are never saved."""

    host: str
    """The IP address that all these ports are bound to."""
    relay_endpoints: Mapping[int, tuple[RelayEndpoint, ...]] = field(default_factory=dict)
    """The relay endpoints of the nodes' listeners, keyed by node id."""
    registry_ports: tuple[int, ...] = ()
    registry_names: frozenset[str] = frozenset()
    """The host names that containers use for the schema registry."""
    services: frozenset[str] = frozenset()
    """The project's other services. A local program with such a name counts as that service."""

    @property
    def ports(self) -> list[int]:
        return [
            *self.registry_ports,
            *(relay_endpoint.port for relay_endpoints in self.relay_endpoints.values() for relay_endpoint in relay_endpoints),
        ]
