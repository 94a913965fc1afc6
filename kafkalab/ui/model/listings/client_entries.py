"""Builds one list entry for each connected or recently disconnected client. An entry aggregates all of the client's connections.

The cluster map draws a whole consumer group as one box. This list instead has a separate entry for each member with a distinct client id.
"""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cached_property
from typing import NamedTuple

from kafkalab.analysis.error_catalog import is_normal
from kafkalab.engine.telemetry.identity import is_shared_client_id
from kafkalab.engine.telemetry.levels import ConnectionLevel
from kafkalab.engine.telemetry.requests import GivenError
from kafkalab.ui.language import trn
from kafkalab.ui.model.cluster import ClusterModel
from kafkalab.ui.model.core.client_names import short_client_name
from kafkalab.ui.model.core.entities import Client, Connection
from kafkalab.ui.model.core.links import Link
from kafkalab.ui.model.state.clients import is_user_connection
from kafkalab.ui.model.state.closed_connections import ClosedConnection


class EntryKey(NamedTuple):
    """Identifies an entry in the client list. Clients that do not appear on the cluster map are distinguished by their client library."""

    client_id: str
    card: str = ""
    software: str = ""
    application: str = ""
    instance: str = ""


class ErrorRow(NamedTuple):
    """An error that one broker returned to a client, aggregated over all connections between them."""

    entry: ClientEntry
    node_id: int
    given: GivenError


@dataclass(eq=False)
class ClientEntry:
    """A snapshot of a client. Its properties are lazy, so they are computed only for visible rows."""

    key: EntryKey
    title: str
    client: Client | None = None
    connections: list[Connection] = field(default_factory=list)
    closed: list[ClosedConnection] = field(default_factory=list)
    assigned: set[tuple[str, int]] | None = None  # None if the client is not a group member
    members: int = 0  # the number of group members that share this entry

    @property
    def link(self) -> Link | None:
        """A :class:`Link` that identifies this client on the cluster map."""
        return None if self.client is None else self.client.link

    @property
    def all_connections(self) -> list[Connection | ClosedConnection]:
        """All connections, with the open connections first."""
        return [*self.connections, *self.closed]

    @cached_property
    def levels(self) -> list[ConnectionLevel]:
        """The state of each of the client's open connections. If the client has disconnected, its closed connections are used instead."""
        return [connection.level for connection in self.connections or self.closed[::-1]]

    @property
    def gone_ms(self) -> float:
        """When the last connection closed, or -1 if the client is still connected."""
        return -1.0 if self.connections else max(connection.closed_ms for connection in self.closed)

    @property
    def software(self) -> str:
        """The client library's name and version, or an empty string if unknown."""
        return next((level.software for level in self.levels if level.software), "")

    @property
    def group_id(self) -> str:
        """The id of the group that the client belongs to or commits offsets for; empty if there is none."""
        of_card = "" if self.client is None else self.client.group_id
        return of_card or next((level.group_id for level in self.levels if level.group_id), "")

    @property
    def writes(self) -> list[str]:
        """The topics that the client has written to."""
        return sorted({topic for level in self.levels for topic in level.writes})

    @property
    def reads(self) -> list[tuple[str, int]]:
        """The assigned partitions, falling back to the most recently fetched partitions."""
        return sorted({tp for level in self.levels for tp in level.reads} if self.assigned is None else self.assigned)

    @property
    def written(self) -> ConnectionLevel | None:
        """The connection on which the client used its latest producer id and epoch."""
        writing = [level for level in self.levels if level.acks is not None]
        return max(writing, key=lambda level: (level.producer_id, level.producer_epoch), default=None)

    @property
    def rate(self) -> float:
        """The combined produce and fetch throughput, in bytes of record data per second."""
        return sum(connection.produced.rate + connection.fetched.rate for connection in self.connections)

    @property
    def in_flight(self) -> int:
        """The number of requests that brokers have received but not yet responded to."""
        return sum(connection.level.in_flight for connection in self.connections)

    @cached_property
    def errors(self) -> list[ErrorRow]:
        """The client's errors, newest first. Errors that are a normal part of the protocol are listed last."""
        merged: dict[tuple[int, str, str, str], GivenError] = {}
        for connection in self.all_connections:
            for given in connection.level.errors:
                key = (connection.key.node_id, given.error, given.api, given.subject)
                merged[key] = _merge_errors(merged[key], given) if key in merged else given
        return by_urgency(ErrorRow(self, key[0], given) for key, given in merged.items())

    def versions(self) -> list[tuple[str, int, int]]:
        """The client's (API name, version, request count) tuples, sorted by API name."""
        counts: Counter[tuple[str, int]] = Counter()
        for connection in self.all_connections:
            counts.update({(name, version): count for name, version, count in connection.level.apis})
        return [(name, version, count) for (name, version), count in sorted(counts.items())]


