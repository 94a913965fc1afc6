"""A ZooKeeper client without validation or retries, so that the server receives exactly the frames a test specifies."""

import socket
from typing import Self

from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.wire import WatchEvent, ZkFrames, ZkHandshake, ZkReply, ZkRequest
from tests.support.waiting import WAIT_S


class ZkSocket:
    """One connection."""

    def __init__(self, address: str) -> None:
        host, _, port = address.rpartition(":")
        self.socket = socket.create_connection((host, int(port)), timeout=WAIT_S)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.events: list[WatchEvent] = []
        self.last_zxid = 0
        self._frames = ZkFrames(1 << 30)

    def read(self) -> bytes | None:
        """The body of the next frame; None when the server has closed the connection."""
        while (body := self._frames.take()) is None:
            try:
                data = self.socket.recv(65_536)
            except ConnectionError:
                data = b""
            if not data:
                return None
            self._frames.feed(data)
        return body

    def handshake(self, hello: ZkHandshake | None = None) -> ZkHandshake | None:
        hello = hello or ZkHandshake(60_000)
        self.last_zxid = hello.last_zxid
        self.socket.sendall(wire.encode_client_handshake(hello))
        return None if (body := self.read()) is None else wire.decode_server_handshake(body)

    def reply(self, op: int) -> ZkReply | None:
        """The next reply. Events before it are added to :attr:`events`."""
        while (body := self.read()) is not None:
            xid, zxid, _ = wire.decode_reply_header(body)
            if xid != wire.EVENT_XID:
                self.last_zxid = max(self.last_zxid, zxid)
                return wire.decode_reply(op, body)
            self.events.append(wire.decode_event(body))
        return None

    def ask(self, request: ZkRequest) -> ZkReply | None:
        self.socket.sendall(wire.encode_request(1, request))
        return self.reply(request.op)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.socket.close()
