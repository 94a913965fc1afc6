"""Notifies the controller when replicas on this broker go offline or come back online (KIP-112).

The notification contains only the broker id. The controller then sends a LeaderAndIsr request that covers all of the broker's replicas. The
errors in the response identify the offline replicas.
"""

import uuid
from collections.abc import Callable, Collection
from typing import Final

from kafkalab.engine.common.time import Alarm, Clock
from kafkalab.engine.replica.assignments import Replica
from kafkalab.engine.zookeeper.ensemble.client import ZooKeeperClient
from kafkalab.engine.zookeeper.ensemble.wire import SEQUENTIAL, ZkReply
from kafkalab.engine.zookeeper.znodes import paths
from kafkalab.engine.zookeeper.znodes.values import to_json

LOG_DIR_FAILURE: Final = 1
RETRY_BACKOFF_MS: Final = 500.0


class LogDirEvents:
    """Implements :class:`~kafkalab.engine.replica.assignments.DirectoryReports` for ZooKeeper mode.

    ZooKeeper does not store log directory assignments.
    """

    def __init__(self, node_id: int, client: ZooKeeperClient, clock: Clock, offline: Callable[[], Collection[tuple[str, int]]]) -> None:
        self._value = to_json({"version": 1, "broker": node_id, "event": LOG_DIR_FAILURE})
        self._client = client
        self._clock = clock
        self._offline = offline
        self._alarm = Alarm(clock)
        self._told: frozenset[tuple[str, int]] | None = frozenset()
        self._is_closed = False

    def report(self, replica: Replica, directory: uuid.UUID, on_recorded: Callable[[], None] | None = None) -> None:
        if on_recorded is not None:
            self._clock.call_later(0.0, on_recorded)
        self.check()

    def forget(self, replica: Replica) -> None:
        self.check()

    def close(self) -> None:
        self._is_closed = True
        self._alarm.cancel()

    def check(self, delay_ms: float = 0.0) -> None:
        """Write a notification if the set of offline replicas has changed since the last notification."""
        if not self._alarm.is_set and not self._is_closed:
            self._alarm.set(delay_ms, self._notify)

    def _notify(self) -> None:
        if (offline := frozenset(self._offline())) != self._told:
            self._told = offline
            self._client.create(f"{paths.LOG_DIR_EVENTS}/log_dir_event_", self._value, self._created, flags=SEQUENTIAL)

    def _created(self, reply: ZkReply) -> None:
        if reply.error:
            self._told = None
            self.check(RETRY_BACKOFF_MS)
