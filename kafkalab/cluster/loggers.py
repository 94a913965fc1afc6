"""Quiets a cluster's log, for commands that break nodes on purpose and tell what happened in their own words."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

SILENT: Final = logging.CRITICAL + 1
_LOGGERS: Final = (
    "kafkalab.common.processes",
    "kafkalab.engine",
    "kafkalab.analysis",
    "kafkalab.cluster",
    "kafkalab.lab.api",
    "kafkalab.lab.remote_host",
)


def set_cluster_log_level(level: int) -> None:
    """Set the level of the nodes' loggers, and of the code that hosts and watches the nodes."""
    for name in _LOGGERS:
        logging.getLogger(name).setLevel(level)


@contextmanager
def silent_cluster() -> Iterator[None]:
    """Silence the cluster's loggers, and restore their levels afterwards."""
    levels = {name: logging.getLogger(name).level for name in _LOGGERS}
    set_cluster_log_level(SILENT)
    try:
        yield
    finally:
        for name, level in levels.items():
            logging.getLogger(name).setLevel(level)
