"""Maps the listeners of broker containers to ports on this machine.

Each listener keeps its name and security protocol, and binds to the host port that Docker would publish for it. Host names in the Compose
file determine which listener is intended for clients on the Docker host. They are never bound to or looked up.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from enum import IntEnum
from typing import Final, NamedTuple

from kafkalab.cluster.containers.compose.configs import NodeConfigs
from kafkalab.cluster.containers.compose.document import ComposeError
from kafkalab.cluster.containers.compose.relays import DOCKER_HOST, ContainerListener
from kafkalab.cluster.containers.compose.report import Report
from kafkalab.cluster.containers.compose.selection import Member
from kafkalab.cluster.options import ClusterOptions
from kafkalab.cluster.plan.listeners import (
    ADVERTISED,
    DEFAULT_PORT,
    KNOWN_PROTOCOLS,
    LISTENERS,
    PLAINTEXT,
    PROTOCOLS,
    Named,
    checked_host,
    controller_names,
    listeners_text,
    protocol_map,
)
from kafkalab.cluster.plan.own_addresses import is_loopback_alias
from kafkalab.cluster.plan.ports import PORT_MAX
from kafkalab.common.endpoints import CONTROLLER_LISTENER, LOCALHOST, is_loopback, is_wildcard
from kafkalab.common.texts import translatable

_ENTRY: Final = re.compile(r"([\w.-]+)://(.*):(\d{0,5}|[$_].*)", re.ASCII)
"""Matches a listener. Its host and port can be placeholders that a script in the container would fill in."""
_NAMES_OF_DOCKER_HOST: Final = (DOCKER_HOST, "host.containers.internal")


class Reach(IntEnum):
    """The ways in which clients on the Docker host can reach a container's listener, ordered from most direct to least direct."""

    PUBLISHED_FOR_HOST = 0
    PUBLISHED = 1
    ADVERTISED_FOR_HOST = 2
    INTERNAL = 3


class _Listener(NamedTuple):
    reach: Reach
    member: Member
    name: str
    port: int
    protocol: str
    advertised_host: str
    in_container: ContainerListener


class HostListeners(NamedTuple):
    """The listeners that a cluster opens on the local machine."""

    config: dict[str, str]
    ports: dict[Member, dict[str, int]]
    """Each broker's ports, keyed by listener name. The listener for local clients comes first. Port 0 means that a free port is picked."""
    hosts: dict[Member, dict[str, str]]
    """The advertised hosts that each broker keeps because its certificate may name them, keyed by listener name."""


def port_number(text: str | None, default: int) -> int:
    """Parse a port number. Return ``default`` if the text is not a valid port number."""
    return int(text) if text and re.fullmatch(r"[0-9]{1,5}", text) and int(text) <= PORT_MAX else default


