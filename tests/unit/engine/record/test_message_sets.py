"""Tests for conversion between record batches and message formats 0 and 1."""

import pytest
from kafka.record.legacy_records import LegacyRecordBatchBuilder
from kafka.record.memory_records import MemoryRecords

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.record.batch import build_batch, iter_records, read_header
from kafkalab.engine.record.compression import Codec, compress
from kafkalab.engine.record.message_sets import ConversionBudget, build_message_set, down_convert, iter_messages, up_convert
from tests.support.clients.old_requests import decoded, message_set, numbered, wrapper

RECORDS = numbered(b"a" * 70_000, None, b"")
PLAIN = message_set(b"a")
COMPRESSED = (Codec.GZIP, Codec.SNAPPY, Codec.LZ4)


def down(batch: bytes, magic: int = 1, budget: ConversionBudget | None = None) -> bytes:
    return down_convert(batch, 0, read_header(batch), magic, 0, budget or ConversionBudget())


@pytest.mark.parametrize("magic", [0, 1])
@pytest.mark.parametrize("codec", [Codec.NONE, *COMPRESSED])
def test_a_round_trip_keeps_the_records_and_the_codec(magic: int, codec: int) -> None:
    batch = build_batch([record if magic else record._replace(timestamp=-1) for record in RECORDS], codec=codec)
    assert up_convert(down(batch, magic), ConversionBudget()) == batch


@pytest.mark.parametrize("magic", [0, 1])
@pytest.mark.parametrize("codec", [Codec.NONE, Codec.GZIP])
def test_kafka_python_uses_the_same_encoding(magic: int, codec: int) -> None:
    builder = LegacyRecordBatchBuilder(magic, codec, 1 << 20)
    for record in RECORDS:
        builder.append(*record[:4])
    assert [record[2:] for record in iter_records(up_convert(bytes(builder.build()), ConversionBudget()))] == [
        record[2:] for record in RECORDS
    ]
    compacted = [record._replace(offset=100 + 3 * record.offset) for record in RECORDS]
    theirs = MemoryRecords(build_message_set(compacted, magic, codec=codec))
    assert [record.offset for batch in iter(theirs.next_batch, None) for record in batch] == [100, 103, 106]


def test_format_0_has_its_own_lz4_header_checksum() -> None:
    assert [next(iter_messages(message_set(b"a", magic=magic, codec=Codec.LZ4))).value[6] for magic in (0, 1)] == [0x1A, 0x82]


def test_log_append_time_applies_to_every_record() -> None:
    messages = down(build_batch(RECORDS, codec=Codec.GZIP, timestamp_type=1))
    assert next(iter_messages(messages)).is_log_append_time
    assert {record.timestamp for record in decoded(messages)} == {RECORDS[-1].timestamp}


def test_a_corrupt_batch_does_not_get_valid_checksums() -> None:
    with pytest.raises(ApiError, match="corrupt"):
        down(build_batch(RECORDS).replace(b"aaaa", b"aaab", 1))


@pytest.mark.parametrize(
    ("data", "error"),
    [
        pytest.param(b"", Errors.INVALID_RECORD, id="empty"),
        pytest.param(bytes(40), Errors.CORRUPT_MESSAGE, id="zeros"),
        pytest.param(PLAIN[:-1] + b"b", Errors.CORRUPT_MESSAGE, id="checksum"),
        pytest.param(wrapper(1, b"not gzip"), Errors.INVALID_RECORD, id="compressed data"),
        pytest.param(wrapper(1, compress(1, message_set(b"a", codec=1))), Errors.INVALID_RECORD, id="nested"),
        pytest.param(wrapper(4, compress(4, PLAIN)), Errors.INVALID_RECORD, id="zstd"),
    ],
)
def test_invalid_message_sets_are_rejected(data: bytes, error: Errors) -> None:
    with pytest.raises(ApiError) as raised:
        up_convert(data, ConversionBudget())
    assert raised.value.error is error


@pytest.mark.parametrize("codec", COMPRESSED)
@pytest.mark.parametrize("values", [[bytes(60_000)], [b""] * 60], ids=["bytes", "records"])
def test_conversions_in_both_directions_share_a_budget(codec: int, values: list[bytes]) -> None:
    messages, budget = message_set(*values, codec=codec), ConversionBudget(100_000, 100)
    batch = up_convert(messages, budget)
    for convert in (lambda: down(batch, 1, budget), lambda: up_convert(messages, budget)):
        with pytest.raises(ApiError) as raised:
            convert()
        assert raised.value.error is Errors.MESSAGE_TOO_LARGE
