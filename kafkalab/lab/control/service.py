"""Starts and stops a cluster's control API. This module is imported during cluster startup, so it must not import the HTTP libraries."""

import logging
import os
import secrets
import socket
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING, Final

from kafkalab.cluster.errors import HostError
from kafkalab.cluster.host_facts import HostFacts
from kafkalab.cluster.reset import ClusterReset
from kafkalab.common.texts import translatable
from kafkalab.common.web.listener import HttpListener, bind_failure, failed_address
from kafkalab.lab.control.discovery import DIRECTORY_VARIABLE, Registration, RunningLab
from kafkalab.version import __version__

if TYPE_CHECKING:
    from kafkalab.analysis.why.history import EventHistory
    from kafkalab.client.security import ClusterAccess
    from kafkalab.cluster.local.cluster import BaseCluster
    from kafkalab.cluster.nodes.node_supervisor import NodeSupervisor
    from kafkalab.cluster.options import ClusterOptions
    from kafkalab.cluster.runs.book import RunBook
    from kafkalab.common.endpoints import ListenerReach

_log = logging.getLogger(__name__)


class ControlService:
    """Serves a cluster's control API. Also registers the cluster so that other processes can discover it, until :meth:`close` is called.

    :param on_command: called with the name of each command after it has run.
    :param on_reset: called after the cluster has been reset.
    :raises HostError: if the address cannot be bound.
    """

    def __init__(
        self,
        cluster: BaseCluster,
        cluster_options: ClusterOptions,
        supervisor: NodeSupervisor,
        closing: threading.Event,
        on_command: Callable[[str], None],
        *,
        events: EventHistory,
        access: Callable[[], ClusterAccess],
        reach: Callable[[], tuple[ListenerReach, ...]],
        on_reset: Callable[[], None],
        runs: RunBook,
    ) -> None:
        options, advertised_host = cluster_options.control, cluster_options.advertised_host
        assert options is not None, "the control API is on"
        try:
            self.listener = HttpListener(options.host, options.port)
        except (OSError, TypeError, ValueError) as e:
            text = translatable("The control API cannot listen on {host}, port {port}: {error}. Change --control-port or --control-host.")
            raise HostError(text.format(host=failed_address(e, options.host), port=options.port, error=bind_failure(e))) from e
        self.cluster: Final = cluster
        self.closing: Final = closing
        self.on_command: Final = on_command
        self.events: Final = events
        self.runs: Final = runs
        self._access = access
        self._reach = reach
        self._on_reset = on_reset
        self.open_streams = 0
        self.is_ready = False
        self.is_loopback: Final = self.listener.is_loopback
        self.public_names: Final = () if self.is_loopback else (options.host, advertised_host or options.host, socket.gethostname())
        self.lab: Final = RunningLab(
            name=options.name or options.source,
            source=options.source,
            pid=os.getpid(),
            started_ms=round(time.time() * 1000),
            cluster_id=cluster.cluster_id,
            bootstrap_servers=cluster.bootstrap_servers,
            url=self.listener.url,
            token=secrets.token_hex(32),
            version=__version__,
        )
        self._cluster_options = cluster_options
        self._supervisor = supervisor
        self._reset: ClusterReset | None = None
        self._resetting = threading.Lock()
        self._is_capture_due = options.source == "serve"
        self._registration: Registration | None = None
        try:
            self._registration = Registration(self.lab)
        except OSError as e:
            _log.warning("This cluster will not appear in kafkalab ps: %s. Set %s to a writable directory.", e, DIRECTORY_VARIABLE)

    def facts(self) -> HostFacts:
        """Return the cluster's current addresses and nodes."""
        return HostFacts.of(self.cluster, self._access(), self._reach())

    def note_ready(self) -> None:
        """Save the cluster's initial state for :meth:`reset`. The state is saved only the first time the cluster becomes ready."""
        if not self.is_ready and self._cluster_options.data_dir is None and not self._cluster_options.zookeeper:
            # An injected fault can make this call fail. Ignore the error: reset() will be unavailable, but the cluster is still usable.
            with suppress(HostError):
                self._reset = ClusterReset(self.cluster, self.cluster.hub, self._supervisor)
        self.is_ready = True

    def reset(self) -> None:
        """Undo all faults and restore the cluster's initial state.

        :raises HostError: if the cluster cannot be reset.
        """
        if self._cluster_options.data_dir is not None:
            raise HostError(
                translatable(
                    "Only temporary clusters can be reset, because a reset deletes all records. Run kafkalab serve or exec "
                    "without --data-dir."
                )
            )
        if self._cluster_options.zookeeper:
            raise HostError(translatable("A cluster that started in ZooKeeper mode cannot be reset. Start a new cluster."))
        if any(program.is_alive for program in self.cluster.java_programs.values()):
            raise HostError(translatable("The cluster cannot be reset while Java processes are running. Stop them first."))
        if self._reset is None:
            raise HostError(translatable("The cluster cannot be reset because it has not finished starting."))
        with self._resetting:
            self._reset.undo_faults()
            self._reset.restore()
            self._on_reset()

    def start_capture(self) -> bool:
        """Enable request capture the first time that a ``kafkalab serve`` cluster receives a control API call. Return True if capture was
        enabled by this call.

        ``serve`` starts with capture disabled, because capturing reduces throughput.
        """
        is_due, self._is_capture_due = self._is_capture_due, False
        if not is_due or self.cluster.hub.requests.settings.of_clients:
            return False
        self.cluster.capture()
        return True

    def close(self) -> None:
        """Remove this cluster from the registry of running clusters, and stop the HTTP server."""
        if self._registration is not None:
            self._registration.close()
        self.listener.close()
