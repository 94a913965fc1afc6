"""Runs ``docker compose up`` with the override, and stops the services that it started."""

from __future__ import annotations

import itertools
import logging
import os
import sys
import threading
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Final, NamedTuple

from kafkalab.engine.common.texts import translatable
from kafkalab.lab.containers.compose.project import Project
from kafkalab.lab.containers.compose.relays import Relay
from kafkalab.lab.containers.docker.docker_cli import (
    Container,
    DockerError,
    data_outside_volumes,
    docker_environment,
    list_containers,
    query_json,
)
from kafkalab.lab.containers.docker.override import override_text, relay_target, save_override, shell_line
from kafkalab.lab.containers.docker.project_options import ProjectOptions
from kafkalab.lab.processes.process_tree import ProcessTree

_log = logging.getLogger(__name__)

EXIT_FAILED: Final = 1
EXIT_UNREACHABLE: Final = 113
_PROBE: Final = "import socket, sys; sys.excepthook = lambda *error: sys.exit({status}); socket.create_connection(({host!a}, {port}), 10)"
_TAKES_VALUE: Final = ("--attach", "--no-attach", "--exit-code-from", "--pull", "--scale", "-t", "--timeout", "--wait-timeout")
"""The options in /reference/cli/docker/compose/up that are followed by a value."""
_CHUNK_BYTES: Final = 4096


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
        text = translatable("The container of {service} keeps its data in {path}, which is not a volume. Replacing it deletes that data.")
        replaced = self.replaced_containers(list_containers(self.options))
        return [text.format(service=container.service, path=path) for container in replaced for path in data_outside_volumes(container)]


class UpResult(NamedTuple):
    """How ``docker compose up`` ended."""

    status: int
    problem: str = ""
    is_detached: bool = False
    """Whether it succeeded and left the containers running."""


class _Stopping(Exception):
    """The run was stopped before its next command."""


