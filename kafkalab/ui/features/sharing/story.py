"""Finds the events that concern some topics, and chooses the period and the moments that a web page shows. Does not use Qt."""

from collections.abc import Collection, Hashable, Sequence
from math import inf
from operator import attrgetter
from typing import Final, Literal, NamedTuple

from kafkalab.analysis.telemetry.exited_members import ExitedMemberRemoved
from kafkalab.analysis.telemetry.ledger import RecordsLost
from kafkalab.analysis.telemetry.membership import NodeRemoved
from kafkalab.engine.telemetry import events as ev
from kafkalab.engine.telemetry.zookeeper import ControllerElectionStepped, EnsembleLeaderElected
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.rewind.history import TICK_MS, ModelHistory

INSTANT_MS: Final = 200
"""Events share a frame if they follow its first event within this time."""
SETTLE_MS: Final = 250
"""A frame is taken this long after its last event if nothing else happens, because nodes report their new state after the event."""
LONG_WAIT_MS: Final = 4_000
MARGIN_MS: Final = 3_000
AFTERMATH_MS: Final = 10_000
"""After a repair, events belong to the outage until there is a pause of this length."""
RECENT_MS: Final = 60_000

_FAULTS: Final = (ev.NodeKilled, ev.NodeCrashed, ev.NodeStopped, ev.NodePaused)
_REPAIRS: Final = (ev.NodeStarted, ev.NodeResumed, NodeRemoved)
_OF_NODE: Final = (*_FAULTS, *_REPAIRS, ev.LogDirectoryFailed)
_OF_BROKER: Final = (ev.BrokerFenced, ev.BrokerUnfenced)
_OF_LINK: Final = (ev.LinkCut, ev.LinkImpaired, ev.LinkHealed)
_OF_GROUP: Final = (ev.GroupStateChanged, ev.OffsetsReset, ExitedMemberRemoved)
_OF_TOPIC: Final = (
    ev.TopicCreated,
    ev.TopicDeleted,
    ev.PartitionsAdded,
    ev.PartitionChanged,
    ev.ReassignmentChanged,
    ev.LogTruncated,
    ev.ReplicaFailed,
    ev.FirstWriteAcknowledged,
    RecordsLost,
)
_OF_CONTROLLERS: Final = (ev.QuorumLeaderElected, EnsembleLeaderElected)


class Period(NamedTuple):
    start_ms: float
    end_ms: float


class Occurrence(NamedTuple):
    at_ms: float  # when the event appears in a replay, which is later than its timestamp if it arrived late
    event: ev.Event


class Moment(NamedTuple):
    """A time that gets a frame."""

    at_ms: float
    kind: Literal["start", "events", "wait", "end"]
    events: tuple[ev.Event, ...] = ()


class Frame(NamedTuple):
    moment: Moment
    caption: str


class Story(NamedTuple):
    """What the user has chosen to publish."""

    title: str
    topics: tuple[str, ...]
    frames: Sequence[Frame]
    has_contents: bool


def occurrences_of(history: ModelHistory, shown: ClusterModel, topics: Collection[str]) -> list[Occurrence]:
    """Return the recorded events that concern the topics, their brokers, their groups or the controllers, oldest first.

    :param shown: the cluster at the displayed time, which may have topics and groups that have since been deleted.
    """
    live = history.live
    nodes = {node.node_id for node in (*live.controllers, *live.zookeepers)}
    groups: set[str] = set()
    for cluster in (live, shown):
        for name in cluster.topics.keys() & topics:
            nodes.update(node_id for partition in cluster.topics[name].partitions.values() for node_id in partition.replicas)
        groups.update(group.group_id for group in cluster.groups.values() if any(key.topic in topics for key in group.partitions))
    for change in live.events.find(ev.PartitionChanged, where=lambda change: change.topic in topics):
        nodes.update(change.old_isr)

    def is_relevant(event: ev.Event) -> bool:
        if isinstance(event, _OF_NODE):
            return event.node_id in nodes
        if isinstance(event, _OF_BROKER):
            return event.broker_id in nodes
        if isinstance(event, _OF_LINK):
            return event.source in nodes or event.target in nodes
        if isinstance(event, _OF_GROUP):
            return event.group_id in groups
        if isinstance(event, _OF_TOPIC):
            return event.topic in topics
        if isinstance(event, ControllerElectionStepped):
            return event.step == "won"
        return isinstance(event, _OF_CONTROLLERS)

    found = (Occurrence(history.moment_of(event.at_ms), event) for event in live.events.all() if is_relevant(event))
    return sorted((each for each in found if history.start_ms <= each.at_ms <= history.end_ms), key=attrgetter("at_ms"))


def outages_of(occurrences: Sequence[Occurrence]) -> list[Period]:
    """Return the periods from a fault to the last event that followed from it or its repair. Overlapping faults are one outage."""
    outages: list[Period] = []
    broken: set[Hashable] = set()
    for at_ms, event in occurrences:
        is_fault = isinstance(event, (*_FAULTS, ev.LinkCut))
        if broken or (outages and at_ms - outages[-1].end_ms <= AFTERMATH_MS):
            outages[-1] = outages[-1]._replace(end_ms=at_ms)
        elif is_fault:
            outages.append(Period(at_ms, at_ms))
        subject = frozenset((event.source, event.target)) if isinstance(event, _OF_LINK) else event.node_id
        if is_fault:
            broken.add(subject)
        elif isinstance(event, (*_REPAIRS, ev.LinkHealed)):
            broken.discard(subject)
    return outages


def suggested_period(occurrences: Sequence[Occurrence], recorded: Period, shown_ms: float) -> Period:
    """Return the most recent outage as of the displayed time with a margin, or else the last minute before that time."""
    outages = outages_of(occurrences)
    if outages:
        outage = next((each for each in reversed(outages) if each.start_ms - MARGIN_MS <= shown_ms), outages[0])
        wanted = Period(outage.start_ms - MARGIN_MS, outage.end_ms + MARGIN_MS)
    else:
        end_ms = max(shown_ms, recorded.start_ms + RECENT_MS)
        wanted = Period(end_ms - RECENT_MS, end_ms)
    return Period(max(wanted.start_ms, recorded.start_ms), min(wanted.end_ms, recorded.end_ms))


def moments_of(occurrences: Sequence[Occurrence], period: Period) -> list[Moment]:
    """Return the start, a moment after each instant with events, the middle of each long wait between two of those, and the end."""
    instants: list[list[Occurrence]] = []
    for occurrence in occurrences:
        if not period.start_ms < occurrence.at_ms <= period.end_ms:
            continue
        if instants and occurrence.at_ms - instants[-1][0].at_ms <= INSTANT_MS:
            instants[-1].append(occurrence)
        else:
            instants.append([occurrence])
    moments = [Moment(period.start_ms, "start")]
    for index, instant in enumerate(instants):
        last_ms = instant[-1].at_ms
        next_ms = instants[index + 1][0].at_ms if index + 1 < len(instants) else inf
        at_ms = max(min(last_ms + SETTLE_MS, next_ms - TICK_MS, period.end_ms), last_ms)
        moments.append(Moment(at_ms, "events", tuple(each.event for each in instant)))
        if LONG_WAIT_MS <= next_ms - last_ms < inf:
            moments.append(Moment((last_ms + next_ms) / 2, "wait"))
    if moments[-1].at_ms < period.end_ms:
        moments.append(Moment(period.end_ms, "end"))
    return moments
