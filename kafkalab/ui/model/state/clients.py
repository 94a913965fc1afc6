"""Groups connections into the clients shown on the cluster map. Each producer, consumer or group is drawn as a box, with a line to each
node that it is connected to.

If several connections share a client id, :mod:`~kafkalab.ui.model.state.programs` decides which of them belong together. This module
maintains each client's lines, rates and labels. A client keeps the same key as long as any of its connections is open.
"""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from typing import Final

from kafkalab.analysis.fetch_groups import NO_GROUP
from kafkalab.analysis.telemetry.ledger import FetchMatchesKey
from kafkalab.client.built_in_names import SINGLE_CLIENT_IDS, given_application
from kafkalab.engine.telemetry.frameworks import SINK_PREFIX, SOURCE_PREFIX, connector_of, workers_group
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES, ClosedConnectionKey, ConnectionKey, ConnectionLevel
from kafkalab.engine.telemetry.ring import FetchMatch
from kafkalab.engine.telemetry.view import LevelChanges
from kafkalab.ui.language import tr, translatable, trn
from kafkalab.ui.model.core.changes import ChangeSet, Part
from kafkalab.ui.model.core.client_names import (
    instance_words,
    is_named_by_client_id,
    short_client_name,
)
from kafkalab.ui.model.core.entities import Client, ClientLink, Connection, Group, PeerLink
from kafkalab.ui.model.state.client_access import exceeded_quota, principal_words
from kafkalab.ui.model.state.closed_connections import ClosedConnections
from kafkalab.ui.model.state.connect import connector_title, is_worker_group
from kafkalab.ui.model.state.groups import group_words, has_offsets, offset_lag_words
from kafkalab.ui.model.state.programs import Member, Program, tell_apart, timing_evidence
from kafkalab.ui.theme.formats import format_count, join_names

LOST_GRACE_MS: Final = 1_500.0
"""After a client's last connection to a node closes, the cluster map still shows them as connected for this long. The delay gives the
client time to reconnect. It is also needed when a node is killed, because its sockets close before the kill is reported.
"""
CONTROLLER_LISTENER: Final = "CONTROLLER"
_NODE_CLIENT_ID: Final = re.compile(r"(?:raft-client|broker|controller)-(\d+)\b")
_BROKER_CLIENT_ID: Final = re.compile(
    r"(?:broker|controller)-\d+-(?:fetcher-\d+|transactions|verification|share-state|dead-letters|alter-partition|forwarding|shutdown|pusher)"
)
WRITER_WINDOW_MS: Final = 2_000.0
"""When a broker goes down, a client is considered an active producer if it wrote within this many milliseconds. The margin is needed
because a killed broker's sockets close before the kill is reported.
"""
BROKEN_KEPT_MS: Final = 60_000.0
"""How long the cluster map keeps showing a client's broken connection if the client has no other connections."""
UNDECIDED_INTERVAL_MS: Final = 1_000.0
"""How often to retry identifying a connection that could belong to several clients. The interval applies only while the connection's
identifying fields are unchanged.
"""
TOPICS_NAMED_MAX: Final = 2
KINDS: Final = (translatable("producer"), translatable("consumer"), translatable("group"), translatable("client"))
"""The possible values of ``Client.kind``. Views translate them for display."""


def peer_of(level: ConnectionLevel) -> int:
    """Return the id of the node that opened the connection, or -1 if a client opened it.

    On the controller listener, the node id can safely be taken from the client id, because only nodes connect to that listener.
    """
    if level.peer_node_id >= 0 or level.listener != CONTROLLER_LISTENER:
        return level.peer_node_id
    found = _NODE_CLIENT_ID.match(level.client_id)
    return int(found[1]) if found else -1


def is_user_connection(level: ConnectionLevel) -> bool:
    """Whether the connection was opened by one of the user's clients, rather than by a node or by KafkaLab itself."""
    return peer_of(level) < 0 and not level.client_id.startswith(OWN_CLIENT_PREFIXES) and not _BROKER_CLIENT_ID.fullmatch(level.client_id)