def map_listeners(
    brokers: Mapping[Member, NodeConfigs],
    options: ClusterOptions,
    reserved: Collection[int],
    report: Report,
    relay_host: str | None = None,
) -> HostListeners:
    """Choose the listeners to open and their ports.

    :param reserved: the ports reserved for ZooKeeper and the schema registry.
    :param relay_host: the address at which containers reach this machine, if they come through relays.
    :raises ConfigError: if a listener is malformed, or a broker has no listener that can be opened.
    """
    host = LOCALHOST if options.host is None else checked_host("host", options.host)
    serves_containers = not is_loopback(host) or options.advertised_host is not None
    chosen: list[_Listener] = []
    closed = {name: reason for configs in reversed(list(brokers.values())) for name, reason in configs.closed.items()}
    for member, configs in brokers.items():
        listeners = list(_listeners_of(member, configs.settings))
        internal = [] if serves_containers else [listener.name for listener in listeners if listener.reach is Reach.INTERNAL]
        if relay_host is not None:
            # Only the relay has the container's port, and no client on this machine needs the advertised name.
            listeners = [each._replace(port=0, advertised_host="") if each.name in internal else each for each in listeners]
        elif len(internal) < len(listeners):
            report.ignore(translatable("Listeners that only containers can reach"), *internal)
            listeners = [listener for listener in listeners if listener.name not in internal]
        obstacles = [closed.get(listener.name) for listener in listeners]
        if all(obstacles):
            raise ComposeError(f"Service {member.service.name}: {obstacles[0] if obstacles else 'the broker has no client listener.'}")
        for listener, obstacle in zip(listeners, obstacles, strict=True):
            if obstacle:
                report.warn(obstacle)
            else:
                chosen.append(listener)
                for warning in configs.warnings.get(listener.name, ()):
                    report.warn(warning)
    chosen.sort(key=lambda listener: (listener.reach, listener.protocol != PLAINTEXT))
    first: dict[str, _Listener] = {}
    for listener in chosen:
        if first.setdefault(listener.name, listener).protocol != listener.protocol:
            raise ComposeError(f"The brokers use different security protocols for the listener {listener.name}.")
    ports = {member: dict.fromkeys(first, 0) for member in brokers}
    taken = set(reserved)
    for listener in chosen if options.port is None else ():
        if listener.port not in taken:
            taken.add(listener.port)
            ports[listener.member][listener.name] = listener.port
        elif listener.port and listener.reach < Reach.INTERNAL:
            text = translatable(
                "Port {port} is already used by another listener, so listener {listener} on {service} is assigned a free port instead."
            )
            report.warn(text.format(port=listener.port, listener=listener.name, service=listener.member.service.name))
    # The ports in the cluster-wide listener config apply to any brokers that are added later.
    bound = [Named(name, host, ports[listener.member][name]) for name, listener in first.items()]
    advertised = [
        Named(named.name, _advertised_host(first[named.name], first.values(), host, options.advertised_host), named.port) for named in bound
    ]
    if relay_host is not None:
        for name in _dialed_by_containers(first.values(), report):
            place = list(first).index(name)
            bound[place] = replace(bound[place], host=relay_host)
            advertised[place] = replace(advertised[place], host=first[name].advertised_host)
    protocols = ",".join(f"{name}:{listener.protocol}" for name, listener in first.items())
    config = {LISTENERS: listeners_text(bound), ADVERTISED: listeners_text(advertised), PROTOCOLS: protocols}
    return HostListeners(config, ports, {} if options.host or options.advertised_host else _kept_hosts(chosen, report))


def _dialed_by_containers(listeners: Collection[_Listener], report: Report) -> list[str]:
    """Return the listeners that containers reach at a published port of the Docker host, so not through a relay."""
    dialed = [listener for listener in listeners if listener.advertised_host.lower() in _NAMES_OF_DOCKER_HOST]
    if dialed and all(listener in dialed or listener.reach is Reach.INTERNAL for listener in listeners):
        text = translatable(
            "Containers cannot use {host}, because this machine's clients need that listener. Use {service}:{port} in them."
        )
        first = dialed[0]
        report.warn(text.format(host=first.advertised_host, service=first.member.service.name, port=str(first.in_container.port)))
        return []
    return [listener.name for listener in dialed]


def container_listeners(member: Member, settings: Mapping[str, str], opened: Collection[str]) -> list[ContainerListener]:
    """Return a node's listeners as other containers see them. ``opened`` has the names of the broker listeners that KafkaLab opens."""
    found = []
    if opened:
        found = [listener.in_container for listener in _listeners_of(member, settings) if listener.name in opened]
    controller = _entries(member, settings, LISTENERS).get(controller_names(settings)[0])
    if controller is not None and controller.port and member.declares_kraft and "controller" in member.kraft_roles:
        found.append(ContainerListener(CONTROLLER_LISTENER, controller.port, (member.service.name, controller.port)))
    return found


