"""Writes invoices on four threads. The buggy version commits each order when it is done, so a fast order commits past a slow one."""

import logging
import os
import queue
import sys
import time
from concurrent.futures import ThreadPoolExecutor, wait

from confluent_kafka import Consumer, KafkaException, Message, Producer

IS_BUGGY = sys.argv[1] == "buggy"
SERVERS = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
SLOW_ORDER = b"20"

consumer = Consumer({**SERVERS, "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False})
producer = Producer({**SERVERS, "enable.idempotence": True, "socket.timeout.ms": 10_000, "message.timeout.ms": 0})
done: queue.SimpleQueue[Message] = queue.SimpleQueue()


def bill(order: Message) -> None:
    if order.key() == SLOW_ORDER:
        time.sleep(3)
    producer.produce("invoices", b"invoice", order.key())
    producer.flush()
    done.put(order)


consumer.subscribe(["orders"])
with ThreadPoolExecutor(4) as pool:
    while True:
        tasks = [pool.submit(bill, order) for order in consumer.consume(20, 0.1) if not order.error()]
        if not IS_BUGGY:
            wait(tasks)
        try:
            while not done.empty():
                order = done.get()
                if IS_BUGGY:
                    consumer.commit(order, asynchronous=False)
            if tasks and not IS_BUGGY:
                consumer.commit(asynchronous=False)
        except KafkaException as error:
            logging.warning("The next commit will cover these orders: %s", error)
