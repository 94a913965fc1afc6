"""Compares throughput through a Compose relay with direct throughput: ``python -m tests.benchmarks.relay``. Needs network namespaces."""

import subprocess
import sys
import tempfile
import time
from contextlib import closing
from pathlib import Path

from confluent_kafka import Consumer, Producer, TopicPartition

from kafkalab.cluster.containers.compose.cluster import read_compose
from kafkalab.cluster.options import ClusterOptions
from tests.support.namespaces.isolation import isolated
from tests.support.namespaces.network import ProjectNetwork, running
from tests.support.waiting import WAIT_S, wait_for

RECORD = bytes(1_000)
RECORDS = 300_000
RUNS = 5
PROJECT = """
services:
  kafka: {image: apache/kafka, ports: ["9092:9092"], environment: {KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}}
  client: {build: .}
"""


def speed_since(started_s: float) -> str:
    return f"{RECORDS * len(RECORD) / (time.perf_counter() - started_s) / 1e6:.0f} MB/s"


def write(bootstrap: str, topic: str) -> str:
    producer = Producer({"bootstrap.servers": bootstrap, "queue.buffering.max.messages": RECORDS})
    producer.produce(topic, RECORD)
    assert producer.flush(WAIT_S) == 0
    started_s = time.perf_counter()
    for _ in range(RECORDS):
        producer.produce(topic, RECORD)
    assert producer.flush(WAIT_S) == 0
    return speed_since(started_s)


def read(bootstrap: str, topic: str) -> str:
    settings = {"bootstrap.servers": bootstrap, "group.id": topic, "enable.auto.commit": False, "fetch.queue.backoff.ms": 5}
    with closing(Consumer(settings)) as consumer:
        consumer.assign([TopicPartition(topic, 0, 0)])
        assert consumer.consume(1, WAIT_S)
        started_s = time.perf_counter()
        left = RECORDS
        while left:
            left -= len(consumer.consume(min(5_000, left), WAIT_S))
        return speed_since(started_s)


def compare(directory: Path) -> None:
    network = ProjectNetwork("engine", directory)
    (directory / "compose.yaml").write_text(PROJECT, encoding="utf-8")
    cluster = read_compose([directory], ClusterOptions(control=None), environment={}, relay=network.relay_request)
    (relay,) = cluster.relays
    container = network.start_relay(relay)
    paths = (("direct", [], "localhost:9092"), ("relayed", network.add("client").prefix, "kafka:9092"))
    with running(cluster.options) as host:
        wait_for(lambda: network.is_healthy(container, relay), "a healthy relay")
        for run in range(RUNS):
            for name, prefix, bootstrap in paths:
                topic = f"{name}-{run}"
                host.create_topic(topic, partitions=1)
                subprocess.run([*prefix, sys.executable, "-m", __name__, bootstrap, topic], check=True)
                host.delete_topic(topic)


def main() -> None:
    if len(sys.argv) > 1:
        bootstrap, topic = sys.argv[1:]
        print(f"{topic}: writes {write(bootstrap, topic)}, reads {read(bootstrap, topic)}")
        return
    # The isolated process must be able to import the function by its module's real name.
    from tests.benchmarks import relay

    with tempfile.TemporaryDirectory() as directory:
        isolated(relay.compare, Path(directory))


if __name__ == "__main__":
    main()
