"""Cluster methods for accessing findings (detected client problems)."""

from collections.abc import Collection
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.analysis.telemetry.summary_index import SummaryIndex
from kafkalab.cluster.arguments import check_types
from kafkalab.cluster.queries.requests import CapturedRequests, CaptureRefused
from kafkalab.cluster.query import query
from kafkalab.common.listing import Listing
from kafkalab.common.texts import counted, translatable
from kafkalab.engine.protocol.names import nearest

if TYPE_CHECKING:
    from kafkalab.analysis.requests.row import Row

SKIPS_TOLD_MAX: Final = 5


class ClientFindings(CapturedRequests):
    """A mixin that gives :class:`ClusterHost` the methods for querying findings (detected client problems)."""

    @query()
    def findings(
        self, client: str | None = None, group: str | None = None, kind: str | None = None, app: str | None = None
    ) -> Listing[Finding]:
        """Return current and past findings (detected client problems). Active findings are listed first, in the same order as in the app.

        :param client: a client id.
        :param kind: the kind of finding to return, such as ``max-poll-interval``. If set, the result also includes findings that are
            normally hidden because they are explained by another finding.
        :param app: an application name, such as ``billing.py``. Pass an empty string to get findings about the cluster itself.
        :raises HostError: if request capture is disabled or ``kind`` is unknown. In the latter case, the message suggests the closest
            match.
        """
        check_types(CaptureRefused, str | None, client=client, group=group, kind=kind, app=app)
        if kind is not None:
            from kafkalab.analysis.findings.kinds import DIAGNOSES

            if kind not in (kinds := [diagnosis.kind for diagnosis in DIAGNOSES]):
                text = translatable("Unknown finding kind '{name}'. Did you mean {nearest}?")
                raise CaptureRefused(text.format(name=kind, nearest=nearest(kind, kinds)))
        self._check_capturing()
        self.flush_telemetry()
        findings = self._findings.examine() if kind is None else self._findings.of_kind(kind)
        wanted = None if app is None else self._applications_named(app, (finding.application for finding in findings))
        index = SummaryIndex(self._findings.summaries.values())
        matches = [
            finding
            for finding in findings
            if client in (None, finding.client_id, *finding.other_client_ids)
            and (wanted is None or finding.application in wanted or index.owner_of(finding) in wanted)
            and group in (None, finding.group)
        ]
        cut_kinds = ", ".join(cut for cut in self._findings.cut_kinds() if kind in (None, cut))
        notice = f"Only the latest findings of these kinds are kept: {cut_kinds}." if cut_kinds else ""
        return Listing(matches, notice, self._skips_remark(group, wanted) if kind is None and client is None else "")

    def _skips_remark(self, group: str | None, applications: Collection[str] | None) -> str:
        """Report the records that the ledger counts as skipped. The app lists them with the findings, but they have no finding."""
        from kafkalab.analysis.applications.wording import skipped_sentence

        summaries = self._findings.summaries
        own_groups = {each for name in applications or () if name in summaries for each in summaries[name].groups}
        sentences = [
            skipped_sentence(topic, counts.group, counts.skipped)
            for topic, counts in self._findings.counted_skips()
            if group in (None, counts.group) and (applications is None or counts.group in own_groups)
        ]
        if (omitted := len(sentences) - SKIPS_TOLD_MAX) > 0:
            sentences[SKIPS_TOLD_MAX:] = [f"The ledger has {counted(omitted, 'more such count', ',')}."]
        return " ".join(sentences)

    @query()
    def requests_of(self, finding: Finding) -> Listing["Row"]:
        """Return the captured requests that a finding is based on, if they are still in the capture buffer."""
        check_types(CaptureRefused, Finding, finding=finding)
        captured = self.requests(connections=True)
        rows = [row for row in captured if row.id in finding.request_ids]
        return Listing(rows, captured.notice if len(rows) < len(finding.request_ids) else "")

    @query(read_only=False)
    def clear_findings(self) -> None:
        """Clear all findings and the client activity tracked so far."""
        self.flush_telemetry()
        self._findings.clear()
