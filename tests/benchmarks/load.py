"""Generates load with a third-party client (confluent-kafka) in a separate process, and prints one JSON line.

python load.py create BOOTSTRAP TOPIC PARTITIONS REPLICATION [KEY=VALUE …]
python load.py batch BOOTSTRAP TOPIC RECORDS SIZE ACKS      the client's own batching
python load.py varied BOOTSTRAP TOPIC RECORDS SIZE ACKS     like batch, with sizes from 0.2 to 1.8 times SIZE
python load.py keyed BOOTSTRAP TOPIC RECORDS SIZE KEYS      like batch, acks=1, with keys in a fixed random order
python load.py each BOOTSTRAP TOPIC COUNT                   one record to each of the last COUNT partitions, acks=all
python load.py full BOOTSTRAP TOPIC SECONDS SIZE            maximum rate, acks=1, with little client-side queuing: rate and p99
python load.py consume BOOTSTRAP TOPIC RECORDS              from the beginning, one consumer, without group management
python load.py single BOOTSTRAP TOPIC RECORDS ACKS          one record per request, one request in flight
python load.py pipelined BOOTSTRAP TOPIC RECORDS ACKS       one record per request, five requests in flight
python load.py latency BOOTSTRAP TOPIC RECORDS              end-to-end latency, acks=all, one record at a time: p50 and p99
python load.py delete BOOTSTRAP TOPIC
python load.py paced BOOTSTRAP TOPIC SECONDS RATE           prints "ready", then the longest gap between acknowledgements
python load.py transactions BOOTSTRAP TOPIC COUNT RECORDS   sequential transactions across three partitions
python load.py commits BOOTSTRAP TOPIC SECONDS RATE GROUPS  offset commits from GROUPS groups at a steady rate: p99
python load.py first BOOTSTRAP TOPIC REPLICATION            retries until the first record is acknowledged
"""

import json
import random
import sys
import threading
import time
from typing import Any

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

CHUNK = 2_000
BATCH_SETTINGS = {
    "linger.ms": 5,
    "batch.size": 1_000_000,
    "batch.num.messages": 10_000,
    "queue.buffering.max.messages": 500_000,
    "queue.buffering.max.kbytes": 262_144,
}
CONSUME_SETTINGS = {
    "queued.min.messages": 1_000_000,
    "queued.max.messages.kbytes": 65_536,
    "fetch.message.max.bytes": 4_194_304,
    "check.crcs": False,
    # By default the client pauses for a second whenever its queue is full, which penalizes faster brokers.
    "fetch.queue.backoff.ms": 10,
}
PIPELINED_SETTINGS = {
    "linger.ms": 0,
    "batch.num.messages": 1,
    "max.in.flight": 5,
}


def say(**values: Any) -> None:
    print(json.dumps(values), flush=True)


def create(bootstrap: str, topic: str, partitions: str, replication: str, *settings: str) -> None:
    admin = AdminClient({"bootstrap.servers": bootstrap})
    created = admin.create_topics(
        [NewTopic(topic, int(partitions), int(replication), config=dict(setting.split("=") for setting in settings))]
    )
    created[topic].result(60)
    # The topic is ready when the client sees a leader for every partition.
    deadline = time.monotonic() + 30
    while time.monotonic() < deadline:
        found = admin.list_topics(topic, timeout=10).topics[topic].partitions
        if len(found) == int(partitions) and all(partition.leader >= 0 for partition in found.values()):
            break
        time.sleep(0.05)
    say(created=topic)


def delete(bootstrap: str, topic: str) -> None:
    admin = AdminClient({"bootstrap.servers": bootstrap})
    admin.delete_topics([topic])[topic].result(60)
    say(deleted=topic)


