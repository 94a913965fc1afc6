"""Registers Kafka's tools as ``kafkalab`` commands, along with the launcher and completion commands."""

import sys
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from kafkalab.cli.tools.table import TOOLS
from kafkalab.common.terminal_output import unescaped

if TYPE_CHECKING:
    from kafkalab.cli.tools.frame.command import ToolCommand


def add_tools(commands: typer.Typer) -> None:
    """Register a command for each Kafka tool that is not registered yet. The tools parse their own options."""
    commands.command()(launchers)
    commands.command()(completion)
    taken = {command.name for command in commands.registered_commands}
    settings = {"allow_extra_args": True, "ignore_unknown_options": True}
    for name, summary in TOOLS.items():
        if name not in taken:
            commands.command(name, help=summary, add_help_option=False, context_settings=settings)(_run_tool)


def launchers(
    folder: Annotated[Path, typer.Argument(help="Target directory, for example kafka/bin. Created if it does not exist.")],
) -> None:
    """Write kafka-topics.sh and the other scripts to a directory. Add it to PATH, or use it as Kafka's bin directory."""
    from kafkalab.cli.tools.launchers import write_launchers

    try:
        write_launchers(folder)
    except OSError as e:
        typer.echo(f"kafkalab launchers: {e}", err=True)
        raise typer.Exit(1) from e
    typer.echo(f"Wrote the scripts of {len(TOOLS)} tools to {folder.resolve()}")


def completion(shell: Annotated[str, typer.Argument(help="Shell: bash, zsh, fish or powershell.")]) -> None:
    """Print a shell completion script for commands, options, topics and groups."""
    from kafkalab.cli.tools.completion import SHELLS, script

    if shell not in SHELLS:
        raise typer.BadParameter(f"{shell!r} is not one of {', '.join(SHELLS)}", param_hint="SHELL")
    # Write in binary mode. On Windows, text mode would produce CRLF line endings, which Git Bash rejects.
    typer.echo(script(shell) if shell == "powershell" else script(shell).encode(), file=unescaped(sys.stdout), nl=False)


def as_command(commands: typer.Typer) -> ToolCommand:
    """Convert the command and option names to the structure that shell completion uses."""
    from kafkalab.cli.tools.frame.command import ToolCommand
    from kafkalab.cli.tools.frame.options import Option

    def convert(command: Any) -> ToolCommand:
        options = [
            Option(flag[2:], parameter.help or "", "" if parameter.is_flag else "VALUE")
            for parameter in command.params
            for flag in (*parameter.opts, *parameter.secondary_opts)
            if flag.startswith("--")
        ]
        below = {name: convert(subcommand) for name, subcommand in getattr(command, "commands", {}).items()}
        return ToolCommand(options, summary=(command.help or "").partition("\n")[0], subcommands=below)

    return convert(typer.main.get_command(commands))


def _run_tool(context: typer.Context) -> None:
    from kafkalab.cli.tools.launch import run

    raise typer.Exit(run(str(context.info_name), context.args, f"kafkalab {context.info_name}"))
