"""Identifies the application behind a connection before the connection's first request is handled.

The request is held briefly while the client's process is looked up. This keeps a short-lived client from exiting before the lookup,
because the client is waiting for the response. If the lookup is overdue, the client is served anyway, and the node postpones its reports
about the connection until the result arrives. A lookup that fails is repeated, and a result is used no matter how late it is.
"""

import asyncio
from collections.abc import Callable, Collection
from contextlib import suppress
from pathlib import Path
from typing import Final, Protocol

from kafkalab.engine.faults.network import CLIENTS
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import API_SPECS, ApiKey
from kafkalab.engine.server.applications.container_names import NewClient, claim_container
from kafkalab.engine.server.applications.container_networks import is_container
from kafkalab.engine.server.applications.finder import FoundProcess, Miss, ProcessFinder
from kafkalab.engine.server.applications.sockets import ClientSocket
from kafkalab.engine.server.relay_header import Origin
from kafkalab.engine.telemetry.frameworks import connector_of
from kafkalab.engine.telemetry.identity import (
    NAME_LENGTH_MAX,
    UNRESOLVED_INSTANCE,
    ClientIdentity,
    Declaration,
    KnownBy,
    fallback_name,
    framework_name,
    is_built_in,
    is_default_client_id,
    remote_name,
    service_of,
)
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES

HOLD_S: Final = 0.5
"""The longest that a client waits for the lookup of its process."""
POSTPONE_S: Final = 7.0
"""The longest that the reports about a connection wait for the lookup of its process."""
RETRY_DELAYS_S: Final = (0.1, 0.5, 2.0, 4.0, 15.0, 60.0)
FIRST_BYTES_MAX: Final = 4_096
"""The number of bytes to read from a connection's first request in order to find the client id and software name."""
LOCAL_INSTANCE: Final = "127.0.0.1"
"""The instance name for a local client whose process is unknown. A constant is used instead of the IP address, because the same client may
connect over both IPv4 and IPv6.
"""
_SOFTWARE_NAME_FROM: Final = 3


class OverdueListener(Protocol):
    """Is told about a lookup that continues after the client has been released."""

    @property
    def is_connected(self) -> bool: ...

    def overdue(self, provisional_instance: str) -> None: ...

    def update(self, provisional_instance: str, identification: Identification) -> None:
        """Called when the reports can wait no longer, and when the lookup ends."""


