"""Decides how bad each problem is, and which comes first, for the app, the CLI and the HTTP API.

A status and the findings that explain it form one problem.
"""

import math
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from enum import IntEnum, auto
from typing import Final, Literal, NamedTuple, get_args

from kafkalab.analysis.error_catalog import is_transient
from kafkalab.analysis.explanations import EXITS, EXPLANATIONS, State, explains
from kafkalab.analysis.telemetry.applications import ApplicationSummary, InstanceSummary
from kafkalab.analysis.telemetry.evidence import ExceptionSummary
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.analysis.telemetry.group_statuses import GroupCondition, GroupStatus
from kafkalab.analysis.telemetry.summary_index import SummaryIndex
from kafkalab.engine.telemetry.requests import GivenError


class Rank(IntEnum):
    """How bad a problem is. The worst rank sorts first."""

    ERROR = 0
    """Work has stopped, or data was lost."""
    WARNING = 1
    """Work continues, but is degraded."""
    UNCERTAIN = 2
    ADVICE = 3
    """It works, but could be better."""


class Source(IntEnum):
    """What a problem is about. Within a rank, this order puts causes before what may be their symptoms."""

    CLUSTER = auto()
    SERVICES = auto()
    """Services beside the cluster, such as Kafka Connect."""
    APPLICATIONS = auto()
    GROUPS = auto()
    DEAD_LETTERS = auto()
    """Dead-letter topics in which records are arriving."""
    SKIPS = auto()
    """Findings about records that a group has skipped."""
    RECORDS = auto()
    IDLE_DEAD_LETTERS = auto()


Trouble = Literal["registry-down", "start-blocked", "long-rebalance", "open-transaction", "rewind", "unsaved-output", "unknown-lag"]
TROUBLE_RANKS: Final[Mapping[Trouble, Rank]] = {
    "registry-down": Rank.ERROR,
    "start-blocked": Rank.WARNING,
    "long-rebalance": Rank.WARNING,
    "open-transaction": Rank.WARNING,
    "rewind": Rank.WARNING,
    "unsaved-output": Rank.WARNING,
    "unknown-lag": Rank.UNCERTAIN,
}
LEDGER_RANKS: Final = {"lost": Rank.ERROR, "duplicated": Rank.WARNING, "reordered": Rank.WARNING, "skipped": Rank.WARNING}
"""Unknown delivery outcomes and repeated fetches are left out, because they are normal in Kafka."""
UNPROVEN_MS: Final = 20_000
"""How long records may wait before it is worth saying that a consumer has not shown that it keeps up. Every consumer starts that way."""
DEAD_LETTERED: Final = "dead-lettered"
CAUSES: Final[Mapping[State, Sequence[str]]] = {
    state: [kind for kind, explained in EXPLANATIONS.items() if state in explained.states] for state in get_args(State)
}
"""The kinds of finding that can explain each state, the most specific first."""
_HALTS_AT_RECORD: Final = ("repeated-exception", "same-offset", "lag-at-exit")
_CLEAN_EXITS: Final = (0, 130, 143)
"""Success, and the exit statuses after Ctrl+C and SIGTERM."""
_OUTAGE_ERRORS: Final = frozenset(
    {
        "NOT_ENOUGH_REPLICAS",
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
        "LEADER_NOT_AVAILABLE",
        "NOT_LEADER_OR_FOLLOWER",
        "COORDINATOR_NOT_AVAILABLE",
        "REQUEST_TIMED_OUT",
    }
)


class Problem(NamedTuple):
    """A state of an application, findings with a common cause, or both."""

    rank: Rank
    application: str
    """The key of the application's summary. Empty if the problem concerns the cluster."""
    state: State | None = None
    findings: tuple[Finding, ...] = ()
    """The best explanation comes first."""

    @property
    def is_exit(self) -> bool:
        return self.state in EXITS

    @property
    def key(self) -> tuple[str, str]:
        """A key that stays the same while the problem lasts."""
        return self.application, "" if self.state else _cause_of(self.findings[0])

    @property
    def source(self) -> Source:
        if self.state is None and self.findings[0].kind == DEAD_LETTERED:
            return Source.DEAD_LETTERS
        if self.state is None and all(finding.skipped is not None for finding in self.findings):
            return Source.SKIPS
        return Source.APPLICATIONS


