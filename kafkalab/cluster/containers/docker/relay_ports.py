"""Chooses the ports on which the cluster listens for the relays."""

import itertools
import zlib
from typing import Final

from kafkalab.cluster.containers.compose.project import Project
from kafkalab.cluster.containers.compose.relays import RelayRequest
from kafkalab.cluster.plan.ports import free_ports, port_range

_PORTS_PER_PROJECT: Final = 20


def relay_request(host: str, first_port: int | None, *, has_tools: bool = False) -> RelayRequest:
    """Ask for consecutive ports, or for any free ports if there is no first one."""
    ports = free_ports(host, (), ()) if first_port is None else itertools.count(first_port)
    return RelayRequest(host, lambda _service, _container_port: next(ports), has_tools)


def default_first_port(project: Project) -> int:
    """Derive a port from the name of the project's directory, so that an override file and its cluster agree without sharing any state."""
    candidates = port_range()[::_PORTS_PER_PROJECT]
    return candidates[zlib.crc32(ascii(project.files[0].parent.name).encode()) % len(candidates)]
