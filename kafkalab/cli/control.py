"""``kafkalab ps`` and ``kafkalab ctl``: list and control the user's running clusters."""

import json
import os
import shlex
import stat
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict
from itertools import pairwise
from typing import TYPE_CHECKING, Annotated, Any, Final

import typer

from kafkalab.cli.cluster_options import EXIT_USAGE
from kafkalab.cli.command_classes import OwnCommand
from kafkalab.cli.exec import fail
from kafkalab.cli.help_text import command_help, section
from kafkalab.common.help_layout import entry
from kafkalab.lab.control.ctl_tasks import COMMON

if TYPE_CHECKING:
    from kafkalab.lab.control.client import ControlClient

ENV_FAILED: Final = "kafkalab-ctl-env-failed"
"""What a failed ``ctl env`` writes to a pipe. Shells ignore the exit status in ``export $(…)`` and ``eval "$(…)"``, and ``export`` without
arguments prints the whole environment. This word is neither a variable name nor a command, so both forms fail instead.
"""
_ENV_HELP: Final = """\
Usage: kafkalab ctl env [--export | --json]

Print the environment variables for connecting to the cluster, as NAME=VALUE lines. To set them in a shell:

  exports=$(kafkalab ctl env --export)
  eval "$exports\""""

AsJson = Annotated[bool, typer.Option("--json", help="Print JSON instead of text.")]


def ps(as_json: AsJson = False) -> None:
    """List your running KafkaLab clusters."""
    from kafkalab.lab.control.ctl import NO_LABS, labs_table
    from kafkalab.lab.control.discovery import running_labs

    labs = running_labs()
    if as_json:
        typer.echo(json.dumps([{name: value for name, value in asdict(lab).items() if name != "token"} for lab in labs]))
    else:
        typer.echo(labs_table(labs) if labs else NO_LABS)


class CtlCommand(OwnCommand):
    """Treats ``ctl COMMAND --help`` as ``ctl help COMMAND``, and prints :data:`ENV_FAILED` however ``ctl env`` fails."""

    def get_help(self, ctx: Any) -> str:
        common = section("Common commands", (entry(usage, text) for usage, text in COMMON.items()))
        more = "All commands, by task: kafkalab ctl help\nA command's arguments: kafkalab ctl help COMMAND"
        return command_help("ctl", self, commands_section=f"{common}\n\n{more}")

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        rest = [word for word in args if word not in ctx.help_option_names]
        if rest and rest != args and "help" not in rest:
            args = ["help", *rest]
        self._is_env = _is_env_command(args)
        with self._marking_failure():
            return super().parse_args(ctx, args)

    def invoke(self, ctx: Any) -> Any:
        with self._marking_failure():
            return super().invoke(ctx)

    @contextmanager
    def _marking_failure(self) -> Iterator[None]:
        try:
            yield
        except BaseException:
            # Leave files such as $GITHUB_ENV unchanged. A redirection does not hide the exit status, and the script may try again.
            if self._is_env and _is_stdout_piped():
                typer.echo(ENV_FAILED)
            raise


def _is_env_command(args: list[str]) -> bool:
    """Whether a command line, which may be malformed, asks for the text output of ``env``."""
    if "env" not in args or "--json" in args:
        return False
    # Only options and their values may come first. In "ledger env", the word is a topic.
    before = pairwise(["", *args[: args.index("env")]])
    return all(word.startswith("-") or (previous.startswith("-") and "=" not in previous) for previous, word in before)


def _is_stdout_piped() -> bool:
    try:
        mode = os.fstat(sys.stdout.fileno()).st_mode
    except OSError, ValueError:
        return False
    return stat.S_ISFIFO(mode) or stat.S_ISSOCK(mode)


def ctl(
    context: typer.Context,
    words: Annotated[
        list[str] | None,
        typer.Argument(metavar="COMMAND…", help="Command and its arguments. A named argument is NAME=VALUE or --NAME VALUE."),
    ] = None,
    lab: Annotated[
        str | None,
        typer.Option(
            "--lab",
            metavar="NAME",
            help="Cluster to control, as a name, process ID or URL from kafkalab ps (default: KAFKALAB_URL, or the only one running).",
        ),
    ] = None,
    wait: Annotated[
        float, typer.Option(metavar="SECONDS", min=0, max=600, help="Time to wait for the cluster to start and become ready.")
    ] = 0,
    as_json: AsJson = False,
    as_exports: Annotated[bool, typer.Option("--export", help="With env: print export commands for a POSIX shell.")] = False,
) -> None:
    """Inspect or change a running KafkaLab cluster."""
    from kafkalab.lab.control.ctl import reject_guess, reporting_failure, run_words, select_cluster

    if lab == "env" and not words:
        fail("ctl", "The name after --lab is missing.", EXIT_USAGE)
    if not words:
        typer.echo(context.get_help())
        return
    if words[0] == "help":
        typer.echo(_help(words[1:]))
        return
    reject_guess(words)
    # The parser passes unknown options on, so that negative numbers can be arguments.
    if any(word.startswith("--") for word in words):
        words = _without_options(words)
    if (words[0] == "env" or as_exports) and (words != ["env"] or (as_exports and as_json)):
        fail("ctl", _ENV_HELP.partition("\n")[0], EXIT_USAGE)
    deadline = time.monotonic() + wait
    with reporting_failure(as_json=as_json):
        client = select_cluster("ctl", lab, deadline)
        if wait:
            client.post("wait_until_ready", {"timeout": round(max(0, deadline - time.monotonic()), 1)})
        if words == ["env"]:
            typer.echo(_environment(client, as_json=as_json, as_exports=as_exports))
        else:
            run_words(client, words, as_json=as_json, lab=lab)


def _environment(client: ControlClient, *, as_json: bool, as_exports: bool) -> str:
    from kafkalab.cluster.runs.environment import address_variables
    from kafkalab.lab.control.contract import TOKEN_VARIABLE, URL_VARIABLE

    info = client.post("info")
    variables = {"KAFKA_BOOTSTRAP_SERVERS": info["bootstrap_servers"], URL_VARIABLE: client.url, TOKEN_VARIABLE: client.token}
    variables |= address_variables(
        zookeeper=info["zookeeper_connect"],
        schema_registry=info["schema_registry_url"],
        connect=info["connect_url"],
    )
    if as_json:
        return json.dumps(variables)
    return "\n".join(f"export {name}={shlex.quote(value)}" if as_exports else f"{name}={value}" for name, value in variables.items())


def _without_options(words: list[str]) -> list[str]:
    from kafkalab.lab.control.arguments import InvalidRequest, options_as_pairs

    if words[0] == "env":
        fail("ctl", _ENV_HELP.partition("\n")[0], EXIT_USAGE)
    try:
        return options_as_pairs(words)
    except InvalidRequest as e:
        fail("ctl", str(e), EXIT_USAGE)


def _help(words: list[str]) -> str:
    if words[:1] == ["env"]:
        return _ENV_HELP
    from kafkalab.lab.control import ctl_help
    from kafkalab.lab.control.arguments import InvalidRequest
    from kafkalab.lab.control.guesses import advice_for

    try:
        return ctl_help.command_help(words[0]) if words else ctl_help.command_list()
    except InvalidRequest as e:
        advice = advice_for(["ctl", words[0]])
        fail("ctl", f"Unknown command {words[0]!r}. {advice}" if advice else str(e), EXIT_USAGE)
