"""Captures the requests, replies and watch events on one ZooKeeper client connection."""

from collections import defaultdict, deque
from typing import Final, Protocol

from kafkalab.engine.capture.frames import SIZE_BYTES, KeptFrame
from kafkalab.engine.capture.packing import CLOSED, OPENED, ZOOKEEPER_EVENT, ZOOKEEPER_KEY, CapturedConnection, PackedRow, Rare, pack
from kafkalab.engine.capture.zookeeper import API_NAMES, HANDSHAKE, UNKNOWN, keep_frame, paths_in, topics_in
from kafkalab.engine.faults.network import CLIENTS
from kafkalab.engine.server.node_capture import NodeCapture
from kafkalab.engine.telemetry.requests import TEXT_KEPT_MAX
from kafkalab.engine.telemetry.ring import CONNECTION_KIND, IDLE_KIND, TROUBLE_KIND, ClosingCause, Delivery, RowChunk
from kafkalab.engine.telemetry.running_clock import running_ms
from kafkalab.engine.zookeeper.ensemble import wire
from kafkalab.engine.zookeeper.ensemble.wire import OpCode, ZkCode

_PING: Final = ZOOKEEPER_KEY + OpCode.PING
_MULTI: Final = ZOOKEEPER_KEY + OpCode.MULTI
WAITING_SHOWN_MAX: Final = 32


class ZkTapped(Protocol):
    """The connection interface that :class:`ZkTap` needs."""

    party: int | None
    tap: ZkTap | None
    received_ms: float
    """When data was last received, on the running clock."""
    sent_bytes: int

    def taken_bytes(self) -> int:
        """The number of written bytes that have been passed to the operating system."""

    def described(self, wall_offset_ms: float) -> CapturedConnection: ...


