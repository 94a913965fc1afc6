"""Runs ``docker compose up`` with the override, and stops the services that it started."""

import itertools
import logging
import os
import sys
import tempfile
import threading
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import ExitStack, suppress
from dataclasses import replace
from pathlib import Path
from typing import Any, Final, NamedTuple

from kafkalab.cluster.containers.compose.relays import DOCKER_HOST
from kafkalab.cluster.containers.docker.docker_cli import Container, DockerError, list_containers, query, query_json
from kafkalab.cluster.containers.docker.override import RELAY_IMAGE, override_text, relay_target, save_override
from kafkalab.cluster.containers.docker.sessions import SessionLock
from kafkalab.cluster.containers.docker.tools_image import (
    TOOLS_IMAGE,
    bind_mounts,
    build_arguments,
    remove_replaced_images,
    tools_image_state,
    write_build_context,
)
from kafkalab.cluster.containers.docker.up import EXIT_UNREACHABLE, UpPlan, named_services, probe_program
from kafkalab.common.texts import translatable
from kafkalab.runner.compose.command import DockerCommand
from kafkalab.runner.compose.node_mirror import CallCluster
from kafkalab.runner.compose.progress import ComposeOutput, ServiceImage, ServiceProgress
from kafkalab.runner.compose.watch import ProjectWatch
from kafkalab.runner.routes import STDERR, STDOUT

_log = logging.getLogger(__name__)

EXIT_FAILED: Final = 1


class UpResult(NamedTuple):
    """How ``docker compose up`` ended."""

    status: int
    problem: str = ""
    is_detached: bool = False
    """Whether it succeeded and left the containers running."""


class _Stopping(Exception):
    """The run was stopped before its next command."""


class _EchoedOutput(ComposeOutput):
    def append(self, data: bytes) -> None:
        super().append(data)
        _write(STDOUT, data)


def _write(descriptor: int, data: bytes) -> None:
    with suppress(OSError):  # The app may have no streams.
        os.write(descriptor, data)


