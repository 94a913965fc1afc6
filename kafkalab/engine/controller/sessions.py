"""Tracks broker heartbeat sessions. Sessions exist only on the active controller and are not stored in the log.

Each session has one timer. A heartbeat only updates the last contact time. When the timer fires, the session expires if its timeout has
elapsed. Otherwise the timer is rescheduled for the remaining time. This keeps heartbeats cheap, and a session still expires exactly
``broker.session.timeout.ms`` after the last heartbeat.
"""

from collections.abc import Callable
from typing import Final

from kafkalab.engine.common.time import Clock, Timer
from kafkalab.engine.telemetry.levels import BrokerSessionLevel

TIMER_RESOLUTION_MS: Final = 1.0
STALL_MS: Final = 1_000.0
"""If a session timer fires at least this late, assume that the controller itself was paused. It could not process heartbeats during the
pause, so it must not fence brokers for missing them.
"""
STALL_GRACE_MS: Final = 2_000.0
"""The grace period (one heartbeat interval) for processing heartbeats that arrived while the controller was paused."""


class BrokerSession:
    """A broker's heartbeat session with this controller."""

    __slots__ = ("broker_epoch", "controlled_shutdown_offset", "is_ended", "last_contact_ms", "metadata_offset", "timer", "timer_due_ms")

    def __init__(self, broker_epoch: int) -> None:
        self.broker_epoch = broker_epoch
        self.last_contact_ms = 0.0
        self.is_ended = False
        """Whether the broker is known to be down."""
        self.metadata_offset = -1
        self.controlled_shutdown_offset = -1
        """The metadata offset that all active brokers must reach before this broker can complete its controlled shutdown. The value is -1
        if this broker is not shutting down.
        """
        self.timer: Timer | None = None
        self.timer_due_ms = 0.0


class BrokerSessions:
    """The sessions of all brokers."""

    def __init__(
        self,
        clock: Clock,
        *,
        timeout_ms: float,
        on_expired: Callable[[int, int], None],
        report: Callable[[int, BrokerSessionLevel | None], None] = lambda _broker_id, _level: None,
    ) -> None:
        """``on_expired(broker_id, broker_epoch)`` is called when a session expires, and ``report`` when one is renewed or removed."""
        self._report = report
        self._clock = clock
        self._timeout_ms = timeout_ms
        self._on_expired = on_expired
        self._sessions: dict[int, BrokerSession] = {}

    def get(self, broker_id: int) -> BrokerSession | None:
        """Return a broker's session, even if it has expired, or None if the broker has no session."""
        return self._sessions.get(broker_id)

    def touch(self, broker_id: int, broker_epoch: int) -> BrokerSession:
        """Start or extend a broker's session when a heartbeat arrives."""
        session = self._sessions.get(broker_id)
        if session is None or session.broker_epoch != broker_epoch:
            self.remove(broker_id)
            session = self._sessions[broker_id] = BrokerSession(broker_epoch)
        session.last_contact_ms = self._clock.now_ms()
        session.is_ended = False
        if session.timer is None:
            self._arm(broker_id, session, self._timeout_ms)
        self._report(broker_id, BrokerSessionLevel(renewed_at_ms=self._clock.wall_ms(), timeout_ms=self._timeout_ms))
        return session

    def silent_ms(self, broker_id: int) -> float:
        """Return the time since a broker's last heartbeat, or 0 if it has no session."""
        session = self._sessions.get(broker_id)
        return 0.0 if session is None else self._clock.now_ms() - session.last_contact_ms

    def is_valid(self, broker_id: int, broker_epoch: int) -> bool:
        """Whether the session belongs to this broker epoch and has not expired."""
        session = self._sessions.get(broker_id)
        if session is None or session.is_ended:
            return False
        return session.broker_epoch == broker_epoch and self.silent_ms(broker_id) < self._timeout_ms

    def end(self, broker_id: int, broker_epoch: int) -> None:
        """Let a session expire now, because its broker is known to be down. A later registration's session is left alone."""
        session = self._sessions.get(broker_id)
        if session is not None and self.is_valid(broker_id, broker_epoch):
            session.is_ended = True
            self._on_expired(broker_id, broker_epoch)

    def remove(self, broker_id: int) -> None:
        """End a broker's session."""
        session = self._sessions.pop(broker_id, None)
        if session is None:
            return
        if session.timer is not None:
            session.timer.cancel()
        self._report(broker_id, None)

    def clear(self) -> None:
        """End all sessions."""
        for broker_id in list(self._sessions):
            self.remove(broker_id)

    def _arm(self, broker_id: int, session: BrokerSession, delay_ms: float) -> None:
        session.timer_due_ms = self._clock.now_ms() + delay_ms
        session.timer = self._clock.call_later(delay_ms, lambda: self._fire(broker_id, session))

    def _fire(self, broker_id: int, session: BrokerSession) -> None:
        session.timer = None
        if self._sessions.get(broker_id) is not session:
            return
        silent_ms = self.silent_ms(broker_id)
        if silent_ms < self._timeout_ms:
            # Timers may fire slightly early. Wait at least one timer tick to avoid a busy loop.
            self._arm(broker_id, session, max(TIMER_RESOLUTION_MS, self._timeout_ms - silent_ms))
        elif self._clock.now_ms() - session.timer_due_ms > STALL_MS:
            self._arm(broker_id, session, STALL_GRACE_MS)
        else:
            self._on_expired(broker_id, session.broker_epoch)
