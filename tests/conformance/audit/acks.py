"""Writes invoices with a given client library and ``acks`` config. It handles every error that its library reports.

Usage: ``acks.py LIBRARY ACKS COUNT`` writes that many invoices and exits, and ``acks.py LIBRARY ACKS copy`` copies orders forever.
"""

import asyncio
import logging
import os
import sys
import time

SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
LIBRARY, ACKS_TEXT, WORK = sys.argv[1:]
ACKS = ACKS_TEXT if ACKS_TEXT == "all" else int(ACKS_TEXT)
NUMBERS = [] if WORK == "copy" else [b"%d" % number for number in range(int(WORK))]
GROUP = {"group_id": "billing", "auto_offset_reset": "earliest", "enable_auto_commit": False}
INTERVAL_S = 0.03


def with_confluent_kafka() -> None:
    from confluent_kafka import Consumer, KafkaException, Producer

    producer = Producer({"bootstrap.servers": SERVERS, "acks": ACKS})

    def write(key: bytes) -> None:
        producer.produce("invoices", b"invoice", key, on_delivery=lambda error, _: error and sys.exit(str(error)))
        producer.flush()

    for number in NUMBERS:
        time.sleep(INTERVAL_S)
        write(number)
    if NUMBERS:
        return
    consumer = Consumer({"bootstrap.servers": SERVERS} | {name.replace("_", "."): value for name, value in GROUP.items()})
    consumer.subscribe(["orders"])
    while True:
        order = consumer.poll()
        if not order.error():
            write(order.key())
            try:
                consumer.commit(order, asynchronous=False)
            except KafkaException:
                logging.exception("The commit failed")


def with_kafka_python() -> None:
    from kafka import KafkaConsumer, KafkaProducer
    from kafka.errors import KafkaError

    producer = KafkaProducer(bootstrap_servers=SERVERS, acks=ACKS, enable_idempotence=False)

    def write(key: bytes) -> None:
        while True:
            try:
                producer.send("invoices", b"invoice", key).get()
                return
            except KafkaError:
                logging.exception("The write failed")

    for number in NUMBERS:
        time.sleep(INTERVAL_S)
        write(number)
    if NUMBERS:
        producer.close()
        return
    consumer = KafkaConsumer("orders", bootstrap_servers=SERVERS, **GROUP)
    for order in consumer:
        write(order.key)
        try:
            consumer.commit()
        except KafkaError:
            logging.exception("The commit failed")


async def with_aiokafka() -> None:
    from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
    from aiokafka.errors import KafkaError

    async def write(key: bytes) -> None:
        while True:
            try:
                await producer.send_and_wait("invoices", b"invoice", key)
                return
            except KafkaError:
                logging.exception("The write failed")

    async with AIOKafkaProducer(bootstrap_servers=SERVERS, acks=ACKS) as producer:
        for number in NUMBERS:
            await asyncio.sleep(INTERVAL_S)
            await write(number)
        if NUMBERS:
            return
        async with AIOKafkaConsumer("orders", bootstrap_servers=SERVERS, **GROUP) as consumer:
            async for order in consumer:
                await write(order.key)
                try:
                    await consumer.commit()
                except KafkaError:
                    logging.exception("The commit failed")


if LIBRARY == "aiokafka":
    asyncio.run(with_aiokafka())
elif LIBRARY == "kafka-python":
    with_kafka_python()
else:
    with_confluent_kafka()
