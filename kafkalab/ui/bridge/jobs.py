"""Background jobs for the UI, with results, progress and cancellation. All callbacks run in the Qt thread."""

import logging
import threading
from collections.abc import Callable
from functools import partial
from typing import Any

from PySide6.QtCore import QObject, Signal
from shiboken6 import isValid

from kafkalab.ui.bridge.relay import application_relay
from kafkalab.ui.bridge.repeats import Repeats

_log = logging.getLogger(__name__)


class JobCancelled(Exception):
    """Raised in the worker to abort a cancelled job."""


class Job:
    """A handle to a background job. The worker uses it to report progress, and the UI uses it to cancel."""

    def __init__(
        self,
        text: str,
        post: Callable[[Job, Callable[[], object]], None],
        on_progress: Callable[[Any], object] | None,
        on_item: Callable[[Any], object] | None,
    ) -> None:
        self.text = text
        self.cancelled = threading.Event()
        self.is_running = True
        """True until the Qt thread is notified that the job has finished."""
        self._post = post
        self._on_progress = on_progress
        self._on_item = on_item
        self._lock = threading.Lock()
        self._progress: list[object] = []  # the latest progress value, if not yet delivered

    def cancel(self) -> None:
        """Request cancellation. No more progress, items, results or errors are delivered."""
        self.cancelled.set()

    def check(self) -> None:
        """Raise :class:`JobCancelled` if the job is cancelled."""
        if self.cancelled.is_set():
            raise JobCancelled

    def report(self, progress: object) -> None:
        """Report progress. If the Qt thread is busy, only the latest value is delivered."""
        with self._lock:
            is_pending = bool(self._progress)
            self._progress = [progress]
        if not is_pending:
            self._post(self, self._deliver_progress)

    def send(self, item: object) -> None:
        """Deliver a partial result. Every item is delivered, in the order sent."""
        if self._on_item is not None:
            self._post(self, partial(self._on_item, item))

    def _deliver_progress(self) -> None:
        with self._lock:
            progress = self._progress.pop()
        if self._on_progress is not None:
            self._on_progress(progress)


class Jobs(QObject):
    """Runs each job in a daemon thread, so that an unresponsive server cannot block other jobs or prevent the app from exiting."""

    changed = Signal()
    failed = Signal(object, object)  # (Job, Exception); emitted for jobs without ``on_error``
    changing = Signal(str)
    """Emitted with a job's text when it starts, if it may change the cluster."""

    def __init__(self, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._running: list[Job] = []
        self._repeats = Repeats[Job]()
        self._closed = False
        self._relay = application_relay()

    @property
    def running(self) -> list[Job]:
        """The unfinished jobs, oldest first."""
        return list(self._running)

    def start[Result](
        self,
        work: Callable[[Job], Result],
        *,
        text: str = "",
        only_reads: bool = False,
        request: object = None,
        owner: QObject | None = None,
        on_result: Callable[[Result], object] | None = None,
        on_error: Callable[[Exception], object] | None = None,
        on_progress: Callable[[Any], object] | None = None,
        on_item: Callable[[Any], object] | None = None,
        on_end: Callable[[], object] | None = None,
    ) -> Job:
        """Run ``work`` in the background.

        :param text: shown in the status bar while the job runs. Every job that changes the cluster needs one.
        :param only_reads: whether the job leaves the cluster unchanged. Otherwise, a job with a text is a change that Undo stops at.
        :param request: identifies what a button asks for. A repeat of it starts nothing, calls nothing and returns the first job.
        :param owner: the job is canceled when this object is destroyed.
        :param on_end: called last, even after an error or cancellation.
        """
        if request is not None and (first := self._repeats.repeated(request)) is not None:
            return first
        job = Job(text, self._post, on_progress, on_item)
        if request is not None:
            self._repeats.begin(request, job)
        self._running.append(job)
        watch = None if owner is None else owner.destroyed.connect(lambda: job.cancel())
        if self._closed:
            job.cancel()

        def end(outcome: Callable[[], object] | None, has_failed: bool) -> None:
            self._repeats.end(job, has_failed=has_failed)
            job.is_running = False
            self._running.remove(job)
            self.changed.emit()
            if self._closed or (owner is not None and not isValid(owner)):
                return
            if watch is not None:
                QObject.disconnect(watch)
            if outcome is not None and not job.cancelled.is_set():
                outcome()
            if on_end is not None:
                on_end()

        def run() -> None:
            outcome: Callable[[], object] | None = None
            has_failed = True
            try:
                job.check()
                result = work(job)
                has_failed = False
                outcome = None if on_result is None else partial(on_result, result)
            except JobCancelled:
                pass
            except Exception as error:  # handled in the Qt thread
                outcome = partial(on_error or partial(self._fail, job), error)
            self._relay.post_to(self, partial(end, outcome, has_failed))

        if text and not only_reads:
            self.changing.emit(text)
        threading.Thread(target=run, name="window-job", daemon=True).start()
        self.changed.emit()
        return job

    def close(self) -> None:
        """Cancel all running jobs. Any job that is started afterwards is cancelled too."""
        self._closed = True
        for job in self.running:
            job.cancel()

    def _fail(self, job: Job, error: Exception) -> None:
        _log.error("%s failed", job.text or "background work", exc_info=error)
        self.failed.emit(job, error)

    def _post(self, job: Job, deliver: Callable[[], object]) -> None:
        self._relay.post_to(self, lambda: None if job.cancelled.is_set() else deliver())
