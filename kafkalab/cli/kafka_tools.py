"""Kafka's tools among the commands of ``kafkalab``."""

from __future__ import annotations

from typing import Final

import typer

from kafkalab.tools.table import TOOLS

_PANEL: Final = "Kafka's tools (also as kafka-NAME.sh)"


def add_tools(commands: typer.Typer) -> None:
    """Add a command for each tool that has none yet. Tools parse their own options."""
    taken = {command.name for command in commands.registered_commands}
    settings = {"allow_extra_args": True, "ignore_unknown_options": True}
    for name, summary in TOOLS.items():
        if name not in taken:
            commands.command(name, help=summary, add_help_option=False, context_settings=settings, rich_help_panel=_PANEL)(_run_tool)


def _run_tool(context: typer.Context) -> None:
    from kafkalab.tools.launch import run

    raise typer.Exit(run(str(context.info_name), context.args, f"kafkalab {context.info_name}"))
