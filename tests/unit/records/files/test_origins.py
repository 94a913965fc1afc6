"""Tests that other tools' exports are imported correctly, or rejected with an error that names the format."""

import json

import pytest

from kafkalab.records.files.importing import RecordFile
from kafkalab.records.files.options import ImportOptions, ProblemKind
from kafkalab.records.formats import FormatChoice, FormatError, FormatKind
from kafkalab.records.writing.producer import NewRecord

NOON_MS = 1_772_366_400_000
NOON = "2026-03-01T12:00:00.000Z"
VALUE_THEN_TOMBSTONE = [NewRecord(b"k", b'{"n":7}', (("h", b"x"),), 2, NOON_MS), NewRecord(b"k", None, (), 2, NOON_MS)]
KCAT = b'{"topic":"t","partition":2,"offset":0,"tstype":"create","ts":1772366400000,"broker":1,%b}\n'


@pytest.fixture
def checked(tmp_path):
    def check(content, name="messages.json", **options):
        (tmp_path / name).write_bytes(content if isinstance(content, bytes) else json.dumps(content, indent=2).encode())
        file = RecordFile(ImportOptions(tmp_path / name, **options))
        file.check()
        assert list(file.records()) == file.survey.preview
        return file.survey

    return check


def rpk(offset, **fields):
    return {"topic": "t", "key": "k", **fields, "timestamp": NOON_MS, "partition": 2, "offset": offset}


def wrapped(payload, encoding, size, **more):
    return {"payload": payload, "encoding": encoding, "isPayloadNull": encoding == "null", "schemaId": 0, "size": size, **more}


def console(offset, value, headers=()):
    facts = {"partitionID": 2, "offset": offset, "timestamp": NOON_MS, "compression": "uncompressed", "isTransactional": False}
    return {**facts, "headers": headers, "key": wrapped("k", "text", 1), "value": value}


def kafbat(offset, **fields):
    return {"Offset": offset, "Key": "k", "Partition": 2, "Headers": {}, "Timestamp": NOON, **fields}


def control_center(offset, value, **more):
    facts = {"topic": "t", "partition": 2, "offset": offset, "timestamp": NOON_MS, "timestampType": "CREATE_TIME", "headers": []}
    return {**facts, "key": "k", "value": value, "__confluent_index": offset, **more}


@pytest.mark.parametrize(
    ("origin", "content"),
    [
        ("kcat", KCAT % b'"headers":["h","x"],"key":"k","payload":"{\\"n\\":7}"' + KCAT % b'"key":"k","payload":null'),
        (
            "rpk",
            "\n".join(
                json.dumps(entry, indent=2) for entry in (rpk(0, value='{"n":7}', headers=[{"key": "h", "value": "x"}]), rpk(1))
            ).encode(),
        ),
        (
            "Redpanda Console",
            [
                console(1, wrapped("", "null", 0)),
                console(0, wrapped({"n": 7}, "json", 7), [{"key": "h", "value": wrapped('"x"', "text", 1)}]),
            ],
        ),
        ("kafbat UI", [kafbat(1), kafbat(0, Value='{"n":7}', Headers={"h": "x"})]),
        ("Confluent Control Center", [control_center(1, None), control_center(0, {"n": 7}, headers=[{"key": "h", "stringValue": "x"}])]),
    ],
    ids=lambda given: given if isinstance(given, str) else "",
)
def test_a_value_and_its_tombstone_are_imported_in_either_file_order(checked, origin, content):
    survey = checked(content)
    assert (survey.origin, survey.preview, survey.doubts) == (origin, VALUE_THEN_TOMBSTONE, [])


def test_a_file_of_rpk_may_begin_with_a_tombstone(checked):
    assert [record.value for record in checked([rpk(0), rpk(1, value="")]).preview] == [None, b""]


@pytest.mark.parametrize("encoding", ["utf-8", "cp1252"])
def test_kcat_writes_binary_data_raw(checked, encoding):
    content = KCAT % b'"headers":["\xe9","\xfe"],"key":"\xc3\xa9","payload":"\\u0000\x81\xff\xed\xa0\x80\x85"'
    ((key, value, ((name, header),), *_),) = checked(content, encoding=encoding).preview
    assert (key, value, name.content, header) == ("é".encode(), b"\0\x81\xff\xed\xa0\x80\x85", b"\xe9", b"\xfe")


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        (wrapped({"n": 7}, "avro", 6, rawPayload="AAAAAAEO"), b"\0\0\0\0\1\x0e"),
        (wrapped(258, "uint", 4), b"\0\0\1\2"),
        (wrapped(12, "text", 2), b"12"),
        (wrapped("a", "text", 3), b'"a"'),
        (wrapped("", "text", 0), b""),
    ],
)
def test_what_redpanda_console_has_parsed_is_restored(checked, value, expected):
    assert checked([console(0, value)]).preview[0].value == expected


def test_json_rewritten_by_redpanda_console_raises_a_warning(checked):
    survey = checked([console(0, wrapped({"n": 10.5}, "json", len('{"n":10.50}')))])
    assert [matter for matter, _ in survey.doubts] == [ProblemKind.REWRITTEN_JSON]


@pytest.mark.parametrize(
    "content",
    [[console(0, wrapped({"n": 7}, "avro", 6))], KCAT % b'"key":null,"payload":{"n":7},"value_schema_id":1'],
    ids=["console", "kcat"],
)
def test_decoded_data_needs_a_format(checked, content):
    with pytest.raises(FormatError, match="decoded this record from"):
        checked(content)
    assert checked(content, value_format=FormatChoice(FormatKind.JSON)).preview[0].value == b'{"n":7}'


@pytest.mark.parametrize(
    ("origin", "name", "content"),
    [
        ("kcat", "a.json", KCAT % b'"key":null,"payload":null,"payload_error":"no schema"'),
        ("rpk", "a.json", [rpk(0, value="\0\ufffd")]),
        ("rpk", "a.json", [rpk(0, value_size=5)]),
        ("Redpanda Console", "a.json", [console(0, wrapped("a", "binary", 1))]),
        ("Redpanda Console", "a.json", [console(0, wrapped("", "json", 5_000_000))]),
        ("Redpanda Console", "a.csv", b"timestamp,partitionID,offset,key,value,keySize,valueSize\n1,0,0,k,a;b,1,3"),
        ("kafbat", "a.json", kafbat(0, Value="\ufffd")),
        ("kafbat", "a.csv", b"Value,Offset,Key,Partition,Headers,Timestamp\n,0,k,0,{},1"),
        ("Control Center", "a.json", [control_center(0, "cut", exceededFields=["value"])]),
        ("Control Center", "a.csv", b"timestamp,partition,offset,key,value,headers,exceededFields\n1,0,0,k,v,[],"),
    ],
    ids=lambda given: given if isinstance(given, str) else "",
)
def test_a_file_that_has_lost_bytes_is_rejected_by_name(checked, origin, name, content):
    with pytest.raises(FormatError, match=origin):
        checked(content, name)