class Clients:
    """All open connections and the clients to which they belong."""

    def __init__(self) -> None:
        self.clients: dict[str, Client] = {}
        self.connections: dict[ConnectionKey, Connection] = {}
        self.closed: Final = ClosedConnections()
        self.peer_links: dict[tuple[int, int], PeerLink] = {}
        self._of_id: dict[str, dict[ConnectionKey, Connection]] = {}  # client connections, keyed by client id
        self._matches: dict[ConnectionKey, Sequence[FetchMatch]] = {}
        self._unsettled: set[str] = set()  # client ids with pending changes
        # The client ids whose connections may yet be told apart by their activity, with the evidence that was last used.
        self._undecided: dict[str, list[tuple[int, int]]] = {}
        self._wrote_at_ms: dict[str, float] = {}  # last produce time of recent producers, keyed by client id
        self._labels: Mapping[str, str] = {}  # keyed by application name

    # --- connections ---------------------------------------------------------------------------

    def apply_levels(self, levels: LevelChanges, now_ms: float, change: ChangeSet) -> None:
        """Apply connection state updates."""
        for key, level in levels.of(ConnectionKey):
            if level is None:
                self.remove(key, now_ms, change)
            else:
                self.update(key, level, now_ms, change)
        for matches_key, matched in levels.of(FetchMatchesKey):
            key = ConnectionKey(matches_key.node_id, matches_key.connection_id)
            if matched is None:
                self._matches.pop(key, None)
                continue
            self._matches[key] = matched.matches
            if key in self.connections:
                self._unsettled.add(self.connections[key].level.client_id)
        for slot, closed in levels.of(ClosedConnectionKey):
            if closed is not None and is_user_connection(closed.last):
                self.closed.add(ConnectionKey(slot.node_id, closed.connection_id), closed.last, now_ms)
                change.parts.add(Part.CONNECTIONS)

    def update(self, key: ConnectionKey, level: ConnectionLevel, now_ms: float, change: ChangeSet) -> None:
        """Update a connection from a node's telemetry. The connection is assigned to a client later, in ``settle``."""
        connection = self.connections.get(key)
        if connection is None:
            connection = self.connections[key] = Connection(key, level, opened_at_ms=now_ms, reads_since_ms=now_ms)
            self._add_connection(connection, change)
        else:
            old, connection.level = connection.level, level
            if old.reads != level.reads:
                connection.reads_since_ms = now_ms
            if connection.peer_id < 0 and not is_user_connection(level):
                # The connection turned out to belong to a node or to the app, not to a user's client. The owner of a connection is not
                # known until it has sent its first requests.
                self._leave(connection, change, lost_at_ms=-1.0)
                self._forget(key, old.client_id)
                self._add_connection(connection, change)
            elif connection.peer_id < 0 and _identity(old) != _identity(level):
                self._forget(key, old.client_id)
                self._of_id.setdefault(level.client_id, {})[key] = connection
                self._unsettled.add(level.client_id)
        if level.producer_id >= 0:
            connection.producer_ids.add(level.producer_id)
        connection.reported_at_ms = now_ms
        if level.reads:
            fetches = sum(count for name, _, count in level.apis if name == "Fetch")
            if fetches != connection.fetches:
                connection.fetches, connection.fetched_at_ms = fetches, now_ms
        connection.produced.update(level.produced_bytes)
        connection.fetched.update(level.fetched_bytes)
        connection.bytes_in.update(level.bytes_in)
        connection.bytes_out.update(level.bytes_out)
        change.parts.add(Part.CONNECTIONS)

    def remove(self, key: ConnectionKey, now_ms: float, change: ChangeSet) -> None:
        """Handle a closed connection."""
        connection = self.connections.pop(key, None)
        if connection is not None:
            if connection.level.requests and is_user_connection(connection.level):
                # Save the connection's last known state, because a killed node does not report a final state.
                self.closed.add(key, connection.level, now_ms, connection.client_key)
            # If a connection closes before any request was seen on it, its client id is unknown. Such a client is not kept on the cluster
            # map.
            is_known = connection.level.client_id or connection.level.requests
            self._leave(connection, change, lost_at_ms=now_ms if is_known else -1.0)
            self._forget(key, connection.level.client_id)
            change.parts.add(Part.CONNECTIONS)

    def _add_connection(self, connection: Connection, change: ChangeSet) -> None:
        connection.peer_id = peer_of(connection.level)
        if connection.peer_id < 0:
            if is_user_connection(connection.level):
                self._of_id.setdefault(connection.level.client_id, {})[connection.key] = connection
                self._unsettled.add(connection.level.client_id)
            return
        pair = (connection.node_id, connection.peer_id)
        peer = self.peer_links.get(pair)
        if peer is None:
            peer = self.peer_links[pair] = PeerLink(*pair)
            change.parts.add(Part.CLIENTS)
        peer.connections += 1

    def _forget(self, key: ConnectionKey, client_id: str) -> None:
        """Remove a connection from the client id index."""
        known = self._of_id.get(client_id)
        if known is not None and known.pop(key, None) is not None:
            self._unsettled.add(client_id)
            if not known:
                del self._of_id[client_id]

    # --- clients -------------------------------------------------------------------------------

    @property
    def count(self) -> tuple[int, int]:
        """Lower and upper bounds on the number of connected clients. Each group member counts separately."""
        shown = [client for client in self.clients.values() if client.connections]
        return sum(client.count for client in shown), sum(client.most for client in shown)

    def members_changed(self, client_ids: Iterable[str]) -> None:
        """Record that group members with these client ids joined, left or were reassigned."""
        self._unsettled.update(client_ids)

    def settle(self, groups: Mapping[str, Group], change: ChangeSet) -> None:
        """Work out which client each connection belongs to, using the latest information about connections and group members."""
        if self._unsettled:
            self._assign_pending(groups, change)
        if change.touches(Part.GROUPS, Part.CLIENTS):
            for group in groups.values():
                self._describe_group(group, change)

    def relabel(self, labels: Mapping[str, str], groups: Mapping[str, Group], change: ChangeSet) -> None:
        """Update the titles of the clients whose applications have new labels."""
        renamed = {name for name, label in labels.items() if label != self._labels.get(name, name)}
        self._labels = labels
        if renamed:
            self._unsettled.update(
                client_id for client_id, own in self._of_id.items() if any(each.level.application in renamed for each in own.values())
            )
            self.settle(groups, change)

    def _assign_pending(self, groups: Mapping[str, Group], change: ChangeSet) -> None:
        client_ids, self._unsettled = self._unsettled, set()
        members: dict[str, list[Member]] = {}
        for group in groups.values():
            for member in group.members:
                if member.client_id in client_ids:
                    members.setdefault(member.client_id, []).append(Member(group.group_id, member, group.is_share_type))
        of_workers = [group.group_id for group in groups.values() if is_worker_group(group)]
        # A Connect worker opens connections to read its internal topics before it joins its group. Now that the group is known, associate
        # those connections with the worker.
        if joined := {member.group_id for some in members.values() for member in some}.intersection(of_workers):
            client_ids.update(client_id for client_id in self._of_id if workers_group(client_id, joined))
        for client_id in client_ids:
            self._undecided.pop(client_id, None)
            connections = self._of_id.get(client_id)
            if connections and not self._assign_connect_connections(client_id, list(connections.values()), of_workers, change):
                self._assign_connections(client_id, list(connections.values()), members.get(client_id, ()), change)

    def _assign_connect_connections(self, client_id: str, connections: list[Connection], of_workers: list[str], change: ChangeSet) -> bool:
        """Decide which client on the cluster map represents these Kafka Connect connections. A worker's internal clients are shown as part
        of the worker group. All tasks of a source connector are shown as one client. Returns False for any other connections.
        """
        if group_id := workers_group(client_id, of_workers):
            key, title, program = f"g:{group_id}", group_id, Program("group", connections)
        elif name := connector_of(client_id, SOURCE_PREFIX):
            key, title, program = f"c:{SOURCE_PREFIX}{name}", connector_title(name, is_sink=False), Program("producer", connections)
        else:
            return False
        for connection in connections:
            self._move(connection, key, change)
        client = self.clients[key]
        self._describe(client, program, title, change)
        if not group_id:
            topics = sorted({topic for connection_key in client.connections for topic in self.connections[connection_key].level.writes})
            client.connector = name
            client.subtitle = tr("writes to {topics}").format(topics=join_names(topics, TOPICS_NAMED_MAX)) if topics else ""
        return True

    def _assign_connections(self, client_id: str, connections: list[Connection], members: Sequence[Member], change: ChangeSet) -> None:
        by_instance: dict[tuple[str, str], list[Connection]] = {}
        for connection in connections:
            by_instance.setdefault((connection.level.application, connection.level.instance), []).append(connection)
        programs: list[Program] = []
        silent: list[Connection] = []
        for (_, instance), own in by_instance.items():
            candidates = [member for member in members if _may_be_same_process(member.level.instance, instance)]
            found, unassigned = self._split_into_clients(client_id, own, candidates)
            programs += found
            silent += unassigned
        cards = self._client_keys_for(client_id, programs)
        for program, key in zip(programs, cards, strict=True):
            for connection in program.connections:
                self._move(connection, key, change)
        for connection in silent:
            # Leave the connection assigned to its current client if that client still exists. Otherwise, unassign the connection.
            self._move(connection, connection.client_key if connection.client_key in cards else "", change)
        for program, key, title in zip(programs, cards, _titles(client_id, programs, self._labels), strict=True):
            self._describe(self.clients[key], program, title, change)

    def _split_into_clients(
        self, client_id: str, connections: list[Connection], members: Sequence[Member]
    ) -> tuple[list[Program], list[Connection]]:
        """Split the connections of one application instance into clients. Returns the clients, and any connections that could belong to
        more than one client.
        """
        programs, silent = tell_apart(connections, members, self._matches)
        if len(connections) > len({connection.node_id for connection in connections}):
            # Check these connections again later, because new activity on them may show which client they belong to.
            self._undecided[client_id] = timing_evidence(self._of_id[client_id].values())
        group_ids = {member.group_id for member in members}
        if not programs:
            # Only the client id is known. If exactly one group has members with this id, assign the connections to that group.
            return [Program("group", silent, tuple(group_ids)) if len(group_ids) == 1 else Program("client", silent)], []
        if len(programs) == 1:
            programs[0].connections += silent
            return programs, []
        return programs, silent

    def _client_keys_for(self, client_id: str, programs: list[Program]) -> list[str]:
        """Choose the key that identifies each client on the cluster map. If the client's connections already had a key, reuse it where
        possible. Otherwise, allocate the next free key.
        """
        keys = [f"g:{program.group_ids[0]}" if program.kind == "group" else "" for program in programs]
        for place, program in enumerate(programs):
            if not keys[place]:
                # Reuse a connection's ``client_key`` only if it matches this client id. A connection whose client id has only just become
                # known still has a placeholder key.
                had = (connection.client_key for connection in program.connections if connection.client_key[:1] == "c")
                keys[place] = next((key for key in had if key not in keys and key.partition(":")[2] == client_id), "")
        free = (key for key in (f"c:{client_id}", *(f"c{number}:{client_id}" for number in range(2, len(keys) + 2))) if key not in keys)
        return [key or next(free) for key in keys]

    def _move(self, connection: Connection, key: str, change: ChangeSet) -> None:
        if connection.client_key != key:
            self._leave(connection, change, lost_at_ms=-1.0)
            if key:
                self._join(connection, key, change)

    def _join(self, connection: Connection, key: str, change: ChangeSet) -> None:
        node_id = connection.node_id
        connection.client_key = key
        client = self.clients.get(key)
        if client is None:
            client = self.clients[key] = Client(key=key, title=key[2:] or tr("unnamed client"), since_ms=connection.opened_at_ms)
            if key.startswith("g:"):
                client.kind, client.group_id = "group", key[2:]
            change.parts.add(Part.CLIENTS)
        client.connections.add(connection.key)
        link = client.links.get(node_id)
        if link is None:
            link = client.links[node_id] = ClientLink(node_id)
            change.parts.add(Part.CLIENTS)
        if link.connections == 0:
            if link.broken:
                change.parts.add(Part.CLIENTS)
            link.broken, link.lost_at_ms = False, -1.0
        link.connections += 1
        change.clients.add(key)

    def _leave(self, connection: Connection, change: ChangeSet, *, lost_at_ms: float) -> None:
        node_id = connection.node_id
        if connection.peer_id >= 0:
            pair = (node_id, connection.peer_id)
            peer = self.peer_links.get(pair)
            if peer is not None:
                peer.connections -= 1
                if peer.connections <= 0:
                    del self.peer_links[pair]
                    change.parts.add(Part.CLIENTS)
            return
        client = self.clients.get(connection.client_key)
        connection.client_key = ""
        if client is None:
            return
        client.connections.discard(connection.key)
        link = client.links.get(node_id)
        if link is not None:
            link.connections -= 1
            if link.connections <= 0:
                link.connections, link.produce_rate, link.fetch_rate = 0, 0.0, 0.0
                link.lost_at_ms = lost_at_ms
                if lost_at_ms < 0:
                    del client.links[node_id]
                change.parts.add(Part.CLIENTS)
        if not client.links:
            del self.clients[client.key]
            change.parts.add(Part.CLIENTS)
        change.clients.add(client.key)

    # --- words ---------------------------------------------------------------------------------

    def _describe(self, client: Client, program: Program, title: str, change: ChangeSet) -> None:
        own = [self.connections[key] for key in client.connections]
        latest = max(own, key=lambda connection: connection.reported_at_ms)
        before = (client.kind, client.title)
        client.client_ids = {connection.level.client_id for connection in own}
        client.principal = principal_words(connection.level for connection in own)
        client.software = next((connection.level.software for connection in own if connection.level.software), client.software)
        client.last_error = latest.level.last_error or next(
            (connection.level.last_error for connection in own if connection.level.last_error), ""
        )
        writing = [connection for connection in own if connection.level.acks is not None]
        if writing:
            written = max(writing, key=lambda connection: connection.reported_at_ms).level
            client.acks, client.producer_id = written.acks, written.producer_id
        if client.kind != "group":
            client.application = program.connections[0].level.application
            client.kind, client.count, client.most = program.kind, program.count, program.most
            several = tr("{name} ({count} producers)") if program.kind == "producer" else tr("{name} ({count} consumers)")
            client.name = title
            client.title = several.format(name=title, count=count_words(program.count, program.most)) if program.most > 1 else title
            client.subtitle = _subtitle(client, program, _label_of(program, self._labels))
        if before != (client.kind, client.title):
            change.parts.add(Part.CLIENTS)
        change.clients.add(client.key)

    def _describe_group(self, group: Group, change: ChangeSet) -> None:
        """Update the member count in a group's display name."""
        client = self.clients.get(f"g:{group.group_id}")
        if client is None:
            return
        title = trn("{name} ({n} member)", "{name} ({n} members)", len(group.members), name=group.group_id)
        client.connector = next(filter(None, (connector_of(member.client_id, SINK_PREFIX) for member in group.members)), client.connector)
        if client.connector:
            title = connector_title(client.connector, is_sink=True)
        elif is_worker_group(group):
            title = trn("{name} ({n} worker)", "{name} ({n} workers)", len(group.members), name=group.group_id)
        # A second member with the id of a single client is a membership that has yet to expire.
        count = len({member.client_id if member.client_id in SINGLE_CLIENT_IDS else member.member_id for member in group.members}) or 1
        if (client.title, client.count) != (title, count):
            client.title = title
            client.count = count
            client.most = count
            change.touch_client(client.key)

    def show_lags(self, groups: Iterable[Group], change: ChangeSet) -> None:
        """Update the subtitle that shows each group's lag."""
        for group in groups:
            client = self.clients.get(f"g:{group.group_id}")
            if client is not None and client.subtitle != (words := _group_subtitle(client, group)):
                client.subtitle = words
                change.clients.add(client.key)

    def writers(self, at_ms: float) -> frozenset[str]:
        """The client ids that were producing shortly before ``at_ms``."""
        return frozenset(client_id for client_id, wrote_at_ms in self._wrote_at_ms.items() if wrote_at_ms >= at_ms - WRITER_WINDOW_MS)

    # --- nodes and time ------------------------------------------------------------------------

    def node_gone(self, node_id: int, at_ms: float, change: ChangeSet) -> None:
        """Handle a node becoming unavailable. Its current and recently closed client connections are drawn as broken."""
        for client in self.clients.values():
            link = client.links.get(node_id)
            if link is not None and (link.connections or at_ms - link.lost_at_ms <= LOST_GRACE_MS):
                link.broken = True
                change.touch_client(client.key)

    def node_back(self, node_id: int, change: ChangeSet) -> None:
        """Called when a node comes back online. Its client connections are no longer shown as broken."""
        for key, client in list(self.clients.items()):
            link = client.links.get(node_id)
            if link is None or not link.broken:
                continue
            link.broken = False
            if link.connections == 0:
                del client.links[node_id]
                if not client.links:
                    del self.clients[key]
            change.touch_client(key)

    def sample(self, span_ms: float, now_ms: float, change: ChangeSet) -> None:
        """Sample the traffic rates of all clients. Also remove closed connections from the cluster map after they have been shown for long
        enough.
        """
        for peer in self.peer_links.values():
            peer.rate = 0.0
        for client in self.clients.values():
            client.produce_rate = client.fetch_rate = 0.0
            for link in client.links.values():
                link.produce_rate = link.fetch_rate = 0.0
        for connection in self.connections.values():
            connection.bytes_in.sample(span_ms)
            out = connection.bytes_out.sample(span_ms)
            produced = connection.produced.sample(span_ms)
            fetched = connection.fetched.sample(span_ms)
            if produced and connection.client_key:
                self._wrote_at_ms[connection.level.client_id] = now_ms
            if connection.peer_id >= 0:
                peer_link = self.peer_links.get((connection.node_id, connection.peer_id))
                if peer_link is not None:
                    peer_link.rate += out
            elif (produced or fetched) and connection.client_key:
                client = self.clients[connection.client_key]
                line = client.links[connection.node_id]
                line.produce_rate += produced
                line.fetch_rate += fetched
                client.produce_rate += produced
                client.fetch_rate += fetched
        self._wrote_at_ms = {name: at_ms for name, at_ms in self._wrote_at_ms.items() if at_ms >= now_ms - BROKEN_KEPT_MS}
        self._show_throttling(now_ms, change)
        self._drop_lost(now_ms, change)
        self.closed.expire(now_ms)
        if now_ms // UNDECIDED_INTERVAL_MS > (now_ms - span_ms) // UNDECIDED_INTERVAL_MS:
            self._retry_undecided()

    def _retry_undecided(self) -> None:
        for client_id, evidence in self._undecided.items():
            if timing_evidence(self._of_id.get(client_id, {}).values()) != evidence:
                self._unsettled.add(client_id)

    def _show_throttling(self, now_ms: float, change: ChangeSet) -> None:
        exceeded = {
            connection.client_key: quota for connection in self.connections.values() if (quota := exceeded_quota(connection.level, now_ms))
        }
        for key, client in self.clients.items():
            if client.exceeded_quota != exceeded.get(key, ""):
                client.exceeded_quota = exceeded.get(key, "")
                change.touch_client(key)

    def _drop_lost(self, now_ms: float, change: ChangeSet) -> None:
        for key, client in list(self.clients.items()):
            for node_id, link in list(client.links.items()):
                if link.connections:
                    continue
                kept_ms = BROKEN_KEPT_MS if link.broken else LOST_GRACE_MS
                if now_ms - link.lost_at_ms > kept_ms and not (link.broken and client.connections):
                    del client.links[node_id]
                    change.touch_client(key)
            if not client.links:
                del self.clients[key]


