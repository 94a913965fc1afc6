"""Enforces Kafka's connection limits on a node.

- ``max.connections`` limits the total across all listeners. At the limit, a new connection waits until another closes. If there are several
  listeners, connections to the inter-broker listener do not wait. Instead, the least recently used connection on another listener is closed
  to make room.
- ``max.connections.per.ip`` and its overrides: connections over the limit are rejected.
- ``max.connection.creation.rate``: connections over the rate are delayed.
- The per-IP client quota ``connection_creation_rate``: connections over the rate are closed after a delay.
- ``listener.name.<listener>.max.connections`` and ``….max.connection.creation.rate`` limit one listener.

Controller listeners are subject only to per-listener limits. Otherwise, a limit meant for clients could keep other nodes from reaching the
controller.
"""

import asyncio
import logging
from collections import Counter, deque
from ipaddress import ip_address
from typing import Final, Protocol

from kafkalab.common.endpoints import CONTROLLER_LISTENER, is_loopback
from kafkalab.common.texts import counted
from kafkalab.engine.broker.context import ConnectionInfo
from kafkalab.engine.common.config import BrokerConfig, connection_overrides
from kafkalab.engine.common.time import Clock
from kafkalab.engine.metadata.image import MetadataImage

log = logging.getLogger(__name__)

MAX: Final = "max.connections"
RATE: Final = "max.connection.creation.rate"
PER_IP: Final = "max.connections.per.ip"
OVERRIDES: Final = "max.connections.per.ip.overrides"
IP_RATE: Final = "connection_creation_rate"
REFUSED: Final = "too_many_connections"
"""The name of the counter for rejected connections."""
LOCALHOST: Final = "localhost"
UNLIMITED: Final = 2**31 - 1


class CountedConnection(Protocol):
    """The connection interface that :class:`Gate` needs."""

    info: ConnectionInfo
    last_active_ms: float

    def hold(self) -> None:
        """Suspend request handling until :meth:`admit` is called."""

    def admit(self) -> None:
        """Resume request handling, starting with any buffered requests."""

    def close(self, reason: str, detail: str) -> None:
        """Close the connection and report why."""

    def drop(self) -> None:
        """Close the connection immediately."""


class ConnectionRate:
    """Measures new connections per second over the most recent sample windows, as Kafka does.

    If fewer than the configured number of windows have been recorded, the missing windows are treated as having no connections.
    """

    def __init__(self, sample_count: int, sample_ms: float) -> None:
        self._sample_count = sample_count
        self._sample_ms = sample_ms
        self._samples: deque[list[float]] = deque()
        """The [first connection time, last connection time, connection count] of each sample window, oldest first."""

    def record(self, now_ms: float, count: int = 1) -> None:
        """Count new connections. A negative ``count`` subtracts connections that were rejected."""
        samples = self._samples
        if not samples or now_ms - samples[-1][0] >= self._sample_ms:
            samples.append([now_ms, now_ms, 0.0])
        samples[-1][1] = now_ms
        samples[-1][2] += count

    def delay_ms(self, limit: int, now_ms: float) -> float:
        """Return the delay needed to bring the rate down to ``limit``, capped at one sample window."""
        samples = self._samples
        while samples and now_ms - samples[0][1] >= self._sample_count * self._sample_ms:
            samples.popleft()
        if not samples:
            return 0.0
        span_ms = now_ms - samples[0][0]
        missing = self._sample_count - 1 - span_ms // self._sample_ms
        span_ms = max(1.0, span_ms + max(0.0, missing) * self._sample_ms)
        rate = sum(count for _, _, count in samples) * 1000.0 / span_ms
        return min((rate - limit) / limit * span_ms, self._sample_ms) if rate > limit else 0.0


