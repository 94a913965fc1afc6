"""Tests for validating client records, all at once and in chunks."""

from collections.abc import Iterator

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalab.engine.common.errors import ApiError, Errors
from kafkalab.engine.record import checks
from kafkalab.engine.record.batch import HEADER_BYTES, Record, build_batch, iter_records, read_header
from kafkalab.engine.record.checks import check_pieces, check_record_bounds, check_records, shapes_of
from kafkalab.engine.record.compression import Codec

TIMESTAMP = 1_700_000_000_000


def batch_of(count: int) -> bytes:
    return build_batch([Record(0, TIMESTAMP + index, b"k%d" % index, b"v" * index, (("h", None),)) for index in range(count)])


@given(payload=st.binary(max_size=200), count=st.integers(-1, 2**31 - 1))
def test_any_bytes_as_records(payload: bytes, count: int) -> None:
    header = read_header(batch_of(3))._replace(record_count=count)
    for check in (check_records, check_record_bounds):
        try:
            check(payload, header)
        except ApiError as error:
            assert error.error == Errors.INVALID_RECORD
        else:
            assert count <= len(payload)


def test_all_checks_agree_on_record_boundaries() -> None:
    records = [Record(0, TIMESTAMP, None, b"x" * 90) for _ in range(300)]
    data = build_batch(records)
    payload, header = data[HEADER_BYTES:], read_header(data)
    check_record_bounds(payload, header)
    for bad, wrong_header in (
        (payload[:-1], header),
        (payload + b"\0", header),
        (payload, header._replace(record_count=299)),
        (payload, header._replace(record_count=301)),
    ):
        for check in (check_records, check_record_bounds):
            with pytest.raises(ApiError) as error:
                check(bad, wrong_header)
            assert error.value.error == Errors.INVALID_RECORD


@pytest.mark.parametrize("size", [10, 63, 64, 90, 9000])
def test_runs_of_equal_and_different_record_sizes(size: int) -> None:
    for sizes in ([size] * 200, [size + index % 2 for index in range(200)], [size] * 100 + [size + 1] + [size] * 99):
        data = build_batch([Record(0, TIMESTAMP, None, b"x" * length) for length in sizes])
        assert check_record_bounds(data[HEADER_BYTES:], read_header(data)) == TIMESTAMP


@given(
    deltas=st.lists(
        st.one_of(st.integers(-70, 70), st.integers(-9000, 9000), st.integers(-(10**7), 10**7), st.just(2**40)), min_size=1, max_size=60
    ),
    times=st.integers(1, 9),
    fill=st.integers(0, 1),
)
def test_the_largest_timestamp_is_found_at_any_position(deltas: list[int], times: int, fill: int) -> None:
    records = [Record(0, TIMESTAMP + delta, None, b"x" * (40 + fill * (index % 7 == 0))) for index, delta in enumerate(deltas * times)]
    data = build_batch(records)
    payload, header = data[HEADER_BYTES:], read_header(data)
    assert check_record_bounds(payload, header) == check_records(payload, header)[0] == TIMESTAMP + max(deltas)


