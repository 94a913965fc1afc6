"""Manages a temporary directory and the JVM that uses it. Both are cleaned up even if this process is killed."""

import shutil
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from kafkalab.common.processes.cleanup import Cleanup
from kafkalab.common.processes.login_shell import tool_environment
from kafkalab.common.processes.process_tree import ProcessTree


class JavaWorkspace:
    """A temporary directory that is used by one JVM at a time.

    Only the owner can read the directory, because config files may contain passwords.

    :raises OSError: if the directory cannot be created.
    """

    def __init__(self) -> None:
        self._cleanup = Cleanup()
        self.folder: Final = Path(tempfile.mkdtemp(prefix="kafkalab-java-"))
        self._cleanup.watch_directory(self.folder)

    def launch(self, command: Sequence[str], output: int | None = None, folder: str | None = None) -> ProcessTree:
        """Start a JVM. The arguments are the same as for :class:`ProcessTree`. The caller must then call :meth:`wait`.

        :raises OSError: if the JVM cannot be started.
        """
        tree = ProcessTree(command, tool_environment(), output, folder)
        self._cleanup.watch_processes(self, [tree.target])
        return tree

    def wait(self, tree: ProcessTree) -> int:
        """Wait for the JVM to exit, terminate its child processes and return its exit status."""
        status = tree.wait()
        tree.kill()
        # Stop tracking the process id, because the operating system may now reuse it.
        self._cleanup.watch_processes(self, [])
        return status

    def close(self) -> None:
        """Delete the directory after the last JVM has exited."""
        shutil.rmtree(self.folder, ignore_errors=True)
        self._cleanup.close()
