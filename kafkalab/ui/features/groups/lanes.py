"""Converts the steps of a rebalance into lanes: one per partition with its owner over time, and one for what the group waited for."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby, pairwise
from math import inf
from operator import itemgetter, methodcaller
from typing import Literal, NamedTuple

from kafkalab.common.texts import edited
from kafkalab.engine.telemetry.rebalances import MemberStep
from kafkalab.ui.language import tr, tr_message, trn
from kafkalab.ui.model.core.rebalances import Rebalance
from kafkalab.ui.theme.formats import join_names

Partition = tuple[str, int]
Style = Literal["", "eager", "cooperative", "incremental", "absence"]


class Span(NamedTuple):
    """A period in a lane. An infinite start or end means that the span extends beyond the recorded period."""

    kind: Literal["owned", "unowned", "waits"]
    start_ms: float
    end_ms: float
    words: str
    """The owners' names, the reason why no member reads the partition, or what the group is waiting for."""


class Lane(NamedTuple):
    """One row of the chart."""

    title: str
    spans: list[Span]


class Chart(NamedTuple):
    """Everything that is drawn for one rebalance."""

    title: str
    summary: str
    began_ms: float
    ended_ms: float | None
    lanes: list[Lane]


class _AssignmentPeriod(NamedTuple):
    """A period in which a partition was assigned to a member."""

    start_ms: float
    end_ms: float
    name: str
    absence: str = ""  # why the member was not reading; empty if it was


def partition_words(partitions: Iterable[Partition]) -> str:
    """Format a set of partitions, for example ``orders 0–3, 7 · payments 1``."""
    topics = []
    for topic, own in groupby(sorted(partitions), key=lambda pair: pair[0]):
        runs = ([number for _, (_, number) in run] for _, run in groupby(enumerate(own), key=lambda pair: pair[1][1] - pair[0]))
        topics.append(f"{topic} " + ", ".join(f"{run[0]}–{run[-1]}" if len(run) > 2 else ", ".join(map(str, run)) for run in runs))
    return " · ".join(topics)


def _names_in(rebalance: Rebalance, known: Mapping[str, str]) -> dict[str, str]:
    steps = (*rebalance.before.values(), *(step for _, step in rebalance.steps))
    # A member that left long ago is named after its first rebalance event, because its last event may not include the name.
    return {step.member_id: known.get(step.member_id) or step.name or step.member_id for step in reversed(steps)}


def cause_of(rebalance: Rebalance, names: Mapping[str, str]) -> str:
    """Return the coordinator's reason for the rebalance. Member ids in the text are replaced with the names shown in the rebalance
    timeline.
    """
    cause = rebalance.cause
    for member_id, name in _names_in(rebalance, names).items():
        cause = edited(cause, methodcaller("replace", member_id, name))
    return tr_message(cause)


def style_of(rebalance: Rebalance) -> Style:
    """Return how the members behaved, or an empty string if the rebalance does not show it."""
    if rebalance.is_absence:
        return "absence"
    if any(step.target is not None for _, step in rebalance.steps):
        return "incremental"
    owners = {member_id for member_id, step in rebalance.before.items() if step.owned}
    kept = [bool(step.owned) for _, step in rebalance.steps if step.phase == "joining" and step.member_id in owners]
    return "cooperative" if any(kept) else "eager" if kept else ""


def counterpart_of(rebalance: Rebalance, earlier: Sequence[Rebalance]) -> Rebalance | None:
    """Find the latest earlier rebalance that handled the same change in the member count in another style."""
    style, change = style_of(rebalance), _member_counts(rebalance)
    if style in ("", "absence") or rebalance.ended_ms is None:
        return None
    alike = (other for other in reversed(earlier) if not other.is_cut_short and _member_counts(other) == change)
    return next((other for other in alike if style_of(other) not in ("", "absence", style)), None)


def _member_counts(rebalance: Rebalance) -> tuple[int, int]:
    after = rebalance.before | {step.member_id: step for _, step in rebalance.steps}
    return len(rebalance.before), sum(step.phase != "gone" for step in after.values())


def chart_of(rebalance: Rebalance, known_names: Mapping[str, str]) -> Chart:
    """Build the lanes for a rebalance."""
    names = _names_in(rebalance, known_names)
    if rebalance.is_absence:
        # A static member returns with a new member id. Name both after the instance id, to show that they are the same member.
        static = rebalance.away_since_ms.keys() | (names.keys() - rebalance.before.keys())
        names |= {member_id: name for member_id, name in _names_in(rebalance, {}).items() if member_id in static}
    periods = sorted(_assignment_periods(rebalance, names).items())
    lanes = [Lane(f"{topic}-{number}", _ownership(held, rebalance.began_ms)) for (topic, number), held in periods]
    titles = {
        "": tr("Rebalance"),
        "eager": tr("Eager rebalance"),
        "cooperative": tr("Cooperative rebalance"),
        "incremental": tr("Incremental rebalance"),
        "absence": tr("Static member away, no rebalance"),
    }
    waits = [] if rebalance.is_absence else _spans(_waits(rebalance, names))
    waiting = [Lane(tr("Group"), waits)] if waits else []
    return Chart(titles[style_of(rebalance)], _summary(lanes), rebalance.began_ms, rebalance.ended_ms, lanes + waiting)


