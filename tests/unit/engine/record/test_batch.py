"""Tests that record batches match Kafka's bytes, and that invalid batches are rejected."""

import struct

import pytest
from crc32c import crc32c
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.record.batch import (
    HEADER_BYTES,
    Record,
    build_batch,
    iter_headers,
    iter_records,
    read_header,
    rebuild,
    records_payload,
    stamp,
    stamped_head,
    validate,
    validate_client_batch,
    values_of,
)
from kafkalab.engine.record.checks import check_record_bounds, check_records
from kafkalab.engine.record.compression import Codec

TIMESTAMP = 1_700_000_000_000

# Batches written by Apache Kafka 4.3.1: a NoOpRecord from the metadata log, and a transaction ABORT marker.
KAFKA_BATCH = bytes.fromhex(
    "000000000000000d0000003c0000000102f953b417000000000000000001a1fc1a55f9000001a1fc1a55f9"
    "ffffffffffffffffffffffffffff000000011400000001080114000000"
)
KAFKA_MARKER = bytes.fromhex(
    "000000000000000500000042000000000265544b9c003000000000000001a1fc1a780a000001a1fc1a780a"
    "00000000000000050000ffffffff000000012000000008000000000c00000000000000"
)


def _sealed(data: bytes) -> bytes:
    """The batch with a correct length and checksum."""
    length = struct.pack(">i", len(data) - 12)
    return data[:8] + length + data[12:17] + struct.pack(">I", crc32c(data[21:])) + data[21:]


def _code(error: pytest.ExceptionInfo[ApiError]) -> Errors:
    return error.value.error


def _batch(count: int = 3, **options: object) -> bytes:
    records = [Record(0, TIMESTAMP + index, b"k%d" % index, b"v" * index, (("h", None),)) for index in range(count)]
    return build_batch(records, **options)  # type: ignore[arg-type]


def test_fields_have_kafkas_positions() -> None:
    header = read_header(KAFKA_BATCH)
    validate(KAFKA_BATCH, 0, header)
    assert (header.base_offset, header.partition_leader_epoch, header.magic) == (13, 1, 2)
    assert header.base_timestamp == header.max_timestamp == 1795230946809
    assert (header.producer_id, header.producer_epoch, header.base_sequence, header.record_count) == (-1, -1, -1, 1)
    assert header.size_bytes == len(KAFKA_BATCH)
    assert (header.last_offset, header.next_offset, header.last_sequence) == (13, 14, -1)
    assert list(iter_records(KAFKA_BATCH)) == [Record(13, 1795230946809, None, b"\x01\x14\0\0")]


def test_kafkas_transaction_marker() -> None:
    header = read_header(KAFKA_MARKER)
    validate(KAFKA_MARKER, 0, header)
    assert header.is_control and header.is_transactional and not header.is_log_append_time
    assert (header.producer_id, header.producer_epoch, header.base_sequence, header.last_sequence) == (5, 0, -1, -1)


def test_a_built_batch_has_kafkas_bytes() -> None:
    built = build_batch([Record(0, 1795230946809, None, b"\x01\x14\0\0")], base_offset=13, leader_epoch=1)
    assert built == KAFKA_BATCH
    marker = build_batch(
        [Record(0, 1795230955530, bytes(4), bytes(6))],
        base_offset=5,
        leader_epoch=0,
        producer_id=5,
        producer_epoch=0,
        control=True,
        transactional=True,
    )
    assert marker == KAFKA_MARKER


def test_flags_and_sequences() -> None:
    data = _batch(3, producer_id=5, producer_epoch=2, base_sequence=2**31 - 2, transactional=True, control=True, timestamp_type=1, codec=4)
    header = read_header(data)
    assert header.is_transactional and header.is_control and header.is_log_append_time
    assert header.codec == Codec.ZSTD
    # The third number after 2**31-2: it wraps to 0.
    assert header.last_sequence == 0
    assert {record.timestamp for record in iter_records(data)} == {header.max_timestamp}


def test_headers_stop_before_an_incomplete_tail() -> None:
    first_batch, two = _batch(1), _batch(2)
    data = first_batch + two + _batch(3)[:-1]
    assert [(pos, header.record_count) for pos, header in iter_headers(data)] == [(0, 1), (len(first_batch), 2)]
    assert list(iter_headers(data[: HEADER_BYTES - 1])) == []


def test_a_batch_shorter_than_its_header_is_corrupt() -> None:
    data = bytearray(_batch())
    struct.pack_into(">i", data, 8, 48)
    with pytest.raises(ApiError) as error:
        list(iter_headers(data))
    assert _code(error) == Errors.CORRUPT_MESSAGE


