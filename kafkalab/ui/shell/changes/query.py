"""Runs cluster queries in the background."""

import time
from collections.abc import Callable
from math import inf
from typing import Final

from PySide6.QtCore import QObject

from kafkalab.client.client import KafkaClient
from kafkalab.ui.bridge.jobs import Job
from kafkalab.ui.language import tr_message
from kafkalab.ui.shell.context import WindowContext

CLIENT_ID: Final = "kafkalab-window-admin"
TIMEOUT_S: Final = 10.0


class Query:
    """Runs one query at a time. Starting a new query cancels the previous one and discards its result."""

    def __init__(self, context: WindowContext, owner: QObject, on_error: Callable[[str], object]) -> None:
        self._context = context
        self._owner = owner
        self._on_error = on_error
        self._job: Job | None = None
        self._asked_at = -inf

    def ask[T](self, work: Callable[[KafkaClient], T], on_result: Callable[[T], object]) -> None:
        """Run ``work`` in a thread, and deliver its result or its error in the Qt thread."""
        self.cancel()
        self._asked_at = time.monotonic()
        gateway = self._context.gateway

        def run(job: Job) -> T:
            access = gateway.access()
            with KafkaClient(
                access.bootstrap_servers, CLIENT_ID, timeout_s=TIMEOUT_S, cancel=job.cancelled, security=access.security
            ) as client:
                return work(client)

        self._job = self._context.jobs.start(
            run, owner=self._owner, on_result=on_result, on_error=lambda error: self._on_error(tr_message(str(error)))
        )

    def cancel(self) -> None:
        """Cancel the pending query. The next query may then start immediately, without waiting for the polling interval."""
        if self._job is not None:
            self._job.cancel()
        self._job, self._asked_at = None, -inf

    def is_due(self, interval_s: float) -> bool:
        """Whether the last query has finished and was started at least ``interval_s`` ago."""
        return (self._job is None or not self._job.is_running) and time.monotonic() - self._asked_at >= interval_s
