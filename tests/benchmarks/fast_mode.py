"""Measures what a test waits for, with and without ``--fast``, beside Apache Kafka, kfake and librdkafka's mock cluster.

python -m tests.benchmarks.fast_mode [--runs 3] [--default-clients] [--only NAME ...]
"""

import argparse
import os
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from functools import partial
from pathlib import Path
from statistics import median
from typing import NamedTuple

from confluent_kafka import Consumer, KafkaException, Producer
from confluent_kafka.admin import AdminClient, NewTopic

from kafkalab import Lab
from tests.benchmarks import kfake
from tests.support.apache import apache_kafka

WAIT_S = 60
TOPIC = "orders"
SHORT_WAITS = {
    "retry.backoff.ms": 10,
    "retry.backoff.max.ms": 50,
    "reconnect.backoff.ms": 10,
    "reconnect.backoff.max.ms": 50,
    "topic.metadata.refresh.interval.ms": 100,
    "fetch.wait.max.ms": 50,
}
"""The settings that the manual recommends for tests."""


class Cluster(NamedTuple):
    servers: str
    started_s: float
    kill: Callable[[int], None] | None = None
    creates_topics: bool = True
    """Whether it has the CreateTopics API."""


@contextmanager
def served(*options: str) -> Iterator[Cluster]:
    command = [sys.executable, "-m", "kafkalab", "serve", "--port", "0", "--brokers", "1", "--controllers", "1", "--combined", *options]
    # kio imports Hypothesis if it is installed, which it is only for development.
    environment = {**os.environ, "PYTHONPATH": str(Path(__file__).parents[1] / "support" / "not_for_children")}
    started_s = time.monotonic()
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as process:
        try:
            ready = next(line for line in process.stdout if line.startswith("READY"))
            yield Cluster(ready.split()[1].removeprefix("bootstrap="), started_s)
        finally:
            process.terminate()


@contextmanager
def in_this_process(*, fast: bool) -> Iterator[Cluster]:
    started_s = time.monotonic()
    with Lab(fast=fast) as lab:
        yield Cluster(lab.bootstrap_servers, started_s, lab.kill)


@contextmanager
def of_apache(brokers: int) -> Iterator[Cluster]:
    with tempfile.TemporaryDirectory() as directory, apache_kafka.ApacheKafka(Path(directory), brokers) as kafka:
        yield Cluster(kafka.bootstrap_servers, time.monotonic() - kafka.seconds_since_start, lambda node: kafka.processes[node].kill())
        for process in kafka.processes.values():
            process.kill()


@contextmanager
def of_kfake(program: str) -> Iterator[Cluster]:
    started_s = time.monotonic()
    with kfake.running(program, 1) as servers:
        yield Cluster(servers, started_s)


@contextmanager
def of_librdkafka() -> Iterator[Cluster]:
    started_s = time.monotonic()
    with Producer({"test.mock.num.brokers": 1, "log_level": 0}) as owner:
        (broker,) = owner.list_topics(timeout=WAIT_S).brokers.values()
        yield Cluster(f"{broker.host}:{broker.port}", started_s, creates_topics=False)


def create_topic(config: dict, replicas: int) -> None:
    admin = AdminClient(config)
    deadline = time.monotonic() + WAIT_S
    while True:
        try:
            return admin.create_topics([NewTopic(TOPIC, 4, replicas)])[TOPIC].result(WAIT_S)
        except KafkaException:
            # Apache Kafka's other brokers may still be starting.
            if time.monotonic() > deadline:
                raise
            time.sleep(0.05)


def write(producer: Producer) -> None:
    errors = []
    producer.produce(TOPIC, b"order", partition=0, on_delivery=lambda error, _: errors.append(error))
    producer.flush(WAIT_S)
    assert errors == [None], errors


def subscribed(config: dict, protocol: str) -> closing[Consumer]:
    consumer = Consumer({**config, "group.id": protocol, "group.protocol": protocol, "auto.offset.reset": "earliest"})
    consumer.subscribe([TOPIC])
    return closing(consumer)


def poll_until_assigned(*consumers: Consumer) -> None:
    deadline = time.monotonic() + WAIT_S
    while not all(consumer.assignment() for consumer in consumers):
        assert time.monotonic() < deadline, "a member got no partitions"
        for consumer in consumers:
            consumer.poll(0.005)


def first_steps(cluster: Cluster, config: dict) -> Iterator[tuple[str, float]]:
    if cluster.creates_topics:
        create_topic(config, 1)
    with Producer(config) as producer:
        write(producer)
        yield "start to first write", time.monotonic() - cluster.started_s
    began_s = time.monotonic()
    with subscribed(config, "classic") as consumer:
        assert consumer.poll(WAIT_S).value() == b"order"
        yield "first record through a group", time.monotonic() - began_s
    with subscribed(config, "consumer") as first:
        poll_until_assigned(first)
        began_s = time.monotonic()
        with subscribed(config, "consumer") as second:
            poll_until_assigned(first, second)
            yield "second KIP-848 member", time.monotonic() - began_s


def failover(cluster: Cluster, config: dict) -> Iterator[tuple[str, float]]:
    create_topic(config, 3)
    with Producer(config) as producer:
        write(producer)
        leader_id = producer.list_topics(TOPIC, WAIT_S).topics[TOPIC].partitions[0].leader
        began_s = time.monotonic()
        cluster.kill(leader_id)
        write(producer)
        yield "kill to next write", time.monotonic() - began_s


def main() -> None:
    names = ["KafkaLab", "fast", "Kafka", "kfake", "mock"]
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--default-clients", action="store_true", help="keep librdkafka's default settings")
    parser.add_argument("--only", nargs="+", choices=names, default=names)
    options = parser.parse_args()
    config = {"log_level": 0} if options.default_clients else {"log_level": 0, **SHORT_WAITS}
    results = defaultdict(list)
    with ExitStack() as stack:
        program = stack.enter_context(kfake.built()) if "kfake" in options.only else ""
        trials = {
            "KafkaLab": {first_steps: served, failover: partial(in_this_process, fast=False)},
            "fast": {first_steps: partial(served, "--fast"), failover: partial(in_this_process, fast=True)},
            "Kafka": {first_steps: partial(of_apache, 1), failover: partial(of_apache, 3)},
            "kfake": {first_steps: partial(of_kfake, program)},
            "mock": {first_steps: of_librdkafka},
        }
        for name in options.only * options.runs:
            for measure, start in trials[name].items():
                with start() as cluster:
                    for wait, seconds in measure(cluster, {**config, "bootstrap.servers": cluster.servers}):
                        results[wait, name].append(seconds)
    for (wait, name), times in sorted(results.items()):
        print(f"{wait:30}{name:10}{median(times):6.2f} s  ({min(times):.2f} to {max(times):.2f})")


if __name__ == "__main__":
    main()
