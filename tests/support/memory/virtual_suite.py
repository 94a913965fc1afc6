"""Runs a test suite against the app's default cluster on a virtual clock: a new topic, group and client every two seconds.

The nodes are the simulator's, with real files. Request capture, the ledger and the findings are those of a real cluster.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from functools import partial
from pathlib import Path
from unittest.mock import patch

from kafkalab.analysis.why.history import EventHistory
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.disk.faulty_storage import FaultyStorage
from kafkalab.engine.metadata.image import CONFIG_GROUP, CONFIG_TOPIC
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.server import tap
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.ring import CAPTURE_MB
from kafkalab.lab.nodes.node_supervisor import _NodeSink
from kafkalab.lab.watchers.findings import FindingsWatch
from kafkalab.lab.watchers.ledger import LedgerWatch
from kafkalab.simulator.checks.history import History
from kafkalab.simulator.clients.member import SimMember
from kafkalab.simulator.clients.producer import SimProducer
from kafkalab.simulator.world.admin import SimAdmin
from kafkalab.simulator.world.cluster import SimCluster
from kafkalab.simulator.world.machine import WALL_START_MS

TEST_INTERVAL_MS = 2_000
TESTS_PER_HOUR = 3_600_000 // TEST_INTERVAL_MS
SHARED_TOPIC = "audit-log"
PARTITIONS = 2
ROUND_MS = TEST_INTERVAL_MS
"""The analysis runs a quarter as often as in the app, which saves time and keeps the same data."""
IDLE_ROUND_MS = 20_000
QUIET_CONFIG = {
    "broker.heartbeat.interval.ms": 20_000,
    "broker.session.timeout.ms": 90_000,
    "controller.quorum.fetch.timeout.ms": 60_000,
    "controller.quorum.request.timeout.ms": 60_000,
    "metadata.max.idle.interval.ms": 0,
    "replica.fetch.wait.max.ms": 20_000,
    "replica.high.watermark.checkpoint.interval.ms": 60_000,
}
"""Idle nodes talk less than usual, because their requests cost time and leave nothing in memory."""

IDEMPOTENT_PRODUCER = partial(SimProducer, rate=50)


class _UnsyncedStorage(FaultyStorage):
    """Real files without fsync, which would take most of a virtual day's time."""

    def sync_file(self, fd):
        pass

    sync_data = sync_file

    @property
    def background(self):
        return self._background

    @background.setter
    def background(self, worker):
        self._background = worker


class LeavingMember(SimMember):
    """A member of a classic group that can leave it."""

    def leave(self):
        self._stop_consuming()
        body = {"group_id": self.group, "members": [{"member_id": self._member_id, "group_instance_id": None, "reason": None}]}
        self._ask(ApiKey.LEAVE_GROUP, body, lambda response: None)


