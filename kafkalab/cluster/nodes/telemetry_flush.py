"""Collects the nodes' pending telemetry, so that a query sees everything that they have acknowledged."""

import logging
import time
from collections.abc import Iterable
from concurrent.futures import Future, wait
from typing import Final
from weakref import WeakKeyDictionary

from kafkalab.cluster.nodes.runner import Runner

_log = logging.getLogger(__name__)

REPORT_WAIT_S: Final = 5.0
"""How long a query waits for all nodes together."""
PAUSE_POLL_S: Final = 0.1


class TelemetryFlush:
    """Asks all nodes at the same time. May be used from any thread.

    A node that misses the deadline is skipped until it has responded. Otherwise, it would delay every query, and the requests to a frozen
    process would fill its pipe and block.
    """

    def __init__(self) -> None:
        self._overdue: WeakKeyDictionary[Runner, Future[None]] = WeakKeyDictionary()

    def run(self, runners: Iterable[Runner]) -> None:
        """Wait until each node has reported, is paused, has exited or has missed the deadline."""
        deadline = time.monotonic() + REPORT_WAIT_S
        reports = {runner: runner.request_telemetry() for runner in runners if _can_report(runner) and not self._is_overdue(runner)}
        for runner, report in reports.items():
            while _can_report(runner) and not wait([report], PAUSE_POLL_S).done:
                if time.monotonic() >= deadline:
                    _log.info("node %d does not respond, so queries use its last report", runner.spec.node_id)
                    self._overdue[runner] = report
                    break

    def _is_overdue(self, runner: Runner) -> bool:
        report = self._overdue.get(runner)
        return report is not None and not report.done()


def _can_report(runner: Runner) -> bool:
    # A custom runner_factory may make runners that report every change immediately, and do not have the method.
    return hasattr(runner, "request_telemetry") and runner.is_alive and not runner.is_paused
