"""A consume-transform-produce loop on librdkafka: ``python copying_client.py BOOTSTRAP NAME GROUP_PROTOCOL``.

It writes the negative of each number in ``input`` to ``output``, exactly once. After any error it starts over with new clients, like a
restarted application; initializing the producer ends the open transaction. If librdkafka hangs, the process exits and must be restarted.
"""

# ruff: noqa: T201
import faulthandler
import random
import sys
import time
from contextlib import closing
from typing import Any, Final

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

TIMEOUT_S: Final = 20
OFFSETS_TIMEOUT_S: Final = 6
ABORTED_SHARE: Final = 0.1
WORK_S: Final = 0.05
"""The time spent inside each transaction, so that most kills happen while a transaction is open."""


def copy(consumer: Consumer, producer: Producer) -> None:
    while True:
        # Use one record per transaction, because a rebalance during a batch consume() would return records from revoked partitions.
        message: Any = consumer.poll(1.0)
        if message is None:
            continue
        if message.error():
            raise KafkaException(message.error())
        member = consumer.consumer_group_metadata()
        while not transact(producer, message, member):
            pass


def transact(producer: Producer, message: Any, member: Any) -> bool:
    """Write the numbers from one input record across the output topic's partitions. Returns whether the transaction was committed."""
    producer.begin_transaction()
    for number in message.value().split():
        producer.produce("output", str(-int(number)), key=number)
    # librdkafka 2.16 hangs if the group coordinator dies during this call and then disappears from the cluster metadata.
    faulthandler.dump_traceback_later(OFFSETS_TIMEOUT_S + 2, exit=True)
    try:
        position = TopicPartition("input", message.partition(), message.offset() + 1)
        producer.send_offsets_to_transaction([position], member, OFFSETS_TIMEOUT_S)
    finally:
        faulthandler.cancel_dump_traceback_later()
    time.sleep(WORK_S)
    if random.random() < ABORTED_SHARE:
        producer.abort_transaction(TIMEOUT_S)
        return False
    producer.commit_transaction(TIMEOUT_S)
    print("committed", message.partition(), message.offset(), flush=True)
    return True


def main(bootstrap: str, name: str, protocol: str) -> None:
    common = {"bootstrap.servers": bootstrap, "log_level": 2, "reconnect.backoff.max.ms": 200, "topic.metadata.refresh.interval.ms": 1_000}
    group = {"group.id": "copiers", "group.protocol": protocol, "auto.offset.reset": "earliest", "enable.auto.commit": False}
    if protocol == "classic":
        group |= {"session.timeout.ms": 6_000, "heartbeat.interval.ms": 500}
    while True:
        try:
            producer = Producer({**common, "transactional.id": name, "transaction.timeout.ms": TIMEOUT_S * 1_000})
            producer.init_transactions(TIMEOUT_S)
            with closing(Consumer(common | group)) as consumer:
                consumer.subscribe(["input"])
                copy(consumer, producer)
        except KafkaException as error:
            print("begins anew:", error, flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
