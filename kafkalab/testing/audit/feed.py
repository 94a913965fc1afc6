"""Produces input records for an application that consumes them. This is needed because each audit run starts with an empty cluster."""

from __future__ import annotations

import itertools
import threading
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.client.topics import write_first
from kafkalab.engine.common.text_files import as_utf8
from kafkalab.engine.common.topic_names import invalid_topic_name
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.lab.admin import CLIENT_ID
from kafkalab.lab.host import ClusterHost
from kafkalab.lab.new_topics import NewTopic, create_missing

INTERVAL_S: Final = 0.05
DEFAULT_RECORDS: Final = 120
VALUE_BYTES_MAX: Final = 1_000_000
"""The maximum size of an input record's value. It is just below Kafka's default maximum batch size."""


class Feed(NamedTuple):
    """The test input for one topic. The given values are produced in order, and repeated as needed. The default values are 0, 1, 2 and so
    on.
    """

    topic: str
    values: Sequence[bytes] = ()
    records: int | None = None
    """The number of records that the user has asked for."""

    @property
    def size(self) -> int:
        """The number of records to write if the audit uses a fixed amount of input."""
        return self.records or len(self.values) or DEFAULT_RECORDS

    def value(self, number: int) -> bytes:
        return self.values[number % len(self.values)] if self.values else b"%d" % number


def parse_feed(text: str) -> Feed:
    """Parse ``TOPIC`` or ``TOPIC=FILE``, where each line of the file is a record value.

    :raises ValueError: if the topic name is invalid or the file cannot be used.
    """
    topic, has_file, name = text.partition("=")
    if reason := invalid_topic_name(topic):
        raise ValueError(reason)
    if not has_file:
        return Feed(topic)
    try:
        values = [line for line in as_utf8(Path(name).read_bytes()).splitlines() if line]
    except OSError as e:
        raise ValueError(f"The file {name!r} cannot be read: {e.strerror or e}.") from None
    if not values or max(map(len, values)) > VALUE_BYTES_MAX:
        raise ValueError(f"The file {name!r} must contain one value per line, each at most {VALUE_BYTES_MAX:,} bytes.")
    return Feed(topic, values)


def parse_feeds(texts: Iterable[str], records: int | None) -> list[Feed]:
    """Parse the ``--feed`` options. If several options name the same topic, their files are concatenated."""
    values: dict[str, list[bytes]] = {}
    for feed in map(parse_feed, texts):
        values.setdefault(feed.topic, []).extend(feed.values)
    return [Feed(topic, lines, records) for topic, lines in values.items()]


@contextmanager
def feeding(host: ClusterHost, feeds: Sequence[Feed]) -> Iterator[None]:
    """Produce input records continuously while the ``with`` block runs. The producer uses KafkaLab's internal client id, so it is exempt
    from fault injection and request capture.

    :raises HostError: when a topic cannot be created.
    """
    create_missing(host, [NewTopic(feed.topic) for feed in feeds])
    stopping = threading.Event()
    with KafkaClient(host.own_bootstrap_servers, CLIENT_ID, timeout_s=INTERVAL_S, cancel=stopping, security=host.access.security) as client:
        threads = [threading.Thread(target=_write, args=(client, feed, stopping), name="kafkalab-feed", daemon=True) for feed in feeds]
        for thread in threads:
            thread.start()
        try:
            yield
        finally:
            stopping.set()
            for thread in threads:
                thread.join()


def _write(client: KafkaClient, feed: Feed, stopping: threading.Event) -> None:
    for number in itertools.count():
        batch = build_batch([Record(offset=0, timestamp=int(time.time() * 1000), key=None, value=feed.value(number), headers=())])
        # Skip a partition without a leader, so that the other partitions still receive records.
        with suppress(ClientError):
            write_first(client, feed.topic, batch, number % len(client.topic(feed.topic).partitions))
        if stopping.wait(INTERVAL_S):
            return
