"""Outbound connections to another node's TLS or SASL listener."""

import asyncio
import ssl
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from math import inf
from typing import Any, Final

from kafkalab.common.endpoints import Address
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.time import Clock
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.security.failure_log import FailureLog
from kafkalab.engine.security.failures import HandshakeError, Reason, shown
from kafkalab.engine.security.mechanism import SaslClient
from kafkalab.engine.server.node_network import NodeNetwork, PeerConnection, SentRequest
from kafkalab.engine.server.secured.keys import ListenerKeys
from kafkalab.engine.server.secured.tls_failures import explain_error
from kafkalab.engine.server.secured.tls_layer import TlsLayer

RENEW_AFTER: Final = 0.85
"""After this fraction of the session lifetime, the next request triggers re-authentication."""
FAILURE_DELAY_MS: Final = 100.0
"""How long to wait before failing a connection's requests after its handshake is rejected. The delay prevents a tight retry loop."""
_SASL_VERSION: Final = 1
_LOGIN_CORRELATION_ID: Final = 0


@dataclass(frozen=True, slots=True)
class NodeLogin:
    """The SASL mechanism and credentials that a node authenticates with."""

    mechanism: str
    new_client: Callable[[], SaslClient]
    source: str
    """The config or file that contains the credentials."""


@dataclass(frozen=True, slots=True)
class PeerSecurity:
    """The security state shared by a node's outbound connections to one listener."""

    keys: ListenerKeys | None
    login: NodeLogin | None
    clock: Clock
    failures: FailureLog

    def connection(self, network: NodeNetwork, node_id: int, address: Address) -> PeerConnection:
        """Create a secured connection to another node, without opening it."""
        return _SecuredPeerConnection(network, node_id, address, self)


class _SecuredPeerConnection(PeerConnection):
    """A connection to another node that queues requests until authentication is complete.

    Authentication needs no separate timeout, because requests can time out while they are queued.
    """

    def __init__(self, network: NodeNetwork, node_id: int, address: Address, security: PeerSecurity) -> None:
        super().__init__(network, node_id, address)
        self._security = security
        self._login_due_ms = -inf
        self._held: list[tuple[SentRequest, list[Any]]] = []

    def socket_protocol(self) -> asyncio.Protocol:
        keys = self._security.keys
        return self if keys is None else TlsLayer(self, keys.client, self._tls_failed, server_hostname=self.address[0])

    def send(self, waiting: SentRequest, chunks: list[Any]) -> None:
        login = self._security.login
        if login is None or self._security.clock.now_ms() < self._login_due_ms:
            super().send(waiting, chunks)
            return
        self._held.append((waiting, chunks))
        if len(self._held) == 1:
            self._log_in(login)

    def _log_in(self, login: NodeLogin) -> None:
        try:
            client = login.new_client()
        except ConfigError:
            self._refused(HandshakeError(Reason.SASL_FAILED, f"This node has no credentials for the other node. Check {login.source}."))
            return
        self._ask(ApiKey.SASL_HANDSHAKE, {"mechanism": login.mechanism}, lambda _: self._authenticate(client, client.first()))

    def unanswered(self) -> list[SentRequest]:
        return [*super().unanswered(), *(waiting for waiting, _ in self._held)]

    def _ask(self, api_key: ApiKey, body: Mapping[str, Any], on_success: Callable[[Any], None]) -> None:
        def answered(response: Any | None) -> None:
            if response is None:
                return
            try:
                self._check(response)
                on_success(response)
            except HandshakeError as error:
                self._refused(error)

        frame = codec.encode_request(api_key, _SASL_VERSION, _LOGIN_CORRELATION_ID, self._network.client_id, body)
        super().send(SentRequest(api_key, _SASL_VERSION, _LOGIN_CORRELATION_ID, answered), frame)

    def _authenticate(self, client: SaslClient, message: bytes) -> None:
        clock = self._security.clock
        sent_ms = clock.now_ms()

        def challenged(response: Any) -> None:
            if (following := client.step(bytes(response.auth_bytes))) is not None:
                self._authenticate(client, following)
                return
            self._login_due_ms = sent_ms + response.session_lifetime * RENEW_AFTER if response.session_lifetime > 0 else inf
            held, self._held = self._held, []
            for waiting, chunks in held:
                PeerConnection.send(self, waiting, chunks)

        self._ask(ApiKey.SASL_AUTHENTICATE, {"auth_bytes": message}, challenged)

    def _check(self, response: Any) -> None:
        login = self._security.login
        assert login is not None
        if response.error_code == Errors.UNSUPPORTED_SASL_MECHANISM:
            raise HandshakeError(
                Reason.WRONG_MECHANISM,
                f"{login.mechanism} is not enabled on the other node. Add it to that node's sasl.enabled.mechanisms.",
            )
        if response.error_code == Errors.ILLEGAL_SASL_STATE:
            raise HandshakeError(
                Reason.SASL_UNEXPECTED, "The other node's listener does not use SASL. Compare listener.security.protocol.map on both nodes."
            )
        if response.error_code != Errors.NONE:
            answer = shown(getattr(response, "error_message", None) or Errors.name_of(response.error_code))
            raise HandshakeError(Reason.SASL_FAILED, f"The other node rejected this node's login ({answer}). Check {login.source}.")

    def _tls_failed(self, error: ssl.SSLError | None) -> None:
        # Report the disconnect only if there was an error. A disconnect without an error means that the peer was stopped, or that the peer
        # will report the failure itself.
        if error is not None:
            self._refused(explain_error(error, "other node"))

    def _refused(self, error: HandshakeError) -> None:
        self._security.failures.report(error, self.address)
        self._security.clock.call_later(FAILURE_DELAY_MS, lambda: self.fail(str(error)))
