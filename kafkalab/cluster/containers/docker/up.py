"""Plans ``docker compose up``. :mod:`kafkalab.runner.compose.up` runs the plan."""

import itertools
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from kafkalab.cluster.containers.compose.exec_scripts import UNKNOWN_ADDRESS
from kafkalab.cluster.containers.compose.project import Project
from kafkalab.cluster.containers.compose.relays import Relay
from kafkalab.cluster.containers.docker.docker_cli import Container, DockerError, list_containers
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.cluster.containers.docker.volumes import describe_data_at_risk
from kafkalab.common.shell_lines import shell_line
from kafkalab.common.texts import translatable

EXIT_UNREACHABLE: Final = 113
_PROBE: Final = "import socket, sys; sys.excepthook = lambda *error: sys.exit({status}); socket.create_connection(({host!a}, {port}), 10)"
_TAKES_VALUE: Final = ("--attach", "--no-attach", "--exit-code-from", "--pull", "--scale", "-t", "--timeout", "--wait-timeout")
"""The options in /reference/cli/docker/compose/up that are followed by a value."""
_ENDS_WITH_CONTAINER: Final = ("--abort-on-container-exit", "--abort-on-container-failure", "--exit-code-from")


def probe_program(host: str, port: int) -> str:
    """Return Python code that exits with :data:`EXIT_UNREACHABLE` unless it can connect."""
    return _PROBE.format(status=EXIT_UNREACHABLE, host=host, port=port)


def named_services(arguments: Sequence[str]) -> list[str]:
    """Return the services that the arguments of ``up`` name."""
    return [word for before, word in itertools.pairwise(["", *arguments]) if not word.startswith("-") and before not in _TAKES_VALUE]


@dataclass(frozen=True, slots=True)
class UpPlan:
    """What to run in Docker once the cluster has started."""

    options: ProjectOptions
    project: Project
    relays: tuple[Relay, ...]
    host: str
    """The address on which the cluster listens for the relays."""
    arguments: tuple[str, ...] = ()
    """The user's arguments for ``up``."""
    bootstrap: str = UNKNOWN_ADDRESS
    """A broker's address for clients on this machine."""
    wants_tools: bool = True
    """Whether the relays should have Kafka's tools. They run without if that image cannot be built."""

    @property
    def stops_by_itself(self) -> bool:
        """Whether ``up`` was told to stop the project when a container exits."""
        return any(word.startswith(_ENDS_WITH_CONTAINER) and not word.endswith("=false") for word in self.arguments)

    def replaced_containers(self, containers: Sequence[Container]) -> list[Container]:
        """Return the containers of the original images, which Compose will replace with relays.

        :raises DockerError: if one is running. It is not ours to stop.
        """
        services = {relay.service for relay in self.relays}
        replaced = [container for container in containers if container.service in services and not container.is_relay]
        if running := sorted({container.service for container in replaced if container.is_running}):
            text = translatable("These services are already running in Docker: {names}. Stop them first: {command}")
            command = shell_line("docker", "compose", *self.options.arguments(), "stop", *running)
            raise DockerError(text.format(names=", ".join(running), command=command))
        return replaced

    def data_at_risk(self) -> list[str]:
        """Describe the data that replacing the stopped containers would delete.

        :raises DockerError: if a container to replace is running.
        """
        return describe_data_at_risk(self.replaced_containers(list_containers(self.options)))
