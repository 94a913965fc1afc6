"""Incremental fetch sessions, in which requests and responses contain only the partitions that changed (KIP-227).

A session stores the partitions that a consumer or follower fetches, their offsets, and the values last sent for each partition. The session
epoch increases with each request, so that lost or duplicate requests are detected. Follower sessions are privileged and can evict consumer
sessions.
"""

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any, Final

from kafkalab.engine.common.errors import Errors
from kafkalab.engine.replica.fetch_item import FetchItem, PartitionResponse
from kafkalab.engine.replica.tracking import FollowerTracker

if TYPE_CHECKING:
    from kafkalab.engine.common.random_source import Random

INITIAL_EPOCH: Final = 0
"""The session epoch that a client sends to request a new fetch session."""
FINAL_EPOCH: Final = -1
"""The session epoch that a client sends to close its fetch session without creating a new one."""
NO_SESSION: Final = 0
EVICTION_MS: Final = 120_000.0
_INT32_MAX: Final = 0x7FFFFFFF

ItemKey = tuple[Any, int]
"""A (topic id, partition) pair. Fetch versions before 13 use the topic name instead of the id."""


def next_epoch(epoch: int) -> int:
    """Return the session epoch that follows ``epoch``."""
    if epoch < 0:
        return FINAL_EPOCH
    return 1 if epoch == _INT32_MAX else epoch + 1


class FetchSession:
    """The partitions that one consumer or follower fetches."""

    __slots__ = (
        "created_ms",
        "epoch",
        "image_offset",
        "is_privileged",
        "items",
        "last_used_ms",
        "replica_id",
        "session_id",
        "tracker",
        "uses_topic_ids",
    )

    def __init__(
        self,
        session_id: int,
        items: dict[ItemKey, FetchItem],
        *,
        is_privileged: bool,
        uses_topic_ids: bool,
        now_ms: float,
        replica_id: int,
        replica_epoch: int,
    ) -> None:
        self.session_id = session_id
        self.replica_id = replica_id
        """The follower's broker id, or -1 for a consumer."""
        self.tracker: FollowerTracker | None = None
        if is_privileged:
            self.tracker = FollowerTracker(replica_epoch)
            for item in items.values():
                self.tracker.mark(item)
        self.items = items
        """The session's partitions, in the order in which they will be read. The most recently read partition comes last."""
        self.is_privileged = is_privileged
        self.uses_topic_ids = uses_topic_ids
        self.epoch = next_epoch(INITIAL_EPOCH)
        """The session epoch that the next request must have."""
        self.image_offset = -1
        """The offset of the metadata image that was last used to look up the session's topic names."""
        self.created_ms = now_ms
        self.last_used_ms = now_ms

    def update(self, items: list[FetchItem], forgotten: Iterable[ItemKey]) -> None:
        """Apply an incremental request: update the offsets, add new partitions and remove the ``forgotten`` partitions."""
        kept, tracker = self.items, self.tracker
        for new in items:
            key = (new.topic_id if self.uses_topic_ids else new.key[0], new.key[1])
            item = kept.get(key)
            if item is None:
                item = kept[key] = new
            else:
                if not new.error:
                    item.key = new.key
                    item.error = 0
                item.fetch_offset = new.fetch_offset
                item.max_bytes = new.max_bytes
                if item.current_leader_epoch != new.current_leader_epoch:
                    # Resend the high watermark. After a leader epoch change, the follower ignores responses to its earlier requests, so it
                    # may have missed the last value.
                    item.sent_high_watermark = -1
                item.current_leader_epoch = new.current_leader_epoch
                item.last_fetched_epoch = new.last_fetched_epoch
                item.log_start_offset = new.log_start_offset
            if tracker is not None:
                tracker.mark(item)
        for key in forgotten:
            gone = kept.pop(key, None)
            if gone is not None and tracker is not None:
                tracker.forget(gone)

    def to_read(self, replica_epoch: int) -> list[FetchItem]:
        """Return the partitions that a fetch must read. For a follower, these are the partitions marked as changed. For a consumer, every
        partition in the session is returned.
        """
        tracker = self.tracker
        if tracker is None:
            return list(self.items.values())
        if tracker.replica_epoch != replica_epoch:
            # The follower has a new broker epoch but is using the same session, so read all partitions again.
            tracker.replica_epoch = replica_epoch
            for item in self.items.values():
                tracker.mark(item)
        return list(tracker.dirty)

    def end(self) -> None:
        """Stop tracking changes to this session's partitions."""
        if self.tracker is not None:
            for item in self.items.values():
                self.tracker.forget(item)


