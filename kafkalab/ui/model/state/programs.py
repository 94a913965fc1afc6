"""Works out which client owns each connection when several clients share a client id. This is needed if the clients run in the same
process, or if their processes are unknown.

The client id alone is not enough, because libraries use the same default id everywhere (``rdkafka``, ``producer-1``). The module uses the
following evidence, from most to least reliable:

- A group member sends its member id to the coordinator, and an idempotent producer has a producer id.
- :mod:`~kafkalab.analysis.fetch_groups` knows which group a connection fetches for.
- An application opens one data connection per broker. If two connections are active on the same broker at the same time, they must belong
  to different applications. The applications are distinguished by their client library, host or topics. A connection is ignored if it has
  been idle ever since a newer connection opened, because the client may simply have reconnected.

Applications with the same client id and behavior cannot be told apart, so they are shown together with a count. If it is unclear how many
applications share a default client id, the UI shows the count as a range instead of guessing.
"""

from bisect import bisect_right
from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Final, Literal, NamedTuple

from kafkalab.analysis.fetch_groups import NO_GROUP, GroupUse, groups_of_fetch
from kafkalab.engine.protocol.apis import ApiRole, api_names_with
from kafkalab.engine.telemetry.identity import is_shared_client_id
from kafkalab.engine.telemetry.levels import ConnectionKey, GroupMemberLevel
from kafkalab.engine.telemetry.ring import FetchMatch
from kafkalab.ui.model.core.entities import Connection

READ_IDLE_MS: Final = 2_000.0
"""A connection is considered to have stopped reading if it does not fetch again within this time."""
CONCURRENT_USE_MS: Final = 500.0
"""Two connections are considered concurrent if the older one is still active this long after the newer one was opened. The margin allows
for in-flight requests that are reported late.
"""
COMMON_APIS: Final = frozenset(api_names_with(*set(ApiRole) - {ApiRole.ADMIN, ApiRole.CLUSTER}))
"""The APIs that producers and consumers use. A client that uses any other API is treated as an admin client."""

ProgramKind = Literal["producer", "group", "consumer", "client"]


class Member(NamedTuple):
    """A group member, as reported by the group coordinator."""

    group_id: str
    level: GroupMemberLevel
    is_share_member: bool


@dataclass(slots=True)
class Program:
    """A set of connections that belong to one application, or to several applications that cannot be told apart."""

    kind: ProgramKind
    connections: list[Connection]
    group_ids: tuple[str, ...] = ()  # the consumer's group id if known, otherwise the groups it may belong to; "" means no group
    count: int = 1  # lower bound on the number of applications
    most: int = 1  # upper bound on the number of applications


def tell_apart(
    connections: Iterable[Connection], members: Sequence[Member], matches: Mapping[ConnectionKey, Sequence[FetchMatch]]
) -> tuple[list[Program], list[Connection]]:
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
        elif level.reads and level.member_id not in group_of:
            readers.append(connection)
        elif level.member_id in group_of:
            connection.reads_for = group_of[level.member_id]
            of_groups.setdefault(group_of[level.member_id], []).append(connection)
        elif any(name not in COMMON_APIS for name, _, _ in level.apis):
            administering.append(connection)
        else:
            silent.append(connection)
    alone: dict[tuple[str, ...], list[Connection]] = {}
    unmatched = [reader for reader in readers if reader.key not in matches]
    for connection in readers:
        found = _groups_of(connection, members, matches.get(connection.key, ()), unmatched)
        if found:
            connection.reads_for = found[0] if len(found) == 1 else None
        # A consumer that is not a member is drawn by itself, even if it uses a group's offsets or used to be a member.
        group_ids = tuple(sorted({group_id if group_id in group_of.values() else NO_GROUP for group_id in found or (NO_GROUP,)}))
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


def timing_evidence(connections: Collection[Connection]) -> list[tuple[int, int]]:
    """Summarize which connections have been used concurrently. Further activity changes the result of :func:`tell_apart` only if it changes
    this summary, or a field that identifies a connection.
    """
    opened_ms = sorted(connection.opened_at_ms + CONCURRENT_USE_MS for connection in connections)
    reading_ms = sorted(connection.reads_since_ms + CONCURRENT_USE_MS for connection in connections)
    return [(bisect_right(opened_ms, each.reported_at_ms), bisect_right(reading_ms, each.fetched_at_ms)) for each in connections]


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


def _groups_of(
    reader: Connection, members: Sequence[Member], matches: Sequence[FetchMatch], unmatched: Sequence[Connection]
) -> tuple[str, ...]:
    topics = {topic for topic, _ in reader.level.reads}
    # A connection still lists its last partitions after they have been revoked.
    uses = [
        GroupUse(group_id, topics={topic for topic, _ in level.assignment} | (topics if group_id == reader.reads_for else set()))
        for group_id, level, is_share_member in members
        if not is_share_member
    ]
    return groups_of_fetch(topics, uses, matches, readers=1 + sum(_read_concurrently(reader, other) for other in unmatched))


def _read_concurrently(first: Connection, second: Connection) -> bool:
    """Whether two different connections have fetched the same partition from one node at the same time."""
    return (
        first is not second
        and first.node_id == second.node_id
        and min(first.fetched_at_ms, second.fetched_at_ms) >= max(first.reads_since_ms, second.reads_since_ms) + CONCURRENT_USE_MS
        and not set(first.level.reads).isdisjoint(second.level.reads)
    )


# --- how many programs ------------------------------------------------------------------------------------


def _count(connections: Sequence[Connection]) -> tuple[int, int]:
    """Return lower and upper bounds on the number of applications that own these connections.

    When connections produce to different topics on different brokers, it is unclear whether they belong to the same application. If they
    share an explicitly configured client id, assume that they do until proven otherwise. Sharing a library's default client id is not
    enough.
    """
    least = _max_concurrent(connections)
    if any(connection.producer_ids for connection in connections) or not is_shared_client_id(connections[0].level.client_id):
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
