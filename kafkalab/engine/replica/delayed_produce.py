"""Produce requests with acks=all, which wait until their records are committed.

The results wait at their partitions until the high watermark advances or the leader resigns; the deadline is
a timer. Each request is answered exactly once.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Protocol, TypeAlias

from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    import uuid

    from kafkalab.engine.common.ids import TopicPartition
    from kafkalab.engine.common.time import Timer
    from kafkalab.engine.log.partition.log import AppendInfo


class NamedPartition(Protocol):
    """What the ledger needs of a hosted partition."""

    topic_id: uuid.UUID
    topic_partition: TopicPartition


StoredBatch: TypeAlias = "tuple[NamedPartition, int, int, AppendInfo, bytes, float]"
"""A client's batch in a log: partition, leader epoch, acks, offsets, the client's bytes, and the monotonic time. A tuple for speed."""


@dataclass(slots=True, eq=False)
class ProduceResult:
    """The result for one partition of a produce request."""

    error: int = 0
    base_offset: int = -1
    append_time_ms: int = -1
    """The log append time, -1 if the records keep their own timestamps."""
    log_start_offset: int = -1
    batch: StoredBatch | None = None
    """For the ledger. It stays if an error follows the append."""
    message: str | None = None
    record_errors: Sequence[tuple[int, str]] = ()
    """The invalid records: index in the batch and message."""
    required_offset: int = -1
    """The high watermark that acks=all waits for."""
    operation: DelayedProduce | None = None
    """Set while the result is open."""


class DelayedProduce:
    """A produce request with acks=all, until the result of each partition is known."""

    __slots__ = ("client_id", "is_internal", "remaining", "respond", "results", "timer")

    def __init__(
        self, results: list[ProduceResult], remaining: int, respond: Callable[[list[ProduceResult]], None], client_id: str | None
    ) -> None:
        self.results = results
        self.remaining = remaining
        self.respond = respond
        self.client_id = client_id
        self.is_internal = client_id is None
        """A coordinator's own write: it succeeds once committed, even if the ISR has become too small."""
        self.timer: Timer | None = None

    def settle(self, result: ProduceResult, error: int, message: str | None = None) -> None:
        """Complete one result. The last one sends the response."""
        result.operation = None
        if error:
            result.error = error
            result.message = message
        self.remaining -= 1
        if self.remaining == 0:
            if self.timer is not None:
                self.timer.cancel()
                self.timer = None
            self.respond(self.results)

    def expire(self) -> None:
        """The deadline has passed: open results time out. Their records may still be committed later."""
        self.timer = None
        if self.remaining == 0:
            return
        for result in self.results:
            if result.operation is self:
                result.operation = None
                result.error = Errors.REQUEST_TIMED_OUT
        self.remaining = 0
        self.respond(self.results)


class ProduceWaiters:
    """The open results of one partition, in the order of the offsets that they require."""

    __slots__ = ("results",)

    def __init__(self) -> None:
        self.results: deque[ProduceResult] = deque()
        """May begin with results that have timed out."""

    def add(self, result: ProduceResult) -> None:
        """Let a result wait for its required offset."""
        results = self.results
        if results and results[-1].required_offset > result.required_offset:
            # A repeated batch whose first copy is not committed yet: rare.
            self.results = deque(sorted([*results, result], key=lambda one: one.required_offset))
        else:
            while results and results[0].operation is None:
                results.popleft()
            results.append(result)

    def pop_committed(self, high_watermark: int) -> ProduceResult | None:
        """Take out the first open result whose records are committed.

        One at a time, because its response may append and commit more.
        """
        results = self.results
        while results and (results[0].required_offset <= high_watermark or results[0].operation is None):
            result = results.popleft()
            if result.operation is not None:
                return result
        return None

    def fail(self, error: Errors) -> None:
        """Complete all open results with an error."""
        results, self.results = self.results, deque()
        for result in results:
            if result.operation is not None:
                result.operation.settle(result, error)
