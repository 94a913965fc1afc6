"""Which connections belong to one program, if several programs have the same client id.

Client libraries give every program the same id unless it sets one (``rdkafka``, ``producer-1``), so the id alone proves nothing.
The evidence, the most reliable first:

* a member of a group sends its member id to the coordinator, and an idempotent producer has a producer id;
* each partition that a group reads is read by one connection, of the member to which it is assigned. A connection that is known to
  read for a group, or for none, does so until it closes;
* a program has one connection for records to each broker, so two that are used at the same time belong to two programs, which are
  told apart by library, host or topics. If one has not been used since the other was opened, it may be its predecessor, whose end
  the broker has not noticed.

Programs that do the same under the same id cannot be told apart; they stay together and are counted. If a library's default id may
stand for one program or for several, both numbers are shown. Nothing is guessed.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import dataclass
from typing import Final, Literal, NamedTuple

from kafkalab.engine.telemetry.levels import GroupMemberLevel
from kafkalab.ui.model.entities import Connection

READS_STILL_MS: Final = 2_000.0
"""A connection that does not fetch again within this time has stopped reading."""
SETTLED_AFTER_MS: Final = 2.5 * READS_STILL_MS
"""A connection that reads unassigned partitions for this long reads for no group: any earlier reader has stopped by then."""
USED_BESIDE_MS: Final = 500.0
"""Requests that were under way when another connection was opened are reported within this time."""
BY_ITSELF: Final = ""
"""In place of a group id: the program reads for no group."""
_OF_LIBRARIES: Final = re.compile(
    r"(rdkafka|kcat|kafkacat|(producer|consumer)-\d+|kafka-python.*|aiokafka.*|sarama|kgo|kafkajs|console-(producer|consumer))?"
)
"""Default client ids of libraries and of Kafka's own tools."""
COMMON_APIS: Final = frozenset(
    {
        "ApiVersions", "Metadata", "FindCoordinator", "InitProducerId", "ListOffsets", "OffsetForLeaderEpoch", "Fetch", "Produce",
        "SaslHandshake", "SaslAuthenticate",
        "JoinGroup", "SyncGroup", "Heartbeat", "LeaveGroup", "OffsetCommit", "OffsetFetch",
        "ConsumerGroupHeartbeat", "StreamsGroupHeartbeat", "AddPartitionsToTxn", "AddOffsetsToTxn", "TxnOffsetCommit", "EndTxn",
        "ShareGroupHeartbeat", "ShareFetch", "ShareAcknowledge",
        "GetTelemetrySubscriptions", "PushTelemetry",
    }
)  # fmt: skip
"""Requests of producers and consumers. A client that sends any other is an admin client."""

ProgramKind = Literal["producer", "group", "consumer", "client"]


class Member(NamedTuple):
    """A member of a group, as its coordinator reports it."""

    group_id: str
    level: GroupMemberLevel
    stable_since_ms: float = 0.0  # since when its group is stable; infinite during a rebalance or without a coordinator


@dataclass(slots=True)
class Program:
    """One program, or several that cannot be told apart."""

    kind: ProgramKind
    connections: list[Connection]
    group_ids: tuple[str, ...] = ()  # the group of a member, or the groups for which a consumer may read, "" for none
    count: int = 1  # how many programs it stands for, at least
    most: int = 1  # and at most


def is_default_id(client_id: str) -> bool:
    """Whether a library gives this client id to all programs that set none."""
    return _OF_LIBRARIES.fullmatch(client_id) is not None


