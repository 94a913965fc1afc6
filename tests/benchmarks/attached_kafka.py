"""Measures the app on Apache Kafka with 500 topics, 2,000 partitions and 100 groups, through a proxy that adds 50 ms per round trip.

python -m tests.benchmarks.attached_kafka [SECONDS]
"""

import asyncio
import multiprocessing
import sys
import tempfile
import time
from collections.abc import Generator, Iterator, Mapping
from contextlib import closing, contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Any

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient
from confluent_kafka.cimpl import NewTopic
from PySide6.QtWidgets import QApplication

from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.ui.model.core.attachment import Attachment
from kafkalab.ui.model.core.links import TRACE, Link
from kafkalab.ui.shell.parts.stage import FLOW
from tests.support.apache.apache_kafka import CLUSTER_ID
from tests.support.apache.apache_nodes import ApacheNode, ApacheProcess
from tests.support.ports import free_port
from tests.support.waiting import wait_for
from tests.support.window.whole_program import Condition, Steps, User, use_program

TOPICS = 500
PARTITIONS = 4
GROUPS = 100
RECORDS = 50
"""The records in each partition before the app starts. Afterward, a tenth of the topics receive 10 per partition and second."""
ROUND_TRIP_S = 0.05
WARM_UP_S = 15
NEEDLE = "ORD-needle"
API_KEYS = 128