class FetchContext:
    """Associates a fetch request with its fetch session, if any. The context determines which partitions are read and which are omitted
    from the response.
    """

    __slots__ = ("_epoch", "error", "is_incremental", "items", "session")

    def __init__(self, items: list[FetchItem], session: FetchSession | None, *, is_incremental: bool, error: int = 0) -> None:
        self.items = items
        self.session = session
        self.is_incremental = is_incremental
        self.error = error
        """The top-level error code for the request."""
        self._epoch = session.epoch if session is not None else 0

    @property
    def session_id(self) -> int:
        """The session id for the response."""
        return self.session.session_id if self.session is not None else NO_SESSION

    def settle(self, results: list[PartitionResponse | None]) -> bool:
        """Prepare a fetch response for sending, and store the sent values in the session. In an incremental response, unchanged partitions
        are replaced with None.

        Return False if the session has received a newer request in the meantime. The fetch then fails with INVALID_FETCH_SESSION_EPOCH.
        """
        session = self.session
        if session is None:
            return True
        if session.epoch != self._epoch:
            return False
        read: list[FetchItem] = []
        dirty = None if session.tracker is None else session.tracker.dirty
        for index, item in enumerate(self.items):
            result = results[index]
            if result is None:
                if dirty is not None and item.is_seen and not item.pending:
                    dirty.pop(item, None)
                continue
            failed = result["error_code"]
            high_watermark = result["high_watermark"]
            log_start_offset = result.get("log_start_offset", -1)
            has_records = bool(result["records"])
            if (
                self.is_incremental
                and not has_records
                and not failed
                and item.sent_high_watermark == high_watermark
                and item.sent_log_start_offset == log_start_offset
                and "diverging_epoch" not in result
                and "preferred_read_replica" not in result
            ):
                results[index] = None
                if dirty is not None and item.is_seen and not item.pending:
                    dirty.pop(item, None)
                continue
            # If a partition's response has an error or a diverging epoch, the fetcher ignores the rest of that response. The high watermark
            # must then be sent again next time.
            item.sent_high_watermark = -1 if failed or "diverging_epoch" in result else high_watermark
            item.sent_log_start_offset = log_start_offset
            if has_records:
                read.append(item)
        # Move the partitions that returned records to the end of the read order. Otherwise a small max_bytes could starve the other
        # partitions.
        if dirty is not None:
            for item in read:
                if item in dirty:
                    del dirty[item]
                    dirty[item] = None
        elif len(read) < len(self.items):
            uses_ids = session.uses_topic_ids
            for item in read:
                key = (item.topic_id if uses_ids else item.key[0], item.key[1])
                if session.items.pop(key, None) is not None:
                    session.items[key] = item
        return True


