"""Logs client batches that are rejected because of their content.

The client also receives the error, but not every client shows it. At most one line is logged per second, so that a retrying client cannot
flood the log. Each line includes the number of rejections since the previous line.
"""

import logging
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import ApiError, Errors

if TYPE_CHECKING:
    from kafkalab.engine.common.time import Clock

INTERVAL_MS: Final = 1_000.0
CONTENT_ERRORS: Final = frozenset(
    {
        Errors.CORRUPT_MESSAGE,
        Errors.INVALID_RECORD,
        Errors.INVALID_TIMESTAMP,
        Errors.MESSAGE_TOO_LARGE,
        Errors.RECORD_LIST_TOO_LARGE,
        Errors.UNSUPPORTED_COMPRESSION_TYPE,
    }
)

log = logging.getLogger(__name__)


class DenialLog:
    """Logs the batches that a broker rejects, with rate limiting."""

    def __init__(self, node_id: int, clock: Clock) -> None:
        self._node_id = node_id
        self._clock = clock
        self._silent_until_ms = 0.0
        self._unlogged = 0

    def log(self, partition: object, client_id: str | None, refusal: ApiError) -> None:
        """Log that a batch for a partition was rejected."""
        if refusal.error not in CONTENT_ERRORS:
            return
        now_ms = self._clock.now_ms()
        if now_ms < self._silent_until_ms:
            self._unlogged += 1
            return
        others = f" ({self._unlogged} more rejected since the last message)" if self._unlogged else ""
        log.info("broker %d rejected a batch from client %r for %s: %s%s", self._node_id, client_id, partition, refusal, others)
        self._silent_until_ms = now_ms + INTERVAL_MS
        self._unlogged = 0
