"""Manages the life cycle of a cluster's schema registry.

This module is imported during cluster startup. The HTTP and schema libraries are not imported until the first client connects.
"""

import logging
import socket
import threading
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Final

from kafkalab.analysis.telemetry.schema_registry import SchemaRegistryKey, SchemaRegistryLevel
from kafkalab.cluster.data_dir.registry_state import RegistryState, read_registry_state, write_registry_state
from kafkalab.cluster.errors import HostError
from kafkalab.common.endpoints import LOCALHOST, is_loopback
from kafkalab.common.texts import translatable
from kafkalab.common.web.listener import HttpListener, bind_failure, failed_address
from kafkalab.registry.topic import TOPIC, create_if_missing

if TYPE_CHECKING:
    from starlette.types import ASGIApp

    from kafkalab.cluster.admin import AdminClient
    from kafkalab.cluster.options import ClusterOptions
    from kafkalab.engine.telemetry.hub import TelemetryHub
    from kafkalab.registry.state import State
    from kafkalab.registry.store import Store

_log = logging.getLogger(__name__)

DEFAULT_PORT: Final = 8081
STORE_TIMEOUT_S: Final = 20.0
"""How long a request waits for the brokers. This is enough for a failover with Kafka's default session timeout of 9 s."""


@dataclass(frozen=True, kw_only=True, repr=False)
class RegistryCluster:
    """The interface through which the schema registry accesses its cluster."""

    options: ClusterOptions
    cluster_id: str
    hub: TelemetryHub
    admin: AdminClient
    replicas: Callable[[], int]
    """Returns the replication factor for a new topic."""
    advertised_hosts: frozenset[str]
    passwords: Mapping[str, str]
    """The users who may log in. If there are no users, no login is required."""
    names_dir: Path | None
    """Where the cluster records the names of local programs, or None if processes are not identified."""


def _cannot_listen(host: str, port: int, error: Exception) -> HostError:
    text = translatable("The schema registry cannot listen on {host}, port {port}: {error}. Choose another port or host.")
    return HostError(text.format(host=failed_address(error, host), port=port, error=bind_failure(error)))


