"""Skips tombstones and malformed orders, and crashes on an unknown currency or customer. Arguments: library, way of committing, topic.

With ``SURVIVES``, it logs the failure instead, and the second attempt succeeds.
"""

import json
import logging
import os
import sys

library, commits, topic = sys.argv[1:]
bootstrap = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
is_automatic = commits.startswith("auto")
RATES = {"EUR": 1}


def handle(value):
    try:
        order = json.loads(value or "")
    except ValueError:
        return
    profile = json.loads("<html>" if order["customer"] == 13 else "{}")
    profile["rate"] = RATES[order["currency"]]


if library == "confluent-kafka":
    from confluent_kafka import Consumer

    consumer = Consumer(
        {"bootstrap.servers": bootstrap, "group.id": topic, "auto.offset.reset": "earliest", "enable.auto.commit": is_automatic}
    )
    consumer.subscribe([topic])

    def batches():
        while True:
            yield [each.value() for each in consumer.consume(4 if "batch" in commits else 1, 0.2)]

    def commit():
        consumer.commit(asynchronous=False)

else:
    from kafka import KafkaConsumer

    consumer = KafkaConsumer(
        topic, bootstrap_servers=bootstrap, group_id=topic, auto_offset_reset="earliest", enable_auto_commit=is_automatic
    )
    commit = consumer.commit

    def batches():
        while "batch" in commits:
            # With a timeout of 200 ms, kafka-python 3.0.13 sometimes sends nothing more after it has rejoined its group.
            yield [each.value for records in consumer.poll(10_000, max_records=4).values() for each in records]
        yield from ([each.value] for each in consumer)


try:
    for batch in filter(None, batches()):
        if commits == "before-each":
            commit()
        for value in batch:
            try:
                handle(value)
            except (KeyError, ValueError):
                if "SURVIVES" not in os.environ:
                    raise
                logging.getLogger("billing").exception("The first attempt failed")
                handle('{"customer": 1, "currency": "EUR"}')
        if commits.startswith("after"):
            commit()
finally:
    if commits != "auto-without-close":
        consumer.close()