class Tally:
    """Counts delivery reports."""

    def __init__(self) -> None:
        self.acked = 0
        self.failed = 0
        self.last_at = 0.0
        self.longest_gap = 0.0

    def report(self, error: Any, _message: Any) -> None:
        now = time.monotonic()
        if error is not None:
            self.failed += 1
            return
        if self.last_at:
            self.longest_gap = max(self.longest_gap, now - self.last_at)
        self.last_at = now
        self.acked += 1


def batch(bootstrap: str, topic: str, records: str, size: str, acks: str) -> None:
    produce_sizes(bootstrap, topic, records, [int(size)] * CHUNK, acks)


def varied(bootstrap: str, topic: str, records: str, size: str, acks: str) -> None:
    produce_sizes(bootstrap, topic, records, varied_sizes(int(size)), acks)


def varied_sizes(mean: int) -> list[int]:
    rng = random.Random(7)
    return [round(mean * rng.uniform(0.2, 1.8)) for _ in range(CHUNK)]


def produce_sizes(bootstrap: str, topic: str, records: str, sizes: list[int], acks: str) -> None:
    producer = Producer({"bootstrap.servers": bootstrap, "acks": acks, **BATCH_SETTINGS, "delivery.report.only.error": True})
    tally = Tally()
    value = bytes(i % 251 for i in range(max(sizes)))
    messages = [{"value": value[:size]} for size in sizes]
    producer.list_topics(topic)
    left = int(records)
    started = time.monotonic()
    while left > 0:
        taken = producer.produce_batch(topic, messages[: min(CHUNK, left)], on_delivery=tally.report)
        left -= taken
        producer.poll(0 if taken else 0.002)
    unsent = producer.flush(300)
    seconds = time.monotonic() - started
    rate = int(records) / seconds
    say(records_per_second=rate, mb_per_second=rate * sum(sizes) / len(sizes) / 1e6, failed=tally.failed + unsent)


def keyed(bootstrap: str, topic: str, records: str, size: str, keys: str) -> None:
    producer = Producer({"bootstrap.servers": bootstrap, "acks": "1", "linger.ms": 5, "batch.size": 500_000, "batch.num.messages": 10_000})
    rng = random.Random(7)
    value = rng.randbytes(int(size))
    count = int(keys)
    left = int(records)
    while left > 0:
        messages = [{"key": b"key-%d" % rng.randrange(count), "value": value} for _ in range(min(CHUNK, left))]
        while messages:
            taken = producer.produce_batch(topic, messages)
            left -= taken
            messages = [{"key": m["key"], "value": m["value"]} for m in messages if "_error" in m]
            producer.poll(0.002)
    say(failed=producer.flush(300))


def each(bootstrap: str, topic: str, count: str) -> None:
    producer = Producer({"bootstrap.servers": bootstrap, "acks": "all"})
    tally = Tally()
    for partition in sorted(producer.list_topics(topic).topics[topic].partitions)[-int(count) :]:
        producer.produce(topic, b"x" * 100, partition=partition, on_delivery=tally.report)
    say(failed=producer.flush(120) + tally.failed)


def full(bootstrap: str, topic: str, seconds: str, size: str) -> None:
    producer = Producer(
        {"bootstrap.servers": bootstrap, "acks": "1", "linger.ms": 1, "batch.num.messages": 500, "queue.buffering.max.messages": 2_000}
    )
    waits: list[float] = []
    failed = 0

    def report(error: Any, message: Any) -> None:
        nonlocal failed
        if error is not None:
            failed += 1
        else:
            waits.append(message.latency())

    value = bytes(i % 251 for i in range(int(size)))
    producer.list_topics(topic)
    started = time.monotonic()
    end_at = started + float(seconds)
    while time.monotonic() < end_at:
        try:
            producer.produce(topic, value, partition=0, on_delivery=report)
        except BufferError:
            producer.poll(0.01)
    unsent = producer.flush(60)
    elapsed = time.monotonic() - started
    waits.sort()
    say(records_per_second=len(waits) / elapsed, p99_ms=waits[int(len(waits) * 0.99)] * 1_000, failed=failed + unsent)


