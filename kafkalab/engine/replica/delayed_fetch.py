"""Delayed fetch requests, which wait for data.

A delayed fetch is woken when one of its partitions receives new records, advances its high watermark or changes leader. A timer enforces
the deadline. Each request gets exactly one response.
"""

from collections.abc import Callable
from typing import TYPE_CHECKING, Protocol

from kafkalab.engine.log.disk.region import NO_REGIONS

if TYPE_CHECKING:
    from kafkalab.engine.common.time import Timer
    from kafkalab.engine.log.partition.log import Log
    from kafkalab.engine.replica.fetch_item import FetchItem, PartitionResponse
    from kafkalab.engine.replica.quota import ReplicationQuota
    from kafkalab.engine.replica.tracking import FollowerTracker, TrackedItems, WaitingFetch


class FetchHost(Protocol):
    """The broker operations that are needed to complete a delayed fetch."""

    def collect(self, fetch: FetchOperation) -> tuple[list[PartitionResponse | None], int]:
        """Read the requested partitions. Return the response for each partition, and the total size of the records in bytes. A response of
        None means that the partition is omitted.
        """

    def unpark(self, fetch: FetchOperation) -> None:
        """Remove a fetch that is no longer waiting."""


class FetchOperation:
    """A pending fetch request."""

    __slots__ = (
        "host",
        "is_follower",
        "is_incremental",
        "items",
        "max_bytes",
        "max_wait_ms",
        "min_bytes",
        "needs_leader",
        "quota",
        "rack",
        "read_committed",
        "region_from",
        "replica_epoch",
        "replica_id",
        "request",
        "respond",
        "timer",
        "tracker",
        "waits_in",
    )

    def __init__(
        self,
        items: list[FetchItem],
        respond: Callable[[list[PartitionResponse | None], int], None],
        *,
        max_wait_ms: int,
        min_bytes: int,
        max_bytes: int,
        replica_id: int = -1,
        replica_epoch: int = -1,
        read_committed: bool = False,
        needs_leader: bool = True,
        is_incremental: bool = False,
        region_from: int = NO_REGIONS,
        rack: str = "",
        quota: ReplicationQuota | None = None,
        tracker: FollowerTracker | None = None,
        request: object = None,
    ) -> None:
        self.request = request
        """The request's context, which says who is fetching."""
        self.items = items
        """The partitions to read. For a follower's fetch session, the list contains only the partitions that may have changed."""
        self.tracker = tracker
        """Tracks which partitions in the follower's fetch session have changed. None for consumers and sessionless fetches."""
        self.respond = respond
        """The response callback. It receives the response for each partition, and the total size of the records in bytes. A response of
        None means that the partition is omitted.
        """
        self.max_wait_ms = max_wait_ms
        self.min_bytes = min_bytes
        self.max_bytes = max_bytes
        self.replica_id = replica_id
        self.replica_epoch = replica_epoch
        self.is_follower = replica_id >= 0
        self.read_committed = read_committed
        self.needs_leader = needs_leader
        """Whether only the leader may serve the fetch. Since version 11, consumers can fetch from followers (KIP-392)."""
        self.is_incremental = is_incremental
        """Whether unchanged partitions may be omitted from the response."""
        self.region_from = region_from
        """The size threshold for zero-copy transfer. A partition's records may be sent with sendfile if they total at least this many
        bytes.
        """
        self.rack = rack
        """The consumer's rack, or an empty string to read from the leader."""
        self.quota = quota
        """The leader's replication quota. None for consumer fetches, or if no replica is throttled."""
        self.host: FetchHost | None = None
        """The broker interface used to complete this fetch. It is set only while the fetch is delayed."""
        self.waits_in: list[dict[FetchOperation, FetchItem]] = []
        """The wait lists that this fetch has been added to, one for each partition that it is watching."""
        self.timer: Timer | None = None

    def wake(self) -> None:
        """Respond if enough data is now available. Called after records are appended or committed."""
        host = self.host
        if host is None:
            return
        self._refresh()
        results, size = host.collect(self)
        if size >= self.min_bytes:
            self._finish(host, results, size)

    def complete(self) -> None:
        """Respond with whatever data is available, because the deadline has passed or a leader has changed."""
        host = self.host
        if host is not None:
            self._refresh()
            results, size = host.collect(self)
            self._finish(host, results, size)

    def _refresh(self) -> None:
        if self.tracker is not None:
            # Update the list in place, because the code that builds the response holds a reference to it.
            self.items[:] = self.tracker.dirty

    def forget(self) -> None:
        """Cancel the fetch without sending a response."""
        if self.host is not None:
            self.host.unpark(self)

    def _finish(self, host: FetchHost, results: list[PartitionResponse | None], size: int) -> None:
        host.unpark(self)
        self.respond(results, size)


class FetchWaiters:
    """The delayed fetches that are watching one partition.

    Followers wait for the log end offset to advance, and consumers wait for the high watermark to advance. A follower fetch that belongs to
    a fetch session is not registered here directly. Instead, the session is notified when the partition changes.
    """

    __slots__ = ("consumers", "followers", "tracked")

    def __init__(self) -> None:
        self.consumers: dict[FetchOperation, FetchItem] = {}
        self.followers: dict[FetchOperation, FetchItem] = {}
        """Delayed follower fetches that do not use a fetch session."""
        self.tracked: TrackedItems = {}
        """This partition's entries in the followers' fetch sessions."""

    def add(self, fetch: FetchOperation, item: FetchItem) -> None:
        """Register a delayed fetch that does not belong to a follower's fetch session."""
        waiters = self.followers if fetch.is_follower else self.consumers
        waiters[fetch] = item
        fetch.waits_in.append(waiters)

    def mark_dirty(self) -> list[WaitingFetch]:
        """Mark the partition as changed in every follower's fetch session. Return any fetches that are waiting in those sessions."""
        waiting = []
        for item, tracker in self.tracked.items():
            tracker.dirty[item] = None
            item.is_seen = False
            if tracker.waiting is not None:
                waiting.append(tracker.waiting)
        return waiting

    def wake_followers(self, later: list[WaitingFetch] | None = None) -> None:
        """Wake the follower fetches after an append. If ``later`` is given, add the fetches to that list instead of waking them."""
        for fetch in (*self.followers, *self.mark_dirty()):
            if later is None:
                fetch.wake()
            else:
                later.append(fetch)

    def wake_consumers(self, high_watermark: int, log: Log) -> None:
        """Wake the consumer fetches after the high watermark advances.

        The last stable offset advances with the high watermark, unless an open transaction holds it back.
        """
        for fetch, item in list(self.consumers.items()):
            if item.fetch_offset < high_watermark and not (
                fetch.read_committed and item.fetch_offset >= log.last_stable_offset(high_watermark)
            ):
                fetch.wake()

    def complete_followers(self) -> None:
        """Respond to the delayed follower fetches now, even if there are no new records. The responses tell the followers about changes
        such as a new log start offset.
        """
        for fetch in (*self.followers, *self.mark_dirty()):
            fetch.complete()

    def complete(self) -> None:
        """Complete all waiting fetches. Called when the partition's leader, leader epoch or log has changed."""
        for fetch in (*self.followers, *self.mark_dirty(), *self.consumers):
            fetch.complete()

    def close(self) -> None:
        """Called when this broker stops hosting the partition."""
        self.complete()
        for item, tracker in list(self.tracked.items()):
            tracker.untrack(item)
