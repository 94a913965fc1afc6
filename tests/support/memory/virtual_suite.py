"""Runs a test suite against three brokers and a controller on a virtual clock: a new topic, group and client every two seconds.

The nodes are the simulator's, with real files. Request capture, the ledger and the findings are those of a real cluster.
"""

import math
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import NamedTuple
from unittest.mock import patch

from kafkalab.analysis.why.history import EventHistory
from kafkalab.cluster.nodes.node_supervisor import _NodeSink
from kafkalab.cluster.watchers.findings import FindingsWatch
from kafkalab.cluster.watchers.ledger import LedgerWatch
from kafkalab.engine.common.errors import Errors
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.log.disk.faulty_storage import FaultyStorage
from kafkalab.engine.metadata.image import CONFIG_GROUP, CONFIG_TOPIC
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry import running_clock
from kafkalab.engine.telemetry.hub import TelemetryHub
from kafkalab.engine.telemetry.ring import CAPTURE_MB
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
SHARED_PARTITIONS = 3
SETTLE_MS = 20
BUSY_ROUND_MS = 2_000
IDLE_ROUND_MS = 15_000
"""The analysis runs less often than in the app, to save time. It runs at least once while a test's group has its member."""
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


class _Test(NamedTuple):
    number: int
    history: History

    @property
    def topic(self) -> str:
        return f"test-{self.number:08}"

    @property
    def group(self) -> str:
        return f"group-{self.number:08}"

    @property
    def client_id(self) -> str:
        return f"client-{self.number:08}"

    @property
    def partitions(self) -> list[TopicPartition]:
        return [TopicPartition(self.topic, index) for index in range(PARTITIONS)]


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
        self._analyzed_ms = 0.0

    def wall_ms(self) -> float:
        return WALL_START_MS + self.cluster.now_ms

    def start(self) -> None:
        self.cluster.start()
        self._admin = SimAdmin(self.cluster)
        self._create_topics([SHARED_TOPIC], SHARED_PARTITIONS, {})

    def idle(self, for_ms: float) -> None:
        """Let time pass without a test."""
        until_ms = self.cluster.now_ms + for_ms
        while self.cluster.now_ms < until_ms:
            self.cluster.run(min(IDLE_ROUND_MS, until_ms - self.cluster.now_ms))
            self._analyze()

    def run_tests(
        self, count=1, *, consumer_class=LeavingMember, producer_class=IDEMPOTENT_PRODUCER, group_config=None, topic_config=None
    ) -> None:
        """Run tests side by side, and wait until the next are due. A consumer that cannot leave its group is killed."""
        due_ms = self.cluster.now_ms + count * TEST_INTERVAL_MS
        tests = [_Test(number, History()) for number in range(self.finished_tests, self.finished_tests + count)]
        self._create_topics([test.topic for test in tests], PARTITIONS, {"retention.ms": 600_000})
        for test in tests:
            self._alter_config(CONFIG_GROUP, test.group, group_config)
            self._alter_config(CONFIG_TOPIC, test.topic, topic_config)
        self._produce(tests, producer_class)
        self._consume(tests, consumer_class)
        for test in tests:
            # Kafka keeps the configs of a deleted group.
            self._alter_config(CONFIG_GROUP, test.group, dict.fromkeys(group_config or ()))
        self._delete_groups({test.group for test in tests})
        topics = [{"name": test.topic, "topic_id": None} for test in tests]
        self._admin.request(ApiKey.DELETE_TOPICS, {"topics": topics, "timeout": 30_000}, lambda response: True)
        self.finished_tests += count
        self.idle(max(TEST_INTERVAL_MS / 2, due_ms - self.cluster.now_ms))

    def _produce(self, tests: list[_Test], producer_class) -> None:
        producers = []
        for test in tests:
            shared = TopicPartition(SHARED_TOPIC, test.number % SHARED_PARTITIONS)
            producer = producer_class(self.cluster, test.client_id, test.history, [*test.partitions, shared])
            producer.start()
            producers.append(producer)

        def are_done() -> bool:
            for test, producer in zip(tests, producers, strict=True):
                if len({send.tp for send in test.history.sends}) > PARTITIONS:
                    producer.stop()
            return all(producer.is_done for producer in producers)

        self._run_until(are_done)
        for producer in producers:
            self._close(producer)

    def _consume(self, tests: list[_Test], consumer_class) -> None:
        consumers = [consumer_class(self.cluster, test.client_id, test.group, test.history, test.partitions) for test in tests]
        for consumer in consumers:
            consumer.start()
        self._run_until(lambda: all(test.history.commits or test.history.deliveries for test in tests))
        self.idle(SETTLE_MS)
        for consumer in consumers:
            if isinstance(consumer, LeavingMember):
                consumer.loop.run(consumer.leave)
        self.cluster.run(SETTLE_MS)
        for consumer in consumers:
            self._close(consumer)

    def _analyze(self) -> None:
        self.ledger.settle()
        self.findings.examine()
        self.on_round(self.wall_ms())
        self._analyzed_ms = self.cluster.now_ms

    def _run_until(self, condition: Callable[[], object]) -> None:
        deadline_ms = self.cluster.now_ms + 120_000
        while not condition():
            assert self.cluster.now_ms < deadline_ms, "timed out"
            self.cluster.run(10)
            if self.cluster.now_ms - self._analyzed_ms >= BUSY_ROUND_MS:
                self._analyze()

    def _close(self, client) -> None:
        client.loop.run(self.cluster.network.hang_up, (client.loop,))
        client.close()
        self.cluster.closers.remove(client.close)

    def _create_topics(self, names: list[str], partitions: int, config: dict[str, object]) -> None:
        configs = [{"name": name, "value": str(value)} for name, value in config.items()]
        topics = [{"name": name, "num_partitions": partitions, "replication_factor": 3, "configs": configs} for name in names]
        self._admin.request(ApiKey.CREATE_TOPICS, {"topics": topics, "timeout": 30_000}, lambda response: True)
        self._run_until(lambda: all(self.cluster.is_led(name, index) for name in names for index in range(partitions)))

    def _alter_config(self, resource_type: int, name: str, config: dict[str, object] | None) -> None:
        if config:
            done = []
            self._admin.alter_config(resource_type, name, config, lambda: done.append(name))
            self._run_until(lambda: done)

    def _delete_groups(self, groups: set[str]) -> None:
        def answered(response):
            groups.difference_update(result.group_id for result in response.results if result.error_code == Errors.NONE)
            return not groups

        # Each attempt goes to a random broker, which deletes the groups that it coordinates.
        self._admin.request(ApiKey.DELETE_GROUPS, {"groups_names": sorted(groups)}, answered, within_ms=120_000)
        self._run_until(lambda: not groups)


@contextmanager
def virtual_suite(directory: Path, config: dict[str, object] | None = None, capture_mb: float = CAPTURE_MB) -> Iterator[VirtualSuite]:
    """Start the cluster. Within the ``with`` block, the ``time`` module gives its virtual time."""
    suite = VirtualSuite(directory, config or {}, capture_mb)

    def monotonic_s() -> float:
        return suite.cluster.now_ms / 1000

    with ExitStack() as stack:
        stack.enter_context(patch.object(time, "time", lambda: suite.wall_ms() / 1000))
        stack.enter_context(patch.object(time, "monotonic", monotonic_s))
        stack.enter_context(patch.object(running_clock, "_state", memoryview(bytearray(16)).cast("d")))
        stack.enter_context(patch.object(running_clock, "_gap_s", math.inf))
        stack.callback(suite.cluster.close)
        suite.start()
        yield suite
