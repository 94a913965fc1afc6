"""Judges twelve groups with known behavior on Apache Kafka, and then restarts its brokers one by one."""

# ruff: noqa: T201

import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, suppress
from pathlib import Path
from typing import Any, Final

import pytest
from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

from kafkalab.analysis.telemetry.group_statuses import GroupStatusKey
from kafkalab.client.connection import ClientConnection
from kafkalab.cluster.attached.host import AttachedCluster
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.telemetry.hub import TelemetryHub
from tests.support.apache.apache_kafka import CLUSTER_ID, missing
from tests.support.apache.apache_nodes import ApacheNode, ApacheProcess
from tests.support.ports import free_port
from tests.support.waiting import wait_for

pytestmark = pytest.mark.skipif(missing() is not None, reason="needs Java and Maven")

HEALTHY: Final = ("healthy", "idle", "bursty", "transactional")
EXPECTED: Final = {
    "abandoned": "abandoned",
    "slow": "falling-behind",
    "hung": "stuck",
    "hung-on-one": "stuck",
    "dead": "stopped",
    "rewound": "rewound",
    "rebalancing": "rebalancing",
}
GROUPS: Final = (*HEALTHY, "batch", *EXPECTED)
HANGS_AT: Final = 3
TICK_S: Final = 0.5
_BROKER: Final = {
    "offsets.topic.num.partitions": "3",
    "transaction.state.log.num.partitions": "3",
    "log.cleaner.dedupe.buffer.size": "2097152",
}
_READING: Final = ("API_VERSIONS", "METADATA", "FETCH", "OFFSET_FETCH", "LIST_", "DESCRIBE_", "CONSUMER_GROUP_DESCRIBE")


class Workload:
    """One topic with two partitions for each group, and the clients that give the group its behavior."""

    def __init__(self, address: str) -> None:
        self.stopping = threading.Event()
        self.attached_s = float("inf")
        self._config: dict[str, Any] = {"bootstrap.servers": address, "log_level": 0}

    @property
    def watched_s(self) -> float:
        return time.monotonic() - self.attached_s

    def prepare(self) -> None:
        admin = AdminClient(self._config)
        topics = [NewTopic(name, 2, 3, config={"retention.ms": "-1"}) for name in GROUPS]
        for future in admin.create_topics(topics).values():
            future.result()
        producer = Producer(self._config)
        for name, age_s in (("abandoned", 3 * 86_400), ("hung", 2 * 86_400), ("idle", 600)):
            for number in range(20):
                producer.produce(name, b"{}", partition=number % 2, timestamp=int((time.time() - age_s) * 1000))
        assert producer.flush(60) == 0
        for name in ("abandoned", "rebalancing"):
            with closing(self._consumer(name)) as consumer:
                offsets = [TopicPartition(name, number, 0) for number in (0, 1)]
                wait_for(lambda: consumer.commit(offsets=offsets, asynchronous=False), "a commit")  # noqa: B023

    def jobs(self) -> list[Callable[[], None]]:
        steady = [name for name in GROUPS if name not in ("abandoned", "batch", "rebalancing")]
        return [self._produce, self._batch, self._rebalance, *(lambda name=name: self._consume(name) for name in steady)]  # type: ignore[misc]

    def _consumer(self, name: str, **more: Any) -> Consumer:
        own = {"group.id": name, "auto.offset.reset": "earliest", "enable.auto.offset.store": False}
        return Consumer(self._config | own | more)

    def _produce(self) -> None:
        transactional = Producer(self._config | {"transactional.id": "writer"})
        transactional.init_transactions(60)
        for finish in (transactional.commit_transaction, transactional.abort_transaction):
            transactional.begin_transaction()
            for number in range(6):
                transactional.produce("transactional", b"{}", partition=number % 2)
            transactional.flush(60)
            finish(60)
        producer = Producer(self._config)
        tick = 0
        while not self.stopping.wait(TICK_S):
            counts = dict.fromkeys(("healthy", "batch", "hung", "hung-on-one", "dead", "rewound", "rebalancing"), 2)
            counts |= {"slow": 6, "bursty": 0 if tick % 80 else 300}
            for name, count in counts.items():
                for number in range(count):
                    producer.produce(name, b"{}", partition=number % 2)
            producer.poll(0)
            tick += 1

    def _consume(self, name: str) -> None:
        is_rewound = False
        with closing(self._consumer(name)) as consumer:
            consumer.subscribe([name])
            while not self.stopping.wait(TICK_S) and not (name == "dead" and self.watched_s > 85):
                if name == "rewound" and not is_rewound and self.watched_s > 60:
                    is_rewound = True
                    starts = [TopicPartition(name, number, 0) for number in (0, 1)]
                    for start in starts:
                        consumer.seek(start)
                    # librdkafka's automatic commits never move an offset backward.
                    consumer.commit(offsets=starts, asynchronous=False)
                limit = {"slow": 2, "bursty": 30, "rewound": 4}.get(name, 500)
                for message in consumer.consume(limit, 0):
                    hangs = name == "hung" or (name == "hung-on-one" and message.partition() == 1)
                    if not message.error() and not (hangs and (message.offset() or 0) >= HANGS_AT):
                        with suppress(KafkaException):
                            consumer.store_offsets(message)

    def _batch(self) -> None:
        while not self.stopping.is_set():
            with closing(self._consumer("batch", **{"enable.auto.offset.store": True})) as consumer:
                consumer.subscribe(["batch"])
                consumer.consume(10_000, 5)
            self.stopping.wait(45)

    def _rebalance(self) -> None:
        """A new member joins again and again, and each rebalance waits for the previous member, which no longer polls."""
        members: list[Consumer] = []
        while not self.stopping.is_set():
            members.append(self._consumer("rebalancing", **{"heartbeat.interval.ms": 20_000}))
            members[-1].subscribe(["rebalancing"])
            members[-1].poll(2)
            self.stopping.wait(8)
            if len(members) > 2:
                members.pop(0).close()
        for member in members:
            member.close()


