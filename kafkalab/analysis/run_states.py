"""Words the state of a program as a phrase, for an application's facts, its steps and the marks in its output."""

from typing import Final

from kafkalab.analysis.telemetry.runs import KILL_NOTICES, KILLED_STATUS, Run, RunStateChanged
from kafkalab.common.texts import translatable

RUNNING: Final = translatable("running")
STOPPED: Final = translatable("stopped by the user")
EXITED: Final = translatable("exited")
EXITED_WITH: Final = translatable("exited with {status}")


def run_fact(run: Run) -> str:
    """Return the state of a command. It may not have connected, and so may have no summary."""
    if run.is_running:
        return RUNNING
    return STOPPED if run.state == "stopped" else exit_fact(run.exit_status)


def exit_fact(status: int | None) -> str:
    if status is None:
        return EXITED
    if status == KILLED_STATUS:
        return translatable("exited with {status} (SIGKILL)").format(status=status)
    return EXITED_WITH.format(status=status)


def state_mark(event: RunStateChanged) -> str:
    """Return the line that marks a start or an exit in a program's output."""
    if event.state == "running":
        return translatable("started")
    if event.kill_reason in KILL_NOTICES:
        return KILL_NOTICES[event.kill_reason].format(program=event.name)
    return STOPPED if event.state == "stopped" else exit_mark(event.exit_status)


def exit_mark(status: int | None) -> str:
    return EXITED if status is None else translatable("exited with status {status}").format(status=status)
