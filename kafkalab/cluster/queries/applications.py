"""Cluster methods that return activity summaries for client applications."""

import threading
import time
from collections import defaultdict
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Final, get_args

from kafkalab.analysis.telemetry.applications import ApplicationSummary, Status
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.analysis.telemetry.summary_index import SummaryIndex
from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.queries.ledger import LedgerAccess
from kafkalab.cluster.queries.requests import CaptureRefused
from kafkalab.cluster.query import query
from kafkalab.common.listing import Listing
from kafkalab.common.texts import counted, joined, translatable
from kafkalab.engine.server.applications.programs import NameClaims

if TYPE_CHECKING:
    from kafkalab.cluster.runs.book import RunBook

DISCONNECT_WAIT_S: Final = 2.0
POLL_S: Final = 0.05
STATUS_TIMEOUT_S: Final = 60.0
STATUS_POLL_S: Final = 0.25
"""Longer than ``POLL_S``, because each poll flushes the nodes' telemetry and runs the diagnostics."""


def status_sentence(summary: ApplicationSummary) -> str:
    """Describe an application's status and its reason, for the message of a wait that timed out."""
    text = translatable("The status of {app} is {status}. {reason}")
    if not summary.is_certain:
        text = translatable("The status of {app} is {status} (uncertain). {reason}")
    return text.format(app=summary.label or summary.name, status=summary.status, reason=summary.status_reason)


def _label_and_name(summary: ApplicationSummary) -> str:
    return summary.key if summary.label in ("", summary.key) else f"{summary.label} ({summary.key})"


def _is_idle_remainder(summary: ApplicationSummary) -> bool:
    """Whether a summary is ``ok`` only because all the work of its clients is in the summaries of their groups."""
    return summary.part_of == summary.name and summary.status == "ok" and not (summary.writes or summary.lag)


class ApplicationQueries(LedgerAccess):
    """A cluster mixin that provides queries about client applications."""

    _closing: threading.Event
    _names_dir: Path | None
    _runs: RunBook

    @query()
    def applications(self, name: str | None = None) -> Listing[ApplicationSummary]:
        """Return a summary of each client application, including its findings. Applications that have exited are included, and the list is
        ordered by when each application first connected.

        :param name: an application's name or label, such as ``billing.py`` or ``billing``.
        :raises HostError: if capture is off.
        """
        check_types(CaptureRefused, str | None, name=name)
        findings = self.findings()
        wanted = None if name is None else self._applications_named(name)
        published = self._findings.summaries
        index = SummaryIndex(published.values())
        by_summary: defaultdict[str, list[Finding]] = defaultdict(list)
        for finding in findings:
            by_summary[index.owner_of(finding)].append(finding)
        summaries = [
            replace(summary, findings=tuple(by_summary[summary.key]))
            for summary in sorted(published.values(), key=lambda summary: (summary.started_ms, summary.part_of == summary.name))
            if wanted is None or summary.key in wanted
        ]
        dropped = self._findings.dropped_applications()
        notice = f"KafkaLab has dropped {counted(dropped, 'application', ',')} that had exited." if dropped else ""
        return Listing(summaries, f"{notice} {findings.notice}".strip())

    @query()
    def wait_for_status(self, app: str, status: Status, *, timeout: float = STATUS_TIMEOUT_S) -> ApplicationSummary:
        """Wait until an application has a status, and return its summary.

        :param app: an application name, such as ``billing.py``.
        :param status: ``ok``, ``waiting``, ``falling-behind``, ``stuck``, ``stopped``, ``failing`` or ``exited``.
        :raises HostError: if capture is off, or on timeout. The message gives the current status and its reason.
        """
        check_types(HostError, str, app=app, status=status)
        check_types(HostError, int | float, timeout=timeout)
        if status not in get_args(Status):
            text = translatable("Unknown status {status}. Use one of: {statuses}.")
            raise HostError(text.format(status=repr(status), statuses=", ".join(get_args(Status))))
        deadline = time.monotonic() + timeout
        while True:
            named = self.applications(app)
            if matching := [summary for summary in named if summary.status == status and not _is_idle_remainder(summary)]:
                return matching[0]
            remaining_s = deadline - time.monotonic()
            if not remaining_s > 0 or self._closing.wait(min(remaining_s, STATUS_POLL_S)):
                break
        if named:
            state = joined(map(status_sentence, named), " ")
        elif names := sorted(map(_label_and_name, self._findings.summaries.values())):
            state = translatable("No application has this name. The applications are: {names}.").format(names=", ".join(names))
        else:
            state = translatable("No application has connected.")
        text = translatable("Timed out after {seconds:g} s waiting for {app} to have the status {status}. {state}")
        raise HostError(text.format(seconds=timeout, app=app, status=status, state=state))

    @query(read_only=False)
    def clear_applications(self) -> None:
        """Clear all application summaries. An application that is still connected reappears with its next request."""
        self._runs.clear()
        self.flush_telemetry()
        if self._names_dir is not None:
            self._findings.examine()
            NameClaims(self._names_dir).release(keep=[summary.name for summary in self._findings.summaries.values() if summary.is_running])
        self._findings.clear_applications()

    @query(read_only=False)
    def mark_applications_exited(self, pid: int | None = None, exit_status: int | None = None) -> None:
        """Mark every disconnected application as exited, even if its process was never identified. Call this after the command being tested
        has exited.

        The brokers may still be reading the command's last requests, so this waits briefly for its connections to close.

        :param pid: the command's process id.
        :param exit_status: the command's exit status, which is shown for the application that had this process id.
        """
        check_types(CaptureRefused, int | None, pid=pid, exit_status=exit_status)
        deadline = time.monotonic() + DISCONNECT_WAIT_S
        while any(summary.is_running for summary in self.applications()) and time.monotonic() < deadline:
            time.sleep(POLL_S)
        self._findings.mark_exited(pid, exit_status)
        self._findings.examine()
