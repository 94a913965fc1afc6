"""Keys and values that an application has compressed itself."""

import base64
import gzip
import json

import cramjam
import pytest

from kafkalab.engine.record.batch import Record, build_batch
from kafkalab.engine.record.compression import Codec, compress
from kafkalab.records.decoding import Decoder
from kafkalab.records.files.exporting import row_of
from kafkalab.records.formats import FormatChoice, FormatKind, decode_or_guess, open_format
from kafkalab.records.formats.frames import UNPACKED_BYTES_MAX
from kafkalab.records.reading.batches import Chunk, Fetched
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.projection import UNDECODABLE, project
from kafkalab.records.search.syntax import parse
from kafkalab.records.search.undecodable import CautiousFilter
from tests.unit.records.test_filters import found
from tests.unit.records.tracing.test_trace_matching import found as traced


def linked_lz4(data):
    compressor = cramjam.lz4.Compressor(block_linked=True)
    compressor.compress(data)
    return bytes(compressor.finish())


COMPRESSORS = {
    "gzip": gzip.compress,
    "zstd": lambda data: bytes(cramjam.zstd.compress(data)),
    "lz4": lambda data: bytes(cramjam.lz4.compress(data)),
    "lz4 linked": linked_lz4,
    "snappy": lambda data: bytes(cramjam.snappy.compress(data)),
    "snappy xerial": lambda data: compress(Codec.SNAPPY, data),
}
AUTOMATIC = open_format(FormatChoice())


def order(customer, amount):
    return b'{"customer": "%s", "amount": %s, "note": "%s"}' % (customer, amount, b"deliver on Monday " * 9)


@pytest.fixture(params=COMPRESSORS)
def packed(request):
    return COMPRESSORS[request.param]


def test_the_data_inside_is_shown_but_edited_as_bytes(packed):
    decoded = decode_or_guess(AUTOMATIC, packed(order(b"kim", b"10.50")))
    assert str(decoded.data["amount"]) == "10.50"
    assert decoded.label == f"JSON, {decoded.compression}"
    assert decoded.is_lossy


def test_searches_traces_and_columns_see_inside(packed):
    values = [order(b"plain", b"5"), packed(order(b"zipped", b"7")), packed(order(b"small", b"1")), packed(b"\xff\xfe raw " * 9)]
    records = [Record(offset, 0, packed(b"key-%d " % offset * 9), value) for offset, value in enumerate(values)]
    assert found("value.amount > 1", records) == [0, 1]
    assert found("value.customer = zipped and value.amount = 7", records) == [1]
    assert found("ZIPPED", records) == found("/zip+ed/", records) == found("key:key-1", records) == [1]
    assert found('not "Monday"', records) == found("value:raw", records) == [3]
    assert found("value.customer != zipped", records) == [0, 2, 3]
    assert traced("zipped", records) == {1: ("value.customer",)}
    assert traced("raw", records) == {3: ("value",)}
    listed = [ListedRecord("t", 0, *record) for record in records]
    assert project(listed, ["value.amount"], Decoder("t")) == [[5, 7, 1, UNDECODABLE]]


def test_an_export_keeps_the_stored_bytes(packed):
    for content, shown in (
        (order(b"kim", b"3"), json.loads(order(b"kim", b"3"))),
        (b"NaN words", "NaN words"),
        (rb'["\ud800"]', r'["\ud800"]'),
    ):
        row = row_of(ListedRecord("t", 0, 0, 0, None, stored := packed(content)), {"value": AUTOMATIC})
        assert base64.b64decode(row["value"]) == stored
        assert row["value_decoded"] == shown


def test_the_size_limit_holds(packed):
    assert len(decode_or_guess(AUTOMATIC, packed(b"a" * UNPACKED_BYTES_MAX)).text) == UNPACKED_BYTES_MAX
    decoded = decode_or_guess(AUTOMATIC, packed(b"a" * (UNPACKED_BYTES_MAX + 1)))
    assert decoded.is_hex and "16 MB" in decoded.problem


@pytest.mark.parametrize("text", ["value.amount > 1", "kim"])
def test_a_search_counts_the_records_that_it_cannot_open(packed, text):
    whole = packed(order(b"kim", b"7"))
    records = [Record(0, 0, None, whole), Record(1, 0, None, whole[:18] + b"\xff" * 9), Record(2, 0, None, b"words")]
    cautious = CautiousFilter(parse(text), Decoder("t"), 0)
    wanted = cautious.counting
    candidates = Chunk("t", 0, Fetched(build_batch(records)), 9, wanted.sieve).records(backwards=False, screen=wanted.screen)
    assert [record.offset for record in candidates if wanted.test(record)] == [0]
    assert cautious.undecodable == 1


def test_the_stored_bytes_can_still_be_seen_and_searched():
    content = gzip.compress(b"words")
    assert decode_or_guess(open_format(FormatChoice(FormatKind.HEX)), content).text == content.hex(" ")
    records = [Record(0, 0, None, content), Record(1, 0, None, b"words")]
    assert found('value:"1f 8b"', records) == found(f'value = "{content.hex(" ")}"', records) == [0]


def test_a_number_that_starts_like_gzip_is_still_a_number():
    decoded = decode_or_guess(open_format(FormatChoice(FormatKind.INT32)), b"\x1f\x8b\x08\x01")
    assert (decoded.data, decoded.problem) == (0x1F8B0801, "")
