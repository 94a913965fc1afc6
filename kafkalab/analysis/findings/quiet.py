"""Recognizes the empty fetches that would tell most diagnostic checks nothing new. They are most of an idle project's requests."""

import math
from typing import Final

from kafkalab.analysis.findings.recent import CLIENTS_MAX, Recent
from kafkalab.analysis.findings.sampling import ConnectionId, Seen
from kafkalab.engine.protocol.apis import ApiKey

QUIET_AFTER_MS: Final = 2_000.0
"""Fetches are checked in full for this long after any news, because they show how the client has reacted."""
CHECK_INTERVAL_MS: Final = 5_000.0
"""How often a quiet connection's fetch is still checked in full."""


class QuietConnections:
    """A connection is quiet while it repeats its empty fetches, its application sends only idle requests, and no event occurs."""

    def __init__(self) -> None:
        self._event_ms = -math.inf
        self._news_ms: Recent[str, float] = Recent(CLIENTS_MAX)  # keyed by application
        self._checked_ms: Recent[ConnectionId, float] = Recent(CLIENTS_MAX)

    def take_event(self, now_ms: float) -> None:
        self._event_ms = now_ms

    def take_row(self, seen: Seen, now_ms: float) -> bool:
        """Follow a sampled row, and return whether it is a quiet fetch."""
        row = seen.row
        if not (row.is_idle and row.is_delivered):
            self._news_ms[row.application] = now_ms
            return False
        if row.api_key != ApiKey.FETCH:
            return False
        news_ms = max(self._event_ms, self._news_ms.get(row.application, -math.inf))
        checked_ms = self._checked_ms.get(seen.connection, -math.inf)
        is_checked = checked_ms >= news_ms + QUIET_AFTER_MS and 0 <= seen.at_ms - checked_ms < CHECK_INTERVAL_MS
        if is_checked and seen.original is not None and seen.weight == 1:
            return True
        self._checked_ms[seen.connection] = seen.at_ms
        return False
