"""A cluster's methods for findings."""

from __future__ import annotations

from typing import TYPE_CHECKING

from kafkalab.engine.cluster.arguments import check_types
from kafkalab.engine.cluster.captured_requests import CapturedRequests, CaptureRefused
from kafkalab.engine.common.texts import translatable
from kafkalab.engine.protocol.names import nearest
from kafkalab.engine.telemetry.findings import Finding

if TYPE_CHECKING:
    from kafkalab.engine.capture.row import Row


class ClientFindings(CapturedRequests):
    """A part of the cluster host."""

    def findings(self, client: str | None = None, group: str | None = None, kind: str | None = None) -> list[Finding]:
        """What is wrong with clients, or was: standing findings first, and among them warnings before hints.

        :param client: a client id.
        :param kind: such as ``max-poll-interval``.
        :raises HostError: for an unknown kind, with the nearest; or when capturing is off.
        """
        check_types(CaptureRefused, str | None, client=client, group=group, kind=kind)
        if kind is not None:
            from kafkalab.engine.findings.kinds import DIAGNOSES

            if kind not in (kinds := [diagnosis.kind for diagnosis in DIAGNOSES]):
                text = translatable("There is no kind of finding '{name}'. The nearest is {nearest}.")
                raise CaptureRefused(text.format(name=kind, nearest=nearest(kind, kinds)))
        self._check_capturing()
        self.flush_telemetry()
        return [
            finding
            for finding in self._findings.examine()
            if client in (None, finding.client_id) and group in (None, finding.group) and kind in (None, finding.kind)
        ]

    def requests_of(self, finding: Finding) -> list[Row]:
        """The requests that prove a finding, as far as they are still captured."""
        check_types(CaptureRefused, Finding, finding=finding)
        return [row for row in self.requests(connections=True) if row.id in finding.request_ids]

    def clear_findings(self) -> None:
        """Forget the findings, and what clients have done so far."""
        self.flush_telemetry()
        self._findings.clear()
