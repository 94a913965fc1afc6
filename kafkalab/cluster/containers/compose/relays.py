"""Plans the relays that take the place of a Compose project's Kafka services, so that its other services can run unchanged in Docker."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from importlib.resources import files
from ipaddress import ip_address
from typing import Final, NamedTuple

from kafkalab.cluster.containers.compose.document import ComposeError
from kafkalab.cluster.containers.compose.project import Service
from kafkalab.cluster.plan.ports import PORT_MAX
from kafkalab.cluster.plan.relay import RelaySetup
from kafkalab.common.endpoints import Address, RelayEndpoint

DOCKER_HOST: Final = "host.docker.internal"


class RelayRequest(NamedTuple):
    """Says where the cluster should listen for its relays."""

    host: str
    """The IP address at which containers reach this machine: loopback with Docker Desktop, or the bridge's with Docker Engine."""
    port_for: Callable[[str, int], int]
    """Returns the port on this machine for a service and one of its container ports."""
    has_tools: bool = False
    """Whether ``docker exec`` will find Kafka's tools in the relays."""


class ContainerListener(NamedTuple):
    """A listener as the Compose file defines it for other containers."""

    name: str
    port: int
    advertised: Address


class ReplacedNode(NamedTuple):
    node_id: int
    service: Service
    listeners: Sequence[ContainerListener]


class Route(NamedTuple):
    container_port: int
    host_port: int
    has_header: bool

    def __str__(self) -> str:
        return f"{self.container_port}={self.host_port}" + ("" if self.has_header else "/http")


class Relay(NamedTuple):
    """The relay that replaces one service."""

    service: str
    routes: tuple[Route, ...]
    uses_host_network: bool
    """If so, the relay listens on nothing, because KafkaLab itself has the service's ports."""
    clients: tuple[str, ...]
    """The services that the relay can name."""
    node_id: int | None = None
    """The node that replaces the service. A schema registry has none."""

    def arguments(self, host: str = DOCKER_HOST) -> list[str]:
        """Return the relay program's arguments. ``host`` is how its container reaches this machine."""
        routes = () if self.uses_host_network else self.routes
        return ["serve", "--host", host, f"--clients={','.join(self.clients)}", *map(str, routes)]

    def check_arguments(self, host: str = DOCKER_HOST) -> list[str]:
        """Return the relay program's arguments for a health check."""
        return ["check", *(["--host", host] if self.uses_host_network else []), *map(str, self.routes)]


def relay_source() -> str:
    """Return the text of the relay program."""
    return files("kafkalab.cluster.containers").joinpath("relay_program.py").read_text(encoding="utf-8")


def check_host(request: RelayRequest) -> None:
    """Validate the address that the relay endpoints are bound to.

    :raises ComposeError: if it is not the address of one interface.
    """
    try:
        is_specific = not ip_address(request.host).is_unspecified
    except ValueError:
        is_specific = False
    if not is_specific:
        raise ComposeError(f"The relays need one IP address of this machine, such as 127.0.0.1 or 172.17.0.1, not {request.host!r}.")


def plan_relays(
    request: RelayRequest, nodes: Iterable[ReplacedNode], registry_ports: Mapping[Service, Sequence[int]], services: Iterable[Service]
) -> tuple[RelaySetup, tuple[Relay, ...]]:
    """Give each container port of the replaced services a port on this machine.

    :param registry_ports: the schema registry's container ports, if KafkaLab replaces it.
    :param services: all services of the project.
    :raises ComposeError: if the chosen ports are invalid.
    """
    routes: dict[Service, dict[int, Route]] = {}

    def add_route(service: Service, port: int, *, has_header: bool) -> int:
        if port in routes.setdefault(service, {}):
            raise ComposeError(f"Service {service.name} has two listeners on port {port}.")
        routes[service][port] = Route(port, request.port_for(service.name, port), has_header)
        return routes[service][port].host_port

    relay_endpoints = {}
    node_ids = {}
    for node in nodes:
        routes.setdefault(node.service, {})
        node_ids[node.service] = node.node_id
        relay_endpoints[node.node_id] = tuple(
            RelayEndpoint(listener.name, request.host, add_route(node.service, listener.port, has_header=True), listener.advertised)
            for listener in node.listeners
        )
    http_ports = tuple(add_route(service, port, has_header=False) for service, ports in registry_ports.items() for port in ports)
    clients = sorted({service.name for service in services} - {service.name for service in routes})
    registry_names = frozenset(name for service in registry_ports for name in service.host_names)
    setup = RelaySetup(request.host, relay_endpoints, http_ports, registry_names, frozenset(clients))
    if len(set(setup.ports)) < len(setup.ports) or not all(0 < port <= PORT_MAX for port in setup.ports):
        raise ComposeError(f"The relays need different ports from 1 to {PORT_MAX}, not {', '.join(map(str, setup.ports))}.")
    relays = (
        Relay(service.name, tuple(own.values()), service.uses_host_network, tuple(clients), node_ids.get(service))
        for service, own in routes.items()
    )
    return setup, tuple(relays)
