"""Works out which client owns each connection when several clients share a client id. This is needed if the clients run in the same
process, or if their processes are unknown.

The client id alone is not enough, because libraries use the same default id everywhere (``rdkafka``, ``producer-1``). The module uses the
following evidence, from most to least reliable:

- A group member sends its member id to the coordinator, and an idempotent producer has a producer id.
- Within a group, each partition is fetched over a single connection. That connection must therefore belong to the member that owns the
  partition. Once a connection is matched to a group, the match lasts until the connection closes.
- A member needs a connection to the leader of each assigned partition. If there is only one candidate connection, it must belong to that
  member.
- An application opens one data connection per broker. If two connections are active on the same broker at the same time, they must belong
  to different applications. The applications are distinguished by their client library, host or topics. A connection is ignored if it has
  been idle ever since a newer connection opened, because the client may simply have reconnected.

Applications with the same client id and behavior cannot be told apart, so they are shown together with a count. If it is unclear how many
applications share a default client id, the UI shows the count as a range instead of guessing.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Hashable, Iterable, Sequence
from dataclasses import dataclass
from typing import Final, Literal, NamedTuple

from kafkalab.engine.protocol.apis import ApiRole, api_names_with
from kafkalab.engine.telemetry.levels import GroupMemberLevel
from kafkalab.ui.model.core.client_names import is_default_id
from kafkalab.ui.model.core.entities import Connection

READ_IDLE_MS: Final = 2_000.0
"""A connection is considered to have stopped reading if it does not fetch again within this time."""
SETTLED_AFTER_MS: Final = 2.5 * READ_IDLE_MS
"""How long to wait before assuming that a connection that sends fetches belongs to a consumer without a group. It could instead belong to a
group member that is taking over partitions, whose previous owner needs time to stop fetching. The assumption is never made while a group is
assigned those partitions but has no known connection that reads them.
"""
CONCURRENT_USE_MS: Final = 500.0
"""Two connections are considered concurrent if the older one is still active this long after the newer one was opened. The margin allows
for in-flight requests that are reported late.
"""
NO_GROUP: Final = ""
"""The group id placeholder for a consumer without a group."""
COMMON_APIS: Final = frozenset(api_names_with(*set(ApiRole) - {ApiRole.ADMIN, ApiRole.CLUSTER}))
"""The APIs that producers and consumers use. A client that uses any other API is treated as an admin client."""

ProgramKind = Literal["producer", "group", "consumer", "client"]


class Member(NamedTuple):
    """A group member, as reported by the group coordinator."""

    group_id: str
    level: GroupMemberLevel
    stable_since_ms: float = 0.0  # when the group became stable; infinity during a rebalance or if there is no coordinator


@dataclass(slots=True)
class Program:
    """A set of connections that belong to one application, or to several applications that cannot be told apart."""

    kind: ProgramKind
    connections: list[Connection]
    group_ids: tuple[str, ...] = ()  # the consumer's group id if known, otherwise the groups it may belong to; "" means no group
    count: int = 1  # lower bound on the number of applications
    most: int = 1  # upper bound on the number of applications


def tell_apart(connections: Iterable[Connection], members: Sequence[Member], now_ms: float) -> tuple[list[Program], list[Connection]]:
    """Split connections that have the same client id into separate applications. Return the applications and any connections that could not
    be matched to one.

    :param members: the group members that use this client id, across all groups.
    """
    writing: list[Connection] = []
    readers: list[Connection] = []
    of_groups: dict[str, list[Connection]] = {}
    administering: list[Connection] = []
    silent: list[Connection] = []
    group_of = {member.level.member_id: member.group_id for member in members}
    for connection in connections:
        level = connection.level
        if level.acks is not None or level.produced_bytes:
            writing.append(connection)
        elif level.reads:
            connection.reads_for = group_of.get(level.member_id, connection.reads_for)
            readers.append(connection)
        elif level.member_id in group_of:
            of_groups.setdefault(group_of[level.member_id], []).append(connection)
        elif any(name not in COMMON_APIS for name, _, _ in level.apis):
            administering.append(connection)
        else:
            silent.append(connection)
    _claim_for_members(readers, members, {*of_groups, *(reader.reads_for for reader in readers)}, now_ms)
    alone: dict[tuple[str, ...], list[Connection]] = {}
    for connection, group_ids in _candidate_groups(readers, members, now_ms):
        if len(group_ids) == 1 and group_ids != (NO_GROUP,):
            of_groups.setdefault(group_ids[0], []).append(connection)
        else:
            alone.setdefault(group_ids, []).append(connection)

    programs = [Program("producer", part, (), *_count(part)) for part in _producers(writing)]
    programs += [Program("group", part, (group_id,)) for group_id, part in sorted(of_groups.items())]
    for group_ids, together in sorted(alone.items()):
        programs += [Program("consumer", part, group_ids, *_count(part)) for part in _split(together)]
    if administering:
        programs.append(Program("client", administering))
    return programs, silent


# --- producers -------------------------------------------------------------------------------------------------


def _producers(writing: Sequence[Connection]) -> list[list[Connection]]:
    """Group connections by producer id, where available. If two producer ids were used on the same connection, both belong to the same
    producer.
    """
    with_id = [connection for connection in writing if connection.producer_ids]
    return _connected_components(with_id, lambda connection: connection.producer_ids) + _split(
        [connection for connection in writing if not connection.producer_ids]
    )


# --- readers ---------------------------------------------------------------------------------------------------


def _claim_for_members(readers: Sequence[Connection], members: Sequence[Member], connected: Container[str | None], now_ms: float) -> None:
    """Find connections that were mistakenly attributed to a standalone consumer, and reassign them to the group members that own them.

    This mistake can happen during a failover, either because the member is still fetching from the old leader as well, or because its
    assignment is reported late.

    :param connected: the ids of the groups that already have one of the client's connections assigned to them.
    """
    for reader in readers:
        if reader.reads_for != NO_GROUP:
            continue
        neighbors = {other.reads_for for other in readers if other.node_id == reader.node_id and _overlap(reader, other)}
        owners = {
            member.group_id
            for member in members
            if member.group_id in connected
            and now_ms >= member.stable_since_ms + SETTLED_AFTER_MS
            and set(reader.level.reads) <= set(member.level.assignment)
        }
        if len(owners) == 1 and neighbors.isdisjoint({*owners, NO_GROUP, None}):
            (reader.reads_for,) = owners


def _candidate_groups(readers: Sequence[Connection], members: Sequence[Member], now_ms: float) -> list[tuple[Connection, tuple[str, ...]]]:
    """Determine which group each fetching connection belongs to. If that is ambiguous, return all the candidate groups."""
    unknown = [reader for reader in readers if reader.reads_for is None]
    assigned: dict[tuple[str, int], set[str]] = {}
    for member in members if unknown else ():
        for tp in member.level.assignment:
            assigned.setdefault(tp, set()).add(member.group_id)
    for connection in readers:
        if connection.reads_since_ms < 0:
            connection.reads_since_ms = now_ms
    # The time by which assignments should have stabilized. Until then, it is too early to conclude that a consumer has no group.
    settled_ms = SETTLED_AFTER_MS + max((member.stable_since_ms for member in members), default=0.0)
    while True:
        # Within a group, only one connection reads each partition. Once that connection is known, other connections that read the partition
        # cannot belong to the group.
        vacant = _groups_without_reader(assigned, readers, now_ms)
        rivals = Counter(tp for reader in unknown for tp in reader.level.reads)
        active = Counter(tp for reader in unknown if _is_fetching(reader, now_ms) for tp in reader.level.reads)
        found = False
        for connection in unknown:
            wanted = {group_id for tp in connection.level.reads for group_id in vacant.get(tp, ())}
            # After a failover, the idle connection to the old leader still lists the partition. Prefer the connection that is fetching.
            candidates = active if _is_fetching(connection, now_ms) else rivals
            if len(wanted) == 1 and all(candidates[tp] == 1 for tp in connection.level.reads if vacant.get(tp)):
                (connection.reads_for,) = wanted
                found = True
            elif not wanted and now_ms >= max(settled_ms, connection.reads_since_ms + SETTLED_AFTER_MS):
                connection.reads_for = NO_GROUP
                found = True
        if not found:
            break
        unknown = [reader for reader in unknown if reader.reads_for is None]
    present = {member.group_id for member in members}
    # If the connection's group no longer has a member with this client id, the consumer has left the group or was removed. Treat it as a
    # standalone consumer from now on.
    known = {
        reader.key: reader.reads_for if reader.reads_for in present else NO_GROUP for reader in readers if reader.reads_for is not None
    }
    return [
        (reader, (known[reader.key],) if reader.key in known else _possible_groups(reader, assigned, vacant, rivals)) for reader in readers
    ]


def _is_fetching(reader: Connection, now_ms: float) -> bool:
    return now_ms - reader.fetched_at_ms < READ_IDLE_MS


def _possible_groups(
    reader: Connection, assigned: dict[tuple[str, int], set[str]], vacant: dict[tuple[str, int], set[str]], rivals: Counter[tuple[str, int]]
) -> tuple[str, ...]:
    wanted = {group_id for tp in reader.level.reads for group_id in vacant.get(tp, ())}
    if not wanted:
        # Every group that is assigned these partitions already reads them over another connection, so this connection appears to have no
        # group. However, the other connection may have just stopped fetching, or a new assignment may not have been reported yet.
        wanted = {group_id for tp in reader.level.reads for group_id in assigned.get(tp, ())}
        return tuple(sorted(wanted)) if len(wanted) == 1 else (NO_GROUP,)
    if any(rivals[tp] > len(vacant.get(tp, ())) for tp in reader.level.reads):
        # Within a group, only one consumer reads each partition. This partition has more consumers than its groups account for, so at least
        # one of them must be a standalone consumer.
        wanted.add(NO_GROUP)
    return tuple(sorted(wanted))


def _groups_without_reader(
    assigned: dict[tuple[str, int], set[str]], readers: Iterable[Connection], now_ms: float
) -> dict[tuple[str, int], set[str]]:
    """For each partition, return the groups that have it assigned but have no connection that is known to be fetching it."""
    vacant = dict(assigned)
    for reader in readers:
        if reader.reads_for and _is_fetching(reader, now_ms):
            for tp in vacant.keys() & reader.level.reads:
                vacant[tp] = vacant[tp] - {reader.reads_for}
    return vacant


# --- how many programs ------------------------------------------------------------------------------------


def _count(connections: Sequence[Connection]) -> tuple[int, int]:
    """Return lower and upper bounds on the number of applications that own these connections.

    When connections produce to different topics on different brokers, it is unclear whether they belong to the same application. If they
    share an explicitly configured client id, assume that they do until proven otherwise. Sharing a library's default client id is not
    enough.
    """
    least = _max_concurrent(connections)
    if any(connection.producer_ids for connection in connections) or not is_default_id(connections[0].level.client_id):
        return least, least
    return least, max(least, sum(_max_concurrent(part) for part in _connected_components(connections, _topics)))


def _max_concurrent(connections: Iterable[Connection]) -> int:
    """Return the peak number of connections that were in use at the same time on any one node. This is a lower bound on the number of
    applications.
    """
    by_node: dict[int, list[Connection]] = {}
    for connection in connections:
        by_node.setdefault(connection.node_id, []).append(connection)
    return max((_together(at_node) for at_node in by_node.values()), default=1)


def _together(at_node: Sequence[Connection]) -> int:
    if len(at_node) == 1:
        return 1
    return max(sum(connection is latest or _was_used_concurrently(connection, latest) for connection in at_node) for latest in at_node)


def _overlap(first: Connection, second: Connection) -> bool:
    """Whether two different connections to one node were in use at the same time."""
    return _was_used_concurrently(first, second) or _was_used_concurrently(second, first)


def _was_used_concurrently(connection: Connection, latest: Connection) -> bool:
    """Whether ``connection`` was opened before ``latest`` and was still used after ``latest`` was opened."""
    return connection.key < latest.key and connection.reported_at_ms >= latest.opened_at_ms + CONCURRENT_USE_MS


def _split(connections: Sequence[Connection]) -> list[list[Connection]]:
    """Group connections by application. Applications are told apart by their client library, host or topics."""
    together = list(connections)
    if not together:
        return []
    programs = _max_concurrent(together)
    if programs > 1:
        for mark in (_software, _host, _topics):
            parts = _connected_components(together, mark)
            # A single application may write to different topics on different brokers, so it can look like several applications. Split the
            # connections into groups only if this does not change the total number of applications.
            if len(parts) > 1 and sum(map(_max_concurrent, parts)) == programs:
                return [piece for part in parts for piece in _split(part)]
    return [together]


def _software(connection: Connection) -> Iterable[Hashable]:
    return (connection.level.software,)


def _host(connection: Connection) -> Iterable[Hashable]:
    return (connection.level.address.rpartition(":")[0],)


def _topics(connection: Connection) -> Iterable[Hashable]:
    return connection.level.writes or {topic for topic, _ in connection.level.reads}


def _connected_components(
    connections: Iterable[Connection], marks_of: Callable[[Connection], Iterable[Hashable]]
) -> list[list[Connection]]:
    """Split the connections into connected components. Two connections are linked if ``marks_of`` returns a common value for them."""
    parts: list[tuple[set[Hashable], list[Connection]]] = []
    for connection in connections:
        marks, together = set(marks_of(connection)), [connection]
        apart = []
        for part in parts:
            if marks.isdisjoint(part[0]):
                apart.append(part)
            else:
                marks |= part[0]
                together = part[1] + together
        parts = [*apart, (marks, together)]
    return [together for _, together in parts]