def _summary(lanes: Sequence[Lane]) -> str:
    """Count the partitions that lost their reader. A partition that is assigned for the first time has not paused."""
    read = [lane for lane in lanes if lane.spans[0].kind == "owned"]
    paused = sum(any(span.kind == "unowned" for span in lane.spans) for lane in read)
    if not read:
        return ""
    if paused == len(read):
        return trn("{n} partition paused", "all {n} partitions paused", paused)
    return tr("{paused} of {total} partitions paused").format(paused=paused, total=len(read))


def _assignment_periods(rebalance: Rebalance, names: Mapping[str, str]) -> dict[Partition, list[_AssignmentPeriod]]:
    histories: defaultdict[str, list[tuple[float, MemberStep]]] = defaultdict(list)
    for at_ms, step in (*((-inf, step) for step in rebalance.before.values()), *rebalance.steps):
        histories[step.member_id].append((at_ms, step))
    periods: defaultdict[Partition, list[_AssignmentPeriod]] = defaultdict(list)
    for member_id, history in histories.items():
        name = names[member_id]
        if member_id in rebalance.away_since_ms:
            absent_ms, absence = rebalance.away_since_ms[member_id], tr("{member} is away").format(member=name)
        else:
            absent_ms = next((at_ms - step.silent_ms for at_ms, step in history if step.silent_ms), inf)
            absence = tr("no heartbeat from {member}").format(member=name)
        for (start_ms, step), end_ms in zip(history, [*(at_ms for at_ms, _ in history[1:]), inf], strict=True):
            last_ms = min(max(start_ms, absent_ms), end_ms)
            parts = (_AssignmentPeriod(start_ms, last_ms, name), _AssignmentPeriod(last_ms, end_ms, name, absence))
            for partition in step.owned:
                periods[partition] += [part for part in parts if part.start_ms < part.end_ms]
    return {partition: held for partition, held in periods.items() if held}


def _ownership(periods: Sequence[_AssignmentPeriod], began_ms: float) -> list[Span]:
    """Divide a partition's lane at each change of owner. In a share group, a partition can have several owners at once."""
    times = {began_ms, inf, *(at_ms for period in periods for at_ms in (period.start_ms, period.end_ms))}
    pieces = []
    for start_ms, end_ms in pairwise(sorted(times)):
        current = [period for period in periods if period.start_ms <= start_ms < period.end_ms]
        if owners := sorted(period.name for period in current if not period.absence):
            pieces.append(Span("owned", start_ms, end_ms, join_names(owners)))
        else:
            pieces.append(Span("unowned", start_ms, end_ms, current[0].absence if current else tr("no owner")))
    return _spans(pieces)


def _spans(pieces: Iterable[Span]) -> list[Span]:
    """Merge consecutive pieces that say the same, and drop those that are empty."""
    runs = (list(run) for _, run in groupby((piece for piece in pieces if piece.start_ms < piece.end_ms), lambda piece: piece.words))
    return [run[0]._replace(end_ms=run[-1].end_ms) for run in runs if run[0].words]


def _waits(rebalance: Rebalance, names: Mapping[str, str]) -> Iterator[Span]:
    members = dict(rebalance.before)
    moments = [(at_ms, [step for _, step in steps]) for at_ms, steps in groupby(rebalance.steps, itemgetter(0))]
    last_ms = inf if rebalance.ended_ms is None else rebalance.ended_ms
    for (start_ms, steps), (end_ms, _) in pairwise([(rebalance.began_ms, []), *moments, (last_ms, [])]):
        members.update((step.member_id, step) for step in steps)
        present = [step for step in members.values() if step.phase != "gone"]
        yield Span("waits", start_ms, end_ms, _waiting_text(present, names, is_delayed=rebalance.is_delayed))


def _waiting_text(members: Sequence[MemberStep], names: Mapping[str, str], *, is_delayed: bool) -> str:
    """Say who holds up the rebalance. A classic group waits for every member to rejoin, and then for the leader's assignment. With KIP-848,
    it waits for members to release partitions, and then for the heartbeats that deliver those partitions.
    """

    def naming(text: str, late: Iterable[MemberStep]) -> str:
        listed = sorted(names[step.member_id] for step in late)
        return text.format(members=join_names(listed)) if listed else ""

    if any(step.target is not None for step in members):
        releasing = (step for step in members if set(step.owned) - set(step.target or ()))
        receiving = (step for step in members if set(step.target or ()) - set(step.owned))
        return naming(tr("waiting for {members}"), releasing) or naming(tr("waiting for a heartbeat from {members}"), receiving)
    if is_delayed:
        return tr("waiting for the first assignment (group.initial.rebalance.delay.ms)")
    late = naming(tr("waiting for {members}"), (step for step in members if step.phase == "active"))
    return late or (tr("waiting for the assignment") if members else "")
