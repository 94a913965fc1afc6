"""Retries opening replicas after a storage error, with exponential backoff starting at one second."""

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from kafkalab.engine.common.time import Clock, Timer

FIRST_DELAY_MS: Final = 1_000.0
DELAY_MAX_MS: Final = 60_000.0

ReplicaKey = tuple[str, int]
"""Identifies a replica by its topic name and partition index."""


class Reopening:
    """Schedules attempts to reopen a broker's failed replicas.

    :param reopen: tries to open a replica. It must call :meth:`later` on failure or :meth:`forget` on success.
    """

    def __init__(self, clock: Clock, reopen: Callable[[ReplicaKey], None]) -> None:
        self._clock = clock
        self._reopen = reopen
        self._delays_ms: dict[ReplicaKey, float] = {}
        self._timers: dict[ReplicaKey, Timer] = {}

    def __contains__(self, key: ReplicaKey) -> bool:
        """Whether the replica has failed and has not been reopened yet."""
        return key in self._delays_ms

    def later(self, key: ReplicaKey) -> None:
        """Schedule another attempt to open a replica. The delay doubles with each attempt."""
        if key not in self._timers:
            delay_ms = self._delays_ms.get(key, FIRST_DELAY_MS)
            self._delays_ms[key] = min(2 * delay_ms, DELAY_MAX_MS)
            self._timers[key] = self._clock.call_later(delay_ms, partial(self._attempt_reopen, key))

    def _attempt_reopen(self, key: ReplicaKey) -> None:
        del self._timers[key]
        self._reopen(key)

    def forget(self, key: ReplicaKey) -> None:
        """Stop trying to reopen a replica. Called when the replica has been reopened or is no longer assigned to this broker."""
        self._delays_ms.pop(key, None)
        timer = self._timers.pop(key, None)
        if timer is not None:
            timer.cancel()

    def close(self) -> None:
        """Cancel all scheduled attempts to reopen replicas."""
        for key in list(self._timers):
            self.forget(key)