class UpRun:
    """One run of a plan. Its methods may be called from any thread.

    On SIGINT, Compose stops all services, including those that were running before. So ``up`` is kept away from the terminal's signals and
    is killed, which leaves the containers alone. ``docker compose stop`` then stops only ours. Nothing is removed, because the stopped
    relays hold the original containers' volumes.
    """

    def __init__(self, plan: UpPlan) -> None:
        self._plan = plan
        self._options = plan.options
        self._lock = threading.Lock()
        self._is_stopping = False
        self._command: ProcessTree | None = None
        self._own_services: list[str] = []

    def start(self, on_end: Callable[[UpResult], None]) -> None:
        """Start the containers in the background. ``on_end`` is called on another thread, unless the run was stopped."""

        def work() -> None:
            with suppress(_Stopping):
                try:
                    result = self._up()
                except (DockerError, OSError) as e:
                    result = UpResult(EXIT_FAILED, str(e))
                if not self._is_stopping:
                    on_end(result)

        threading.Thread(target=work, name="kafkalab-compose-up", daemon=True).start()

    def stop(self, *, at_once: bool = False) -> None:
        """Stop the services that this run started, and wait for them. With ``at_once``, they get no time to shut down."""
        with self._lock:
            self._is_stopping = True
            if self._command is not None:
                self._command.kill()
                self._command.wait()
                self._command = None
        if self._own_services:
            timeout = ["--timeout", "0"] if at_once else self._timeout_option()
            try:
                problem = _Command(self._options, "stop", *timeout, *self._own_services).finish().problem
            except OSError as e:
                problem = str(e)
            if problem:
                _log.error("these services may still be running: %s. %s", ", ".join(self._own_services), problem)

    def _timeout_option(self) -> list[str]:
        words = [part for word in self._plan.arguments for part in word.split("=", 1)]
        return next((["--timeout", value] for name, value in itertools.pairwise(words) if name in ("-t", "--timeout")), [])

    def _up(self) -> UpResult:
        plan = self._plan
        containers = list_containers(plan.options)
        plan.replaced_containers(containers)
        volumes = {container.service: container.volume_paths for container in containers}
        override = save_override(plan.options, override_text(plan.project, plan.relays, relay_target(plan.host), volumes), "up")
        self._options = replace(plan.options, files=(*plan.options.files, override))
        named = named_services(plan.arguments)
        # Kafka runs whichever services are named, so it must be reachable even with --no-deps.
        added = [relay.service for relay in plan.relays if named and relay.service not in named]
        services = [*named, *added]
        selected = query_json("compose", *self._options.arguments(), "config", "--format", "json", *services)["services"]
        if named and "--no-deps" in plan.arguments:
            selected = services
        self._check_reachable()
        running = {container.service for container in containers if container.is_running and not container.is_relay}
        result = self._run("up", *plan.arguments, *added, starts=set(selected) - running)
        if result.status:
            return result
        return UpResult(0, is_detached=any(container.is_relay and container.is_running for container in list_containers(plan.options)))

    def _check_reachable(self) -> None:
        """Connect to the cluster from a temporary container. Otherwise, a firewall shows only as relays that never become healthy."""
        plan = self._plan
        relay = next((relay for relay in plan.relays if relay.routes and not relay.uses_host_network), None)
        if relay is None:
            return
        port = relay.routes[0].host_port
        probe = _PROBE.format(status=EXIT_UNREACHABLE, host=relay_target(plan.host), port=port)
        # If Docker itself fails here, for example to pull the image, up reports that.
        if self._run("run", "--rm", "--no-deps", "-T", "--entrypoint", "python", relay.service, "-c", probe).status == EXIT_UNREACHABLE:
            text = translatable(
                "Containers cannot reach KafkaLab at {host}, port {port}. If a firewall blocks them, allow Docker's networks to connect to "
                "that address. Also check that Docker runs on this machine, and that the network of {service} is not internal. To use "
                "another address, pass --relay-host."
            )
            raise DockerError(text.format(host=plan.host, port=str(port), service=relay.service))

    def _run(self, *arguments: str, starts: Collection[str] = ()) -> UpResult:
        with self._lock:
            if self._is_stopping:
                raise _Stopping
            command = _Command(self._options, *arguments)
            self._command = command.tree
            self._own_services = sorted({*self._own_services, *starts})
        try:
            return command.finish()
        finally:
            with self._lock:
                self._command = None


class _Command:
    """A running ``docker compose`` command that the terminal's signals do not reach. Its output goes to this process's stdout."""

    def __init__(self, options: ProjectOptions, subcommand: str, *arguments: str) -> None:
        self._subcommand = subcommand
        words = ["docker", "compose", *options.arguments(), subcommand, *arguments]
        environment = {**docker_environment(), "COMPOSE_MENU": "false"}
        self._pipe: int | None = None
        if sys.platform != "win32" and os.isatty(1):
            # Compose shows colors and progress only on a terminal. On Windows, the command has its own hidden console instead.
            self.tree = ProcessTree(words, environment, output=1)
            return
        self._pipe, output = os.pipe()
        try:
            self.tree = ProcessTree(words, environment, output=output)
        except OSError:
            os.close(self._pipe)
            raise
        finally:
            os.close(output)

    def finish(self) -> UpResult:
        """Wait for the command to exit."""
        tail = b""
        if self._pipe is not None:
            with open(self._pipe, "rb", buffering=0) as pipe:
                while chunk := pipe.read(_CHUNK_BYTES):
                    tail = (tail + chunk)[-_CHUNK_BYTES:]
                    with suppress(OSError):  # The app may have no stdout.
                        os.write(1, chunk)
        if not (status := self.tree.wait()):
            return UpResult(0)
        last_line = tail.decode(errors="replace").strip().rpartition("\n")[-1]
        text = translatable("docker compose {command} exited with status {status}. {output}")
        return UpResult(status, text.format(command=self._subcommand, status=str(status), output=last_line))
