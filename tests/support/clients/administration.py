"""Helpers for administration tests. They create consumers, as well as topics whose records have known ages."""

import time
from collections.abc import Callable

from confluent_kafka import Consumer

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import check
from kafkalab.client.groups import committed_offsets
from kafkalab.client.metadata import by_topic
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import Record, build_batch

HOUR_MS = 3_600_000
CONFIG = {
    "offsets.topic.num.partitions": 1,
    "group.initial.rebalance.delay.ms": 0,
    "group.consumer.min.heartbeat.interval.ms": 100,
    "group.consumer.heartbeat.interval.ms": 100,
    "broker.session.timeout.ms": 60_000,
    "replica.fetch.backoff.ms": 50,
}


def client_of(lab: Lab) -> KafkaClient:
    return KafkaClient(lab.bootstrap_servers, "kafkalab-window-test", timeout_s=60, request_timeout_s=60)


def until(condition: Callable[[], object], client: KafkaClient) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        client.pause(0.02)


def write(client: KafkaClient, partition: TopicPartition, records: list[Record]) -> None:
    topics = by_topic([(partition, {"index": partition.partition, "records": build_batch(records)})], partitions="partition_data")

    def attempt() -> None:
        response = client.send(client.leader(partition), ApiKey.PRODUCE, {"acks": -1, "timeout": 50_000, "topic_data": topics})
        check(response.responses[0].partition_responses[0].error_code)

    client.retry(attempt)


def hourly_topic(lab: Lab, name: str, partitions: int = 2, replication_factor: int = 1, value_bytes: int = 10) -> None:
    """Create a topic with five segments per partition and ten records per segment. The segments are 4.5, 3.5, 2.5, 1.5 and 0.5 hours
    old.
    """
    lab.create_topic(name, partitions, replication_factor, {"segment.ms": HOUR_MS // 2})
    oldest_ms = int(time.time() * 1000 - 4.5 * HOUR_MS)
    with client_of(lab) as client:
        for number in range(partitions):
            for hour in range(5):
                records = [Record(offset, oldest_ms + hour * HOUR_MS, b"key", bytes(value_bytes)) for offset in range(10)]
                write(client, TopicPartition(name, number), records)


def offsets_of(lab: Lab, group: str) -> dict[str, int]:
    with client_of(lab) as client:
        return {str(partition): position.offset for partition, position in committed_offsets(client, group).items()}


def consumer(lab: Lab, group: str, topic: str, name: str, protocol: str = "range") -> Consumer:
    """``protocol`` is ``consumer``, or the name of a classic assignor."""
    classic: dict[str, str | int] = {"partition.assignment.strategy": protocol, "heartbeat.interval.ms": 100}
    common: dict[str, str | int] = {"bootstrap.servers": lab.bootstrap_servers, "group.id": group, "client.id": name, "log_level": 0}
    made = Consumer({**common, "enable.auto.commit": False, **({"group.protocol": protocol} if protocol == "consumer" else classic)})
    made.subscribe([topic])
    return made