class Gate:
    """Applies connection limits to one listener, admitting connections in the order in which they were accepted."""

    def __init__(self, quotas: ConnectionQuotas, listener_name: str) -> None:
        self.listener_name = listener_name
        self.inside: dict[CountedConnection, None] = {}
        self.rate = quotas.new_rate()
        self._quotas = quotas
        self._waiting: dict[CountedConnection, None] = {}
        self._due_ms: float | None = None
        """The earliest time at which the next waiting connection can be admitted without exceeding the rate limits. None until that
        connection has been counted toward the rate.
        """
        self._has_told = False

    def arrive(self, connection: CountedConnection) -> None:
        """Admit, delay or reject a new connection."""
        if len(self._waiting) >= self._quotas.waiting_max:
            connection.close(REFUSED, f"{len(self._waiting)} connections are waiting to be accepted (socket.listen.backlog.size)")
            return
        connection.hold()
        self._waiting[connection] = None
        self.let_in()

    def leave(self, connection: CountedConnection) -> None:
        """Stop tracking a connection that is closed or closing."""
        self._waiting.pop(connection, None)
        if connection in self.inside:
            del self.inside[connection]
            self._quotas.left(self, connection.info.client_host)

    def let_in(self) -> None:
        """Admit as many waiting connections as the limits allow."""
        quotas = self._quotas
        while self._waiting:
            now_ms = quotas.clock.now_ms()
            if self._due_ms is None:
                self._due_ms = now_ms + quotas.delay_ms(self, now_ms)
                if self._due_ms > now_ms:
                    quotas.clock.call_later(self._due_ms - now_ms, self.let_in)
            if self._due_ms > now_ms:
                self._tell(f"the connection rate exceeds {RATE}")
                return
            if obstacle := quotas.obstacle(self):
                self._tell(obstacle)
                return
            self._due_ms = None
            connection = next(iter(self._waiting))
            del self._waiting[connection]
            if quotas.allows(self, connection, now_ms):
                self.inside[connection] = None
                connection.admit()
                quotas.entered(self, connection.info.client_host)
        self._has_told = False

    def _tell(self, why: str) -> None:
        if not self._has_told:
            self._has_told = True
            log.info("node %d: delaying new connections to %s: %s", self._quotas.node_id, self.listener_name, why)


