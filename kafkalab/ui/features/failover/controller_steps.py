"""Presents the steps of a controller failover in ZooKeeper mode as a list. Most steps take only milliseconds, so they would be invisible on
the failover chart's time axis.
"""

from typing import NamedTuple

from kafkalab.analysis.why.zookeeper import succession
from kafkalab.engine.telemetry.events import Event
from kafkalab.ui.language import tr, trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.states import Tone
from kafkalab.ui.terms import unmarked
from kafkalab.ui.theme.formats import and_list, format_clock_second, format_ms, format_seconds


class FailoverStep(NamedTuple):
    """One step of a controller failover. The step may be complete or still pending."""

    title: str
    event: Event | None  # None if the step has not happened
    took: str  # time since the previous step
    detail: str
    tone: Tone
    brief: str = ""  # shorter text, shown if the detail does not fit


def controller_steps(cluster: ClusterModel, until_ms: float) -> tuple[str, list[FailoverStep]]:
    """Return a headline and a list of steps for the most recent controller failover that started at or before ``until_ms``. The list is
    empty if there was no failover.
    """
    bands = [band for band in cluster.failover.controller if band.start_ms <= until_ms]
    former = next((band for band in reversed(bands[:-1]) if not band.is_gap), None)
    if former is None:
        return "", []
    _, ended, vacant, won, lost, read, pushed = succession(cluster.events, former.epoch)
    name = cluster.node_name(former.leader)
    race = tr("{node} won the election against {ids}") if lost else tr("{node} won")
    losers = and_list(sorted({loss.node_id for loss in lost})) if lost else ""
    told = (
        (tr("Session closed") if ended and not ended.is_expired else tr("Session expired"), ended, tr("for {node}").format(node=name)),
        (unmarked(tr("/controller deleted")), vacant, tr("brokers notified")),
        (tr("New election"), won, won and race.format(node=cluster.node_name(won.node_id), ids=losers)),
        (tr("Metadata loaded"), read, read and trn("{n} znode", "{n} znodes", read.znodes)),
        (tr("Brokers updated"), pushed, pushed and trn("{n} partition", "{n} partitions", pushed.partitions)),
    )
    done = [at for at, (_, event, _) in enumerate(told) if event is not None]
    began_ms = last_ms = min([former.end_ms, *(event.at_ms for _, event, _ in told if event is not None)])
    # Check whether the cluster was migrated to KRaft. In that case, the KRaft quorum replaces the last ZooKeeper-mode controller, and no
    # broker is elected to succeed it.
    is_migrated = former in cluster.failover.controller[-2:] and cluster.failover.controller[-1].end_ms >= 0 and won is None
    steps = []
    for at, (title, event, detail) in enumerate(told):
        if event is not None:
            brief = tr("{node} won").format(node=cluster.node_name(event.node_id)) if event is won else ""
            steps.append(FailoverStep(title, event, "+" + format_ms(max(event.at_ms - last_ms, 0.0)), detail or "", Tone.TEXT, brief))
            last_ms = max(last_ms, event.at_ms)
        elif is_migrated or (done and at < done[-1]):
            steps.append(FailoverStep(title, None, "", tr("not needed"), Tone.MUTED))
        elif at == (done[-1] + 1 if done else 0) and former is cluster.failover.controller[-2]:
            steps.append(FailoverStep(title, None, "+" + format_ms(max(cluster.now_ms - last_ms, 0.0)), tr("waiting"), Tone.WARN))
        else:
            steps.append(FailoverStep(title, None, "", "", Tone.MUTED))
    headline = tr("Controller failover at {time}").format(time=format_clock_second(began_ms))
    return f"{headline} · {format_seconds(last_ms - began_ms)}" if pushed else headline, steps
