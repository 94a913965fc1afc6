"""Colors the output and shows a progress line. These features apply only when the output is a terminal."""

import os
import sys
import threading
import time
from typing import Final, Literal, TextIO

from kafkalab.common.terminal_output import unescaped
from kafkalab.common.texts import one_line

Style = Literal["bold", "dim", "good", "warning", "bad", "hint"]
_SGR: Final[dict[Style, int]] = {"bold": 1, "dim": 2, "bad": 31, "good": 32, "warning": 33, "hint": 36}
PROGRESS_AFTER_S: Final = 1.0
_REDRAW_S: Final = 0.1


def printed_name(name: str) -> str:
    """Format a name for a list or table on stdout. On a terminal, tabs and line breaks are escaped along with other control characters."""
    return name if name.isprintable() or not sys.stdout.isatty() else one_line(name)


def has_colours(stream: TextIO) -> bool:
    """Whether a stream is a terminal that supports colors (https://no-color.org)."""
    if not stream.isatty() or os.environ.get("NO_COLOR") or os.environ.get("TERM") == "dumb":
        return False
    if sys.platform == "win32":
        import ctypes
        import msvcrt

        try:
            handle = ctypes.c_void_p(msvcrt.get_osfhandle(stream.fileno()))
        except OSError:
            # A stream can claim to be a terminal without having a file descriptor.
            return False
        kernel = ctypes.windll.kernel32
        mode = ctypes.c_ulong()
        # 4 is ENABLE_VIRTUAL_TERMINAL_PROCESSING.
        return bool(kernel.GetConsoleMode(handle, ctypes.byref(mode)) and kernel.SetConsoleMode(handle, mode.value | 4))
    return True


class Terminal:
    """The stdout and stderr of a tool invocation."""

    def __init__(self) -> None:
        self.activity = "Waiting for the cluster"
        """The text of the progress line."""
        self._coloured = [stream for stream in (sys.stdout, sys.stderr) if has_colours(stream)]
        self._lock = threading.RLock()
        self._closed = threading.Event()
        self._began = self._written_at = time.monotonic()
        self._drawn_width = 0
        self._is_line_open = False

    def start_progress(self) -> None:
        """Show a progress line on stderr whenever the tool has been silent for a second."""
        if sys.stderr.isatty() and os.environ.get("TERM") != "dumb":
            threading.Thread(target=self._draw_progress, name="progress", daemon=True).start()

    def close(self) -> None:
        """Stop and erase the progress line."""
        with self._lock:
            self._closed.set()
            self._erase()

    def write(self, stream: TextIO, text: str, style: Style | None = None, end: str = "\n") -> None:
        """Write to stdout or stderr."""
        with self._lock:
            self._erase()
            if stream is sys.stderr:
                # Flush to preserve the line order when stdout and stderr are redirected to the same file.
                sys.stdout.flush()
            if style and stream in self._coloured:
                unescaped(stream).write(f"\x1b[{_SGR[style]}m")
                stream.write(text)
                unescaped(stream).write(f"\x1b[0m{end}")
            else:
                stream.write(text + end)
            self._written_at, self._is_line_open = time.monotonic(), not (end or text).endswith("\n")

    def read_line(self) -> str:
        """Read a line from stdin, hiding the progress indicator while waiting."""
        with self._lock:
            sys.stdout.flush()
            line = sys.stdin.readline()
            self._written_at = time.monotonic()
            return line

    def _erase(self) -> None:
        if self._drawn_width:
            unescaped(sys.stderr).write(f"\r{' ' * self._drawn_width}\r")
            sys.stderr.flush()
            self._drawn_width = 0

    def _draw_progress(self) -> None:
        while not self._closed.wait(_REDRAW_S):
            with self._lock:
                now = time.monotonic()
                if self._closed.is_set() or self._is_line_open or now - self._written_at < PROGRESS_AFTER_S:
                    continue
                from shutil import get_terminal_size

                spinner = "|/-\\"[int(now / _REDRAW_S) % 4]
                line = f"{spinner} {one_line(self.activity)} ({int(now - self._began)} s)"[: get_terminal_size().columns - 1]
                self._drawn_width = max(self._drawn_width, len(line))
                unescaped(sys.stderr).write(f"\r{line:{self._drawn_width}}")
                sys.stderr.flush()