def newest_error(levels: Iterable[ConnectionLevel]) -> GivenError | None:
    """Return the newest error on these connections, ignoring errors that are a normal part of the protocol."""
    errors = [given for level in levels if level.last_error for given in reversed(level.errors) if not is_normal(given)]
    return max(errors, key=lambda given: given.last_ms, default=None)


def by_urgency(rows: Iterable[ErrorRow]) -> list[ErrorRow]:
    """Sort errors by when they first occurred, newest first. This way, an error does not move when it occurs again. Errors that are a
    normal part of the protocol go last.
    """
    return sorted(rows, key=lambda row: (is_normal(row.given), -row.given.first_ms))


def _merge_errors(error: GivenError, other: GivenError) -> GivenError:
    newer = error if error.last_ms > other.last_ms else other
    return newer._replace(first_ms=min(error.first_ms, other.first_ms), times=error.times + other.times)


def client_entries(cluster: ClusterModel) -> dict[EntryKey, ClientEntry]:
    """Build the entries for all clients."""
    entries: dict[EntryKey, ClientEntry] = {}
    for connection in cluster.connections.values():
        level = connection.level
        client = cluster.clients.get(connection.client_key)
        # A connection that cannot be attributed to a single client is listed only if it has received an error.
        if client is not None or (level.last_error and is_user_connection(level)):
            _entry(cluster, entries, level, client).connections.append(connection)
    connected: dict[tuple[str, str], list[ClientEntry]] = {}
    for entry in entries.values():
        connected.setdefault((entry.key.application, entry.key.client_id), []).append(entry)
    for closed in cluster.closed_connections:
        candidates = connected.get((closed.level.application, closed.level.client_id), [])
        (_owner(closed, candidates) or _entry(cluster, entries, closed.level, None)).closed.append(closed)
    _add_assignments(entries, cluster)
    return entries


def _entry(cluster: ClusterModel, entries: dict[EntryKey, ClientEntry], level: ConnectionLevel, client: Client | None) -> ClientEntry:
    card, software = ("", level.software) if client is None else (client.key, "")
    key = EntryKey(level.client_id, card, software, level.application, level.instance)
    entry = entries.get(key)
    if entry is None:
        name = short_client_name(
            level.application, level.client_id, cluster.label_of(cluster.listed_name(level.application, instance=level.instance))
        )
        title = client.title if client is not None and client.kind != "group" else name
        entry = entries[key] = ClientEntry(key, title, client)
    return entry


def _owner(closed: ClosedConnection, candidates: list[ClientEntry]) -> ClientEntry | None:
    """Find the client that owned a closed connection, if that client is still connected. A library's default client id is not enough to
    identify the owner, because unrelated clients may use the same id.
    """
    candidates = [entry for entry in candidates if entry.key.instance == closed.level.instance]
    for entry in candidates:
        if entry.client is not None and entry.client.key == closed.client_key and entry.client.since_ms <= closed.closed_ms:
            return entry
    return candidates[0] if len(candidates) == 1 and not is_shared_client_id(closed.level.client_id) else None


def _add_assignments(entries: dict[EntryKey, ClientEntry], cluster: ClusterModel) -> None:
    for key, entry in entries.items():
        group = None if entry.client is None else cluster.groups.get(entry.client.group_id)
        if group is None:
            continue
        members = [member for member in group.members if member.client_id == key.client_id and member.instance in ("", key.instance)]
        entry.members = len(members)
        if members:
            entry.assigned = {partition for member in members for partition in member.assignment}
        if len(members) > 1:
            entry.title = trn("{name} ({n} member)", "{name} ({n} members)", len(members), name=entry.title)


def entries_of(cluster: ClusterModel, application: str) -> list[ClientEntry]:
    """Build a list entry for each client in an application."""
    return [entry for entry in client_entries(cluster).values() if listed_name(cluster, entry) == application]


def listed_name(cluster: ClusterModel, entry: ClientEntry) -> str:
    """Return the name of the application under which a client is listed."""
    return cluster.listed_name(entry.key.application, entry.group_id, entry.key.instance)