class UpRun:
    """One session of a plan. Its methods may be called from any thread.

    On SIGINT, Compose stops all services, including those that were running before. So ``up`` is kept away from the terminal's signals and
    is killed, which leaves the containers alone. ``docker compose stop`` then stops only ours. Nothing is removed, because the stopped
    relays hold the original containers' volumes.

    :param ends_with_down: whether this process exits after ``docker compose down``.
    """

    def __init__(self, plan: UpPlan, call: CallCluster, *, ends_with_down: bool = False) -> None:
        self.output = ComposeOutput()
        """The output of the latest command."""
        self._plan = plan
        self._call = call
        self._ends_with_down = ends_with_down
        self._options = plan.options
        self._relays = [relay.service for relay in plan.relays]
        self._lock = threading.Lock()
        self._is_stopping = False
        self._thread: threading.Thread | None = None
        self._command: DockerCommand | None = None
        self._session: SessionLock | None = None
        self._watch: ProjectWatch | None = None
        self._resources = ExitStack()
        self._images: Mapping[str, ServiceImage] = {}
        """The services to start, with their images."""
        self._is_building_tools = False
        self._has_tools = False
        self._maps_gateway = True
        self._own_services: set[str] = set()
        self._running_before: set[str] = set()

    def start(self, on_end: Callable[[UpResult], None]) -> None:
        """Start the containers in the background.

        ``on_end`` is called on another thread, unless the run was stopped. If the containers outlive ``up``, it is called again after
        ``docker compose down``.
        """

        def report(result: UpResult) -> None:
            if not self._is_stopping and threading.current_thread() is self._thread:
                on_end(result)

        def work() -> None:
            with suppress(_Stopping):
                try:
                    result = self._up()
                except (DockerError, OSError) as e:
                    result = UpResult(EXIT_FAILED, str(e))
                report(result)
                if self._watch is not None and result.is_detached:
                    self._watch.wait_until_down()
                    report(UpResult(0))

        self.output = ComposeOutput()
        self._thread = threading.Thread(target=work, name="kafkalab-compose-up", daemon=True)
        self._thread.start()

    def progress(self) -> list[ServiceProgress]:
        """Return how far each service has come. Empty until Compose has read the project."""
        if self._is_building_tools:
            return [ServiceProgress(name, "building", is_relay=True) for name in self._relays]
        containers = self._containers()
        return [
            ServiceProgress(name, self.output.step_of(name, image, containers), name in self._relays)
            for name, image in self._images.items()
        ]

    def stop(self, *, at_once: bool = False) -> None:
        """Stop the services that have started in this session, and wait for them. With ``at_once``, they get no time to shut down."""
        with self._lock:
            self._is_stopping = True
            if self._command is not None:
                self._command.tree.kill()
                self._command.tree.wait()
                self._command = None
            resources = self._resources.pop_all()
        if self._watch is not None and not at_once:
            self._watch.refresh()
        resources.close()
        started = [each for each in self._containers() if each.is_running and each.service not in self._running_before]
        defined = {service.name for service in self._plan.project.services}
        timeout = "0" if at_once else self._timeout()
        # Compose cannot stop the services of the project's other files. They go first, while they can still reach Kafka.
        if others := {each.id: each.service for each in started if each.service not in defined}:
            # Docker has renamed the long form of -t.
            words = ["container", "stop", *(["-t", timeout] if timeout else []), *others]
            self.output = ComposeOutput()
            self._stop_services(others.values(), lambda: DockerCommand(words, [self.output], None))
        if services := sorted((self._own_services - self._running_before) | (defined & {each.service for each in started})):
            stop = self._compose("stop", *(["--timeout", timeout] if timeout else []), *services)
            self._stop_services(services, lambda: self._launch(stop))

    def _stop_services(self, services: Collection[str], launch: Callable[[], DockerCommand]) -> None:
        try:
            problem = self._finish("stop", launch()).problem
        except OSError as e:
            problem = str(e)
        if problem:
            _log.error("these services may still be running: %s. %s", ", ".join(services), problem)

    def _containers(self) -> Sequence[Container]:
        return () if self._watch is None else self._watch.containers

    def _timeout(self) -> str:
        words = [part for word in self._plan.arguments for part in word.split("=", 1)]
        return next((value for name, value in itertools.pairwise(words) if name in ("-t", "--timeout")), "")

    def _up(self) -> UpResult:
        plan = self._plan
        session = self._lock_session()
        containers = list_containers(plan.options)
        plan.replaced_containers(containers)
        self._has_tools = plan.wants_tools and self._prepare_tools_image()
        self._save_override(containers)
        named = named_services(plan.arguments)
        # Kafka runs whichever services are named, so it must be reachable even with --no-deps.
        added = [service for service in self._relays if named and service not in named]
        services = [*named, *added]
        definitions = query_json("compose", *self._options.arguments(), "config", "--format", "json", *services)["services"]
        selected = services if named and "--no-deps" in plan.arguments else definitions
        self._images = {name: ServiceImage.of(plan.project.name, name, definitions.get(name) or {}) for name in selected}
        if self._watch is None:
            # Later, the route is known, and the node that it leads to may have been stopped with its container.
            self._find_route(containers)
        session.publish(self._options, self._relays, plan.bootstrap, has_tools=self._has_tools, ends_with_down=self._ends_with_down)
        advice = "In another terminal, use kafkalab compose instead of docker compose, as in: kafkalab compose up -d --build SERVICE"
        _write(STDERR, os.fsencode(f"Override file: {self._options.files[-1]}\n{advice}\n"))
        watch = self._start_watch(definitions, containers)
        result = self._run("up", *plan.arguments, *added, starts=selected)
        if result.status or plan.stops_by_itself:
            return result
        if not watch.refresh():
            # Report an engine that has gone.
            query("version")
        # "up" also ends when its only container is restarted.
        watch.wait_until_settled()
        is_running = any(each.is_relay and each.is_running for each in watch.containers)
        return UpResult(0, is_detached=is_running)

    def _lock_session(self) -> SessionLock:
        with self._lock:
            self._check_stopping()
            if self._session is None:
                self._session = SessionLock(self._plan.project.name)
                self._resources.callback(self._session.release)
            return self._session

    def _start_watch(self, definitions: Mapping[str, Any], containers: Sequence[Container]) -> ProjectWatch:
        with self._lock:
            self._check_stopping()
            if self._watch is None:
                self._running_before = {each.service for each in containers if each.is_running and not each.is_relay}
                self._watch = ProjectWatch(self._plan, self._options, definitions, containers, self._call)
                self._resources.callback(self._watch.close)
            else:
                self._watch.add_services(definitions)
            return self._watch

    def _check_stopping(self) -> None:
        if self._is_stopping:
            raise _Stopping

    def _prepare_tools_image(self) -> bool:
        """Return whether there is an image. A build needs PyPI, which a project that runs from local images does not."""
        state = tools_image_state()
        if state == "current":
            return True
        if self._build_tools_image():
            remove_replaced_images()
            return True
        tools = "no Kafka tools" if state == "missing" else "older Kafka tools"
        _log.warning("%s could not be built, so docker exec finds %s in the relays. %s", TOOLS_IMAGE, tools, self.output.error)
        return state != "missing"

    def _build_tools_image(self) -> bool:
        _write(STDERR, f"Building {TOOLS_IMAGE}, so that docker exec finds Kafka's tools. To skip this, add --no-relay-tools.\n".encode())
        self._is_building_tools = True
        try:
            with tempfile.TemporaryDirectory(prefix="kafkalab-relay-", ignore_cleanup_errors=True) as directory:
                write_build_context(Path(directory))
                result = self._execute("build", build_arguments(Path(directory)))
        finally:
            self._is_building_tools = False
        self._check_stopping()
        return not result.status

    def _save_override(self, containers: Sequence[Container]) -> None:
        plan = self._plan
        volumes = {container.service: container.volume_paths for container in containers}
        text = override_text(
            plan.project,
            plan.relays,
            relay_target(plan.host),
            volumes,
            image=TOOLS_IMAGE if self._has_tools else RELAY_IMAGE,
            bind_mounts=bind_mounts(plan.options, self._relays) if self._has_tools else {},
            maps_gateway=self._maps_gateway,
        )
        self._options = replace(plan.options, files=(*plan.options.files, save_override(plan.options, text, "up")))

    def _find_route(self, containers: Sequence[Container]) -> None:
        """Connect to the cluster from a temporary container. Otherwise, a firewall shows only as relays that never become healthy."""
        plan = self._plan
        relay = next((relay for relay in plan.relays if relay.routes and not relay.uses_host_network), None)
        if relay is None:
            return
        port = relay.routes[0].host_port
        target = relay_target(plan.host)
        probe = ("run", "--rm", "--no-deps", "-T", "--entrypoint", "python", relay.service, "-c", probe_program(target, port))
        # If Docker itself fails here, for example to pull the image, up reports that.
        status = self._run(*probe).status
        if status == EXIT_UNREACHABLE and target == DOCKER_HOST:
            # Rancher Desktop defines the name itself, and its host-gateway is the virtual machine.
            self._maps_gateway = False
            self._save_override(containers)
            status = self._run(*probe).status
        if status == EXIT_UNREACHABLE:
            self._maps_gateway = True
            text = translatable(
                "Containers cannot reach KafkaLab at {host}, port {port}. If a firewall blocks them, allow Docker's networks to connect to "
                "that address. Also check that Docker runs on this machine, and that the network of {service} is not internal. To use "
                "another address, pass --relay-host."
            )
            raise DockerError(text.format(host=plan.host, port=str(port), service=relay.service))

    def _run(self, *arguments: str, starts: Collection[str] = ()) -> UpResult:
        return self._execute(arguments[0], self._compose(*arguments), starts)

    def _compose(self, *arguments: str) -> list[str]:
        return ["compose", *self._options.arguments(), *arguments]

    def _execute(self, subcommand: str, words: Sequence[str], starts: Collection[str] = ()) -> UpResult:
        with self._lock:
            self._check_stopping()
            command = self._launch(words)
            self._command = command
            self._own_services.update(starts)
        try:
            return self._finish(subcommand, command)
        finally:
            with self._lock:
                self._command = None

    def _launch(self, words: Sequence[str]) -> DockerCommand:
        # Compose shows colors and progress only on a terminal. On Windows, the command has its own hidden console instead.
        terminal = STDOUT if sys.platform != "win32" and os.isatty(STDOUT) else None
        self.output = _EchoedOutput() if terminal is None else ComposeOutput()
        return DockerCommand(words, [self.output], None, terminal)

    def _finish(self, subcommand: str, command: DockerCommand) -> UpResult:
        if not (status := command.wait()):
            return UpResult(0)
        text = translatable("docker compose {command} exited with status {status}. {output}")
        return UpResult(status, text.format(command=subcommand, status=str(status), output=self.output.error))
