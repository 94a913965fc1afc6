"""Controls the demo traffic from the UI process.

The demo clients run in the cluster process, because they execute Python callbacks for every record. In the UI process, those callbacks
would slow down rendering.
"""

from collections.abc import Callable, Collection
from functools import partial
from typing import Final

from kafkalab.cluster.errors import HostError
from kafkalab.lab.remote_host import RemoteClusterHost
from kafkalab.lab.workload.status import ClientState, WorkloadStatus

WORKLOAD: Final = "kafkalab.lab.workload.traffic:Workload"
APP_DEMO: Final = "kafkalab.lab.workload.app_demo:AppDemo"
READABLE_RATE_PER_S: Final = 2.0
"""The demo producer's initial rate in the app. It is low enough for the user to read each record in the Flow view."""


class RemoteWorkload:
    """A proxy with the same interface as :class:`kafkalab.lab.workload.traffic.Workload`. Commands wait for a response, but reading the
    status does not block.

    :param host: returns the current cluster process. If that process crashes and is replaced, the demo traffic generator is recreated in
        the new process with the same rate.
    :param address: the generator's class, :data:`WORKLOAD` or :data:`APP_DEMO`.
    """

    def __init__(self, host: Callable[[], RemoteClusterHost], address: str = WORKLOAD) -> None:
        self._host = host
        self._address = address
        self._made_on: RemoteClusterHost | None = None
        self._rate_per_s = READABLE_RATE_PER_S
        self._acks: str | None = None

    @property
    def is_running(self) -> bool:
        """Whether the demo traffic has been started and its process is still running."""
        host, status = self._made_on, self.status()
        return host is not None and host.is_alive and status is not None and status.running

    def start(self) -> None:
        """Start the demo traffic if it is not already running.

        :raises HostError: when there is no cluster.
        """
        self._call("start")

    def start_if_unused(self) -> None:
        """Start the demo workload unless the cluster contains user data."""
        self._call("start_if_unused")

    def stop(self) -> None:
        """Stop the demo traffic."""
        self._call("stop")

    def close(self) -> None:
        """Stop the traffic and wait for the clients to close. Does not wait if all brokers are down or the cluster process has already
        exited.
        """
        host, self._made_on = self._made_on, None
        if host is not None:
            try:
                host.forward("close_workload")
            except HostError:
                if host.is_alive:
                    raise

    def set_rate(self, rate_per_s: float) -> None:
        """Set the rate in records per second.

        :raises ValueError: if the rate is not between 0 and 50,000.
        """
        self._call("set_rate", rate_per_s)
        self._rate_per_s = rate_per_s

    def set_acks(self, acks: str) -> None:
        """Set the producer's acks config to ``0``, ``1`` or ``all``.

        :raises ValueError: for any other value.
        """
        self._call("set_acks", acks)
        self._acks = acks

    def set_client_state(self, client_id: str, state: ClientState) -> None:
        """Stop, crash or restart one client.

        :raises ValueError: if the demo traffic has no such client at the moment.
        """
        self._call("set_client_state", client_id, state)

    def reset(self, added_groups: Collection[str], added_clients: Collection[str]) -> None:
        """Restore the first screen. Only :data:`APP_DEMO` supports this."""
        self._call("reset", added_groups, added_clients)
        self._rate_per_s = READABLE_RATE_PER_S
        self._acks = None

    def status(self) -> WorkloadStatus | None:
        """The latest counters."""
        host = self._made_on
        status: WorkloadStatus | None = host.workload_status if host is not None else None
        return status

    def _call(self, method: str, *args: object) -> None:
        host = self._host()
        call = partial(host.forward, "call_workload", self._address)
        if host is not self._made_on:
            self._made_on = host
            call("set_rate", self._rate_per_s)
            if self._acks is not None:
                call("set_acks", self._acks)
        call(method, *args)
