"""Holds appends to a log while something must reach the disk first, without blocking the node's event loop.

A log is shut for a moment when its topic id is not synced yet, when a checkpoint must be corrected after a truncation, and for a
flush that ``flush.messages`` requires. Appends that arrive meanwhile are queued, and continue when the log is open again.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Collection

from kafkalab.engine.log.partition.log import Log


class _HeldAppend:
    """An append that waits for one or more logs."""

    __slots__ = ("is_running", "logs", "then")

    def __init__(self, logs: Collection[Log], then: Callable[[], None]) -> None:
        self.logs = logs
        self.then = then
        self.is_running = False


class _ShutLog:
    """The state of a log until it is open and its queue is empty."""

    __slots__ = ("reasons", "waiting")

    def __init__(self) -> None:
        self.reasons = 0
        self.waiting: deque[_HeldAppend] = deque()


class AppendGate:
    """Which of a broker's logs are shut, and which appends wait for them."""

    def __init__(self) -> None:
        self._logs: dict[Log, _ShutLog] = {}
        self.awaited: dict[Log, None] = {}
        """Shut logs that appends wait for, the longest awaited first."""

    def __len__(self) -> int:
        """The number of logs that are shut or have queued appends."""
        return len(self._logs)

    def shut(self, log: Log) -> None:
        """Hold appends to a log. It opens when :meth:`open` has been called as often as this method."""
        self._logs.setdefault(log, _ShutLog()).reasons += 1

    def open(self, log: Log) -> None:
        """Take back one call of :meth:`shut`."""
        self._logs[log].reasons -= 1
        self._release(log)

    def flush(self, log: Log) -> None:
        """Flush a log and hold appends to it until then."""
        self.shut(log)
        log.flush(lambda _refusal: self.open(log))

    def hold(self, logs: Collection[Log], then: Callable[[], None]) -> bool:
        """Return whether one of these logs is shut. If so, ``then`` is called when all of them are open.

        Appends that are held for the same log continue in the order in which they arrived.
        """
        if not self._logs:
            return False
        shut = [log for log in dict.fromkeys(logs) if log in self._logs]
        if not shut:
            return False
        held = _HeldAppend(shut, then)
        for log in shut:
            self._logs[log].waiting.append(held)
            self.awaited[log] = None
        return True

    def _release(self, opened: Log) -> None:
        """Run the appends that waited for this log and wait for no other."""
        logs = deque([opened])
        while logs:
            log = logs.popleft()
            shut = self._logs.get(log)
            while shut is not None and shut.waiting and self._can_run(shut.waiting[0]):
                held = shut.waiting[0]
                # It stays at the head of its queues while it runs, so that new appends which it causes are queued behind the others.
                held.is_running = True
                held.then()
                for other in held.logs:
                    self._logs[other].waiting.popleft()
                    logs.append(other)
            if shut is not None and not shut.reasons and not shut.waiting:
                self._logs.pop(log, None)
                self.awaited.pop(log, None)

    def _can_run(self, held: _HeldAppend) -> bool:
        logs = [self._logs[log] for log in held.logs]
        return not held.is_running and all(not log.reasons and log.waiting[0] is held for log in logs)