@pytest.mark.parametrize("width", range(1, 10))
def test_the_largest_timestamp_among_deltas_of_equal_width(width: int) -> None:
    least, most = (1 << 7 * (width - 1)) >> 1, (1 << (7 * width - 1)) - 1
    spread = [least + (most - least) * index // 99 for index in range(100)]
    for deltas in (spread, spread[::-1], [-delta - 1 for delta in spread], [delta ^ -(delta & 1) for delta in spread]):
        records = [Record(0, delta, None, b"x" * 40) for delta in (0, *deltas)]
        data = build_batch(records)
        assert check_record_bounds(data[HEADER_BYTES:], read_header(data)) == max(0, *deltas)


def test_records_of_varied_sizes_are_walked() -> None:
    sizes = [*range(200), *range(8_170, 8_200), 20_000, *[50] * 7, *[51] * 40, 3]
    deltas = [index * 37 % 9_001 - 300 for index in range(len(sizes))]
    data = build_batch([Record(0, TIMESTAMP + delta, None, bytes(size)) for size, delta in zip(sizes, deltas, strict=True)])
    assert check_record_bounds(data, read_header(data), HEADER_BYTES) == TIMESTAMP + max(deltas)


def test_timestamp_deltas_with_the_same_first_byte_are_told_apart() -> None:
    data = build_batch([Record(0, TIMESTAMP + delta, None, bytes(delta)) for delta in (0, 64, 128, 64)])
    assert check_record_bounds(data, read_header(data), HEADER_BYTES) == TIMESTAMP + 128


def test_a_padded_record_length_is_accepted() -> None:
    header = read_header(batch_of(1))
    assert check_record_bounds(b"\x8c\x00" + bytes(6), header) == header.base_timestamp


@pytest.mark.parametrize("length_field", [b"\x0a", b"\x8a\x00", b"\x0d", b"\x81\x01", b"\xff\x7f", b"\x81\x80\x01"])
def test_a_short_or_negative_record_length_is_rejected(length_field: bytes) -> None:
    with pytest.raises(ApiError, match="invalid length"):
        check_record_bounds(length_field + bytes(5), read_header(batch_of(1)))


def test_records_below_the_minimum_size_are_rejected() -> None:
    header = read_header(batch_of(3))._replace(record_count=30)
    with pytest.raises(ApiError) as error:
        check_record_bounds(b"\x08\x00\x00\x00\x01" * 30, header)
    assert error.value.error == Errors.INVALID_RECORD


def test_keys_and_timestamps_are_checked_on_request() -> None:
    records = [Record(0, TIMESTAMP, b"k", b"v"), Record(0, TIMESTAMP - 5, None, b"v"), Record(0, TIMESTAMP + 5, b"", None)]
    data = build_batch(records)
    header = read_header(data)
    payload = data[HEADER_BYTES:]
    assert check_records(payload, header) == (TIMESTAMP + 5, False)
    assert check_records(payload, header, keys_required=True) == (TIMESTAMP + 5, True)
    assert check_records(payload, header, timestamp_min=TIMESTAMP - 5) == (TIMESTAMP + 5, False)
    assert check_records(payload, header, timestamp_min=TIMESTAMP - 4) == (TIMESTAMP + 5, True)
    timeless = build_batch([Record(0, -1, b"k", b"v")])
    assert check_records(timeless[HEADER_BYTES:], read_header(timeless), timestamp_min=TIMESTAMP) == (-1, False)


def pieces(payload: bytes, size: int) -> Iterator[bytes]:
    return (payload[start : start + size] for start in range(0, len(payload), size))


@pytest.fixture(params=[1, 100, 10_000], ids="a piece has {} bytes".format)
def _small_pieces(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """Larger records are checked one by one."""
    monkeypatch.setattr(checks, "PIECE_BYTES", request.param)


@pytest.mark.exhaustive
@pytest.mark.usefixtures("_small_pieces")
@pytest.mark.parametrize("size", [1, 7, 64, 1000, 10**6])
def test_checks_in_pieces_have_the_same_result(size: int) -> None:
    headers = (("trace", b"x" * 30), ("none", None))
    sizes = [10] * 60 + [300, 5, 70, 9_000] + [10, 11] * 30
    records = [
        Record(index, TIMESTAMP + index * 37 % 500, None if index == 61 else b"k", b"v" * length, headers if index % 9 == 0 else ())
        for index, length in enumerate(sizes)
    ]
    data = build_batch(records)
    payload, header = data[HEADER_BYTES:], read_header(data)
    for timestamp_min in (None, TIMESTAMP, TIMESTAMP + 1):
        for keys_required in (True, False):
            found = check_pieces(pieces(payload, size), header, in_full=True, keys_required=keys_required, timestamp_min=timestamp_min)
            assert found == check_records(payload, header, keys_required=keys_required, timestamp_min=timestamp_min)
    assert check_pieces(pieces(payload, size), header, in_full=False) == (check_record_bounds(payload, header), False)
    for bad, wrong in (
        (payload[:-1], header),
        (payload + b"\0", header),
        (payload, header._replace(record_count=len(sizes) - 1)),
        (payload, header._replace(record_count=len(sizes) + 1)),
        (b"", header),
    ):
        for in_full in (True, False):
            with pytest.raises(ApiError) as error:
                check_pieces(pieces(bad, size), wrong, in_full=in_full)
            assert error.value.error == Errors.INVALID_RECORD


@pytest.mark.usefixtures("_small_pieces")
def test_a_changed_byte_is_rejected_in_pieces_or_keeps_the_bounds() -> None:
    data = batch_of(12)
    payload, header = data[HEADER_BYTES:], read_header(data)
    for at in range(len(payload)):
        broken = payload[:at] + bytes([payload[at] ^ 0x51]) + payload[at + 1 :]
        try:
            whole = check_records(broken, header, keys_required=True)
        except ApiError:
            with pytest.raises(ApiError):
                check_pieces(pieces(broken, 5), header, in_full=True, keys_required=True)
        else:
            assert check_pieces(pieces(broken, 5), header, in_full=True, keys_required=True) == whole


@pytest.mark.parametrize("codec", list(Codec))
def test_shapes_match_the_records(codec: Codec) -> None:
    records = [Record(0, TIMESTAMP - index, b"key" if index % 3 else None, b"v" * index if index % 5 else None) for index in range(300)]
    data = build_batch(records, base_offset=70, codec=codec)
    assert [shape[:4] for shape in shapes_of(data, 0, read_header(data))] == [
        (record.offset, record.timestamp, -1 if record.key is None else len(record.key), -1 if record.value is None else len(record.value))
        for record in iter_records(data)
    ]


def test_a_batch_with_too_many_records_is_rejected() -> None:
    header = read_header(batch_of(1))._replace(record_count=checks.STREAMED_RECORDS_MAX + 1)
    with pytest.raises(ApiError, match="10000001 records"):
        check_pieces(iter(()), header, in_full=False)


@pytest.mark.parametrize("size", [57, 58, 64, 8_184, 8_185, 8_192])
def test_lengths_of_two_bytes_are_read_in_place_with_their_sign(size: int) -> None:
    data = build_batch([Record(0, TIMESTAMP, None, b"x" * size)] * 70)
    header = read_header(data)
    assert check_records(data, header, at=HEADER_BYTES)[0] == check_record_bounds(data, header, HEADER_BYTES) == TIMESTAMP
    negative = bytes([data[HEADER_BYTES] | 1]) + data[HEADER_BYTES + 1 :]
    for check in (check_records, check_record_bounds):
        with pytest.raises(ApiError):
            check(negative, header)
