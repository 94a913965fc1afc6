"""Generates the traffic of a realistic project: 40 topics, 10 producers, and 15 consumers in 12 groups.

python tests/benchmarks/project_traffic.py BOOTSTRAP [--idle]

Each producer writes one record per second, or only one record with ``--idle``. The clients use librdkafka's default timing and client id.
"""

import json
import sys
import time
from itertools import count, product

from confluent_kafka import Consumer, Producer
from confluent_kafka.admin import AdminClient, NewTopic

ENTITIES = ("booking", "flight", "passenger", "baggage", "crew", "gate", "fare", "seat", "meal", "invoice")
EVENTS = ("requested", "confirmed", "changed", "rejected")
TOPICS = [f"org.example.airline.{entity}-{event}.v2" for event, entity in product(EVENTS, ENTITIES)]
CONSUMERS, GROUPS = 15, 12


def main(bootstrap: str, *, is_idle: bool) -> None:
    config = {"bootstrap.servers": bootstrap, "log_level": 0}
    admin = AdminClient(config)
    for future in admin.create_topics([NewTopic(name, num_partitions=3, replication_factor=3) for name in TOPICS]).values():
        future.result()
    del admin
    producers = {topic: Producer(config) for topic in TOPICS[: len(ENTITIES)]}
    consumers = []
    for number in range(CONSUMERS):
        group = number % GROUPS
        consumer = Consumer({**config, "group.id": f"airline-operations-service-{group}", "auto.offset.reset": "earliest"})
        consumer.subscribe([TOPICS[group], TOPICS[-1 - group]])
        consumers.append(consumer)
    for sequence in count():
        for topic, producer in producers.items():
            if sequence == 0 or not is_idle:
                producer.produce(topic, key=f"trip-{sequence}", value=json.dumps({"trip": sequence}))
            producer.poll(0)
        for consumer in consumers:
            consumer.consume(num_messages=100, timeout=0)
        time.sleep(1)


if __name__ == "__main__":
    main(sys.argv[1], is_idle="--idle" in sys.argv)
