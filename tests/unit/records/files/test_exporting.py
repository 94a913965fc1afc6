"""Tests that exporting does not damage earlier exports or other files, and that it preserves numeric precision and binary data."""

import csv
import json
import os
import threading

import pytest

from kafkalab.engine.record.batch import Record, build_batch, header_name, iter_records
from kafkalab.records.files.exporting import export_records
from kafkalab.records.files.importing import ImportOptions, RecordFile
from kafkalab.records.formats import FormatChoice, FormatError, FormatKind
from kafkalab.records.record import ListedRecord
from kafkalab.records.writing.producer import NewRecord

# CSV from an earlier KafkaLab version, which did not quote cells that look like numbers.
EARLIER_CSV = (
    "\ufefftopic,partition,offset,timestamp,key,value,headers,key_encoding,value_encoding,key_decoded,value_decoded,time"
    "stamp_type,compression,producer_id,producer_epoch,sequence,leader_epoch,transaction\r\n"
    "t,0,0,2026-03-01T04:50:07.120Z,007,'007,[],text,text,,,,,,,,,none\r\n"
    't,1,1,2026-03-01T04:50:07.121Z,4111111111111111,\'=1+1,"[{""key"": ""h"", ""value"": null}, {""key"": ""h"", ""'
    'value"": ""/w=="", ""value_encoding"": ""base64""}]",text,text,,,,,,,,,none\r\n'
    "t,0,2,2026-03-01T04:50:07.122Z,,,[],null,null,,,,,,,,,none\r\n"
    "t,1,3,2026-03-01T04:50:07.123Z,,,[],text,text,,,,,,,,,none\r\n"
    't,0,4,2026-03-01T04:50:07.124Z,AAAAKg==,"{""n"": 10.50, ""s"": ""한;\'-1""}\r\n'
    '",[],base64,text,42,,,,,,,,none\r\n'
)
EARLIER_JSON_LINES = (
    '{"topic": "t", "partition": 0, "offset": 0, "timestamp": 1772340607120, "key": "007", "value": "\'007", "header'
    's": [], "transaction": "none"}\n'
    '{"topic": "t", "partition": 1, "offset": 1, "timestamp": 1772340607121, "key": "4111111111111111", "value": "='
    '1+1", "headers": [{"key": "h", "value": null}, {"key": "h", "value": "/w==", "value_encoding": "base64"}], "tr'
    'ansaction": "none"}\n'
    '{"topic": "t", "partition": 0, "offset": 2, "timestamp": 1772340607122, "key": null, "value": null, "headers":'
    ' [], "transaction": "none"}\n'
    '{"topic": "t", "partition": 1, "offset": 3, "timestamp": 1772340607123, "key": "", "value": "", "headers": [],'
    ' "transaction": "none"}\n'
    '{"topic": "t", "partition": 0, "offset": 4, "timestamp": 1772340607124, "key": "AAAAKg==", "key_encoding": "ba'
    'se64", "key_decoded": 42, "value": "{\\"n\\": 10.50, \\"s\\": \\"한;-1\\"}\\r\\n", "headers": [], "transaction": "none"'
    "}\n"
)
EARLIER_RECORDS = [
    NewRecord(b"007", b"'007", (), 0, 1772340607120),
    NewRecord(b"4111111111111111", b"=1+1", (("h", None), ("h", b"\xff")), 1, 1772340607121),
    NewRecord(None, None, (), 0, 1772340607122),
    NewRecord(b"", b"", (), 1, 1772340607123),
    NewRecord(b"\0\0\0\x2a", '{"n": 10.50, "s": "한;-1"}\r\n'.encode(), (), 0, 1772340607124),
]


def export(path, *records, value_format=None, **options):
    return export_records(records, path, {"value": value_format or FormatChoice()}, threading.Event(), **options)


def imported(path):
    file = RecordFile(ImportOptions(path))
    file.check()
    assert file.survey.doubts == []
    return list(file.records())


@pytest.mark.parametrize(("name", "content"), [("a.csv", EARLIER_CSV), ("a.jsonl", EARLIER_JSON_LINES)], ids=["csv", "jsonl"])
def test_an_earlier_export_has_the_same_records(tmp_path, name, content):
    (tmp_path / name).write_bytes(content.encode())
    assert imported(tmp_path / name) == EARLIER_RECORDS


@pytest.mark.parametrize("text", ["007", "4111111111111111", "10.50", "1-2", "12:30", "1e5", "true", "Mar-1", "5%", "1.5E+12", "WAHR"])
def test_a_cell_that_a_spreadsheet_would_convert_is_quoted(tmp_path, text):
    export(tmp_path / "a.csv", ListedRecord("t", 0, 0, 0, text.encode(), b"42"))
    with (tmp_path / "a.csv").open(encoding="utf-8-sig", newline="") as file:
        (row,) = csv.DictReader(file)
    assert (row["key"], row["value"]) == (f"'{text}", "42")
    assert imported(tmp_path / "a.csv")[0][:2] == (text.encode(), b"42")


@pytest.mark.parametrize("name", ["a.csv", "a.jsonl"])
def test_a_header_name_that_is_not_utf_8_keeps_its_bytes(tmp_path, name):
    batch = build_batch([Record(0, 0, None, b"v", ((header_name(b"caf\xe9"), b"x"),))])
    assert b"caf\xe9" in batch
    export(tmp_path / name, ListedRecord("t", 0, 0, 0, None, b"v", next(iter_records(batch)).headers))
    assert build_batch([Record(0, 0, None, b"v", imported(tmp_path / name)[0].headers)]) == batch


def test_a_decimal_keeps_its_digits_from_a_table_to_the_readable_copy(tmp_path):
    amount = {"type": "bytes", "logicalType": "decimal", "precision": 20, "scale": 2}
    (tmp_path / "a.avsc").write_text(
        json.dumps({"type": "record", "name": "A", "fields": [{"name": "amount", "type": amount}]}), encoding="utf-8"
    )
    (tmp_path / "in.csv").write_text("amount\n99999999999999.99\n", encoding="utf-8")
    avro = FormatChoice(FormatKind.AVRO, str(tmp_path / "a.avsc"))
    (record,) = RecordFile(ImportOptions(tmp_path / "in.csv", value_format=avro)).records()
    assert int.from_bytes(record.value[1:]) == 9999999999999999
    export(tmp_path / "a.jsonl", ListedRecord("t", 0, 0, 0, None, record.value), value_format=avro)
    assert "99999999999999.99" in (tmp_path / "a.jsonl").read_text(encoding="utf-8")


def test_a_file_that_appears_during_the_export_is_kept(tmp_path):
    def records():
        path.write_text("mine", encoding="utf-8")
        yield ListedRecord("t", 0, 0, 0, None, b"v")

    path = tmp_path / "a.jsonl"
    with pytest.raises(FormatError, match="was not overwritten"):
        export_records(records(), path, {}, threading.Event(), replaces=False)
    assert (list(tmp_path.iterdir()), path.read_text(encoding="utf-8")) == ([path], "mine")


@pytest.mark.skipif(os.name == "nt", reason="requires POSIX file modes and symbolic links")
def test_a_replaced_file_keeps_its_mode_and_its_link(tmp_path):
    path, link = tmp_path / "a.jsonl", tmp_path / "link.jsonl"
    path.touch(0o600)
    link.symlink_to(path)
    export(link, ListedRecord("t", 0, 0, 0, None, b"v"))
    assert (link.is_symlink(), path.stat().st_mode & 0o777, imported(path)[0].value) == (True, 0o600, b"v")
