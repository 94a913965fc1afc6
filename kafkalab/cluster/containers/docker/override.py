"""Writes the Compose file that replaces the Kafka services with relays. Its merge rules are in /reference/compose-file/merge."""

import hashlib
import json
import os
import shlex
import textwrap
from collections.abc import Mapping, Sequence
from itertools import chain
from pathlib import Path
from types import MappingProxyType
from typing import Final

import platformdirs

from kafkalab.cluster.containers.compose.project import Project
from kafkalab.cluster.containers.compose.relays import DOCKER_HOST, Relay, relay_source
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.cluster.runs.environment import BOOTSTRAP_VARIABLE, OWN_CLUSTER_VARIABLE
from kafkalab.common.endpoints import is_loopback

RELAY_IMAGE: Final = "python:3.15-alpine"
RELAY_LABEL: Final = "kafkalab.relay"
_PROGRAM: Final = ("python", "/relay.py")
_READY_FILE: Final = "/dev/shm/kafkalab-ready"
"""Each start of a container has an empty /dev/shm."""
_CONFIG: Final = "kafkalab-relay"
_KEPT_FIELDS: Final = frozenset(
    {"container_name", "hostname", "domainname", "networks", "network_mode", "mac_address", "expose", "extends"}
)
"""The fields that decide how other containers reach a service. Every other field was written for the original image, and is reset."""


def relay_target(host: str | None) -> str:
    """Return the address at which containers reach a cluster that listens on ``host``. None stands for either default."""
    return DOCKER_HOST if host is None or is_loopback(host) else host


def override_text(
    project: Project,
    relays: Sequence[Relay],
    target: str,
    volumes: Mapping[str, Sequence[str]] = MappingProxyType({}),
    *,
    image: str = RELAY_IMAGE,
    bind_mounts: Mapping[str, Sequence[object]] = MappingProxyType({}),
    maps_gateway: bool = True,
) -> str:
    """Return the override file.

    :param volumes: the paths at which each service's current container has volumes. Compose hands an anonymous volume to the next container
        only if that has a volume at the same path (``--renew-anon-volumes`` in /reference/cli/docker/compose/up). The relay holds them
        unused, so that the original image gets them back.
    :param bind_mounts: the mounts that each service keeps, in Compose's long syntax.
    :param maps_gateway: whether to define ``host.docker.internal``, instead of leaving that to the engine.
    """
    source = relay_source()
    fields = {service.name: service.fields for service in project.services}
    lines = ["services:"]
    for relay in relays:
        own: dict[str, object] = {
            "image": image,
            "entrypoint": _PROGRAM,
            "command": [*relay.arguments(target), f"--project={project.name}"],
            "healthcheck": {"test": ["CMD-SHELL", _health_check(relay, target)], "interval": "5s", "timeout": "5s", "retries": 40},
            "configs": [{"source": _CONFIG, "target": _PROGRAM[-1]}],
            # A changed label makes Compose recreate the container, which would otherwise keep an older version of the program.
            "labels": {RELAY_LABEL: hashlib.sha256(source.encode()).hexdigest()[:12]},
        }
        if maps_gateway and target == DOCKER_HOST and "network_mode" not in fields[relay.service]:
            # Docker Engine does not define this name by itself (--add-host in /reference/cli/docker/container/run).
            own["extra_hosts"] = [f"{DOCKER_HOST}:host-gateway"]
        # Without nocopy, the engine would fill an empty volume with the image's files.
        held = [{"type": "volume", "target": path, "volume": {"nocopy": True}} for path in volumes.get(relay.service, ())]
        if mounts := [*held, *bind_mounts.get(relay.service, ())]:
            own["volumes"] = mounts
        reset = [name for name in fields[relay.service] if name not in own and name not in _KEPT_FIELDS]
        lines.append(f"  {_flow(relay.service)}:")
        lines += [f"    {name}: !override {_flow(value)}" for name, value in own.items()]
        lines += [f"    {_flow(name)}: !reset null" for name in reset]
    for name, addresses in _tool_users(project, relays).items():
        lines += [f"  {_flow(name)}:", f"    environment: {_flow({OWN_CLUSTER_VARIABLE: addresses})}"]
    lines += ["configs:", f"  {_CONFIG}:", "    content: |", textwrap.indent(source.replace("$", "$$"), " " * 6)]
    return "\n".join(lines)


def _tool_users(project: Project, relays: Sequence[Relay]) -> dict[str, str]:
    """Return the services that run KafkaLab's commands against the relays, each with its addresses.

    The other services get no variable, because any change makes Compose recreate a container.
    """
    replaced = {relay.service for relay in relays}
    relay_hosts = {host for service in project.services if service.name in replaced for host in service.host_names}
    users = {}
    for service in project.services:
        addresses = service.variables.get(BOOTSTRAP_VARIABLE, "")
        hosts = {address.rpartition("://")[2].rpartition(":")[0].strip().lower() for address in addresses.split(",")}
        words = [service.image, *chain(*service.commands, *service.trace.commands)]
        if service.name not in replaced and hosts <= relay_hosts and any("kafkalab" in word for word in words):
            users[service.name] = addresses
    return users


def _health_check(relay: Relay, target: str) -> str:
    """Start Python only until KafkaLab has responded once. A separate ``start_interval`` would need Docker Engine 25."""
    return f"test -e {_READY_FILE} || ({shlex.join([*_PROGRAM, *relay.check_arguments(target)])} && touch {_READY_FILE})"


def _flow(value: object) -> str:
    """Write a value in YAML's flow style, protected from Compose's interpolation."""
    return json.dumps(value, ensure_ascii=False).replace("$", "$$")


def cache_directory() -> Path:
    """The directory of the override files. It may not exist yet."""
    return Path(platformdirs.user_cache_dir("kafkalab", appauthor=False)) / "compose"


def save_override(options: ProjectOptions, text: str, purpose: str) -> Path:
    """Write a project's override file outside the project, and return its path.

    The file stays afterwards, because Compose notes its path in the containers that it creates.
    """
    digest = hashlib.sha256(b"\0".join(map(os.fsencode, options.arguments()))).hexdigest()[:12]
    path = cache_directory() / f"{purpose}-{digest}.yaml"
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")
    return path
