"""Formats a tool's help text."""

from collections.abc import Iterator

from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.default_address import EXPLANATION, takes_address
from kafkalab.cli.tools.frame.options import Option
from kafkalab.common.help_layout import entry, paragraph


def help_lines(program: str, summary: str, tool: ToolCommand, subcommand: str) -> Iterator[str]:
    """Yield the help text lines for a tool or one of its subcommands. Headings end with a colon."""
    command = tool.subcommands.get(subcommand, tool)
    yield f"Usage: {program} [OPTIONS]" + (f" {subcommand or 'COMMAND'} [OPTIONS]" if tool.subcommands else f" {tool.words}".rstrip())
    yield f"\n{command.summary or summary}"
    if command.examples:
        yield "\nExamples:"
        yield from (f"  {program} {example}".rstrip() for example in command.examples)
    if program.startswith("kafkalab") and takes_address(tool):
        yield f"\n{paragraph(EXPLANATION)}"
    if command.subcommands:
        yield "\nCommands:"
        yield from (entry(name, subcommand.summary) for name, subcommand in command.subcommands.items())
    yield "\nOptions:"
    yield from map(_option, [*(command.options if subcommand else ()), *tool.all_options])


def _option(option: Option) -> str:
    names = ", ".join(f"-{name}" if len(name) == 1 else f"--{name}" for name in (option.name, *option.aliases))
    choices = f" One of: {', '.join(option.choices)}." if option.choices else ""
    return entry(f"{names} {option.value}".rstrip(), option.help + choices + (" Required." if option.required else ""))
