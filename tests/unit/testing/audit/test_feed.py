"""Tests for how ``--feed`` reads its file."""

import gzip
import json
import os
import sys
from pathlib import Path

import pytest

from kafkalab.client.partitioner import partition_of
from kafkalab.testing.audit.feed import Feed, parse_feeds
from kafkalab.testing.audit.finite_feed import numbered_record

ORDERS = [b'{"id":1,"amount":12.50}', '{"id": 2, "city": "Köln"}'.encode()]
ARRAY = '[\n  {\n    "id": 1,\n    "amount": 12.50\n  },\n  {"id": 2, "city": "Köln"}\n]\n'
EXPORT = "".join(
    json.dumps({"topic": "old", "partition": 7, "offset": offset, "timestamp": 5, "key": key, "value": value, "headers": headers}) + "\n"
    for offset, (key, value, headers) in enumerate(
        [("a", "first", [{"key": "trace", "value": "t"}]), (None, "second", []), ("a", None, [])]
    )
)


def feed_of(directory: Path, content: bytes, name: str = "orders.jsonl") -> Feed:
    (directory / name).write_bytes(content)
    (feed,) = parse_feeds([f"orders={directory / name}"], None)
    return feed


@pytest.mark.exhaustive
@pytest.mark.parametrize("name", ["orders.jsonl", "orders.json", "orders.csv", "orders.txt"])
@pytest.mark.parametrize(
    "lines",
    [
        [b' {"id": 1,  "amount": 12.50} ', b"  ", b'{"id": 2', b"null"],
        [b'{"id": 1,', b'{"id": 2}'],
        [b'{"value": 1}', b'{"value": 2}'],
        [b'{"key": "k", "value": 1}'],
        [b'{"partition": 1, "offset": 2, "value": 3, "disk": "sda"}'],
        [b'[{"id": 1}]', b'[{"id": 2}]'],
        [b"[1, 2]"],
        [b"[INFO] started", b"a\x0bb\x1cc\xe2\x80\xa8d"],
        [b"key,value", b"1,2"],
        [b"K\xf6ln", b"\0\0\0\0\x01\x02"],
        [b"PAR1-7", b"```"],
    ],
)
def test_plain_lines_are_fed_byte_for_byte(tmp_path: Path, name: str, lines: list[bytes]) -> None:
    feed = feed_of(tmp_path, b"\n\n".join(lines), name)
    assert [numbered_record(feed, number)[:3] for number in range(len(lines))] == [(b"%d" % n, line, ()) for n, line in enumerate(lines)]
    assert len(feed.values) == len(lines)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-be"])
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
@pytest.mark.parametrize(
    "text",
    [
        ARRAY,
        f"[{b', '.join(ORDERS).decode()}]",
        ARRAY.strip("[]\n"),
        '{"id": 1,\n "amount": 12.50}\n{"id": 2, "city": "Köln"}',
        b"\n".join(ORDERS).decode(),
    ],
)
def test_json_gives_one_value_per_object(tmp_path: Path, text: str, newline: str, encoding: str) -> None:
    assert feed_of(tmp_path, text.replace("\n", newline).encode(encoding), "orders.json").values == ORDERS


def test_exported_records_keep_their_keys_and_headers(tmp_path: Path) -> None:
    feed = feed_of(tmp_path, EXPORT.encode("utf-16"))
    records = [numbered_record(feed, number) for number in range(feed.size)]
    assert [record[:3] for record in records] == [(b"a", b"first", (("trace", b"t"),)), (b"1", b"second", ()), (b"a", None, ())]
    assert {(record.partition, record.timestamp_ms) for record in records} == {(None, None)}
    assert [feed.partition(number, 5) for number in range(3)] == [partition_of(b"a", 5), 1, partition_of(b"a", 5)]


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("export.csv", "topic,partition,offset,key,value\nold,0,0,k,v\n"),
        ("kcat.json", '{"topic":"old","partition":0,"offset":0,"tstype":"create","ts":1,"broker":1,"key":"k","payload":"v"}\n'),
        ("dry-run.jsonl", '{"key": "k", "value": "v", "headers": []}\n'),
    ],
)
def test_other_exports_are_unwrapped(tmp_path: Path, name: str, text: str) -> None:
    feed = feed_of(tmp_path, text.encode(), name)
    assert (feed.keys, feed.values) == ([b"k"], [b"v"])


def test_files_for_one_topic_are_concatenated(tmp_path: Path) -> None:
    (tmp_path / "lines").write_text("plain", encoding="utf-8")
    (tmp_path / "export").write_text(EXPORT, encoding="utf-8")
    (feed,) = parse_feeds([f"orders={tmp_path / 'lines'}", f"orders={tmp_path / 'export'}"], 7)
    assert (feed.size, feed.record(4)[:2], feed.record(5)[:2]) == (7, (None, b"plain"), (b"a", b"first"))


def test_a_single_line_is_fed_before_during_and_after_the_fault(tmp_path: Path) -> None:
    assert feed_of(tmp_path, b"only").size == 3


@pytest.mark.skipif(sys.platform == "win32", reason="A pipe has no path")
def test_a_pipe_is_read() -> None:
    source, sink = os.pipe()
    with open(source, "rb"):
        with open(sink, "wb") as pipe:
            pipe.write(ARRAY.encode())
        assert parse_feeds([f"orders=/dev/fd/{source}"], None)[0].values == ORDERS


def test_the_user_is_told_how_the_file_was_read(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, snapshot) -> None:
    monkeypatch.chdir(tmp_path)
    texts = {
        "lines": '{"id": 1}',
        "array": ARRAY,
        "export": EXPORT,
        "key and value": '{"key": "k", "value": "v"}',
        "comment": f"// Orders\n{ARRAY}",
    }
    assert {name: feed_of(Path(), text.encode()).notes for name, text in texts.items()} == snapshot


@pytest.mark.parametrize(
    "content",
    [
        pytest.param(ARRAY[:30].encode(), id="truncated array"),
        pytest.param(ARRAY.encode("cp1252"), id="array in cp1252"),
        pytest.param(EXPORT[:-9].encode(), id="truncated export"),
        pytest.param(gzip.compress(b"order"), id="archive"),
        pytest.param(b"\r\n", id="empty"),
        pytest.param(b"small\n" + b"x" * 1_000_001, id="too large"),
    ],
)
def test_an_unusable_file_is_rejected(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, content: bytes, snapshot) -> None:
    monkeypatch.chdir(tmp_path)
    with pytest.raises(ValueError, match=r"orders\.jsonl") as error:
        feed_of(Path(), content)
    assert str(error.value) == snapshot
