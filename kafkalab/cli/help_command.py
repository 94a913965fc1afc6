"""``kafkalab help``: the help of one command, and the lists of all commands."""

from typing import Annotated, Any, Final

import typer

from kafkalab.cli.command_classes import reject_command
from kafkalab.cli.help_pages import OVERVIEW
from kafkalab.cli.help_text import section, summary_of
from kafkalab.cli.tools.table import TOOLS
from kafkalab.common.help_layout import entry, paragraph

TOOL_EXAMPLES: Final = (
    "kafkalab topics --list",
    "kafkalab topics --bootstrap-server localhost:9092 --create --topic invoices",
    "kafkalab console-producer --bootstrap-server localhost:9092 --topic orders",
    "kafkalab console-consumer --topic orders --from-beginning --max-messages 5",
    "kafkalab consumer-groups --describe --all-groups",
)


def show_help(
    context: typer.Context,
    words: Annotated[list[str] | None, typer.Argument(metavar="[COMMAND…]", help="A command, or tools, or all.")] = None,
) -> None:
    """Show a command's help, or list the commands."""
    root: Any = context.find_root().command
    if not words:
        typer.echo(OVERVIEW)
    elif words == ["tools"]:
        typer.echo(tools_help())
    elif words == ["all"]:
        own = (entry(name, summary_of(command)) for name, command in sorted(root.commands.items()) if name not in TOOLS)
        typer.echo(f"{section('Commands', own)}\n\n{_tool_list()}\n\nFor examples and options: kafkalab help COMMAND")
    elif words[0] in root.commands:
        # After a program's name, --help would be passed to that program.
        has_subcommands = words[0] in ("ctl", *TOOLS) or hasattr(root.commands[words[0]], "commands")
        root.main([*words[: 2 if has_subcommands else 1], "--help"], prog_name="kafkalab")
    else:
        reject_command([], words, root.commands)


def tools_help() -> str:
    from kafkalab.cli.tools.frame.default_address import EXPLANATION

    blocks = [
        "Usage: kafkalab TOOL [OPTIONS]",
        paragraph("Apache Kafka's tools, with the same options. They work with any Kafka cluster, and also run as kafka-TOOL.sh."),
        section("Examples", (f"  {example}" for example in TOOL_EXAMPLES)),
        paragraph(EXPLANATION),
        _tool_list(),
        "Manual: kafkalab docs kafka-tools",
    ]
    return "\n\n".join(blocks)


def _tool_list() -> str:
    return section("Kafka's tools", (entry(name, summary) for name, summary in TOOLS.items()))