def _kept_hosts(listeners: Collection[_Listener], report: Report) -> dict[Member, dict[str, str]]:
    """Keep the advertised host of a TLS listener if it leads to loopback. Clients check the certificate against that name."""
    hosts: dict[Member, dict[str, str]] = {}
    replaced: dict[str, None] = {}
    has_local_name = any(listener.protocol.endswith("SSL") and is_loopback(listener.advertised_host) for listener in listeners)
    for listener in listeners:
        if not listener.protocol.endswith("SSL") or listener.advertised_host.lower() in ("", LOCALHOST):
            continue
        if is_loopback_alias(listener.advertised_host):
            hosts.setdefault(listener.member, {})[listener.name] = listener.advertised_host
        elif re.fullmatch(r"[A-Za-z][\w.-]*", listener.advertised_host) and not has_local_name:
            replaced[listener.advertised_host] = None
    if replaced:
        text = translatable(
            "The TLS listeners advertise localhost instead of {hosts}. If their certificates do not name localhost, map those names to "
            "127.0.0.1 in your hosts file."
        )
        report.warn(text.format(hosts=", ".join(replaced)))
    return hosts


def _advertised_host(listener: _Listener, listeners: Collection[_Listener], host: str, advertised_host: str | None) -> str:
    """Return the host to advertise. An empty string selects this machine's network address."""
    for_host = (Reach.PUBLISHED_FOR_HOST, Reach.ADVERTISED_FOR_HOST)
    stays_local = listener.reach in for_host and any(other.reach not in for_host for other in listeners)
    if advertised_host is not None and not stays_local:
        return checked_host("advertised host", advertised_host)
    if is_wildcard(host):
        return LOCALHOST if stays_local else ""
    return host


def _listeners_of(member: Member, settings: Mapping[str, str]) -> Iterator[_Listener]:
    service = member.service
    bound, advertised = _entries(member, settings, LISTENERS), _entries(member, settings, ADVERTISED)
    if not bound and ADVERTISED not in member.values:
        bound = {PLAINTEXT: Named(PLAINTEXT, "", port_number(member.values.get("port"), DEFAULT_PORT))}
    for name, named in (advertised or bound).items():
        if name in (CONTROLLER_LISTENER, *controller_names(settings)):
            continue
        container_port = bound.get(name, named).port or DEFAULT_PORT
        published = service.published(container_port)
        # Assume that the advertised host (for example, an IP address or host.docker.internal) refers to the Docker host, unless it is the
        # service's own name.
        is_for_host = is_loopback(named.host) or (named.host.lower() not in service.host_names and "." in named.host)
        if is_for_host and any(0 <= named.port - first < len(ports) for ports, first in service.ports) and not published:
            published = [named.port]
        if published:
            reach = Reach.PUBLISHED_FOR_HOST if is_for_host else Reach.PUBLISHED
            port = named.port if named.port in published else published[0]
        else:
            reach = Reach.ADVERTISED_FOR_HOST if is_for_host else Reach.INTERNAL
            port = named.port or container_port
        # Any other host is a placeholder, or leads to the Docker host. A container that has reached the relay should keep using it.
        keeps_address = named.host.lower() in service.host_names or is_loopback(named.host)
        told = (named.host, named.port or container_port) if keeps_address else (service.name, container_port)
        in_container = ContainerListener(name, container_port, told)
        yield _Listener(reach, member, name, port, _protocol_of(member, name, settings), named.host, in_container)


def _entries(member: Member, settings: Mapping[str, str], key: str) -> dict[str, Named]:
    entries = {}
    for text in filter(None, (part.strip(" \t\n\"'") for part in settings.get(key, "").split(","))):
        match = _ENTRY.fullmatch(text)
        if match is None or (match[3].isdigit() and int(match[3]) > PORT_MAX):
            unset = f" {member.service.warnings[0]}" if member.service.warnings else ""
            raise ComposeError(f"Service {member.service.name}: {text!r} in {key} is not of the form NAME://HOST:PORT.{unset}")
        entries[match[1].upper()] = Named(match[1].upper(), match[2].strip("[]"), port_number(match[3], 0))
    return entries


def _protocol_of(member: Member, name: str, settings: Mapping[str, str]) -> str:
    if protocol := protocol_map(settings).get(name, name if name in KNOWN_PROTOCOLS else ""):
        return protocol
    if re.search("SSL|TLS|SASL|SECUR", name) or any(key.startswith(("ssl.", "sasl.")) for key in member.values):
        raise ComposeError(f"Service {member.service.name}: {PROTOCOLS} does not define a security protocol for the listener {name}.")
    return PLAINTEXT