def _group_subtitle(client: Client, group: Group) -> str:
    if is_worker_group(group):
        return f"Kafka Connect · {group.sign.word}"
    if not client.connector or not group.partitions:
        return group_words(group)
    reads = tr("reads {topics}").format(topics=join_names(sorted({tp.topic for tp in group.partitions}), TOPICS_NAMED_MAX))
    return f"{reads} · {offset_lag_words(group.partitions.values())}" if has_offsets(group) else reads


def _titles(client_id: str, programs: Sequence[Program], labels: Mapping[str, str]) -> list[str]:
    """The title of each client: its name, plus a distinguishing detail if several clients share the name."""
    titles = [short_client_name(_application_of(program), client_id, _label_of(program, labels)) for program in programs]
    if given_application(client_id):
        # Use the name that the producer has in Flow and in the navigator.
        titles = [
            _application_of(each) or title if each.kind == "producer" else title for title, each in zip(titles, programs, strict=True)
        ]
    for mark_of in (partial(_label_of, labels=labels), _instance_of):
        marks = [mark_of(program) for program in programs]
        distinct = {(title, mark) for title, mark, program in zip(titles, marks, programs, strict=True) if program.kind != "group"}
        variants = Counter(title for title, _ in distinct)
        titles = [f"{title} · {mark}" if variants[title] > 1 and mark else title for title, mark in zip(titles, marks, strict=True)]
    for mark_of in (_topics_of, _producer_id_of, _kind_of):
        # Skip groups when counting duplicate titles. A group's title is its group id, which is already unique.
        shared = Counter(title for title, program in zip(titles, programs, strict=True) if program.kind != "group")
        marks = [mark_of(program) for program in programs]
        titles = [f"{title} · {mark}" if shared[title] > 1 and mark else title for title, mark in zip(titles, marks, strict=True)]
    return titles


