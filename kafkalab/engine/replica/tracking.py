"""Tracks which partitions in a follower's fetch session have changed, so that a fetch does not have to scan every partition.

A session may hold thousands of partitions, but most fetches involve only a few. A partition is marked *dirty* when records are appended, or
when its high watermark, leader epoch, ISR or log start offset changes. This happens in every follower session that contains the partition.
A fetch reads the dirty partitions plus the partitions listed in the request. A partition becomes clean once all changes have been sent to
the follower.

A clean partition is one in which the follower has reached the leader's log end offset. While the partition stays clean, every fetch in the
session confirms that the follower is still caught up (:meth:`RemoteReplica.caught_up_at`).
"""

from typing import TYPE_CHECKING, Protocol

if TYPE_CHECKING:
    from kafkalab.engine.replica.fetch_item import FetchItem


class WaitingFetch(Protocol):
    """A delayed fetch request that is waiting for its partitions to change."""

    def wake(self) -> None:
        """Send the fetch response if enough data is now available."""

    def complete(self) -> None:
        """Respond with whatever data is available."""


class FollowerTracker:
    """Tracks which partitions in one follower's fetch session have changes that have not been sent yet."""

    __slots__ = ("_tracked_in", "dirty", "last_fetch_ms", "replica_epoch", "waiting")

    def __init__(self, replica_epoch: int) -> None:
        self.dirty: dict[FetchItem, None] = {}
        """The session's partitions that have unsent changes, in the order in which they will be read. The most recently read partition is
        last.
        """
        self.last_fetch_ms = float("-inf")
        self.replica_epoch = replica_epoch
        """The follower's broker epoch."""
        self.waiting: WaitingFetch | None = None
        """The session's delayed fetch, if any."""
        self._tracked_in: dict[FetchItem, TrackedItems] = {}

    def mark(self, item: FetchItem) -> None:
        """Mark a partition in this fetch session as changed, so that the next fetch reads it."""
        item.is_seen = False
        self.dirty[item] = None

    def track(self, item: FetchItem, tracked: TrackedItems) -> None:
        """Link a fetch session entry to its partition, so that the entry is marked dirty whenever the partition changes."""
        self.untrack(item)
        self._tracked_in[item] = tracked
        tracked[item] = self

    def untrack(self, item: FetchItem) -> None:
        """Unlink a fetch session entry from its partition, so that changes no longer mark the entry as dirty."""
        tracked = self._tracked_in.pop(item, None)
        if tracked is not None:
            del tracked[item]

    def forget(self, item: FetchItem) -> None:
        """Stop tracking a partition that was removed from the fetch session."""
        self.untrack(item)
        self.dirty.pop(item, None)


TrackedItems = dict["FetchItem", FollowerTracker]
"""Maps each of a partition's :class:`FetchItem` objects to the tracker for its fetch session. The partition has one item in each follower's
session.
"""
