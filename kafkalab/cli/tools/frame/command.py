"""Tool definitions: options, subcommands and entry point."""

from collections.abc import Callable, Mapping, Sequence
from types import MappingProxyType
from typing import Final, NamedTuple

from kafkalab.cli.tools.frame.call import ToolCall
from kafkalab.cli.tools.frame.errors import ToolError
from kafkalab.cli.tools.frame.options import Option

_EVERYWHERE: Final = (
    Option("json", "Print each result as one line of JSON."),
    Option("help", "Print this help.", aliases=("h",)),
    Option("version", "Print the compatible Apache Kafka version and the KafkaLab version."),
)


def report_message(call: ToolCall, error: ToolError) -> None:
    """Report a failure by printing only its message."""
    call.warn(error.message)


def report_exception(call: ToolCall, error: ToolError) -> None:
    """Report a failure as ``org.apache.kafka.common.errors.…Exception: message``."""
    call.warn(error.java_text)


def report_on_output(command_name: str) -> Callable[[ToolCall, ToolError], None]:
    """Return a function that prints errors to stdout, with a prefix such as ``Error while executing topic command :``."""
    return lambda call, error: call.print(f"Error while executing {command_name} command : {error.message}", style="bad")


class ToolCommand(NamedTuple):
    """A tool or a subcommand. ``argparse``, ``report``, ``shows_progress`` and ``needs_arguments`` are ignored on subcommands."""

    options: Sequence[Option] = ()
    run: Callable[[ToolCall], int | None] | None = None
    """The function that runs the command. It returns the exit status, where None means 0. Not set for a command that has subcommands."""
    summary: str = ""
    """A short description of a subcommand. The descriptions of top-level tools are in ``table.TOOLS``."""
    subcommands: Mapping[str, ToolCommand] = MappingProxyType({})
    argparse: bool = False
    """Whether Kafka's tool uses argparse4j rather than jopt-simple. If so, options may be abbreviated, the last value of a repeated option
    wins, and extra arguments are errors.
    """
    report: Callable[[ToolCall, ToolError], None] = report_exception
    """The function that prints an error in the same format as Kafka's tool. It is not used for usage errors."""
    shows_progress: bool = True
    """Whether to show a progress line. Disable it for tools that read from the terminal, and for tools whose output bypasses
    :meth:`ToolCall.print`.
    """
    takes_words: bool = False
    """Whether the command accepts positional arguments."""
    passes_rest: bool = False
    """Whether everything from the first positional argument onwards is passed to another program."""
    words: str = ""
    """The placeholders that represent the positional arguments in the help text, such as ``FILE``."""
    examples: Sequence[str] = ()
    """Example command lines for the help, without the program name."""
    needs_arguments: bool = True
    """Whether to print the help when no arguments are given."""

    @property
    def all_options(self) -> list[Option]:
        """The command's options, plus the options common to all commands."""
        own = {option.name for option in self.options}
        return [*self.options, *(option for option in _EVERYWHERE if option.name not in own)]
