"""Tests for exporting and importing records."""

import csv
import gzip
import json
import threading

import pytest
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from kafkalab.client.errors import Cancelled, ClientError
from kafkalab.engine.record.batch import Record, build_batch, read_header
from kafkalab.records.files import formulas
from kafkalab.records.files.exporting import export_records
from kafkalab.records.files.importing import ImportOptions, RecordFile, RowLayout
from kafkalab.records.formats import FormatChoice, FormatError, FormatKind
from kafkalab.records.record import ListedRecord, TransactionStatus
from kafkalab.records.writing.producer import NewRecord

AWKWARD = st.text("=+-@'\";,\t\r\n a1\\\u2028\x85\ufeff한", max_size=8)
CONTENT = st.none() | st.binary(max_size=6) | AWKWARD.map(str.encode)
TIMES = st.integers(-1, 2**63 - 1) | st.integers(0, 2**42)
RECORD = st.builds(NewRecord, CONTENT, CONTENT, st.lists(st.tuples(AWKWARD, CONTENT), max_size=3).map(tuple), st.integers(0, 9), TIMES)
NOON_MS = 1_772_366_400_000


def export(path, records, cancel=None):
    return export_records(records, path, {"value": FormatChoice()}, cancel or threading.Event())


def imported(path, content=None, **options):
    if content is not None:
        path.write_bytes(content.encode() if isinstance(content, str) else content)
    file = RecordFile(ImportOptions(path, **options))
    file.check()
    return list(file.records())


@pytest.mark.parametrize("name", ["t.jsonl", "t.csv"])
@settings(deadline=None, derandomize=True, suppress_health_check=[HealthCheck.too_slow])
@given(st.lists(RECORD, min_size=1, max_size=4))
@example([NewRecord(None, b"", (("a", None), ("a", b"")), 0, 0), NewRecord(b"", None, (), 0, 1_700_000_000)])
@example([NewRecord(b"\xf8\x00", b"null" * 50_000, (), 0, -1)])
def test_what_is_exported_is_imported_unchanged(tmp_path_factory, name, records):
    path = tmp_path_factory.getbasetemp() / name
    assert export(path, [ListedRecord("t", r.partition, 0, r.timestamp_ms, r.key, r.value, r.headers) for r in records]) == len(records)
    assert imported(path) == records


@settings(deadline=None, derandomize=True, suppress_health_check=[HealthCheck.too_slow])
@given(AWKWARD)
def test_escaping_can_be_undone(text):
    assert formulas.unescape(formulas.escape(text)) == text


@pytest.mark.parametrize("delimiter", ",;\t")
def test_no_cell_is_a_formula_whichever_delimiter_the_spreadsheet_expects(tmp_path, delimiter):
    texts = [b"=1+1", b"+1+1", b"-1+1", b"@SUM(1)", b" =1", b"\t=1", b"a;=1", b"a\n=1", b'a;"=1"', b"a,=1", b"\xf8\x00"]
    export(tmp_path / "t.csv", [ListedRecord("-t", 0, 0, 0, text, text, (("h", text),)) for text in texts])
    with (tmp_path / "t.csv").open(encoding="utf-8-sig", newline="") as file:
        assert [cell for row in csv.reader(file, delimiter=delimiter) for cell in row if cell.lstrip().startswith(tuple("=+-@"))] == []


def test_an_export_has_the_facts_of_the_batch_and_a_readable_copy(tmp_path):
    batch = build_batch(
        [Record(0, 0, None, None)], base_offset=5, leader_epoch=3, codec=1, producer_id=9, producer_epoch=2, base_sequence=10
    )
    export(tmp_path / "t.jsonl", [ListedRecord("t", 1, 6, 7, b"k", b"\0\0\0\x2a", (), read_header(batch), TransactionStatus.COMMITTED)])
    assert json.loads((tmp_path / "t.jsonl").read_text(encoding="utf-8")) == (
        {"topic": "t", "partition": 1, "offset": 6, "timestamp": 7, "timestamp_type": "CreateTime", "key": "k", "headers": []}
        | {"value": "AAAAKg==", "value_encoding": "base64", "value_decoded": 42, "compression": "gzip", "transaction": "committed"}
        | {"producer_id": 9, "producer_epoch": 2, "sequence": 11, "leader_epoch": 3}
    )


@pytest.mark.parametrize("failure", [ClientError, Cancelled])
def test_an_unfinished_export_leaves_the_older_file_and_nothing_else(tmp_path, failure):
    def records():
        yield ListedRecord("t", 0, 0, 0, None, b"v")
        if failure is ClientError:
            raise ClientError
        cancel.set()

    cancel, path = threading.Event(), tmp_path / "t.csv"
    path.write_text("older", encoding="utf-8")
    with pytest.raises(failure):
        export(path, records(), cancel)
    assert (list(tmp_path.iterdir()), path.read_text(encoding="utf-8")) == ([path], "older")


