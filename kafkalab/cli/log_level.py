"""The ``--log-level`` option."""

import logging
from typing import Annotated, Final

import typer

from kafkalab.common.processes.log_format import log_to_stderr

LOG_LEVELS: Final = ("debug", "info", "warning", "error")

LogLevel = Annotated[str, typer.Option("--log-level", help="Log level: debug, info, warning or error. Logs go to stderr.")]


def set_up_log(level: str) -> None:
    """Send KafkaLab's log to stderr."""
    if level not in LOG_LEVELS:
        raise typer.BadParameter(f"{level!r} is not one of {', '.join(LOG_LEVELS)}", param_hint="--log-level")
    log_to_stderr()
    logging.getLogger("kafkalab").setLevel(level.upper())
