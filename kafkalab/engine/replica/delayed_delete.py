"""Delayed DeleteRecords requests, which wait until every live replica has deleted the records.

The leader advances its log start offset immediately. Followers learn the new offset from their next fetch response, and confirm it in the
following request. The lowest log start offset among the live replicas is the *low watermark*. A partition's deletion is complete when the
low watermark reaches the requested offset.
"""

from collections.abc import Callable
from typing import TYPE_CHECKING, Final

from kafkalab.engine.common.errors import Errors

if TYPE_CHECKING:
    from kafkalab.engine.common.time import Timer

INVALID_LOW_WATERMARK: Final = -1


class DeletionResult:
    """The result for one partition in a DeleteRecords request."""

    __slots__ = ("error", "low_watermark", "operation", "required_offset")

    def __init__(self, error: int = 0, low_watermark: int = INVALID_LOW_WATERMARK, required_offset: int = -1) -> None:
        self.error = error
        self.low_watermark = low_watermark
        self.required_offset = required_offset
        """The deletion is complete once the partition's low watermark reaches this offset."""
        self.operation: DelayedDeletion | None = None
        """The delayed DeleteRecords request waiting on this partition, or None if there is no such request."""

    def settle(self, error: int, low_watermark: int) -> None:
        """Set the outcome of the deletion for this partition. Do nothing if the request has already timed out."""
        operation, self.operation = self.operation, None
        if operation is not None:
            self.error, self.low_watermark = error, low_watermark
            operation.partition_completed()


class DelayedDeletion:
    """A delayed DeleteRecords request, which completes once every partition has a result."""

    __slots__ = ("_remaining", "_respond", "results", "timer")

    def __init__(self, results: list[DeletionResult], remaining: int, respond: Callable[[list[DeletionResult]], None]) -> None:
        self.results = results
        self._remaining = remaining
        self._respond = respond
        self.timer: Timer | None = None

    def partition_completed(self) -> None:
        """Record that one partition has finished. Send the DeleteRecords response once all partitions have finished."""
        self._remaining -= 1
        if self._remaining == 0:
            if self.timer is not None:
                self.timer.cancel()
                self.timer = None
            self._respond(self.results)

    def expire(self) -> None:
        """Fail the unfinished partitions with a timeout error. Lagging replicas still delete the records eventually."""
        self.timer = None
        if self._remaining == 0:
            return
        self._remaining = 0
        for result in self.results:
            if result.operation is self:
                result.operation = None
                result.error = Errors.REQUEST_TIMED_OUT
        self._respond(self.results)


class DeletionWaiters:
    """The DeleteRecords requests that are waiting for one partition's low watermark to advance."""

    __slots__ = ("results",)

    def __init__(self) -> None:
        self.results: list[DeletionResult] = []
        """One entry per waiting DeleteRecords request. Entries for requests that have timed out may still be present."""

    def settle(self, low_watermark: int) -> None:
        """Complete the waiting deletions whose requested offset is at or below the low watermark."""
        waiters = [result for result in self.results if result.operation is not None]
        self.results = [result for result in waiters if result.required_offset > low_watermark]
        for result in waiters:
            if result.required_offset <= low_watermark:
                result.settle(Errors.NONE, low_watermark)

    def fail(self, error: Errors) -> None:
        """Fail all waiting deletions for this partition with the given error."""
        results, self.results = self.results, []
        for result in results:
            result.settle(error, INVALID_LOW_WATERMARK)
