"""Finds the recorded faults that affected a node during a time range."""

from collections.abc import Collection
from math import inf
from typing import Final

from kafkalab.analysis.telemetry.starvation import StarvationBegan, StarvationEnded
from kafkalab.analysis.why.history import EventHistory
from kafkalab.engine.telemetry import events as ev

CLIENTS: Final = -1
"""A pseudo node id that stands for all clients when used as the source or target of a network link."""
_ENDED_BY: Final[dict[type[ev.Event], tuple[type[ev.Event], ...]]] = {
    ev.NodeKilled: (ev.NodeStarted,),
    ev.NodeCrashed: (ev.NodeStarted,),
    ev.NodeStopped: (ev.NodeStarted,),
    ev.NodePaused: (ev.NodeResumed, ev.NodeStarted),
}


def absences(history: EventHistory, node_id: int, since_ms: float, until_ms: float) -> list[ev.Event]:
    """Return a node's outages (kills, crashes, shutdowns and pauses) that overlap a time range."""

    def is_own(event: ev.Event) -> bool:
        return event.node_id == node_id

    return [
        event
        for kind, ends in _ENDED_BY.items()
        for event in history.find(kind, -inf, until_ms, is_own)
        if not any(history.find(end, event.at_ms, since_ms, is_own) for end in ends)
    ]


def link_faults(
    history: EventHistory, node_id: int, peers: Collection[int] | None, since_ms: float, until_ms: float
) -> list[ev.LinkCut | ev.LinkImpaired]:
    """Return the network faults between a node and its peers during a time range. If ``peers`` is None, all other nodes are considered.

    If the network link to a peer is blocked, the result also includes the node's other blocked links, because together they may have
    isolated the node.
    """

    def lasts(fault: ev.LinkCut | ev.LinkImpaired) -> bool:
        pair = {fault.source, fault.target}
        return node_id in pair and not history.find(
            ev.LinkHealed, fault.at_ms, since_ms, lambda event: {event.source, event.target} == pair
        )

    def is_to_peer(fault: ev.LinkCut | ev.LinkImpaired) -> bool:
        other = fault.target if fault.source == node_id else fault.source
        return other != CLIENTS if peers is None else other in peers

    cuts = history.find(ev.LinkCut, -inf, until_ms, lasts)
    if not any(cut.source == node_id and is_to_peer(cut) for cut in cuts):
        cuts = list(filter(is_to_peer, cuts))
    return [
        *(cut for cut in cuts if cut.source == node_id or is_to_peer(cut)),
        *filter(is_to_peer, history.find(ev.LinkImpaired, -inf, until_ms, lasts)),
    ]


def obstacles(history: EventHistory, node_id: int, peers: Collection[int] | None, since_ms: float, until_ms: float) -> list[ev.Event]:
    """Return the faults that prevented a node from reaching its peers during a time range. High load on the host machine is reported as the
    cause only if nothing else is found.
    """
    found = [*absences(history, node_id, since_ms, until_ms), *link_faults(history, node_id, peers, since_ms, until_ms)]
    began = None if found else history.latest(StarvationBegan, until_ms)
    return found if began is None or history.find(StarvationEnded, began.at_ms, since_ms) else [began]
