"""Simulated TCP between machines. Each connection delivers bytes in order. Links can be delayed, cut, lossy or throttled.

A chunk of data usually arrives within a few tenths of a millisecond, and occasionally much later. It never overtakes earlier chunks on the
same connection, but separate connections are independent.

As with TCP, data blocked by a cut link arrives after the link heals, unless an endpoint has aborted the connection. If an endpoint closes
the connection while the link is cut, the data it has sent may still be delivered, because the sending machine keeps retransmitting. The
peer sees the close only after the link heals.

When a process is killed, its machine resets the connections. A powered-off machine sends nothing. After the machine restarts, it responds
to data on old connections with a reset.
"""

import asyncio
from collections import deque
from collections.abc import Callable, Iterable
from dataclasses import replace
from random import Random
from typing import Any, Final
from zlib import crc32

from kafkalab.engine.faults.network import CLIENTS, LinkFault
from kafkalab.simulator.world.loop import Address, SimLoop, SimServer
from kafkalab.simulator.world.scheduler import Scheduler

LATENCY_MIN_MS: Final = 0.1
LATENCY_SPREAD_MS: Final = 0.4
TAIL_PROBABILITY: Final = 0.005
TAIL_MS: Final = 30.0
"""The maximum extra latency for the few network packets that are randomly chosen to be slow."""
SPLIT_PROBABILITY: Final = 0.01
"""The probability that the data from a single write arrives in two parts."""
SYN_RETRY_MS: Final = 1_000.0
SYN_RETRIES_MAX: Final = 5
RESENT_WITHIN_MS: Final = 2_000.0
"""After a network link is restored, data that was blocked arrives within this time."""
FIRST_EPHEMERAL_PORT: Final = 32_768

_DATA: Final = 0
_FIN: Final = 1
_RST: Final = 2


class SimTransport(asyncio.Transport):
    """One end of a connection."""

    def __init__(self, network: SimNetwork, loop: SimLoop, own: Address, peer: Address) -> None:
        super().__init__()
        self._network = network
        self.loop = loop
        self._own = own
        self._peer_address = peer
        self.pipe: _Pipe
        """The pipe that carries this endpoint's outgoing data."""
        self._protocol: asyncio.Protocol | None = None
        self._is_reading_paused = False
        self._unread: deque[tuple[int, bytes]] = deque()
        self.is_over = False
        """Whether this end of the connection is fully closed. If so, the simulated machine no longer has any state for the connection."""

    # --- asyncio's interface ---------------------------------------------------------------------------

    def get_extra_info(self, name: str, default: Any = None) -> Any:
        if name == "peername":
            return self._peer_address
        if name == "sockname":
            return self._own
        return default

    def is_closing(self) -> bool:
        return self.is_over

    def write(self, data: Any) -> None:
        if not self.is_over:
            self._network.on_write(self, data if type(data) is bytes else bytes(data))

    def writelines(self, list_of_data: Iterable[Any]) -> None:
        if not self.is_over:
            self._network.on_write(self, b"".join(list_of_data))

    def get_write_buffer_size(self) -> int:
        return self.pipe.withheld_bytes

    def pause_reading(self) -> None:
        self._is_reading_paused = True

    def resume_reading(self) -> None:
        if self._is_reading_paused:
            self._is_reading_paused = False
            if self._unread:
                self.loop.call_soon(self._deliver_unread)

    def is_reading(self) -> bool:
        return not self._is_reading_paused and not self.is_over

    def close(self) -> None:
        if not self.is_over:
            self._finish_close(None)
            self.pipe.send(_FIN, b"")

    def abort(self) -> None:
        if not self.is_over:
            self._finish_close(None)
            self.pipe.give_up()

    # --- the network's side ----------------------------------------------------------------------------

    @property
    def peer(self) -> SimTransport:
        """The other end of the connection."""
        return self.pipe.target

    def transmit(self, data: bytes) -> None:
        """Put written data on the wire."""
        self.pipe.send(_DATA, data)

    def sever(self) -> None:
        """Reset both ends of the connection."""
        self.arrived(_RST, b"")
        self.peer.arrived(_RST, b"")

    def opened(self, protocol: asyncio.Protocol) -> None:
        """Called on this endpoint's event loop when the connection is established."""
        self._protocol = protocol
        protocol.connection_made(self)
        if self._unread:
            self._deliver_unread()

    def arrived(self, kind: int, data: bytes) -> None:
        """Handle a packet from the network."""
        if self.is_over:
            if kind != _RST:
                # This endpoint has already discarded the connection, so it responds with a reset.
                self.pipe.send(_RST, b"")
            return
        self.loop.run(self._receive, (kind, data))

    def _receive(self, kind: int, data: bytes) -> None:
        if self.is_over:
            return
        if kind == _RST:
            self._finish_close(ConnectionResetError("connection reset by peer"))
            return
        protocol = self._protocol
        if protocol is None or self._is_reading_paused or self._unread:
            self._unread.append((kind, data))
        elif kind == _DATA:
            protocol.data_received(data)
        else:
            self._ended(protocol)

    def _deliver_unread(self) -> None:
        while self._unread and not self._is_reading_paused and not self.is_over:
            kind, data = self._unread.popleft()
            assert self._protocol is not None
            if kind == _DATA:
                self._protocol.data_received(data)
            else:
                self._ended(self._protocol)

    def _ended(self, protocol: asyncio.Protocol) -> None:
        protocol.eof_received()
        self.close()

    def vanish(self) -> None:
        """Discard this endpoint without notifying the peer, because its machine has lost power."""
        self.is_over = True
        self._unread.clear()

    def _finish_close(self, error: Exception | None) -> None:
        self.is_over = True
        self._unread.clear()
        self._network.forget(self)
        if self._protocol is not None:
            self.loop.call_soon(self._protocol.connection_lost, error)