class ConnectionQuotas:
    """The limits on the number of connections and the connection rate. They are shared by all of a node's listeners."""

    def __init__(
        self,
        node_id: int,
        config: BrokerConfig,
        clock: Clock,
        loop: asyncio.AbstractEventLoop,
        image: MetadataImage,
        inter_broker_listener: str,
    ) -> None:
        """``image`` provides the per-IP client quotas."""
        self.node_id = node_id
        self.clock = clock
        self.waiting_max = config.get_int("socket.listen.backlog.size")
        self._config = config
        self._loop = loop
        self._image = image
        self._inter_broker_listener = inter_broker_listener
        self._gates: list[Gate] = []
        self._by_host: Counter[str] = Counter()
        self._rate = self.new_rate()
        self._rates_by_host: dict[str, ConnectionRate] = {}
        self._overrides: dict[str, int] = {}
        self._looking_up: asyncio.Task[None] | None = None
        self._read_overrides()
        config.subscribe(self._changed)

    def new_rate(self) -> ConnectionRate:
        """Create an empty connection rate meter."""
        config = self._config
        return ConnectionRate(config.get_int("quota.window.num"), config.get_int("quota.window.size.seconds") * 1000.0)

    def gate(self, listener_name: str) -> Gate:
        """Create the :class:`Gate` that enforces the connection limits for a listener."""
        gate = Gate(self, listener_name)
        self._gates.append(gate)
        return gate

    # --- settings ------------------------------------------------------------------------------

    def _changed(self, names: frozenset[str]) -> None:
        if OVERRIDES in names:
            self._read_overrides()
        if any(name.endswith((MAX, RATE)) for name in names):
            self._close_excess()
            for gate in self._gates:
                gate.let_in()

    def _read_overrides(self) -> None:
        """Load the per-IP connection limit overrides. Host names are resolved in the background."""
        if self._looking_up is not None:
            self._looking_up.cancel()
            self._looking_up = None
        self._overrides = {}
        names = {}
        for host, limit in connection_overrides(self._config.get_string(OVERRIDES)).items():
            try:
                self._overrides[str(ip_address(host))] = limit
            except ValueError:
                names[host] = limit
        if names:
            self._looking_up = self._loop.create_task(self._look_up(names))

    async def _look_up(self, names: dict[str, int]) -> None:
        for name, limit in names.items():
            try:
                found = await self._loop.getaddrinfo(name, None)
            except OSError as error:
                log.warning("%s: cannot resolve %s: %s", OVERRIDES, name, error.strerror or error)
            else:
                self._overrides.update({str(address[0]): limit for *_, address in found})

    def _listener_limit(self, gate: Gate, key: str) -> int:
        """Return a connection limit for a listener. Use the listener-specific config if it is set, and the node-wide config otherwise."""
        limit = self._config.of_listener(gate.listener_name, key)
        if limit is None:
            return UNLIMITED if _is_controller_listener(gate) else self._config.get_int(key)
        assert isinstance(limit, int), f"{key} is a number"
        return limit

    # --- limits --------------------------------------------------------------------------------

    def _is_exempt(self, gate: Gate) -> bool:
        """Whether this listener is exempt from the node-wide limits."""
        if _is_controller_listener(gate):
            return True
        others = any(not _is_controller_listener(other) for other in self._gates if other is not gate)
        return gate.listener_name == self._inter_broker_listener and others

    def _count(self) -> int:
        return sum(len(gate.inside) for gate in self._gates if not _is_controller_listener(gate))

    def delay_ms(self, gate: Gate, now_ms: float) -> float:
        """Record a new connection and return how long it must wait under the rate limits."""
        gate.rate.record(now_ms)
        delay_ms = gate.rate.delay_ms(self._listener_limit(gate, RATE), now_ms)
        if self._is_exempt(gate):
            return delay_ms
        self._rate.record(now_ms)
        return max(delay_ms, self._rate.delay_ms(self._config.get_int(RATE), now_ms))

    def obstacle(self, gate: Gate) -> str | None:
        """Describe the limit that would be exceeded by admitting one more connection. Return None if the connection can be admitted."""
        limit = self._config.get_int(MAX)
        if not self._is_exempt(gate) and self._count() >= limit:
            return f"{self._count()} connections are open ({MAX})"
        if len(gate.inside) >= self._listener_limit(gate, MAX):
            is_own = self._config.of_listener(gate.listener_name, MAX) is not None
            key = f"listener.name.{gate.listener_name.lower()}.{MAX}" if is_own else MAX
            return f"{len(gate.inside)} connections are open on the listener ({key})"
        return None

    def allows(self, gate: Gate, connection: CountedConnection, now_ms: float) -> bool:
        """Whether the per-IP limits allow this connection. If not, the connection is closed, either immediately or after a delay."""
        host = connection.info.client_host
        if _is_controller_listener(gate):
            return True
        if delay_ms := self._host_delay_ms(host, now_ms):
            gate.rate.record(now_ms, -1)
            if not self._is_exempt(gate):
                self._rate.record(now_ms, -1)
            log.info(
                "node %d rejected a connection from %s to %s: connection rate exceeded (client quota %s)",
                self.node_id,
                host,
                gate.listener_name,
                IP_RATE,
            )
            self.clock.call_later(delay_ms, connection.drop)
            return False
        own = self._overrides.get(host)
        limit = self._config.get_int(PER_IP) if own is None else own
        if self._by_host[host] >= limit:
            key = PER_IP if own is None else OVERRIDES
            connection.close(REFUSED, f"{host} already has {counted(self._by_host[host], 'connection')} ({key})")
            return False
        return True

    def _host_delay_ms(self, host: str, now_ms: float) -> float:
        quotas = self._image.client_quotas
        names = (host, LOCALHOST, None) if is_loopback(host) else (host, None)
        limit = next((quota[IP_RATE] for name in names if (quota := quotas.get((("ip", name),))) and IP_RATE in quota), None)
        if limit is None:
            self._rates_by_host.pop(host, None)
            return 0.0
        rate = self._rates_by_host.setdefault(host, self.new_rate())
        rate.record(now_ms)
        delay_ms = rate.delay_ms(int(limit), now_ms)
        if delay_ms:
            rate.record(now_ms, -1)
        return delay_ms

    # --- admitted connections ------------------------------------------------------------------

    def entered(self, gate: Gate, host: str) -> None:
        """Count a newly admitted connection toward the limits."""
        if not _is_controller_listener(gate):
            self._by_host[host] += 1
            self._close_excess()

    def left(self, gate: Gate, host: str) -> None:
        """Release a closed connection's slot and admit waiting connections."""
        if not _is_controller_listener(gate):
            self._by_host[host] -= 1
            if not self._by_host[host]:
                del self._by_host[host]
        for listener_gate in self._gates:
            listener_gate.let_in()

    def _close_excess(self) -> None:
        """Close the least recently used connections while there are more than ``max.connections``."""
        limit = self._config.get_int(MAX)
        while self._count() > limit:
            inside = [(gate, connection) for gate in self._gates if not self._is_exempt(gate) for connection in gate.inside]
            if not inside:
                return
            gate, connection = min(inside, key=lambda entry: entry[1].last_active_ms)
            gate.leave(connection)
            connection.close(REFUSED, f"it was the least recently used connection, and the limit of {limit} was exceeded ({MAX})")


def _is_controller_listener(gate: Gate) -> bool:
    return gate.listener_name == CONTROLLER_LISTENER
