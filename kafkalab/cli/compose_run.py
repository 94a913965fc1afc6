"""Implements ``kafkalab compose up``, ``forward``, ``override`` and ``cluster``."""

import sys
import time
from collections.abc import Collection, Sequence
from contextlib import suppress
from pathlib import Path
from types import TracebackType
from typing import Any, Final, Self

import typer

from kafkalab.cli.app_start import open_app
from kafkalab.cli.cluster_options import EXIT_USAGE, Given, _given_flags, read_options
from kafkalab.cli.exec import EXIT_NO_CLUSTER, fail
from kafkalab.cli.imports import long_lived_imports
from kafkalab.cluster.containers.compose.cluster import ComposeCluster, host_address, read_compose
from kafkalab.cluster.containers.compose.exec_scripts import exec_advice
from kafkalab.cluster.containers.compose.relays import Relay, RelayRequest
from kafkalab.cluster.containers.docker.docker_cli import (
    DockerError,
    check_docker,
    docker_environment,
    find_relay_host,
    guess_relay_host,
    is_project_down,
    list_containers,
)
from kafkalab.cluster.containers.docker.override import override_text, relay_target
from kafkalab.cluster.containers.docker.project_options import ProjectOptions
from kafkalab.cluster.containers.docker.relay_ports import default_first_port, relay_request
from kafkalab.cluster.containers.docker.sessions import Session, find_session
from kafkalab.cluster.containers.docker.up import UpPlan, named_services
from kafkalab.cluster.containers.docker.volumes import find_replaced_data
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.options import ClusterOptions
from kafkalab.common.endpoints import LOOPBACK
from kafkalab.common.missing_parts import require_window
from kafkalab.common.processes.process_tree import ProcessTree
from kafkalab.common.processes.signals import end_signals, handle_signals
from kafkalab.common.shell_lines import shell_line
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.server.applications.owners import is_process_alive

SESSION_END_WAIT_S: Final = 60.0
_STEP_S: Final = 0.1


