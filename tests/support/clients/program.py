"""Runs a client in a separate process that tests can kill and restart."""

import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Self

from tests.support.waiting import WAIT_S


class Program:
    """A client process, used as a context manager. All runs write to one output file, whose tail is added to failure reports."""

    def __init__(self, command: Sequence[str], output: Path) -> None:
        self._command = command
        self._output = output

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> None:
        self.kill()
        if error is not None:
            error.add_note(f"{self._output.name} ends with:\n{self.said[-3_000:]}")

    def start(self) -> None:
        with self._output.open("ab") as output:
            self._process = subprocess.Popen(self._command, stdin=subprocess.DEVNULL, stdout=output, stderr=output)

    def kill(self) -> None:
        self._process.kill()
        self._process.wait()

    def stop(self) -> None:
        """Ask the process to exit, and wait until it has."""
        self._process.terminate()
        self._process.wait(4 * WAIT_S)

    def restart(self) -> None:
        """Kill and restart the process."""
        self.kill()
        self.start()

    def finish(self, timeout: float = 4 * WAIT_S) -> None:
        """Wait for the process to exit successfully."""
        assert self._process.wait(timeout) == 0

    @property
    def is_running(self) -> bool:
        return self._process.poll() is None

    @property
    def said(self) -> str:
        """The complete lines of output so far."""
        return self._output.read_text(errors="replace", encoding="utf-8").rpartition("\n")[0]
