"""Copies orders to invoices using transactions. The buggy version commits the offsets separately, after the transaction."""

import logging
import os
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

IS_BUGGY = sys.argv[1] == "buggy"
COMMON = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "socket.timeout.ms": 10_000}
TIMEOUT_S = 30


def copy_orders(consumer: Consumer) -> None:
    producer = Producer({**COMMON, "transactional.id": f"billing-{os.environ['KAFKALAB_AUDIT_INSTANCE']}"})
    producer.init_transactions(TIMEOUT_S)
    consumer.subscribe(["orders"])
    background = ThreadPoolExecutor(1)
    while True:
        if (order := consumer.poll(1)) is None or order.error():
            continue
        producer.begin_transaction()
        producer.produce("invoices", order.value(), order.key())
        if not IS_BUGGY:
            offsets = [TopicPartition("orders", order.partition(), order.offset() + 1)]
            # In librdkafka 2.16, this call can block beyond its timeout if the group coordinator has just shut down.
            sending = background.submit(producer.send_offsets_to_transaction, offsets, consumer.consumer_group_metadata(), TIMEOUT_S)
            sending.result(TIMEOUT_S)
        producer.commit_transaction(TIMEOUT_S)
        if IS_BUGGY:
            consumer.commit(order, asynchronous=False)


while True:
    with closing(Consumer({**COMMON, "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False})) as consumer:
        try:
            copy_orders(consumer)
        except (KafkaException, TimeoutError) as error:
            logging.warning("Restarting from the committed offsets: %s", error)
