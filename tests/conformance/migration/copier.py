"""Copies a topic in transactions as a group member, and prints the number of records committed in each round.

This runs as a separate process, which the caller replaces if it fails or hangs: librdkafka's send_offsets_to_transaction can block beyond
its timeout after the group coordinator has stopped.
"""

import sys

from confluent_kafka import Consumer, Producer, TopicPartition

TIMEOUT_S = 10


def main(bootstrap_servers: str, source: str, target: str) -> None:
    common = {"bootstrap.servers": bootstrap_servers, "reconnect.backoff.max.ms": 200, "retry.backoff.max.ms": 200}
    producer = Producer({**common, "transactional.id": "copier"})
    producer.init_transactions(TIMEOUT_S)
    member = {"group.id": "copier", "group.instance.id": "only", "auto.offset.reset": "earliest", "enable.auto.commit": False}
    consumer = Consumer({**common, **member})
    consumer.subscribe([source], on_revoke=lambda *_: sys.exit(1))
    while True:
        if messages := [message for message in consumer.consume(500, 0.1) if message.error() is None]:
            producer.begin_transaction()
            for message in messages:
                producer.produce(target, message.value(), partition=message.partition() or 0)
            ends = {message.partition() or 0: (message.offset() or 0) + 1 for message in messages}
            offsets = [TopicPartition(source, partition, end) for partition, end in ends.items()]
            producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata(), TIMEOUT_S)
            producer.commit_transaction(TIMEOUT_S)
        sys.stdout.write(f"{len(messages)}\n")
        sys.stdout.flush()


if __name__ == "__main__":
    main(*sys.argv[1:])
