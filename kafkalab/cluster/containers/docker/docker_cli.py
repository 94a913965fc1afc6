"""Asks the user's ``docker`` command about the engine and a project's containers."""

import ipaddress
import json
import os
import re
import subprocess
import sys
from collections.abc import Callable, Collection, Sequence
from datetime import datetime
from typing import Any, Final, NamedTuple

from kafkalab.cluster.containers.compose.project import Project
from kafkalab.cluster.containers.docker.override import RELAY_LABEL
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.plan.own_addresses import is_own_address
from kafkalab.common.endpoints import LOOPBACK
from kafkalab.common.processes.executables import find_executable
from kafkalab.common.processes.login_shell import tool_environment
from kafkalab.common.shell_lines import shell_line
from kafkalab.common.texts import translatable

COMPOSE_VERSION_MIN: Final = (2, 24, 4)
"""The first release that understands ``!override``."""
QUERY_TIMEOUT_S: Final = 60.0
DIFF_TIMEOUT_S: Final = 600.0
"""For ``docker diff``, the engine visits every file of the image, which can take minutes on a busy or emulated machine."""
_MACOS_PATH: Final = ("/usr/local/bin", "/opt/homebrew/bin", "~/.docker/bin")
"""Where Docker and its credential helpers are installed. An app that was opened from the Finder does not have them on its ``PATH``."""
_DATA_DIRECTORY: Final = re.compile(r"^[AC] (.+)/(?:meta\.properties|version-2)$", re.MULTILINE)
"""Matches the files of Kafka and ZooKeeper in the output of ``docker diff``, which leaves out volumes."""


class DockerError(HostError):
    """Docker is not usable, or one of its commands failed."""


class Container(NamedTuple):
    """A container of a Compose service."""

    id: str
    service: str
    is_running: bool
    is_relay: bool
    volume_paths: tuple[str, ...]
    name: str = ""
    started_at: str = ""
    """The time of its latest start, as the engine wrote it. Empty if it has never run."""
    exit_status: int | None = None
    has_oom_kill: bool = False
    """Whether the kernel has killed one of its processes for lack of memory since that start."""
    is_paused: bool = False
    """A paused container also counts as running."""


def engine_ms(time: str) -> float:
    """Convert one of the engine's RFC 3339 times. An invalid time becomes 0."""
    try:
        return datetime.fromisoformat(time).timestamp() * 1000
    except ValueError:
        return 0.0


def docker_environment() -> dict[str, str]:
    """The environment for Docker's commands."""
    environment = dict(tool_environment())
    if sys.platform == "darwin":
        environment["PATH"] = os.pathsep.join([*os.get_exec_path(environment), *map(os.path.expanduser, _MACOS_PATH)])
    return environment


def query(*arguments: str, timeout_s: float = QUERY_TIMEOUT_S) -> str:
    """Run a ``docker`` command that ends by itself, and return its stdout.

    :raises DockerError: with the command's stderr, if it fails.
    """
    try:
        done = subprocess.run(
            [find_executable("docker") or "docker", *arguments],
            env=docker_environment(),
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            errors="replace",
            timeout=timeout_s,
            check=False,
            creationflags=getattr(subprocess, "CREATE_NO_WINDOW", 0),
        )
    except FileNotFoundError:
        text = translatable("The docker command was not found. Install Docker, or use kafkalab compose override with another engine.")
        raise DockerError(text) from None
    except subprocess.TimeoutExpired:
        text = translatable("Docker did not answer within {seconds} s. Try again when this command works: {command}")
        raise DockerError(text.format(seconds=round(timeout_s), command=shell_line("docker", *arguments))) from None
    except OSError as e:
        raise DockerError(str(e)) from None
    if done.returncode:
        raise DockerError(done.stderr.strip() or f"docker exited with status {done.returncode}.")
    return done.stdout


def query_json(*arguments: str) -> Any:
    """Like :func:`query`, for a command that prints JSON."""
    try:
        return json.loads(query(*arguments))
    except json.JSONDecodeError:
        raise DockerError(f"docker {' '.join(arguments)} did not print JSON.") from None


