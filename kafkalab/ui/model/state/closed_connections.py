"""Retains recently closed client connections, so that short-lived clients and their errors can still be inspected."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import chain
from typing import Final

from kafkalab.engine.telemetry.levels import ConnectionKey, ConnectionLevel

KEPT_MS: Final = {False: 60_000.0, True: 900_000.0}
"""How long to keep the details of a closed connection. The duration depends on whether the client received an error on that connection."""
KEPT_MAX: Final = 500
"""The maximum number of closed connections to keep. The limit applies separately to connections with and without errors."""


@dataclass(frozen=True, slots=True)
class ClosedConnection:
    """The last reported state of a closed connection."""

    key: ConnectionKey
    level: ConnectionLevel
    closed_ms: float
    client_key: str  # the owning client; empty if unknown


class ClosedConnections:
    """Recently closed connections, limited by count and age."""

    def __init__(self) -> None:
        # A restarted node reuses connection ids, so the key includes the client address.
        self._by_kind: dict[bool, dict[tuple[ConnectionKey, str], ClosedConnection]] = {False: {}, True: {}}

    def __iter__(self) -> Iterator[ClosedConnection]:
        return chain.from_iterable(kept.values() for kept in self._by_kind.values())

    @property
    def with_errors(self) -> Iterable[ClosedConnection]:
        """The connections on which the client received an error."""
        return self._by_kind[True].values()

    def add(self, key: ConnectionKey, level: ConnectionLevel, now_ms: float, client_key: str = "") -> None:
        """Store a closed connection. If it is already stored, replace the last sampled state with the final state."""
        identity = (key, level.address)
        for kept in self._by_kind.values():
            if (earlier := kept.pop(identity, None)) is not None:
                client_key = client_key or earlier.client_key
        kept = self._by_kind[bool(level.last_error)]
        kept[identity] = ClosedConnection(key, level, now_ms, client_key)
        if len(kept) > KEPT_MAX:
            del kept[next(iter(kept))]

    def expire(self, now_ms: float) -> None:
        """Drop connections that are past their retention time."""
        for had_errors, kept in self._by_kind.items():
            while kept and now_ms - kept[oldest := next(iter(kept))].closed_ms > KEPT_MS[had_errors]:
                del kept[oldest]
