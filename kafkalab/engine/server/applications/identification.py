"""Identifies the application behind a connection before the connection's first request is handled.

The request is held until the client's process has been looked up. This ensures that fault rules for an application apply from its first
request. It also keeps a short-lived client from exiting before the lookup, because the client is waiting for the response.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from contextlib import suppress
from typing import Final

from kafkalab.engine.faults.network import CLIENTS
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.server.applications.finder import ProcessFinder
from kafkalab.engine.server.applications.sockets import ClientSocket
from kafkalab.engine.telemetry.identity import (
    DEMO_APPLICATIONS,
    NAME_LENGTH_MAX,
    ClientIdentity,
    fallback_name,
    framework_name,
    is_built_in,
    is_default_client_id,
)
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES

LOOKUP_TIMEOUT_S: Final = 7.0
"""The timeout for looking up a client's process. It is long enough for an overloaded machine, but shorter than the 10-second connection
setup timeout that most clients use.
"""
FIRST_BYTES_MAX: Final = 4_096
"""The number of bytes to read from a connection's first request in order to find the client id and software name."""
LOCAL_INSTANCE: Final = "127.0.0.1"
"""The instance name for a local client whose process is unknown. A constant is used instead of the IP address, because the same client may
connect over both IPv4 and IPv6.
"""
_SOFTWARE_NAME_FROM: Final = 3


class Identification:
    """Collects the information needed to identify the application behind a new connection.

    :param client: None if the connection has no real socket.
    :param finder: None if process lookup is disabled.
    :param expects_nodes: whether other nodes also connect to this listener.
    """

    def __init__(
        self, loop: asyncio.AbstractEventLoop, client: ClientSocket | None, finder: ProcessFinder | None, *, expects_nodes: bool
    ) -> None:
        self.expects_nodes = expects_nodes
        self._loop = loop
        self._client = client
        self._finder = finder
        self._process: ClientIdentity | None = None
        self._client_id = ""
        self._software_name = ""
        self._is_own = False
        self._pending: tuple[asyncio.TimerHandle, Callable[[], None]] | None = None

    @property
    def is_looking_up(self) -> bool:
        """Whether a process lookup is in progress."""
        return self._pending is not None

    def read_first_request(self, data: bytes, party: int | None) -> None:
        """Read the client id and software name. Malformed data is ignored here, and rejected when the request is handled."""
        with suppress(codec.DecodeError):
            header = codec.read_request_header(data, 4)
            spec = API_SPECS.get(header.api_key)
            if spec is None:
                return
            self._client_id = header.client_id
            if spec.key is ApiKey.API_VERSIONS and _SOFTWARE_NAME_FROM <= header.version <= spec.max_version:
                self._software_name = codec.decode_request(spec.key, header.version, data, header.body_at).client_software_name
        is_node = party not in (None, CLIENTS)
        self._is_own = is_node or self._client_id.startswith(OWN_CLIENT_PREFIXES) or is_built_in(self._software_name)

    def look_up(self, on_done: Callable[[], None]) -> bool:
        """Start looking up the client process that owns this connection, if necessary. Return whether a lookup was started."""
        finder, self._finder = self._finder, None
        if finder is None or self._is_own or self._client is None or not self._client.is_local:
            return False
        self._pending = self._loop.call_later(LOOKUP_TIMEOUT_S, self._end_lookup, None), on_done
        finder.find(self._client, self._pass_to_loop)
        return True

    def _pass_to_loop(self, process: ClientIdentity | None) -> None:
        # The event loop is already closed if the node has stopped.
        with suppress(RuntimeError):
            self._loop.call_soon_threadsafe(self._end_lookup, process)

    def _end_lookup(self, process: ClientIdentity | None) -> None:
        if self._pending is not None:
            timer, on_done = self._pending
            timer.cancel()
            self._pending, self._process = None, process
            on_done()

    def identity(self, client_id: str = "") -> ClientIdentity:
        """Return the client's identity, based on the information collected so far. Pass ``client_id`` if it is known from a failed
        handshake.
        """
        client_id = client_id or self._client_id
        host = LOCAL_INSTANCE if self._client is None or self._client.is_local else str(self._client.host)
        if self._is_own and client_id:
            return ClientIdentity(DEMO_APPLICATIONS.get(client_id, client_id[:NAME_LENGTH_MAX]), host)
        if name := framework_name(client_id):
            return ClientIdentity(name, host if self._process is None else self._process.instance)
        if self._process is not None:
            return self._process
        name = fallback_name(client_id or self._software_name)
        # Many applications share the same default client id. Add the host to the name so that remote applications can be told apart.
        is_ambiguous = host != LOCAL_INSTANCE and is_default_client_id(client_id)
        return ClientIdentity(f"{name}@{host}" if is_ambiguous else name, host)
