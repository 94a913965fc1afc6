"""``kafkalab exec``: its options and exit statuses. The work is in :mod:`kafkalab.testing.execution`."""

from __future__ import annotations

import os
import shutil
from dataclasses import replace
from typing import Annotated, Final, NoReturn

import typer

from kafkalab.cli.cluster_options import EXIT_USAGE, Given, read_options, takes_cluster_options

# As env, timeout and docker run have them.
EXIT_NO_CLUSTER: Final = 125
EXIT_CANNOT_RUN: Final = 126
EXIT_NOT_FOUND: Final = 127


@takes_cluster_options
def execute(
    given: Given,
    command: Annotated[list[str], typer.Argument(metavar="-- COMMAND…", help="{bootstrap} in an argument becomes the brokers' addresses.")],
    env: Annotated[
        list[str] | None, typer.Option("--env", "-e", metavar="NAME[=TEMPLATE]", help="A variable for the addresses; may be repeated.")
    ] = None,
) -> None:
    """Run a command with a cluster of its own in KAFKA_BOOTSTRAP_SERVERS, and end with its exit status.

    Here the defaults are one broker, one controller, free ports and a temporary folder.
    """
    from kafkalab.engine.cluster.errors import HostError
    from kafkalab.engine.cluster.plan.listeners import LISTENERS
    from kafkalab.engine.cluster.processes.collector import collect_rarely
    from kafkalab.engine.cluster.processes.log_format import log_to_stderr
    from kafkalab.testing.defaults import TEST_SETTINGS
    from kafkalab.testing.environment import parse_variables

    log_to_stderr("kafkalab exec: %(message)s")
    options = read_options("exec", {**given, **{name: 1 for name in ("brokers", "controllers") if given[name] is None}})
    if given["port"] is None and LISTENERS not in options.config:
        options = replace(options, port=0)
    try:
        templates = parse_variables(env or ())
    except ValueError as e:
        _fail(str(e), EXIT_USAGE)
    if shutil.which(command[0]) is None and not os.path.exists(command[0]):
        hint = " No shell reads the command: give its words one by one, or use sh -c or cmd /c." if " " in command[0] else ""
        _fail(f"There is no command {command[0]!r}.{hint}", EXIT_NOT_FOUND)
    from kafkalab.testing.execution import Execution

    collect_rarely()
    try:
        status = Execution(replace(options, config={**TEST_SETTINGS, **options.config})).run(command, templates)
    except HostError as e:
        _fail(str(e), EXIT_NO_CLUSTER)
    except OSError as e:
        _fail(f"{command[0]} cannot be run: {e.strerror or e}.", EXIT_CANNOT_RUN)
    # Windows reports crashes as unsigned 32-bit numbers, and Python exits with a signed one.
    raise typer.Exit(status - 2**32 if status >= 2**31 else status)


def _fail(message: str, status: int) -> NoReturn:
    typer.echo(f"kafkalab exec: {message}", err=True)
    raise typer.Exit(status)
