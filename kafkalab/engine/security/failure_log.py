"""Reports failed handshakes as rate-limited events.

A misconfigured client retries many times a second. The first failure is reported immediately. Repeated failures are counted, and the total
is reported once per interval.
"""

from dataclasses import replace
from typing import Final

from kafkalab.common.endpoints import Address, address_text
from kafkalab.engine.common.time import Clock
from kafkalab.engine.security.failures import HandshakeError, shown
from kafkalab.engine.telemetry.events import HandshakeFailed
from kafkalab.engine.telemetry.hub import TelemetrySink
from kafkalab.engine.telemetry.identity import UNIDENTIFIED, ClientIdentity

INTERVAL_MS: Final = 10_000.0
DISTINCT_MAX: Final = 50
"""The maximum number of distinct handshake failures to track in each reporting interval. Beyond this limit, failures with the same reason
are counted together.
"""


class FailureLog:
    """Reports handshake failures for one listener. Inbound connections and outbound connections to other nodes use separate instances."""

    def __init__(self, node_id: int, listener: str, clock: Clock, sink: TelemetrySink, *, is_outgoing: bool = False) -> None:
        self._node_id = node_id
        self._listener = listener
        self._clock = clock
        self._sink = sink
        self._is_outgoing = is_outgoing
        self._repeated: dict[tuple[str, ...], HandshakeFailed | None] = {}
        """The failures that have already been reported in the current interval. Each failure maps to the event for its latest occurrence,
        or to None if it has not recurred since it was reported.
        """

    def report(self, error: HandshakeError, peer: Address, client_id: str = "", identity: ClientIdentity = UNIDENTIFIED) -> None:
        """Report a new failure immediately, or count a repeated failure for a later report."""
        if not self._repeated:
            self._clock.call_later(INTERVAL_MS, self._end_interval)
        key: tuple[str, ...] = (peer[0], identity.application, shown(client_id), str(error))
        if key not in self._repeated and len(self._repeated) >= DISTINCT_MAX:
            key = (error.reason,)
        before = self._repeated.get(key)
        event = HandshakeFailed(
            at_ms=self._clock.wall_ms(),
            node_id=self._node_id,
            listener=self._listener,
            peer=address_text(*peer),
            reason=error.reason.value,
            detail=str(error),
            client_id=shown(client_id),
            application=identity.application,
            instance=identity.instance,
            user=error.user,
            count=1 if before is None else before.count + 1,
            is_outgoing=self._is_outgoing,
        )
        if key in self._repeated:
            self._repeated[key] = event
        else:
            self._repeated[key] = None
            self._sink.emit(event)

    def _end_interval(self) -> None:
        repeated = {key: event for key, event in self._repeated.items() if event is not None}
        self._repeated = dict.fromkeys(repeated)
        for event in repeated.values():
            self._sink.emit(replace(event, at_ms=self._clock.wall_ms()))
        if repeated:
            self._clock.call_later(INTERVAL_MS, self._end_interval)