def test_export_to_an_unwritable_path(tmp_path):
    with pytest.raises(FormatError, match="Choose another location"):
        export(tmp_path / "missing" / "t.csv", [])


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("kcat.json", f'{{"partition":1,"offset":3,"ts":{NOON_MS},"broker":1,"headers":["h","x"],"key":"k","payload":"한"}}\n'),
        (
            "a.json",
            json.dumps([{"Key": "k", "Value": "한", "Partition": 1, "Headers": {"h": "x"}, "Timestamp": NOON_MS // 1000}], indent=1),
        ),
        ("a.csv", 'Orders\r\n\r\nKey;Value;Partition;Timestamp;Headers\r\nk;한;1.0;2026-03-01 21:00+09:00;"{""h"":""x""}"\r\n;;;;\r\n'),
        ("a.txt", f'key\tvalue\tpartition\ttimestamp\theaders\nk\t한\t1\t{NOON_MS}\t[["h","x"]]'.encode("utf-16")),
    ],
    ids=["kcat", "array", "spreadsheet", "unicode text"],
)
def test_files_of_other_programs(tmp_path, name, content):
    assert imported(tmp_path / name, content) == [NewRecord(b"k", "한".encode(), (("h", b"x"),), 1, NOON_MS)]
    assert imported(tmp_path / name, keep_partitions=False, keep_timestamps=False)[0][3:] == (None, None)


@pytest.mark.parametrize(
    ("name", "content", "options", "key", "value"),
    [
        ("a.jsonl", '{"id": 7, "value": 1.10}', {"key_field": "id"}, b"7", b'{"id": 7, "value": 1.10}'),
        ("a.jsonl", '{"value": {"n": 0.12345678901234567890}}', {}, None, b'{"n": 0.12345678901234567890}'),
        ("a.jsonl", '{"key": 1, "value": 2}', {"layout": RowLayout.VALUES}, None, b'{"key": 1, "value": 2}'),
        ("a.csv", "id,zip,total,note\n7,007,1.50,", {"key_field": "zip"}, b"007", b'{"id":7,"zip":"007","total":1.50,"note":null}'),
        ("a.csv", "id\n7", {"text_columns": frozenset({"id"})}, None, b'{"id":"7"}'),
        ("a.csv", ",n\n0,1.5E+3", {}, None, b'{"column_1":0,"n":1.5E+3}'),
        ("a.csv", "key,value\n,'=1", {}, None, b"'=1"),
        ("a.csv", "key,value\n1,2", {"value_format": FormatChoice(FormatKind.INT16)}, b"1", b"\0\2"),
        ("a.txt", "[INFO] 주문, ok\r\n\r\n".encode("cp949"), {"encoding": "cp949"}, None, "[INFO] 주문, ok".encode()),
        ("a.json", "{broken", {"layout": RowLayout.LINES}, None, b"{broken"),
    ],
)
def test_plain_data(tmp_path, name, content, options, key, value):
    assert imported(tmp_path / name, content, **options) == [NewRecord(key, value)]


@pytest.mark.parametrize(
    ("name", "content", "reason"),
    [
        ("a.jsonl", '{"value": 1}\n\n{"value": "cut', "line 3"),
        ("a.jsonl", '{"value": 1}\n{"valeu": 1}', "Line 2.*no “value” field"),
        ("a.jsonl", '{"value": "!", "value_encoding": "base64"}', "not valid base64"),
        ("a.jsonl", '{"value": "\\ud800"}', "surrogate"),
        ("a.jsonl", '{"value": 1, "headers": 5}', "headers as JSON"),
        ("a.jsonl", '{"value": 1, "partition": 1.5}', "partition number"),
        ("a.json", '[{"value": 1},\n{"value": 2}', "line 2"),
        ("a.csv", 'key,value\na,b\nc,"cut', "Line 3.*quotes"),
        ("a.csv", "key,value\na,b,c", "Line 2.*3 cells"),
        ("a.csv", "key,value,timestamp\na,b,1.77237E+12", "not a timestamp"),
        ("a.csv", "key,value,timestamp\na,b,01/02/2026", "not a timestamp"),
        ("a.csv", b"key,value\na,caf\xe9\n", "Choose the encoding"),
        ("a.csv", "key,value\n", "no records"),
        ("a.csv", "", "no records"),
        pytest.param("a.csv", gzip.compress(b"key,value"), "Extract it", id="gzip"),
        ("a.jsonl.0a1b2c.part", '{"value": 1}', "is incomplete"),
        ("missing.csv", None, "does not exist"),
    ],
)
def test_a_bad_file_is_explained(tmp_path, name, content, reason):
    with pytest.raises(FormatError, match=reason):
        imported(tmp_path / name, content)


def test_a_file_that_changed_after_its_check_is_not_sent(tmp_path):
    file = RecordFile(ImportOptions(tmp_path / "a.txt"))
    file.options.path.write_text("a", encoding="utf-8")
    file.check()
    file.options.path.write_text("a\nb", encoding="utf-8")
    with pytest.raises(FormatError, match="has changed"):
        next(file.records())


def test_columns_whose_numbers_stay_text_are_reported(tmp_path):
    file = RecordFile(ImportOptions(tmp_path / "a.csv"))
    file.options.path.write_text("id;name;zip;total\n1;a;01234;1,5\n2;b;12345;2,5\n", encoding="utf-8")
    file.check()
    assert file.survey.doubtful_columns == {"zip", "total"}
