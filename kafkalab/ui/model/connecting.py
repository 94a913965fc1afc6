"""Builds connection instructions for clients on this machine, in containers and on other machines.

The instructions normally give the bootstrap address. If the clients cannot reach the cluster yet, the instructions give a command that
enables access instead.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from kafkalab.common.endpoints import ListenerReach, is_loopback
from kafkalab.ui.language import tr, translatable

NAMES_IN_CONTAINERS: Final = ("host.docker.internal", "gateway.docker.internal", "host.containers.internal", "host.lima.internal")
"""Hostnames that refer to the host machine from inside a container. They rarely resolve outside containers."""
DOCKER: Final = NAMES_IN_CONTAINERS[0]
LINUX: Final = "linux"
OWN_LISTENER: Final = "KAFKALAB"
START: Final = "kafkalab app"
OPEN_TIP: Final = translatable("▲ Anyone with network access to this machine can connect without authentication or encryption.")
OWN_SECURITY_TIP: Final = translatable("Clients also need security.protocol={protocol}, with your certificates and credentials.")


@dataclass(frozen=True, slots=True)
class ConnectionInstructions:
    """Connection instructions for clients in one location, such as a container."""

    origin: str  # where the clients run
    address: str
    """The ``bootstrap.servers`` value; empty if clients in this location cannot connect yet."""
    note: str
    command: str = ""
    """A command that the user can copy and run to let these clients connect."""


def ways_in(listeners: Sequence[ListenerReach], *, network_address: str | None, platform: str) -> tuple[ConnectionInstructions, ...]:
    """Connection instructions for this machine, for a container and for a remote machine.

    :param platform: a ``sys.platform`` value. The instructions differ on macOS and Windows, where Docker Desktop lets containers reach the
        host's loopback interface.
    """
    if not listeners:
        return ()
    here = ConnectionInstructions(
        tr("This machine"), listeners[0].bootstrap_servers, tr("Works with any Kafka client, in any programming language.")
    )
    # Command-line options can configure only a single listener. Multiple listeners have to be configured in the settings.
    has_options = sum(listener.name != OWN_LISTENER for listener in listeners) == 1
    ways = (here, _container(listeners, platform), _other_machine(listeners, network_address))
    return tuple(_with_fix_hint(way, has_options) for way in ways)


def _container(listeners: Sequence[ListenerReach], platform: str) -> ConnectionInstructions:
    if relayed := next((listener.relayed_servers for listener in listeners if listener.relayed_servers), ""):
        return ConnectionInstructions(
            tr("A container in this Compose project"), relayed, tr("The relays forward this address to KafkaLab.")
        )
    origin = tr("A container on this machine")
    by_name = next((listener for listener in listeners if _host(listener) in NAMES_IN_CONTAINERS), None)
    if by_name is not None and (by_name.is_wide or platform != LINUX):
        name = _host(by_name)
        if name == DOCKER and platform == LINUX:
            note = tr("On Linux, this hostname resolves only if you start the container with:")
            return ConnectionInstructions(origin, by_name.bootstrap_servers, note, f"--add-host={DOCKER}:host-gateway")
        return ConnectionInstructions(origin, by_name.bootstrap_servers, tr("Containers use this hostname to reach the host machine."))
    if by_name is not None:
        note = tr("Brokers advertise {host}, but only accept connections from this machine.").format(host=_host(by_name))
        return ConnectionInstructions(origin, "", note, f"{START} --host 0.0.0.0 --advertised-host {_host(by_name)}")
    if (open_one := _open(listeners)) is not None:
        return ConnectionInstructions(
            origin, open_one.bootstrap_servers, tr("Containers can use the same address as other machines, unless a firewall blocks them.")
        )
    note = tr("Brokers advertise {host}. Inside a container, that address refers to the container itself.").format(host=_host(listeners[0]))
    return ConnectionInstructions(
        origin, "", note, f"{START} --host 0.0.0.0" if platform == LINUX else f"{START} --advertised-host {DOCKER}"
    )


def _other_machine(listeners: Sequence[ListenerReach], network_address: str | None) -> ConnectionInstructions:
    origin = tr("Another machine, a virtual machine or WSL")
    if (open_one := _open(listeners)) is not None:
        return ConnectionInstructions(
            origin, open_one.bootstrap_servers, tr("You may need to allow the connection in this machine's firewall.")
        )
    wide = next((listener for listener in listeners if listener.is_wide), None)
    if wide is None:
        return ConnectionInstructions(origin, "", tr("Brokers only accept connections from this machine."), f"{START} --host 0.0.0.0")
    note = tr("The brokers accept remote connections, but they advertise {host} to clients.").format(host=_host(wide) or tr("no address"))
    if network_address is None:
        return ConnectionInstructions(origin, "", tr("{note} This machine is not connected to a network.").format(note=note))
    return ConnectionInstructions(origin, "", note, f"{START} --host 0.0.0.0 --advertised-host {network_address}")


def _with_fix_hint(way: ConnectionInstructions, has_options: bool) -> ConnectionInstructions:
    if way.address or not way.command:
        return way
    if has_options:
        return ConnectionInstructions(
            way.origin, "", tr("{note} To allow these clients, start KafkaLab with:").format(note=way.note), way.command
        )
    return ConnectionInstructions(
        way.origin,
        "",
        tr("{note} To allow these clients, add an entry to the listeners and advertised.listeners configs.").format(note=way.note),
    )


def _open(listeners: Sequence[ListenerReach]) -> ListenerReach | None:
    """Return a listener whose bind address and advertised address are both reachable from other machines, or None if there is no such
    listener.
    """
    for listener in listeners:
        host = _host(listener)
        if listener.is_wide and host and not is_loopback(host) and host not in NAMES_IN_CONTAINERS:
            return listener
    return None


def _host(listener: ListenerReach) -> str:
    """The advertised host."""
    return listener.bootstrap_servers.partition(",")[0].rpartition(":")[0].strip("[]")
