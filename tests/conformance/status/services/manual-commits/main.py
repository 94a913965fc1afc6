"""Handles orders with confluent-kafka, and commits them itself. See ``service.py`` for the variables and the output.

Its other modes are:

- ``slow-then-hang``: an unusual order takes ten seconds. It commits that order, and then hangs.
- ``malformed``: it commits every ten orders, and hangs on one that is not JSON.
- ``assignment-hangs``: it hangs before its first fetch.
- ``collects`` and ``rarely-commits``: it commits every hundred orders, or every five minutes.
- ``warms-up``: its first order takes twenty seconds.
- ``broadcast``: each instance has its own group.
- ``lost-response``: it writes an invoice before each commit. It writes nothing in the other modes.
"""

# ruff: noqa: T201

import json
import os
import sys
import threading
import time
from pathlib import Path

from confluent_kafka import Consumer, Producer

SERVERS, NAME, MODE = os.environ["BOOTSTRAP_SERVERS"], os.environ["SERVICE"], os.environ["MODE"]
ORDERS_PER_COMMIT = {"malformed": 10, "collects": 100, "never-commits": float("inf")}.get(MODE, 1)
SECONDS_PER_COMMIT = 300 if MODE == "rarely-commits" else 0


def hang(*_):
    print("hanging")
    threading.Event().wait()


def handle(value):
    try:
        order = json.loads(value)
    except ValueError:
        hang()
    if order["unusual"] and MODE == "hang":
        hang()
    if order["unusual"] and MODE == "slow-then-hang":
        time.sleep(10)
    if order["id"] == 0 and MODE == "warms-up":
        time.sleep(20)
    if MODE == "lost-response":
        producer.produce(f"{NAME}-invoices", value)
        producer.flush()
    print(f"processed {order['id']}")
    return order


closing = threading.Event()
threading.Thread(target=lambda: (sys.stdin.read(), closing.set()), daemon=True).start()

instances = len(list(Path().glob("instance-*")))
group = f"{NAME}-{instances}" if MODE == "broadcast" and instances > 1 else NAME
consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False})
if MODE == "lost-response":
    producer = Producer({"bootstrap.servers": SERVERS, "request.timeout.ms": 300_000, "socket.timeout.ms": 300_000})
consumer.subscribe([f"{NAME}-orders"], on_assign=hang if MODE == "assignment-hangs" else lambda *_: None)
uncommitted = 0
committed_s = float("-inf")
while not closing.is_set():
    message = consumer.poll(1.0)
    if message is None or message.error():
        continue
    order = handle(message.value())
    uncommitted += 1
    if uncommitted >= ORDERS_PER_COMMIT and time.monotonic() - committed_s >= SECONDS_PER_COMMIT:
        consumer.commit(asynchronous=False)
        uncommitted = 0
        committed_s = time.monotonic()
    if order["unusual"] and MODE == "slow-then-hang":
        hang()
consumer.close()