def exception_of(problem: Problem) -> ExceptionSummary | None:
    """Return the latest exception among a problem's findings."""
    exceptions = (finding.exception for finding in problem.findings if finding.exception is not None)
    return max(exceptions, key=lambda exception: exception.last_ms, default=None)


def position(rank: Rank, source: Source) -> tuple[Rank, Source]:
    """Return the key by which every list of problems is sorted."""
    if source is Source.RECORDS and rank is Rank.ERROR:
        # Lost records may be why an application has failed, so they follow the outage that lost them.
        return rank, Source.SERVICES
    if source is Source.IDLE_DEAD_LETTERS:
        # They can wait, whereas a consumer that may be dead cannot.
        return max(rank, Rank.UNCERTAIN), source
    return rank, source


def status_rank(status: State | GroupCondition, *, is_certain: bool) -> Rank:
    """Return the rank of an application's state, or of an attached group's status other than ``ok``."""
    if status == "abandoned":
        return Rank.ADVICE
    if not is_certain:
        return Rank.UNCERTAIN
    return Rank.WARNING if status in ("waiting", "falling-behind", "turned-away") else Rank.ERROR


def group_rank(status: GroupStatus | None) -> Rank | None:
    """Return the rank of an attached group, or None if all is well."""
    return None if status is None or status.status == "ok" else status_rank(status.status, is_certain=status.is_certain)


def ranked_groups(statuses: Mapping[str, GroupStatus]) -> dict[str, Rank]:
    """Return the ranks of the attached groups that have a problem: worst first, then oldest first."""
    ranks = {name: rank for name, status in statuses.items() if (rank := group_rank(status)) is not None}
    return {name: ranks[name] for name in sorted(ranks, key=lambda name: (ranks[name], statuses[name].since_ms, name))}


def outage_rank(*, has_stopped_work: bool) -> Rank:
    return Rank.ERROR if has_stopped_work else Rank.WARNING


def finding_rank(finding: Finding) -> Rank:
    """Return the rank of a finding that explains no state."""
    if explains(finding.kind).is_outage:
        return Rank.ERROR
    return Rank.WARNING if _is_serious(finding) else Rank.ADVICE


def blocks_next_start(finding: Finding) -> bool:
    """Whether an active warning is about a record at which its application has halted, and which a new start would receive again."""
    is_active_warning = finding.is_warning and not finding.is_resolved
    return is_active_warning and finding.is_about_record and finding.skipped is None and finding.kind in _HALTS_AT_RECORD


def dead_letter_rank(*, is_handled: bool) -> Rank:
    return Rank.ADVICE if is_handled else Rank.WARNING


def error_rank(error: GivenError, *, has_status: bool) -> Rank:
    """Return the rank of an application's latest error. If it has a status, its findings say whether the error matters."""
    return Rank.ADVICE if has_status or is_transient(error) else Rank.WARNING


def is_listed(problem: Problem, age_ms: float, outage: Rank | None) -> bool:
    """Whether a problem gets an entry of its own. A young doubt does not, nor does a symptom of the current outage."""
    if problem.state == "unproven" and age_ms < UNPROVEN_MS:
        return False
    if outage is None:
        return True
    if problem.findings:
        return not all(finding.error in _OUTAGE_ERRORS for finding in problem.findings)
    # A consumer counts as stuck only after it has had time to recover, so an outage in which work continues does not explain it.
    return problem.rank is not Rank.UNCERTAIN or (problem.state == "stuck" and outage is not Rank.ERROR)


def ranked_problems(summaries: Iterable[ApplicationSummary], findings: Iterable[Finding]) -> list[Problem]:
    """Return the current problems: worst first, then those whose findings began first."""
    index = SummaryIndex(summaries)
    return _ranked(index, index.by_key, [finding for finding in findings if not finding.is_resolved or _ended_at(index, finding)])


