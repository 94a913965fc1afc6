"""Copies orders to invoices forever, with no error handling."""

import os

from confluent_kafka import Consumer, Producer

COMMON = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "billing"}

# With fetch.min.bytes, fetches return several records even if the consumer keeps up, so committing each record is always wasteful.
consumer = Consumer(
    {**COMMON, "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False, "fetch.min.bytes": 10_000}
)
producer = Producer(COMMON)
consumer.subscribe(["orders"])
while True:
    if (order := consumer.poll(1)) is not None:
        producer.produce("invoices", order.value())
        if producer.flush(3):
            raise SystemExit("an invoice was not written")
        consumer.commit(order, asynchronous=False)
