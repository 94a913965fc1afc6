"""Tests for the formats of Kafka Streams' keys and buffers, with bytes that Streams 4.4 wrote."""

from random import Random

import pytest

from kafkalab.records.decoding import Decoder
from kafkalab.records.files.exporting import row_of
from kafkalab.records.formats import FormatChoice, FormatKind, automatic, decode_or_guess, open_format
from kafkalab.records.record import ListedRecord
from kafkalab.records.search.filters import compile_filter
from kafkalab.records.streams.commits import StreamsCommit, read_commit

CHANGELOG = "app-counts-changelog"
WINDOW = bytes.fromhex("6265726c696e000001a2dc8c1e20")
START = "2027-01-03T17:15:00.000Z"
TIME = "2027-01-03T17:15:08.000Z"
BUFFER = bytes.fromhex(
    "000001a2dc8eece0000000000000000e000000087a2e74756d626c65000000000000000100000001680000000178"
    "000000080000000000000000fffffffe000000080000000000000001000001a2dc8fc7a0"
)


def detected(content, part="key", topic=CHANGELOG):
    return open_format(automatic(None, topic, part)).decode(content)


@pytest.mark.parametrize(
    ("content", "fields"),
    [
        (WINDOW.hex(), {"start": START}),
        (f"{WINDOW.hex()}00000000", {"start": START}),
        ("6265726c696e000001a2dc8c3d60000001a2dc8c1e20", {"start": START, "end": TIME}),
        ("6265726c696e000001a2dc8c3d6000000001", {"time": TIME, "sequence": 1}),
        ("000001a2dc8c3d60016265726c696e", {"time": TIME, "side": "left"}),
        ("00000001a2dc8c3d606265726c696e00000001", {"time": TIME, "sequence": 1}),
    ],
)
def test_the_keys_of_a_changelog_are_detected(content, fields):
    assert detected(bytes.fromhex(content)).data == {"key": "berlin", **fields}


def test_a_buffer_entry_names_its_input_record():
    record = {"topic": "z.tumble", "partition": 0, "offset": 14, "time": "2027-01-03T17:18:04.000Z"}
    assert detected(BUFFER, "value").data == {"value": 1, "buffer_time": "2027-01-03T17:19:00.000Z", "input": record}


@pytest.mark.parametrize("content", [b"", b"a plain key of some length", WINDOW[-8:], bytes(15) + b"\x07", WINDOW[:-1]])
def test_other_keys_of_a_changelog_are_decoded_as_in_any_topic(content):
    assert detected(content) == detected(content, topic="orders")


def test_an_output_topic_is_decoded_only_on_request():
    assert detected(WINDOW, topic="sales").text == WINDOW.hex(" ")
    assert open_format(FormatChoice(FormatKind.WINDOW_KEY)).decode(WINDOW).data == {"key": "berlin", "start": START}


def test_a_chosen_format_accepts_the_small_times_of_tests():
    assert open_format(FormatChoice(FormatKind.WINDOW_STORE_KEY)).decode(b"a" + bytes(12)).data["start"] == "1970-01-01T00:00:00.000Z"


def test_a_truncated_buffer_entry_is_reported():
    chosen = open_format(FormatChoice(FormatKind.SUPPRESSION_BUFFER))
    assert all(decode_or_guess(chosen, BUFFER[:size]).problem for size in range(len(BUFFER)))


@pytest.mark.parametrize("kind", [kind for kind in FormatKind if kind.is_streams])
def test_damaged_bytes_always_have_a_text(kind):
    rng = Random(1)
    chosen = open_format(FormatChoice(kind))
    for _ in range(500):
        damaged = bytearray(BUFFER)
        damaged[rng.randrange(len(damaged))] = rng.randrange(256)
        assert decode_or_guess(chosen, bytes(damaged)).text


@pytest.mark.parametrize(
    ("text", "is_match"),
    [("key.key = berlin", True), ("key.key = seoul", False), ('key.start:"17:15"', True), ("berlin", True), ("value:stored", True)],
)
def test_a_search_reads_the_fields_and_the_stored_text(text, is_match):
    decoder = Decoder(CHANGELOG, automatic(None, CHANGELOG, "key"), automatic(None, CHANGELOG, "value"))
    assert compile_filter(text, decoder, 0).test(ListedRecord(CHANGELOG, 0, 0, 0, WINDOW, b"\xff\x01stored")) is is_match


def test_an_export_has_the_decoded_key():
    row = row_of(ListedRecord(CHANGELOG, 0, 0, 0, WINDOW, None), {"key": open_format(automatic(None, CHANGELOG, "key"))})
    assert row["key_decoded"] == {"key": "berlin", "start": START}


@pytest.mark.parametrize(
    ("metadata", "expected"),
    [
        ("AgAAAaLcjuzg", StreamsCommit(1_798_996_684_000)),
        ("AQAAAaLcjuzg", StreamsCommit(1_798_996_684_000)),
        ("AgAAAaLcjuzgAAAAAQAAAAdvbmNsb3NlAAABotyMFlA=", StreamsCommit(1_798_996_684_000, {"onclose": 1_798_996_498_000})),
        *((other, StreamsCommit()) for other in ("", "Av//////////", "AwAAAaLcjuzg", "AgAAAaLc", "AgAAAaLcjuzgf////w==", "메모")),
    ],
)
def test_a_commit_gives_the_partition_time(metadata, expected):
    assert read_commit(metadata) == expected


ONLY_IF_FOUND = {"primary_key": "o5", "instruction": "PROPAGATE_ONLY_IF_FK_VAL_AVAILABLE"}


@pytest.mark.parametrize(
    ("topic", "part", "content", "expected"),
    [
        ("store-changelog", "key", b"\x00\x00\x00\x02u3o5", {"foreign_key": "u3", "primary_key": "o5"}),
        ("store-changelog", "key", b"monthly", "monthly"),
        ("store-changelog", "value", b"\x01\x03" + bytes(16) + b"o5" + bytes(4), ONLY_IF_FOUND),
        ("registration-topic", "key", b"u3", "u3"),
        ("registration-topic", "value", b"\x00\x03" + bytes(16) + b"o5", ONLY_IF_FOUND),
        ("registration-topic", "value", b"\x81\x01o5" + bytes(4), {"primary_key": "o5", "instruction": "DELETE_KEY_AND_PROPAGATE"}),
        ("registration-topic", "value", b"x", "x"),
    ],
)
def test_the_subscriptions_of_a_foreign_key_join(topic, part, content, expected):
    assert open_format(automatic(None, f"app-by-user-subscription-{topic}", part)).decode(content).data == expected