def resolved_problems(findings: Iterable[Finding], summaries: Iterable[ApplicationSummary] = ()) -> list[Problem]:
    """Group the resolved findings as they were grouped while they lasted."""
    index = SummaryIndex(summary for summary in summaries if summary.service)
    return _ranked(index, {}, [finding for finding in findings if finding.is_resolved])


def _ended_at(index: SummaryIndex, finding: Finding) -> bool:
    """Whether a finding is a rejection that its application never got past. The finding expires, but it still explains the exit."""
    summary = index.by_key.get(index.owner_of(finding))
    return summary is not None and _is_fatal(summary, finding) and last_exit_status(summary) not in _CLEAN_EXITS


def _is_fatal(summary: ApplicationSummary, finding: Finding) -> bool:
    if explains(finding.kind).at_exit != "rejection" or not summary.has_ended_before_work or not summary.is_certain:
        return False
    return finding.last_ms >= _last_instance(summary).started_ms


def _ranked(index: SummaryIndex, by_name: Mapping[str, ApplicationSummary], findings: Sequence[Finding]) -> list[Problem]:
    owned: defaultdict[str, list[Finding]] = defaultdict(list)
    blamed = _odd_ones_out([finding for finding in findings if finding.other_application])
    for finding in findings:
        keys = index.keys_of(blamed.get(finding.key, finding.application), finding.group, finding.instances, finding.topic)
        owned[keys[0]].append(finding)
    problems: list[Problem] = []
    for name in sorted({*by_name, *owned}):
        problems += _problems_of(name, by_name.get(name), owned[name])
    return sorted(problems, key=lambda problem: (position(problem.rank, problem.source), _began_ms(problem)))


def _began_ms(problem: Problem) -> float:
    return min((finding.first_ms for finding in problem.findings), default=math.inf)


def ranked_findings(summaries: Iterable[ApplicationSummary], findings: Collection[Finding]) -> list[Finding]:
    """Sort active findings in the order of their problems. Resolved findings follow: warnings first, then newest first."""
    problems = ranked_problems(summaries, findings) if findings else []
    active = [finding for problem in problems for finding in problem.findings if not finding.is_resolved]
    resolved = (finding for finding in findings if finding.is_resolved)
    return active + sorted(resolved, key=lambda finding: (not finding.is_warning, -finding.first_ms))


def worst_first(summaries: Collection[ApplicationSummary], findings: Iterable[Finding]) -> list[ApplicationSummary]:
    """Sort applications in the order of their first problems. Those without a problem follow, and keep their order."""
    places: dict[str, int] = {}
    for problem in ranked_problems(summaries, findings):
        places.setdefault(problem.application, len(places))
    return sorted(summaries, key=lambda summary: places.get(summary.key, math.inf))


def _odd_ones_out(disagreements: Sequence[Finding]) -> dict[tuple[str, ...], str]:
    """Blame each disagreement on the one of its two applications that disagrees with more others. The result is keyed by finding."""
    opponents: defaultdict[str, set[str]] = defaultdict(set)
    for finding in disagreements:
        opponents[finding.application].add(finding.other_application)
        opponents[finding.other_application].add(finding.application)
    return {each.key: max(each.application, each.other_application, key=lambda name: len(opponents[name])) for each in disagreements}


def _problems_of(name: str, summary: ApplicationSummary | None, findings: Sequence[Finding]) -> Iterator[Problem]:
    explained: Sequence[Finding] = ()
    if summary is not None and (state := _state_of(summary, findings)) is not None:
        explained = _explanations(state, findings)
        if state in EXITS and summary.instances and not _last_instance(summary).has_connected:
            # Its latest start never connected, so what the brokers saw is about an earlier one.
            explained = [finding for finding in explained if finding.exception is not None]
        yield Problem(_rank_of_state(summary, state, explained), name, state, tuple(explained))
    by_cause: defaultdict[str, list[Finding]] = defaultdict(list)
    for finding in findings:
        if finding not in explained:
            by_cause[_cause_of(finding)].append(finding)
    for related in by_cause.values():
        related.sort(key=lambda finding: (not finding.is_warning, finding.first_ms))
        yield Problem(finding_rank(related[0]), name, findings=tuple(related))


