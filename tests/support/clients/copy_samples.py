"""Writes varied sample records for copy tests, and reads the source and target with librdkafka."""

import random
import time
from collections.abc import Mapping
from contextlib import closing
from typing import Any, NamedTuple

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Producer, TopicPartition

from tests.support.waiting import WAIT_S

CODECS = ("none", "gzip", "snappy", "lz4", "zstd")


class Seen(NamedTuple):
    offset: int
    content: tuple[Any, ...]
    """Timestamp, key, value and headers."""


def write_samples(bootstrap: str, topic: str, partitions: int, count: int, seed: int = 1, *, transactions: bool = False) -> None:
    """Write about ``count`` records with two-day-old timestamps, using every codec and a variety of batch sizes. One third of the
    transactions are aborted.
    """
    rng, began_ms = random.Random(seed), int(time.time() * 1000) - 2 * 86_400_000
    for codec in CODECS:
        is_transactional = transactions and codec in ("none", "lz4")
        settings = {"bootstrap.servers": bootstrap, "compression.type": codec, "enable.idempotence": True, "log_level": 0}
        producer = Producer(settings | ({"transactional.id": f"{topic}-{codec}", "retry.backoff.ms": 10} if is_transactional else {}))
        producer.list_topics(topic, WAIT_S)
        if is_transactional:
            producer.init_transactions(WAIT_S)
        left, turn = count // len(CODECS), 0
        while left:
            size, turn = min(left, rng.choice((1, 3, 40, 40, count // 25 + 1))), turn + 1
            left -= size
            if is_transactional:
                producer.begin_transaction()
            for _ in range(size):
                key, value = (rng.choice((None, b"", rng.randbytes(rng.randrange(most)), rng.randbytes(8))) for most in (20, 400))
                headers = rng.choice(([], [], [("a", b"1"), ("a", None), ("é", b"\xff")]))
                timestamp = began_ms + rng.randrange(100_000)
                producer.produce(topic, value, key, partition=rng.randrange(partitions), timestamp=timestamp, headers=headers)
            assert producer.flush(WAIT_S) == 0
            if is_transactional:
                (producer.abort_transaction if turn % 3 == 1 else producer.commit_transaction)(WAIT_S)


def read_topic(
    bootstrap: str, topic: str, *, isolation: str = "read_committed", security: Mapping[str, Any] | None = None
) -> list[list[Seen]]:
    """The records of each partition."""
    settings = {"bootstrap.servers": bootstrap, "group.id": "judge", "enable.auto.commit": False, "enable.partition.eof": True}
    settings |= {"isolation.level": isolation, "check.crcs": True, "fetch.wait.max.ms": 10, "log_level": 0, **(security or {})}
    with closing(Consumer(settings)) as consumer:
        unread = set(consumer.list_topics(topic, WAIT_S).topics[topic].partitions)
        seen: list[list[Seen]] = [[] for _ in unread]
        consumer.assign([TopicPartition(topic, number, OFFSET_BEGINNING) for number in unread])
        while unread:
            message: Any = consumer.poll(WAIT_S)
            assert message is not None, f"the partitions {unread} did not end"
            if message.error() is None:
                content = message.timestamp()[1], message.key(), message.value(), message.headers()
                seen[message.partition()].append(Seen(message.offset(), content))
            else:
                assert message.error().code() == KafkaError._PARTITION_EOF, message.error()
                unread.discard(message.partition())
    return seen


def contents(partitions: list[list[Seen]]) -> list[list[tuple[Any, ...]]]:
    return [[record.content for record in seen] for seen in partitions]
