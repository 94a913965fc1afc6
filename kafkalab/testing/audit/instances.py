"""Starts and stops the processes in an audit run. These are the application instances and the user's --reset and --verify commands."""

import os
import sys
import threading
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Final, NamedTuple

from kafkalab.engine.telemetry.running_clock import running_s
from kafkalab.runner.buffer import OutputBuffer
from kafkalab.runner.program import Program
from kafkalab.runner.routes import MERGED
from kafkalab.runner.runner import CLOSE_GRACE_S, Runner, RunOptions
from kafkalab.testing.command_cluster import CommandCluster

POLL_S: Final = 0.05
OUTPUT_BYTES_MAX: Final = 64 * 1024
"""How much of the end of a command's output a report has."""


class Interrupted(Exception):
    """Raised when a signal interrupts the audit."""


def pause(interrupted: threading.Event, duration_s: float = POLL_S) -> None:
    """Wait between two looks at a process.

    :raises Interrupted: as soon as the event is set.
    """
    if interrupted.wait(duration_s):
        raise Interrupted


class ShellResult(NamedTuple):
    """The result of a shell command. The status is None if the command timed out."""

    status: int | None
    output: str

    @property
    def ending(self) -> str:
        return "did not finish within the time limit" if self.status is None else f"exited with status {self.status}"


class Instances:
    """The instances of the application, which all write their output to the same buffer."""

    def __init__(self, cluster: CommandCluster, command: Sequence[str], templates: Mapping[str, str], output: OutputBuffer) -> None:
        self._cluster, self._command, self._templates, self._output = cluster, command, templates, output
        self._runners: list[Runner] = []

    def start(self) -> Runner:
        """Start another instance of the application. Instances are numbered from 1. An instance that replaces a stopped instance reuses its
        number.
        """
        number = str(len(self._runners) + 1)
        command = tuple(word.replace("{instance}", number) for word in self._command)
        templates = {name: template.replace("{instance}", number) for name, template in self._templates.items()}
        options = RunOptions(command=command, directory=os.getcwd(), origin="audit", routes=MERGED, copy_to=self._output)
        self._runners.append(self._cluster.launch(options, {**templates, "KAFKALAB_AUDIT_INSTANCE": number}))
        return self._runners[-1]

    @property
    def count(self) -> int:
        return len(self._runners)

    def stop_latest(self) -> None:
        """Shut down the instance that was started last."""
        self._runners.pop().close()

    def stop(self, grace_s: float) -> None:
        """Stop all instances. Unlike a kill, this is not reported as a crash."""
        for runner in self._runners:
            runner.stop(grace_s)

    def poll(self) -> int | None:
        """If any instance of the application has exited, return its exit status. Otherwise, return None."""
        return next((status for runner in self._runners if (status := runner.poll()) is not None), None)

    def kill(self) -> None:
        """Kill all instances without giving them a chance to clean up."""
        for runner in self._runners:
            runner.kill()
        self.close()

    def close(self) -> None:
        """Shut down all instances gracefully."""
        while self._runners:
            self.stop_latest()


def run_shell(
    cluster: CommandCluster, line: str, templates: Mapping[str, str], timeout_s: float, interrupted: threading.Event
) -> ShellResult:
    """Run a command line in the system shell, with the same environment variables as the application."""
    command = ["sh", "-c", line]
    if sys.platform == "win32":
        # cmd.exe does not support escaped quotes in an argument, so pass the command line in an environment variable.
        command, templates = ["cmd", "/d", "/c", "%KAFKALAB_AUDIT_COMMAND%"], {**templates, "KAFKALAB_AUDIT_COMMAND": line}
    deadline = running_s() + timeout_s
    output = OutputBuffer(OUTPUT_BYTES_MAX)
    # The command is not part of the application, so it is not reported to the cluster.
    program = Program(cluster.launch_of(command, templates), dict.fromkeys(MERGED, (output,)), cluster.cleanup)
    with ThreadPoolExecutor(1) as waiter:
        exit_status = waiter.submit(program.wait)
        try:
            while not exit_status.done() and running_s() < deadline:
                pause(interrupted)
            status = exit_status.result() if exit_status.done() else None
        finally:
            program.stop(CLOSE_GRACE_S)
    return ShellResult(status, output.take_text())
