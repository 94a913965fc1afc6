"""Tests for scanning in-memory logs with arbitrary gaps, sizes and corruption."""

from itertools import islice

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from kafkalab.engine.record.batch import HEADER_BYTES, Record, build_batch, read_header, rebuild
from kafkalab.records.decoding import Decoder
from kafkalab.records.reading.batches import Fetched
from kafkalab.records.reading.logs import OutOfRange, PartitionUnavailable
from kafkalab.records.reading.scan import PartitionScan, Scan
from kafkalab.records.record import TransactionStatus
from kafkalab.records.search.filters import compile_filter


class MemoryLogs:
    topic = "t"

    def __init__(self, *partitions, start_offset=0):
        self.partitions, self.start_offset, self.fetched_bytes = partitions, start_offset, 0

    def fetch(self, partition, offset, size_bytes):
        if offset < self.start_offset:
            raise OutOfRange(self.start_offset)
        batches = [batch for batch in self.partitions[partition] if read_header(batch).last_offset >= offset]
        data = b"".join(batches)[: max(size_bytes, len(batches[0]))] if batches else b""
        self.fetched_bytes += len(data)
        return Fetched(data)


def singles(timestamps, size_bytes=1):
    return [build_batch([Record(0, at, b"k%d" % at, b"v" * size_bytes)], base_offset=offset) for offset, at in enumerate(timestamps)]


@settings(max_examples=150, deadline=None, derandomize=True)
@given(
    st.lists(
        st.tuples(st.sampled_from([0, 0, 1, 5000]), st.integers(1, 6), st.integers(0, 2), st.sampled_from([1, 90, 9000])), max_size=15
    ),
    st.booleans(),
    st.data(),
)
def test_every_offset_is_listed_once_or_counted_as_compacted(shapes, backwards, data):
    batches, offsets, end = [], [], 0
    for gap, count, removed, size_bytes in shapes:
        batch = build_batch([Record(0, 0, None, b"v" * size_bytes)] * count, base_offset=end + gap)
        header = read_header(batch)._replace(last_offset_delta=count + removed - 1)
        batches.append(rebuild(header, batch[HEADER_BYTES:], attributes=0, max_timestamp=0))
        offsets += range(header.base_offset, header.base_offset + count)
        end = header.next_offset
    asked = range(*sorted(data.draw(st.sampled_from([0, end, end + 3, *offsets]) | st.integers(0, end)) for _ in range(2)))
    scan = PartitionScan(MemoryLogs(batches), 0, asked, None, backwards=backwards, fetch_bytes=1000)
    listed = [record.offset for *_, record in scan.steps() if record]
    assert listed == sorted((offset for offset in offsets if offset in asked), reverse=backwards)
    assert scan.compacted == len(asked) - len(listed)


def test_partitions_are_merged_by_time_and_a_scan_continues_where_it_stopped():
    scan = Scan(MemoryLogs(singles([1, 4, 5]), singles([2, 3, 6])), {0: range(3), 1: range(3)}, backwards=True)
    assert [record.timestamp_ms for record in islice(filter(None, scan), 2)] == [6, 5]
    assert scan.passed == 2
    assert [record.timestamp_ms for record in scan if record] == [4, 3, 2, 1]


def test_a_recent_match_does_not_wait_for_the_search_of_other_partitions():
    logs = MemoryLogs(singles(range(0, 2000, 2), 1000), singles(range(1, 2000, 2), 1000))
    scan = Scan(logs, {0: range(1000), 1: range(1000)}, compile_filter("key = k1990", Decoder("t"), 0), backwards=True)
    assert next(filter(None, scan)).offset == 995
    assert logs.fetched_bytes < 300_000


@pytest.mark.parametrize("backwards", [False, True])
def test_records_that_retention_took_meanwhile_are_counted(backwards):
    scan = Scan(MemoryLogs(singles(range(10)), start_offset=4), {0: range(10)}, backwards=backwards)
    assert sorted(record.offset for record in scan if record) == [4, 5, 6, 7, 8, 9]
    assert (scan.partitions[0].deleted, scan.partitions[0].compacted, scan.passed) == (4, 0, 10)


def test_a_damaged_batch_is_one_row_between_the_others():
    batches = singles(range(3))
    batches[1] = batches[1][:-2] + b"!\0"
    records = list(filter(None, Scan(MemoryLogs(batches), {0: range(3)})))
    assert [record.transaction_status for record in records] == [
        TransactionStatus.PLAIN,
        TransactionStatus.UNREADABLE,
        TransactionStatus.PLAIN,
    ]
    assert b"corrupt" in records[1].value


def test_bytes_that_are_no_batch_end_the_partition_with_a_reason():
    scan = Scan(MemoryLogs([bytes(100)]), {0: range(1)})
    assert not any(scan)
    assert "corrupt" in scan.problems[0]


def test_a_partition_that_fails_is_named_and_the_others_are_read():
    class HalfDead(MemoryLogs):
        def fetch(self, partition, offset, size_bytes):
            if partition == 0:
                raise PartitionUnavailable("no answer")
            return super().fetch(partition, offset, size_bytes)

    scan = Scan(HalfDead([], singles([1, 2])), {0: range(5), 1: range(2)})
    assert [record.offset for record in scan if record] == [0, 1]
    assert (scan.problems, scan.passed, scan.total) == ({0: "no answer"}, 2, 7)