def _explanations(state: State, findings: Iterable[Finding]) -> list[Finding]:
    """Return the findings that explain a state, the best first.

    A provoked finding cannot explain a warning that began before it. A doubt comes and goes, so it takes in advice only about a record.
    """
    kinds = CAUSES[state]
    found = [finding for finding in findings if finding.kind in kinds and (finding.exception is None or finding.exception.may_be_cause)]
    if state == "unproven":
        found = [finding for finding in found if finding.is_about_record or _is_serious(finding)]
    warned_ms = min((finding.first_ms for finding in found if finding.is_warning), default=math.inf)
    found = [finding for finding in found if not explains(finding.kind).is_provoked or finding.first_ms <= warned_ms]
    return sorted(found, key=lambda finding: (not _is_serious(finding), kinds.index(finding.kind)))


def _is_serious(finding: Finding) -> bool:
    return finding.is_warning or explains(finding.kind).is_provoked


def _cause_of(finding: Finding) -> str:
    return explains(finding.kind).joins or finding.kind


def _state_of(summary: ApplicationSummary, findings: Sequence[Finding]) -> State | None:
    if summary.status == "ok":
        # A consumer that has never committed has no lag, although its handler may be blocked at a record.
        may_be_blocked = not summary.is_certain and any(finding.is_about_record for finding in _explanations("unproven", findings))
        return "unproven" if is_unproven(summary) or may_be_blocked or _is_held_without_group(summary) else None
    if summary.status == "waiting":
        return "waiting" if _explanations("waiting", findings) else None
    return _exit_state(summary, findings) if summary.status == "exited" else summary.status


def _is_held_without_group(summary: ApplicationSummary) -> bool:
    """Whether a reader without a group has left records unread, and a stack sample shows that it has not just finished."""
    if summary.is_lag_known or summary.stack is None or summary.stack.record is None:
        return False
    return any(not reads.group and reads.topic == summary.stack.record.topic for reads in summary.reads)


def is_unproven(summary: ApplicationSummary) -> bool:
    """Whether records wait for an application that has not shown that it keeps up."""
    # The status of clients that cannot be told apart is never certain.
    return summary.status == "ok" and bool(summary.lag) and not summary.is_certain and not summary.part_of and summary.has_connected


def _exit_state(summary: ApplicationSummary, findings: Sequence[Finding]) -> State | None:
    if summary.instances and _last_instance(summary).was_stopped:
        return None
    if any(exception.latest.is_fatal and exception.may_be_cause for exception in summary.exceptions):
        return "crashed"
    exit_status = last_exit_status(summary)
    if exit_status is not None:
        return None if exit_status in _CLEAN_EXITS else "crashed"
    if summary.is_built_in and not summary.has_abandoned_group:
        # No record makes a built-in consumer exit, and it leaves its group unless it is killed.
        return None
    if any(finding.is_warning and explains(finding.kind).at_exit == "crash" for finding in findings):
        return "crashed"
    if any(_is_fatal(summary, finding) for finding in findings):
        return "turned-away"
    if summary.has_abandoned_group and summary.lag:
        return "vanished"
    has_finished = "joined" in summary.milestones and not summary.has_abandoned_group and not summary.lag
    return "gone" if summary.was_service and not has_finished else None


def _rank_of_state(summary: ApplicationSummary, state: State, findings: Sequence[Finding]) -> Rank:
    if state == "vanished":
        # Without a process, only its connections are known to have closed.
        is_certain = all(instance.known_by == "process" for instance in summary.instances)
    else:
        is_certain = state == "crashed" or (summary.is_certain and state != "gone")
    rank = status_rank(state, is_certain=is_certain)
    return min(rank, Rank.WARNING) if any(map(_is_serious, findings)) else rank


def last_exit_status(summary: ApplicationSummary) -> int | None:
    """Return the exit status of the instance that ended last. None if it is unknown, or if an instance is running."""
    if summary.is_running or not summary.instances:
        return None
    return _last_instance(summary).exit_status


def _last_instance(summary: ApplicationSummary) -> InstanceSummary:
    return max(summary.instances, key=lambda instance: instance.ended_ms or 0.0)
