"""Broker-side SASL authentication.

:class:`SaslGate` sits between a connection and the request router. It passes requests on only while the session is authenticated. The only
exception is ApiVersions, which is allowed before authentication.

A SaslHandshake request selects the mechanism. The SASL messages follow in SaslAuthenticate requests, or as raw frames after a version 0
handshake. A client renews an expiring session by re-authenticating (KIP-368).
"""

from collections.abc import Callable, Mapping
from math import inf
from typing import Any, NamedTuple, Protocol

from kafkalab.engine.broker.apis import sasl_authenticate
from kafkalab.engine.broker.context import ConnectionInfo, RequestContext, ResponseChannel
from kafkalab.engine.broker.router import Router
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.time import Clock
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.security.failures import HandshakeError, Reason, shown
from kafkalab.engine.security.mechanism import SaslServer, SaslStep
from kafkalab.engine.security.oauthbearer import TokenRefused


class EnabledMechanism(NamedTuple):
    """A SASL mechanism enabled on a listener."""

    new_server: Callable[[], SaslServer]
    session_ms_max: int
    """The maximum session lifetime. Zero or a negative value means no limit."""


class GatedConnection(Protocol):
    """The connection interface that :class:`SaslGate` needs."""

    client_id: str

    def send_bare(self, message: bytes) -> None:
        """Send a frame without a header."""

    def authenticated(self) -> None:
        """Called when authentication completes."""

    def report(self, error: HandshakeError) -> None:
        """Report a failure, unless one was already reported for this connection."""

    def refuse(self, error: HandshakeError, respond: Callable[[], None] | None = None) -> None:
        """Report an authentication failure. After a delay, send the response and close the connection."""


