"""The leader's view of a follower replica.

Each fetch reports the follower's log end offset. A follower is *caught up* when that offset equals the leader's log end offset.

Under continuous writes, the follower's log end offset may never equal the leader's. The leader therefore saves its own log end offset on
each fetch. If the follower reaches that offset by its next fetch, it counts as caught up as of the earlier fetch (KAFKA-2350).
"""

from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from kafkalab.engine.replica.tracking import FollowerTracker

UNKNOWN_OFFSET: Final = -1
UNKNOWN_BROKER_EPOCH: Final = -1
"""The broker epoch used for a follower that sends an older Fetch version, which does not include the epoch."""
NEVER_FETCHED: Final = -2
"""A placeholder broker epoch for a follower that has not fetched in this leader epoch."""


@dataclass(slots=True, eq=False)
class RemoteReplica:
    """A follower's replication progress, based on its fetches in the current leader epoch."""

    broker_id: int
    broker_epoch: int = NEVER_FETCHED
    """The broker epoch in the follower's last fetch (KIP-903)."""
    log_end_offset: int = UNKNOWN_OFFSET
    log_start_offset: int = UNKNOWN_OFFSET
    last_fetch_ms: float = float("-inf")
    last_fetch_leader_end: int = UNKNOWN_OFFSET
    last_caught_up_ms: float = float("-inf")
    """The last recorded time at which the follower was caught up. :meth:`caught_up_at` also accounts for later fetches in the session."""
    in_maximal_isr: bool = False
    tracker: FollowerTracker | None = None
    """The tracker for the follower's fetch session. While the follower is at the leader's log end offset, every fetch in that session
    confirms that the follower is still caught up.
    """

    def reset(self, now_ms: float, leader_end_offset: int, *, is_same_leader: bool, in_sync: bool) -> None:
        """Reset the state for a new leader epoch.

        ISR members are treated as caught up at the time of the reset. Other replicas are not considered caught up until they fetch, so that
        a replica in an unknown state does not hold back the high watermark.
        """
        self.tracker = None
        if not in_sync:
            # Treat the replica as if it had never fetched. Since its last fetch, it may have been removed and added again with an empty
            # log.
            self.broker_epoch = NEVER_FETCHED
        self.last_caught_up_ms = now_ms if in_sync else float("-inf")
        self.last_fetch_ms = now_ms if in_sync and is_same_leader else float("-inf")
        self.last_fetch_leader_end = leader_end_offset if is_same_leader else UNKNOWN_OFFSET

    def fetched(
        self,
        offset: int,
        log_start_offset: int,
        broker_epoch: int,
        leader_end_offset: int,
        now_ms: float,
        tracker: FollowerTracker | None = None,
    ) -> None:
        """Record a fetch at ``offset``, which confirms that the follower has all earlier records."""
        if offset >= leader_end_offset:
            self.last_caught_up_ms = now_ms
        else:
            self.last_caught_up_ms = self.caught_up_at()
            if offset >= self.last_fetch_leader_end and self.last_fetch_ms > self.last_caught_up_ms:
                # The follower now has every record that the leader had at the time of the previous fetch.
                self.last_caught_up_ms = self.last_fetch_ms
        self.tracker = tracker
        self.log_end_offset = offset
        self.log_start_offset = log_start_offset
        self.broker_epoch = broker_epoch
        self.last_fetch_leader_end = leader_end_offset
        self.last_fetch_ms = now_ms

    def _is_idle(self) -> bool:
        """Whether the follower's last fetch was at the leader's log end offset and no new data has been sent since."""
        return self.tracker is not None and self.log_end_offset == self.last_fetch_leader_end

    def caught_up_at(self) -> float:
        """Return the last time at which the follower was caught up."""
        if self.tracker is not None and self._is_idle():
            return max(self.last_caught_up_ms, self.tracker.last_fetch_ms)
        return self.last_caught_up_ms

    def is_caught_up(self, leader_end_offset: int, now_ms: float, lag_time_max_ms: float) -> bool:
        """Whether the follower is at the leader's log end offset, or was caught up within the last ``lag_time_max_ms``."""
        return self.log_end_offset == leader_end_offset or now_ms - self.caught_up_at() <= lag_time_max_ms
