"""Logging to stderr for KafkaLab and its child processes."""

import logging
import os
import queue
import stat
import sys
import threading
from contextlib import suppress
from typing import Final

from kafkalab.common.known_secrets import own_secrets
from kafkalab.common.texts import one_line

LOG_FORMAT: Final = "%(asctime)s %(levelname)s %(message)s"
LINES_WAITING_MAX: Final = 10_000
FLUSH_WAIT_S: Final = 1.0


class LineFormatter(logging.Formatter):
    """A log formatter that prevents log injection. Log messages can contain names chosen by clients, and these names must not be able to
    forge log lines or send terminal control sequences. It also masks secrets.
    """

    def __init__(self, line_format: str | None = None) -> None:
        super().__init__(line_format)
        # The first line may be logged while Python exits, when the arguments can no longer be read.
        self._secrets = own_secrets()
        self._variables = dict(os.environ)

    def _mask(self, text: str) -> str:
        # A process may take on the user's environment later, as the one that checks an exercise does.
        variables = dict(os.environ)
        if variables != self._variables:
            self._secrets.add_variables(variables)
            self._variables = variables
        return self._secrets.mask(text)

    def formatMessage(self, record: logging.LogRecord) -> str:
        return one_line(super().formatMessage(record))

    def format(self, record: logging.LogRecord) -> str:
        try:
            message, *traceback = self._mask(super().format(record)).split("\n")
            return "\n".join([message, *(f"  {one_line(line)}" for line in traceback)])
        except Exception as error:  # Otherwise, logging would print the message and its arguments unmasked.
            return f"could not format the log message of {record.name}:{record.lineno}: {type(error).__name__}"


class PipeHandler(logging.Handler):
    """Writes log lines to a pipe from a background thread, so that nodes do not block if a test harness never reads stderr."""

    def __init__(self, descriptor: int, encoding: str) -> None:
        super().__init__()
        self._descriptor, self._encoding = descriptor, encoding
        self._waiting: queue.SimpleQueue[str | threading.Event] = queue.SimpleQueue()
        """Pending log lines and flush markers. A marker is an event that is set once all earlier lines have been written."""
        self._dropped = 0
        threading.Thread(target=self._write, name="kafkalab-log", daemon=True).start()

    def emit(self, record: logging.LogRecord) -> None:
        if self._waiting.qsize() >= LINES_WAITING_MAX:
            self._dropped += 1
            return
        if self._dropped:
            self._waiting.put(f"{self._dropped} lines were dropped because stderr was not being read")
            self._dropped = 0
        self._waiting.put(self.format(record))

    def flush(self) -> None:
        written = threading.Event()
        self._waiting.put(written)
        written.wait(FLUSH_WAIT_S)

    def _write(self) -> None:
        while True:
            line = self._waiting.get()
            if isinstance(line, threading.Event):
                line.set()
                continue
            # Bypass sys.stderr, because Python aborts at exit if another thread holds that stream's lock.
            data = f"{line}\n".replace("\n", os.linesep).encode(self._encoding, "backslashreplace")
            with suppress(OSError):  # Writing fails if the reader has closed the pipe.
                while data:
                    data = data[os.write(self._descriptor, data) :]


def _stderr_handler() -> logging.Handler:
    with suppress(AttributeError, OSError, ValueError):  # An app launched from the desktop may have no stderr.
        descriptor = sys.stderr.fileno()
        mode = os.fstat(descriptor).st_mode
        # Treat sockets like pipes, because Node.js uses sockets for the standard streams of its child processes.
        if stat.S_ISFIFO(mode) or stat.S_ISSOCK(mode):
            return PipeHandler(descriptor, sys.stderr.encoding)
    return logging.StreamHandler(sys.stderr)


def log_to_stderr(line_format: str = LOG_FORMAT) -> None:
    """Configure the root logger to write to stderr, unless it already has handlers."""
    if logging.root.handlers:
        return
    handler = _stderr_handler()
    handler.setFormatter(LineFormatter(line_format))
    logging.basicConfig(handlers=[handler], level=logging.WARNING)
