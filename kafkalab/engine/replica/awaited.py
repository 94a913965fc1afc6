"""Helps followers start fetching quickly when this broker becomes the leader of new partitions.

A follower may already have a fetch request waiting on this broker. The follower cannot ask for the new partitions until that fetch
completes, so the broker completes it immediately. The follower's next fetches also get a shorter maximum wait time. This continues until
the follower has requested all the new partitions, or for at most one second.
"""

from collections.abc import Iterable
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from kafkalab.engine.common.time import Clock
    from kafkalab.engine.replica.partition import HostedPartition

WAIT_MS: Final = 20.0
"""The maximum wait for a follower's fetch after this broker becomes the leader for new partitions. The limit applies until the follower has
requested all of those partitions.
"""
AWAITED_MAX_MS: Final = 1_000.0


class AwaitedFollowers:
    """For each follower, tracks the partitions that it has not yet fetched from in the current leader epoch."""

    __slots__ = ("_awaited", "_clock")

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._awaited: dict[int, tuple[set[HostedPartition], float]] = {}

    def expect(self, led: Iterable[HostedPartition]) -> set[int]:
        """Record that this broker now leads the given partitions in a new leader epoch. Return the followers that are expected to fetch
        them.
        """
        due_ms = self._clock.now_ms() + AWAITED_MAX_MS
        followers: set[int] = set()
        for partition in led:
            for replica in partition.isr.remotes.values():
                if replica.log_end_offset < 0:
                    awaited, _ = self._awaited.get(replica.broker_id, (set(), 0.0))
                    awaited.add(partition)
                    self._awaited[replica.broker_id] = (awaited, due_ms)
                    followers.add(replica.broker_id)
        return followers

    def arrived(self, broker_id: int, partition: HostedPartition) -> None:
        """Record a follower's first fetch of a partition in the current leader epoch."""
        awaited = self._awaited.get(broker_id)
        if awaited is not None:
            awaited[0].discard(partition)
            if not awaited[0]:
                del self._awaited[broker_id]

    def wait_ms(self, broker_id: int, wanted_ms: float) -> float:
        """Return how long a follower's fetch may wait for data. This can be less than ``wanted_ms``, the maximum wait time in the
        request.
        """
        awaited = self._awaited.get(broker_id) if self._awaited else None
        if awaited is None:
            return wanted_ms
        if self._clock.now_ms() < awaited[1]:
            return min(wanted_ms, WAIT_MS)
        del self._awaited[broker_id]
        return wanted_ms