class RegistryService:
    """Starts and stops the schema registry of one cluster. It is thread-safe, and raises :class:`HostError` on failure."""

    def __init__(self, cluster: RegistryCluster) -> None:
        self.cluster: Final = cluster
        self.url = ""
        """The base URL, or an empty string while the registry is not serving requests."""
        options = cluster.options
        saved = (read_registry_state(options.data_dir) if options.data_dir else None) or RegistryState()
        self._is_due = saved.enabled if options.schema_registry is None else options.schema_registry
        self._host = (options.schema_registry_host or LOCALHOST).strip(" []")
        self._chosen_port = saved.port if options.schema_registry_port is None else options.schema_registry_port
        default_port = DEFAULT_PORT if options.port or (options.port is None and "listeners" in options.config) else 0
        self._port = default_port if self._chosen_port is None else self._chosen_port
        self._lock = threading.RLock()
        self._reporting = threading.Lock()
        self._listener: HttpListener | None = None
        self._store: Store | None = None
        self._revision = 0
        self._is_closed = False

    def reserve_port(self) -> None:
        """If the schema registry is enabled in the options, bind its port now, so that a port conflict is reported before any node
        starts.
        """
        if self.cluster.options.schema_registry:
            self._listener = self._bind(self._port)
        elif not self._is_due:
            self._save_state(enabled=False)

    def note_ready(self, timeout_s: float) -> None:
        """Called when the cluster becomes ready. The first call starts the registry if the user requested it or if it was enabled in the
        previous run.
        """
        with self._lock:
            if not self._is_due:
                return
            try:
                self.start(None, timeout_s)
            except HostError as e:
                if self.cluster.options.schema_registry:
                    raise
                # The user did not explicitly request the schema registry this time, so continue without it.
                _log.warning("%s", e)
                self.cluster.hub.level(SchemaRegistryKey(), SchemaRegistryLevel(failure=str(e)))
            self._is_due = False

    def start(self, port: int | None, timeout_s: float) -> str:
        """Start serving requests, and return the URL. If the registry is already running on a different port, it is moved to ``port``."""
        with self._lock:
            if self._is_closed:
                raise HostError(translatable("The cluster was closed."))
            if not self.url:
                with self.cluster.admin.task(translatable("Creating topic {topic!r}").format(topic=TOPIC), timeout_s) as client:
                    create_if_missing(client, self.cluster.replicas())
            if self._listener is None or port not in (None, 0, self._listener.port):
                listener = self._bind(self._port if port is None else port)
                self._close_listener()
                self._listener = listener
            if not self.url:
                self._listen_for_relay(self._listener)
                self.url, self._port = self._listener.url, self._listener.port
                self._listener.serve(self._load_app)
                if not self._listener.is_loopback and not self.cluster.passwords:
                    _log.warning(
                        "The schema registry listens on %s without authentication. Anyone who can connect can modify its schemas.",
                        self._host,
                    )
            if port is not None:
                self._chosen_port = port
            self._save_state(enabled=True)
            self._report()
            return self.url

    def stop(self) -> None:
        """Stop the schema registry. It stays disabled the next time the cluster starts."""
        with self._lock:
            if not self._is_closed:
                self._is_due = False
                self._close_listener()
                self._save_state(enabled=False)
                self._report()

    def loaded_state(self) -> State | None:
        """Return the registry's contents without blocking, or None if the registry is off or has not read its topic yet."""
        return self._store.loaded if self.url and self._store is not None else None

    def reload(self) -> None:
        """Discard the cached schemas after the cluster has been reset. The next request reads the topic again."""
        if self._store is not None:
            self._store.reset()

    def close(self) -> None:
        """Stop the schema registry as part of shutting down the cluster."""
        with self._lock:
            self._is_closed = True
            self._close_listener()
            if self._store is not None:
                self._store.close()

    def _bind(self, port: int) -> HttpListener:
        try:
            return HttpListener(self._host, port)
        except (OSError, TypeError, ValueError) as e:
            raise _cannot_listen(self._host, port, e) from e

    def _listen_for_relay(self, listener: HttpListener) -> None:
        if (relay := self.cluster.options.relay) is not None:
            for port in relay.registry_ports:
                try:
                    listener.also_listen(relay.host, port)
                except OSError as e:
                    self._close_listener()
                    raise _cannot_listen(relay.host, port, e) from e

    def _close_listener(self) -> None:
        if self._listener is not None:
            self._listener.close()
        self._listener, self.url = None, ""

    def _load_app(self) -> ASGIApp:
        from kafkalab.registry.app import create_app
        from kafkalab.registry.failures import FailureReporter
        from kafkalab.registry.store import Store

        # Reuse the store when the listener restarts. The store may still need to find out whether an earlier write succeeded.
        if self._store is None:
            level = self.cluster.options.schema_registry_compatibility
            self._store = Store(self.cluster.admin.open_client(STORE_TIMEOUT_S), self.cluster.replicas, self._report, level)
        self._store.mark_stale()
        names = {host for host in self.cluster.advertised_hosts if not is_loopback(host)}
        is_public = not is_loopback(self._host)
        if is_public:
            names |= {self._host, socket.gethostname()}
        if (relay := self.cluster.options.relay) is not None and relay.registry_ports:
            names |= relay.registry_names
            is_public = True
        failures = FailureReporter(self.cluster.hub, self.cluster.names_dir)
        return create_app(
            self._store,
            self.cluster.cluster_id,
            self.cluster.passwords,
            names,
            is_public=is_public,
            on_error=failures.report,
            on_notice=failures.report_notice,
        )

    def _report(self) -> None:
        with self._reporting:
            self._revision += 1
            level = SchemaRegistryLevel(url=self.url, cluster_id=self.cluster.cluster_id, revision=self._revision)
            self.cluster.hub.level(SchemaRegistryKey(), level if level.url else None)

    def _save_state(self, *, enabled: bool) -> None:
        if (data_dir := self.cluster.options.data_dir) is not None:
            try:
                write_registry_state(data_dir, RegistryState(enabled, self._chosen_port))
            except OSError as e:
                _log.warning("could not save the schema registry setting: %s", e)
