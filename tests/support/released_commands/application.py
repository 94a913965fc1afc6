"""A correct application that stands in for the programs in documented commands.

If the command has a feed, it copies orders to invoices and to a table forever. Otherwise, it writes a few orders and exits.
"""

import logging
import os
import sys
import time

from confluent_kafka import Consumer, KafkaException, Producer

COMMAND = os.environ["DOCUMENTED_COMMAND"]
REPORTS_HEALTH = COMMAND.endswith("billing-service")
COMMON = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "socket.timeout.ms": 10_000}
producer = Producer({**COMMON, "enable.idempotence": True, "message.timeout.ms": 0})


def write(topic: str, value: bytes, key: bytes | None = None) -> None:
    producer.produce(topic, value, key, on_delivery=lambda error, _: error and sys.exit(str(error)))


def serve() -> None:
    consumer = Consumer({**COMMON, "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    reported_at = 0.0
    while True:
        orders = [order for order in consumer.consume(100, 0.5) if not order.error()]
        with open("table", "ab") as table:
            for order in orders:
                write("invoices", order.value(), order.key())
                table.write(order.value() + b"\n")
        if REPORTS_HEALTH and time.monotonic() > reported_at + 1:
            write("health", b"alive")
            reported_at = time.monotonic()
        producer.flush()
        if orders:
            try:
                consumer.commit(asynchronous=False)
            except KafkaException as error:
                logging.warning("The next commit covers these offsets: %s", error)


if "--feed" in COMMAND:
    serve()
for number in range(5):
    write("orders", b"order %d" % number)
producer.flush()