class _Pipe:
    """One direction of a connection."""

    __slots__ = ("_held", "_last_due_ms", "_line_free_ms", "_link", "_network", "target", "withheld_bytes")

    def __init__(self, network: SimNetwork, link: _SimLink, target: SimTransport) -> None:
        self._network = network
        self._link = link
        self.target = target
        self._last_due_ms = 0.0
        self._line_free_ms = 0.0
        self._held: deque[tuple[int, bytes]] = deque()
        self.withheld_bytes = 0
        """The number of bytes that cannot be delivered because the network link is down or the peer has closed the connection. This count
        is reported to the sending node as its write buffer size. The node therefore notices undelivered data immediately, as it would on a
        real loopback connection.
        """

    def send(self, kind: int, data: bytes) -> None:
        """Send a packet."""
        link = self._link
        if link.is_blocked or self._held:
            if kind == _RST:
                # A TCP reset is never retransmitted. Instead, the peer receives a new reset the next time it sends data.
                return
            self._held.append((kind, data))
            self.withheld_bytes += len(data)
            link.holding[self] = None
            return
        network = self._network
        if kind == _DATA and len(data) > 1 and network.rng.random() < SPLIT_PROBABILITY:
            at = network.rng.randrange(1, len(data))
            self._put(kind, data[:at])
            data = data[at:]
        self._put(kind, data)

    def _put(self, kind: int, data: bytes) -> None:
        network = self._network
        if self.target.is_over:
            self.withheld_bytes += len(data)
        due_ms = network.scheduler.now_ms + network.latency_ms()
        network.digest = crc32(data, network.digest ^ int(due_ms * 1000.0) & 0xFFFFFFFF)
        fault = self._link.fault
        if fault is not None:
            rng = network.rng
            if fault.bytes_per_second:
                self._line_free_ms = max(self._line_free_ms, due_ms) + len(data) / fault.bytes_per_second * 1000.0
                due_ms = self._line_free_ms
            due_ms += fault.late_ms(rng)
            if fault.loss:
                resent_ms = fault.retransmission_delay_ms(rng)
                if resent_ms is None:
                    return
                due_ms += resent_ms
        if due_ms < self._last_due_ms:
            due_ms = self._last_due_ms
        self._last_due_ms = due_ms
        network.scheduler.at(due_ms, network.wire, self.target.arrived, (kind, data))

    def give_up(self) -> None:
        """Abort the connection from the sending side.

        Normally, buffered data is discarded and the peer receives a reset. The exception is data that is waiting on a broken network link:
        it has a 50% chance of being kept and delivered later.
        """
        if self._held and self._network.rng.random() < 0.5:
            # Simulate the case in which the sender's machine keeps retransmitting the buffered data.
            self._held.append((_FIN, b""))
            return
        self._held.clear()
        self._link.holding.pop(self, None)
        self.send(_RST, b"")

    def flush(self) -> None:
        """Retransmit the blocked data once the network link is restored."""
        if self._link.is_blocked:
            return
        self._link.holding.pop(self, None)
        held, self._held = self._held, deque()
        for kind, data in held:
            self.withheld_bytes -= len(data)
            self._put(kind, data)

    def drop(self) -> None:
        """Discard the buffered data, because the sender's machine has lost power."""
        self._held.clear()
        self._link.holding.pop(self, None)


