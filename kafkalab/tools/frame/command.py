"""What a tool declares: its options, its subcommands, and the function that does its work."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from types import MappingProxyType
from typing import Final, NamedTuple

from kafkalab.tools.frame.call import ToolCall
from kafkalab.tools.frame.errors import ToolError
from kafkalab.tools.frame.options import Option

_EVERYWHERE: Final = (
    Option("json", "Print each result as one line of JSON."),
    Option("help", "Print this help.", aliases=("h",)),
    Option("version", "Print the version of Apache Kafka that this tool follows, and KafkaLab's."),
)


def report_message(call: ToolCall, error: ToolError) -> None:
    """Report a failure by its message."""
    call.warn(error.message)


def report_exception(call: ToolCall, error: ToolError) -> None:
    """Report a failure as ``org.apache.kafka.common.errors.…Exception: message``."""
    call.warn(error.java_text)


def report_on_output(command_name: str) -> Callable[[ToolCall, ToolError], None]:
    """Report a failure on standard output, after ``Error while executing topic command :`` or the like."""
    return lambda call, error: call.print(f"Error while executing {command_name} command : {error.message}", style="bad")


class ToolCommand(NamedTuple):
    """A tool, or one of its subcommands. Only a tool's own ``argparse``, ``report``, ``shows_progress`` and ``needs_arguments`` count."""

    options: Sequence[Option] = ()
    run: Callable[[ToolCall], int | None] | None = None
    """Returns the exit status, or None for 0. A command with subcommands has none."""
    summary: str = ""
    """Of a subcommand; a tool's is in the table."""
    subcommands: Mapping[str, ToolCommand] = MappingProxyType({})
    argparse: bool = False
    """Kafka parses with argparse4j, not jopt-simple: options may be abbreviated, the last value wins, stray words are errors."""
    report: Callable[[ToolCall, ToolError], None] = report_exception
    """Prints a failure, other than a wrong command line, as Kafka's tool does."""
    shows_progress: bool = True
    """False for tools that read the terminal, or write to it past :meth:`ToolCall.print`."""
    takes_words: bool = False
    """Words without an option have a meaning."""
    passes_rest: bool = False
    """The first such word and all that follows it are another program's command line."""
    words: str = ""
    """The placeholders of those words in the help, such as ``FILE``."""
    examples: Sequence[str] = ()
    """For the help, without the program's name."""
    needs_arguments: bool = True
    """An empty command line gets the help."""

    @property
    def all_options(self) -> list[Option]:
        """Its own options, and those that every command has."""
        own = {option.name for option in self.options}
        return [*self.options, *(option for option in _EVERYWHERE if option.name not in own)]
