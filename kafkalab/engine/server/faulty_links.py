"""Injects network faults inside a node, by inserting a wrapper between each connection and its transport.

A node without link faults has no wrappers and no overhead. When a link is blocked or delayed, a :class:`FaultyLink` is inserted between the
protocol and transport of each connection on that link. The wrapper removes itself once the fault is gone and all held data has been
delivered.

On a link between two nodes, the receiving node applies the fault. It withholds incoming data and connection close events, so the sender can
detect the fault only through timeouts. New connections to an isolated node cannot be established.

KafkaLab cannot inject faults inside a client, so the node also holds back the data that it sends to clients. An isolated client can still
connect, because the OS accepts the connection before the node can intervene. The TLS handshake also succeeds, because faults are injected
above the TLS layer. After that, the client receives nothing.

Data on an accepted connection is held until the first request shows whether the peer is a node or a client. The client id alone is not
enough, because a client could also call itself ``broker-2``. The request type is checked as well:

- Clients start with ApiVersions or Metadata.
- On a broker listener, the only nodes that connect are followers. They start with a request that only followers send.
- On a controller listener, ApiVersions normally comes from a client. A node sends it only to a controller that is about to become a voter.
- On a SASL listener, nodes start with SaslHandshake.
- Apache Kafka nodes start with ApiVersions, as clients do. KafkaLab does not manage these nodes, so it does not inject faults into their
  links.
"""

import asyncio
import errno
import logging
import os
import re
import struct
from collections.abc import Callable, Iterable, Sequence
from typing import Any, Final, Protocol, cast

from kafkalab.engine.broker.peers import PEER
from kafkalab.engine.common.time import Clock
from kafkalab.engine.faults.network import (
    CLIENTS,
    GIVEN_UP,
    SYN_FIRST_MS,
    Chance,
    LinkFault,
    LinkFaults,
    LinkQueue,
    retransmission_timeout_ms,
)
from kafkalab.engine.log.disk.region import FileRegion
from kafkalab.engine.protocol.apis import PUSHED, TO_SHARE_COORDINATOR, TO_ZK_CONTROLLER, ApiKey

log = logging.getLogger(__name__)

HELD_BYTES_MAX: Final = 262_144
"""The limit on delayed data buffered per connection. Above the limit, reading or writing is paused."""
CLIENT_ID_MAX: Final = 64
_FIRST: Final = struct.Struct(">ihhih")
_PEER_ASKS: Final = frozenset(
    {ApiKey.FETCH, ApiKey.LIST_OFFSETS, ApiKey.OFFSET_FOR_LEADER_EPOCH, ApiKey.WRITE_TXN_MARKERS, ApiKey.ADD_PARTITIONS_TO_TXN}
    | {*PUSHED, *TO_ZK_CONTROLLER, *TO_SHARE_COORDINATOR, ApiKey.CREATE_TOPICS}
)
_MEMBER: Final = re.compile(r"(?:broker|controller)-(\d+)-[a-z-]+|raft-client-(\d+)")
_CLIENT_ASKS: Final = frozenset({ApiKey.API_VERSIONS, ApiKey.METADATA, ApiKey.DESCRIBE_CLUSTER})


def party_of(client_id: str, api_key: int, *, on_controller: bool) -> int:
    """Identify the remote peer from its client id and first request. Return its node id, or :data:`CLIENTS` if the peer is not a node."""
    if not on_controller:
        is_letter = api_key == ApiKey.PRODUCE and client_id.endswith("-dead-letters")
        peer = PEER.fullmatch(client_id) if api_key in _PEER_ASKS or is_letter or api_key == ApiKey.SASL_HANDSHAKE else None
        return CLIENTS if peer is None else int(peer[1])
    member = _MEMBER.fullmatch(client_id)
    if member is None or (api_key in _CLIENT_ASKS and not (member[2] and api_key == ApiKey.API_VERSIONS)):
        return CLIENTS
    return int(member[1] or member[2])


