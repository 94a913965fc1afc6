"""The UI model of a client application and its traffic."""

from dataclasses import dataclass, field
from typing import Final, NamedTuple

from kafkalab.analysis.ranking import is_unproven
from kafkalab.analysis.remembered import RememberedApplication
from kafkalab.analysis.telemetry.applications import ApplicationSummary, Status
from kafkalab.analysis.telemetry.runs import Run
from kafkalab.engine.telemetry.levels import ConnectionKey
from kafkalab.ui.language import tr, tr_message, translatable, trn
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.core.rates import MISSED_ARRIVALS_MAX, SPARSE_WINDOW_MS
from kafkalab.ui.model.core.states import DISCONNECTED, RUNNING, STATUS_SIGNS, UNCERTAIN_MARK, UNCERTAIN_SIGNS, Sign, Tone
from kafkalab.ui.model.core.trails import Trail

RATE_WINDOW_MS: Final = 10_000.0
"""An application's record rate is averaged over at least this period, once enough samples are available. Averaging is needed because the
record counts arrive at irregular intervals.
"""
IDLE_AFTER_MS: Final = 5_000.0
"""An application's record rate drops to zero if its record count has not changed for this long. A longer timeout applies at low rates."""
SPARSE_RATE_MAX: Final = 1.5
"""Rates below this many records per second are averaged over a longer period, so that the digit after the decimal point does not keep
changing.
"""
RESUMED_CHANGES_MIN: Final = 3
"""After this many changes of the record count since a pause, the pause is no longer part of the average."""
HISTORY_SPAN_MS: Final = 300_000.0
NOT_RUNNING: Final = Sign("○", translatable("not running"), Tone.MUTED)
"""The status of an application that is only remembered."""
NOT_CONNECTED: Final = Sign("○", translatable("not connected"), Tone.MUTED)
"""The status of a running program that has no connection yet."""
NOT_STARTED: Final = Sign("✕", translatable("failed to start"), Tone.ERROR)
UNPROVEN: Final = Sign(UNCERTAIN_MARK, translatable("records waiting"), Tone.MUTED)
"""Shown instead of an uncertain ``ok`` while records wait."""
SUSPENDED: Final = Sign("‖", translatable("suspended"), Tone.ACCENT)
HELD: Final = Sign("‖", translatable("being held"), Tone.ACCENT)
"""The status of a paused application while the cluster waits at breakpoints."""
STEPPING: Final = Sign("‖", translatable("stepping"), Tone.ACCENT)


@dataclass(slots=True)
class TopicTraffic:
    """An application's produce or fetch traffic for one topic."""

    rate: float = 0.0  # records per second
    is_estimate: bool = False  # the rate was estimated from byte counts, not record counts
    counts: tuple[tuple[float, int], ...] = ()  # a (time, record count) pair for each recent change in the count
    is_remembered: bool = False  # the topic was used only before the cluster's start
    resumed_ms: float = 0.0  # when the count changed after the last pause

    def count(self, records: int, now_ms: float) -> None:
        """Update the record rate, given the cumulative record count.

        The first count above 0 is only a baseline, because it includes the records from before the application was first seen.
        """
        if not self.counts or not 0 < self.counts[-1][1] <= records:
            self.counts = ((now_ms, records),)
        elif records > self.counts[-1][1]:
            if not self.rate and now_ms - self.counts[-1][0] >= RATE_WINDOW_MS:
                self.resumed_ms = now_ms
            window_start_ms = now_ms - (SPARSE_WINDOW_MS if 0 < self.rate < SPARSE_RATE_MAX else RATE_WINDOW_MS)
            older = sum(at_ms < window_start_ms for at_ms, _ in self.counts)
            (baseline_ms, baseline), *recent = self.counts[max(older - 1, 0) :]
            # Limit how far back the averaging period can start. Otherwise, the rate would be too low when traffic resumes after a long
            # pause.
            baseline_ms = max(baseline_ms, window_start_ms - RATE_WINDOW_MS)
            self.counts = ((baseline_ms, baseline), *recent, (now_ms, records))
            since_pause = tuple((at_ms, count) for at_ms, count in self.counts if at_ms >= self.resumed_ms)
            if len(since_pause) >= RESUMED_CHANGES_MIN:
                self.counts = since_pause
        (first_ms, first), (last_ms, last) = self.counts[0], self.counts[-1]
        rate = (last - first) * 1000 / (last_ms - first_ms) if first_ms < last_ms else 0.0
        pause_ms = now_ms - last_ms
        is_active = pause_ms < IDLE_AFTER_MS or (pause_ms < SPARSE_WINDOW_MS and rate * pause_ms / 1000 < MISSED_ARRIVALS_MAX)
        self.rate = rate if is_active else 0.0
        self.is_estimate = False


