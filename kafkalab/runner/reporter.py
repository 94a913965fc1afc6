"""Sends a run's reports to the cluster from a thread, so that a slow cluster holds up nothing else."""

import logging
import secrets
import threading
import time
from collections import deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final

from kafkalab.analysis.telemetry.evidence import PrintedException
from kafkalab.analysis.telemetry.runs import OutputLine, Run
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.runs.limits import SAMPLES_MAX, limited
from kafkalab.cluster.runs.reports import ReportedException, ReportedSample, RunReply, RunReport, RunRequest
from kafkalab.runner.buffer import wall_ms
from kafkalab.runner.outbox import ExceptionOutbox, LineOutbox

_log = logging.getLogger(__name__)

NEWS_INTERVAL_S: Final = 0.25
IDLE_INTERVAL_S: Final = 0.5
QUEUED_MAX: Final = 30
CLOSE_WAIT_S: Final = 5.0
REPLY_WAIT_S: Final = 2.0

ReportRun = Callable[[RunReport], RunReply]
"""Sends a report. It raises :class:`HostError` on failure, and the report is then sent again."""
WaitForNews = Callable[[str], bool]
"""Waits a few seconds, and returns early with True if the runner with this id should report. It may raise :class:`HostError`."""


class ReportRejected(HostError):
    """The cluster has refused a report, and would refuse it again."""


class ClusterGone(HostError):
    """The cluster has stopped."""


