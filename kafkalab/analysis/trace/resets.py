"""Tells whether a group passed a record only through an offset reset.

The coordinator reports each reset with the offset that was in effect before it, whoever made the reset and however the group commits.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from kafkalab.analysis.ledger.passages import Visit
from kafkalab.analysis.why.history import EventHistory
from kafkalab.engine.telemetry.events import OffsetsReset, TopicCreated
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES, GroupOffsetKey


class Reset(NamedTuple):
    """A change of one committed offset by a client that is not a member of the group."""

    at_ms: float
    old: int
    new: int
    is_by_kafkalab: bool


Resets = Mapping[GroupOffsetKey, Sequence[Reset]]


def resets_in(events: EventHistory) -> Resets:
    """Return the resets since each topic was last created, oldest first."""
    created_ms = {event.topic: event.at_ms for event in events.find(TopicCreated)}
    resets = defaultdict(list)
    for event in events.find(OffsetsReset):
        for move in event.moves:
            if event.at_ms >= created_ms.get(move.topic, 0.0):
                reset = Reset(event.at_ms, move.old, move.new, event.client_id.startswith(OWN_CLIENT_PREFIXES))
                resets[GroupOffsetKey(event.group_id, move.topic, move.partition)].append(reset)
    return dict(resets)


def is_skipped(offset: int, resets: Sequence[Reset], visits: Sequence[Visit], readers: set[str], *, had_members: bool) -> bool:
    """Whether a reset has moved a group past a record that its consumers never committed.

    :param visits: the group's fetches and commits of the record.
    :param readers: the applications that are known to read for the group.
    """
    reset = _passing_reset(offset, resets)
    committers = {visit.application for visit in visits if visit.is_commit}
    if reset is None or committers & readers:
        return False
    if any(not visit.is_commit and visit.at_ms is not None and visit.at_ms > reset.at_ms for visit in visits):
        return False
    # A consumer that assigns partitions to itself commits as a tool does, so something must show that this was another client.
    return reset.is_by_kafkalab or had_members or bool(committers and readers)


def _passing_reset(offset: int, resets: Sequence[Reset]) -> Reset | None:
    passing = None
    for reset in resets:
        if passing is None and offset < reset.old:
            # The group had passed the record by itself.
            return None
        passing = (passing or reset) if offset < reset.new else None
    return passing
