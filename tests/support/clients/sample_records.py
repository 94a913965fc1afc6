"""Sample records written by librdkafka, for the record-reading tests and benchmark."""

import json
from collections.abc import Iterable, Iterator
from typing import Any

from confluent_kafka import Producer

from kafkalab import Lab


def produce(lab: Lab, topic: str, records: Iterable[dict[str, Any]], settings: dict[str, Any] | None = None) -> None:
    """Each record is the arguments of ``Producer.produce``."""
    failures = []
    producer = Producer(
        {
            "bootstrap.servers": lab.bootstrap_servers,
            "enable.idempotence": True,
            "message.max.bytes": 30_000_000,
            "queue.buffering.max.messages": 0,
            "delivery.report.only.error": True,
            "on_delivery": lambda error, _: failures.append(error),
            **(settings or {}),
        }
    )
    producer.list_topics(topic, 60)
    for record in records:
        producer.produce(topic, **record)
    assert producer.flush(60) == 0 and not failures, failures[:1]


def orders(count: int, first_ms: int) -> Iterator[dict[str, Any]]:
    """Generate orders. Order n has key ``order-n``, amount n, a timestamp n seconds after the first, and partition n mod 3."""
    for number in range(count):
        value = json.dumps({"amount": number, "items": [{"sku": f"SKU-{number % 100}"}]})
        place = {"partition": number % 3, "timestamp": first_ms + 1000 * number}
        yield {"key": f"order-{number}", "value": value, "headers": {"source": "web"}, **place}
