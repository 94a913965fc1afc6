"""What the runs of containers and relays share: a reporter, and requests that become ``docker`` commands."""

import queue
import threading
from collections.abc import Callable
from dataclasses import replace
from typing import Any

from kafkalab.analysis.telemetry.evidence import PrintedException
from kafkalab.analysis.telemetry.runs import Run
from kafkalab.cluster.runs.reports import RunAction, RunRequest
from kafkalab.runner.reporter import Reporter, ReportRun


class DockerRun:
    """A run whose state is Docker's.

    :param refresh: reads the project's state, and passes it to all runs before it returns.
    """

    def __init__(self, run: Run, report_run: ReportRun, refresh: Callable[[], object]) -> None:
        self.run = run
        self._refresh = refresh
        self._lock = threading.RLock()
        self._requests: queue.SimpleQueue[RunRequest | None] = queue.SimpleQueue()
        self._reporter = Reporter(report_run, complete=self._complete, on_request=self._requests.put, on_gone=lambda: None)
        threading.Thread(target=self._execute_requests, name="kafkalab-requests", daemon=True).start()

    def close(self) -> None:
        """Send the last report. The containers are left alone."""
        self._requests.put(None)
        self._reporter.close()

    def _change(self, **fields: Any) -> None:
        with self._lock:
            self.run = replace(self.run, **fields)
            self._reporter.set_run(self.run)

    def _complete(self, exception: PrintedException) -> PrintedException:
        return exception

    def _execute(self, action: RunAction) -> None:
        raise NotImplementedError

    def _execute_requests(self) -> None:
        while (request := self._requests.get()) is not None:
            self._execute(request.action)
            self._reporter.finish_request(request)
