"""The entry point of ``kafkalab``, ``python -m kafkalab`` and Kafka's CLI tools, such as ``kafka-topics.sh``.

The tools and plain calls of ``ctl`` are dispatched here to avoid importing typer.
That takes longer than most of them take to run.
"""

import os
import sys
from typing import TYPE_CHECKING

from kafkalab.cli.tools.table import TOOLS, tool_of_program
from kafkalab.common.blocked_imports import block_hypothesis

if TYPE_CHECKING:
    from kafkalab.cli.tools.frame.command import ToolCommand


def _own_commands() -> ToolCommand:
    from kafkalab.cli.kafka_tools import as_command
    from kafkalab.cli.main import commands

    return as_command(commands)


def main() -> None:
    """The entry point of the console script."""
    try:
        _dispatch()
    except ModuleNotFoundError as e:
        from kafkalab.common.missing_parts import explain_missing

        sys.exit(f"kafkalab: {explain_missing(e)}")


def _dispatch() -> None:
    """Use the executable's name to decide which command to run. If the name does not identify a command, use the first argument."""
    block_hypothesis()
    if sys.platform == "darwin":
        from kafkalab.common.old_macos import too_old_for_engine

        if (why := too_old_for_engine()) is not None:
            sys.exit(f"kafkalab: {why}")
    program, *words = sys.argv
    # The launcher scripts in a bin directory pass their name as the first argument.
    if words and words[0] not in TOOLS and tool_of_program(words[0]) and not tool_of_program(program):
        program = words.pop(0)
    name = tool_of_program(program)
    # Leave `kafkalab dump-log` to the cli package, because its exit statuses differ from those of kafka-dump-log.sh.
    if name is None and words and words[0] in TOOLS and words[0] != "dump-log":
        name = words.pop(0)
        program = f"kafkalab {name}"
    if name is None and words[:1] == ["ctl"]:
        from kafkalab.lab.control.ctl import plain_call, run_plain

        if (call := plain_call(words[1:])) is not None:
            run_plain(call)
            return
    if name is None and words[:1] == ["__complete"]:
        from kafkalab.cli.tools.completion import LINE_VARIABLE, reply

        sys.stdout.write(reply(words[-1], os.environ.get(LINE_VARIABLE, ""), _own_commands))
    elif name is None:
        from kafkalab.cli import main as command_line

        command_line.main()
    else:
        from kafkalab.cli.tools import launch

        launch.main(name, words, os.path.basename(program))


if __name__ == "__main__":
    main()