class ShownStatus(NamedTuple):
    """An application's status as a page shows it."""

    sign: Sign
    reason: str = ""  # translated
    is_bare_exit: bool = False
    """Whether the sign's word is the exit status."""

    @property
    def is_certain(self) -> bool:
        return self.sign.glyph != UNCERTAIN_MARK

    @property
    def is_notable(self) -> bool:
        """Whether the application is running but is not, or may not be, keeping up. A page with little room shows only such a status."""
        if not self.is_certain:
            return self.sign not in (UNPROVEN, UNCERTAIN_SIGNS["ok"], UNCERTAIN_SIGNS["exited"])
        return self.sign.is_problem or self.sign in (STATUS_SIGNS["waiting"], SUSPENDED, HELD, STEPPING)

    @property
    def urgency(self) -> int:
        """A sort key that is highest for the statuses that most need attention."""
        return 2 * (self.is_notable + self.sign.is_problem + (self.sign.tone is Tone.ERROR)) + (not self.is_certain)

    @property
    def words(self) -> str:
        """The symbol, the label and the reason."""
        return " · ".join(filter(None, (self.sign.text, self.reason)))


@dataclass(slots=True)
class Application:
    """An application and all of its instances. Its topics, groups and client ids are retained after the application exits."""

    name: str
    library: str = ""
    summary: ApplicationSummary | None = None  # None in older recordings, and while request capture is off
    connections: tuple[ConnectionKey, ...] = ()  # the open connections
    instances: tuple[str, ...] = ()  # the pids or addresses of the running instances
    client_ids: frozenset[str] = frozenset()
    groups: tuple[str, ...] = ()  # sorted ids of the existing groups that the application has joined or committed offsets for
    writes: dict[str, TopicTraffic] = field(default_factory=dict)  # keyed by topic name
    reads: dict[str, TopicTraffic] = field(default_factory=dict)
    seen_ms: float = 0.0  # when the application was last seen running
    latest_instance: str = ""  # the instance that started last, whether or not it is still running
    runs: int = 1  # how often the application has started; instances that run at the same time belong to one run
    # Rows of (time, lag, records written per second, Produce latency in ms), at most one per second. An unknown value is -1.
    history: Trail = field(default_factory=lambda: Trail("dddd", int(HISTORY_SPAN_MS / 1000)))
    produce_times: dict[ConnectionKey, tuple[int, float]] = field(default_factory=dict)  # as of the last history sample
    progress_ms: float = 0.0  # when its summary last showed more records written or fetched
    earlier: RememberedApplication | None = None  # what it did before the cluster's start
    has_connected: bool = True  # False if it is only remembered, or only a run. Its topics and groups are then the earlier ones.
    tracked_runs: tuple[Run, ...] = ()  # the commands and log files that have its output, oldest first
    run_label: str = ""  # its label while it is only a run

    @property
    def run(self) -> Run | None:
        """The run that was started last, preferring one that is running."""
        return max(self.tracked_runs, key=lambda run: (run.is_running, run.started_ms), default=None)

    @property
    def link(self) -> Link:
        """A link to the application's page."""
        return Link.application(self.name)

    @property
    def is_running(self) -> bool:
        """Whether any instance is running."""
        return bool(self.instances)

    @property
    def label(self) -> str:
        """The name to display. Links, rules and filters use ``name``."""
        known = self.summary if self.has_connected else self.earlier
        return (known is not None and known.label) or self.run_label or self.name

    @property
    def shared_name(self) -> str:
        """The name in requests, connections and findings. It differs from ``name`` for a service, and for a group part."""
        if self.summary is not None and self.summary.service:
            return self.summary.name
        known = self.summary if self.has_connected else self.earlier
        return (known is not None and known.part_of) or self.name

    @property
    def is_group_part(self) -> bool:
        """Whether this is one group of several clients that cannot be told apart."""
        return self.shared_name != self.name and not self.service

    @property
    def service(self) -> str:
        """Which of its program's services this is. Empty if the program is not split."""
        known = self.summary if self.has_connected else self.earlier
        return "" if known is None else known.service

    @property
    def is_runs_exact(self) -> bool:
        return self.summary is None or self.summary.is_runs_exact

    @property
    def runs_words(self) -> str:
        """The number of runs, such as ``3 runs``. Empty for the first run."""
        if self.runs <= 1:
            return ""
        return trn("{n} run", "{n} runs", self.runs) if self.is_runs_exact else trn("about {n} run", "about {n} runs", self.runs)

    @property
    def framework(self) -> str:
        """The application's framework; empty if unknown."""
        return "" if self.summary is None else self.summary.framework

    @property
    def software(self) -> str:
        """The framework and the client library."""
        return " · ".join(filter(None, (self.framework, self.library)))

    @property
    def status(self) -> Status | None:
        """The status from the summary. None in an older recording, and while request capture is off."""
        return None if self.summary is None else self.summary.status

    @property
    def lag(self) -> int | None:
        """The lag from the summary. None if the application reads no topic or has no status, or if none of its lag was measured."""
        if self.summary is None or self.status is None:
            return None
        return self.summary.lag if self.is_lag_known else self.summary.lag or None

    @property
    def is_lag_known(self) -> bool:
        """False if the lags in the summary are only lower bounds."""
        return self.summary is None or self.summary.is_lag_known

    @property
    def status_key(self) -> tuple[object, ...]:
        """A value that changes whenever the displayed status or lag does."""
        return self.status, self.summary is None or self.summary.is_certain, self.lag, self.is_lag_known

    def shown_status(self, *, is_hidden: bool = False) -> ShownStatus:
        """Return the status to display. If it is unknown, the result says only whether the application is running.

        :param is_hidden: treat the status as unknown, so that it does not give away the solution to a mystery lesson.
        """
        summary = self.summary
        is_in_crash_loop = summary is not None and summary.status == "failing"
        if not self.has_connected and not is_in_crash_loop:
            if (run := self.run) is not None:
                return _status_of_run(run)
            return ShownStatus(NOT_RUNNING, tr("It used this cluster before, and has not connected since the cluster started."))
        if summary is not None and summary.status is not None and not is_hidden:
            signs = STATUS_SIGNS if summary.is_certain else UNCERTAIN_SIGNS
            sign = _sign_of_pause(summary) or (UNPROVEN if is_unproven(summary) else signs[summary.status])
            return ShownStatus(sign, tr_message(summary.status_reason))
        if self.is_running:
            return ShownStatus(RUNNING)
        # Closed connections alone do not prove that the application has exited.
        return ShownStatus(DISCONNECTED if summary is None else STATUS_SIGNS["exited"])


def _sign_of_pause(summary: ApplicationSummary) -> Sign | None:
    """Return the sign of a paused application, unless it has a problem that the pause does not explain."""
    if summary.is_held and (summary.status == "waiting" or not summary.is_certain):
        return HELD
    if summary.is_stepping and summary.status in ("ok", "waiting") and summary.process_state != "suspended":
        return STEPPING
    return SUSPENDED if summary.process_state == "suspended" and summary.status == "waiting" else None


def _status_of_run(run: Run) -> ShownStatus:
    """Describe an application that has not connected."""
    if run.origin == "log":
        return ShownStatus(NOT_CONNECTED, tr("It has not connected to the cluster yet."))
    if run.failure:
        return ShownStatus(NOT_STARTED, tr_message(run.failure))
    if run.is_running:
        return ShownStatus(NOT_CONNECTED, tr("It is running, and has not connected to the cluster yet."))
    if run.state == "stopped":
        return ShownStatus(NOT_RUNNING, tr("It was stopped before it connected to the cluster."))
    return ShownStatus(STATUS_SIGNS["exited"], tr("It exited before it connected to the cluster."))
