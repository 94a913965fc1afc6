"""Remembers when outages and the problems of applications began and ended."""

from collections import deque
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Final, NamedTuple

from kafkalab.analysis.dead_letters import Origin
from kafkalab.analysis.ranking import CAUSES, Problem, Rank, exception_of, last_exit_status
from kafkalab.analysis.telemetry.applications import ApplicationSummary
from kafkalab.analysis.telemetry.findings import Finding
from kafkalab.ui.model.core.applications import Application
from kafkalab.ui.model.core.entities import Node
from kafkalab.ui.model.core.outages import Outage
from kafkalab.ui.model.core.states import NodeState
from kafkalab.ui.model.state.ledger import LedgerBook, Scope

PAST_MAX: Final = 100
EXPLANATIONS_MAX: Final = 20
RECORDS_MAX: Final = 100
REOPEN_MS: Final = 30_000
BRIEF_MS: Final = 5_000
"""A shorter outage without a failed node or a loss is not kept. Creating a topic on a busy machine can cause one."""
LEDGER_DELAY_MS: Final = 5_000
"""The ledger can report a loss this long after the outage that caused it has ended."""


@dataclass(slots=True)
class OutageEpisode:
    """A period in which the cluster was not healthy."""

    since_ms: float
    rank: Rank
    """The worst rank that it has had."""
    headline: str
    """What went wrong when it reached that rank."""
    worst_ms: float
    lost_before: int
    until_ms: float = 0.0
    failures: dict[str, NodeState] = field(default_factory=dict)
    """How each node failed, keyed by its title."""
    resumed_words: str = ""
    lost: int = 0
    is_loss_known: bool = False


class _Start(NamedTuple):
    """One start of an application, and how it has failed."""

    started_ms: float
    exit_status: int | None
    error: str
    """What the repeats of its exception have in common. Empty if there is none."""

    def has_failed_unlike(self, earlier: _Start) -> bool:
        if self.started_ms <= earlier.started_ms:
            return False
        has_other_status = None not in (self.exit_status, earlier.exit_status) and self.exit_status != earlier.exit_status
        return has_other_status or self.error not in ("", earlier.error)


@dataclass(slots=True)
class StateEpisode:
    """A period in which an application's status was a problem."""

    since_ms: float
    problem: Problem
    """The problem at its worst."""
    reason: str
    worst_ms: float
    until_ms: float = 0.0
    exited_ms: float = 0.0
    """When the application first exited, if it had another problem before."""
    stopped_ms: float = 0.0
    """When its consumer first stopped, if it had another problem before."""
    told: set[tuple[str, ...]] = field(default_factory=set)
    """The keys of the findings that have explained it."""
    explanations: dict[tuple[str, ...], Finding] = field(default_factory=dict)
    """The warnings, and the hints that name a record, keyed by finding. They stay when the problem takes another form."""
    earlier_records: list[Origin] = field(default_factory=list)
    """The records that the explanations named before they ended and were reported again."""
    omitted_records: int = 0
    start: _Start | None = None
    """The start of the application in which the problem was at its worst."""

    @property
    def explanation(self) -> Finding | None:
        """The most specific explanation that it has had."""
        kinds = () if self.problem.state is None else CAUSES[self.problem.state]

        def order(finding: Finding) -> tuple[bool, int, bool, float]:
            place = kinds.index(finding.kind) if finding.kind in kinds else len(kinds)
            return not finding.is_warning, place, finding.offset < 0, finding.first_ms

        return min(self.explanations.values(), key=order, default=None)

    @property
    def records(self) -> list[Origin]:
        """The records that its explanations have named."""
        latest = (record_of(finding) for finding in self.explanations.values())
        return list(dict.fromkeys([*self.earlier_records, *filter(None, latest)]))

    def add_explanation(self, finding: Finding) -> None:
        before = self.explanations.get(finding.key)
        if before is None and len(self.explanations) >= EXPLANATIONS_MAX:
            return
        record = None if before is None else record_of(before)
        if record is not None and not finding.is_about_record:
            return
        # While a finding lasts, another record is a correction.
        if before is not None and record is not None and record != record_of(finding) and before.first_ms != finding.first_ms:
            self._keep_record(record)
        if finding.is_warning or finding.is_about_record:
            is_downgraded = before is not None and before.is_warning and not finding.is_warning
            self.explanations[finding.key] = replace(finding, severity="warning") if is_downgraded else finding

    def _keep_record(self, record: Origin) -> None:
        if record in self.earlier_records:
            return
        if len(self.earlier_records) < RECORDS_MAX:
            self.earlier_records.append(record)
        else:
            self.omitted_records += 1

    def has_symptom(self, finding: Finding, owner: str) -> bool:
        """Whether a finding says the same about the same time."""
        problem = self.problem
        if problem.state is None or owner != problem.application or finding.kind not in CAUSES[problem.state]:
            return False
        return self.since_ms <= finding.first_ms and finding.last_ms <= self.until_ms


