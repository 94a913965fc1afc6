"""Inbound connections on a listener that uses TLS or SASL."""

import asyncio
import ssl
import time
from collections import deque
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Final, cast

from kafkalab.engine.broker.router import Router
from kafkalab.engine.broker.sasl_gate import EnabledMechanism, SaslGate
from kafkalab.engine.common.time import Timer
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS
from kafkalab.engine.security.failures import HandshakeError, Reason, shown
from kafkalab.engine.security.mapping_rules import RULES, MappingRules
from kafkalab.engine.security.principal import USER, Principal
from kafkalab.engine.server.connection import ServerConnection
from kafkalab.engine.server.listener import Listener
from kafkalab.engine.server.secured.keys import ListenerKeys
from kafkalab.engine.server.secured.settings import ListenerSettings
from kafkalab.engine.server.secured.tls_failures import explain_error, refuses_certificate
from kafkalab.engine.server.secured.tls_layer import TlsLayer
from kafkalab.engine.tls.certificates import subject_of

UNFINISHED_MAX: Final = 1_000
"""The maximum number of pending handshakes per listener. Above this limit, the oldest pending connection is dropped."""
HANG_UPS_MIN: Final = 4
HANG_UPS_WITHIN_MS: Final = 10_000.0
"""Disconnects during the TLS handshake are reported only if at least ``HANG_UPS_MIN`` of them occur within this period.

A healthy client occasionally drops an unneeded connection mid-handshake, whereas a client that does not trust the certificate disconnects
on every attempt.
"""
_LOGIN_BYTES: Final = "sasl.server.max.receive.size"


class ListenerSecurity:
    """The security state shared by one listener's connections."""

    def __init__(self, settings: ListenerSettings, keys: ListenerKeys | None, mechanisms: Mapping[str, EnabledMechanism]) -> None:
        config = settings.resolved()
        self.protocol = settings.protocol
        self.keys = keys
        self.mechanisms = mechanisms
        self.rules = MappingRules(config.get_string(RULES))
        self.login_bytes_max = config.get_int(_LOGIN_BYTES)
        self.failure_delay_ms = config.get_int("connection.failed.authentication.delay.ms")
        self.timeout_ms = config.get_int("socket.connection.setup.timeout.max.ms")
        self.unfinished: dict[SecuredConnection, Timer] = {}
        """Maps each connection with a pending handshake to its timeout timer, oldest first."""
        self.hang_ups_ms: deque[float] = deque(maxlen=HANG_UPS_MIN)
        """The times of unexplained client disconnects since the last successful TLS handshake."""

    def hang_up_recurs(self, now_ms: float) -> bool:
        """Record a disconnect, and return whether disconnects are frequent enough to indicate a problem."""
        self.hang_ups_ms.append(now_ms)
        return len(self.hang_ups_ms) == HANG_UPS_MIN and now_ms - self.hang_ups_ms[0] <= HANG_UPS_WITHIN_MS

    def accept(self, listener: Listener, connection_id: int) -> asyncio.Protocol:
        """Create the asyncio protocol for a newly accepted socket."""
        connection = SecuredConnection(listener, connection_id, self)
        return connection if connection.tls is None else connection.tls