def consume(bootstrap: str, topic: str, records: str) -> None:
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": "bench", "enable.auto.commit": False, **CONSUME_SETTINGS})
    low, _ = consumer.get_watermark_offsets(TopicPartition(topic, 0), timeout=30)
    wanted = int(records)
    consumer.assign([TopicPartition(topic, 0, low)])
    got = 0
    size = 0
    # Start timing at the first record, to exclude connection setup and the metadata lookup.
    started = 0.0
    while got < wanted:
        messages = consumer.consume(min(10_000, wanted - got), timeout=30)
        if not messages:
            break
        if not started:
            started = time.monotonic()
            continue_from = len(messages)
        got += len(messages)
        size += sum(map(len, messages))
    seconds = time.monotonic() - started
    consumer.close()
    say(
        records_per_second=(got - continue_from) / seconds,
        mb_per_second=size * (got - continue_from) / got / seconds / 1e6,
        failed=wanted - got,
    )


def single(bootstrap: str, topic: str, records: str, acks: str) -> None:
    producer = Producer({"bootstrap.servers": bootstrap, "acks": acks, "linger.ms": 0, "max.in.flight": 1})
    tally = Tally()
    producer.list_topics(topic)
    for _ in range(20):
        producer.produce(topic, b"warm", partition=0, on_delivery=tally.report)
        producer.flush()
    started = time.monotonic()
    for _ in range(int(records)):
        producer.produce(topic, b"x" * 100, partition=0, on_delivery=tally.report)
        producer.flush()
    seconds = time.monotonic() - started
    say(requests_per_second=int(records) / seconds, failed=tally.failed)


def pipelined(bootstrap: str, topic: str, records: str, acks: str) -> None:
    producer = Producer({"bootstrap.servers": bootstrap, "acks": acks, **PIPELINED_SETTINGS, "delivery.report.only.error": True})
    tally = Tally()
    producer.list_topics(topic)
    started = time.monotonic()
    for _ in range(int(records)):
        producer.produce(topic, b"x" * 100, partition=0, on_delivery=tally.report)
    unsent = producer.flush(120)
    seconds = time.monotonic() - started
    say(requests_per_second=int(records) / seconds, failed=tally.failed + unsent)