@contextmanager
def _brokers(directory: Path) -> Iterator[list[ApacheProcess]]:
    voters = {100: ("127.0.0.1", free_port())}
    controller = ApacheProcess(directory, CLUSTER_ID, [ApacheNode(100, "controller", voters, port=voters[100][1])])
    brokers = [ApacheProcess(directory, CLUSTER_ID, [ApacheNode(number, "broker", voters, _BROKER)]) for number in (1, 2, 3)]
    with ExitStack() as stack:
        for process in (controller, *brokers):
            stack.enter_context(process)
        for process in (controller, *brokers):
            process.wait_ready()
        yield brokers


@pytest.mark.timeout(900)
def test_twelve_groups_get_their_verdicts_and_a_rolling_restart_marks_no_healthy_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    sent: list[str] = []
    call = ClientConnection.call

    def counting(connection: ClientConnection, api_key: Any, *arguments: Any, **options: Any) -> Any:
        sent.append(ApiKey(api_key).name)
        return call(connection, api_key, *arguments, **options)

    monkeypatch.setattr(ClientConnection, "call", counting)
    hub = TelemetryHub()
    seen: defaultdict[str, dict[str, int]] = defaultdict(dict)

    def look() -> None:
        for key, status in hub.view().of(GroupStatusKey).items():
            is_doubted_mark = status.status != "ok" and not status.is_certain
            verdicts = [status.status + ("?" if is_doubted_mark else ""), *(["rewound"] if status.rewind else [])]
            for verdict in set(verdicts) - seen[key.group_id].keys():
                seen[key.group_id][verdict] = round(workload.watched_s)
                print(f"{workload.watched_s:4.0f} s  {key.group_id}: {verdict}", flush=True)

    def watch() -> None:
        while not workload.stopping.wait(0.2):
            look()

    with _brokers(tmp_path) as brokers, ThreadPoolExecutor(len(GROUPS) + 2) as threads, ExitStack() as stack:
        address = ",".join(f"127.0.0.1:{broker.nodes[0].port}" for broker in brokers)
        workload = Workload(address)
        stack.callback(workload.stopping.set)
        workload.prepare()
        running = [threads.submit(job) for job in workload.jobs()]
        admin = AdminClient({"bootstrap.servers": address, "log_level": 0})
        wait_for(lambda: len(admin.list_consumer_groups().result().valid) == len(GROUPS), "all groups")
        # The age of a record is evidence only if the group was already waiting at it when KafkaLab attached.
        wait_for(lambda: _committed(admin, "hung") == [HANGS_AT, HANGS_AT], "the last commit before the hang")
        workload.attached_s = time.monotonic()
        stack.enter_context(closing(AttachedCluster(address, hub, is_read_only=True)))
        running.append(threads.submit(watch))
        print(f"Attached to {address}", flush=True)
        wait_for(lambda: all(verdict in seen[name] for name, verdict in EXPECTED.items()), "all verdicts", timeout=240)
        stuck = hub.view().get(GroupStatusKey("hung-on-one"))
        for broker in brokers:
            broker.stop()
            broker.start()
            broker.wait_ready()
            wait_for(lambda: _is_in_sync(admin), "all replicas in sync")
        restarted_s = workload.watched_s
        wait_for(lambda: workload.watched_s > restarted_s + 45, "the end of the recovery")
        print(f"{len(sent)} requests, {sent.count('FETCH')} of them Fetch, in {workload.watched_s:.0f} s; restarted by {restarted_s:.0f} s")
    for future in running:
        future.result()

    assert {name: set(seen[name]) for name in HEALTHY} == {name: {"ok"} for name in HEALTHY}
    assert set(seen["batch"]) <= {"ok", "stopped?"}
    assert {name: _certain(seen[name]) for name in EXPECTED} == {name: {verdict} for name, verdict in EXPECTED.items()}
    assert stuck is not None
    assert stuck.record is not None
    assert (stuck.partition, stuck.record.offset) == (1, HANGS_AT)
    assert {name for name in sent if not name.startswith(_READING)} == set()


def _certain(verdicts: Iterable[str]) -> set[str]:
    return {verdict for verdict in verdicts if verdict != "ok" and not verdict.endswith("?")}


def _committed(admin: AdminClient, group: str) -> list[int]:
    offsets = admin.list_consumer_group_offsets([ConsumerGroupTopicPartitions(group)])[group].result()
    return [partition.offset for partition in offsets.topic_partitions]


def _is_in_sync(admin: AdminClient) -> bool:
    topics = admin.list_topics(timeout=5).topics.values()
    return all(len(partition.isrs) == 3 for topic in topics for partition in topic.partitions.values())
