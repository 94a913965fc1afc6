"""Implements the state machine that ZAB replicates, and manages one server's client connections.

Every write is a transaction. So is opening a session, moving it to another connection, or closing it. All servers apply each transaction
once it is committed, and the server that the client is connected to sends the response. As in ZooKeeper, failed writes are also assigned a
zxid. Reads are served from the local tree. Only the leader expires sessions, based on the activity that followers report. A server that is
not part of a quorum does not serve clients.
"""

import hmac
from collections.abc import Callable
from typing import Final

from kafkalab.engine.common.time import Alarm
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.server.conversation import ClientChannel, ZkConversation
from kafkalab.engine.zookeeper.ensemble.server.reporter import TreeReporter
from kafkalab.engine.zookeeper.ensemble.server.state import ZkServerState
from kafkalab.engine.zookeeper.ensemble.server.transactions import TRANSACTION_HEADER, SessionEntry, TransactionKind, expire_transaction
from kafkalab.engine.zookeeper.ensemble.server.tree import WriteStamp, ZnodeChange
from kafkalab.engine.zookeeper.ensemble.wire import JuteReader, OpCode, ZkCode, ZkReply

HANDSHAKE_TIMEOUT_MS: Final = 10_000.0
SESSION_ID_BASE: Final = 1 << 56
"""The base value for session ids. Each id is this value plus the zxid of the transaction that opened the session, so it is unique and looks
like a real ZooKeeper session id.
"""


