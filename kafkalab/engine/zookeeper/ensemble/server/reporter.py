"""Reports telemetry for a ZooKeeper server.

Every server reports its clients and watches. The leader also reports sessions and changed znodes.
"""

from itertools import islice
from typing import Final

from kafkalab.engine.common.time import Alarm
from kafkalab.engine.telemetry import zookeeper as told
from kafkalab.engine.telemetry.events import BadInput
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.levels import until_sample_ms
from kafkalab.engine.zookeeper.ensemble.masking import masked_text
from kafkalab.engine.zookeeper.ensemble.server.state import ZkServerState
from kafkalab.engine.zookeeper.ensemble.server.transactions import SessionEntry
from kafkalab.engine.zookeeper.ensemble.server.tree import ZnodeChange

EPHEMERALS_REPORTED_MAX: Final = 8


class TreeReporter:
    """Collects changes to a ZooKeeper server's znodes, sessions and watches, and reports them in the next telemetry sample."""

    def __init__(self, server: ZkServerState, sink: TelemetrySink) -> None:
        self._server = server
        self._sink = sink
        self._alarm = Alarm(server.clock)
        self._is_on = sink.keeps_levels
        self._have_clients_changed = False
        self._have_sessions_changed = False
        self._paths: dict[str, None] = {}

    def clients_changed(self) -> None:
        self._have_clients_changed = True
        self._arm()

    def sessions_changed(self) -> None:
        self._have_sessions_changed = True
        self._arm()

    def znodes_changed(self, changes: list[ZnodeChange]) -> None:
        if self._is_on and self._server.is_leader:
            for change in changes:
                self._paths[change.path] = None
            self._arm()

    def role_changed(self) -> None:
        # Report children before their parents, so that the root is reported last.
        self._paths = dict.fromkeys(reversed(self._server.tree.nodes)) if self._is_on and self._server.is_leader else {}
        self.sessions_changed()
        self.clients_changed()

    def session_ended(self, session_id: int, session: SessionEntry, *, is_expired: bool) -> None:
        """Report that a session has ended. This is called before the session's ephemeral znodes are deleted."""
        server = self._server
        if server.is_leader:
            self.sessions_changed()
            event = told.ZkSessionEnded(
                at_ms=server.clock.wall_ms(),
                node_id=server.node_id,
                session_id=session_id,
                broker_id=session.node_id,
                is_expired=is_expired,
                timeout_ms=session.timeout_ms,
                ephemerals=tuple(sorted(server.tree.ephemerals.get(session_id, ()))[:EPHEMERALS_REPORTED_MAX]),
            )
            self._sink.emit(event)

    def bad_input(self, address: str, reason: str, detail: str) -> None:
        server = self._server
        self._sink.emit(BadInput(at_ms=server.clock.wall_ms(), node_id=server.node_id, peer=address, reason=reason, detail=detail))

    def stop(self) -> None:
        self._is_on = False
        self._alarm.cancel()

    def _arm(self) -> None:
        if self._is_on and not self._alarm.is_set:
            self._alarm.set(until_sample_ms(self._server.clock.now_ms(), told.TREE_INTERVAL_MS), self._sample)

    def _sample(self) -> None:
        server, sink = self._server, self._sink
        paths, self._paths = self._paths, {}
        for path in paths:
            sink.level(told.ZnodeKey(path), self._znode_level(path))
        if self._have_sessions_changed:
            sink.level(told.ZkSessionsKey(server.node_id), self._sessions_level() if server.is_leader else None)
        if self._have_clients_changed:
            connected = ((session_id, client.address) for session_id, client in server.attached.items())
            watches = (told.WatchFacts(path, watcher.session_id, on_children) for (path, on_children), watcher in server.watches)
            level = told.ZkClientsLevel(
                tuple(islice(connected, told.SESSIONS_REPORTED_MAX)), tuple(islice(watches, told.WATCHES_REPORTED_MAX))
            )
            sink.level(told.ZkClientsKey(server.node_id), level)
        self._have_sessions_changed = self._have_clients_changed = False

    def _znode_level(self, path: str) -> told.ZnodeLevel | None:
        node = self._server.tree.nodes.get(path)
        if node is None:
            return None
        stat, epoch = node.stat, self._server.zab.epoch
        value = None if node.data is None else masked_text(path, node.data[: told.VALUE_REPORTED_BYTES_MAX])
        return told.ZnodeLevel(epoch, value, stat.data_length, stat.version, stat.cversion, stat.czxid, stat.mzxid, stat.mtime, node.owner)

    def _sessions_level(self) -> told.ZkSessionsLevel:
        server, now_ms = self._server, self._server.clock.now_ms()
        sessions = sorted(server.sessions.items(), key=lambda item: item[1].node_id < 0)[: told.SESSIONS_REPORTED_MAX]
        return told.ZkSessionsLevel(
            tuple(
                told.SessionFacts(
                    session_id, session.node_id, session.timeout_ms, max(0.0, server.deadlines_ms.get(session_id, now_ms) - now_ms)
                )
                for session_id, session in sessions
            )
        )