class Reporter:
    """Collects what is new about a run, and reports it. All methods are thread-safe, and only :meth:`exchange` and :meth:`close` wait.

    :param complete: adds the source lines to an exception that is about to be sent.
    :param on_request: called once for each of the cluster's requests.
    :param on_gone: called when the cluster has stopped. No report follows.
    :param on_clients: called with the processes that have connected, when they have changed.
    :param wait_for_news: without it, an idle run is reported at intervals, to learn of requests.
    """

    def __init__(
        self,
        report_run: ReportRun,
        *,
        complete: Callable[[PrintedException], PrintedException],
        on_request: Callable[[RunRequest], None],
        on_gone: Callable[[], None],
        on_clients: Callable[[tuple[int, ...]], None] = lambda pids: None,
        wait_for_news: WaitForNews | None = None,
    ) -> None:
        self.run_id = ""
        """The id that the cluster has given the run. Empty until it has replied."""
        self._report_run = report_run
        self._complete = complete
        self._on_request = on_request
        self._on_gone = on_gone
        self._on_clients = on_clients
        self._idle_interval_s = IDLE_INTERVAL_S if wait_for_news is None else None
        self._runner_id = secrets.token_hex(8)
        self._lock = threading.Condition()
        self._is_due = False
        self._answered_number = 0
        self._sent_s = 0.0
        self._has_ended = False
        self._start_id = ""
        self._client_pids: tuple[int, ...] = ()
        self._run: Run | None = None
        self._has_uncounted_output = False
        self._unsaved_output_reason = ""
        self._lines = LineOutbox()
        self._exceptions = ExceptionOutbox(self.note_uncounted)
        self._samples: deque[ReportedSample] = deque(maxlen=SAMPLES_MAX)
        self._queue: deque[RunReport] = deque(maxlen=QUEUED_MAX)
        self._number = 0
        self._seen_request = 0
        self._finished_request = 0
        self._rejection = ""
        self._is_closing = False
        self._thread = threading.Thread(target=self._send_all, name="kafkalab-reporter", daemon=True)
        self._thread.start()
        if wait_for_news is not None:
            threading.Thread(target=self._listen, args=(wait_for_news,), name="kafkalab-news", daemon=True).start()

    def set_run(self, run: Run, start_id: str = "") -> None:
        """Report a change to the run. Each change of state gets its own report, and an exit comes with the last output."""
        with self._lock:
            before = self._run
            if run == before:
                return
            if before is not None and not run.is_running:
                self._enqueue_exceptions(before)
            if before is not None and run.started_ms != before.started_ms:
                self._has_uncounted_output = False
                self._unsaved_output_reason = ""
            self._run = run
            self._start_id = start_id
            if before is None or run.state != before.state or run.started_ms != before.started_ms:
                self._enqueue(run, is_final=not run.is_running)
            else:
                self._is_due = True
            self._lock.notify_all()

    def add_output(self, lines: Sequence[OutputLine], exceptions: Sequence[ReportedException]) -> None:
        with self._lock:
            self._lines.add(lines)
            self._exceptions.add(exceptions)
            self._lock.notify_all()

    def note_uncounted(self) -> None:
        """Report that the present start may have printed more exceptions than were counted."""
        with self._lock:
            self._is_due |= not self._has_uncounted_output
            self._has_uncounted_output = True
            self._lock.notify_all()

    def note_unsaved(self, reason: str) -> None:
        """Report that some output of the current start could not be saved."""
        with self._lock:
            self._is_due |= reason != self._unsaved_output_reason
            self._unsaved_output_reason = reason
            self._lock.notify_all()

    def add_sample(self, sample: ReportedSample) -> None:
        with self._lock:
            self._samples.append(sample)
            self._lock.notify_all()

    def finish_request(self, request: RunRequest) -> None:
        with self._lock:
            self._finished_request = request.number
            if self._run is not None:
                self._enqueue(self._run)
            self._lock.notify_all()

    def exchange(self) -> None:
        """Send a report now, and wait for the reply. Give up if the cluster is slow."""
        with self._lock:
            number = self._number + 1
            self._is_due = True
            self._lock.notify_all()
            self._lock.wait_for(lambda: self._answered_number >= number or self._has_ended, REPLY_WAIT_S)

    def close(self) -> None:
        """Send the remaining reports, and tell the cluster that the runner has gone. Give up if the cluster is slow."""
        with self._lock:
            if self._run is not None and not self._is_closing:
                self._enqueue(self._run, is_final=True, is_last=True)
            self._is_closing = True
            self._lock.notify_all()
        self._thread.join(CLOSE_WAIT_S)

    def _enqueue_exceptions(self, run: Run) -> None:
        while self._exceptions:
            self._enqueue(run, is_final=True)

    def _enqueue(self, run: Run, *, is_final: bool = False, is_last: bool = False) -> None:
        self._number += 1
        if self._has_uncounted_output:
            run = replace(run, has_uncounted_output=True)
        if self._unsaved_output_reason:
            run = replace(run, unsaved_output_reason=self._unsaved_output_reason)
        lines = self._lines.take(time.monotonic(), is_final=is_final)
        exceptions = tuple(self._exceptions.take())
        report = RunReport(self._runner_id, self._number, run, lines, exceptions, tuple(self._samples), self._finished_request, is_last)
        self._queue.append(report._replace(start_id=self._start_id))
        self._is_due = False
        self._samples.clear()

    def _is_urgent(self) -> bool:
        return bool(self._queue) or self._is_due or self._is_closing

    def _has_output(self) -> bool:
        return bool(self._lines or self._exceptions or self._samples)

    def _next_report(self) -> RunReport | None:
        """Wait until a report is due. Return None after the last one."""
        with self._lock:
            self._lock.wait_for(lambda: self._run is not None or self._is_closing)
            if self._lock.wait_for(lambda: self._is_urgent() or self._has_output(), self._idle_interval_s):
                self._lock.wait_for(self._is_urgent, self._sent_s + NEWS_INTERVAL_S - time.monotonic())
            if not self._queue and self._run is not None and not self._is_closing:
                self._enqueue(self._run)
            if not self._queue:
                return None
            report = self._queue.popleft()
        exceptions = tuple(each._replace(exception=self._complete(each.exception)) for each in report.exceptions)
        return limited(report._replace(exceptions=exceptions), wall_ms())

    def _send_all(self) -> None:
        while (report := self._next_report()) is not None and self._deliver(report):
            with self._lock:
                self._sent_s = time.monotonic()
                self._answered_number = report.number
                self._lock.notify_all()
        with self._lock:
            self._has_ended = True
            self._lock.notify_all()

    def _listen(self, wait_for_news: WaitForNews) -> None:
        while not self._is_closing and not self._has_ended:
            # After a failure, a report shows whether the cluster is gone.
            with suppress(HostError):
                if not wait_for_news(self._runner_id):
                    continue
            self.exchange()
            time.sleep(NEWS_INTERVAL_S)

    def _deliver(self, report: RunReport) -> bool:
        """Send a report until the cluster has replied. Return False if no more reports can be sent."""
        while True:
            try:
                self._take_reply(self._report_run(report))
            except ClusterGone:
                self._on_gone()
                return False
            except ReportRejected as e:
                if str(e) != self._rejection:
                    self._rejection = str(e)
                    _log.warning("The cluster has rejected the program's output: %s Use the same KafkaLab version on both sides.", e)
            except HostError:
                if self._is_closing:
                    return False
                time.sleep(IDLE_INTERVAL_S)
                continue
            return True

    def _take_reply(self, reply: RunReply) -> None:
        self.run_id = reply.run_id
        if reply.client_pids != self._client_pids:
            self._client_pids = reply.client_pids
            self._on_clients(reply.client_pids)
        for request in reply.requests:
            if request.number > self._seen_request:
                self._seen_request = request.number
                self._on_request(request)