class ZooKeeperServer:
    """The ZooKeeper state machine. Implements :class:`~kafkalab.engine.zookeeper.ensemble.zab.interface.ReplicatedState`."""

    def __init__(self, state: ZkServerState, sink: TelemetrySink) -> None:
        self.state = state
        self.on_applied: Callable[[int, bytes], None] | None = None
        """Called with the zxid and payload of each transaction after it is applied. Used by the simulator."""
        self._reporter = TreeReporter(state, sink)
        self._touched: dict[int, None] = {}
        self._alarm = Alarm(state.clock)

    def accept(self, channel: ClientChannel) -> ZkConversation:
        """Accept a new connection."""
        conversation = ZkConversation(self.state, self._reporter, channel, self._touch)
        self.state.clients[conversation] = None
        self._arm()
        return conversation

    def stop(self) -> None:
        """Stop the server. The node's I/O layer closes the sockets."""
        self.state.is_serving = self.state.is_leader = False
        self._alarm.cancel()
        self._reporter.stop()

    # --- expiry ----------------------------------------------------------------------------------

    def _touch(self, session_id: int) -> None:
        if not self.state.is_leader:
            self._touched[session_id] = None
        elif session_id in self.state.deadlines_ms:
            self._renew(session_id)

    def _renew(self, session_id: int) -> None:
        self.state.deadlines_ms[session_id] = self.state.clock.now_ms() + self.state.sessions[session_id].timeout_ms
        self._reporter.sessions_changed()
        self._arm()

    def _arm(self) -> None:
        if not self._alarm.is_set and (self.state.deadlines_ms or self.state.clients):
            self._alarm.set(self.state.settings.zab.tick_ms / 2, self._expire)

    def _expire(self) -> None:
        now_ms = self.state.clock.now_ms()
        for session_id in [session_id for session_id, deadline_ms in self.state.deadlines_ms.items() if deadline_ms <= now_ms]:
            del self.state.deadlines_ms[session_id]
            self.state.zab.submit(expire_transaction(session_id))
        for client in list(self.state.clients):
            if not client.session_id and now_ms - client.opened_ms > HANDSHAKE_TIMEOUT_MS:
                client.close()
        self._arm()

    # --- from ZAB --------------------------------------------------------------------------------

    def start_serving(self, *, is_leader: bool) -> None:
        self.state.is_serving, self.state.is_leader = True, is_leader
        if is_leader:
            # Clients could not reach the ensemble during the election, so restart the timeout of every session.
            for session_id in self.state.sessions:
                self._renew(session_id)
        self._reporter.role_changed()

    def stop_serving(self) -> None:
        self.state.is_serving = self.state.is_leader = False
        self.state.deadlines_ms.clear()
        self._touched.clear()
        for client in list(self.state.clients):
            client.close()
        self._reporter.role_changed()

    def heartbeat(self) -> bytes:
        touched, self._touched = self._touched, {}
        return b"".join(map(wire.LONG.pack, touched))

    def handle_heartbeat(self, payload: bytes) -> None:
        for at in range(0, len(payload) - wire.LONG.size + 1, wire.LONG.size):
            self._touch(wire.LONG.unpack_from(payload, at)[0])

    def snapshot(self) -> bytes:
        sessions = [wire.LONG.pack(session_id) + session.packed() for session_id, session in self.state.sessions.items()]
        return b"".join([wire.INT.pack(len(sessions)), *sessions, *self.state.tree.dump()])

    def restore(self, zxid: int, snapshot: bytes) -> None:
        reader = JuteReader(snapshot)
        self.state.sessions = {reader.unpack(wire.LONG)[0]: SessionEntry.read(reader) for _ in range(reader.integer())}
        self.state.tree.load(reader)

    def apply(self, zxid: int, time_ms: int, payload: bytes, origin: ZkConversation | None) -> None:
        reader = JuteReader(payload)
        kind, session_id, attached_zxid = reader.unpack(TRANSACTION_HEADER)
        if kind == TransactionKind.ATTACH:
            self._apply_attach(zxid, session_id, SessionEntry.read(reader), origin)
        elif kind == TransactionKind.REQUEST:
            self._apply_request(WriteStamp(zxid, time_ms, session_id, reader.identities()), attached_zxid, reader, origin)
        elif session_id in self.state.sessions:
            self._end_session(WriteStamp(zxid, time_ms, session_id), None, is_expired=True)
        if self.on_applied is not None:
            self.on_applied(zxid, payload)

    def _apply_attach(self, zxid: int, session_id: int, asked: SessionEntry, origin: ZkConversation | None) -> None:
        known = self.state.sessions.get(session_id)
        session = None
        if not session_id or (known is not None and hmac.compare_digest(known.password, asked.password)):
            session_id = session_id or SESSION_ID_BASE + zxid
            session = self.state.sessions[session_id] = asked._replace(attached_zxid=zxid)
            if session_id in self.state.attached:
                self.state.attached[session_id].close("the session has moved to another connection")
            if self.state.is_leader:
                self._renew(session_id)
        if origin is not None:
            origin.handle_attached(session_id, session)

    def _apply_request(self, stamp: WriteStamp, attached_zxid: int, reader: JuteReader, origin: ZkConversation | None) -> None:
        session = self.state.sessions.get(stamp.session_id)
        request = reader.request(reader.unpack(wire.REQUEST_HEADER)[1]) if origin is None else origin.in_flight[0][1]
        if session is None or session.attached_zxid != attached_zxid:
            reply = ZkReply(request.op, ZkCode.SESSION_EXPIRED if session is None else ZkCode.SESSION_MOVED)
        elif request.op == OpCode.CLOSE_SESSION:
            self._end_session(stamp, origin, is_expired=False)
            reply = ZkReply(request.op)
        else:
            reply, changes = self.state.tree.write(request, stamp)
            self._fire_watches(changes)
        if origin is not None:
            origin.handle_written(reply)

    def _end_session(self, stamp: WriteStamp, origin: ZkConversation | None, *, is_expired: bool) -> None:
        session_id = stamp.session_id
        client = self.state.attached.get(session_id)
        if client is not None and client is not origin:
            client.close("the session has expired")
        self.state.deadlines_ms.pop(session_id, None)
        self._reporter.session_ended(session_id, self.state.sessions.pop(session_id), is_expired=is_expired)
        self._fire_watches(self.state.tree.delete_ephemerals(stamp))

    def _fire_watches(self, changes: list[ZnodeChange]) -> None:
        """Fire the watches for these znode changes. A client must receive the watch event before any reply that reflects the change."""
        for change in changes:
            if self.state.watches.fire(change):
                self._reporter.clients_changed()
        self._reporter.znodes_changed(changes)
