"""Closes logs concurrently at shutdown.

Concurrent syncs are much faster, because the file system batches them. Closing the logs sequentially took about 30 seconds on a broker with
1,000 replicas.
"""

from collections import deque
from collections.abc import Callable, Iterable
from typing import Final

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.log.manager.progress import LogProgress
from kafkalab.engine.log.partition.log import Log

CLOSING_MAX: Final = 16


class LogsClosing:
    """Closes the given logs.

    :param then: called on completion, with an error message for each log that could not be closed.
    """

    def __init__(self, logs: Iterable[Log], progress: LogProgress, then: Callable[[list[str]], None]) -> None:
        self._waiting = deque(logs)
        self._progress = progress
        self._then = then
        self._closing_count = 0
        self._is_beginning = False
        self._failures: list[str] = []
        progress.begin()
        self._close_next()

    def _close_next(self) -> None:
        if self._is_beginning:
            # The storage layer invoked a callback synchronously, so this is a reentrant call. The outer call will close the remaining logs.
            return
        self._is_beginning = True
        while self._waiting and self._closing_count < CLOSING_MAX:
            self._closing_count += 1
            self._waiting.popleft().close(self._closed)
        self._is_beginning = False
        if not self._closing_count:
            self._progress.end()
            self._then(self._failures)

    def _closed(self, refusal: ApiError | None) -> None:
        self._closing_count -= 1
        if refusal is not None:
            self._failures.append(refusal.message or str(refusal))
        self._progress.advance()
        self._close_next()