class FetchSessions:
    """A broker's fetch session cache, which has a limited number of slots."""

    def __init__(self, *, slots_max: int, rng: Random) -> None:
        self._slots_max = slots_max
        self._rng = rng
        self._sessions: dict[int, FetchSession] = {}

    def __len__(self) -> int:
        return len(self._sessions)

    def items_of(self, session_id: int) -> list[FetchItem]:
        """Return a session's partitions, or an empty list if the session does not exist."""
        session = self._sessions.get(session_id)
        return [] if session is None else list(session.items.values())

    def open(
        self,
        session_id: int,
        epoch: int,
        items: list[FetchItem],
        forgotten: Iterable[ItemKey],
        *,
        uses_topic_ids: bool,
        is_follower: bool,
        now_ms: float,
        replica_id: int = -1,
        replica_epoch: int = -1,
    ) -> FetchContext:
        """Look up, create, update or close the fetch session for a request."""
        if epoch in (INITIAL_EPOCH, FINAL_EPOCH):
            # A full fetch request closes the client's previous session.
            if session_id != NO_SESSION:
                self._end(session_id)
            if epoch == FINAL_EPOCH:
                return FetchContext(items, None, is_incremental=False)
            created = self._create(items, uses_topic_ids, is_follower, now_ms, replica_id, replica_epoch)
            return FetchContext(items, created, is_incremental=False)
        session = self._sessions.get(session_id)
        if session is None or session.replica_id != replica_id:
            # The session does not exist, or was created with a different replica id.
            return FetchContext([], None, is_incremental=False, error=Errors.FETCH_SESSION_ID_NOT_FOUND)
        if session.epoch != epoch:
            return FetchContext([], None, is_incremental=False, error=Errors.INVALID_FETCH_SESSION_EPOCH)
        if session.uses_topic_ids != uses_topic_ids:
            return FetchContext([], None, is_incremental=False, error=Errors.FETCH_SESSION_TOPIC_ID_ERROR)
        session.update(items, forgotten)
        if not session.items:
            del self._sessions[session_id]
            # The session was closed because it has no partitions left. The request is still served, as a sessionless fetch.
            return FetchContext(items, None, is_incremental=False)
        session.epoch = next_epoch(epoch)
        session.last_used_ms = now_ms
        return FetchContext(session.to_read(replica_epoch), session, is_incremental=True)

    def _end(self, session_id: int) -> None:
        session = self._sessions.pop(session_id, None)
        if session is not None:
            session.end()

    def _create(
        self, items: list[FetchItem], uses_topic_ids: bool, is_privileged: bool, now_ms: float, replica_id: int, replica_epoch: int
    ) -> FetchSession | None:
        if len(self._sessions) >= self._slots_max and not self._evict(is_privileged, len(items), now_ms):
            return None
        while (session_id := self._rng.randint(1, _INT32_MAX)) in self._sessions:
            pass
        by_key = {(item.topic_id if uses_topic_ids else item.key[0], item.key[1]): item for item in items}
        session = FetchSession(
            session_id,
            by_key,
            is_privileged=is_privileged,
            uses_topic_ids=uses_topic_ids,
            now_ms=now_ms,
            replica_id=replica_id,
            replica_epoch=replica_epoch,
        )
        self._sessions[session_id] = session
        return session

    def _evict(self, is_privileged: bool, size: int, now_ms: float) -> bool:
        """Evict a fetch session to make room for a new session. The least recently used session is evicted if it is stale. Otherwise the
        eligible session with the fewest partitions is evicted.
        """
        oldest = min(self._sessions.values(), key=lambda session: session.last_used_ms, default=None)
        if oldest is None:
            return False
        victim: FetchSession | None = None
        if now_ms - oldest.last_used_ms > EVICTION_MS:
            victim = oldest
        else:
            # A follower session can evict a consumer session, but not the reverse. A session of the same kind can be evicted only if it is
            # older than EVICTION_MS and has fewer partitions than the new session.
            victim = min(
                (
                    session
                    for session in self._sessions.values()
                    if (is_privileged and not session.is_privileged)
                    or (session.is_privileged == is_privileged and now_ms - session.created_ms > EVICTION_MS and len(session.items) < size)
                ),
                key=lambda session: (session.is_privileged, len(session.items)),
                default=None,
            )
        if victim is None:
            return False
        self._end(victim.session_id)
        return True
