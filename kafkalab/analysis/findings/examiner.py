"""Periodically runs the diagnostic checks on new data, and collects the problems that they find."""

from __future__ import annotations

import logging
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from operator import attrgetter
from typing import Any

from kafkalab.analysis.findings.causes import root_causes
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis
from kafkalab.analysis.findings.kinds import DIAGNOSES
from kafkalab.analysis.findings.quiet import QuietConnections
from kafkalab.analysis.findings.sampling import Sampler, Seen
from kafkalab.analysis.findings.schema_catalog import SchemaCatalog
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.ranking import ranked_findings
from kafkalab.compat.modules import logger_name
from kafkalab.engine.telemetry.applications import LedgerUpdate
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.findings import Finding
from kafkalab.engine.telemetry.levels import Level, LevelKey
from kafkalab.engine.telemetry.ring import Cursor, RingUpdate

_log = logging.getLogger(logger_name(__name__))


class Examiner:
    """Runs the diagnostic checks. Not thread-safe. The caller supplies the current time."""

    def __init__(self, kinds: Sequence[type[ClientDiagnosis]] = DIAGNOSES) -> None:
        self._kinds = kinds
        self._sampler = Sampler()
        self._cluster = ClusterMirror()
        self.applications = self._cluster.applications
        self._has_failed: set[str] = set()
        self.clear()

    @property
    def cursor(self) -> Cursor:
        """The position in the request capture buffer where the next read starts."""
        return self._sampler.cursor

    def clear(self) -> None:
        """Clear all findings and the state that they were derived from."""
        self._cluster.faults.clear()
        self._quiet = QuietConnections()
        self._diagnoses = [kind(self._cluster) for kind in self._kinds]
        self._readers: defaultdict[int, list[ClientDiagnosis]] = defaultdict(list)
        for diagnosis in self._diagnoses:
            for api in diagnosis.apis:
                self._readers[api].append(diagnosis)

    def examine(
        self,
        update: RingUpdate,
        events: Iterable[Event],
        levels: Mapping[LevelKey, Level | None],
        now_ms: float,
        ledger: Iterable[LedgerUpdate] = (),
        schemas: SchemaCatalog | None = None,
    ) -> None:
        """Run all diagnostic checks on the data received since the previous call."""
        cluster = self._cluster
        cluster.now_ms, cluster.schemas = now_ms, schemas
        cluster.take_levels(levels)
        # Requests that a node reads together have the same timestamp. To break ties by id, sort by id first and then do a stable sort by
        # time.
        news: list[Seen | Event] = [*sorted(self._sampler.take(update, now_ms), key=attrgetter("id")), *events]
        for new in sorted(news, key=attrgetter("at_ms")):
            if isinstance(new, Seen):
                self._take_row(new)
            else:
                self._quiet.take_event(now_ms)
                cluster.take_event(new)
                for diagnosis in self._diagnoses:
                    if isinstance(new, diagnosis.events):
                        self._run_guarded(diagnosis.on_event, new)
        for ledger_update in ledger:
            self._run_guarded(self.applications.take_ledger, ledger_update)
        self._run_guarded(self.applications.settle, now_ms)
        for diagnosis in self._diagnoses:
            self._run_guarded(diagnosis.review)
            diagnosis.expire_stale()
        self._run_guarded(self._apply_causes, now_ms)
        if cluster.departures.is_due(now_ms):
            self._run_guarded(self._forget_departed, now_ms)

    def _take_row(self, seen: Seen) -> None:
        cluster = self._cluster
        # Statuses depend on the time of each fetch, so the applications get the quiet ones too.
        self._run_guarded(cluster.take_row, seen)
        is_quiet = self._quiet.take_row(seen, cluster.now_ms)
        is_ruled = seen.row.rule is not None
        for diagnosis in self._readers.get(seen.row.api_key, ()):
            if is_quiet and not diagnosis.includes_quiet_fetches:
                continue
            if diagnosis.skips_excused_requests and cluster.excuses(seen.client.application):
                continue
            if diagnosis.includes_faulted_requests or not is_ruled:
                self._run_guarded(diagnosis.on_request, seen)

    def _forget_departed(self, now_ms: float) -> None:
        in_use = set(self._cluster.names_in_use())
        for diagnosis in self._diagnoses:
            for finding in diagnosis.findings.values():
                if not finding.is_over:
                    in_use.update((finding.topic, finding.group, finding.subject))
        self._cluster.departures.sweep([self._sampler, self._quiet, *self._diagnoses], in_use, now_ms)

    def _apply_causes(self, now_ms: float) -> None:
        self.applications.take_causes([cause for diagnosis in self._diagnoses for cause in diagnosis.causes()], now_ms)

    def findings(self, kind: str | None = None) -> list[Finding]:
        """Return one finding per root cause, most urgent first.

        :param kind: return only findings of this kind, including any that are normally hidden as symptoms of another finding.
        """
        found = (finding for diagnosis in self._diagnoses if kind in (None, diagnosis.kind) for finding in diagnosis.findings.values())
        summaries = self.applications.summaries.values()
        return ranked_findings(summaries, root_causes(found, summaries))

    def cut_kinds(self) -> list[str]:
        """Return the kinds of which findings were dropped, because there were too many."""
        return [diagnosis.kind for diagnosis in self._diagnoses if diagnosis.findings.has_evicted]

    def _run_guarded(self, step: Callable[..., None], *arguments: Any) -> None:
        """Run one step of a diagnostic check and catch any exception. A repeated failure is logged only once.

        Clients can send arbitrary data, which may cause a check to raise an exception. The other checks must still run.
        """
        try:
            step(*arguments)
        except Exception:
            if step.__qualname__ not in self._has_failed:
                self._has_failed.add(step.__qualname__)
                _log.exception("%s failed", step.__qualname__)