class SecuredConnection(ServerConnection):
    """A server connection secured with TLS, SASL or both. With SASL, requests are routed only after the client has authenticated."""

    def __init__(self, listener: Listener, connection_id: int, security: ListenerSecurity) -> None:
        super().__init__(listener, connection_id)
        self._owner = listener
        self._security = security
        self._has_failed = False
        self._own_address = ""
        self.tls = None if security.keys is None else TlsLayer(self, security.keys.server, self._tls_failed, self._tls_established)
        if security.protocol.has_sasl:
            self._router = cast(Router, SaslGate(listener.router, security.mechanisms, self, listener.clock))
            self._max_bytes = security.login_bytes_max

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._own_address = (transport.get_extra_info("sockname") or ("?",))[0]
        super().connection_made(transport)
        security = self._security
        self.info.security_protocol = security.protocol
        if len(security.unfinished) >= UNFINISHED_MAX:
            next(iter(security.unfinished))._give_up(f"before {UNFINISHED_MAX} newer connections were waiting to authenticate")
        when = f"in {security.timeout_ms} ms (socket.connection.setup.timeout.max.ms)"
        security.unfinished[self] = self._owner.clock.call_later(security.timeout_ms, lambda: self._give_up(when))
        # Look up the client's process before the TLS handshake. A client that rejects the certificate disconnects without sending a
        # request, so the lookup could not be done later.
        tls, identification = self.tls, self.identification
        if tls is not None and identification is not None and not identification.expects_nodes and identification.look_up(tls.release):
            tls.hold()

    def connection_lost(self, exc: Exception | None) -> None:
        if self._stop_timer():
            self._discard_buffered_input()
        super().connection_lost(exc)

    def _stop_timer(self) -> bool:
        """Cancel the handshake timeout. Return True if the handshake was still in progress."""
        if (timer := self._security.unfinished.pop(self, None)) is not None:
            timer.cancel()
        return timer is not None

    def _give_up(self, when: str) -> None:
        self._stop_timer()
        in_tls = self.tls is not None and bool(self.tls.first_bytes) and not self.tls.is_established
        # Do not report a handshake failure if the client sent nothing, or if it is still waiting because the connection limit has been
        # reached.
        if in_tls or (self.info.stats.bytes_in and "admission" not in self._awaited):
            what = "TLS handshake" if in_tls else "SASL login"
            self.report(HandshakeError(Reason.TIMED_OUT, f"The client did not finish its {what} {when}. Check its security.protocol."))
        self.drop()

    # --- TLS -----------------------------------------------------------------------------------

    def _tls_established(self) -> None:
        assert self.tls is not None
        self._security.hang_ups_ms.clear()
        if self._security.protocol.has_sasl:
            return
        try:
            if (certificate := self.tls.session.getpeercert(binary_form=True)) is not None:
                self.info.principal = Principal(USER, self._security.rules.user_of(subject_of(certificate)))
        except HandshakeError as error:
            self.report(error)
        except ValueError:
            self.report(
                HandshakeError(Reason.CERTIFICATE_REFUSED, "The subject of the client's certificate is malformed. Issue a new certificate.")
            )
        else:
            self.authenticated()
            return
        # Close the connection immediately, bypassing any injected network delay. Otherwise, requests that arrived together with the
        # handshake could run as ANONYMOUS.
        self.tls.close()

    def _tls_failed(self, error: ssl.SSLError | None) -> None:
        tls, keys = self.tls, self._security.keys
        assert tls is not None and keys is not None
        if self.info.stats.bytes_in:
            self.drop()  # This is not a handshake failure: Java clients also send an alert when they close an established connection.
        elif tls.received_plaintext:
            with suppress(codec.DecodeError):
                if (header := codec.read_request_header(tls.first_bytes, 4)).api_key in API_SPECS:
                    self.client_id = shown(header.client_id)
            remedy = f"Set security.protocol={self._security.protocol.name} in the client."
            self.refuse(HandshakeError(Reason.PLAINTEXT_TO_TLS, f"The client uses plaintext, but the listener expects TLS. {remedy}"))
        elif error is None or refuses_certificate(error):
            alert, asked_host = "" if error is None else error.reason, keys.asked_hosts.get(tls.session)
            # Use the system time, as clients do, because the node's clock may be skewed.
            refusal = keys.certificate.explain_refusal(alert, asked_host, self._own_address, time.time())
            if alert or refusal.reason is not Reason.TLS_FAILED or self._security.hang_up_recurs(self._owner.clock.now_ms()):
                self.refuse(refusal)
        else:
            self.refuse(explain_error(error, "client"))

    # --- the gate's side -----------------------------------------------------------------------

    def send_bare(self, message: bytes) -> None:
        if self.transport is not None and not self.transport.is_closing():
            self.info.stats.bytes_out += 4 + len(message)
            self.transport.write(len(message).to_bytes(4) + message)

    def authenticated(self) -> None:
        self._stop_timer()
        self._max_bytes = self._owner.max_request_bytes

    def report(self, error: HandshakeError) -> None:
        if not self._has_failed:
            self._has_failed = True
            self._owner.handshake_failed(self, error)
            self._router.errors.closed(self.info, None, str(error))

    def refuse(self, error: HandshakeError, respond: Callable[[], None] | None = None) -> None:
        def finish() -> None:
            if respond is not None:
                respond()
            self.end()

        self.report(error)
        self._owner.clock.call_later(self._security.failure_delay_ms, finish)

    def close(self, reason: str, detail: str) -> None:
        if reason == "frame_too_long" and self in self._security.unfinished:
            detail = f"An authentication message exceeds {self._max_bytes} bytes. Use a smaller token, or increase {_LOGIN_BYTES}."
            self.report(HandshakeError(Reason.SASL_FAILED, detail))
            self.end()
        else:
            super().close(reason, detail)
