"""Runs the real ZooKeeper server code without sockets, files or elections. ZAB is replaced by a plain list of transactions."""

from collections.abc import Callable, Mapping
from random import Random
from typing import Any

from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.server.server import ZooKeeperServer
from kafkalab.engine.zookeeper.ensemble.server.settings import ZooKeeperSettings
from kafkalab.engine.zookeeper.ensemble.server.state import ZkServerState
from kafkalab.engine.zookeeper.ensemble.wire import WatchEvent, ZkFrames, ZkHandshake, ZkReply, ZkRequest
from tests.support.fakes.manual_clock import ManualClock
from tests.support.fakes.recording_sink import RecordingSink


class MemoryEnsemble:
    """An ensemble led by its first server. Submitted transactions are applied on all servers when the clock next advances."""

    epoch = 1

    def __init__(self, servers: int = 1, config: Mapping[str, str] | None = None, clock: ManualClock | None = None) -> None:
        self.clock = clock or ManualClock()
        self.sink = RecordingSink()
        self.applied_zxid = 0
        self.synced_followers = tuple(range(202, 201 + servers))
        settings = ZooKeeperSettings.parse({"tickTime": "100", "maxSessionTimeout": "60000", **(config or {})})
        self.servers = [
            ZooKeeperServer(ZkServerState(201 + number, settings, self, servers == 1, self.clock, Random(number)), self.sink)
            for number in range(servers)
        ]
        for server in self.servers:
            server.start_serving(is_leader=server is self.servers[0])

    def submit(self, payload: bytes, origin: Any = None) -> None:
        home = next((server for server in self.servers if origin in server.state.clients), None)

        def commit() -> None:
            self.applied_zxid += 1
            for server in self.servers:
                server.apply(self.applied_zxid, self.clock.wall_ms(), payload, origin if server is home else None)

        self.clock.call_later(0, commit)

    def sync(self, done: Callable[[], None]) -> None:
        self.clock.call_later(0, done)

    def connect(self, hello: ZkHandshake | None = None, server: int = 0) -> MemoryClient:
        """Return a client once its handshake has completed or its connection has been closed."""
        client = MemoryClient(self, self.servers[server])
        client.conversation.receive(wire.encode_client_handshake(hello or ZkHandshake(1_000)))
        self.clock.advance(0)
        return client


class MemoryClient:
    """Acts as both the server-side channel of a connection and the client at the other end."""

    address = "127.0.0.1:50000"

    def __init__(self, ensemble: MemoryEnsemble, server: ZooKeeperServer) -> None:
        self.is_full = False
        self.is_reading = True
        self.refusal: str | None = None
        """None while the connection is open."""
        self.session: ZkHandshake | None = None
        self.received: list[ZkReply | WatchEvent] = []
        self.raw = b""
        self._clock = ensemble.clock
        self._ops: list[int] = []
        self.conversation = server.accept(self)

    def heard(self, body: bytes, *, is_handshake: bool) -> None:
        pass

    def send(self, frame: bytes) -> None:
        self.raw += frame
        if frame[0]:
            return  # This is the plain-text response to a four-letter command.
        frames = ZkFrames(len(frame))
        frames.feed(frame)
        body = frames.take()
        if self.session is None:
            self.session = wire.decode_server_handshake(body)
        elif (xid := wire.decode_reply_header(body)[0]) == wire.EVENT_XID:
            self.received.append(wire.decode_event(body))
        else:
            self.received.append(wire.decode_reply(self._ops[xid] if 0 <= xid < len(self._ops) else wire.OpCode.PING, body))

    def hang_up(self, refusal: str) -> None:
        self.refusal = refusal

    def set_reading(self, is_reading: bool) -> None:
        self.is_reading = is_reading

    def post(self, *requests: ZkRequest) -> None:
        """Send requests in a single write, without letting anything be committed."""
        frames = [wire.encode_request(len(self._ops) + number, request) for number, request in enumerate(requests)]
        self._ops += [request.op for request in requests]
        self.conversation.receive(b"".join(frames))

    def ask(self, op: int, path: str = "", **fields: Any) -> ZkReply:
        """Send a request, and take its reply out of :attr:`received`."""
        self.post(ZkRequest(op, path, **fields))
        self._clock.advance(0)
        reply = self.received.pop()
        assert isinstance(reply, ZkReply) and reply.op == op
        return reply
