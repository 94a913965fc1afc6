"""Writes an invoice for each order. After a failed write, the correct version exits without committing, and the buggy one commits."""

import logging
import os
import sys

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer

IS_BUGGY = sys.argv[1] == "buggy"
SERVERS = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}

consumer = Consumer({**SERVERS, "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False})
producer = Producer({**SERVERS, "socket.timeout.ms": 10_000, "message.timeout.ms": 0, "retries": 12, "retry.backoff.max.ms": 2_000})
errors: list[KafkaError | None] = []

consumer.subscribe(["orders"])
while True:
    if orders := [order for order in consumer.consume(20, 0.3) if not order.error()]:
        for order in orders:
            producer.produce("invoices", b"invoice", order.key(), on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        if any(errors) and not IS_BUGGY:
            sys.exit("An invoice was not written.")
        try:
            consumer.commit(asynchronous=False)
        except KafkaException as error:
            logging.warning("The next commit will cover this batch: %s", error)