def _may_be_same_process(instance: str, other: str) -> bool:
    return instance == other or not (instance.isdigit() and other.isdigit())


def _application_of(program: Program) -> str:
    return program.connections[0].level.application


def _label_of(program: Program, labels: Mapping[str, str]) -> str:
    return labels.get(name := _application_of(program), name)


def _instance_of(program: Program) -> str:
    return instance_words(program.connections[0].level.instance)


def _topics_of(program: Program) -> str:
    levels = [connection.level for connection in program.connections]
    topics = {topic for level in levels for topic in (*level.writes, *(topic for topic, _ in level.reads))}
    return join_names(sorted(topics), TOPICS_NAMED_MAX)


def _producer_id_of(program: Program) -> str:
    known = {producer_id for connection in program.connections for producer_id in connection.producer_ids}
    return tr("producer {id}").format(id=max(known)) if known else ""


def _kind_of(program: Program) -> str:
    return tr(program.kind)


def _identity(level: ConnectionLevel) -> tuple[object, ...]:
    """Return the fields that determine which client a connection belongs to, and how that client is labeled."""
    return (
        level.application,
        level.instance,
        level.client_id,
        level.software,
        level.principal,
        level.member_id,
        level.reads,
        level.writes,
        level.acks,
        level.producer_id,
        level.last_error,
        bool(level.produced_bytes),
        len(level.apis),
    )