class Episodes:
    def __init__(self) -> None:
        self.outage: OutageEpisode | None = None
        self.past_outages: Final[deque[OutageEpisode]] = deque(maxlen=PAST_MAX)
        self.past_states: Final[deque[StateEpisode]] = deque(maxlen=PAST_MAX)
        self._states: dict[str, StateEpisode] = {}  # keyed by application

    def since_ms(self, problem: Problem) -> float:
        """When a current problem began, or 0 if that is unknown."""
        if problem.state is None:
            return min(finding.first_ms for finding in problem.findings)
        episode = self._states.get(problem.application)
        if episode is None:
            return 0.0
        if problem.is_exit:
            return episode.exited_ms or episode.since_ms
        if problem.state == "stopped":
            return episode.stopped_ms or episode.since_ms
        return episode.since_ms

    def follow_states(self, problems: Iterable[Problem], applications: Mapping[str, Application], now_ms: float) -> None:
        before = self._states
        self._states = {}
        for problem in problems:
            summary = applications[problem.application].summary if problem.state else None
            if summary is None:
                continue
            episode = before.pop(problem.application, None)
            if episode is None or episode.problem.rank > Rank.WARNING:
                episode = self._reopened(problem, now_ms) or episode
            if episode is not None and problem.state == "unproven" and episode.problem.rank <= Rank.WARNING:
                # The problem has ended, and a doubt about the recovery is a new one.
                before[problem.application] = episode
                episode = None
            start = _start_of(problem, summary)
            earliest_ms = 0.0
            if episode is not None and episode.start is not None and start.has_failed_unlike(episode.start):
                self._end(episode, max(episode.until_ms, episode.worst_ms))
                earliest_ms = start.started_ms
                episode = None
            if episode is not None and problem.is_exit and not episode.problem.is_exit:
                episode.exited_ms = episode.exited_ms or summary.ended_ms or now_ms
            if episode is not None and problem.state == "stopped" and episode.problem.state != "stopped":
                stopped_ms = problem.findings[0].first_ms if problem.findings else now_ms
                episode.stopped_ms = episode.stopped_ms or max(stopped_ms, episode.since_ms)
            if episode is None:
                own = (each for each in problem.findings if each.exception is None or not each.exception.is_of_earlier_start)
                starts_ms = [summary.ended_ms or now_ms, *(finding.first_ms for finding in own)]
                episode = StateEpisode(max(min(starts_ms), earliest_ms), problem, summary.status_reason, now_ms, start=start)
            elif _is_worse(problem, episode.problem) and not _is_being_stopped(summary):
                if episode.problem.state == "falling-behind" and problem.state != "falling-behind":
                    # What made it slow does not explain why it halted.
                    episode.explanations.clear()
                episode.problem = problem
                # A start's exception can be reported after its exit, and must then still be compared with the earlier one.
                if start.error or episode.start is None or not episode.start.error:
                    episode.start = start
                episode.reason = summary.status_reason
                episode.worst_ms = now_ms
            episode.told |= {finding.key for finding in problem.findings}
            for finding in problem.findings:
                episode.add_explanation(finding)
            self._states[problem.application] = episode
        for episode in before.values():
            self._end(episode, now_ms)

    def _end(self, episode: StateEpisode, until_ms: float) -> None:
        episode.until_ms = until_ms
        if episode.problem.rank <= Rank.WARNING:
            self.past_states.append(episode)

    def _reopened(self, problem: Problem, now_ms: float) -> StateEpisode | None:
        """Take back an episode that has only just ended, so that a crash loop is one problem."""
        if problem.rank > Rank.WARNING:
            return None
        for episode in reversed(self.past_states):
            if episode.problem.application == problem.application and now_ms - episode.until_ms <= REOPEN_MS:
                self.past_states.remove(episode)
                return episode
        return None

    def untold(self, findings: Iterable[Finding], owner_of: Callable[[Finding], str]) -> list[Finding]:
        """Return the findings that are not part of an episode, either as its explanation or as a symptom that was hidden at the time."""
        told = {key for episode in (*self._states.values(), *self.past_states) for key in episode.told}
        others = (finding for finding in findings if finding.key not in told)
        return [finding for finding in others if not any(episode.has_symptom(finding, owner_of(finding)) for episode in self.past_states)]

    def end_outage(self, now_ms: float) -> None:
        episode = self.outage
        self.outage = None
        if episode is not None and (episode.failures or episode.lost or now_ms - episode.since_ms >= BRIEF_MS):
            episode.until_ms = now_ms
            self.past_outages.append(episode)

    def follow_outage(
        self, rank: Rank, headline: str, nodes: Iterable[Node], outages: Iterable[Outage], ledger: LedgerBook, now_ms: float
    ) -> None:
        if self.outage is None:
            self.outage = OutageEpisode(now_ms, rank, headline, now_ms, _lost(ledger))
        episode = self.outage
        if rank < episode.rank:
            episode.rank = rank
            episode.headline = headline
            episode.worst_ms = now_ms
        for node in nodes:
            if node.is_down or node.state is NodeState.PAUSED:
                episode.failures.setdefault(node.title, node.state)
        if (slowest := max(outages, key=lambda outage: outage.last_written_after_ms, default=None)) is not None:
            episode.resumed_words = "" if slowest.is_superseded else slowest.resumed_words or episode.resumed_words
        self.follow_losses(ledger, now_ms)

    def follow_losses(self, ledger: LedgerBook, now_ms: float) -> None:
        episode = self.outage
        if episode is None and self.past_outages and now_ms - self.past_outages[-1].until_ms <= LEDGER_DELAY_MS:
            episode = self.past_outages[-1]
        if episode is not None:
            count = ledger.count(Scope(), "lost")
            episode.lost = max(episode.lost, count.value - episode.lost_before)
            episode.is_loss_known = ledger.count(Scope(), "acknowledged").value > 0 and not count.limits