def tell_apart(connections: Iterable[Connection], members: Sequence[Member], now_ms: float) -> tuple[list[Program], list[Connection]]:
    """Group connections with one client id by program. Returns the programs, and the connections that cannot be assigned.

    :param members: the members of all groups that have this client id.
    """
    writing: list[Connection] = []
    readers: list[Connection] = []
    of_groups: dict[str, list[Connection]] = {}
    administering: list[Connection] = []
    silent: list[Connection] = []
    group_of = {member.level.member_id: member.group_id for member in members}
    for one in connections:
        level = one.level
        if level.acks is not None or level.produced_bytes:
            writing.append(one)
        elif level.reads:
            one.reads_for = group_of.get(level.member_id, one.reads_for)
            readers.append(one)
        elif level.member_id in group_of:
            of_groups.setdefault(group_of[level.member_id], []).append(one)
        elif any(name not in COMMON_APIS for name, _, _ in level.apis):
            administering.append(one)
        else:
            silent.append(one)
    alone: dict[tuple[str, ...], list[Connection]] = {}
    for one, group_ids in _read_for(readers, members, now_ms):
        if len(group_ids) == 1 and group_ids != (BY_ITSELF,):
            of_groups.setdefault(group_ids[0], []).append(one)
        else:
            alone.setdefault(group_ids, []).append(one)

    programs = [Program("producer", part, (), *_count(part)) for part in _producers(writing)]
    programs += [Program("group", part, (group_id,)) for group_id, part in sorted(of_groups.items())]
    for group_ids, together in sorted(alone.items()):
        programs += [Program("consumer", part, group_ids, *_count(part)) for part in _split(together)]
    if administering:
        programs.append(Program("client", administering))
    return programs, silent


# --- producers -------------------------------------------------------------------------------------------------


def _producers(writing: Sequence[Connection]) -> list[list[Connection]]:
    """By producer id, if there is one. Two ids that were used on one connection belong to the same producer."""
    with_id = [one for one in writing if one.producer_ids]
    return _linked(with_id, lambda one: one.producer_ids) + _split([one for one in writing if not one.producer_ids])


# --- readers ---------------------------------------------------------------------------------------------------


def _read_for(readers: Sequence[Connection], members: Sequence[Member], now_ms: float) -> list[tuple[Connection, tuple[str, ...]]]:
    """The groups for which each connection may read, more than one if that is not certain."""
    unknown = [one for one in readers if one.reads_for is None]
    assigned: dict[tuple[str, int], set[str]] = {}
    for member in members if unknown else ():
        for tp in member.level.assignment:
            assigned.setdefault(tp, set()).add(member.group_id)
    for one in readers:
        if one.reads_since_ms < 0:
            one.reads_since_ms = now_ms
    # Until then assignments may still be changing.
    settled_ms = SETTLED_AFTER_MS + max((member.stable_since_ms for member in members), default=0.0)
    while True:
        # A group has one reader for each partition: groups whose reader is known cannot be those of other connections.
        vacant = _vacant(assigned, readers, now_ms)
        rivals = Counter(tp for one in unknown for tp in one.level.reads)
        found = False
        for one in unknown:
            wanted = {group_id for tp in one.level.reads for group_id in vacant.get(tp, ())}
            if len(wanted) == 1 and all(rivals[tp] == 1 for tp in one.level.reads if vacant.get(tp)):
                (one.reads_for,) = wanted
                found = True
            elif not wanted and now_ms >= max(settled_ms, one.reads_since_ms + SETTLED_AFTER_MS):
                one.reads_for = BY_ITSELF
                found = True
        if not found:
            break
        unknown = [one for one in unknown if one.reads_for is None]
    present = {member.group_id for member in members}
    # If its group no longer has such a member, the consumer left or was removed, and reads on for no group.
    known = {one.key: one.reads_for if one.reads_for in present else BY_ITSELF for one in readers if one.reads_for is not None}
    return [(one, (known[one.key],) if one.key in known else _possible_groups(one, assigned, vacant, rivals)) for one in readers]


