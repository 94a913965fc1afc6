"""Parses a tool's command line, runs the tool and determines its exit status."""

import errno
import gc
import os
import sys
from collections.abc import Sequence
from contextlib import closing
from typing import Final, NoReturn

from kafkalab.cli.tools.frame.call import ToolCall, masked
from kafkalab.cli.tools.frame.command import ToolCommand
from kafkalab.cli.tools.frame.default_address import address_for_tool
from kafkalab.cli.tools.frame.errors import ToolError, UsageError, as_tool_error
from kafkalab.cli.tools.frame.parser import check_complete, parse
from kafkalab.cli.tools.table import TOOLS, load, script_of
from kafkalab.client.errors import ClientError
from kafkalab.common.terminal_output import escape_output
from kafkalab.version import __version__

KAFKA_VERSION: Final = "4.4.0"
EXIT_INTERRUPTED: Final = 130
_ACTIONS: Final = ("list", "describe", "create", "alter", "delete", "add", "remove", "reset-offsets", "delete-offsets")


def run(name: str, words: Sequence[str], program: str | None = None) -> int:
    """Run a tool on the standard streams, and return its exit status."""
    escape_output(only_on_terminal=True)
    tool = load(name)
    with closing(ToolCall(program or f"{script_of(name)}.sh", argparse=tool.argparse)) as call:
        guess = ""
        advice = ""
        try:
            command = parse(tool, words, call)
            if (tool.needs_arguments and not words) or call.has("help"):
                return _help(name, tool, call)
            if ("version", None) in call.given:
                # Scripts parse the first word as the Kafka version. KafkaLab's version goes in parentheses, where Kafka 3 printed its
                # commit id.
                call.print(f"{KAFKA_VERSION} (KafkaLab {__version__})", {"version": KAFKA_VERSION, "kafkalab": __version__})
                return 0
            has_extra_words = bool(call.words) and not (tool.argparse or command.takes_words)
            if call.program.startswith("kafkalab"):
                guess = _guess(name, words, call) if has_extra_words else ""
                advice = guess or _add_default_address(name, words, tool, call)
            if has_extra_words and not guess:
                call.hint(_extra_arguments_warning(call.words))
            check_complete(tool, command, call)
            if tool.shows_progress:
                call.terminal.start_progress()
            assert command.run is not None, "a command without subcommands does the work itself"
            return command.run(call) or 0
        except (ToolError, ClientError) as e:
            return _report(tool, call, as_tool_error(e), advice)


def _guess(name: str, words: Sequence[str], call: ToolCall) -> str:
    """Return the command that a line such as ``topics list`` means, or an empty string."""
    from kafkalab.lab.control.guesses import advice_for

    # If the action is given as an option too, the extra word is only ignored.
    actions = ("topic", "include") if name.startswith("console-") else _ACTIONS
    if call.has(*actions):
        return ""
    return advice_for([name, *call.words, *(word for word in words if word not in call.words)])


def _add_default_address(name: str, words: Sequence[str], tool: ToolCommand, call: ToolCall) -> str:
    """Give the call an address if it has none. If that is not possible, return advice for the usage error that follows."""
    default = address_for_tool(name, words, tool, call)
    if not default.address:
        return default.message
    call.given.append(("bootstrap-server", default.address))
    call.warn(default.message, style="dim")
    return ""


def main(name: str, words: Sequence[str], program: str) -> NoReturn:
    """Run a tool and exit the process."""
    # Collect garbage less often. In a short-lived process, most objects belong to imported modules and cannot be freed anyway.
    gc.set_threshold(100_000)
    status = 0
    try:
        status = run(name, words, program)
        sys.stdout.flush()
    except KeyboardInterrupt:
        status = EXIT_INTERRUPTED
    except OSError as e:
        # Ignore a closed pipe, as Java does, so that `kafka-topics.sh --list | grep -q` succeeds under pipefail. Windows reports a closed
        # pipe as EINVAL.
        if not (isinstance(e, BrokenPipeError) or (os.name == "nt" and e.errno == errno.EINVAL and e.filename is None)):
            sys.stderr.write(f"{program}: {masked(str(e))}\n")
            status = 1
        _drop_unwritable_output()
    gc.freeze()
    sys.exit(status)


def _drop_unwritable_output() -> None:
    for stream in (sys.stdout, sys.stderr):
        try:
            stream.flush()
        except OSError:
            os.dup2(os.open(os.devnull, os.O_WRONLY), stream.fileno())


def _extra_arguments_warning(words: Sequence[str]) -> str:
    # Do not print the unexpected arguments, because they may include part of a password that contains a space.
    if any(word.startswith(("–", "—", "−")) for word in words):
        return "An option starts with a typographic dash and is ignored. Replace the dash with two hyphens."
    count = "One unexpected argument was" if len(words) == 1 else f"{len(words)} unexpected arguments were"
    return f"{count} ignored. Put quotes around values that contain spaces or *."


def _help(name: str, tool: ToolCommand, call: ToolCall) -> int:
    from kafkalab.cli.tools.frame.usage import help_lines

    # Kafka's tools that use jopt-simple exit with a non-zero status after --help, so do the same.
    succeeds = call.has("help") and (tool.argparse or call.program.startswith("kafkalab"))
    for line in help_lines(call.program, TOOLS[name], tool, call.subcommand):
        call.terminal.write(sys.stdout if succeeds else sys.stderr, line, "bold" if line.endswith(":") else None)
    return 0 if succeeds else 1


def _report(tool: ToolCommand, call: ToolCall, error: ToolError, advice: str) -> int:
    if isinstance(error, UsageError):
        call.warn(f"{call.program}: error: {error.message}" if tool.argparse else error.message)
        call.hint(advice or error.hint or f"{call.program} {call.subcommand}".rstrip() + " --help lists the options.")
    else:
        tool.report(call, error)
        call.hint(error.hint)
    call.data({"error": error.error.name if error.error else "FAILED", "message": error.message, "hint": error.hint})
    return error.status
