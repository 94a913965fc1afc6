"""Warns about the services that need more of a replaced container than its relay offers."""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import islice
from typing import Final

from kafkalab.cluster.containers.compose.commands import SCRIPT_LENGTH_MAX, calls_of, script_of
from kafkalab.cluster.containers.compose.mounts import Unreadable
from kafkalab.cluster.containers.compose.project import Service
from kafkalab.cluster.containers.compose.relays import Relay
from kafkalab.cluster.containers.compose.report import Report
from kafkalab.cluster.containers.compose.selection import Selection
from kafkalab.common.texts import joined, translatable

CONFIG_FILES_MAX: Final = 20
"""For each service."""
_PATHS_MAX: Final = 200
_CONFIG_SUFFIXES: Final = (".xml", ".yml", ".yaml", ".properties", ".conf", ".cfg", ".toml", ".ini", ".json")
_COMMENT: Final = re.compile(r"<!--(?s:.*?)(?:-->|\Z)|^[ \t]*#.*", re.MULTILINE)
_BEFORE_PORT: Final = re.compile(r"""(?<=\w)(?:</host>\s*+<port>|["',]*+\s++"?port"? ?[:=] ?["']?)""")
"""What separates a host from its port, where a file has a field for each."""
_ADDRESS: Final = re.compile(r"(?<![\w.-])([\w.-]++):([0-9]{2,5})(?![\w.])")
_ADMIN_PORT: Final = 9644
_ADMIN_COMMANDS: Final = ("cluster health", "cluster config", "security user", "acl user", "redpanda admin")
_USES_ADMIN_API: Final = translatable(
    "KafkaLab does not have Redpanda's Admin API. If a service fails without it, those that wait for that service do not start. To wait "
    "for the broker, use rpk cluster info."
)
_SHARES_ZOOKEEPER: Final = translatable(
    "KafkaLab's ZooKeeper replaces {zookeeper}, without the container's data, and with this machine's addresses for the brokers. If a "
    "service stores its own data there, give it a separate ZooKeeper."
)


def warn_of_services(selection: Selection, relays: Sequence[Relay], report: Report) -> None:
    """Name each service that uses Redpanda's Admin API, another port without a route, or the cluster's ZooKeeper."""
    routed = {relay.service: {route.container_port for route in relay.routes} for relay in relays}
    replaced = {name: service for service in selection.replaced if service.name in routed for name in service.host_names}
    users: dict[str, set[str]] = {}
    for service in (*selection.others, *selection.foreign):
        if service.name in routed:
            continue
        for gap in _gaps_of(service, replaced, routed, selection):
            users.setdefault(gap, set()).add(service.name)
    for gap, names in users.items():
        report.warn(joined((", ".join(sorted(names)), gap), ": "))


def _gaps_of(service: Service, replaced: Mapping[str, Service], routed: Mapping[str, set[int]], selection: Selection) -> Iterator[str]:
    if any(" ".join(call.operands[:2]) in _ADMIN_COMMANDS for call in calls_of(service, "rpk")):
        yield _USES_ADMIN_API
    for host, port in _ADDRESS.findall(_settings_of(service)):
        target = replaced.get(host)
        if target is None:
            continue
        if int(port) in routed[target.name]:
            if target in selection.zookeepers:
                yield _SHARES_ZOOKEEPER.format(zookeeper=target.name)
        elif int(port) == _ADMIN_PORT:
            yield _USES_ADMIN_API
        else:
            yield translatable("The relay does not serve the port in {address}.").format(address=f"{host}:{port}")
    for name, value in service.variables.items():
        # Some images take the host and the port from separate variables.
        if re.search("ZK|ZOOKEEPER", name.upper()) and replaced.get(value.lower()) in selection.zookeepers:
            yield _SHARES_ZOOKEEPER.format(zookeeper=replaced[value.lower()].name)


def _settings_of(service: Service) -> str:
    commands = map(" ".join, service.trace.commands)
    return "\n".join([*service.variables.values(), script_of(service), *commands, *_mounted_configs(service)]).lower()


def _mounted_configs(service: Service) -> Iterator[str]:
    paths = [path for path in islice(service.files.mounted_paths(), _PATHS_MAX) if path.endswith(_CONFIG_SUFFIXES)]
    for path in paths[:CONFIG_FILES_MAX]:
        with suppress(Unreadable):
            yield _BEFORE_PORT.sub(":", _COMMENT.sub("", service.files.text(path)[:SCRIPT_LENGTH_MAX]))
