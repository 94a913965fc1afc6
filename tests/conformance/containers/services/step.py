"""A service with default client ids: ``step.py BOOTSTRAP GROUP SOURCE TARGET``. A dash stands for no topic.

A service without a source writes a record for each line of its input. One without a target prints what it reads. A service hangs when it
reads the record ``hang-GROUP``.
"""

import os
import sys
import threading

from confluent_kafka import Consumer, Producer

bootstrap, group, source, target = sys.argv[1:]
producer = None if target == "-" else Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True})
if source == "-":
    for line in sys.stdin:
        producer.produce(target, line.strip())
        producer.flush()
    sys.exit()
config = {"bootstrap.servers": bootstrap, "group.id": group, "auto.offset.reset": "earliest", "auto.commit.interval.ms": 500}
consumer = Consumer({**config, "enable.auto.offset.store": False})
consumer.subscribe([source])
while True:
    record = consumer.poll(0.5)
    if record is None or record.error():
        continue
    if record.value().decode() == f"hang-{group}":
        threading.Event().wait()
    if producer is None:
        os.write(1, record.value() + b"\n")
    else:
        producer.produce(target, record.value())
        producer.flush()
    consumer.store_offsets(record)
