"""Prints the output of several services on one stream, with a name before each line."""

import itertools
import threading
import time
from collections.abc import Callable, Sequence
from typing import Final

from kafkalab.analysis.telemetry.runs import OutputLine
from kafkalab.common.terminal_output import escape_controls
from kafkalab.runner.buffer import OutputBuffer
from kafkalab.runner.lines import LineSplitter
from kafkalab.runner.reading import SILENCE_S

BUFFER_BYTES: Final = 4 << 20
COLORS: Final = (36, 35, 32, 34, 96, 95, 92, 94)
"""ANSI colors, without the red and yellow of errors and warnings."""


class Console:
    """Prints what is appended to :attr:`buffers`. A slow reader loses lines, and never holds up a service.

    :param write: prints some whole lines as they are. Their only control characters are those of the colors.
    """

    def __init__(self, names: Sequence[str], write: Callable[[str], None], *, has_colors: bool) -> None:
        self._write = write
        self._has_work = threading.Event()
        self.buffers: Final = {name: OutputBuffer(BUFFER_BYTES, self._has_work.set) for name in names}
        self._splitters = {name: LineSplitter("stdout") for name in names}
        self._active_s = dict.fromkeys(names, 0.0)
        width = max(map(len, names))
        self._prefixes = {name: f"{name:{width}} |" for name in names}
        if has_colors:
            for name, color in zip(names, itertools.cycle(COLORS)):
                self._prefixes[name] = f"\x1b[{color}m{self._prefixes[name]}\x1b[0m"
        self._lock = threading.Lock()
        self._is_closing = False
        self._thread = threading.Thread(target=self._print_all, name="kafkalab-console", daemon=True)
        self._thread.start()

    def say(self, name: str, text: str, *, has_ended: bool = True) -> None:
        """Print a notice about a service, after its lines so far. While it runs, an unfinished line waits for its rest."""
        with self._lock:
            self._print(name, ends_line=has_ended)
            self._write(f"{self._prefixes[name]} [{escape_controls(text)}]\n")

    def close(self) -> None:
        self._is_closing = True
        self._has_work.set()
        self._thread.join()

    def _print_all(self) -> None:
        is_last = False
        while not is_last:
            self._has_work.wait(SILENCE_S)
            self._has_work.clear()
            is_last = self._is_closing
            with self._lock:
                for name in self.buffers:
                    self._print(name, ends_line=is_last)

    def _print(self, name: str, *, ends_line: bool) -> None:
        output = self.buffers[name].take()
        lines = self._splitters[name].split(output)
        now_s = time.monotonic()
        if output.chunks:
            self._active_s[name] = now_s
        if ends_line or now_s - self._active_s[name] >= SILENCE_S:
            lines += self._splitters[name].flush()
        if lines:
            self._write("".join(self._formatted(name, line) for line in lines))

    def _formatted(self, name: str, line: OutputLine) -> str:
        prefix = self._prefixes[name]
        omission = f"{prefix} [{line.omitted_bytes:,} bytes were left out]\n" if line.omitted_bytes else ""
        return f"{omission}{prefix} {escape_controls(line.text)}\n"
