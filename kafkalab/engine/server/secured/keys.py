"""Manages a node's TLS contexts for one listener."""

import ssl
from collections.abc import Mapping
from contextlib import suppress
from typing import Final
from weakref import WeakKeyDictionary

from kafkalab.common.endpoints import Endpoint
from kafkalab.engine.common.config import ConfigError
from kafkalab.engine.server.secured.tls_failures import OwnCertificate, explain_error
from kafkalab.engine.tls.contexts import client_context, server_context
from kafkalab.engine.tls.stores import read_key

_HANDSHAKE_ROUNDS: Final = 3


class ListenerKeys:
    """The TLS contexts for one listener.

    Key stores and trust stores can be reloaded while the node is running. Open connections keep their old context.

    :param endpoint: the listener's endpoint, if this node accepts connections on it.
    :param dials: whether this node connects to the same listener on other nodes.
    :raises ConfigError: see :meth:`load`.
    """

    def __init__(self, settings: Mapping[str, str], endpoint: Endpoint | None, *, dials: bool) -> None:
        self.endpoint = endpoint
        self.dials = dials
        self.server: ssl.SSLContext
        self.client: ssl.SSLContext
        self.certificate: OwnCertificate
        self.asked_hosts: WeakKeyDictionary[object, str | None] = WeakKeyDictionary()
        """The host name that the client requested through SNI, keyed by TLS session."""
        self.load(settings)

    def load(self, settings: Mapping[str, str]) -> None:
        """Load the key store and the trust store.

        :raises ConfigError: if either store is unusable. The current contexts are left unchanged.
        """
        client = client_context(settings) if self.dials else None
        if self.endpoint is not None:
            server, entry = server_context(settings), read_key(settings)
            assert entry is not None, "a server's context has a key"
            if client is not None:
                _try_handshake(client, server)
            server.sni_callback = self._record_host
            self.server = server
            self.certificate = OwnCertificate(entry.chain, (self.endpoint.advertised or self.endpoint.local_address)[0])
        if client is not None:
            self.client = client

    def _record_host(self, session: object, host: str | None, context: object) -> None:
        self.asked_hosts[session] = host


def _try_handshake(client: ssl.SSLContext, server: ssl.SSLContext) -> None:
    """Run an in-memory TLS handshake to check that the node trusts its own certificate. Kafka performs the same check.

    An untrusted certificate would make connections between nodes fail. This check does not verify the host name.
    """
    there, back = ssl.MemoryBIO(), ssl.MemoryBIO()
    checks_host, client.check_hostname = client.check_hostname, False
    ends = (client.wrap_bio(back, there), server.wrap_bio(there, back, server_side=True))
    client.check_hostname = checks_host
    try:
        for end in ends * _HANDSHAKE_ROUNDS:
            with suppress(ssl.SSLWantReadError):
                end.do_handshake()
    except ssl.SSLError as error:
        raise ConfigError(
            "ssl.truststore.location", None, f"nodes would be unable to connect to this listener. {explain_error(error, 'listener')}"
        ) from None
