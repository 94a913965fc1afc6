"""Tests that truncating a captured message preserves the remaining bytes and their positions."""

from hypothesis import given, settings
from hypothesis import strategies as st

from kafkalab.analysis.requests.partitions import batches_in
from kafkalab.engine.capture.cutting import ALLOWANCE_BYTES_MAX, RECORD_BYTES_MAX, Cutter
from kafkalab.engine.capture.frames import KeptFrame
from kafkalab.engine.protocol import codec
from kafkalab.engine.protocol.apis import ApiKey
from kafkalab.engine.record.batch import HEADER_BYTES, Record, build_batch

SIZES = st.lists(st.lists(st.sampled_from([1, 900, 9_000, 32_690, 70_000]), min_size=1, max_size=4), min_size=1, max_size=4)


def batch_of(size: int) -> bytes:
    return build_batch([Record(0, 1, None, b"x" * size)])


@settings(deadline=None)
@given(SIZES, st.sampled_from([4, 12]), st.booleans())
def test_the_kept_bytes_match_the_frame_and_include_the_headers(sizes: list[list[int]], version: int, is_bulk: bool) -> None:
    sets = [b"".join(map(batch_of, some)) for some in sizes]
    parts = [{"partition_index": index, "records": records} for index, records in enumerate(sets)]
    chunks = codec.encode_response(ApiKey.FETCH, version, 1, {"responses": [{"topic": "t", "partitions": parts}]})
    cutter, large = Cutter(), batch_of(RECORD_BYTES_MAX)
    for _ in range(ALLOWANCE_BYTES_MAX // RECORD_BYTES_MAX if is_bulk else 0):
        cutter.cut((large,), [large], 0)
    frame = KeptFrame(*cutter.cut(chunks, sets, 0))
    expected = bytearray(b"".join(chunks))
    for position, length, _ in frame.gaps:
        expected[position : position + length] = bytes(length)
    assert frame.whole() == expected
    assert len(frame.kept) < (0 if is_bulk else RECORD_BYTES_MAX) + 16 * HEADER_BYTES
    decoded = codec.decode_response(ApiKey.FETCH, version, frame.whole(), 8 + (version >= 12))
    viewed = codec.decode_response(ApiKey.FETCH, version, frame.sparse(), 8 + (version >= 12))
    assert [part.records for part in viewed.responses[0].partitions] == [part.records for part in decoded.responses[0].partitions]
    found = [batches_in(part.records) for part in decoded.responses[0].partitions]
    assert [(len(batches), is_cut) for batches, is_cut in found] == [
        (1, len(some) > 1) if is_bulk else (len(some), False) for some in sizes
    ]


def test_a_huge_frame_exhausts_the_capture_budget_for_one_second() -> None:
    cutter, huge, small = Cutter(), batch_of(2 * ALLOWANCE_BYTES_MAX), batch_of(9_000)
    assert len(cutter.cut((huge,), [huge], 0)[0]) == RECORD_BYTES_MAX
    assert [cutter.cut((small,), [small], now_ms)[0] for now_ms in (999, 1_001)] == [small[:HEADER_BYTES], small]