def test_stamping_keeps_the_checksum_valid() -> None:
    data = bytearray(b"before" + _batch())
    stamp(data, 6, 1234, 9)
    header = read_header(data, 6)
    assert (header.base_offset, header.partition_leader_epoch) == (1234, 9)
    validate(data, 6, header)
    original = _batch()
    assert stamped_head(read_header(original), 1234, 9) + original[16:] == bytes(data[6:])


def test_rebuilding_changes_fields_and_the_checksum() -> None:
    data = _batch(codec=Codec.NONE)
    header = read_header(data)
    again = rebuild(header, data[HEADER_BYTES:], attributes=header.attributes | 8, max_timestamp=TIMESTAMP + 99)
    changed = read_header(again)
    validate(again, 0, changed)
    assert changed.is_log_append_time
    assert [record.timestamp for record in iter_records(again)] == [TIMESTAMP + 99] * 3


def test_a_flipped_bit_is_a_corrupt_message() -> None:
    data = bytearray(_batch())
    data[-1] ^= 1
    with pytest.raises(ApiError) as error:
        validate(data, 0, read_header(data))
    assert _code(error) == Errors.CORRUPT_MESSAGE


def test_bounds_magic_and_counts() -> None:
    data = _batch()
    with pytest.raises(ApiError) as error:
        validate(data[:-1], 0, read_header(data))
    assert _code(error) == Errors.CORRUPT_MESSAGE
    old = bytearray(data)
    old[16] = 1
    with pytest.raises(ApiError) as error:
        validate(old, 0, read_header(old))
    assert _code(error) == Errors.INVALID_RECORD
    negative = bytearray(data)
    struct.pack_into(">i", negative, 57, -1)
    sealed = _sealed(bytes(negative))
    with pytest.raises(ApiError) as error:
        validate(sealed, 0, read_header(sealed))
    assert _code(error) == Errors.INVALID_RECORD


@pytest.mark.parametrize(
    "changes",
    [
        {"base_offset": 1},
        {"record_count": 0},
        {"record_count": 2},
        {"last_offset_delta": 5},
        {"attributes": 0x20},
        {"producer_id": 4, "base_sequence": -1},
    ],
    ids=str,
)
def test_invalid_headers_of_client_batches(changes: dict[str, int]) -> None:
    header = read_header(_batch())
    validate_client_batch(header)
    with pytest.raises(ApiError) as error:
        validate_client_batch(header._replace(**changes))
    assert _code(error) == Errors.INVALID_RECORD


RECORDS = st.lists(
    st.builds(
        Record,
        st.just(0),
        st.integers(0, 2**41),
        st.none() | st.binary(max_size=200),
        st.none() | st.binary(max_size=200),
        st.lists(st.tuples(st.text(max_size=5), st.none() | st.binary(max_size=5)), max_size=3).map(tuple),
    ),
    min_size=1,
    max_size=40,
)


@given(records=RECORDS, codec=st.sampled_from(list(Codec)), base_offset=st.integers(0, 2**60))
def test_batches_round_trip(records: list[Record], codec: Codec, base_offset: int) -> None:
    data = build_batch(records, base_offset=base_offset, codec=codec)
    header = read_header(data)
    validate(data, 0, header)
    assert list(iter_records(data)) == [record._replace(offset=base_offset + index) for index, record in enumerate(records)]
    assert values_of(data, 0, header) == [record.value or b"" for record in records]
    payload = records_payload(data, 0, header)
    largest = max(record.timestamp for record in records)
    assert header.max_timestamp == largest
    assert check_records(payload, header) == (max(-1, largest), False)
    assert check_record_bounds(payload, header) == max(-1, largest)


@given(records=RECORDS, data=st.data())
def test_malformed_records_raise_only_api_errors(records: list[Record], data: st.DataObject) -> None:
    batch = build_batch(records)
    at = data.draw(st.integers(HEADER_BYTES, len(batch) - 1))
    broken = batch[:at] + bytes([batch[at] ^ data.draw(st.integers(1, 255))]) + batch[at + 1 :]
    for read in (
        lambda: list(iter_records(broken)),
        lambda: values_of(broken, 0, read_header(broken)),
        lambda: check_records(broken[HEADER_BYTES:], read_header(broken)),
        lambda: check_record_bounds(broken[HEADER_BYTES:], read_header(broken)),
    ):
        try:
            read()
        except ApiError as error:
            assert error.error == Errors.INVALID_RECORD
