"""A small project for the manual's pictures: services that pass orders on, one of which hangs at a malformed record."""

import json
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from itertools import count, takewhile
from typing import Any, Final, NamedTuple

from confluent_kafka import Consumer, Message, Producer, TopicPartition

ORDER_INTERVAL_S: Final = 0.25
MALFORMED: Final = b'{"order_id": "ORD-10212", "total": 12,50}'


class Service(NamedTuple):
    name: str
    source: str
    target: str = ""
    parses_json: bool = False

    def can_handle(self, message: Message) -> bool:
        return not self.parses_json or message.value() != MALFORMED


SERVICES: Final = (
    Service("billing", "orders", "invoices", parses_json=True),
    Service("warehouse", "orders", "shipments"),
    Service("analytics", "orders"),
    Service("accounting", "invoices"),
    Service("mailer", "shipments"),
)
TOPICS: Final = ("orders", "invoices", "shipments")


class Shop:
    """The running services. Each is known by its client ID."""

    def __init__(self, bootstrap_servers: str) -> None:
        self.is_closing = threading.Event()
        self.has_bad_order = threading.Event()
        self._bootstrap_servers = bootstrap_servers

    def take_orders(self) -> None:
        with self._producer("shop") as producer:
            for number in count(10_000):
                value = json.dumps({"order_id": f"ORD-{number}", "total": number % 90 + 5}).encode()
                if self.has_bad_order.is_set():
                    self.has_bad_order.clear()
                    value = MALFORMED
                producer.produce("orders", value, f"customer-{number % 40}")
                producer.poll(0)
                if self.is_closing.wait(ORDER_INTERVAL_S):
                    return

    def serve(self, service: Service) -> None:
        config = self._config(service.name) | {"group.id": service.name, "auto.offset.reset": "earliest", "enable.auto.commit": False}
        with closing(Consumer(config)) as consumer, self._producer(service.name) as producer:
            consumer.subscribe([service.source])
            while not self.is_closing.is_set():
                messages = consumer.consume(20, timeout=1)
                handled = list(takewhile(service.can_handle, messages))
                if service.target:
                    for message in handled:
                        producer.produce(service.target, message.value(), message.key())
                    producer.flush()
                if handled:
                    offsets = {message.partition(): message.offset() + 1 for message in handled}
                    consumer.commit(offsets=[TopicPartition(service.source, *entry) for entry in offsets.items()], asynchronous=False)
                if len(handled) < len(messages):
                    self.is_closing.wait()

    def _config(self, name: str) -> dict[str, Any]:
        return {"bootstrap.servers": self._bootstrap_servers, "client.id": name, "log_level": 0}

    def _producer(self, name: str) -> Producer:
        return Producer(self._config(name) | {"enable.idempotence": True})


@contextmanager
def running_shop(bootstrap_servers: str) -> Iterator[Shop]:
    """Run the services in threads. Their topics must exist."""
    shop = Shop(bootstrap_servers)
    with ThreadPoolExecutor(len(SERVICES) + 1) as threads:
        runs = [threads.submit(shop.take_orders), *(threads.submit(shop.serve, service) for service in SERVICES)]
        try:
            yield shop
        finally:
            shop.is_closing.set()
    for run in runs:
        run.result()
