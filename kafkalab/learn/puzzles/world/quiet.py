"""Keeps a puzzle's simulated nodes out of the log, where they would be mistaken for the user's cluster."""

import logging
import threading
from collections.abc import Iterator
from contextlib import contextmanager


@contextmanager
def unlogged() -> Iterator[None]:
    """Discard what this thread logs. Other threads are not affected."""
    thread = threading.get_ident()

    def is_from_other_thread(record: logging.LogRecord) -> bool:
        return record.thread != thread

    handlers = [*logging.getLogger().handlers, *logging.getLogger("kafkalab").handlers, *filter(None, [logging.lastResort])]
    for handler in handlers:
        handler.addFilter(is_from_other_thread)
    try:
        yield
    finally:
        for handler in handlers:
            handler.removeFilter(is_from_other_thread)
