"""Holds fetch requests on the leader until new records arrive."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from kafkalab.engine.common.time import Clock, Timer

if TYPE_CHECKING:
    from kafkalab.engine.protocol.messages import FetchResponse


@dataclass(slots=True, eq=False)
class DelayedFetch:
    """A fetch request that is waiting in the purgatory. It holds the fetch position, the follower's last known high watermark and the
    response callback.
    """

    offset: int
    high_watermark: int
    max_bytes: int
    respond: Callable[[FetchResponse.Body], None]
    timer: Timer | None = None


class FetchPurgatory:
    """The leader's delayed fetches, oldest first. Each fetch completes exactly once, when new records arrive or its deadline passes."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._fetches: dict[DelayedFetch, None] = {}

    def __len__(self) -> int:
        return len(self._fetches)

    def add(self, fetch: DelayedFetch, max_wait_ms: float, on_deadline: Callable[[DelayedFetch], None]) -> None:
        """Delay a fetch for up to ``max_wait_ms``."""

        def expire() -> None:
            if fetch in self._fetches:
                del self._fetches[fetch]
                on_deadline(fetch)

        self._fetches[fetch] = None
        fetch.timer = self._clock.call_later(max_wait_ms, expire)

    def release(self, answer: Callable[[DelayedFetch], FetchResponse.Body | None]) -> None:
        """Try to complete each delayed fetch. ``answer`` returns the response for a fetch, or None if the fetch should keep waiting."""
        for fetch in tuple(self._fetches):
            # Skip fetches that were already completed as a side effect of an earlier response in this loop.
            body = answer(fetch) if fetch in self._fetches else None
            if body is not None:
                self.forget(fetch)
                fetch.respond(body)

    def forget(self, fetch: DelayedFetch) -> None:
        """Remove a completed fetch."""
        self._fetches.pop(fetch, None)
        if fetch.timer is not None:
            fetch.timer.cancel()

    def clear(self) -> list[DelayedFetch]:
        """Remove and return all fetches. The caller must respond to them."""
        fetches = list(self._fetches)
        for fetch in fetches:
            self.forget(fetch)
        return fetches
