"""Consumer helpers that tolerate a broker learning about a topic slightly later than the others."""

import time
from typing import Any, Final

from confluent_kafka import Consumer, KafkaError, TopicPartition

from tests.support.waiting import WAIT_S

_NOT_YET: Final = (KafkaError.UNKNOWN_TOPIC_OR_PART, KafkaError.LEADER_NOT_AVAILABLE)


def take(consumer: Consumer, count: int) -> list[Any]:
    """Return the next ``count`` messages. Unknown-topic errors arrive as messages, and the client retries automatically."""
    messages: list[Any] = []
    deadline = time.monotonic() + WAIT_S
    while len(messages) < count:
        assert time.monotonic() < deadline, f"only {len(messages)} of {count} messages came"
        # Requesting more messages than exist would block until the timeout.
        for message in consumer.consume(count - len(messages), timeout=1.0):
            error = message.error()
            if error is None:
                messages.append(message)
            else:
                assert error.code() in _NOT_YET, error
    return messages


def read_to_end(bootstrap: str, topic: str, partition: int = 0, *, isolation: str = "read_committed") -> list[bytes]:
    """Read all record values in a partition, stopping at the end of the log or at the first open transaction."""
    settings = {"bootstrap.servers": bootstrap, "group.id": "reader", "isolation.level": isolation, "log_level": 0}
    consumer = Consumer({**settings, "enable.partition.eof": True})
    consumer.assign([TopicPartition(topic, partition, 0)])
    values = []
    try:
        while True:
            message = consumer.poll(WAIT_S)
            assert message is not None, f"{len(values)} records came, and not the end"
            if message.error() is None:
                values.append(message.value())
            elif message.error().code() == KafkaError._PARTITION_EOF:
                return values
    finally:
        consumer.close()