def party_of_first_bytes(data: bytes, *, on_controller: bool) -> int | None:
    """Identify the remote peer from a connection's first bytes. Return None if more bytes are needed."""
    if len(data) < _FIRST.size:
        return None
    _, api_key, *_, length = _FIRST.unpack_from(data)
    if not 0 <= length <= CLIENT_ID_MAX:
        return CLIENTS
    if len(data) < _FIRST.size + length:
        return None
    client_id = data[_FIRST.size : _FIRST.size + length].decode("utf-8", "replace")
    return party_of(client_id, api_key, on_controller=on_controller)


class Subject(Protocol):
    """The interface that a connection's asyncio protocol implements so that network faults can be injected. Applies to both inbound and
    outbound connections.
    """

    @property
    def transport(self) -> asyncio.Transport | None:
        """The transport; None once the connection is closed."""

    @property
    def party(self) -> int | None:
        """The remote node's id, :data:`CLIENTS` for a client, or None if the peer is not known yet."""

    def party_of(self, first_bytes: bytes) -> int | None:
        """Identify the remote peer from the first bytes received on an accepted connection. Return None if more bytes are needed."""

    @property
    def first_bytes(self) -> bytes:
        """The part of the first request that has arrived so far. Empty once the request is complete."""

    def reroute(self, transport: asyncio.Transport, *, sends_files: bool) -> None:
        """Switch to this transport. ``sends_files`` specifies whether ``sendfile`` may bypass the transport and write directly to the
        socket.
        """

    def data_received(self, data: bytes) -> None:
        """See :meth:`asyncio.Protocol.data_received`."""

    def connection_lost(self, exc: Exception | None) -> None:
        """See :meth:`asyncio.BaseProtocol.connection_lost`."""

    def pause_writing(self) -> None:
        """See :meth:`asyncio.BaseProtocol.pause_writing`."""

    def resume_writing(self) -> None:
        """See :meth:`asyncio.BaseProtocol.resume_writing`."""


class _ConnectionEnd:
    """A close event that is queued behind pending data. Its kind is ``close``, ``abort``, or ``lost`` (closed by the peer)."""

    def __init__(self, kind: str, error: Exception | None = None) -> None:
        self.kind = kind
        self.error = error