def _possible_groups(
    one: Connection, assigned: dict[tuple[str, int], set[str]], vacant: dict[tuple[str, int], set[str]], rivals: Counter[tuple[str, int]]
) -> tuple[str, ...]:
    wanted = {group_id for tp in one.level.reads for group_id in vacant.get(tp, ())}
    if not wanted:
        # An earlier reader may just have stopped, or the group's assignment may not have been reported yet.
        wanted = {group_id for tp in one.level.reads for group_id in assigned.get(tp, ())}
        return tuple(sorted(wanted)) if len(wanted) == 1 else (BY_ITSELF,)
    if any(rivals[tp] > len(vacant.get(tp, ())) for tp in one.level.reads):
        # More connections read this partition than groups have it assigned: one of them reads for no group.
        wanted.add(BY_ITSELF)
    return tuple(sorted(wanted))


def _vacant(assigned: dict[tuple[str, int], set[str]], readers: Iterable[Connection], now_ms: float) -> dict[tuple[str, int], set[str]]:
    """For each assigned partition, the groups for which no connection is known to read it now."""
    vacant = dict(assigned)
    for one in readers:
        if one.reads_for and now_ms - one.fetched_at_ms < READS_STILL_MS:
            for tp in vacant.keys() & one.level.reads:
                vacant[tp] = vacant[tp] - {one.reads_for}
    return vacant


# --- how many programs ------------------------------------------------------------------------------------


def _count(connections: Sequence[Connection]) -> tuple[int, int]:
    """How many programs these are, at least and at most.

    Connections that write different topics to different brokers may belong to one program or to several. A client id that was
    configured is taken for one program until there is proof of more; a library's default id is not.
    """
    least = _busiest(connections)
    if any(one.producer_ids for one in connections) or not is_default_id(connections[0].level.client_id):
        return least, least
    return least, max(least, sum(_busiest(part) for part in _linked(connections, _topics)))


def _busiest(connections: Iterable[Connection]) -> int:
    """The most connections to one node that were in use together, which is the least number of programs."""
    by_node: dict[int, list[Connection]] = {}
    for one in connections:
        by_node.setdefault(one.node_id, []).append(one)
    return max((_together(at_node) for at_node in by_node.values()), default=1)


def _together(at_node: Sequence[Connection]) -> int:
    if len(at_node) == 1:
        return 1
    return max(sum(one is latest or _was_used_beside(one, latest) for one in at_node) for latest in at_node)


def _was_used_beside(one: Connection, latest: Connection) -> bool:
    """Whether a connection was opened before the latest one and used afterwards."""
    return one.key < latest.key and one.reported_at_ms >= latest.opened_at_ms + USED_BESIDE_MS


def _split(connections: Sequence[Connection]) -> list[list[Connection]]:
    """Divide connections into programs by library, host or topics, as far as these differ."""
    together = list(connections)
    if not together:
        return []
    programs = _busiest(together)
    if programs > 1:
        for mark in (_software, _host, _topics):
            parts = _linked(together, mark)
            # A division into more programs than there must be is no proof: one program may write different topics to different brokers.
            if len(parts) > 1 and sum(map(_busiest, parts)) == programs:
                return [piece for part in parts for piece in _split(part)]
    return [together]


def _software(one: Connection) -> Iterable[Hashable]:
    return (one.level.software,)


def _host(one: Connection) -> Iterable[Hashable]:
    return (one.level.address.rpartition(":")[0],)


def _topics(one: Connection) -> Iterable[Hashable]:
    return one.level.writes or {topic for topic, _ in one.level.reads}


def _linked(connections: Iterable[Connection], marks_of: Callable[[Connection], Iterable[Hashable]]) -> list[list[Connection]]:
    """Group connections that have a mark in common, directly or through others."""
    parts: list[tuple[set[Hashable], list[Connection]]] = []
    for one in connections:
        marks, together = set(marks_of(one)), [one]
        apart = []
        for part in parts:
            if marks.isdisjoint(part[0]):
                apart.append(part)
            else:
                marks |= part[0]
                together = part[1] + together
        parts = [*apart, (marks, together)]
    return [together for _, together in parts]
