"""Generates the traffic of a test suite that never ends: a new topic, group, producer and consumer every two seconds.

python tests/benchmarks/suite_traffic.py BOOTSTRAP

Each test writes to its own topic and to one that all tests share, reads its records, commits, and deletes its topic and its group.
``tests/support/memory/virtual_suite.py`` runs the same suite on a virtual clock.
"""

import json
import sys
import time
from itertools import count

from confluent_kafka import Consumer, KafkaError, Producer
from confluent_kafka.admin import AdminClient, NewTopic

TEST_INTERVAL_S = 2.0
SHARED_TOPIC = "audit-log"
PARTITIONS = 2
RECORDS = 4
TIMEOUT_S = 60.0


def run_test(admin: AdminClient, config: dict[str, object], number: int) -> None:
    topic = f"test-{number:08}"
    group = f"group-{number:08}"
    config = {**config, "client.id": f"client-{number:08}"}
    error = admin.create_topics([NewTopic(topic, PARTITIONS, config={"retention.ms": "600000"})])[topic].exception()
    # On an overloaded machine, the request can be retried after it has taken effect.
    if error is not None and error.args[0].code() != KafkaError.TOPIC_ALREADY_EXISTS:
        raise error
    with Producer({**config, "enable.idempotence": True, "retry.backoff.ms": 20}) as producer:
        # Without metadata, an idempotent producer waits for half a second before it asks for its id again.
        producer.list_topics(topic, TIMEOUT_S)
        for index in range(RECORDS):
            producer.produce(topic, json.dumps({"order": index}), key=f"key-{number}-{index}", partition=index % PARTITIONS)
        producer.produce(SHARED_TOPIC, json.dumps({"test": number}), key=topic)
        producer.flush(TIMEOUT_S)
    with Consumer({**config, "group.id": group, "auto.offset.reset": "earliest"}) as consumer:
        consumer.subscribe([topic])
        consumer.consume(RECORDS, TIMEOUT_S)
    admin.delete_consumer_groups([group])[group].exception()
    admin.delete_topics([topic])[topic].exception()


def main(bootstrap: str) -> None:
    config = {"bootstrap.servers": bootstrap, "log_level": 0}
    admin = AdminClient(config)
    admin.create_topics([NewTopic(SHARED_TOPIC, 3)])[SHARED_TOPIC].result()
    began_s = time.monotonic()
    for number in count():
        time.sleep(max(0.0, began_s + number * TEST_INTERVAL_S - time.monotonic()))
        run_test(admin, config, number)


if __name__ == "__main__":
    main(sys.argv[1])
