"""Detects a producer that uses several connections at once to write to one partition. With acks=0, nothing keeps such writes in order."""

from typing import Final

from kafkalab.analysis.ledger.totals import Writer
from kafkalab.engine.telemetry.ledger_reports import ConnectionId, WrittenRuns

CONNECTIONS_MAX: Final = 32
NEAR_MS: Final = 250
"""Writes that are further apart do not overtake each other, even on different connections."""


class ConnectionOverlaps:
    """Tracks the most recent connections that have written to one partition."""

    __slots__ = ("_connections",)

    def __init__(self) -> None:
        # The producer of each connection, when the connection was accepted, and the first and last time of its latest reported writes.
        self._connections: dict[ConnectionId, tuple[tuple[Writer, str], float, float, float]] = {}

    def add(self, written: WrittenRuns) -> bool:
        """Add a connection's writes. Return whether another connection of the same producer wrote in the same period.

        Two connections overlap if each was open before the other's last write. A connection stops counting for the next report's writes
        unless it has written again, so the overlap ends when the producer settles on one connection.
        """
        producer = Writer.of(written), written.instance
        before = self._connections.pop(written.connection, None)
        since_ms = written.opened_ms if before is None else before[3]
        overlaps = any(
            opened_ms < written.last_ms and since_ms < last_ms
            for other, opened_ms, first_ms, last_ms in self._connections.values()
            if other == producer and max(first_ms, written.runs[2]) - min(last_ms, written.last_ms) <= NEAR_MS
        )
        self._connections[written.connection] = producer, written.opened_ms, written.runs[2], written.last_ms
        if len(self._connections) > CONNECTIONS_MAX:
            del self._connections[next(iter(self._connections))]
        return overlaps
