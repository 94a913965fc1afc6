"""Tests for fast, incremental loading of log records."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.engine.common.errors import ApiError
from kafkalab.engine.common.ids import TRANSACTIONS_TOPIC, TopicPartition
from kafkalab.engine.coordinator.loading import SLICE_BYTES_MAX, LogReplay, decoder_of, entries_of
from kafkalab.engine.protocol.primitives import DecodeError
from kafkalab.engine.protocol.record_parts import RecordKey, RecordValue, encode_key
from kafkalab.engine.protocol.transactions_topic import TRANSACTIONS_TOPIC_RECORDS, TransactionLogKey
from kafkalab.engine.record.batch import Record, build_batch, iter_headers, records_of, stamp
from kafkalab.engine.record.compression import Codec
from tests.support.fakes.manual_clock import ManualClock
from tests.unit.engine.coordinator.lab import FakeLog

TP = TopicPartition(TRANSACTIONS_TOPIC, 0)
DATA = st.none() | st.binary(max_size=5) | st.sampled_from([b"x" * 63, b"x" * 64, b"x" * 10_000])
RECORDS = st.lists(
    st.builds(Record, st.integers(0, 20_000), st.integers(0, 2**40), DATA, DATA, st.sampled_from([(), (("name", b"value"),)])),
    min_size=1,
    max_size=5,
    unique_by=lambda record: record.offset,
).map(lambda records: sorted(records, key=lambda record: record.offset))


@given(RECORDS, st.sampled_from([Codec.NONE, Codec.GZIP]))
def test_entries_are_the_records_without_times_and_headers(records: list[Record], codec: Codec) -> None:
    before = build_batch([Record(0, 1, b"before", None)])
    data = before + build_batch(records, codec=codec)
    pos, header = list(iter_headers(data))[1]
    expected = [(record.offset - header.base_offset, record.key, record.value) for record in records_of(data, pos, header)]
    assert entries_of(data, pos, header) == expected


@given(RECORDS, st.integers(0, 200), st.integers(0, 255))
def test_a_damaged_batch_is_rejected_or_read_within_its_bounds(records: list[Record], at: int, byte: int) -> None:
    data = bytearray(build_batch(records))
    pos, header = next(iter_headers(data))
    data[61 + at % (len(data) - 61)] = byte
    try:
        entries = entries_of(bytes(data), pos, header)
    except ApiError:
        return
    assert len(entries) == header.record_count
    assert sum(len(key or b"") + len(value or b"") for _, key, value in entries) <= len(data) - 61


class Replayed:
    def __init__(self, log: FakeLog, clock: ManualClock) -> None:
        self.names: list[str] = []
        self.replay = LogReplay(TP, log, clock, decoder_of(TRANSACTIONS_TOPIC_RECORDS), self.note)

    def note(self, key: RecordKey, value: RecordValue | None) -> None:
        assert isinstance(key, TransactionLogKey)
        self.names.append(key.transactional_id)


def test_a_slice_ends_after_so_many_bytes_even_within_one_read() -> None:
    log = FakeLog()
    names = [f"{i:04}" + "x" * 30_000 for i in range(20)]
    log.put(TP, b"".join(build_batch([Record(0, 1, encode_key(TransactionLogKey(name)), None)]) for name in names))
    replayed = Replayed(log, ManualClock())
    assert replayed.replay.next_slice()
    assert len(replayed.names) == SLICE_BYTES_MAX // 30_000 + 1
    while replayed.replay.next_slice():
        pass
    assert replayed.names == names


def test_a_slice_ends_after_some_time() -> None:
    log = FakeLog()
    for name in "abc":
        log.put(TP, build_batch([Record(0, 1, encode_key(TransactionLogKey(name)), None)]))
    clock = ManualClock()
    replayed = Replayed(log, clock)
    slow = replayed.note

    def note(key: RecordKey, value: RecordValue | None) -> None:
        clock.advance(3)
        slow(key, value)

    replayed.replay = LogReplay(TP, log, clock, decoder_of(TRANSACTIONS_TOPIC_RECORDS), note)
    assert replayed.replay.next_slice()
    assert replayed.names == ["a", "b"]
    assert not replayed.replay.next_slice()


@pytest.mark.expects_warnings
def test_records_of_unknown_types_are_skipped() -> None:
    log = FakeLog()
    for key in (encode_key(TransactionLogKey("a")), b"\0\x09garbage", encode_key(TransactionLogKey("b"))):
        log.put(TP, build_batch([Record(0, 1, key, None)]))
    replayed = Replayed(log, ManualClock())
    assert not replayed.replay.next_slice()
    assert replayed.names == ["a", "b"]


@pytest.mark.parametrize(("key", "value"), [(None, None), (b"\0\0\0\7short", None), (encode_key(TransactionLogKey("c")), b"\0\x63garbage")])
def test_an_invalid_record_ends_the_load_and_is_named(key: bytes | None, value: bytes | None) -> None:
    log = FakeLog()
    log.put(TP, build_batch([Record(0, 1, encode_key(TransactionLogKey("a")), None)]))
    batch = bytearray(build_batch([Record(0, 1, encode_key(TransactionLogKey("b")), None), Record(1, 1, key, value)]))
    stamp(batch, 0, 7, 0)
    log.put(TP, bytes(batch))
    replayed = Replayed(log, ManualClock())
    with pytest.raises(DecodeError, match="the record at offset 8 is invalid"):
        replayed.replay.next_slice()
    assert replayed.names == ["a", "b"]
