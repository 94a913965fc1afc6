"""Counts the requests that the clients in this process send to a set of brokers."""

import threading
from collections.abc import Collection
from typing import Final

from kafkalab.common.endpoints import Address

_lock: Final = threading.Lock()
_open: Final[set[RequestTally]] = set()


class RequestTally:
    """Counts the requests to ``addresses`` between :meth:`open` and :meth:`close`, except those of one client ID."""

    def __init__(self, ignored_client_id: str) -> None:
        self.addresses: Collection[Address] = ()
        self._ignored_client_id = ignored_client_id
        self._count = 0

    def open(self) -> None:
        """Start counting."""
        with _lock:
            _open.add(self)

    def close(self) -> None:
        """Stop counting."""
        with _lock:
            _open.discard(self)

    def take(self) -> int:
        """Return the number of requests since the last call."""
        with _lock:
            count = self._count
            self._count = 0
        return count

    @staticmethod
    def note(address: Address, client_id: str) -> None:
        """Add a request to every open tally that it belongs to."""
        with _lock:
            for tally in _open:
                tally._count += address in tally.addresses and client_id != tally._ignored_client_id
