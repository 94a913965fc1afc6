"""Decides which consumer group sent a Fetch request.

A Fetch request has no group id, and it goes to the partition leader rather than to the coordinator. The summaries, the findings, the
request filter and the app all call :func:`groups_of_fetch` with the client's groups and the ledger's matches for the connection.
"""

import math
from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from typing import Final

from kafkalab.engine.telemetry.ring import FetchMatch

NO_GROUP: Final = ""
"""Stands for a consumer without a group."""


@dataclass(slots=True, eq=False)
class GroupUse:
    """A period during which a client is a member of a group, or uses the group's offsets. ``topics`` is empty while they are unknown."""

    group: str
    started_ms: float = -math.inf
    ended_ms: float = math.inf
    topics: set[str] = field(default_factory=set)
    has_joined: bool = False


def groups_of_fetch(
    topics: Collection[str],
    uses: Iterable[GroupUse],
    matches: Iterable[FetchMatch] = (),
    *,
    opened_ms: float = 0.0,
    at_ms: float = 0.0,
    readers: int = 1,
) -> tuple[str, ...]:
    """Return the groups that a fetch of ``topics`` may belong to, sorted. There is exactly one if the evidence is conclusive, and none if
    there is no evidence.

    :param uses: the groups of the client that sent the fetch.
    :param matches: what :mod:`~kafkalab.analysis.ledger.matching` has found out about the connection from its offsets.
    :param opened_ms: when the connection was opened.
    :param readers: the number of the client's unmatched connections, including this one, that read the same partition at the same time.
    """
    matches = [match for match in matches if match.topic in topics]
    if certain := {match.groups[0] for match in matches if len(match.groups) == 1}:
        return tuple(sorted(certain))
    taken = {group for match in matches for group in match.taken}
    # A consumer that assigns partitions itself may fetch before it contacts the coordinator, but a member cannot.
    uses = [use for use in uses if use.group not in taken and opened_ms <= use.ended_ms and (use.started_ms <= at_ms or not use.has_joined)]
    possible = [use for use in uses if not use.topics.isdisjoint(topics)]
    # A member may send one last fetch after it has left its group.
    active = [use for use in possible if use.started_ms <= at_ms <= use.ended_ms]
    groups = {use.group for use in [use for use in active if use.has_joined] or active or possible}
    groups = groups or {group for match in matches for group in match.groups}
    if not groups:
        groups = {use.group for use in uses if not use.topics}
        return (NO_GROUP, *sorted(groups)) if groups or taken else ()
    # Within a group, only one consumer reads each partition.
    return tuple(sorted(groups if readers <= len(groups) else {NO_GROUP, *groups}))