class ComposeCommand:
    """One call of a subcommand. As a context manager, it turns errors into messages and exit statuses."""

    def __init__(
        self,
        subcommand: str,
        given: Given,
        files: Sequence[Path] | None,
        profiles: Sequence[str] | None,
        name: str | None,
        directory: Path | None,
    ) -> None:
        self._name = f"compose {subcommand}"
        self._given = given
        self._relays: tuple[Relay, ...] = ()
        if given["compose"]:
            fail(self._name, "Use -f instead of --compose.", EXIT_USAGE)
        self._typed = ProjectOptions(tuple(files or ()), tuple(given["env_file"] or ()), tuple(profiles or ()), name, directory)
        with self:
            self._options = self._typed.resolved()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, traceback: TracebackType | None) -> None:
        if isinstance(error, ConfigError | HostError):
            fail(self._name, str(error), EXIT_NO_CLUSTER if isinstance(error, DockerError) else EXIT_USAGE)

    def up(
        self,
        arguments: Sequence[str],
        host: str | None,
        first_port: int | None,
        *,
        is_headless: bool,
        discards_data: bool,
        wants_tools: bool,
    ) -> int:
        """Run the cluster and the containers, and return the exit status."""
        if (session := find_session(self._typed)) is not None:
            typer.echo("KafkaLab is already running this project.", err=True)
            if ignored := _given_flags({**self._given, "env_file": None}):
                typer.echo(f"These options do not change the running cluster: {', '.join(ignored)}", err=True)
            return _run_compose(session.options, ["up", *arguments])
        if "--no-recreate" in arguments:
            raise HostError("--no-recreate would start the project's own Kafka containers instead of the relays. Remove it.")
        check_docker()
        host = host or find_relay_host()
        cluster = self._read_cluster(relay_request(host, first_port, has_tools=wants_tools), named_services(arguments))
        plan = UpPlan(self._options, self._options.read(), self._relays, host, tuple(arguments), host_address(cluster), wants_tools)
        at_risk = plan.data_at_risk()
        if not discards_data:
            _confirm_deletion(at_risk)
        return self._run(cluster, plan, is_headless=is_headless)

    def forward(self, arguments: Sequence[str]) -> int:
        """Run a Compose command in the project's session, and return its exit status."""
        session = find_session(self._typed)
        if session is None:
            raise DockerError(
                "KafkaLab is not running this project. Start it with kafkalab compose up, or repeat that command's -f and -p."
            )
        if arguments[0] == "exec":
            for line in exec_advice(arguments[1:], session.relays, session.bootstrap, has_tools=session.has_tools):
                typer.echo(line, err=True)
        status = _run_compose(session.options, arguments)
        if arguments[0] == "down" and not status:
            with suppress(DockerError):
                _wait_for_end(session)
        return status

    def override(self, host: str | None, first_port: int | None, *, discards_data: bool) -> str:
        """Return the override file, headed by the commands that use it."""
        project = self._options.read()
        first_port = first_port or default_first_port(project)
        self._read_cluster(relay_request(host or LOOPBACK, first_port))
        data = find_replaced_data(self._options, project, self._relays)
        if not discards_data:
            _confirm_deletion(data.at_risk)
        values = {
            "--compose-service": self._given["compose_service"],
            "--compose-root": self._given["compose_root"],
            "--relay-host": host,
            "--relay-port": first_port,
        }
        own = [word for option, value in values.items() if value for word in (option, str(value))]
        heading = [
            "Replaces the Kafka services with relays to KafkaLab. Start the cluster, and then the containers:",
            "  " + shell_line("kafkalab", "compose", "cluster", *self._options.arguments(), *own),
            "  " + shell_line("docker", "compose", *self._options.arguments(), "-f", "THIS_FILE", "up"),
            "Compose recreates the Kafka containers. The relays keep their volumes, but not the files outside them.",
        ]
        comments = [f"# {line}" for text in heading for line in text.splitlines()]
        return "\n".join([*comments, override_text(project, self._relays, relay_target(host), data.volumes)])

    def cluster(self, host: str | None, first_port: int | None, *, is_headless: bool) -> int:
        """Run the cluster for a printed override, and return the exit status."""
        host = host or guess_relay_host(lambda warning: typer.echo(warning, err=True))
        request = relay_request(host, first_port or default_first_port(self._options.read()))
        cluster = self._read_cluster(request)
        typer.echo(f"Relays connect to {request.host}. To use another address, pass --relay-host to both commands.", err=True)
        return self._run(cluster, None, is_headless=is_headless)

    def _read_cluster(self, relay: RelayRequest, services: Collection[str] = ()) -> ClusterOptions:
        def read(*arguments: Any, **settings: Any) -> ComposeCluster:
            cluster = read_compose(*arguments, **(settings | self._options.read_settings(services)), relay=relay)
            self._relays = cluster.relays
            return cluster

        return read_options(self._name, {**self._given, "compose": self._options.files}, compose_reader=read)

    def _run(self, cluster: ClusterOptions, plan: UpPlan | None, *, is_headless: bool) -> int:
        if is_headless:
            with long_lived_imports():
                from kafkalab.cli.serve import run

            return run(cluster, captures=True, command=self._name, containers=plan)
        require_window()
        return open_app(self._name, cluster, headless_command=f"{self._name} --headless", containers=plan)


def _confirm_deletion(at_risk: Sequence[str]) -> None:
    if at_risk:
        typer.echo("\n".join(at_risk), err=True)
        if not (sys.stdin.isatty() and typer.confirm("Delete it?", err=True)):
            raise DockerError("Nothing was changed. To delete that data, add --discard-container-data.")


def _wait_for_end(session: Session) -> None:
    """Wait for a session that ``down`` has ended, so that the next ``up`` finds its ports free."""
    if session.ending_pid is None or not is_project_down(session.options.read(), session.relays, list_containers(session.options)):
        return
    deadline = time.monotonic() + SESSION_END_WAIT_S
    while is_process_alive(session.ending_pid) and time.monotonic() < deadline:
        time.sleep(_STEP_S)


def _run_compose(options: ProjectOptions, arguments: Sequence[str]) -> int:
    names = (path.name if path.parent == Path.cwd() else str(path) for path in options.files)
    typer.echo(f"Compose files: {', '.join(names)}", err=True)
    try:
        command = ProcessTree(["docker", "compose", *options.arguments(), *arguments], docker_environment())
    except OSError as e:
        raise DockerError(f"docker cannot be run: {e.strerror}.") from None
    with handle_signals(end_signals(), command.forward):
        return command.wait()
