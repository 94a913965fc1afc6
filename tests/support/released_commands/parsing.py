"""Parses a documented command with the real parser of ``kafkalab`` or of one of Kafka's tools."""

import shlex
from contextlib import closing

import typer.main

from kafkalab.cli.compose_commands import FORWARDED
from kafkalab.cli.main import commands
from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.parser import check_complete, parse
from kafkalab.cli.tools.table import TOOLS, load, tool_of_program

CLI = typer.main.get_command(commands)


def parse_command(command: str) -> None:
    """Check a command's syntax without running it."""
    program, *words = shlex.split(command.replace("$(kafkalab random-uuid)", "ID"))
    if name := tool_of_program(program) or (words.pop(0) if words and words[0] in TOOLS else None):
        tool = load(name)
        with closing(ToolCall(program, argparse=tool.argparse)) as call:
            check_complete(tool, parse(tool, words, call), call)
    elif words:
        subcommand = CLI
        if words[0].startswith("--"):
            words.insert(0, "app")
        while words and hasattr(subcommand, "commands"):
            subcommand = subcommand.commands["forward" if subcommand.name == "compose" and words[0] in FORWARDED else words.pop(0)]
        subcommand.make_context(subcommand.name, words).close()
