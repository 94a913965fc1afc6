"""Measures the broker overhead of TLS and SASL, and the impact of a flood of failed logins: ``python -m
tests.benchmarks.secured_listeners``.
"""

import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path

import psutil
from confluent_kafka import Consumer, Producer, TopicPartition

from kafkalab import Lab
from kafkalab.client.connection import ClientConnection
from kafkalab.client.errors import AuthenticationFailed
from kafkalab.client.security import ClientSecurity
from tests.support.clients.consuming import take
from tests.support.clusters.secured_listeners import Failures, address, librdkafka, login, server_settings
from tests.support.waiting import WAIT_S

RECORD = bytes(100_000)
RECORDS = 2_000
LOGINS = 3_000


@contextmanager
def measured(lab: Lab, what: str) -> Iterator[None]:
    broker = psutil.Process(lab.describe().node(1).pid)
    seconds, memory = sum(broker.cpu_times()[:2]), broker.memory_info().rss
    yield
    seconds, memory = sum(broker.cpu_times()[:2]) - seconds, broker.memory_info().rss - memory
    print(f"{what}: {seconds:.2f} s of broker CPU time, {memory / 1e6:+.0f} MB")


def records(lab: Lab, listener: str, properties: dict[str, str]) -> None:
    lab.create_topic(listener, partitions=1)
    settings, size = librdkafka(lab, listener, properties), f"{RECORDS * len(RECORD) / 1e6:.0f} MB"
    with measured(lab, f"{listener}, {size} produced"):
        producer = Producer(settings)
        for _ in range(RECORDS):
            producer.produce(listener, RECORD)
        assert producer.flush(WAIT_S) == 0
    with (
        measured(lab, f"{listener}, {size} fetched"),
        closing(Consumer({**settings, "group.id": "reader", "enable.auto.commit": False})) as consumer,
    ):
        consumer.assign([TopicPartition(listener, 0, 0)])
        take(consumer, RECORDS)


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        settings = server_settings(Path(folder), PLAINTEXT="PLAINTEXT", SASL_SSL="SASL_SSL") | {
            "connection.failed.authentication.delay.ms": "0"
        }
        with Lab(brokers=1, controllers=1, combined=True, isolation="process", config=settings) as lab:
            records(lab, "PLAINTEXT", {})
            records(lab, "SASL_SSL", login(protocol="SASL_SSL"))
            failures, server, wrong = Failures(lab), address(lab, "SASL_SSL"), ClientSecurity(login(protocol="SASL_SSL", password="wrong"))
            with measured(lab, f"{LOGINS} failing logins over TLS"):
                for _ in range(LOGINS):
                    with suppress(AuthenticationFailed):
                        ClientConnection(server, "benchmark", WAIT_S, security=wrong)
            print(f"lines in the log: {len(failures.seen)}")


if __name__ == "__main__":
    main()
