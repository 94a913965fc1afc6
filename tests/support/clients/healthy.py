"""A producer and a consumer with their library's defaults: ``python healthy.py LIBRARY SERVERS TOPIC STOP_FILE``.

They run until STOP_FILE exists, and then shut down gracefully. The group is named after the topic.
"""

import asyncio
import itertools
import sys
import threading
from collections.abc import Iterator
from pathlib import Path

PAUSE_MS = 50
LONG_POLL_MS = 120_000


def keys(stop: Path) -> Iterator[bytes]:
    return itertools.takewhile(lambda _: not stop.exists(), (b"key-%d" % number for number in itertools.count()))


def librdkafka(servers: str, topic: str, stop: Path) -> None:
    from confluent_kafka import Consumer, Producer

    producer, consumer = Producer({"bootstrap.servers": servers}), Consumer({"bootstrap.servers": servers, "group.id": topic})
    consumer.subscribe([topic])
    for key in keys(stop):
        producer.produce(topic, b"value", key)
        producer.poll(0)
        consumer.consume(100, PAUSE_MS / 1000)
    consumer.close()
    producer.flush()


def kafka_python(servers: str, topic: str, stop: Path) -> None:
    from kafka import KafkaConsumer, KafkaProducer

    producer, consumer = KafkaProducer(bootstrap_servers=servers), KafkaConsumer(topic, bootstrap_servers=servers, group_id=topic)
    has_read = threading.Event()

    def write() -> None:
        for number in itertools.count():
            producer.send(topic, b"value", b"key-%d" % number)
            if has_read.wait(PAUSE_MS / 1000):
                return

    writer = threading.Thread(target=write, daemon=True)
    writer.start()
    while not stop.exists():
        # kafka-python 3.0 never applies an assignment that arrives between two polls, so make each poll block until records arrive.
        consumer.poll(LONG_POLL_MS)
    has_read.set()
    writer.join()
    consumer.close()
    producer.close()


async def aiokafka(servers: str, topic: str, stop: Path) -> None:
    from aiokafka import AIOKafkaConsumer, AIOKafkaProducer

    async with (
        AIOKafkaProducer(bootstrap_servers=servers) as producer,
        AIOKafkaConsumer(topic, bootstrap_servers=servers, group_id=topic) as consumer,
    ):
        for key in keys(stop):
            await producer.send(topic, b"value", key)
            await consumer.getmany(timeout_ms=PAUSE_MS)
            await asyncio.sleep(PAUSE_MS / 1000)


if __name__ == "__main__":
    library, servers, topic, stop = sys.argv[1:]
    if running := {"librdkafka": librdkafka, "kafka-python": kafka_python, "aiokafka": aiokafka}[library](servers, topic, Path(stop)):
        asyncio.run(running)