class FaultyLink(asyncio.Protocol):
    """Injects network faults into one connection by wrapping its asyncio protocol (``subject``)."""

    def __init__(self, links: NodeLinks, subject: Subject, transport: asyncio.Transport, *, is_new: bool) -> None:
        self._links = links
        self._subject = subject
        self._transport: asyncio.Transport | None = transport
        self._party = subject.party
        self._had_before = subject.first_bytes
        self._first_bytes = b""
        self._incoming = LinkQueue(links.chance)
        self._outgoing = LinkQueue(links.chance)
        self._timer: asyncio.TimerHandle | None = None
        # Assume that reading is enabled on a new connection, even though the event loop does not start reading from it until the next
        # iteration.
        self._subject_reads = is_new or transport.is_reading()
        self._has_begun = not is_new
        self._subject_has_ended = False
        self._transport_is_full = False
        self._subject_was_stopped = False
        self._is_reading = self._subject_reads
        self._files_allowed: bool | None = None
        self._is_moving = False
        self._lost_bytes = 0
        self._subject_transport = _FaultyTransport(self, transport)
        if is_new:
            links.loop.call_soon(self._begin)

    def _begin(self) -> None:
        self._has_begun = True
        self._deliver_due()

    # --- rules ---------------------------------------------------------------------------------

    def refresh(self) -> None:
        """Apply the currently injected network faults to this connection."""
        faults, now_ms = self._links.faults, self._links.clock.now_ms()
        party = self._party
        self._incoming.set_fault(None if party is None else faults.incoming(party), now_ms)
        # Apply faults to outgoing data only if the peer is a client. If the peer is a node, it applies the fault itself when it receives
        # the data.
        self._outgoing.set_fault(faults.outgoing(CLIENTS) if party == CLIENTS else None, now_ms)
        if not self._subject_has_ended:
            allowed = party is not None and self._outgoing.fault is None and not len(self._outgoing)
            if allowed is not self._files_allowed:
                self._files_allowed = allowed
                self._subject.reroute(self._subject_transport, sends_files=allowed)
        self._deliver_due()

    def _deliver_due(self) -> None:
        """Deliver any queued data and connection close events that are now due. Set a timer for the items that are still delayed."""
        if self._is_moving:
            # This is a reentrant call from the wrapped protocol, and the loop below is already running.
            return
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        now_ms = self._links.clock.now_ms()
        self._is_moving = True
        try:
            self._deliver(now_ms)
            self._send(now_ms)
        finally:
            self._is_moving = False
        if self._has_begun and self._is_done():
            self._detach()
            return
        self._apply_backpressure()
        nexts = [at_ms for at_ms in (self._next_delivery_ms(), self._next_sending_ms()) if at_ms is not None]
        if nexts and self._timer is None:
            self._timer = self._links.loop.call_later(max(0.0, min(nexts) - now_ms) / 1000, self._deliver_due)

    def _next_delivery_ms(self) -> float | None:
        return self._incoming.next_ms() if self._subject_reads and not self._subject_has_ended else None

    def _next_sending_ms(self) -> float | None:
        return self._outgoing.next_ms() if not self._transport_is_full else None

    def _deliver(self, now_ms: float) -> None:
        while self._subject_reads and not self._subject_has_ended:
            item = self._incoming.take(now_ms)
            if item is None:
                return
            if item is GIVEN_UP:
                self._abort_transport()
                self._notify_connection_lost(TimeoutError(errno.ETIMEDOUT, os.strerror(errno.ETIMEDOUT)))
            elif isinstance(item, _ConnectionEnd):
                self._notify_connection_lost(item.error)
            else:
                self._subject.data_received(cast(bytes, item))

    def _notify_connection_lost(self, error: Exception | None) -> None:
        self._subject_has_ended = True
        self._incoming.clear()
        self._subject.connection_lost(error)

    def _send(self, now_ms: float) -> None:
        while self._transport is not None and not self._transport_is_full:
            item = self._outgoing.take(now_ms)
            if item is None:
                return
            if item is GIVEN_UP:
                self._abort_transport()
            elif isinstance(item, _ConnectionEnd):
                if item.kind == "close":
                    self._transport.close()
                else:
                    self._abort_transport()
            else:
                self._write_now(cast(bytes, item))

    def _write_now(self, data: bytes) -> None:
        # connection_lost is not called until one loop iteration after the transport starts closing. A write during that interval raises an
        # exception in winloop.
        if self._transport is None or self._transport.is_closing():
            self._lost_bytes += len(data)
        else:
            self._transport.write(data)

    def _abort_transport(self) -> None:
        if self._transport is not None:
            self._transport.abort()

    def _apply_backpressure(self) -> None:
        """Pause reading or writing while too much delayed data is buffered."""
        fault = self._incoming.fault
        is_cut = fault is not None and fault.is_cut
        reads = self._subject_reads and not self._subject_has_ended and not is_cut and self._incoming.held_bytes < HELD_BYTES_MAX
        if self._transport is not None and self._has_begun and reads is not self._is_reading:
            self._is_reading = reads
            if reads:
                self._transport.resume_reading()
            else:
                self._transport.pause_reading()
        stop = self._transport_is_full or self._outgoing.held_bytes >= HELD_BYTES_MAX
        if stop is not self._subject_was_stopped and not self._subject_has_ended:
            self._subject_was_stopped = stop
            if stop:
                self._subject.pause_writing()
            else:
                self._subject.resume_writing()

    def _is_done(self) -> bool:
        if self._subject_has_ended:
            return self._transport is None
        right = self._party is not None and self._incoming.fault is None and self._outgoing.fault is None
        return right and not len(self._incoming) and not len(self._outgoing)

    def _detach(self) -> None:
        self._links.left(self)
        if self._transport is None or self._subject_has_ended:
            return
        self._transport.set_protocol(cast(asyncio.BaseProtocol, self._subject))
        self._subject.reroute(self._transport, sends_files=True)
        if self._subject_was_stopped and not self._transport_is_full:
            self._subject_was_stopped = False
            self._subject.resume_writing()
        if self._transport is not None and self._subject_reads is not self._is_reading:
            if self._subject_reads:
                self._transport.resume_reading()
            else:
                self._transport.pause_reading()

    def end_now(self) -> None:
        """Close the socket immediately, because the node has stopped."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        self._incoming.clear()
        self._outgoing.clear()
        self._abort_transport()

    # --- the transport's side ------------------------------------------------------------------

    def data_received(self, data: bytes) -> None:
        if self._subject_has_ended:
            return
        if self._party is None:
            data = self._first_bytes = self._first_bytes + data
            self._party = self._subject.party_of(self._had_before + data)
            if self._party is None:
                return
            self._first_bytes = b""
            faults, now_ms = self._links.faults, self._links.clock.now_ms()
            self._incoming.set_fault(faults.incoming(self._party), now_ms)
            self._enqueue_incoming(data)
            self.refresh()
        else:
            self._enqueue_incoming(data)
            self._deliver_due()

    def _enqueue_incoming(self, data: bytes) -> None:
        now_ms = self._links.clock.now_ms()
        for piece in self._incoming.pieces(data):
            self._incoming.put(piece, len(piece), now_ms)

    def connection_lost(self, exc: Exception | None) -> None:
        self._transport = None
        self._lost_bytes += self._outgoing.held_bytes
        self._outgoing.clear()
        if not self._subject_has_ended:
            # The connection closed before the peer was identified. Pass the bytes received so far to the wrapped protocol, which rejects
            # them as usual.
            if self._first_bytes:
                self._enqueue_incoming(self._first_bytes)
                self._first_bytes = b""
            self._incoming.put(_ConnectionEnd("lost", exc), 0, self._links.clock.now_ms())
        self._deliver_due()

    def pause_writing(self) -> None:
        self._transport_is_full = True
        self._apply_backpressure()

    def resume_writing(self) -> None:
        self._transport_is_full = False
        self._deliver_due()

    # --- the subject's side --------------------------------------------------------------------

    def write(self, data: Any) -> None:
        """Queue data for sending, after any earlier writes."""
        if self._transport is None or self._subject_has_ended:
            self._lost_bytes += len(data)
            return
        if self._outgoing.fault is None and not len(self._outgoing):
            self._write_now(data)
            return
        now_ms = self._links.clock.now_ms()
        for piece in self._outgoing.pieces(bytes(data)):
            self._outgoing.put(piece, len(piece), now_ms)
        self._deliver_due()

    def end(self, kind: str) -> None:
        """Called when the wrapped protocol closes the connection. Injected network faults delay the close in the same way that they delay
        data.
        """
        if self._subject_has_ended:
            return
        self._subject_has_ended = True
        self._incoming.clear()
        self._links.loop.call_soon(self._subject.connection_lost, None)
        if kind == "abort":
            self._outgoing.clear()
        self._outgoing.put(_ConnectionEnd(kind), 0, self._links.clock.now_ms())
        self._deliver_due()

    def read(self, reads: bool) -> None:
        """Resume or pause reading on behalf of the wrapped protocol."""
        self._subject_reads = reads
        if reads:
            # Deferred to avoid reentering the wrapped protocol.
            self._links.loop.call_soon(self._deliver_due)
        else:
            self._apply_backpressure()

    @property
    def held_bytes(self) -> int:
        """The number of bytes written but not sent, including bytes that can no longer be delivered."""
        waiting = 0 if self._transport is None else self._transport.get_write_buffer_size()
        return waiting + self._outgoing.held_bytes + self._lost_bytes

    @property
    def is_ended(self) -> bool:
        """Whether the wrapped protocol considers the connection closed."""
        return self._subject_has_ended

    @property
    def subject(self) -> Subject:
        """The wrapped protocol."""
        return self._subject

    @property
    def reads(self) -> bool:
        """Whether the wrapped protocol is ready to receive data."""
        return self._subject_reads


class _FaultyTransport(asyncio.Transport):
    """The transport exposed to the wrapped protocol. It keeps working after the :class:`FaultyLink` is removed."""

    def __init__(self, link: FaultyLink, transport: asyncio.Transport) -> None:
        super().__init__()
        self._link = link
        self._real = transport

    def get_extra_info(self, name: str, default: Any = None) -> Any:
        return self._real.get_extra_info(name, default)

    def write(self, data: Any) -> None:
        self._link.write(data)

    def writelines(self, list_of_data: Iterable[Any]) -> None:
        try:
            data = b"".join(part.read() if type(part) is FileRegion else part for part in list_of_data)
        except OSError as e:
            log.info("dropped a connection: %s", e)
            self.abort()
            return
        self.write(data)

    def close(self) -> None:
        self._link.end("close")

    def abort(self) -> None:
        self._link.end("abort")

    def is_closing(self) -> bool:
        return self._link.is_ended

    def pause_reading(self) -> None:
        self._link.read(False)

    def resume_reading(self) -> None:
        self._link.read(True)

    def is_reading(self) -> bool:
        return self._link.reads

    def get_write_buffer_size(self) -> int:
        return self._link.held_bytes


class NodeLinks:
    """Manages the injected faults on a node's network links to other nodes and to clients.

    :param subjects: returns all of the node's inbound and outbound connections.
    """

    def __init__(
        self,
        node_id: int,
        loop: asyncio.AbstractEventLoop,
        clock: Clock,
        chance: Chance,
        subjects: Callable[[], Iterable[Subject]],
        faults: Sequence[LinkFault] = (),
    ) -> None:
        self.loop = loop
        self.clock = clock
        self.chance = chance
        self.faults = LinkFaults(node_id, faults)
        self.active = self.faults.active
        """Whether any network link has an injected fault. Callers check this first as a fast path."""
        self._subjects = subjects
        self._faulty: dict[FaultyLink, None] = {}
        self._dialling: list[asyncio.Future[None]] = []

    def set(self, faults: Sequence[LinkFault]) -> None:
        """Replace all faults."""
        self.faults.set(faults)
        self.active = self.faults.active
        for link in list(self._faulty):
            link.refresh()
        if self.active:
            seen = {id(link.subject) for link in self._faulty}
            for subject in list(self._subjects()):
                if id(subject) not in seen:
                    self.attach(subject)
        dialling, self._dialling = self._dialling, []
        for waiting in dialling:
            if not waiting.done():
                waiting.set_result(None)

    def attach(self, subject: Subject, *, is_new: bool = False) -> None:
        """Wrap a connection in a :class:`FaultyLink` if an injected network fault applies to it. A connection whose peer is not known yet
        is also wrapped, because a fault might apply.

        :param is_new: whether the connection was opened in this event loop iteration.
        """
        transport, party = subject.transport, subject.party
        if transport is None or transport.is_closing():
            return
        if party is not None and self.faults.incoming(party) is None and (party != CLIENTS or self.faults.outgoing(CLIENTS) is None):
            return
        link = FaultyLink(self, subject, transport, is_new=is_new)
        self._faulty[link] = None
        transport.set_protocol(link)
        link.refresh()

    def left(self, link: FaultyLink) -> None:
        """Stop tracking a :class:`FaultyLink` that has detached from its connection."""
        self._faulty.pop(link, None)

    async def dial(self, node_id: int) -> None:
        """Simulate the time that it takes to connect to a node. If the link is blocked, wait until it is restored."""
        while True:
            directions = [fault for fault in (self.faults.outgoing(node_id), self.faults.incoming(node_id)) if fault is not None]
            if any(fault.is_cut for fault in directions):
                changed: asyncio.Future[None] = self.loop.create_future()
                self._dialling.append(changed)
                await changed
                continue
            wait_ms = 0.0
            for fault in directions:
                resent_ms = fault.retransmission_delay_ms(self.chance, SYN_FIRST_MS)
                wait_ms += fault.late_ms(self.chance) + (retransmission_timeout_ms() if resent_ms is None else resent_ms)
            if not wait_ms:
                return
            await asyncio.sleep(wait_ms / 1000)
            if not any(fault is not None and fault.is_cut for fault in (self.faults.outgoing(node_id), self.faults.incoming(node_id))):
                return

    def close(self) -> None:
        """Close all connections that are affected by injected network faults, and discard their delayed data."""
        for link in list(self._faulty):
            link.end_now()
        self._faulty.clear()
        self._dialling.clear()
