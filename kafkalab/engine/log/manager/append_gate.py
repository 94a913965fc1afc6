"""Delays appends to a log until a required disk sync completes, without blocking the event loop.

Appends are briefly blocked in three cases: while the log's topic id is synced, while a checkpoint is corrected after a truncation, and
during a flush required by ``flush.messages``. Appends that arrive in the meantime are queued, and resume when the log is unblocked.
"""

from collections import deque
from collections.abc import Callable, Collection

from kafkalab.engine.log.partition.log import Log


class _HeldAppend:
    """An append that is waiting for disk syncs on one or more logs."""

    __slots__ = ("is_running", "logs", "then")

    def __init__(self, logs: Collection[Log], then: Callable[[], None]) -> None:
        self.logs = logs
        self.then = then
        self.is_running = False


class _BlockedLog:
    """The state of a log that is blocked from accepting appends. This state is kept until the log is unblocked and all queued appends have
    run.
    """

    __slots__ = ("reasons", "waiting")

    def __init__(self) -> None:
        self.reasons = 0
        self.waiting: deque[_HeldAppend] = deque()


class AppendGate:
    """Blocks appends to logs that are waiting for a disk sync, and resumes the appends afterwards."""

    def __init__(self) -> None:
        self._logs: dict[Log, _BlockedLog] = {}
        self.awaited: dict[Log, None] = {}
        """The blocked logs that have queued appends. The log whose appends have waited longest comes first."""

    def __len__(self) -> int:
        """The number of logs that are blocked or have queued appends."""
        return len(self._logs)

    def shut(self, log: Log) -> None:
        """Block appends to a log. Calls can be nested, and each call must be matched by a call to :meth:`open`."""
        self._logs.setdefault(log, _BlockedLog()).reasons += 1

    def open(self, log: Log) -> None:
        """Undo one call to :meth:`shut`."""
        self._logs[log].reasons -= 1
        self._release(log)

    def flush(self, log: Log) -> None:
        """Flush a log, blocking appends until the flush completes."""
        self.shut(log)
        log.flush(lambda _refusal: self.open(log))

    def hold(self, logs: Collection[Log], then: Callable[[], None]) -> bool:
        """Defer an append if any of the given logs is blocked, and return whether it was deferred. For a deferred append, ``then`` is
        called once all the logs are unblocked.

        Appends waiting on the same log resume in arrival order.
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
        """Resume the appends that were waiting on this log and are not blocked by any other log."""
        logs = deque([opened])
        while logs:
            log = logs.popleft()
            shut = self._logs.get(log)
            while shut is not None and shut.waiting and self._can_run(shut.waiting[0]):
                held = shut.waiting[0]
                # Keep the running append at the head of each log's queue until it finishes. Otherwise, any new appends that it triggers
                # could run before the appends that are already waiting.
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
