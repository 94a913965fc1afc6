"""Skips tombstones and incomplete orders, as many programs do. See ``service.py`` for the variables and the output.

Its mode is a list of words:

- ``crash`` or ``hang``: what it does at an unusual order.
- ``auto``: it leaves committing to its library. Otherwise, it commits each order.
- ``noisy``: another thread logs an exception every two seconds.
- ``unfixed``: it also crashes on an order that is not JSON, until the file ``fixed`` exists.
"""

# ruff: noqa: T201

import json
import logging
import os
import threading
import time
from functools import partial
from pathlib import Path

SERVERS = os.environ["BOOTSTRAP_SERVERS"]
NAME = os.environ["SERVICE"]
WORDS = os.environ["MODE"].split("-")
IS_AUTOMATIC = "auto" in WORDS
HANDLES_BAD_JSON = "unfixed" not in WORDS or Path("fixed").exists()
DISCOUNTS = {}


def refresh_rates():
    while True:
        try:
            json.loads("<html>Service unavailable</html>")
        except ValueError:
            logging.getLogger("rates").exception("Cannot refresh the rates")
        time.sleep(2)


def handle(value):
    if value is None:
        return
    try:
        order = json.loads(value)
    except ValueError:
        if not HANDLES_BAD_JSON:
            raise
        return
    if "customer" not in order or not order["unusual"]:
        return
    if "hang" in WORDS:
        print("hanging")
        threading.Event().wait()
    if "crash" in WORDS:
        order["discount"] = DISCOUNTS[order["customer"]]


if "confluent" in NAME:
    from confluent_kafka import Consumer

    settings = {"auto.offset.reset": "earliest", "enable.auto.commit": IS_AUTOMATIC}
    consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": NAME, **settings})
    consumer.subscribe([f"{NAME}-orders"])
    polled = filter(lambda each: each is not None and not each.error(), iter(partial(consumer.poll, 1.0), ...))
    records = ((each.partition(), each.offset(), each.value()) for each in polled)
    commit = partial(consumer.commit, asynchronous=False)
else:
    from kafka import KafkaConsumer

    settings = {"auto_offset_reset": "earliest", "enable_auto_commit": IS_AUTOMATIC}
    consumer = KafkaConsumer(f"{NAME}-orders", bootstrap_servers=SERVERS, group_id=NAME, **settings)
    records = ((each.partition, each.offset, each.value) for each in consumer)
    commit = consumer.commit

if "noisy" in WORDS:
    threading.Thread(target=refresh_rates, daemon=True).start()
try:
    for partition, offset, value in records:
        handle(value)
        # The orders are numbered across three partitions, and an odd record has no ID of its own.
        print(f"processed {offset * 3 + partition}")
        if not IS_AUTOMATIC:
            commit()
finally:
    consumer.close()
