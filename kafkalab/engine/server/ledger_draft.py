"""Accumulates the produce and fetch activity on a broker's connections until it is reported to the ledger."""

from collections.abc import Callable, Iterable
from typing import Final

from kafkalab.engine.record.batch import HEADER_BYTES, read_header
from kafkalab.engine.replica.delayed_produce import NamedPartition
from kafkalab.engine.replica.fetched_holes import HoleFinder
from kafkalab.engine.replica.partition import HostedPartition
from kafkalab.engine.server.node_context import NodeContext
from kafkalab.engine.telemetry.ledger_reports import (
    Attempt,
    ConnectionId,
    Given,
    GroupOffset,
    LeaderBounds,
    LogPlace,
    Rejection,
    WrittenRuns,
)

BATCH_BYTES_MAX: Final = 32_000_000
"""The maximum amount of batch data in one ledger report. After this limit is reached, only batch headers are added."""
MET_MAX: Final = 50_000


def place_of(partition: NamedPartition) -> LogPlace:
    """Return the identifier that the ledger uses for a partition hosted on this broker."""
    return LogPlace(partition.topic_id.int, *partition.topic_partition)


class ReportDraft:
    """Accumulates the data for the broker's next report on produced and consumed records. It also gives the per-connection trackers access
    to the broker's partitions and clock.
    """

    def __init__(self, context: NodeContext) -> None:
        self.node_id = context.spec.node_id
        self.clock = context.machine.clock
        self.image = context.image
        self.partition: Callable[[tuple[str, int]], HostedPartition | None] = lambda key: None
        """Looks up a partition hosted on this broker."""
        self._met: dict[tuple[tuple[str, str], tuple[str, int]], None] = {}
        self._begin_report()

    def _begin_report(self) -> None:
        self.written: list[WrittenRuns] = []
        self.rejections: list[Rejection] = []
        self.given: list[Given] = []
        self.given_internal: list[Given] = []
        self.started: list[Given] = []
        self.stopped: list[tuple[ConnectionId, bool]] = []
        self.last_acquired: dict[tuple[str, LogPlace], int] = {}
        """Maps each (share group, partition) pair to an index in ``given``. The index points to the latest delivery that was not a
        redelivery.
        """
        self.hole_finder = HoleFinder()
        self.internal_hole_finder = HoleFinder()
        """Has its own budget, so that a reader of an internal topic cannot make the ledger's counts inexact."""
        self.group_offsets: dict[object, GroupOffset] = {}
        """Only the last commit for each group and partition is reported."""
        self.left: list[tuple[ConnectionId, float]] = []
        self.deleted_groups: list[str] = []
        self._attempts: list[Attempt] = []
        self._batch_bytes = 0
        self._leaders: list[LeaderBounds] = []
        self._markers: list[tuple[LogPlace, int]] = []
        self._deleted_topics: list[int] = []

    def wall_offset_ms(self) -> float:
        """Return the offset between the running clock and this machine's wall clock. Add it to a monotonic time to get the wall-clock
        time. Injected clock skew is ignored.
        """
        return self.clock.wall_ms() - self.clock.offset_ms - self.clock.now_ms()

    def place(self, name: str, index: int) -> LogPlace | None:
        """Return the :class:`LogPlace` that identifies a partition, or None if the partition is not in this broker's metadata."""
        topic = self.image.topic(name)
        return None if topic is None or index not in topic.partitions else LogPlace(topic.topic_id.int, name, index)

    def meet(self, client: tuple[str, str], key: tuple[str, int]) -> bool:
        """Record that a client, identified by its application and client id, wrote to a partition. Return whether it has written to that
        partition before.
        """
        is_known = (client, key) in self._met
        if len(self._met) >= MET_MAX:
            self._met.clear()
        self._met[client, key] = None
        return is_known

    def part(self, client: tuple[str, str], keys: Iterable[tuple[str, int]]) -> None:
        """Record that a client received all responses for these partitions before it disconnected. The client is therefore not expected to
        retry any batches when it reconnects.
        """
        for key in keys:
            self._met.pop((client, key), None)

    def add_attempt(self, attempt: Attempt) -> None:
        """Add one produce attempt for a batch to the ledger report."""
        if self._batch_bytes > BATCH_BYTES_MAX or read_header(attempt.batch).producer_id >= 0:
            attempt = attempt._replace(batch=attempt.batch[:HEADER_BYTES])
        self._batch_bytes += len(attempt.batch)
        self._attempts.append(attempt)
