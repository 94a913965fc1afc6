"""Timers for coordinator shards."""

from collections.abc import Callable

from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.coordinator.result import Command, Result


class _Entry:
    """A scheduled callback and its deadline. The underlying timer may fire early, because it is not reset when the deadline is extended."""

    __slots__ = ("command", "due_ms", "fires_ms", "timer")

    def __init__(self, command: Command, due_ms: float, timer: Timer) -> None:
        self.command = command
        self.due_ms = due_ms
        self.fires_ms = due_ms
        self.timer = timer


class TimerTable:
    """Keyed timers that run coordinator operations. Scheduling a timer replaces any existing timer with the same key.

    Extending a deadline must be cheap, because every heartbeat and offset commit extends a member's session. Only the stored deadline is
    updated. If the underlying timer fires before that deadline, it is rescheduled for the remaining time.
    """

    def __init__(self, clock: Clock, write: Callable[[Result], None]) -> None:
        self._clock = clock
        self._write = write
        self._entries: dict[tuple[str, ...], _Entry] = {}

    def schedule(self, key: tuple[str, ...], delay_ms: float, command: Command) -> None:
        """Run the command once after the delay, unless the timer is cancelled or replaced."""
        due_ms = self._clock.now_ms() + delay_ms
        entry = self._entries.get(key)
        if entry is not None:
            if entry.fires_ms <= due_ms:
                entry.command = command
                entry.due_ms = due_ms
                return
            entry.timer.cancel()
        self._entries[key] = _Entry(command, due_ms, self._clock.call_later(delay_ms, lambda: self._fire(key)))

    def is_scheduled(self, key: tuple[str, ...]) -> bool:
        """Whether a timer is scheduled for this key."""
        return key in self._entries

    def cancel(self, key: tuple[str, ...]) -> None:
        """Cancel a timer if it exists."""
        entry = self._entries.pop(key, None)
        if entry is not None:
            entry.timer.cancel()

    def cancel_all(self) -> None:
        for entry in self._entries.values():
            entry.timer.cancel()
        self._entries.clear()

    def _fire(self, key: tuple[str, ...]) -> None:
        entry = self._entries[key]
        if entry.due_ms > entry.fires_ms:
            entry.fires_ms = entry.due_ms
            entry.timer = self._clock.call_later(entry.due_ms - self._clock.now_ms(), lambda: self._fire(key))
            return
        del self._entries[key]
        result = entry.command()
        if result is not None:
            self._write(result)
