"""Represents an attached (external) cluster. It supports only the commands that a regular Kafka client can perform."""

import threading
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any, Final

from kafkalab.analysis.trace.activity import with_activity
from kafkalab.analysis.trace.results import Trace
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError, ConnectionFailed
from kafkalab.client.metadata import ClusterMetadata, parse_bootstrap_servers
from kafkalab.client.security import PLAINTEXT, ClientSecurity
from kafkalab.cluster.admin import AdminClient
from kafkalab.cluster.attached.focus import Focus
from kafkalab.cluster.attached.poller import CLIENT_ID, Poller, fetch_metadata
from kafkalab.cluster.attached.statuses import StatusKeeper
from kafkalab.cluster.command import Call
from kafkalab.cluster.commands.cluster import CLIENT_COMMANDS, NEEDS_OWN_CLUSTER, ClientCommands
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.snapshot import ClusterSnapshot, build_snapshot
from kafkalab.cluster.watchers.event_log import EventLog
from kafkalab.common.endpoints import Address, address_text
from kafkalab.common.texts import translatable
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.keys import Level, LevelKey
from kafkalab.engine.telemetry.voice import Voice

LOOK_S: Final = 0.1
HURRY_AGAIN_S: Final = 1.0
"""The shortest time between two complete polls while a command waits for its result. It doubles each time."""
_CHANGE_NOTHING: Final = frozenset({"propose_plan"})


def probe(address: str, cancel: threading.Event | None = None, security: ClientSecurity = PLAINTEXT) -> ClusterMetadata:
    """Check that a cluster is reachable. Both ``address`` and at least one advertised broker address must be reachable.

    :raises ClientError: if the cluster cannot be reached.
    """
    with KafkaClient(address, CLIENT_ID, cancel=cancel, security=security) as client:
        metadata = fetch_metadata(client)
        reason = translatable("No broker is running.")
        for node_id in metadata.brokers:
            try:
                client.version(node_id, ApiKey.METADATA)
            except ConnectionFailed as e:
                reason = str(e)
            else:
                return metadata
    text = translatable("Connected to the cluster, but its brokers are unreachable at the addresses in advertised.listeners. {reason}")
    raise ClientError(text.format(reason=reason))


class AttachedCluster(ClientCommands):
    """An external cluster whose state is published to the telemetry hub until :meth:`close` is called.

    :param configs_file: where to save the original values of the configs that a throttle changes.
    :raises HostError: if the address is invalid.
    """

    def __init__(
        self, address: str, hub: TelemetryHub, *, is_read_only: bool, security: ClientSecurity = PLAINTEXT, configs_file: Path | None = None
    ) -> None:
        try:
            self._bootstrap = parse_bootstrap_servers(address)
        except ClientError as e:
            raise HostError(str(e)) from e
        self._hub = hub
        self._is_read_only = is_read_only
        self._closing = threading.Event()
        self._admin = AdminClient(self._brokers, self._closing, security)
        self._event_log = EventLog(Voice(cluster=address))
        hub.on_event = self._event_log.write
        self._statuses = StatusKeeper(hub)
        self._poller = Poller(
            address,
            hub,
            security,
            on_round=self._statuses.take_round,
            wanted_members=self._statuses.wanted_members,
            other_gaps=self._statuses.gaps,
        )
        self._statuses.start(self._poller.client, lambda: self._poller.is_attended)
        self._poller.start()
        if configs_file is not None and not is_read_only:
            self._admin.temporary_configs.open(configs_file)
            self._admin.moves.resume()

    @property
    def bootstrap_servers(self) -> str:
        """The configured bootstrap addresses plus all discovered broker addresses, so that new clients do not depend on a single broker."""
        return ",".join(address_text(*address) for address in dict.fromkeys([*self._bootstrap, *self._brokers()]))

    def execute(self, call: Call) -> Any:
        """Run a command if it is supported and permitted on this cluster."""
        if call.name not in CLIENT_COMMANDS:
            raise HostError(NEEDS_OWN_CLUSTER)
        if self._is_read_only and call.name not in _CHANGE_NOTHING:
            raise HostError(translatable("This cluster is attached in read-only mode."))
        try:
            return call.execute(self)
        finally:
            self._poller.hurry()

    def show(self, focus: Focus) -> None:
        """Keep the data that the user is looking at fresh."""
        self._poller.show(focus)

    def set_attended(self, is_attended: bool) -> None:
        """Poll slowly while nobody is watching."""
        self._poller.set_attended(is_attended)

    def describe(self) -> ClusterSnapshot:
        """Return a snapshot of the topics and groups from the most recent poll."""
        metadata = self._poller.metadata
        cluster_id = "" if metadata is None else metadata.cluster_id or ""
        return build_snapshot(cluster_id=cluster_id, bootstrap_servers=self.bootstrap_servers, nodes=(), levels=self._hub.levels())

    def trace_activity(self, trace: Trace) -> Trace:
        """Add the readers to the records of a trace, as far as the groups' offsets tell."""
        return with_activity(trace, self._hub.levels())

    def _topic_levels(self, topic: str) -> Mapping[LevelKey, Level]:
        return self._hub.topic_levels(topic)

    def _wait_for_levels(self, settled: Callable[[Mapping[LevelKey, Level]], bool], timeout: float, topic: str | None = None) -> bool:
        """Wait until the polled state meets a condition. Return False on timeout."""
        began = hurry_at = time.monotonic()
        deadline = began + timeout
        while not settled(self._hub.levels() if topic is None else self._topic_levels(topic)):
            if (now := time.monotonic()) >= hurry_at:
                self._poller.hurry()
                hurry_at = now + max(HURRY_AGAIN_S, now - began)
            if time.monotonic() >= deadline or self._closing.wait(LOOK_S):
                return False
        return True

    def close(self) -> None:
        """Close all connections. The cluster keeps running."""
        self._closing.set()
        self._poller.close()
        self._statuses.close()
        self._event_log.close()

    def _brokers(self) -> list[Address]:
        metadata = self._poller.metadata
        return self._bootstrap if metadata is None else [broker.address for broker in metadata.brokers.values()]