def latency(bootstrap: str, topic: str, records: str) -> None:
    producer = Producer({"bootstrap.servers": bootstrap, "acks": "all", "linger.ms": 0})
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": "bench", "enable.auto.commit": False})
    _, end = consumer.get_watermark_offsets(TopicPartition(topic, 0), timeout=30)
    consumer.assign([TopicPartition(topic, 0, end)])
    waits: list[float] = []
    # The warm-up records establish the connections.
    for number in range(-20, int(records)):
        value = b"%100d" % number
        started = time.monotonic()
        producer.produce(topic, value, partition=0)
        assert consumer.poll(30).value() == value
        if number >= 0:
            waits.append((time.monotonic() - started) * 1_000)
        producer.flush()
    consumer.close()
    waits.sort()
    say(p50_ms=waits[len(waits) // 2], p99_ms=waits[int(len(waits) * 0.99)])


def paced(bootstrap: str, topic: str, seconds: str, rate: str) -> None:
    producer = Producer(
        {
            "bootstrap.servers": bootstrap,
            "acks": "all",
            "enable.idempotence": True,
            "linger.ms": 0,
            # Refresh often, to measure when the cluster is ready rather than when the client next retries.
            "topic.metadata.refresh.interval.ms": 50,
            "retry.backoff.ms": 20,
            "retry.backoff.max.ms": 50,
            "reconnect.backoff.ms": 20,
            "reconnect.backoff.max.ms": 50,
        }
    )
    tally = Tally()
    producer.produce(topic, b"first", partition=0, on_delivery=tally.report)
    producer.flush(30)
    say(ready=True)
    tally.last_at = 0.0
    step = 1 / float(rate)
    next_at = time.monotonic()
    end_at = next_at + float(seconds)
    sent = 0
    while next_at < end_at:
        producer.produce(topic, str(sent), partition=0, on_delivery=tally.report)
        sent += 1
        next_at += step
        while (left := next_at - time.monotonic()) > 0:
            producer.poll(left)
    unsent = producer.flush(60)
    say(longest_gap_seconds=tally.longest_gap, acked=tally.acked, failed=tally.failed + unsent)


def transactions(bootstrap: str, topic: str, count: str, records: str) -> None:
    producer = Producer({"bootstrap.servers": bootstrap, "transactional.id": topic, "linger.ms": 0})
    producer.init_transactions(60)
    tally = Tally()
    started = 0.0
    # The warm-up transactions look up the coordinator and the leaders.
    for number in range(-5, int(count)):
        if not number:
            started = time.monotonic()
        producer.begin_transaction()
        for record in range(int(records)):
            producer.produce(topic, b"x" * 100, partition=record % 3, on_delivery=tally.report)
        producer.commit_transaction(60)
    say(transactions_per_second=int(count) / (time.monotonic() - started), failed=tally.failed)


def commits(bootstrap: str, topic: str, seconds: str, rate: str, groups: str) -> None:
    """Use one thread per group, because commits are synchronous."""
    settings = {"bootstrap.servers": bootstrap, "enable.auto.commit": False}
    consumers = [Consumer({**settings, "group.id": f"{topic}-{number}"}) for number in range(int(groups))]
    waits: list[float] = []
    failed: list[KafkaException] = []
    pause = len(consumers) / float(rate)

    def commit(consumer: Consumer, start_at: float) -> None:
        next_at = start_at
        for offset in range(int(float(seconds) / pause)):
            time.sleep(max(0.0, next_at - time.monotonic()))
            asked_at = time.monotonic()
            try:
                consumer.commit(offsets=[TopicPartition(topic, 0, offset)], asynchronous=False)
            except KafkaException as error:
                failed.append(error)
            waits.append(time.monotonic() - asked_at)
            next_at += pause

    deadline = time.monotonic() + 60
    for consumer in consumers:
        # The first commit waits for the coordinator, because the offsets topic may not exist yet.
        while True:
            try:
                consumer.commit(offsets=[TopicPartition(topic, 0, 0)], asynchronous=False)
                break
            except KafkaException:
                if time.monotonic() > deadline:
                    raise
                time.sleep(0.1)
    started = time.monotonic()
    threads = [
        threading.Thread(target=commit, args=(consumer, started + pause * number / len(consumers)))
        for number, consumer in enumerate(consumers)
    ]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    elapsed = time.monotonic() - started
    for consumer in consumers:
        consumer.close()
    waits.sort()
    say(commits_per_second=len(waits) / elapsed, p99_ms=waits[int(len(waits) * 0.99)] * 1_000, failed=len(failed))


def first(bootstrap: str, topic: str, replication: str) -> None:
    admin = AdminClient({"bootstrap.servers": bootstrap, "reconnect.backoff.ms": 50, "reconnect.backoff.max.ms": 100, "log_level": 0})
    while True:
        try:
            admin.create_topics([NewTopic(topic, 1, int(replication))], request_timeout=5)[topic].result(10)
            break
        except KafkaException as error:
            # An attempt that timed out may have created it.
            if error.args[0].code() == KafkaError.TOPIC_ALREADY_EXISTS:
                break
            time.sleep(0.05)
    tally = Tally()
    producer = Producer({"bootstrap.servers": bootstrap, "acks": "all"})
    producer.produce(topic, b"first", on_delivery=tally.report)
    producer.flush(60)
    say(acked=tally.acked)


if __name__ == "__main__":
    globals()[sys.argv[1]](*sys.argv[2:])