async def _relay(port: int, counts: Any, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    async def forward(source: asyncio.StreamReader, sink: asyncio.StreamWriter, *, is_request: bool) -> None:
        with closing(sink), suppress(asyncio.IncompleteReadError, ConnectionError):
            while True:
                head = await source.readexactly(4)
                frame = await source.readexactly(int.from_bytes(head))
                if is_request:
                    counts[int.from_bytes(frame[:2])] += 1
                await asyncio.sleep(ROUND_TRIP_S / 2)
                sink.write(head + frame)

    broker_reader, broker_writer = await asyncio.open_connection("127.0.0.1", port)
    await asyncio.gather(forward(reader, broker_writer, is_request=True), forward(broker_reader, writer, is_request=False))


def _proxy(routes: Mapping[int, int], counts: Any) -> None:
    async def serve() -> None:
        servers = [await asyncio.start_server(partial(_relay, port, counts), "127.0.0.1", own) for own, port in routes.items()]
        await asyncio.gather(*(server.serve_forever() for server in servers))

    asyncio.run(serve())


def _write(producer: Producer, topics: int, records: int, age_s: int = 0) -> None:
    timestamp_ms = int((time.time() - age_s) * 1000)
    for topic in range(topics):
        for number in range(PARTITIONS * records):
            value = f'{{"id": {number}, "text": "{"x" * 150}"}}'
            producer.produce(f"topic-{topic}", value, partition=number % PARTITIONS, timestamp=timestamp_ms)
        producer.poll(0)
    producer.flush(120)


def _traffic(address: str) -> None:
    producer = Producer({"bootstrap.servers": address, "log_level": 0})
    producer.produce("topic-7", NEEDLE, partition=1)
    while True:
        _write(producer, TOPICS // 10, 10)
        time.sleep(1)


def _fill(address: str) -> None:
    config = {"bootstrap.servers": address, "log_level": 0}
    admin = AdminClient(config)
    for created in admin.create_topics([NewTopic(f"topic-{number}", PARTITIONS, 2) for number in range(TOPICS)]).values():
        created.result()
    _write(Producer(config), TOPICS, RECORDS, age_s=600)
    for number in range(GROUPS):
        offsets = [TopicPartition(f"topic-{number}", index, 10) for index in range(PARTITIONS)]
        with closing(Consumer({**config, "group.id": f"group-{number}"})) as consumer:
            wait_for(partial(_commit, consumer, offsets), "a coordinator that has loaded")


def _commit(consumer: Consumer, offsets: list[TopicPartition]) -> bool:
    with suppress(KafkaException):
        consumer.commit(offsets=offsets, asynchronous=False)
        return True
    return False


@contextmanager
def _process(target: Any, *arguments: Any) -> Iterator[None]:
    process = multiprocessing.get_context("spawn").Process(target=target, args=arguments, daemon=True)
    process.start()
    try:
        yield
    finally:
        process.kill()
        process.join()


def _watch(user: User, name: str, seconds: float, counts: Any) -> Generator[Condition]:
    settled_s = time.monotonic() + 3
    yield lambda: time.monotonic() > settled_s
    before = sum(counts)
    began_cpu_s = time.process_time()
    ages_ms = []

    def is_over() -> bool:
        ages_ms.append(time.time() * 1000 - user.session.cluster.contact.shown_read_ms)
        return time.monotonic() > settled_s + seconds

    yield is_over
    cpu = (time.process_time() - began_cpu_s) / seconds
    print(f"{name}: {(sum(counts) - before) / seconds:.2f} requests/s, at most {max(ages_ms) / 1000:.2f} s old, {cpu:.0%} of a core")


def _script(counts: Any, seconds: float, user: User) -> Steps:
    began_s = time.monotonic()
    model = user.session.cluster
    window = user.session.window
    yield lambda: sum(group.lag > 0 for group in model.groups.values()) == GROUPS
    print(f"First screen with the lag of all groups: {time.monotonic() - began_s:.2f} s, {sum(counts)} requests")
    yield lambda: all(window.context.findings.marks.get(group.link) for group in model.groups.values())
    print(f"Provisional statuses of all groups: {time.monotonic() - began_s:.2f} s, {sum(counts)} requests")
    yield from _watch(user, "First screen", seconds, counts)
    window.context.show_link(Link.group("group-7"))
    yield from _watch(user, "Group page", seconds, counts)
    began_s = time.monotonic()
    window.context.show_link(Link.trace(NEEDLE))
    feed = window.context.content(TRACE).feed
    yield lambda: feed.trace.records
    print(f"First match of a trace: {time.monotonic() - began_s:.2f} s")
    yield lambda: not feed.trace.is_searching
    print(f"Whole trace: {time.monotonic() - began_s:.2f} s, {counts[ApiKey.FETCH]} Fetch requests since the start")
    yield from _watch(user, "Open trace", seconds, counts)
    window.context.show_link(Link.topic("topic-7"))
    yield from _watch(user, "Topic page", seconds, counts)
    window.context.show_page(FLOW)
    window.showMinimized()
    yield from _watch(user, "Minimized", 1.5 * seconds, counts)
    print("Requests:", {ApiKey(key).name: count for key, count in enumerate(counts) if count})


def _broker(node_id: int, voters: Any, routes: dict[int, int]) -> ApacheNode:
    """Return a broker with a second listener, which it advertises at the proxy's port. Add that route to ``routes``."""
    direct, inner, outer = (free_port() for _ in range(3))
    routes[outer] = inner
    config = {
        "listeners": f"PLAINTEXT://127.0.0.1:{direct},FAR://127.0.0.1:{inner}",
        "advertised.listeners": f"PLAINTEXT://127.0.0.1:{direct},FAR://127.0.0.1:{outer}",
        "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,FAR:PLAINTEXT",
        "log.index.size.max.bytes": "65536",
        "log.cleaner.dedupe.buffer.size": "4000000",
    }
    return ApacheNode(node_id, "broker", voters, config, direct)


def main(seconds: int = 30) -> None:
    port = free_port()
    voters = {101: ("127.0.0.1", port)}
    routes: dict[int, int] = {}
    brokers = [_broker(node_id, voters, routes) for node_id in (1, 2, 3)]
    direct = f"127.0.0.1:{brokers[0].port}"
    counts = multiprocessing.get_context("spawn").RawArray("q", API_KEYS)
    QApplication([])
    nodes = [ApacheNode(101, "controller", voters, port=port), *brokers]
    with tempfile.TemporaryDirectory() as home, _process(_proxy, routes, counts), ApacheProcess(Path(home), CLUSTER_ID, nodes) as kafka:
        kafka.wait_ready()
        _fill(direct)
        with _process(_traffic, direct):
            time.sleep(WARM_UP_S)
            use_program(Attachment(f"127.0.0.1:{next(iter(routes))}", is_read_only=True), Path(home), partial(_script, counts, seconds))
        kafka.kill()


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