class VirtualSuite:
    """A cluster with its analysis, and the tests that run against it. Create one with :func:`virtual_suite`."""

    def __init__(self, directory: Path, config: dict[str, object], capture_mb: float) -> None:
        self.hub = TelemetryHub()
        self.hub.requests.configure(int(capture_mb * 2**20), of_nodes=False)
        self.events = EventHistory()
        self.hub.on_event = self.events.add
        self.findings = FindingsWatch(self.hub)
        # The rounds are run here, instead of by the watch's thread.
        self.findings._reader = self.hub.open_reader()
        self.findings._started_s = 0.0
        self.ledger = LedgerWatch(self.hub, self.findings.take_ledger)
        self.on_round: Callable[[float], None] = lambda wall_ms: None
        """Called after each round of the analysis."""
        self.finished_tests = 0
        self.cluster = SimCluster(seed=1, controllers=1, config={"offsets.topic.num.partitions": 50, **QUIET_CONFIG, **config})
        # This turns off the simulator's checks of every message's field names.
        for close in self.cluster.closers:
            close()
        self.cluster.closers.clear()
        for node_id, node in self.cluster.nodes.items():
            node.spec = replace(node.spec, data_dir=directory / str(node_id), capture=self.hub.requests.settings)
            node.storage = _UnsyncedStorage()
            node._sink = _NodeSink(self.hub, node_id, lambda event: event)
            node.on_step = None
        self._next_round_ms = 0.0

    def wall_ms(self) -> float:
        return WALL_START_MS + self.cluster.now_ms

    def start(self) -> None:
        self.cluster.start()
        self._admin = SimAdmin(self.cluster)
        self._create_topic(SHARED_TOPIC, 3, {})

    def run(self, for_ms: float, round_ms: float = ROUND_MS) -> None:
        """Let time pass."""
        until_ms = self.cluster.now_ms + for_ms
        while self._next_round_ms <= until_ms:
            self.cluster.run(max(0.0, self._next_round_ms - self.cluster.now_ms))
            self._next_round_ms = self.cluster.now_ms + round_ms
            self.ledger.settle()
            self.findings.examine()
            self.on_round(self.wall_ms())
        self.cluster.run(until_ms - self.cluster.now_ms)

    def idle(self, for_ms: float) -> None:
        """Let a long time pass without a test."""
        self.run(for_ms, IDLE_ROUND_MS)

    def run_test(self, consumer_class=LeavingMember, producer_class=IDEMPOTENT_PRODUCER, group_config=None, topic_config=None) -> None:
        """Run one test, which deletes its topic and its group. A consumer that cannot leave its group is killed."""
        began_ms = self.cluster.now_ms
        number = self.finished_tests
        topic = f"test-{number:08}"
        group = f"group-{number:08}"
        self._create_topic(topic, PARTITIONS, {"retention.ms": 600_000})
        partitions = [TopicPartition(topic, index) for index in range(PARTITIONS)]
        history = History()
        self._alter_config(CONFIG_GROUP, group, group_config)
        self._alter_config(CONFIG_TOPIC, topic, topic_config)

        producer = producer_class(self.cluster, f"client-{number:08}", history, [*partitions, TopicPartition(SHARED_TOPIC, number % 3)])
        producer.start()
        self._run_until(lambda: len({send.tp for send in history.sends}) > PARTITIONS)
        producer.stop()
        self._run_until(lambda: producer.is_done)
        self._close(producer)

        consumer = consumer_class(self.cluster, f"client-{number:08}", group, history, partitions)
        consumer.start()
        self._run_until(lambda: history.commits or history.deliveries)
        self.run(20)
        if isinstance(consumer, LeavingMember):
            consumer.loop.run(consumer.leave)
            self.run(20)
        self._close(consumer)

        # Kafka keeps the configs of a deleted group.
        self._alter_config(CONFIG_GROUP, group, dict.fromkeys(group_config or ()))
        self._delete_group(group)
        self._admin.delete_topic(topic)
        self.finished_tests += 1
        self.run(max(0.0, began_ms + TEST_INTERVAL_MS - self.cluster.now_ms))

    def _run_until(self, condition: Callable[[], object]) -> None:
        deadline_ms = self.cluster.now_ms + 120_000
        while not condition():
            assert self.cluster.now_ms < deadline_ms, "timed out"
            self.run(10)

    def _close(self, client) -> None:
        client.loop.run(self.cluster.network.hang_up, (client.loop,))
        client.close()
        self.cluster.closers.remove(client.close)

    def _create_topic(self, name: str, partitions: int, config: dict[str, object]) -> None:
        self._admin.create_topic(name, partitions, 3, config, {})
        self._run_until(lambda: all(self.cluster.is_led(name, index) for index in range(partitions)))

    def _alter_config(self, resource_type: int, name: str, config: dict[str, object] | None) -> None:
        if config:
            done = []
            self._admin.alter_config(resource_type, name, config, lambda: done.append(name))
            self._run_until(lambda: done)

    def _delete_group(self, group: str) -> None:
        deleted = []

        def answered(response):
            if response.results[0].error_code == Errors.NONE:
                deleted.append(group)
            return bool(deleted)

        self._admin.request(ApiKey.DELETE_GROUPS, {"groups_names": [group]}, answered, within_ms=120_000)
        self._run_until(lambda: deleted)


@contextmanager
def virtual_suite(directory: Path, config: dict[str, object] | None = None, capture_mb: float = CAPTURE_MB) -> Iterator[VirtualSuite]:
    """Start the cluster. Within the ``with`` block, the ``time`` module gives its virtual time."""
    suite = VirtualSuite(directory, config or {}, capture_mb)

    def monotonic_s() -> float:
        return suite.cluster.now_ms / 1000

    with ExitStack() as stack:
        stack.enter_context(patch.object(time, "time", lambda: suite.wall_ms() / 1000))
        stack.enter_context(patch.object(time, "monotonic", monotonic_s))
        stack.enter_context(patch.object(tap, "_monotonic", monotonic_s))
        stack.callback(suite.cluster.close)
        suite.start()
        yield suite
