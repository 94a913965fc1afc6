"""Runs a trace on its own thread, and keeps it up to date until it is closed."""

import logging
import threading
import time
from collections.abc import Callable
from typing import Final

from kafkalab.analysis.trace.results import Trace, TraceSubject
from kafkalab.client.errors import Cancelled, ClientError
from kafkalab.records.tracing.search import TraceSearch, TraceSource

_log = logging.getLogger(__name__)

REPORT_INTERVAL_S: Final = 0.1
ROUND_INTERVAL_S: Final = 0.5


class LiveTrace:
    """Passes each new state of a search to ``on_trace``, from :attr:`thread`.

    :param is_live: if False, the thread ends after one round. It also ends when the trace reaches its limit or its byte budget.
    """

    def __init__(
        self, source: TraceSource, subject: TraceSubject, limit: int, on_trace: Callable[[Trace], None], *, is_live: bool = True
    ) -> None:
        self._source, self._subject, self._limit, self._on_trace, self._is_live = source, subject, limit, on_trace, is_live
        self._reported = Trace(subject, is_searching=True)
        self._closed = threading.Event()
        self.thread = threading.Thread(target=self._run, name="kafkalab-trace", daemon=True)

    def close(self) -> None:
        """Cancel the search. Does not block."""
        self._closed.set()

    def _run(self) -> None:
        try:
            with self._source.open(self._closed) as coverage:
                search = TraceSearch(self._source, coverage, self._subject, self._limit)
                self._round(search)
                pause_s = self._source.scope.pause_s or ROUND_INTERVAL_S
                while self._is_live and not (search.is_truncated or coverage.is_over_budget) and not self._closed.wait(pause_s):
                    self._round(search)
        except Cancelled:
            pass
        except Exception as error:
            _log.exception("a trace failed")
            self._report(self._reported._replace(is_searching=False, problems=(repr(error),)))

    def _round(self, search: TraceSearch) -> None:
        # A round that only catches up is over before its progress is due.
        due_s = time.monotonic() + (REPORT_INTERVAL_S if self._reported.is_searching else ROUND_INTERVAL_S)
        try:
            for _ in search.round():
                if self._closed.is_set():
                    return
                if time.monotonic() >= due_s:
                    self._report(search.trace(is_searching=True))
                    due_s = time.monotonic() + REPORT_INTERVAL_S
        except Cancelled:
            raise
        except ClientError as error:
            self._report(search.trace()._replace(problems=(str(error),)))
        else:
            self._report(search.trace())

    def _report(self, trace: Trace) -> None:
        if trace != self._reported and not self._closed.is_set():
            self._reported = trace
            self._on_trace(trace)
