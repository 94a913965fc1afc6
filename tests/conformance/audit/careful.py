"""Copies orders to invoices for ever, in transactions, with a timeout for each call and a new start after any error."""

import logging
import os

from confluent_kafka import Consumer, KafkaException, Producer

COMMON = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "billing", "socket.timeout.ms": 5_000}
TIMEOUT_S = 20


def copy() -> None:
    consumer = Consumer({**COMMON, "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False})
    producer = Producer({**COMMON, "transactional.id": "billing-1"})
    try:
        producer.init_transactions(TIMEOUT_S)
        consumer.subscribe(["orders"])
        while True:
            if orders := [order for order in consumer.consume(100, timeout=0.5) if not order.error()]:
                producer.begin_transaction()
                for order in orders:
                    producer.produce("invoices", order.value())
                offsets = consumer.position(consumer.assignment())
                producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata(), TIMEOUT_S)
                producer.commit_transaction(TIMEOUT_S)
    finally:
        consumer.close()


while True:
    try:
        copy()
    except KafkaException as error:
        # New clients abort the open transaction, and go on from the committed offsets.
        logging.warning("starting again: %s", error.args[0].str())
