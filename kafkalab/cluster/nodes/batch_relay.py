"""Sends captured requests and ledger reports from a node's process to the parent process. The node never blocks on the pipe."""

import threading
import uuid
from collections import deque
from collections.abc import Callable, Sequence
from typing import Final

from kafkalab.engine.telemetry.ledger_reports import NodeReport
from kafkalab.engine.telemetry.ring import CapturedBatch, RowChunk, size_of

WAITING_BYTES_MAX: Final = 32_000_000
"""The maximum total size of captured requests waiting to be sent to the host process. Above this limit, the oldest requests are dropped.

The queue grows whenever the host process stops reading, for example while that process is paused at a breakpoint.
"""
WAITING_REPORTS_MAX: Final = 1_200
"""The maximum number of queued ledger reports. This is enough for ten minutes of activity."""


class BatchRelay:
    """Merges queued batches of captured requests, and sends them to the :class:`ClusterHost` from a background thread."""

    def __init__(self, node_id: int, send: Callable[[str, object], None]) -> None:
        self._node_id = node_id
        self._send = send
        self._has_news = threading.Condition()
        self._sending = threading.Lock()
        self._reset()
        self._is_closed = False
        self._thread = threading.Thread(target=self._run, name="kafkalab-capture", daemon=True)
        self._thread.start()

    def _reset(self) -> None:
        self._finished: deque[RowChunk] = deque()
        self._unfinished: dict[int, Sequence[RowChunk]] = {}
        self._topic_names: dict[uuid.UUID, str] = {}
        self._reports: list[NodeReport] = []
        self._size_bytes = self._dropped = 0
        self._is_empty = True

    def add(self, batch: CapturedBatch) -> None:
        """Queue a batch of captured requests without blocking."""
        with self._has_news:
            self._finished += batch.finished
            self._unfinished.update(batch.unfinished)
            self._topic_names.update(batch.topic_names)
            self._size_bytes += size_of(batch.finished)
            while self._size_bytes > WAITING_BYTES_MAX:
                oldest = self._finished.popleft()
                self._size_bytes -= size_of([oldest])
                self._dropped += oldest.row_count
            self._is_empty = False
            self._has_news.notify()

    def add_report(self, report: NodeReport) -> None:
        """Queue a ledger report without blocking."""
        with self._has_news:
            if len(self._reports) < WAITING_REPORTS_MAX:
                self._reports.append(report)
            else:
                self._reports[-1] = self._reports[-1]._replace(has_gap=True)
            self._is_empty = False
            self._has_news.notify()

    def send_now(self) -> None:
        """Block until all queued batches are sent."""
        with self._sending:
            with self._has_news:
                if self._is_empty:
                    return
                batch = CapturedBatch(self._node_id, self._finished, self._unfinished, self._topic_names, self._dropped)
                reports = self._reports
                self._reset()
            if any(batch[1:]):
                self._send("capture", batch)
            for report in reports:
                self._send("tally", report)

    def close(self) -> None:
        """Flush the queue and stop the thread."""
        with self._has_news:
            self._is_closed = True
            self._has_news.notify()
        self._thread.join()
        self.send_now()

    def _run(self) -> None:
        while not self._is_closed:
            with self._has_news:
                self._has_news.wait_for(lambda: self._is_closed or not self._is_empty)
            self.send_now()