class ZkTap:
    """Captures the requests on one ZooKeeper connection. Implements :class:`~kafkalab.engine.server.node_capture.RowSource`.

    Replies are matched to requests in FIFO order, because the server replies in the order in which it receives requests.
    """

    def __init__(self, owner: NodeCapture, connection: ZkTapped, *, is_new: bool) -> None:
        described = connection.described(0.0)
        self.connection_id = described.id
        self.is_changed = False
        self._owner = owner
        self._connection = connection
        self._opened_ms = described.opened_ms if is_new else None
        # Capture may have been enabled for this connection before. Start the request numbers high enough that they do not collide with the
        # numbers from that earlier capture.
        self._number = self._first_number = connection.sent_bytes
        self._waiting: deque[tuple[int | None, PackedRow]] = deque()
        """The requests that are waiting for a reply, each with the xid expected in the reply."""
        self._written: list[tuple[int, PackedRow]] = []
        self._closing: tuple[ClosingCause, PackedRow] | None = None

    @property
    def is_attached(self) -> bool:
        return self._connection.tap is self

    def is_wanted(self) -> bool:
        settings = self._owner.settings
        return settings.of_clients if self._connection.party in (None, CLIENTS) else settings.of_nodes

    def heard(self, body: bytes, *, is_handshake: bool) -> None:
        """Record a received request. The server handles it either immediately or after the preceding writes complete."""
        if not self.is_wanted():
            self._connection.tap = None
            return
        xid, api_key = None, HANDSHAKE
        if not is_handshake:
            if len(body) < wire.REQUEST_HEADER.size:
                return
            xid, op = wire.REQUEST_HEADER.unpack_from(body)
            is_known = ZOOKEEPER_KEY + op in API_NAMES and ZOOKEEPER_KEY + op not in (HANDSHAKE, ZOOKEEPER_EVENT)
            xid, api_key = wire.PING_XID if op == OpCode.PING else xid, ZOOKEEPER_KEY + op if is_known else UNKNOWN
        self._waiting.append((xid, self._row(api_key, wire.pack_buffer(body), self._connection.received_ms)))

    def said(self, frame: bytes) -> None:
        """Record a frame that was written to the connection."""
        xid, row = self._waiting[0] if self._waiting else (wire.EVENT_XID, None)
        if row is not None and row[2] == HANDSHAKE:
            error = ZkCode.OK if wire.decode_server_handshake(frame[SIZE_BYTES:]).timeout_ms else ZkCode.SESSION_EXPIRED
            self._answer(self._waiting.popleft()[1], frame, error)
        elif len(frame) >= SIZE_BYTES + wire.REPLY_HEADER.size:
            said_xid, zxid, code = wire.REPLY_HEADER.unpack_from(frame, SIZE_BYTES)
            if (said_xid, zxid) == (wire.EVENT_XID, -1):
                self._answer(self._row(ZOOKEEPER_EVENT, frame, running_ms()), frame, 0)
            # Ignore replies that do not match the oldest pending request. They belong to a four-letter command, or to a request that
            # arrived before capture started.
            elif row is not None and said_xid == xid:
                code = wire.decode_reply(OpCode.MULTI, frame[SIZE_BYTES:]).failure if row[2] == _MULTI else code
                self._answer(self._waiting.popleft()[1], frame, code)

    def closed(self, cause: ClosingCause, detail: str = "") -> None:
        # Port probes and four-letter commands are not captured.
        if self._closing is None and (self._number > self._first_number or detail):
            self._closing = cause, self._closing_row(detail)
            self._owner.changed(self)

    def collect(self, wall_offset_ms: float, *, is_routine: bool) -> tuple[list[RowChunk], list[RowChunk]]:
        """Remove and return the captured requests that have completed. Also return a snapshot of the requests that are still in
        progress.
        """
        ended: defaultdict[tuple[int, Delivery, ClosingCause], list[PackedRow]] = defaultdict(list)
        going: defaultdict[tuple[int, Delivery, ClosingCause], list[PackedRow]] = defaultdict(list)
        if (at_ms := self._opened_ms) is not None:
            self._opened_ms = None
            opening: PackedRow = (0, 0, OPENED, 0, at_ms, at_ms, at_ms, at_ms, b"", b"", 0, (), ())
            ended[CONNECTION_KIND, Delivery.NOT_EXPECTED, ClosingCause.NONE].append(opening)
        taken, written, self._written = self._connection.taken_bytes(), self._written, []
        for kind, row in written:
            if row[0] <= taken:
                ended[kind, Delivery.DELIVERED, ClosingCause.NONE].append(row)
            elif self._closing is not None:
                ended[kind, Delivery.LOST, self._closing[0]].append(row)
            else:
                self._written.append((kind, row))
                going[kind, Delivery.SENDING, ClosingCause.NONE].append(row)
                self._owner.changed(self)
        waiting = [row for _, row in self._waiting]
        if self._closing is None:
            going[TROUBLE_KIND, Delivery.WAITING, ClosingCause.NONE] += waiting[:WAITING_SHOWN_MAX]
            # Send a provisional "connection closed" entry to the capture buffer now. If this process is killed, it will have no chance to
            # report the close.
            going[CONNECTION_KIND, Delivery.NOT_EXPECTED, ClosingCause.NONE].append(self._closing_row(""))
        else:
            cause, closing = self._closing
            ended[TROUBLE_KIND, Delivery.UNANSWERED, cause] += [(*row[:7], closing[7], *row[8:]) for row in waiting]
            ended[CONNECTION_KIND, Delivery.NOT_EXPECTED, cause].append(closing)
            self._connection.tap = None
        connection = self._connection.described(wall_offset_ms)
        finished, unfinished = (
            [chunk for fate, rows in some.items() for chunk in pack(connection, *fate, rows)] for some in (ended, going)
        )
        return finished, unfinished

    def _row(self, api_key: int, frame: bytes, arrived_ms: float) -> PackedRow:
        """Create the entry for a captured request that has no response yet.

        A watch event has no corresponding request. For a watch event, ``frame`` holds the event itself and is used only to extract the
        znode path.
        """
        is_event, now_ms = api_key == ZOOKEEPER_EVENT, running_ms()
        kept = keep_frame(api_key, frame, is_response=is_event)
        paths = tuple(path[:TEXT_KEPT_MAX] for path in paths_in(api_key, kept))
        request = KeptFrame(b"") if is_event else kept
        self._number += 1
        self._owner.changed(self)
        rare = tuple(Rare(request_gaps=request.gaps, paths=paths))
        return 0, self._number, api_key, 0, arrived_ms, now_ms, now_ms, now_ms, request.kept[SIZE_BYTES:], b"", 0, topics_in(paths), rare

    def _answer(self, row: PackedRow, frame: bytes, error: int) -> None:
        api_key, of_request = row[2], Rare(*row[12])
        kept = keep_frame(api_key, frame, is_response=True, paths=of_request.paths)
        rare = tuple(of_request._replace(response_gaps=kept.gaps))
        answered = (self._connection.sent_bytes, *row[1:7], running_ms(), row[8], kept.kept, int(error), row[11], rare)
        self._written.append((TROUBLE_KIND if error else IDLE_KIND if api_key == _PING else api_key, answered))
        self._owner.changed(self)

    def _closing_row(self, detail: str) -> PackedRow:
        now_ms = running_ms()
        return 0, -1, CLOSED, 0, now_ms, self._connection.received_ms, now_ms, now_ms, b"", b"", 0, (), tuple(Rare(detail=detail))
