"""Tests that slow disks never block a node's event loop."""

import os
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable

import pytest
from confluent_kafka import Producer

from kafkalab import Lab
from kafkalab.engine.telemetry.events import BrokerFenced

PARTITIONS = 60
SYNC_S = 0.01
WAIT_S = 60.0
CONFIG = {
    # Each periodic task runs several times during the test.
    "log.flush.offset.checkpoint.interval.ms": 200,
    "log.flush.start.offset.checkpoint.interval.ms": 200,
    "replica.high.watermark.checkpoint.interval.ms": 200,
    "log.initial.task.delay.ms": 100,
    "log.segment.delete.delay.ms": 100,
}


def produce(servers: str, topic: str, partitions: int) -> None:
    producer = Producer({"bootstrap.servers": servers, "acks": "all", "linger.ms": 5})
    for partition in range(partitions):
        producer.produce(topic, b"x" * 100, partition=partition)
    assert producer.flush(WAIT_S) == 0


@pytest.mark.integration
def test_threads_wait_for_the_disk_and_event_loops_do_not(monkeypatch: pytest.MonkeyPatch) -> None:
    syncs: Counter[str] = Counter()

    def slowly(sync: Callable[[int], None]) -> Callable[[int], None]:
        def slow_sync(fd: int) -> None:
            syncs[threading.current_thread().name.rpartition("-")[0]] += 1
            time.sleep(SYNC_S)
            sync(fd)

        return slow_sync

    with Lab(brokers=2, controllers=1, config=CONFIG) as lab:
        reader = lab.hub.open_reader()
        # Startup and elections intentionally sync on the event loop, because no other work is allowed until they finish.
        for name in ("fsync", "fdatasync"):
            if hasattr(os, name):
                monkeypatch.setattr(os, name, slowly(getattr(os, name)))
        lab.create_topic("many", partitions=PARTITIONS)
        lab.create_topic("safe", partitions=1, config={"flush.messages": 1})
        produce(lab.bootstrap_servers, "many", PARTITIONS)
        produce(lab.bootstrap_servers, "safe", 1)
        lab.delete_topic("many")
        lab.stop(2)
        fenced = [event for event in reader.drain()[0] if isinstance(event, BrokerFenced)]
    assert [(event.broker_id, event.cause) for event in fenced] == [(2, "controlled shutdown")]
    assert set(syncs) == {"kafkalab-disk-1", "kafkalab-disk-2", "kafkalab-disk-101"}
    # Windows cannot sync directories.
    syncs_min = PARTITIONS if sys.platform == "win32" else 2 * PARTITIONS
    assert min(syncs["kafkalab-disk-1"], syncs["kafkalab-disk-2"]) > syncs_min