class _SimLink:
    """A one-way link between two machines, shared by all their connections."""

    __slots__ = ("fault", "holding", "is_blocked", "is_dark")

    def __init__(self) -> None:
        self.fault: LinkFault | None = None
        self.is_dark = False
        """Whether either machine is powered off."""
        self.is_blocked = False
        self.holding: dict[_Pipe, None] = {}


class SimNetwork:
    """The addresses, connections and links of all machines."""

    def __init__(self, scheduler: Scheduler, rng: Random) -> None:
        self.scheduler = scheduler
        self.rng = rng
        self.wire = SimLoop(scheduler, None, CLIENTS, "0.0.0.0", _raise)
        self._hosts: dict[str, int] = {}
        self._servers: dict[Address, SimServer] = {}
        self._links: dict[tuple[int, int], _SimLink] = {}
        self._transports: dict[SimTransport, None] = {}
        self._dark: set[int] = set()
        self._next_port = FIRST_EPHEMERAL_PORT
        self.digest = 0
        """A hash of all data sent and its timing. Two runs with the same seed have the same digest."""
        self.on_write: Callable[[SimTransport, bytes], None] = SimTransport.transmit
        """Receives everything that a process writes. A replacement decides when to call :meth:`SimTransport.transmit`."""
        self.fixed_latency_ms: float | None = None

    def latency_ms(self) -> float:
        """Return the network latency for one packet, which is random unless it has been fixed."""
        if self.fixed_latency_ms is not None:
            return self.fixed_latency_ms
        random = self.rng.random
        r = random()
        if r < TAIL_PROBABILITY:
            return LATENCY_MIN_MS + random() * TAIL_MS
        return LATENCY_MIN_MS + LATENCY_SPREAD_MS * r

    # --- machines --------------------------------------------------------------------------------------

    def add_host(self, ip: str, party: int) -> None:
        """Register a machine at an IP address. ``party`` is the node id, or :data:`CLIENTS` for a client machine."""
        self._hosts[ip] = party

    def bind(self, server: SimServer) -> bool:
        """Bind a server to its address. Returns False if the address is already in use."""
        if server.address in self._servers:
            return False
        self._servers[server.address] = server
        return True

    def unbind(self, server: SimServer) -> None:
        """Release the address."""
        if self._servers.get(server.address) is server:
            del self._servers[server.address]

    def hang_up(self, loop: SimLoop) -> None:
        """Close a process's connections gracefully. Must be called in that process's loop."""
        for transport in [transport for transport in self._transports if transport.loop is loop]:
            transport.close()

    def drop(self, loop: SimLoop) -> None:
        """After a process has exited, reset its open connections and release its addresses."""
        for transport in [transport for transport in self._transports if transport.loop is loop]:
            transport.abort()
        for server in [server for server in self._servers.values() if server.loop is loop]:
            self.unbind(server)

    def power_off(self, party: int) -> None:
        """Power off a machine. Its connections are silently dropped, and it becomes unreachable."""
        self._dark.add(party)
        for transport in list(self._transports):
            if transport.loop.party == party:
                transport.vanish()
                transport.pipe.drop()
                self.forget(transport)
        for (source, target), link in self._links.items():
            if party in (source, target):
                link.is_dark = link.is_blocked = True

    def power_on(self, party: int) -> None:
        """Power a machine back on. It retains no state from earlier connections."""
        if party not in self._dark:
            return
        self._dark.discard(party)
        for (source, target), link in self._links.items():
            if party in (source, target):
                link.is_dark = source in self._dark or target in self._dark
                self._unblock(link)

    # --- links -----------------------------------------------------------------------------------------

    def link(self, source: int, target: int) -> _SimLink:
        link = self._links.get((source, target))
        if link is None:
            link = self._links[(source, target)] = _SimLink()
            link.is_dark = link.is_blocked = source in self._dark or target in self._dark
        return link

    def impair(self, source: int, target: int, **what: Any) -> None:
        """Update the fault on the link from ``source`` to ``target``. The keyword arguments are :class:`LinkFault` fields."""
        link = self.link(source, target)
        fault = replace(link.fault or LinkFault(source, target), **what)
        link.fault = None if fault.is_none else fault
        link.is_blocked = link.is_dark or fault.is_cut
        self._unblock(link)

    def heal(self, party: int | None = None, other: int | None = None) -> None:
        """Remove network faults. With two arguments, heal the link between those two machines. With one argument, heal all of that
        machine's links. With no arguments, heal every link.
        """
        wanted = {end for end in (party, other) if end is not None}
        for direction, link in self._links.items():
            if link.fault is not None and wanted <= set(direction):
                link.fault = None
                self._unblock(link)

    @property
    def faults(self) -> list[LinkFault]:
        """All current network faults."""
        return [link.fault for _, link in sorted(self._links.items()) if link.fault is not None]

    def _unblock(self, link: _SimLink) -> None:
        link.is_blocked = link.is_dark or (link.fault is not None and link.fault.is_cut)
        if not link.is_blocked:
            for pipe in list(link.holding):
                self.scheduler.at(self.scheduler.now_ms + self.rng.random() * RESENT_WITHIN_MS, self.wire, pipe.flush)

    # --- connections -----------------------------------------------------------------------------------

    def connect(
        self, loop: SimLoop, factory: Callable[[], asyncio.Protocol], address: Address, connected: asyncio.Future[Any], attempt: int = 0
    ) -> None:
        """Open a connection. The future resolves to the transport and protocol, or fails with an OSError."""
        if connected.done() or loop.is_dead:
            return
        target = self._hosts.get(address[0])
        if target is None:
            self._refuse(loop, connected, OSError(f"no route to {address[0]}"))
            return
        source = loop.party
        there, back = self.link(source, target), self.link(target, source)
        again = (loop, factory, address, connected, attempt + 1)
        if there.is_blocked or back.is_blocked or self._is_lost(there) or self._is_lost(back):
            if attempt < SYN_RETRIES_MAX:
                self.scheduler.at(self.scheduler.now_ms + SYN_RETRY_MS * 2**attempt, self.wire, self.connect, again)
            return
        self.scheduler.at(self.scheduler.now_ms + self._delay_ms(there), self.wire, self._accept, (again, source, target))

    def _is_lost(self, link: _SimLink) -> bool:
        return link.fault is not None and link.fault.loss > 0 and self.rng.random() < link.fault.loss

    def _delay_ms(self, link: _SimLink) -> float:
        return self.latency_ms() + (link.fault.late_ms(self.rng) if link.fault is not None else 0.0)

    def _refuse(self, loop: SimLoop, connected: asyncio.Future[Any], error: OSError) -> None:
        def tell() -> None:
            if not connected.done():
                connected.set_exception(error)

        self.scheduler.at(self.scheduler.now_ms + self.latency_ms(), loop, tell)

    def _accept(self, again: tuple[Any, ...], source: int, target: int) -> None:
        loop, factory, address, connected, _ = again
        if target in self._dark:
            self.connect(*again)
            return
        server = self._servers.get(address)
        if server is None or not server.is_serving() or server.loop.is_dead:
            self._refuse(loop, connected, ConnectionRefusedError(f"connection refused by {address[0]}:{address[1]}"))
            return
        self._next_port += 1
        own = (loop.ip, self._next_port)
        client_end = SimTransport(self, loop, own, address)
        server_end = SimTransport(self, server.loop, address, own)
        client_end.pipe = _Pipe(self, self.link(source, target), server_end)
        server_end.pipe = _Pipe(self, self.link(target, source), client_end)
        self._transports[client_end] = None
        self._transports[server_end] = None

        def accepted() -> None:
            if not server_end.is_over:
                server_end.opened(server.protocol_factory())

        server.loop.run(accepted)
        due_ms = self.scheduler.now_ms + self._delay_ms(self.link(target, source))
        self.scheduler.at(due_ms, self.wire, self._established, (client_end, factory, connected))

    def _established(self, end: SimTransport, factory: Callable[[], asyncio.Protocol], connected: asyncio.Future[Any]) -> None:
        if end.is_over:
            return
        if end.loop.is_dead:
            end.vanish()
            self.forget(end)
            end.pipe.send(_RST, b"")
            return

        def tell() -> None:
            if connected.done():
                end.abort()
                return
            protocol = factory()
            end.opened(protocol)
            connected.set_result((end, protocol))

        end.loop.run(tell)

    def forget(self, transport: SimTransport) -> None:
        """Remove a closed transport."""
        self._transports.pop(transport, None)

    @property
    def open_ends(self) -> int:
        """The number of open transports."""
        return len(self._transports)


def _raise(context: dict[str, Any]) -> None:
    raise context["exception"]
