"""Periodically runs the diagnostic checks on new data, and collects the problems that they find."""

import logging
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from operator import attrgetter
from typing import Any, Final, NamedTuple

from kafkalab.analysis.findings.causes import root_causes
from kafkalab.analysis.findings.diagnosis import ClientDiagnosis
from kafkalab.analysis.findings.kinds import DIAGNOSES
from kafkalab.analysis.findings.quiet import QuietConnections
from kafkalab.analysis.findings.recent import Recent
from kafkalab.analysis.findings.sampling import Sampler, Seen
from kafkalab.analysis.findings.schema_catalog import SchemaCatalog
from kafkalab.analysis.findings.timestamps import with_times
from kafkalab.analysis.findings.view import ClusterMirror
from kafkalab.analysis.ranking import ranked_findings
from kafkalab.analysis.telemetry.applications import ApplicationSummary, LedgerUpdate
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.analysis.telemetry.runs import RunKey
from kafkalab.engine.telemetry.events import Event
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.ring import Cursor, RingUpdate
from kafkalab.engine.telemetry.view import LevelChanges

_log = logging.getLogger(__name__)

SLEEP_MS_MIN: Final = 2_500.0
"""From this jump of the wall clock on, a client's own timeouts may have expired. It is less than the shortest gap in the running clock."""
RUN_TIMES_MAX: Final = 1_000


class _ConvertedSummary(NamedTuple):
    steady: ApplicationSummary
    wall: ApplicationSummary


class Examiner:
    """Runs the diagnostic checks. Not thread-safe. The caller supplies the current time.

    The inputs and the results have wall-clock times. The checks and ``applications`` see only steady times.
    """

    def __init__(self, kinds: Sequence[type[ClientDiagnosis]] = DIAGNOSES) -> None:
        self._kinds = kinds
        self._cluster = ClusterMirror()
        self._time = self._cluster.time
        self._sampler = Sampler(self._time)
        self._run_times: Recent[float, float] = Recent(RUN_TIMES_MAX)
        self._wall_summaries: dict[str, _ConvertedSummary] = {}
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
        *,
        wall_offset_ms: float = 0.0,
    ) -> None:
        """Run all diagnostic checks on the data received since the previous call.

        :param wall_offset_ms: the wall clock's time minus that of the running clock. A change means that the wall clock has jumped.
        """
        cluster = self._cluster
        jump_ms = self._time.advance(now_ms, wall_offset_ms)
        now_ms = cluster.now_ms = self._time.now_ms
        cluster.schemas = schemas
        if jump_ms >= SLEEP_MS_MIN:
            cluster.faults.take_sleep(now_ms)
        cluster.take_levels(self._steady_levels(levels))
        if self._time.has_jumped:
            events = with_times(list(events), self._time.from_wall)
            ledger = with_times(list(ledger), self._time.from_wall)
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

    def _steady_levels(self, levels: Mapping[LevelKey, Level | None]) -> Mapping[LevelKey, Level | None]:
        steady = dict(levels)
        if self._time.has_jumped:
            steady = {key: with_times(level, self._time.from_wall) for key, level in levels.items()}
        for key, run in LevelChanges(levels).of(RunKey):
            steady[key] = with_times(run, self._steady_run_time)
        return steady

    def _steady_run_time(self, wall_ms: float) -> float:
        """A new start time means a restart, so a time must keep its first meaning when a clock that was set back shows it again."""
        steady_ms = self._run_times[wall_ms] = self._run_times.get(wall_ms) or self._time.from_wall(wall_ms)
        return steady_ms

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
                if not finding.is_resolved:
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
        ranked = ranked_findings(summaries, root_causes(found, summaries))
        return with_times(ranked, self._time.to_wall) if self._time.has_jumped else ranked

    def summaries(self) -> dict[str, ApplicationSummary]:
        """Return the applications' summaries by their keys."""
        if not self._time.has_jumped:
            return dict(self.applications.summaries)
        known = self._wall_summaries
        self._wall_summaries = {}
        for key, summary in self.applications.summaries.items():
            converted = known.get(key)
            if converted is None or converted.steady is not summary:
                converted = _ConvertedSummary(summary, with_times(summary, self._time.to_wall))
            self._wall_summaries[key] = converted
        return {key: converted.wall for key, converted in self._wall_summaries.items()}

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