def check_docker() -> None:
    """Raise :class:`DockerError` if Docker or Compose is missing, stopped or too old."""
    query("--version")
    try:
        version = query("compose", "version", "--short").strip()
    except DockerError:
        raise DockerError(translatable("Docker has no compose command. Install the Docker Compose plugin.")) from None
    if (numbers := re.match(r"v?(\d+)\.(\d+)\.(\d+)", version)) and tuple(map(int, numbers.groups())) < COMPOSE_VERSION_MIN:
        text = translatable("Docker Compose {version} is too old. Update it to {needed} or later.")
        raise DockerError(text.format(version=version, needed=".".join(map(str, COMPOSE_VERSION_MIN))))
    try:
        query("version")
    except DockerError as e:
        text = translatable("Docker is not running, or you may not use it. Start Docker, and check that docker ps works. {reason}")
        raise DockerError(text.format(reason=e)) from None


def find_relay_host() -> str:
    """Return the narrowest address of this machine that containers can reach.

    With Docker Engine, that is the default bridge's address (``host-gateway`` in /reference/cli/dockerd). Docker Desktop forwards
    ``host.docker.internal`` to the host (/desktop/features/networking). The same is assumed for any other engine whose bridge is not on
    this machine, and is tested before the containers start.

    :raises DockerError: if containers can reach neither address.
    """
    engine = query_json("info", "--format", "{{json .}}")
    if sys.platform != "linux" or "Docker Desktop" in engine.get("OperatingSystem", ""):
        return LOOPBACK
    if "name=rootless" in (engine.get("SecurityOptions") or ()):
        text = translatable(
            "Rootless Docker cannot reach this machine's loopback or bridge address. Run kafkalab compose up with --relay-host and another "
            "address of this machine. Other machines may be able to connect to that address."
        )
        raise DockerError(text)
    for pool in query_json("network", "inspect", "--format", "{{json .IPAM.Config}}", "bridge") or ():
        # An engine may leave out the gateway until it is restarted.
        gateway = pool.get("Gateway") or str(ipaddress.ip_network(pool["Subnet"], strict=False)[1])
        if "." in gateway and is_own_address(gateway):
            return gateway
    return LOOPBACK


def guess_relay_host(warn: Callable[[str], None]) -> str:
    """Like :func:`find_relay_host`, for a user who may run another engine. Without Docker, return the loopback address."""
    try:
        return find_relay_host()
    except DockerError:
        if sys.platform == "linux":
            warn(
                translatable(
                    "Docker did not name an address that its containers can reach, so the relays connect to loopback. On Linux, that "
                    "works only with Docker Desktop. Start Docker first, or pass --relay-host."
                )
            )
        return LOOPBACK


def list_containers(options: ProjectOptions) -> list[Container]:
    """Return a project's containers, except those of ``docker compose run``."""
    ids = query("compose", *options.arguments(), "ps", "--all", "--quiet").split()
    if not ids:
        return []
    listed = query_json("container", "inspect", *ids)
    return [_container(details) for details in listed if details["Config"]["Labels"].get("com.docker.compose.oneoff") != "True"]


def is_project_down(project: Project, relays: Collection[str], containers: Sequence[Container]) -> bool:
    """Whether ``docker compose down`` has been through. It leaves the services of other files, and of profiles that it was not given."""
    removed = {service.name for service in project.services if not service.profiles}.union(relays)
    return not any(each.service in removed for each in containers)


def _container(details: Any) -> Container:
    labels = details["Config"]["Labels"]
    state = details["State"]
    # The engine also says Running while a restart policy waits, and gives the year 1 for a start that has not happened.
    is_running = state["Running"] and not state.get("Restarting")
    started_at = state.get("StartedAt", "")
    return Container(
        id=details["Id"],
        service=labels["com.docker.compose.service"],
        is_running=is_running,
        is_relay=RELAY_LABEL in labels,
        volume_paths=tuple(sorted(mount["Destination"] for mount in details["Mounts"] if mount["Type"] == "volume")),
        name=details.get("Name", "").removeprefix("/"),
        started_at=started_at if engine_ms(started_at) > 0 else "",
        exit_status=None if is_running else state.get("ExitCode"),
        has_oom_kill=state.get("OOMKilled", False),
        is_paused=state.get("Paused", False),
    )


def data_outside_volumes(container: Container) -> list[str]:
    """Return the data directories that would be deleted with a container."""
    return _DATA_DIRECTORY.findall(query("container", "diff", container.id, timeout_s=DIFF_TIMEOUT_S))
