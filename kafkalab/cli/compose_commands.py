"""Declares ``kafkalab compose`` and its subcommands. They are implemented in :mod:`kafkalab.cli.compose_run`."""

from itertools import pairwise
from pathlib import Path
from typing import Annotated, Any, Final

import typer

from kafkalab.cli.cluster_options import NOTHING_GIVEN, Given, takes_cluster_options
from kafkalab.cli.command_classes import OwnGroup
from kafkalab.cli.log_level import LogLevel, set_up_log

_PROJECT_OPTIONS: Final = ("-f", "--file", "--env-file", "--profile", "-p", "--project-name", "--project-directory")
FORWARDED: Final = frozenset(
    "attach build config cp create down events exec images kill logs pause port ps pull restart rm run scale start stats stop top "  # noqa: SIM905
    "unpause wait watch".split()
)


class _ComposeGroup(OwnGroup):
    """Accepts options before the subcommand too, as in ``docker compose -f FILE up``."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        for index, (before, word) in enumerate(pairwise(["", *args])):
            if before in _PROJECT_OPTIONS:
                continue
            if word in FORWARDED:
                # What follows is Compose's, as in "logs -f" and "run -p".
                return super().parse_args(ctx, ["forward", *args[:index], "--", *args[index:]])
            if word in self.commands:
                return super().parse_args(ctx, [word, *args[:index], *args[index + 1 :]])
        return super().parse_args(ctx, args)


compose_commands = typer.Typer(
    cls=_ComposeGroup,
    help="Run a Docker Compose project with KafkaLab in place of its Kafka services.",
    no_args_is_help=True,
)

Files = Annotated[
    list[Path] | None,
    typer.Option("--file", "-f", metavar="FILE", help="Compose file (default: the files that Compose finds). Can be repeated."),
]
EnvFiles = Annotated[list[Path] | None, typer.Option("--env-file", metavar="FILE", help="File to read instead of .env. Can be repeated.")]
Profiles = Annotated[list[str] | None, typer.Option("--profile", metavar="NAME", help="Profile to enable. Can be repeated.")]
ProjectName = Annotated[str | None, typer.Option("--project-name", "-p", metavar="NAME", help="Compose project name.")]
ProjectDirectory = Annotated[Path | None, typer.Option(metavar="DIR", help="Project directory (default: the first file's directory).")]
DiscardsData = Annotated[
    bool, typer.Option("--discard-container-data", help="Replace stopped Kafka containers even if they have data outside volumes.")
]
RelayHost = Annotated[
    str | None,
    typer.Option(metavar="IP", help="Address of this machine that the relays connect to (default: loopback, or Docker Engine's bridge)."),
]
RelayPort = Annotated[
    int | None, typer.Option(metavar="PORT", min=1, max=65_535, help="First of the consecutive ports that the relays connect to.")
]
Headless = Annotated[bool, typer.Option("--headless", help="Do not open the app. The data is temporary unless you set --data-dir.")]


@compose_commands.command(context_settings={"ignore_unknown_options": True})
@takes_cluster_options
def up(
    given: Given,
    arguments: Annotated[
        list[str] | None, typer.Argument(metavar="[ARGUMENT…]", help="Options and services for docker compose up, such as --build.")
    ] = None,
    files: Files = None,
    profiles: Profiles = None,
    project_name: ProjectName = None,
    project_directory: ProjectDirectory = None,
    headless: Headless = False,
    discards_data: DiscardsData = False,
    lacks_tools: Annotated[
        bool, typer.Option("--no-relay-tools", help="Do not build the relay image that has Kafka's tools for docker exec.")
    ] = False,
    relay_host: RelayHost = None,
    relay_port: RelayPort = None,
    log_level: LogLevel = "warning",
) -> None:
    """Start the project's Kafka services in KafkaLab, and the rest with docker compose up. Ctrl+C or closing the app stops both.

    If KafkaLab already runs the project, only docker compose up is run, with that session's override.
    """
    from kafkalab.cli.compose_run import ComposeCommand

    set_up_log(log_level)
    with ComposeCommand("up", given, files, profiles, project_name, project_directory) as command:
        status = command.up(
            arguments or [], relay_host, relay_port, is_headless=headless, discards_data=discards_data, wants_tools=not lacks_tools
        )
        raise typer.Exit(status)


@compose_commands.command(context_settings={"allow_interspersed_args": False})
def forward(
    arguments: Annotated[list[str], typer.Argument(metavar="COMMAND…", help="Command for docker compose, with its arguments.")],
    files: Files = None,
    env_files: EnvFiles = None,
    profiles: Profiles = None,
    project_name: ProjectName = None,
    project_directory: ProjectDirectory = None,
) -> None:
    """Run a docker compose command with the running session's override. For run, restart, logs and the like, you can omit "forward"."""
    from kafkalab.cli.compose_run import ComposeCommand

    with ComposeCommand(
        arguments[0], {**NOTHING_GIVEN, "env_file": env_files}, files, profiles, project_name, project_directory
    ) as command:
        raise typer.Exit(command.forward(arguments))


@compose_commands.command()
def override(
    files: Files = None,
    env_files: EnvFiles = None,
    profiles: Profiles = None,
    project_name: ProjectName = None,
    project_directory: ProjectDirectory = None,
    compose_service: Annotated[
        str | None, typer.Option(metavar="NAME", help="Broker or registry service whose cluster is replaced.")
    ] = None,
    compose_root: Annotated[Path | None, typer.Option(metavar="DIR", help="Directory in which mounted files may be read.")] = None,
    relay_host: RelayHost = None,
    relay_port: RelayPort = None,
    discards_data: DiscardsData = False,
) -> None:
    """Print the override file that replaces the Kafka services with relays. Use it with kafkalab compose cluster."""
    from kafkalab.cli.compose_run import ComposeCommand

    given = {**NOTHING_GIVEN, "env_file": env_files, "compose_service": compose_service, "compose_root": compose_root}
    with ComposeCommand("override", given, files, profiles, project_name, project_directory) as command:
        typer.echo(command.override(relay_host, relay_port, discards_data=discards_data))


@compose_commands.command()
@takes_cluster_options
def cluster(
    given: Given,
    files: Files = None,
    profiles: Profiles = None,
    project_name: ProjectName = None,
    project_directory: ProjectDirectory = None,
    headless: Headless = False,
    relay_host: RelayHost = None,
    relay_port: RelayPort = None,
    log_level: LogLevel = "info",
) -> None:
    """Start the cluster that the file from kafkalab compose override connects to. No container is started or stopped."""
    from kafkalab.cli.compose_run import ComposeCommand

    set_up_log(log_level)
    with ComposeCommand("cluster", given, files, profiles, project_name, project_directory) as command:
        raise typer.Exit(command.cluster(relay_host, relay_port, is_headless=headless))
