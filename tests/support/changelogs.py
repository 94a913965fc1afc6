"""Writes the changelogs and commits of an imitated Streams application. ``test_streams_stores.py`` checks the layouts on the real one."""

import base64
import struct

from kafkalab import Lab
from kafkalab.client.client import KafkaClient
from kafkalab.client.groups import Committed, commit_offsets
from kafkalab.engine.common.ids import TopicPartition
from kafkalab.engine.protocol.apis import ApiKey
from tests.support.clients.stream_thread import StreamThread

START_MS = 1_772_359_200_000  # 2026-03-01 10:00 UTC
WINDOW_CONFIG = {"cleanup.policy": "compact,delete", "retention.ms": 86_470_000}
LATE_CLEANING = {"log.cleaner.backoff.ms": "3600000"}
"""The windows are older than their retention, and in a compacted topic it is the cleaner that deletes them, every 15 s by default."""


def at(seconds):
    return START_MS + seconds * 1_000


def long(number):
    return struct.pack(">q", number)


def window_store_key(key, start_s):
    return key + long(at(start_s)) + bytes(4)


def buffered(value, topic, time_ms, buffer_time_ms):
    position = struct.pack(">qqi", time_ms, 7, len(topic)) + topic.encode()
    return position + struct.pack(">iiiii", 0, 0, -1, -2, len(value)) + value + long(buffer_time_ms)


class WindowedCount:
    """Counts in windows of 60 s with 10 s of grace, and suppresses the results."""

    def __init__(self, lab: Lab, name: str, partitions: int = 1) -> None:
        self.lab = lab
        self.name = name
        self.input = f"{name}.in"
        self.counts = f"{name}-counts-changelog"
        self.buffer = f"{name}-final-store-changelog"
        lab.create_topic(self.input, partitions=partitions)
        lab.create_topic(self.counts, partitions=partitions, config=WINDOW_CONFIG)
        lab.create_topic(self.buffer, partitions=partitions, config={"cleanup.policy": "compact"})

    def count(self, key, time_s, count=1, partition=0):
        self.lab.produce(
            self.counts, long(count), key=window_store_key(key, time_s // 60 * 60), timestamp_ms=at(time_s), partition=partition
        )

    def hold(self, key, time_s, count=1, *, until_closed=True, partition=0):
        start_s = time_s // 60 * 60
        self.count(key, time_s, count, partition)
        value = buffered(long(count), self.input, at(time_s), at(start_s + 60 if until_closed else time_s))
        self.lab.produce(self.buffer, value, key=key + long(at(start_s)), headers={"v": b"\x03"}, partition=partition)

    def release(self, key, start_s):
        self.lab.produce(self.buffer, None, key=key + long(at(start_s)), partition=0)

    def stream_thread(self, client):
        """Return a thread of the streams protocol that declares both stores. It has not joined yet."""
        client.ask(ApiKey.FIND_COORDINATOR, 4, {"coordinator_keys": [self.name]})
        part = {
            "subtopology_id": "0",
            "source_topics": [self.input],
            "state_changelog_topics": [{"name": self.counts}, {"name": self.buffer}],
        }
        return StreamThread(client.ask, "thread", group=self.name, topology={"subtopologies": [part]})

    def commit(self, time_s, topic=None, emitted_until_s=None):
        closing = b"" if emitted_until_s is None else struct.pack(">ii", 1, 6) + b"counts" + long(at(emitted_until_s))
        metadata = base64.b64encode(b"\x02" + long(at(time_s)) + closing).decode()
        with KafkaClient(self.lab.bootstrap_servers, "committer") as client:
            commit_offsets(client, self.name, {TopicPartition(topic or self.input, 0): Committed(0, metadata)})
