"""Four services for the manual's pictures. The first argument selects one, and billing crashes on an order without a total."""

import json
import logging
import os
import sys
import time
from collections.abc import Iterator
from itertools import count
from typing import Any

from confluent_kafka import Consumer, Producer

name = sys.argv[1]
logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
log = logging.getLogger(f"shop.{name}")
config: dict[str, Any] = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "log_level": 3}
producer = Producer(config)


def send(topic: str, order: dict[str, Any]) -> None:
    producer.produce(topic, json.dumps(order), order["id"])
    producer.flush()


def orders_in(topic: str) -> Iterator[dict[str, Any]]:
    consumer = Consumer(config | {"group.id": name, "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe([topic])
    while True:
        message = consumer.poll(1)
        if message is not None and not message.error():
            yield json.loads(message.value() or b"")
            consumer.commit(message=message, asynchronous=False)


if name == "checkout":
    for number in count(10_200):
        send("orders", {"id": f"ORD-{number}", "amount" if number == 10_212 else "total": number % 90 + 5})
        log.info("Order ORD-%d accepted", number)
        time.sleep(2)
elif name == "billing":
    for order in orders_in("orders"):
        send("invoices", {"id": order["id"], "due": order["total"]})
        log.info("Invoice for %s sent", order["id"])
elif name == "warehouse":
    for order in orders_in("orders"):
        send("shipments", {"id": order["id"]})
        log.info("%s is packed", order["id"])
else:
    for order in orders_in("shipments"):
        log.info("Shipping notice for %s sent", order["id"])
