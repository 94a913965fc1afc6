"""Describes the command that runs an application."""

from pathlib import PureWindowsPath

from kafkalab.analysis.telemetry.runs import Run
from kafkalab.common.processes.shell import shell_line_of


def command_words(run: Run) -> str:
    """Return a run's command without the program's directory, or the name of its log file. The text is only for display."""
    if not run.command:
        return run.container or PureWindowsPath(run.log_path).name
    if (line := shell_line_of(run.command)) is not None:
        return line
    program, *arguments = run.command
    return " ".join(f'"{word}"' if " " in word else word for word in (PureWindowsPath(program).name, *arguments))
