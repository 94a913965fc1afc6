"""Measures how long large consumer groups take to stabilize, and how long a new coordinator takes to start serving their offsets.

Part of bench.py (``--only coordinators``). The benchmark uses only the wire protocol, so Apache Kafka is measured in the same way.
"""

import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

from confluent_kafka import Consumer
from confluent_kafka.admin import AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource

from kafkalab.engine.protocol.apis import ApiKey
from tests.benchmarks.storage import Load
from tests.benchmarks.table import Side, Table
from tests.support.clients.raw_client import RawClient

TOPIC = "wide"
OFFSETS_TOPIC = "__consumer_offsets"
PARTITIONS = 1_000
MEMBERS = 100
GROUPS = 100
HEARTBEAT_MS = 100
"""Members learn of a rebalance on their next heartbeat, so the default interval of 3 or 5 s would dominate the measurement."""
WAIT_S = 120
SETTINGS = {
    # One coordinator has all offsets.
    "offsets.topic.num.partitions": "1",
    "group.initial.rebalance.delay.ms": "0",
    "group.consumer.heartbeat.interval.ms": str(HEARTBEAT_MS),
    "group.consumer.min.heartbeat.interval.ms": str(HEARTBEAT_MS),
}


def measure(table: Table, load: Load, bootstrap: str, *, side: Side) -> None:
    """Run the group benchmarks. The cluster must have three brokers and use :data:`SETTINGS`."""
    load("create", bootstrap, TOPIC, str(PARTITIONS), "1")
    load("commits", bootstrap, TOPIC, "1", "10", "1")  # Creates the offsets topic.
    admin = AdminClient({"bootstrap.servers": bootstrap, "log_level": 3})
    entry = ConfigEntry("consumer.assignment.interval.ms", "0", incremental_operation=AlterConfigOpType.SET)
    for done in admin.incremental_alter_configs([ConfigResource("group", "eager", incremental_configs=[entry])]).values():
        done.result(WAIT_S)
    for group, settings, name in (
        ("classic", {"heartbeat.interval.ms": HEARTBEAT_MS}, "classic protocol"),
        ("consumer", {"group.protocol": "consumer"}, "consumer protocol (KIP-848)"),
        ("eager", {"group.protocol": "consumer"}, "consumer protocol without an assignment interval"),
    ):
        seconds = _settle({"bootstrap.servers": bootstrap, "group.id": group, **settings})
        table.add(f"{MEMBERS} members settle on {PARTITIONS:,} partitions: {name}", "s", seconds, side=side)
    table.add(f"a coordinator takes over {GROUPS * PARTITIONS:,} offsets", "s", _take_over(admin), side=side)


def _seconds_until(is_done: Callable[[], bool]) -> float:
    started = time.monotonic()
    while not is_done():
        assert time.monotonic() - started < WAIT_S
        time.sleep(0.01)
    return time.monotonic() - started


def _settle(settings: dict[str, object]) -> float:
    """Subscribe consumers that are already connected, and return the seconds until each has been assigned its share of the partitions."""
    consumers = [Consumer({**settings, "enable.auto.commit": False, "log_level": 3}) for _ in range(MEMBERS)]
    owned: dict[Consumer, set[int]] = {consumer: set() for consumer in consumers}

    def is_settled() -> bool:
        for consumer in consumers:
            consumer.poll(0)
        return all(len(own) == PARTITIONS // MEMBERS for own in owned.values()) and len(set().union(*owned.values())) == PARTITIONS

    try:
        for consumer in consumers:
            consumer.list_topics(TOPIC, timeout=WAIT_S)
        started = time.monotonic()
        for consumer in consumers:
            consumer.subscribe(
                [TOPIC],
                on_assign=lambda member, given: owned[member].update(partition.partition for partition in given),
                on_revoke=lambda member, taken: owned[member].difference_update(partition.partition for partition in taken),
            )
        _seconds_until(is_settled)
        return time.monotonic() - started
    finally:
        with ThreadPoolExecutor(MEMBERS) as pool:
            list(pool.map(Consumer.close, consumers))


def _take_over(admin: AdminClient) -> float:
    """Request a new leader for the offsets partition, and return the seconds until the new leader serves the last offset."""
    metadata = admin.list_topics(OFFSETS_TOPIC, timeout=WAIT_S)
    partition = metadata.topics[OFFSETS_TOPIC].partitions[0]
    replicas = sorted(partition.replicas, key=lambda broker_id: broker_id == partition.leader)
    with ExitStack() as stack:
        new, _, old = (stack.enter_context(RawClient(f"{broker.host}:{broker.port}")) for broker in map(metadata.brokers.get, replicas))
        offsets = [{"partition_index": index, "committed_offset": 7, "committed_metadata": ""} for index in range(PARTITIONS)]
        for number in range(GROUPS):
            commit = {"group_id": f"reader-{number}", "member_id": "", "topics": [{"name": TOPIC, "partitions": offsets}]}
            assert not any(result.error_code for result in old.ask(ApiKey.OFFSET_COMMIT, 8, commit).topics[0].partitions)
        moved = {"name": OFFSETS_TOPIC, "partitions": [{"partition_index": 0, "replicas": replicas}]}
        old.ask(ApiKey.ALTER_PARTITION_REASSIGNMENTS, 0, {"timeout": 30_000, "topics": [moved]})

        def is_served() -> bool:
            last = {"group_id": f"reader-{GROUPS - 1}", "topics": [{"name": TOPIC, "partition_indexes": [PARTITIONS - 1]}]}
            response = new.ask(ApiKey.OFFSET_FETCH, 7, last)
            return not response.error_code and response.topics[0].partitions[0].committed_offset == 7

        started = time.monotonic()
        elected = [{"topic": OFFSETS_TOPIC, "partitions": [0]}]
        old.ask(ApiKey.ELECT_LEADERS, 2, {"election_type": 0, "topic_partitions": elected, "timeout": 30_000})
        _seconds_until(is_served)
        return time.monotonic() - started
