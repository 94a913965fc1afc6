"""Reads numbers, and commits only during a slow shutdown."""

import os
import signal
import time
from contextlib import closing

from confluent_kafka import Consumer

signal.signal(signal.SIGTERM, signal.default_int_handler)
topic = os.environ["TOPIC"]
config = {
    "bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
    "group.id": topic,
    "enable.auto.commit": False,
    "auto.offset.reset": "earliest",
}
with closing(Consumer(config)) as consumer:
    consumer.subscribe([topic])
    try:
        while True:
            if (record := consumer.poll(0.2)) is not None:
                amount = int(record.value())  # crashes here
                print(f"charged {amount} in process {os.getpid()}.")  # noqa: T201
    except KeyboardInterrupt:
        time.sleep(1.5)
        consumer.commit(asynchronous=False)
