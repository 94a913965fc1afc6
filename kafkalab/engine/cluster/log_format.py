"""The format of the log on standard error, for the program and its child processes."""

from __future__ import annotations

import logging
import sys
from typing import Final

from kafkalab.engine.common.texts import one_line

LOG_FORMAT: Final = "%(asctime)s %(levelname)s %(message)s"


class LineFormatter(logging.Formatter):
    """Messages contain names that clients chose. No name can begin a line of its own, or control the terminal."""

    def formatMessage(self, record: logging.LogRecord) -> str:
        return one_line(super().formatMessage(record))

    def format(self, record: logging.LogRecord) -> str:
        message, *traceback = super().format(record).split("\n")
        return "\n".join([message, *(f"  {one_line(line)}" for line in traceback)])


def log_to_stderr(line_format: str = LOG_FORMAT) -> None:
    """Set up the root logger, unless it has handlers."""
    handler = logging.StreamHandler(sys.stderr)
    handler.setFormatter(LineFormatter(line_format))
    logging.basicConfig(handlers=[handler], level=logging.WARNING)