class SaslGate:
    """Authenticates one connection with SASL. It has the same interface as the request router, so the connection can use it in the router's
    place.
    """

    def __init__(self, router: Router, mechanisms: Mapping[str, EnabledMechanism], connection: GatedConnection, clock: Clock) -> None:
        self.errors = router.errors
        self._router = router
        self._mechanisms = mechanisms
        self._connection = connection
        self._clock = clock
        self._session_ends_ms = -inf
        self._mechanism = ""
        self._server: SaslServer | None = None
        """The SASL exchange in progress, if any."""
        self._is_bare = False
        self._token_refusal: TokenRefused | None = None

    def route(self, channel: ResponseChannel, connection: ConnectionInfo, frame: bytes, offset: int) -> RequestContext | None:
        """See :meth:`Router.route`."""
        if self._is_bare:
            return RequestContext(channel, connection, ApiKey.SASL_AUTHENTICATE, 0, 0, self._connection.client_id, frame, offset, offset)
        return self._router.route(channel, connection, frame, offset)

    def run(self, ctx: RequestContext) -> None:
        """Pass a request to the router, handle it as an authentication step, or reject it."""
        ends_ms = self._session_ends_ms
        in_session = ends_ms == inf or (ctx.api_key is not ApiKey.SASL_HANDSHAKE and self._clock.now_ms() < ends_ms)
        if in_session or (ctx.api_key is ApiKey.API_VERSIONS and not self._mechanism):
            self._router.run(ctx)
        else:
            try:
                self._log_in(ctx)
            except codec.DecodeError as e:
                ctx.close("malformed_request", f"{API_SPECS[ctx.api_key].name} version {ctx.version}: {e}")

    def _log_in(self, ctx: RequestContext) -> None:
        # The frame may contain a password. Remove the frame from the request context so that the password cannot end up in error
        # diagnostics.
        frame, ctx.frame = ctx.frame, b""

        def request() -> Any:
            return codec.decode_request(ctx.api_key, ctx.version, frame, ctx.body_at)

        if self._server is None and ctx.api_key is ApiKey.SASL_HANDSHAKE:
            self._select_mechanism(ctx, request().mechanism)
        elif self._server is not None and ctx.api_key is ApiKey.SASL_AUTHENTICATE:
            self._exchange(ctx, self._server, bytes(frame[ctx.body_at :] if self._is_bare else request().auth_bytes))
        elif self._server is not None and ctx.version <= API_SPECS[ctx.api_key].max_version:
            response = self._router.error_response(ctx, request(), Errors.ILLEGAL_SASL_STATE)
            self._connection.refuse(self._illegal_state_error(ctx), lambda: ctx.respond(response))
        else:
            self._connection.refuse(self._illegal_state_error(ctx))

    def _illegal_state_error(self, ctx: RequestContext) -> HandshakeError:
        if self._server is not None:
            return HandshakeError(Reason.SASL_FAILED, f"The client sent {API_SPECS[ctx.api_key].name} before authentication was complete.")
        if self._mechanism:
            detail = (
                f"The session of {shown(ctx.principal.name)} expired before the client re-authenticated. Use a client that "
                "supports re-authentication, or increase connections.max.reauth.ms or the token lifetime."
            )
            return HandshakeError(Reason.SESSION_EXPIRED, detail, user=ctx.principal.name)
        detail = (
            "The listener requires authentication, but the client did not authenticate. In the client, set "
            f"security.protocol={ctx.connection.security_protocol.name}, add credentials, and set sasl.mechanism to "
            f"{' or '.join(self._mechanisms)}."
        )
        return HandshakeError(Reason.SASL_MISSING, detail)

    def _select_mechanism(self, ctx: RequestContext, mechanism: str) -> None:
        self._session_ends_ms = -inf
        offer = {"mechanisms": tuple(self._mechanisms)}
        if mechanism not in self._mechanisms:
            asked = "GSSAPI, the default of most clients" if mechanism == "GSSAPI" else shown(mechanism)
            detail = (
                f"The client requested {asked}, which is not enabled on the listener. Set the client's sasl.mechanism to "
                f"{' or '.join(self._mechanisms)}."
            )
            response = {"error_code": Errors.UNSUPPORTED_SASL_MECHANISM, **offer}
            self._connection.refuse(HandshakeError(Reason.WRONG_MECHANISM, detail), lambda: ctx.respond(response))
            return
        self._mechanism, self._server, self._is_bare = mechanism, self._mechanisms[mechanism].new_server(), ctx.version == 0
        ctx.respond({"error_code": Errors.NONE, **offer})

    def _exchange(self, ctx: RequestContext, server: SaslServer, message: bytes) -> None:
        if self._token_refusal is not None:
            self._fail(ctx, self._token_refusal)
            return
        try:
            step = self._step(ctx.connection, server, message)
        except TokenRefused as refusal:
            # Report the failure now, because some clients disconnect instead of acknowledging the error message.
            self._connection.report(refusal)
            self._token_refusal, step = refusal, SaslStep(refusal.answer.encode())
        except HandshakeError as error:
            self._fail(ctx, error)
            return
        is_bare, lifetime_ms = self._is_bare, 0
        if step.principal is not None:
            ctx.connection.principal, ctx.connection.sasl_mechanism = step.principal, self._mechanism
            lifetime_ms = self._start_session(step.expires_ms)
        if is_bare:
            self._connection.send_bare(step.challenge)
            ctx.respond_none()
        else:
            ctx.respond({"error_code": Errors.NONE, "error_message": "", "auth_bytes": step.challenge, "session_lifetime": lifetime_ms})

    def _step(self, info: ConnectionInfo, server: SaslServer, message: bytes) -> SaslStep:
        """Run the mechanism's next step. Re-authentication must use the same user and mechanism."""
        if not info.sasl_mechanism:
            return server.step(message)
        old = info.principal
        if info.sasl_mechanism != self._mechanism:
            detail = (
                f"The client authenticated with {info.sasl_mechanism} but tried to re-authenticate with {self._mechanism}. It must "
                "reconnect."
            )
            raise HandshakeError(Reason.WRONG_MECHANISM, detail, user=old.name)
        step = server.step(message)
        if (new := step.principal) is not None and new != old:
            detail = f"The client authenticated as {shown(old.name)} but tried to re-authenticate as {shown(new.name)}. It must reconnect."
            answer = f"Cannot change principals during re-authentication from {old.type}.{shown(old.name)}: {new.type}.{shown(new.name)}"
            raise HandshakeError(Reason.SASL_FAILED, detail, user=old.name, answer=answer)
        return step

    def _start_session(self, expires_ms: int | None) -> int:
        """Start the authenticated session. Return the session lifetime to send to the client, or 0 if the session never expires."""
        limits = [] if expires_ms is None else [max(0, expires_ms - self._clock.wall_ms())]
        if (session_ms_max := self._mechanisms[self._mechanism].session_ms_max) > 0:
            limits.append(session_ms_max)
        self._session_ends_ms = self._clock.now_ms() + min(limits, default=inf)
        self._server, self._is_bare = None, False
        self._connection.authenticated()
        return min(limits, default=0)

    def _fail(self, ctx: RequestContext, error: HandshakeError) -> None:
        phase = "re-authentication" if ctx.connection.sasl_mechanism else "authentication"
        answer = error.answer or f"Authentication failed during {phase} due to invalid credentials with SASL mechanism {self._mechanism}"
        response = sasl_authenticate.error_response(None, Errors.SASL_AUTHENTICATION_FAILED, answer, ctx.version)
        self._connection.refuse(error, None if self._is_bare else lambda: ctx.respond(response))
