"""The demo traffic behind the app's first screen: fewer consumers, a topic whose segments roll and expire within minutes, and a reset."""

import math
import sys
import threading
import time
from collections.abc import Collection, Mapping, Sequence
from contextlib import closing, suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from kafkalab.client.built_in_names import DEMO_APPLICATIONS
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.cluster.commands.logs import LogCommands
from kafkalab.cluster.errors import HostError
from kafkalab.cluster.snapshot import TopicSnapshot, build_topic_snapshot
from kafkalab.common.texts import translatable
from kafkalab.engine.telemetry.levels import OWN_CLIENT_PREFIXES, ConnectionKey, ConnectionLevel, SegmentsLevel
from kafkalab.lab.workload.ownership import TopicIds
from kafkalab.lab.workload.programs.presets import SAMPLE_CONSUMERS
from kafkalab.lab.workload.programs.spec import ProgramSpec
from kafkalab.lab.workload.remote import READABLE_RATE_PER_S
from kafkalab.lab.workload.resetting import broker_ids, delete_own_group, remove_added_brokers, repair
from kafkalab.lab.workload.status import WorkloadStatus
from kafkalab.lab.workload.traffic import CLIENT_IDS, Workload

if TYPE_CHECKING:
    from kafkalab.lab.cluster import ClusterHost

TOPIC_CONFIG: Final = {"segment.ms": "25000", "retention.ms": "75000"}
"""At the initial rate, a replica has four or five segments of about 17 records. ``segment.bytes`` cannot be set that low."""
RETENTION_CHECK_S: Final = 5.0
"""How often the demo has the brokers apply its topic's retention configs.

Brokers check every five minutes by default. Lowering ``log.retention.check.interval.ms`` would also delete the user's records sooner.
"""
JUST_RESUMED_S: Final = 20.0
"""About how long the logs take to fill again after retention has emptied them during a pause."""
BILLING_CONSUMERS: Final = 2
STOP_TIMEOUT_S: Final = 30.0


