"""Manages the follower side of a fetch session with a leader (KIP-227)."""

import uuid
from collections.abc import Iterable

from kafkalab.engine.replica.fetch_session import FINAL_EPOCH, INITIAL_EPOCH, NO_SESSION, next_epoch

PartitionId = tuple[uuid.UUID, int]
"""Identifies a partition by its topic id and partition index."""


class FetchSessionHandler:
    """Tracks which partitions are in the fetch session on the leader, and which changes the next request must include."""

    __slots__ = ("_forgotten", "changed", "epoch", "partitions", "session_id")

    def __init__(self) -> None:
        self.session_id = NO_SESSION
        self.epoch = INITIAL_EPOCH
        """The session epoch for the next request. INITIAL_EPOCH means a full request, which starts a new session."""
        self.changed: dict[PartitionId, None] = {}
        """The partitions to include in the next fetch request, in the order in which they changed."""
        self.partitions: set[PartitionId] = set()
        """The partitions in the leader's session."""
        self._forgotten: dict[PartitionId, None] = {}
        """The partitions to remove from the session with the next request."""

    def will_be_empty(self) -> bool:
        """Whether the session will be empty after the next request."""
        return not self.changed and len(self.partitions) == len(self._forgotten)

    def add(self, key: PartitionId) -> None:
        """Start fetching a partition, or restart fetching it in a new leader epoch."""
        self.changed[key] = None
        self._forgotten.pop(key, None)

    def remove(self, key: PartitionId) -> None:
        """Stop fetching a partition."""
        self.changed.pop(key, None)
        if key in self.partitions:
            self._forgotten[key] = None

    def restart(self, session_id: int, wanted: Iterable[PartitionId]) -> None:
        """Start a new fetch session for the partitions in ``wanted``. The next request also closes the old session identified by
        ``session_id``.
        """
        self.session_id = session_id
        self.epoch = INITIAL_EPOCH
        self.partitions.clear()
        self._forgotten.clear()
        for key in wanted:
            self.changed[key] = None

    def sent(self) -> dict[uuid.UUID, list[int]]:
        """Mark the pending changes as sent. Return the partitions that the request must remove from the session, keyed by topic id."""
        self.partitions.difference_update(self._forgotten)
        self.partitions.update(self.changed)
        self.changed.clear()
        forgotten: dict[uuid.UUID, list[int]] = {}
        for topic_id, index in self._forgotten:
            forgotten.setdefault(topic_id, []).append(index)
        self._forgotten.clear()
        return forgotten

    def succeeded(self, session_id: int) -> None:
        """Update the session after the leader has accepted a request."""
        self.session_id = session_id
        self.epoch = next_epoch(self.epoch)
        assert self.epoch != FINAL_EPOCH, "a session that continues has an epoch"
