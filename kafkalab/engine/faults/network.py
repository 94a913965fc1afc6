"""Injected network faults, which block, delay, drop or throttle traffic from one endpoint to another.

An endpoint (``party`` in the code) is either a single node or "clients", which stands for everything that is not a node. A fault affects
traffic in one direction on all connections between two endpoints, regardless of which side opened them.

As with TCP, no data is permanently lost. Data held up by a blocked link arrives when the link is restored, unless either side has closed
the connection by then.

This module only models the faults and their effect on delivery order and timing. :mod:`kafkalab.engine.server.faulty_links` applies the
faults to sockets.
"""

from collections import deque
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final, Protocol

CLIENTS: Final = -1
"""Used in place of a node id to refer to all clients, meaning all peers that are not cluster nodes."""

RETRANSMIT_FIRST_MS: Final = 200.0
RETRANSMIT_MAX_MS: Final = 120_000.0
RETRANSMITS_MAX: Final = 15
"""Linux's retransmission limit (``tcp_retries2``). The timeout starts at 200 ms and doubles each time, up to 120 s. The connection is
closed after 15 retransmissions, which take about 15 minutes.
"""
SYN_FIRST_MS: Final = 1_000.0
"""The delay before TCP first retransmits a SYN packet."""
PIECE_MS: Final = 50.0
"""Data on a throttled link is split into chunks that each take this long to transmit."""
PIECE_BYTES_MIN: Final = 256

GIVEN_UP: Final = object()
"""A sentinel meaning that the retransmission limit was exceeded. TCP closes the connection in that case."""


class Chance(Protocol):
    """The random number generator interface used to simulate network faults."""

    def random(self) -> float:
        """Return a random number in the range [0, 1)."""

    def uniform(self, a: float, b: float) -> float:
        """Return a random number between ``a`` and ``b``."""


@dataclass(frozen=True, slots=True)
class LinkFault:
    """The network faults that affect traffic from ``source`` to ``target``."""

    source: int
    target: int
    is_cut: bool = False
    """Whether the link is completely blocked. No data gets through, and the receiver is not notified if the sender closes the
    connection.
    """
    delay_ms: float = 0.0
    jitter_ms: float = 0.0
    """The maximum random amount added to or subtracted from each chunk's delay. Chunks are never reordered."""
    loss: float = 0.0
    """The probability that a chunk of data is lost and has to be retransmitted. A retransmission also delays all later data on the
    connection.
    """
    bytes_per_second: float = 0.0
    """The bandwidth limit, or 0 for no limit."""

    @property
    def is_none(self) -> bool:
        """Whether this fault has no effect on the link."""
        return not (self.is_cut or self.delay_ms or self.jitter_ms or self.loss or self.bytes_per_second)

    def touches(self, party: int) -> bool:
        """Whether ``party`` is at either end of this network link."""
        return party in (self.source, self.target)

    def late_ms(self, chance: Chance) -> float:
        """Return the latency for one chunk of data, excluding its transmission time."""
        if not self.jitter_ms:
            return self.delay_ms
        return max(0.0, self.delay_ms + chance.uniform(-self.jitter_ms, self.jitter_ms))

    def retransmission_delay_ms(self, chance: Chance, first_ms: float = RETRANSMIT_FIRST_MS) -> float | None:
        """Return the delay that retransmissions add to a chunk, or None if the retransmission limit is exceeded."""
        waited_ms, wait_ms = 0.0, first_ms
        for _ in range(RETRANSMITS_MAX + 1):
            if not self.loss or chance.random() >= self.loss:
                return waited_ms
            waited_ms += wait_ms
            wait_ms = min(2 * wait_ms, RETRANSMIT_MAX_MS)
        return None


def retransmission_timeout_ms() -> float:
    """How long TCP retransmits before it closes the connection."""
    return sum(min(RETRANSMIT_FIRST_MS * 2.0**turn, RETRANSMIT_MAX_MS) for turn in range(RETRANSMITS_MAX + 1))


