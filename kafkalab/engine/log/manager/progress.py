"""Reports progress while a broker opens or closes its logs.

With thousands of replicas or a large log to recover, startup can take many seconds. Shutdown can also take several seconds.
"""

import logging
from types import TracebackType
from typing import Final

from kafkalab.engine.common.time import Clock
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.levels import LOGS_INTERVAL_MS, LogsKey, LogsLevel, LogWork

LINE_INTERVAL_MS: Final = 2_000.0
"""The interval between progress messages in the diagnostic log. Nothing is logged if the work finishes within the first interval."""

_log: Final = logging.getLogger(__name__)


class LogProgress:
    """Tracks how many logs have been opened or closed. Use it as a context manager, or call :meth:`begin` and :meth:`end`.

    :param total: the number of logs to open or close.
    """

    def __init__(self, node_id: int, clock: Clock, sink: TelemetrySink, work: LogWork, total: int) -> None:
        self._node_id = node_id
        self._key = LogsKey(node_id)
        self._clock = clock
        self._sink = sink
        self._work: LogWork = work
        self._total = total
        self._done = 0
        self._reported_at_ms = 0.0
        self._began_at_ms = self._logged_at_ms = 0.0

    def __enter__(self) -> LogProgress:
        self.begin()
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, traceback: TracebackType | None) -> None:
        self.end()

    def begin(self) -> None:
        """Start reporting progress."""
        self._began_at_ms = self._logged_at_ms = self._clock.now_ms()
        self._report()

    def advance(self) -> None:
        """Record that another log has been opened or closed."""
        self._done += 1
        now_ms = self._clock.now_ms()
        if now_ms - self._reported_at_ms >= LOGS_INTERVAL_MS:
            self._report()
        if now_ms - self._logged_at_ms >= LINE_INTERVAL_MS:
            self._logged_at_ms = now_ms
            _log.info("broker %d: %s logs (%d of %d done)", self._node_id, self._work, self._done, self._total)

    def end(self) -> None:
        """Stop reporting progress, after the work has completed or been aborted."""
        if self._logged_at_ms != self._began_at_ms:
            seconds = (self._clock.now_ms() - self._began_at_ms) / 1000.0
            _log.info("broker %d: %s logs took %.1f s (%d of %d done)", self._node_id, self._work, seconds, self._done, self._total)
        self._sink.level(self._key, None)

    def _report(self) -> None:
        self._reported_at_ms = self._clock.now_ms()
        self._sink.level(self._key, LogsLevel(work=self._work, done=self._done, total=self._total))
