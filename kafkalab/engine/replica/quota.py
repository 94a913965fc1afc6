"""Replication quotas, which limit the traffic of out-of-sync replicas (KIP-73).

A quota consists of a rate limit and a list of throttled replicas. Topics set the list with ``leader.replication.throttled.replicas`` and
``follower.replication.throttled.replicas``. As in Kafka, traffic is recorded in sample windows, and the rate is the total divided by the
elapsed time. All listed replicas count toward the quota, but ISR members are never throttled, so that they do not fall out of the ISR.
"""

from collections import deque
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from kafkalab.engine.common.config import BrokerConfig
    from kafkalab.engine.common.time import Clock

LEADER_REPLICAS: Final = "leader.replication.throttled.replicas"
FOLLOWER_REPLICAS: Final = "follower.replication.throttled.replicas"
ALL: Final = "*"
WAIT_MIN_MS: Final = 10.0


class ReplicationQuota:
    """A byte rate limit, measured over the most recent sample windows."""

    __slots__ = ("_clock", "_limit", "_sample_count", "_sample_ms", "_samples", "_throttled")

    def __init__(self, clock: Clock, limit: Callable[[], int], *, sample_count: int, sample_ms: float) -> None:
        """``limit`` returns the limit in bytes per second. It is a function because the config can change at run time."""
        self._clock = clock
        self._limit = limit
        self._sample_count = sample_count
        self._sample_ms = sample_ms
        self._samples: deque[list[float]] = deque()
        """The [start time in ms, byte count] of each sample window, oldest first."""
        self._throttled: dict[str, frozenset[int] | None] = {}
        """Maps each topic to its throttled partitions. None means that all of the topic's partitions are throttled."""

    # --- throttled replicas ----------------------------------------------------------------------

    def throttle(self, topic: str, replicas: Sequence[str], node_id: int) -> None:
        """Set a topic's throttled replicas. Each entry has the form "partition:broker", or is "*" to throttle all replicas."""
        if ALL in replicas:
            self._throttled[topic] = None
            return
        own = frozenset(int(partition) for partition, _, broker in (entry.partition(":") for entry in replicas) if broker == str(node_id))
        if own:
            self._throttled[topic] = own
        else:
            self._throttled.pop(topic, None)

    def forget(self, topic: str) -> None:
        """Stop throttling a topic's replicas."""
        self._throttled.pop(topic, None)

    def __bool__(self) -> bool:
        """Whether any replica is throttled."""
        return bool(self._throttled)

    def __contains__(self, key: tuple[str, int]) -> bool:
        """Whether this broker's replica of the partition is throttled."""
        partitions = self._throttled.get(key[0], frozenset())
        return partitions is None or key[1] in partitions

    # --- traffic ---------------------------------------------------------------------------------

    def record(self, size_bytes: int) -> None:
        """Count bytes toward the quota, even if they exceed the limit."""
        now_ms = self._clock.now_ms()
        samples = self._samples
        if not samples or now_ms - samples[-1][0] >= self._sample_ms:
            samples.append([now_ms, 0.0])
            self._drop_old(now_ms)
        samples[-1][1] += size_bytes

    def _drop_old(self, now_ms: float) -> None:
        samples = self._samples
        while samples and now_ms - samples[0][0] >= self._sample_count * self._sample_ms:
            samples.popleft()

    def rate(self) -> float:
        """The current traffic in bytes per second."""
        now_ms = self._clock.now_ms()
        self._drop_old(now_ms)
        if not self._samples:
            return 0.0
        span_ms = max(now_ms - self._samples[0][0], self._sample_ms)
        return sum(size for _, size in self._samples) * 1000.0 / span_ms

    def is_exceeded(self) -> bool:
        """Whether the quota is exceeded, in which case throttled replicas must wait."""
        return self.rate() > self._limit()

    def wait_ms(self) -> float:
        """Return the time until the rate falls below the limit, assuming no more traffic. Return 0 if the rate is already below
        the limit.
        """
        if not self.is_exceeded():
            return 0.0
        now_ms = self._clock.now_ms()
        oldest_ms = self._samples[0][0]
        limit = self._limit()
        leaves_ms = oldest_ms + self._sample_count * self._sample_ms
        due_ms = leaves_ms if limit <= 0 else min(leaves_ms, oldest_ms + sum(size for _, size in self._samples) * 1000.0 / limit)
        return max(due_ms - now_ms, WAIT_MIN_MS)


class ReplicationQuotas:
    """A broker's three replication quotas. They limit the data sent to followers, fetched from leaders, and moved between log
    directories.
    """

    __slots__ = ("follower", "leader", "moves")

    def __init__(self, clock: Clock, config: BrokerConfig) -> None:
        samples = config.get_int("replication.quota.window.num")
        sample_ms = config.get_int("replication.quota.window.size.seconds") * 1000.0
        self.leader = ReplicationQuota(
            clock, lambda: config.get_int("leader.replication.throttled.rate"), sample_count=samples, sample_ms=sample_ms
        )
        self.follower = ReplicationQuota(
            clock, lambda: config.get_int("follower.replication.throttled.rate"), sample_count=samples, sample_ms=sample_ms
        )
        self.moves = ReplicationQuota(
            clock,
            lambda: config.get_int("replica.alter.log.dirs.io.max.bytes.per.second"),
            sample_count=config.get_int("alter.log.dirs.replication.quota.window.num"),
            sample_ms=config.get_int("alter.log.dirs.replication.quota.window.size.seconds") * 1000.0,
        )

    def topic_configured(self, topic: str, config: Mapping[str, str], node_id: int) -> None:
        """Apply a topic's lists of throttled replicas."""
        for quota, key in ((self.leader, LEADER_REPLICAS), (self.follower, FOLLOWER_REPLICAS)):
            text = config.get(key)
            if text:
                quota.throttle(topic, text.replace(" ", "").split(","), node_id)
            else:
                quota.forget(topic)

    def forget(self, topic: str) -> None:
        """Stop throttling a topic's replicas."""
        self.leader.forget(topic)
        self.follower.forget(topic)