class LinkFaults:
    """The network faults injected on one node's links. Callers skip the fault checks while :attr:`active` is false."""

    def __init__(self, node_id: int, faults: Iterable[LinkFault] = ()) -> None:
        self._node_id = node_id
        self._by_direction: dict[tuple[int, int], LinkFault] = {}
        self.set(faults)

    @property
    def active(self) -> bool:
        """Whether any of this node's network links has a fault."""
        return bool(self._by_direction)

    def set(self, faults: Iterable[LinkFault]) -> None:
        """Replace all injected network faults."""
        own = self._node_id
        self._by_direction = {
            (fault.source, fault.target): fault
            for fault in faults
            if fault.touches(own) and fault.source != fault.target and not fault.is_none
        }

    def incoming(self, party: int) -> LinkFault | None:
        """Return the fault that affects traffic from ``party`` to this node, if any. ``party`` is a node id or ``CLIENTS``."""
        return self._by_direction.get((party, self._node_id))

    def outgoing(self, party: int) -> LinkFault | None:
        """Return the fault that affects traffic from this node to ``party``, if any. ``party`` is a node id or ``CLIENTS``."""
        return self._by_direction.get((self._node_id, party))


class LinkQueue:
    """A queue of in-transit data for one direction of a faulty connection. It tracks when each item is due to arrive.

    The queue does not inspect its items. Closing the connection is represented by an item of size 0. Times are in milliseconds on the
    monotonic clock.
    """

    def __init__(self, chance: Chance) -> None:
        self._chance = chance
        self._fault: LinkFault | None = None
        self._queue: deque[tuple[float, object, int]] = deque()
        self._line_free_ms = 0.0
        self._last_due_ms = 0.0
        self.held_bytes = 0
        """The number of bytes in transit."""

    def __len__(self) -> int:
        return len(self._queue)

    @property
    def fault(self) -> LinkFault | None:
        """The current fault."""
        return self._fault

    def set_fault(self, fault: LinkFault | None, now_ms: float) -> None:
        """Replace the fault on this network link. The arrival times of data in transit are recomputed as if the data had just been sent."""
        if fault == self._fault:
            return
        self._fault = fault
        self._line_free_ms = self._last_due_ms = now_ms
        waiting, self._queue = self._queue, deque()
        self.held_bytes = 0
        for _, item, size in waiting:
            self.put(item, size, now_ms)

    def pieces(self, data: bytes) -> list[bytes]:
        """Split data into chunks for delivery over a throttled network link."""
        fault = self._fault
        if fault is None or not fault.bytes_per_second:
            return [data]
        size = max(PIECE_BYTES_MIN, int(fault.bytes_per_second * PIECE_MS / 1000))
        return [data[at : at + size] for at in range(0, len(data), size)] if len(data) > size else [data]

    def put(self, item: object, size: int, now_ms: float) -> None:
        """Queue an item for delivery, using ``now_ms`` as its send time."""
        due_ms = now_ms
        fault = self._fault
        if fault is not None and not fault.is_cut:
            if fault.bytes_per_second:
                self._line_free_ms = max(self._line_free_ms, now_ms) + size / fault.bytes_per_second * 1000
                due_ms = self._line_free_ms
            due_ms += fault.late_ms(self._chance)
            resent_ms = fault.retransmission_delay_ms(self._chance) if fault.loss else 0.0
            if resent_ms is None:
                resent_ms, item = retransmission_timeout_ms(), GIVEN_UP
            due_ms += resent_ms
        # TCP preserves ordering, so an item never arrives before an earlier item on the same connection.
        self._last_due_ms = due_ms = max(due_ms, self._last_due_ms)
        self._queue.append((due_ms, item, size))
        self.held_bytes += size

    def next_ms(self) -> float | None:
        """Return the arrival time of the next item, or None if no item can currently be delivered."""
        if not self._queue or (self._fault is not None and self._fault.is_cut):
            return None
        return self._queue[0][0]

    def take(self, now_ms: float) -> object | None:
        """Remove and return the next item that is due for delivery, or return None if nothing is due. Return :data:`GIVEN_UP` if TCP would
        close the connection instead of delivering the item.
        """
        due_ms = self.next_ms()
        if due_ms is None or due_ms > now_ms:
            return None
        _, item, size = self._queue.popleft()
        self.held_bytes -= size
        return item

    def clear(self) -> None:
        """Discard everything that is in transit."""
        self._queue.clear()
        self.held_bytes = 0