def record_of(finding: Finding) -> Origin | None:
    """Return the record that a finding names, if any."""
    return None if finding.offset < 0 else Origin(finding.topic, finding.partition, finding.offset)


def _start_of(problem: Problem, summary: ApplicationSummary) -> _Start:
    started_ms = min((instance.started_ms for instance in summary.present_instances), default=0.0)
    # The summary has an exception a round before the findings do.
    exceptions = filter(None, (exception_of(problem), *summary.exceptions))
    exception = next((each for each in exceptions if each.last_ms >= started_ms), None)
    error = ""
    if exception is not None:
        # Without a stack trace, only the message tells errors apart.
        error = exception.latest.key if exception.latest.language else exception.latest.headline
    return _Start(started_ms, last_exit_status(summary), error)


def _is_being_stopped(summary: ApplicationSummary) -> bool:
    """Its problem then loses its explanation, and the episode should keep that."""
    return summary.is_running and all(instance.was_stopped for instance in summary.present_instances) and bool(summary.instances)


def _is_worse(problem: Problem, worst: Problem) -> bool:
    """Whether a problem replaces an episode's worst. Within a rank the later one does, unless only the earlier one was explained."""
    return problem.rank < worst.rank or (problem.rank == worst.rank and (bool(problem.findings) or not worst.findings))


def _lost(ledger: LedgerBook) -> int:
    return sum(ledger.troubles(Scope(), "lost").values())