def count_words(least: int, most: int) -> str:
    """Format a count as ``2``, or as ``1 or 2`` if it is uncertain."""
    if least == most:
        return format_count(most)
    words = tr("{least} or {most}") if most == least + 1 else tr("{least} to {most}")
    return words.format(least=format_count(least), most=format_count(most))


def acks_words(acks: int | None) -> str:
    """Format an acks value, for example ``acks=all``."""
    return "" if acks is None else "acks=all" if acks == -1 else f"acks={acks}"


def software_words(software: str) -> str:
    """Remove the librdkafka version from a client's software name: ``confluent-kafka-python 2.16.1-rdkafka-2.16.0`` →
    ``confluent-kafka-python 2.16.1``.
    """
    return software.partition("-rdkafka-")[0]


def _subtitle(client: Client, program: Program, label: str) -> str:
    """Return the subtitle shown below a client's name. It names the client library and describes how the client produces or consumes."""
    parts = [software_words(client.software)]
    if program.kind == "producer":
        parts += [acks_words(client.acks), tr("producer id {id}").format(id=client.producer_id) if client.producer_id >= 0 else ""]
    elif len(program.group_ids) > 1:
        groups = [group_id for group_id in program.group_ids if group_id != NO_GROUP]
        words = (
            tr("consumes as a member of group {groups}, or without a group")
            if NO_GROUP in program.group_ids
            else tr("consumes as a member of group {groups}")
        )
        parts.insert(0, words.format(groups=f" {tr('or')} ".join(groups)))
    client_id = program.connections[0].level.client_id
    is_titled_by_id = short_client_name(client.application, client_id) == client_id != label
    if is_titled_by_id and not is_named_by_client_id(client.application, client_id):
        parts.insert(0, label)
    return " · ".join(part for part in parts if part)
