"""Produces input records for an application that consumes them. This is needed because each audit run starts with an empty cluster."""

import itertools
import threading
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Final, NamedTuple

from kafkalab.client.client import KafkaClient
from kafkalab.client.errors import ClientError
from kafkalab.client.partitioner import partition_of
from kafkalab.client.topics import write_first
from kafkalab.cluster.admin import CLIENT_ID
from kafkalab.cluster.new_topics import NewTopic, create_missing
from kafkalab.engine.common.topic_names import invalid_topic_name
from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.lab.cluster import ClusterHost
from kafkalab.records.files.samples import read_samples
from kafkalab.records.formats import FormatError
from kafkalab.records.record import Headers, size_of_headers
from kafkalab.records.writing.producer import NewRecord

INTERVAL_S: Final = 0.05
DEFAULT_RECORDS: Final = 120
FILE_RECORDS_MIN: Final = 3
"""An application needs input before, during and after a fault. For example, only a later record makes it repeat a failed commit."""
VALUE_BYTES_MAX: Final = 1_000_000
"""The maximum size of an input record. It is just below Kafka's default maximum batch size."""


class Feed(NamedTuple):
    """The test input for one topic. The given values are produced in order, and repeated as needed. The default values are 0, 1, 2 and so
    on.
    """

    topic: str
    values: Sequence[bytes | None] = ()
    records: int | None = None
    """The number of records that the user has asked for."""
    keys: Sequence[bytes | None] = ()
    headers: Sequence[Headers] = ()
    """The key and the headers that go with each value. Only exported records have them."""
    notes: Sequence[str] = ()
    """Messages for the user about how the files were read."""

    @property
    def size(self) -> int:
        """The number of records to write if the audit uses a fixed amount of input."""
        return self.records or (max(len(self.values), FILE_RECORDS_MIN) if self.values else DEFAULT_RECORDS)

    def record(self, number: int) -> NewRecord:
        if not self.values:
            return NewRecord(None, b"%d" % number)
        index = number % len(self.values)
        return NewRecord(self.keys[index] if self.keys else None, self.values[index], self.headers[index] if self.headers else ())

    def partition(self, number: int, partition_count: int) -> int:
        """Choose a record's partition by its key, as a producer would, or round-robin if the file gave it no key."""
        key = self.record(number).key
        return number % partition_count if key is None else partition_of(key, partition_count)


def parse_feed(text: str) -> Feed:
    """Parse ``TOPIC`` or ``TOPIC=FILE``.

    :raises ValueError: if the topic name is invalid or the file cannot be used.
    """
    topic, has_file, name = text.partition("=")
    if reason := invalid_topic_name(topic):
        raise ValueError(reason)
    if not has_file:
        return Feed(topic)
    try:
        records, notes = read_samples(Path(name))
    except OSError as e:
        raise ValueError(f"The file {name!r} cannot be read: {e.strerror or e}.") from None
    except FormatError as e:
        raise ValueError(f"The file {name!r} cannot be used as a feed. {e}") from None
    if not records:
        raise ValueError(f"The file {name!r} is empty. It must contain one value per line, a JSON array or exported records.")
    for number, record in enumerate(records, 1):
        if len(record.key or b"") + len(record.value or b"") + size_of_headers(record.headers) > VALUE_BYTES_MAX:
            raise ValueError(f"Record {number:,} in {name!r} is larger than {VALUE_BYTES_MAX:,} bytes.")
    return Feed(
        topic,
        [record.value for record in records],
        keys=[record.key for record in records],
        headers=[record.headers for record in records],
        notes=[f"{name}: {note}" for note in notes],
    )


def parse_feeds(texts: Iterable[str], records: int | None) -> list[Feed]:
    """Parse the ``--feed`` options. If several options name the same topic, their files are concatenated."""
    feeds: dict[str, Feed] = {}
    for feed in map(parse_feed, texts):
        earlier = feeds.get(feed.topic, Feed(feed.topic, records=records))
        feeds[feed.topic] = earlier._replace(
            values=[*earlier.values, *feed.values],
            keys=[*earlier.keys, *feed.keys],
            headers=[*earlier.headers, *feed.headers],
            notes=[*earlier.notes, *feed.notes],
        )
    return list(feeds.values())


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
        record = feed.record(number)
        batch = build_batch([Record(0, int(time.time() * 1000), record.key, record.value, record.headers)])
        # Skip a partition without a leader, so that the other partitions still receive records.
        with suppress(ClientError):
            write_first(client, feed.topic, batch, feed.partition(number, len(client.topic(feed.topic).partitions)))
        if stopping.wait(INTERVAL_S):
            return
