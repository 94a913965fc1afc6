"""Maps the listeners of broker containers to ports on this machine.

Each listener keeps its name and security protocol, and binds to the host port that Docker would publish for it. Host names in the Compose
file are used only to determine which listener is intended for clients on the Docker host.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from enum import IntEnum
from typing import Final, NamedTuple

from kafkalab.engine.common.endpoints import CONTROLLER_LISTENER, LOCALHOST, is_loopback, is_wildcard
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.security.jaas import JAAS_CONFIG
from kafkalab.lab.containers.compose.configs import NodeConfigs
from kafkalab.lab.containers.compose.document import ComposeError
from kafkalab.lab.containers.compose.report import Report
from kafkalab.lab.containers.compose.selection import Member
from kafkalab.lab.options import ClusterOptions
from kafkalab.lab.plan.listeners import (
    ADVERTISED,
    DEFAULT_PORT,
    KNOWN_PROTOCOLS,
    LISTENERS,
    PLAINTEXT,
    PROTOCOLS,
    Named,
    checked_host,
    controller_names,
    listener_prefix,
    listeners_text,
    protocol_map,
)
from kafkalab.lab.plan.ports import PORT_MAX

_ENTRY: Final = re.compile(r"([\w.-]+)://(.*):(\d{0,5}|[$_].*)", re.ASCII)
"""Matches a listener. Its host and port can be placeholders that a script in the container would fill in."""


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


class HostListeners(NamedTuple):
    """The listeners that a cluster opens on the local machine."""

    config: dict[str, str]
    ports: dict[Member, dict[str, int]]
    """Each broker's ports, keyed by listener name. The listener for local clients comes first. Port 0 means that a free port is picked."""


def port_number(text: str | None, default: int) -> int:
    """Parse a port number. Return ``default`` if the text is not a valid port number."""
    return int(text) if text and re.fullmatch(r"[0-9]{1,5}", text) and int(text) <= PORT_MAX else default


def map_listeners(
    brokers: Mapping[Member, NodeConfigs],
    options: ClusterOptions,
    reserved: Collection[int],
    environment: Mapping[str, str],
    report: Report,
) -> HostListeners:
    """Choose the listeners to open and their ports.

    :param options: the cluster options, including the configs shared by all brokers.
    :param reserved: the ports reserved for ZooKeeper and the schema registry.
    :raises ConfigError: if a listener is malformed, or a broker has no listener that can be opened.
    """
    host = LOCALHOST if options.host is None else checked_host("host", options.host)
    serves_containers = not is_loopback(host) or options.advertised_host is not None
    chosen: list[_Listener] = []
    for member, configs in brokers.items():
        listeners = list(_listeners_of(member, configs.settings))
        if not serves_containers and any(listener.reach < Reach.INTERNAL for listener in listeners):
            internal = [listener.name for listener in listeners if listener.reach is Reach.INTERNAL]
            report.ignore(translatable("Listeners that only containers can reach"), *internal)
            listeners = [listener for listener in listeners if listener.name not in internal]
        obstacles = [_unavailable_reason(listener, options.config, configs.unavailable, environment) for listener in listeners]
        if all(obstacles):
            raise ComposeError(f"Service {member.service.name}: {obstacles[0] if obstacles else 'the broker has no client listener.'}")
        for listener, obstacle in zip(listeners, obstacles, strict=True):
            if obstacle:
                report.warn(obstacle)
            else:
                chosen.append(listener)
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
    protocols = ",".join(f"{name}:{listener.protocol}" for name, listener in first.items())
    return HostListeners({LISTENERS: listeners_text(bound), ADVERTISED: listeners_text(advertised), PROTOCOLS: protocols}, ports)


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
        yield _Listener(reach, member, name, port, _protocol_of(member, name, settings))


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


def _unavailable_reason(
    listener: _Listener, config: Mapping[str, str], unavailable: Collection[str], environment: Mapping[str, str]
) -> str:
    """Explain why a secured listener cannot be opened, or return an empty string if it can. KafkaLab never opens such a listener with
    weaker security instead.
    """
    prefix = listener_prefix(listener.name)
    own = {key.removeprefix(prefix) for key in config}
    missing = [key for key in unavailable if key.startswith(prefix) or not key.startswith("listener.name.")]
    needed = []
    if listener.protocol.endswith("SSL"):
        needed += [key for key in missing if "ssl." in key.removeprefix(prefix)]
        if not needed and not own & {"ssl.keystore.location", "ssl.keystore.key"}:
            needed.append("ssl.keystore.location")
    if listener.protocol.startswith("SASL"):
        needed += [key for key in missing if "sasl." in key.removeprefix(prefix)]
    if needed:
        text = translatable(
            "Listener {listener} cannot be opened because it depends on files or hosts that are only available in the containers. Set "
            "{keys} and any passwords with --config."
        )
        return text.format(listener=listener.name, keys=", ".join(needed))
    has_users = any(key.startswith(prefix) and key.endswith(JAAS_CONFIG) for key in config)
    if listener.protocol.startswith("SASL") and not has_users and "auth.login.config" not in environment.get("KAFKA_OPTS", ""):
        text = translatable(
            "Listener {listener} cannot be opened because KafkaLab cannot read the JAAS file inside the container. To use a local "
            "file, set KAFKA_OPTS=-Djava.security.auth.login.config=FILE in your shell."
        )
        return text.format(listener=listener.name)
    return ""
