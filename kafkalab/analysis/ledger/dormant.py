"""Stores the successful produce attempts that the ledger no longer checks when it searches for retries. These attempts are called dormant.

Skipping these attempts prevents the search from slowing down as old connections accumulate. The attempts cannot be deleted yet, because a
late report from a paused or isolated broker may reveal that one of them was a retry.
"""

import math
from collections import OrderedDict
from collections.abc import Sequence
from typing import Final, NamedTuple

from kafkalab.analysis.ledger.sent import Sent
from kafkalab.engine.telemetry.ledger_reports import BatchFate, ConnectionId

CONNECTION_BYTES: Final = 400
"""The memory overhead per stored connection, excluding the connection's produce attempts."""


class _Latest(NamedTuple):
    """The latest timestamps in a set of produce attempts. Each field is a separate maximum, so the fields may come from different
    attempts.
    """

    order_ms: float = -math.inf
    timestamp: float = -math.inf
    unconfirmed_timestamp: float = -math.inf
    quiet_end_ms: float = -1.0

    def including(self, sent: Sent) -> _Latest:
        is_acknowledged = sent.attempt.fate is BatchFate.ACKNOWLEDGED
        return _Latest(
            max(self.order_ms, sent.attempt.order_ms),
            max(self.timestamp, sent.last_timestamp),
            self.unconfirmed_timestamp if is_acknowledged else max(self.unconfirmed_timestamp, sent.last_timestamp),
            self.quiet_end_ms if sent.is_idempotent else max(self.quiet_end_ms, sent.attempt.quiet_end_ms),
        )


class _Connection(NamedTuple):
    batches: Sequence[Sent]
    latest: _Latest
    """The latest timestamps seen on this connection or on any connection added before it. Searches go from the newest connection to the
    oldest, and use these timestamps to stop early.
    """

    @property
    def size_bytes(self) -> int:
        return CONNECTION_BYTES + sum(sent.size_bytes for sent in self.batches)


class DormantAttempts:
    """Holds the produce attempts that are excluded from retry detection, grouped by connection. The connections are kept in insertion
    order.
    """

    __slots__ = ("_connections", "size_bytes")

    def __init__(self) -> None:
        self._connections: OrderedDict[ConnectionId, _Connection] = OrderedDict()
        self.size_bytes = 0

    def __bool__(self) -> bool:
        return bool(self._connections)

    @property
    def last_quiet_end_ms(self) -> float:
        """The last time that a non-idempotent producer's connection closed with no write in flight, or -1 if that has never happened."""
        return self._latest().quiet_end_ms

    def add(self, connection: ConnectionId, batches: Sequence[Sent]) -> None:
        """Store all of a connection's produce attempts. While they are stored here, they are not checked when looking for retries."""
        latest = self._latest()
        for sent in batches:
            latest = latest.including(sent)
        self._connections[connection] = _Connection(batches, latest)
        self.size_bytes += self._connections[connection].size_bytes

    def take_connection(self, connection: ConnectionId) -> Sequence[Sent]:
        """Remove and return the produce attempts that are stored for a connection, if any."""
        entry = self._connections.pop(connection, None)
        if entry is None:
            return ()
        self.size_bytes -= entry.size_bytes
        return entry.batches

    def take_related(self, new: Sequence[Sent]) -> list[Sent]:
        """Find the connections that may have sent any of the records in ``new``. Remove and return their stored produce attempts.

        A stored attempt is always relevant if it was made after an attempt in ``new``, because it could be a retry. An older stored attempt
        is relevant only if two conditions hold: its record timestamps overlap with those in a new attempt, and at least one of the two
        attempts is unacknowledged.
        """
        if not (new and self._connections):
            return []
        first_ms = min(sent.attempt.order_ms for sent in new)
        first_timestamp = min(sent.first_timestamp for sent in new)
        last_timestamp = max(sent.last_timestamp for sent in new)
        are_acknowledged = all(sent.attempt.fate is BatchFate.ACKNOWLEDGED for sent in new)

        def is_related(sent: Sent) -> bool:
            if sent.attempt.order_ms >= first_ms:
                return True
            if are_acknowledged and sent.attempt.fate is BatchFate.ACKNOWLEDGED:
                return False
            return sent.first_timestamp <= last_timestamp and first_timestamp <= sent.last_timestamp

        related = []
        for connection, (batches, latest) in reversed(self._connections.items()):
            timestamp = latest.unconfirmed_timestamp if are_acknowledged else latest.timestamp
            if latest.order_ms < first_ms and timestamp < first_timestamp:
                break
            if any(map(is_related, batches)):
                related.append(connection)
        return [sent for connection in related for sent in self.take_connection(connection)]

    def expire(self, before_ms: float) -> None:
        """Drop the connections that have not produced since ``before_ms``."""
        while self._connections:
            connection, entry = next(iter(self._connections.items()))
            if entry.latest.order_ms >= before_ms:
                return
            self.take_connection(connection)

    def drop_older_half(self) -> None:
        """Drop the older half of the connections to free memory."""
        for connection in list(self._connections)[: (len(self._connections) + 1) // 2]:
            self.take_connection(connection)

    def _latest(self) -> _Latest:
        return next(reversed(self._connections.values())).latest if self._connections else _Latest()