class Identification:
    """Collects the information needed to identify the application behind a new connection.

    :param client: None if the connection has no real socket.
    :param finder: None if process lookup is disabled.
    :param expects_nodes: whether other nodes also connect to this listener.
    :param names_dir: the directory of the cluster's :class:`~kafkalab.engine.server.applications.programs.NameClaims`.
    :param advertised: the listener's advertised address.
    :param origin: what the relay says about the client, if the connection came through one.
    :param services: the services of the Compose project.
    """

    def __init__(
        self,
        loop: asyncio.AbstractEventLoop,
        client: ClientSocket | None,
        finder: ProcessFinder | None,
        listener: OverdueListener,
        *,
        expects_nodes: bool,
        names_dir: Path | None = None,
        advertised: tuple[str, int] | None = None,
        origin: Origin | None = None,
        services: Collection[str] = (),
    ) -> None:
        self.expects_nodes = expects_nodes
        self._loop = loop
        self._client = client
        self._finder = finder if origin is None else None
        self._origin = origin
        self._services = services
        self._examines_machine = finder is not None
        self._listener = listener
        self._names_dir = names_dir
        self._advertised = advertised
        self._process: FoundProcess | None = None
        self._client_id = ""
        self._software_name = ""
        self._is_own = False
        self._timer: asyncio.TimerHandle | None = None
        self._retry_delays_s = iter(RETRY_DELAYS_S)
        self._is_overdue = False
        self._is_searching = False
        self._instance = LOCAL_INSTANCE if client is None or client.is_local else str(client.host)
        """The instance while the process is unknown."""
        self._release: Callable[[], None] | None = None
        """Set while the client is held."""

    @property
    def is_holding(self) -> bool:
        """Whether the client is waiting for the process lookup."""
        return self._release is not None

    @property
    def framework(self) -> str:
        """The framework that the client's process uses, or an empty string."""
        return "" if self._process is None else self._process.framework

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

    def look_up(self, release: Callable[[], None]) -> bool:
        """Start looking up the client process that owns this connection, if necessary. Return whether a lookup was started.

        :param release: called when the client no longer has to wait.
        """
        finder, self._finder = self._finder, None
        if finder is None or self._is_own or self._client is None or not (self._client.is_local or self._client.may_be_contained):
            return False
        self._is_searching = True
        self._release = release
        self._timer = self._loop.call_later(HOLD_S, self._become_overdue, self._client)
        self._ask(finder, self._client)
        return True

    def _ask(self, finder: ProcessFinder, client: ClientSocket) -> None:
        def pass_to_loop(result: FoundProcess | Miss) -> None:
            # The event loop is already closed if the node has stopped.
            with suppress(RuntimeError):
                self._loop.call_soon_threadsafe(take, result)

        def take(result: FoundProcess | Miss) -> None:
            if result is Miss.FAILED and self._listener.is_connected and (delay_s := next(self._retry_delays_s, None)):
                self._loop.call_later(delay_s, self._ask, finder, client)
            else:
                self._end_lookup(result)

        finder.find(client, self._names_dir, pass_to_loop, forwarded_port=client.forwarded_port(self._advertised))

    def _become_overdue(self, client: ClientSocket) -> None:
        self._timer = self._loop.call_later(POSTPONE_S - HOLD_S, self._give_up_waiting)
        # The port makes the instance unique, so that what is recorded from now on can be corrected.
        self._is_overdue, self._instance = True, f"{UNRESOLVED_INSTANCE}:{client.port}"
        self._listener.overdue(self._instance)
        self._stop_holding()

    def _give_up_waiting(self) -> None:
        self._is_searching = False
        self._set_instance(UNRESOLVED_INSTANCE)

    def _end_lookup(self, result: FoundProcess | Miss) -> None:
        assert self._timer is not None
        self._timer.cancel()
        self._is_searching = False
        self._process = result if isinstance(result, FoundProcess) else None
        # A closed socket has no owner, so it does not show that the process is hidden.
        is_hidden = result is Miss.NOT_FOUND and self._listener.is_connected
        self._set_instance(LOCAL_INSTANCE if is_hidden else UNRESOLVED_INSTANCE)
        self._stop_holding()

    def _set_instance(self, local_instance: str) -> None:
        before = self._instance
        self._instance = local_instance if self._client is None or self._client.is_local else str(self._client.host)
        if self._is_overdue:
            self._listener.update(before, self)

    def _stop_holding(self) -> None:
        release, self._release = self._release, None
        if release is not None:
            release()

    def identity(self, client_id: str = "") -> ClientIdentity:
        """Return the client's identity, based on the information collected so far. Pass ``client_id`` if it is known from a failed
        handshake.
        """
        client_id = client_id or self._client_id
        instance = self._instance
        known_by: KnownBy = "client-id" if self._client is None or self._client.is_local else "address"
        if self._is_own and client_id:
            declared = Declaration.of(self._software_name)
            return ClientIdentity(declared.application or client_id[:NAME_LENGTH_MAX], instance, known_by, traits=declared.traits)
        if self._origin is not None:
            return self._relayed_identity(self._origin, client_id)
        if self._client is not None and not self._client.is_local:
            return self._remote_identity(self._client, client_id)
        if self._process is not None and self._process.has_given_name and not connector_of(client_id[:NAME_LENGTH_MAX]):
            return self._process.identity._replace(alias=framework_name(client_id) or self._process.identity.alias)
        if self._process is not None:
            return self._local_identity(self._process.identity, client_id)
        return ClientIdentity(fallback_name(client_id or self._software_name), instance, known_by)

    def _remote_identity(self, socket: ClientSocket, client_id: str) -> ClientIdentity:
        instance = self._instance
        host = str(socket.host)
        name = remote_name(client_id, host, self._software_name)
        process = None if self._process is None else self._process.contained
        is_on_container_network = self._examines_machine and is_container(socket.host)
        # A name that was claimed during the search would last, although the search may find a better one.
        if self._is_searching or (process is None and not is_on_container_network):
            return ClientIdentity(name, instance, "address")
        # A Connect worker holds several applications. A connection that has sent nothing has no name to give to its container.
        if self._names_dir is None or framework_name(client_id) or not (client_id or self._software_name):
            return ClientIdentity(name, instance, "container")
        client = NewClient(name, not is_default_client_id(client_id), host, socket.port, process, is_on_container_network)
        claim = claim_container(self._names_dir, client)
        alias = "" if claim.name == name else name
        container_alias = claim.first_name if claim.program_name and is_on_container_network else ""
        return ClientIdentity(claim.name, instance, "container", alias, container_alias=container_alias)

    def _relayed_identity(self, origin: Origin, client_id: str) -> ClientIdentity:
        if not origin.application:
            return ClientIdentity(remote_name(client_id, origin.address, self._software_name), origin.instance, "address")
        if name := framework_name(client_id):
            return ClientIdentity(name, origin.instance, "container", alias=origin.application)
        return ClientIdentity(origin.application, origin.instance, "container")

    def _local_identity(self, process: ClientIdentity, client_id: str) -> ClientIdentity:
        service = service_of(process.application, self._services)
        if name := framework_name(client_id):
            return process._replace(application=name, alias=service)
        return process._replace(application=service, alias=process.application) if service else process
