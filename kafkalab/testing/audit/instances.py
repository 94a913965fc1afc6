"""Starts and stops the processes in an audit run. These are the application instances and the user's --reset and --verify commands."""

from __future__ import annotations

import sys
import threading
import time
from collections.abc import Mapping, Sequence
from contextlib import closing
from typing import Final, NamedTuple

from kafkalab.lab.processes.process_tree import ProcessTree
from kafkalab.testing.audit.output import OutputTail
from kafkalab.testing.command_cluster import CommandCluster

POLL_S: Final = 0.05
GRACE_S: Final = 5.0
"""The delay between SIGTERM and SIGKILL."""


class Interrupted(Exception):
    """Raised when a signal interrupts the audit."""


class ShellResult(NamedTuple):
    """The result of a shell command. The status is None if the command timed out."""

    status: int | None
    output: str

    @property
    def ending(self) -> str:
        return "did not finish within the time limit" if self.status is None else f"exited with status {self.status}"


class Instances:
    """The instances of the application, which all write their output to the same file descriptor."""

    def __init__(self, cluster: CommandCluster, command: Sequence[str], templates: Mapping[str, str], output: int) -> None:
        self._cluster, self._command, self._templates, self._output = cluster, command, templates, output
        self._trees: list[ProcessTree] = []

    def start(self) -> ProcessTree:
        """Start another instance of the application. Instances are numbered from 1. An instance that replaces a stopped instance reuses its
        number.
        """
        number = str(len(self._trees) + 1)
        command = [word.replace("{instance}", number) for word in self._command]
        templates = {name: template.replace("{instance}", number) for name, template in self._templates.items()}
        self._trees.append(self._cluster.launch(command, {**templates, "KAFKALAB_AUDIT_INSTANCE": number}, self._output))
        return self._trees[-1]

    def poll(self) -> int | None:
        """If any instance of the application has exited, return its exit status. Otherwise, return None."""
        return next((status for tree in self._trees if (status := tree.poll()) is not None), None)

    def kill(self) -> None:
        """Kill all instances without giving them a chance to clean up."""
        for tree in self._trees:
            tree.kill()
        self.close()

    def close(self) -> None:
        """Shut down all instances gracefully."""
        while self._trees:
            self._cluster.end(self._trees.pop(), GRACE_S)


def run_shell(
    cluster: CommandCluster, line: str, templates: Mapping[str, str], timeout_s: float, interrupted: threading.Event
) -> ShellResult:
    """Run a command line in the system shell, with the same environment variables as the application."""
    command = ["sh", "-c", line]
    if sys.platform == "win32":
        # cmd.exe does not support escaped quotes in an argument, so pass the command line in an environment variable.
        command, templates = ["cmd", "/d", "/c", "%KAFKALAB_AUDIT_COMMAND%"], {**templates, "KAFKALAB_AUDIT_COMMAND": line}
    deadline = time.monotonic() + timeout_s
    with closing(OutputTail()) as output:
        tree = cluster.launch(command, templates, output.descriptor)
        try:
            while (status := tree.poll()) is None and time.monotonic() < deadline:
                if interrupted.wait(POLL_S):
                    raise Interrupted
        finally:
            cluster.end(tree, GRACE_S)
    return ShellResult(status, output.text)
