"""Provides lessons with information about the records in a log. It reads records the same way the Records tab does."""

import time
from collections import defaultdict
from collections.abc import Callable, Mapping
from datetime import datetime, timedelta
from functools import lru_cache, partial
from itertools import groupby
from typing import Final

from kafkalab.client.client import KafkaClient
from kafkalab.engine.record.compression import Codec
from kafkalab.learn.lessons.errors import unknown_word
from kafkalab.learn.lessons.facts import Facts
from kafkalab.learn.lessons.quantities.table import Value, quantity
from kafkalab.learn.lessons.quantities.topics import partitions_at
from kafkalab.records.decoding import Decoder
from kafkalab.records.reading.logs import FetchedLogs
from kafkalab.records.reading.scan import Scan
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.filters import compile_filter
from kafkalab.records.search.typos import find_typo

READ_MAX: Final = 10_000
"""Only this many of the newest offsets in each partition are read."""
SHOWN_BYTES_MAX: Final = 200


def _text(content: bytes | None) -> str:
    return "null" if content is None else content[:SHOWN_BYTES_MAX].decode(errors="replace")


def _size(content: bytes | None) -> int:
    return -1 if content is None else len(content)


_FIELDS: Final[Mapping[str, Callable[[ListedRecord], Value]]] = {
    "partition": lambda record: record.partition,
    "offset": lambda record: record.offset,
    "key": lambda record: _text(record.key),
    "value": lambda record: _text(record.value),
    "value-long": lambda record: int.from_bytes(record.value, signed=True) if record.value and len(record.value) == 8 else None,
    "value-hex": lambda record: None if record.value is None else record.value[:SHOWN_BYTES_MAX].hex(" "),
    "key-size": lambda record: _size(record.key),
    "value-size": lambda record: _size(record.value),
    "timestamp-type": lambda record: "LogAppendTime" if record.batch and record.batch.is_log_append_time else "CreateTime",
    "compression": lambda record: None if record.batch is None else Codec(record.batch.codec).name.lower().replace("none", "uncompressed"),
    "batch-records": lambda record: None if record.batch is None else record.batch.record_count,
    "batch-bytes": lambda record: None if record.batch is None else record.batch.size_bytes,
}


def _read(topic: str, client: KafkaClient) -> list[ListedRecord]:
    logs = FetchedLogs(client, topic)
    ranges = {partition: offsets[-READ_MAX:] for partition, offsets in logs.ranges(None).items() if offsets}
    return [record for record in Scan(logs, ranges) if record is not None and record.is_data]


@lru_cache
def _test(topic: str, *terms: str) -> Callable[[ListedRecord], bool]:
    typo = find_typo(" and ".join(terms))
    if typo is not None and typo.is_likely:
        raise typo.error
    wanted = compile_filter(" and ".join(terms), Decoder(topic), time.time_ns() // 1_000_000)
    return (lambda record: True) if wanted is None else wanted.test


def matching_records(facts: Facts, place: str, *terms: str) -> list[ListedRecord]:
    """The matching records, ordered by timestamp across partitions and by offset within a partition."""
    partitions = partitions_at(facts, place)
    # Records are read from the live log, which may have grown since the snapshot. Stop at the snapshot's high watermarks to exclude the
    # newer records.
    ends = {
        partition.partition: leader.high_watermark
        for partition in partitions
        if (leader := partition.replica_states.get(partition.leader)) is not None
    }
    if not any(ends.values()):
        return []
    topic = partitions[0].topic
    test = _test(topic, *terms)
    return [
        record
        for record in facts.ask(("records", topic), partial(_read, topic)) or ()
        if record.offset < ends.get(record.partition, 0) and test(record)
    ]


@quantity("records", "PLACE [FILTER…]", check=_test)
def records(facts: Facts, place: str, *terms: str) -> Value:
    """The number of committed records that match the filter."""
    return len(matching_records(facts, place, *terms))


def _check_record(place: str, field: str, *terms: str) -> None:
    if field not in _FIELDS:
        raise unknown_word(field, _FIELDS)
    _test(place, *terms)


@quantity("record", "PLACE FIELD [FILTER…]", check=_check_record)
def record(facts: Facts, place: str, field: str, *terms: str) -> Value:
    """Find the latest record that matches the filter, and return the value of one of its fields."""
    return _FIELDS[field](found[-1]) if (found := matching_records(facts, place, *terms)) else None


@quantity("record-list", "PLACE [FIELD]", check=lambda place, field="value": _check_record(place, field))
def record_list(facts: Facts, place: str, field: str = "value") -> Value:
    """One field of each record, after its key if it has one."""
    read = _FIELDS[field]
    return tuple(f"{_text(each.key)}: {read(each)}" if each.key else str(read(each)) for each in matching_records(facts, place))


@quantity("clock", "NUMBER")
def clock(facts: Facts, seconds: int) -> Value:
    """A time of day for dating records: some seconds after a full hour that was one to two hours before the lesson."""
    hour = datetime.fromtimestamp(facts.observer.started_s - 3_600).astimezone().replace(minute=0, second=0)
    return f"{hour + timedelta(seconds=seconds % 3_600):%H:%M:%S}"


@quantity("batches", "PLACE")
def batches(facts: Facts, place: str) -> Value:
    """The number of batches that contain the matching records."""
    return len({(record.partition, record.batch.base_offset) for record in matching_records(facts, place) if record.batch is not None})


@quantity("spread", "TOPIC [FILTER…]", check=_test)
def spread(facts: Facts, topic: str, *terms: str) -> Value:
    """The number of partitions that contain records matching the filter."""
    return len({record.partition for record in matching_records(facts, topic, *terms)})


@quantity("split-keys", "TOPIC")
def split_keys(facts: Facts, topic: str) -> Value:
    """The number of keys that appear in more than one partition."""
    partitions = defaultdict(set)
    for record in matching_records(facts, topic, "key!=null"):
        partitions[record.key].add(record.partition)
    return sum(len(found) > 1 for found in partitions.values())


@quantity("runs", "TOPIC")
def runs(facts: Facts, topic: str) -> Value:
    """The number of sequences of consecutive records that went to the same partition of a topic."""
    return sum(1 for _ in groupby(record.partition for record in matching_records(facts, topic)))


@quantity("delivery-ms", "TOPIC")
def delivery_ms(facts: Facts, topic: str) -> Value:
    """The delivery latency of a topic's newest record. It is measured from the record's timestamp to the next fetch response that returns
    records to a consumer of the topic.
    """
    if not (found := matching_records(facts, topic)):
        return None
    fetches = (row for row in facts.rows if row.api == "Fetch" and row.is_delivered and not row.is_idle and topic in row.topics)
    delays = (row.at_ms + row.latency_ms - found[-1].timestamp_ms for row in fetches)
    return next((round(delay) for delay in delays if delay >= 0), None)