class AppDemo(Workload):
    """The demo traffic of a cluster that the app runs. A demo topic that an earlier release created keeps its configs until a reset."""

    TAKES_CLUSTER: Final = True

    def __init__(self, cluster: ClusterHost) -> None:
        super().__init__(
            cluster.own_bootstrap_servers,
            rate_per_s=READABLE_RATE_PER_S,
            security=cluster.access.security,
            data_dir=cluster.data_dir,
            hub=cluster.hub,
        )
        self._cluster = cluster
        self._topic_name = ""
        self._earlier_ends: Mapping[int, int] = {}  # by partition, where the records from earlier runs of the cluster end
        self._is_abandoned = False
        self._is_paused = False
        self._resumed_s = -math.inf
        self._pausing = threading.Lock()
        self._closing = threading.Event()
        self._upkeep = threading.Thread(target=self._keep_up, name="kafkalab-demo-retention", daemon=True)
        self._upkeep.start()

    def status(self) -> WorkloadStatus:
        status = super().status()
        return replace(
            status,
            can_reset=True,
            has_earlier_records=bool(self._earlier_ends),
            is_paused=self._is_paused and status.running,
            has_just_resumed=time.monotonic() - self._resumed_s < JUST_RESUMED_S and status.running,
        )

    def set_abandoned(self, is_abandoned: bool) -> None:
        """Pause the producer while nobody has looked at the window for minutes, unless another window or client wants its records.

        The consumers stay in their groups, so the demo resumes without a rebalance.
        """
        self._is_abandoned = is_abandoned
        self._update_pause()

    def close(self, timeout: float = 10.0) -> bool:
        self._closing.set()
        is_closed = super().close(timeout)
        self._upkeep.join(timeout)
        return is_closed

    def reset(self, added_groups: Collection[str], added_clients: Collection[str]) -> None:
        """Restore the first screen. Blocks until the demo traffic has been started again.

        :param added_groups: the groups that built-in clients created on the demo topic.
        :param added_clients: the client ids of the built-in clients that have been stopped for the reset.
        :raises HostError: if a step fails. Another call completes the reset.
        """
        self._abandon_clients()
        try:
            repair(self._cluster)
            if not self._end_and_wait(STOP_TIMEOUT_S):
                raise HostError(translatable("The demo clients did not stop in time."))
            self._delete_own_data(added_groups, added_clients)
            with self._lock:
                self._runs.clear()
            self.set_rate(READABLE_RATE_PER_S)
            self.set_acks("all")
            remove_added_brokers(self._cluster, self._store.state.broker_ids)
            self._cluster.forget_applications({*DEMO_APPLICATIONS.values(), *added_clients})
        finally:
            if not self._closing.is_set():
                self.bootstrap_servers = self._cluster.own_bootstrap_servers
                self.start()

    def apply_retention(self) -> None:
        """Have the brokers delete the expired segments of the demo topic, if it was created to expire."""
        levels = self._cluster.hub.topic_levels(self._topic_name)
        topic = build_topic_snapshot(self._topic_name, levels)
        if topic is None or topic.topic_id != self._store.state.expiring_topic_id:
            return
        self._earlier_ends = _still_stored(self._earlier_ends, topic)
        # Cleaning would also force a compaction. The log cleaner applies retention to a compacted topic often enough.
        if not any(isinstance(level, SegmentsLevel) and level.first_dirty_offset >= 0 for level in levels.values()):
            with suppress(HostError):  # No replica is online.
                # The cluster's own method would appear in recordings as a command by the user.
                LogCommands.clean_log(self._cluster, topic.name)

    def _keep_up(self) -> None:
        while not self._closing.wait(RETENTION_CHECK_S):
            self._update_pause()
            if not self._is_paused:
                self.apply_retention()

    def _update_pause(self) -> None:
        with self._pausing:
            was_paused = self._is_paused
            self._is_paused = self._is_abandoned and not self._has_audience()
            if was_paused and not self._is_paused:
                self._resumed_s = time.monotonic()

    def _has_audience(self) -> bool:
        connections = self._cluster.hub.view().of(ConnectionKey).values()
        return self._cluster.has_other_windows or any(_is_other_reader(level, self._topic_name) for level in connections)

    def _current_rate_per_s(self) -> float:
        return 0.0 if self._is_paused else super()._current_rate_per_s()

    def _abandon_clients(self) -> None:
        """End the clients without a last flush or commit, which a recovering cluster would reject and report."""
        with self._lock:
            for run in self._runs:
                for thread in run.threads:
                    thread.program.crash()
            self._end()

    def _delete_own_data(self, added_groups: Collection[str], added_clients: Collection[str]) -> None:
        try:
            with self._client(STOP_TIMEOUT_S) as client, closing(TopicIds(client, self._hub)) as topics:
                self._recover_topic(client, topics)
                state = self._store.state
                topic = next((name for name, topic_id in topics.current().items() if topic_id == state.topic_id), "")
                for group in sorted({state.group_id, state.analytics_group_id, *added_groups} - {""}):
                    delete_own_group(client, group, {*CLIENT_IDS, *added_clients}, topic)
        except ClientError as e:
            raise HostError(str(e)) from e
        if topic:
            self._cluster.delete_topic(topic)

    def _billing_consumers(self) -> Sequence[ProgramSpec]:
        return SAMPLE_CONSUMERS[:BILLING_CONSUMERS]

    def _topic_config(self) -> Mapping[str, str]:
        return TOPIC_CONFIG

    def _ensure_topic(self, client: KafkaClient, topics: TopicIds) -> tuple[str, str]:
        name, topic_id = super()._ensure_topic(client, topics)
        if not self._store.state.broker_ids:
            self._store.update(broker_ids=broker_ids(self._cluster.describe()))
        if topic_id == self._created_topic_id:
            self._earlier_ends = {}
        elif not self._topic_name and (topic := build_topic_snapshot(name, self._cluster.hub.topic_levels(name))) is not None:
            ends = {each.partition: max(each.log_end_offsets.values(), default=sys.maxsize) for each in topic.partitions}
            self._earlier_ends = _still_stored(ends, topic)
        self._topic_name = name
        return name, topic_id


def _is_other_reader(connection: ConnectionLevel, topic: str) -> bool:
    """Whether a client other than the demo's own reads a topic."""
    if connection.peer_node_id >= 0 or connection.client_id in CLIENT_IDS or connection.client_id.startswith(OWN_CLIENT_PREFIXES):
        return False
    return any(name == topic for name, _ in connection.reads)


def _still_stored(ends: Mapping[int, int], topic: TopicSnapshot) -> dict[int, int]:
    """Keep the end offsets of the partitions that may still have records below them."""
    starts = {
        each.partition: min((replica.log_start_offset for replica in each.replica_states.values()), default=0) for each in topic.partitions
    }
    return {partition: end for partition, end in ends.items() if starts.get(partition, 0) < end}
